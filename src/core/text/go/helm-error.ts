/** The step at which Helm rejects a chart. */
export type HelmErrorKind =
  /** A check of the chart itself has called `fail` or `required`. */
  | 'fail'
  /**
   * Go could not parse or evaluate something, such as a template, a regular expression or a version range.
   */
  | 'render'
  /** The output is not valid YAML, or not a valid manifest. */
  | 'manifest'

/**
 * An error that Helm would report for a chart and its values. Our ports of Helm's Go code throw it; any other
 * error from them is a bug.
 */
export class HelmError extends Error {
  readonly kind: HelmErrorKind
  /** The path of the value that caused the error, if it is known. */
  readonly valuesPath: readonly string[] | undefined

  constructor(kind: HelmErrorKind, message: string, valuesPath?: readonly string[]) {
    super(message)
    this.kind = kind
    this.valuesPath = valuesPath
  }
}
