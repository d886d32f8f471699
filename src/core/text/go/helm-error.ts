import { t } from '../../../i18n/index.ts'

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

/**
 * Recognises an error of `createUnsupportedError`, about which Helm's verdict is unknown. It reads the
 * message, because the kinds are part of the published JSON.
 */
export const isBeyondOurEngine = (error: { readonly message: string } | undefined): boolean =>
  /(?:^|: )template .* is not supported here$/.test(error?.message ?? '')

export const lookupFeature = 'use of the result of lookup'

/** Recognises a template that fails because there is no cluster to ask. */
export const needsLookupResult = (error: { readonly message: string }): boolean =>
  error.message.endsWith(`template ${lookupFeature} is not supported here`)

/** Returns null if Helm would report the error too. */
export function describeEngineLimit(error: { readonly message: string }): string | null {
  if (!isBeyondOurEngine(error)) return null
  if (needsLookupResult(error))
    return t`A template needs the result of lookup, so the manifests are not checked. Check them with "helm install --dry-run=server".`
  return t`The wizard cannot render the chart: ${error.message}. Check the values with "helm template".`
}

export function describeRenderFailure(error: { readonly message: string }): string {
  return describeEngineLimit(error) ?? t`The chart rejects these values: ${error.message}`
}
