import { UnknownTextQuotes } from '../../core/cluster/secrets/index.ts'
import type { LintVerdict } from './check-values.ts'

/** Hides the unknown text that findings quote. The patches of their fixes stay as they are. */
export function hideQuotesInFindings(verdict: LintVerdict): LintVerdict {
  const { config } = verdict
  if (!config || verdict.findings.length === 0) return verdict
  const { hideInMessage } = new UnknownTextQuotes(
    [config.overrides, config.cluster.previous?.values ?? {}],
    [config.release.name, config.release.namespace],
  )
  const findings = verdict.findings.map((finding) => ({
    ...finding,
    message: hideInMessage(finding.message),
    ...(finding.fix && { fix: { ...finding.fix, title: hideInMessage(finding.fix.title) } }),
  }))
  return { ...verdict, findings }
}
