import { HelmError } from '../../../core/text/go/helm-error.ts'
import type { FileLine } from '../traced.ts'

/**
 * Thrown when a Flux or Argo CD object cannot be evaluated. `tryEvaluating` catches it and reports the
 * reason.
 */
export class NotEvaluatedError extends Error {
  readonly location: FileLine | null

  constructor(reason: string, location: FileLine | null = null) {
    super(reason)
    this.location = location
  }
}

/**
 * Thrown when an object may be correct, but needs something that is not in the folder, or that we do not run.
 */
export class EvaluatorLimitationError extends NotEvaluatedError {
  /** The address of the Git repository in which a missing folder was expected. */
  readonly expectedRepositoryUrl: string | undefined

  constructor(reason: string, location: FileLine | null = null, expectedRepositoryUrl?: string) {
    super(reason, location)
    this.expectedRepositoryUrl = expectedRepositoryUrl
  }
}

/** Thrown when the results of an ApplicationSet's generator are not in the repository. */
export class ExternalGeneratorError extends EvaluatorLimitationError {}

/**
 * Runs a function and returns its result. If the function throws a `NotEvaluatedError`, reports it and
 * returns null. A `HelmError`, which a failing Go template throws, is handled in the same way.
 */
export function tryEvaluating<T>(report: (problem: NotEvaluatedError) => void, run: () => T): T | null {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof NotEvaluatedError || error instanceof HelmError)) throw error
    report(error instanceof NotEvaluatedError ? error : new NotEvaluatedError(`${error.message}.`))
    return null
  }
}
