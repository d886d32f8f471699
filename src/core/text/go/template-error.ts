/** The step at which Helm rejects a chart. */
export type TemplateErrorKind =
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
export class TemplateError extends Error {
  readonly kind: TemplateErrorKind
  /** The path of the value that caused the error, if it is known. */
  readonly path: readonly string[] | undefined

  constructor(kind: TemplateErrorKind, message: string, path?: readonly string[]) {
    super(message)
    this.kind = kind
    this.path = path
  }
}
