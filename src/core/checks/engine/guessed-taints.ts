import type { Finding, Rule, RuleContext } from './rule.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { restsOnGuessedTaints, summariseHostCluster } from '../../cluster/host/host-cluster.ts'
import { runSingleRule } from './run-single-rule.ts'
import { t } from '../../../i18n/index.ts'

// `kubectl get nodes` shows roles, but no taints. We assume the usual ones, which proves no outage.

/** Turns an error or an outage into a warning if the rule does not report it without the guessed taints. */
export function softenIfTaintsAreGuessed(
  findings: readonly Finding[],
  rule: Rule,
  context: RuleContext,
): readonly Finding[] {
  const untaintedContext = findings.some(needsProof) ? getContextWithoutGuesses(context) : null
  if (!untaintedContext) return findings
  const provenKeys = new Set(runSingleRule(rule, untaintedContext).filter(needsProof).map(formatKey))
  return findings.map((finding) => {
    if (!needsProof(finding) || provenKeys.has(formatKey(finding))) return finding
    const assumption = t`The taints are assumed from the roles of the nodes, and were not read.`
    return { ...finding, severity: 'warning', stops: 'pods', message: `${finding.message} ${assumption}` }
  })
}

const needsProof = ({ severity, stops }: Finding): boolean =>
  severity === 'error' || stops === 'api' || stops === 'dns'

const formatKey = ({ paths }: Finding): string => JSON.stringify(paths)

const getContextWithoutGuesses = memoizePerObject((context: RuleContext): RuleContext | null => {
  const { host, cluster } = context
  if (!host?.nodes || !restsOnGuessedTaints(cluster, host)) return null
  const nodes = host.nodes.map((node) => ({
    ...node,
    taints: node.taints ?? [],
    runsControlPlane: node.runsControlPlane ?? true,
  }))
  const untaintedHost = { ...host, nodes }
  const counts = summariseHostCluster(untaintedHost)
  const zones = cluster.zones === summariseHostCluster(host).zones ? counts.zones : cluster.zones
  return {
    ...context,
    host: untaintedHost,
    cluster: { ...cluster, nodes: counts.nodes, zones },
    installation: undefined,
  }
})
