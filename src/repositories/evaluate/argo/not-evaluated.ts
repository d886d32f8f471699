import { TemplateError } from '../../../core/text/go/template-error.ts'
import type { FileLine } from '../traced.ts'

/** Ends the evaluation of an object that cannot be evaluated. Whoever installs the object reports the reason. */
export class NotEvaluated extends Error {
  readonly place: FileLine | null

  constructor(reason: string, place: FileLine | null = null) {
    super(reason)
    this.place = place
  }
}

/** Nothing is known to be broken or missing: the object needs something that is not in the folder, or that we do not run. */
export class OutOfReach extends NotEvaluated {
  /** As in `Unevaluated`. */
  readonly expectedIn: string | undefined

  constructor(reason: string, place: FileLine | null = null, expectedIn?: string) {
    super(reason, place)
    this.expectedIn = expectedIn
  }
}

/** The results of a generator are not in the repository. */
export class ExternalGenerator extends OutOfReach {}

/** The result of a function; null if it cannot be evaluated, which is reported. */
export function tryEvaluating<T>(report: (problem: NotEvaluated) => void, run: () => T): T | null {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof NotEvaluated || error instanceof TemplateError)) throw error
    report(error instanceof NotEvaluated ? error : new NotEvaluated(`${error.message}.`))
    return null
  }
}
