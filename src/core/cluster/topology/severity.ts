/**
 * How bad a finding, or an effect of a change, is. An `error` will fail, a `warning` is risky, and an `info`
 * is good to know.
 */
export type Severity = 'error' | 'warning' | 'info'

/** The most severe one comes first. */
export const severities = ['error', 'warning', 'info'] as const satisfies readonly Severity[]

/** Compares for sorting: errors first. */
export const compareSeverity = (
  a: { readonly severity: Severity },
  b: { readonly severity: Severity },
): number => severities.indexOf(a.severity) - severities.indexOf(b.severity)
