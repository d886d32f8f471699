import { isKeepaliveSysctl } from '../../core/chart/facts/dead-member-settings.ts'
import { getContextPaths } from '../../core/cluster/topology/pods/host-pods.ts'
import { findPartSetting } from '../../core/cluster/topology/resources/part-settings.ts'
import { read } from '../../core/text/values/tree.ts'
import { t } from '../../i18n/index.ts'
import type { Demand, Violation } from './violation.ts'

/** Pod Security, Gatekeeper and OpenShift name the rejected sysctls. Kyverno lists the allowed ones. */
const rejectedNamesPattern = /forbidden sysctls \(([^)]*)|sysctl:? \\?"?(\w+[./][\w./-]+)/

function mayRejectKeepalive({ text, part, workload }: Violation): boolean {
  if (part !== 'control-plane') return false
  const namesKeepalive = text.includes('tcp_keepalive')
  const [rejectedNames] = rejectedNamesPattern.exec(text) ?? []
  if (rejectedNames !== undefined) return rejectedNames.includes('tcp_keepalive')
  if (workload === null) return !namesKeepalive
  return (
    !namesKeepalive && read.list(workload.podSpec, ['securityContext', 'sysctls']).some(isKeepaliveSysctl)
  )
}

export const sysctlDemand: Demand = {
  pattern: /\bsysctls?\b/i,
  listRemedies(violation) {
    const { part, values } = violation
    const isManifest = part === 'backup' || part === 'other'
    const path = isManifest ? findPartSetting(values, part) : getContextPaths(part).pod
    const note = mayRejectKeepalive(violation)
      ? t`The three keepalive sysctls belong to “Recover faster from a dead etcd member”, in the wizard’s step High availability. Turn that switch off, which also removes the long lease of the controller manager, or ask an administrator to allow them.`
      : undefined
    return [{ path, content: t`only the sysctls that the host allows`, note }]
  },
}
