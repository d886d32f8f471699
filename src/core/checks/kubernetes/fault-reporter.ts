import type { Path } from '../../text/json.ts'
import type { RejectionStage, ReportRejection } from './decode.ts'
import type { Reason } from './reasons.ts'

// The checks of Kubernetes objects use a `FaultReporter` to say which field Kubernetes would reject, and why.

/** The way from a value down to one of its fields, such as `['ports', 0, 'name']`. */
type FieldPath = readonly (string | number)[]

/**
 * Reports the faults of one value in a Kubernetes object. It knows the path of that value, so a check only
 * names the field below it.
 */
export class FaultReporter {
  readonly #reportRejection: ReportRejection
  readonly #valuePath: Path
  /**
   * When Kubernetes rejects the value: `invalid` means during validation, and `pod` when it creates the pods.
   */
  readonly #stage: RejectionStage

  constructor(reportRejection: ReportRejection, valuePath: Path = [], stage: RejectionStage = 'invalid') {
    this.#reportRejection = reportRejection
    this.#valuePath = valuePath
    this.#stage = stage
  }

  /** Reports that Kubernetes rejects a field or, without a path, the value itself. */
  reject(reason: Reason, ...fieldPath: FieldPath): void {
    this.#reportRejection(this.#stage, this.#toFullPath(fieldPath), reason)
  }

  /** Reports a missing amount, for which a LimitRange of the host cluster could have a default. */
  rejectMissingAmount(reason: Reason, ...fieldPath: FieldPath): void {
    this.#reportRejection(this.#stage, this.#toFullPath(fieldPath), reason, true)
  }

  /**
   * Takes the result of a format check, which is empty for a valid value, and rejects the field unless it is
   * valid.
   */
  rejectIfInvalid(reason: Reason, ...fieldPath: FieldPath): void {
    if (reason) this.reject(reason, ...fieldPath)
  }

  /** Returns a reporter for a field or list item of this value. */
  forField(...fieldPath: FieldPath): FaultReporter {
    return new FaultReporter(this.#reportRejection, this.#toFullPath(fieldPath), this.#stage)
  }

  /**
   * Returns a reporter for faults that show only later: Kubernetes accepts the workload, but cannot create
   * its pods.
   */
  atPodCreation(): FaultReporter {
    return new FaultReporter(this.#reportRejection, this.#valuePath, 'pod')
  }

  #toFullPath(fieldPath: FieldPath): Path {
    return [...this.#valuePath, ...fieldPath.map(String)]
  }
}
