import { t } from '../../../../i18n/index.ts'
import { buildNonRootEdits } from '../../../cluster/needs/non-root.ts'
import { describePrivilegedLevel } from '../../../cluster/topology/pods/coredns-pod.ts'
import { findPodSecurityFaults, isFixedBySecurityContexts } from '../../../cluster/needs/pod-security.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type HostPod, listContainersWithSettings } from '../../../cluster/topology/pods/host-pods.ts'
import { type RejectedWorkload, findRejectedWorkloads } from '../../../cluster/needs/rejected-workloads.ts'
import { formatPath, isSameJson } from '../../../text/values/tree.ts'
import { fix } from '../../engine/fixes.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'

// Finds the pods of vCluster that a Pod Security level rejects, and says how they pass "restricted".

/** OpenShift sets missing security fields before it checks a pod. */
const isOpenShift = ({ cluster }: RuleContext): boolean => cluster.platform === 'openshift'

export function findWorkloadsRejectedByLevel(
  context: RuleContext,
  level: string,
): readonly RejectedWorkload[] {
  const { renderedChart, values, release, cluster } = context
  const objects = renderedChart?.objects ?? []
  return findRejectedWorkloads(level, {
    objects,
    values,
    namespace: release.namespace,
    platform: cluster.platform,
  })
}

/** Adds the fix for the level "restricted", or else names the security context that the user must edit. */
export function addRestrictedLevelAdvice(
  finding: RawFinding,
  { pod }: RejectedWorkload,
  context: RuleContext,
): RawFinding {
  const mustGiveUpMore = findWorkloadsRejectedByLevel(context, 'restricted').some(
    (other) =>
      (other.pod.part !== 'backup' || pod.part === 'backup') &&
      !other.faults.every(isFixedBySecurityContexts),
  )
  if (mustGiveUpMore) return finding
  const edits =
    pod.part === 'backup' ? [] : buildNonRootEdits({ ...context, platform: context.cluster.platform })
  if (edits.length === 0)
    return { ...finding, message: `${finding.message} ${nameOwnContexts(pod, context)}` }
  const setsLevel = edits.some(({ path }) => isSameJson(path, valuePaths.podSecurityStandard))
  return {
    ...finding,
    message: setsLevel ? `${finding.message} ${describePrivilegedLevel()}` : finding.message,
    fix: fix.toConfirm(t`Run without root and privileges`, ...edits),
  }
}

function nameOwnContexts(pod: HostPod, context: RuleContext): string {
  const paths = listContainersWithSettings(pod, context.values)
    .filter(({ container }) => {
      const podSpec = { ...pod.workload.podSpec, initContainers: [], containers: [container] }
      return findPodSecurityFaults('restricted', podSpec, isOpenShift(context)).length > 0
    })
    .map(({ contextPath }) => formatPath(contextPath))
  return t`Change ${[...new Set(paths)].join(', ')}.`
}
