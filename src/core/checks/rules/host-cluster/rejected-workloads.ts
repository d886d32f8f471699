import { t } from '../../../../i18n/index.ts'
import { buildNonRootEdits } from '../../../cluster/needs/non-root.ts'
import { describePrivilegedLevel } from '../../../cluster/topology/pods/coredns-pod.ts'
import { findPodSecurityFaults, isFixedBySecurityContexts } from '../../../cluster/needs/pod-security.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type HostPod,
  listContainersWithSettings,
  listHostPods,
} from '../../../cluster/topology/pods/host-pods.ts'
import { isInReleaseNamespace } from '../../../cluster/topology/resources/quota-usage.ts'
import { formatPath, isSameJson } from '../../../text/values/tree.ts'
import { fix } from '../../engine/fixes.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'

// Finds the pods of vCluster that a Pod Security level rejects, and says how they pass "restricted".

const partFacts = {
  'control-plane': { name: () => t`control-plane pods`, stops: 'api' },
  etcd: { name: () => t`etcd members`, stops: 'api' },
  coredns: { name: () => t`CoreDNS pods`, stops: 'dns' },
  backup: { name: () => t`pods of the backup job`, stops: 'nothing' },
} as const

interface RejectedWorkload extends Required<Pick<RawFinding, 'stops'>> {
  readonly pod: HostPod
  /** What messages call its pods, such as `control-plane pods`. */
  readonly podsDisplayName: string
  /** The fields of the pod that violate the level. */
  readonly faults: readonly string[]
}

/** OpenShift sets missing security fields before it checks a pod. */
const isOpenShift = ({ cluster }: RuleContext): boolean => cluster.platform === 'openshift'

export function findWorkloadsRejectedByLevel(
  context: RuleContext,
  level: string,
): readonly RejectedWorkload[] {
  const objects = context.renderedChart?.objects ?? []
  if (objects.length === 0) return []
  const pods = listHostPods(objects, context.values).filter(
    ({ workload, isEstimated, part }) =>
      !isEstimated &&
      (part !== 'coredns' || workload.replicas > 0) &&
      isInReleaseNamespace(workload.object, context.release.namespace),
  )
  return Object.entries(partFacts).flatMap(([part, { name, stops }]) =>
    pods
      .filter((pod) => pod.part === part)
      .flatMap((pod) => {
        const faults = findPodSecurityFaults(level, pod.workload.podSpec, isOpenShift(context))
        return faults.length > 0 ? [{ pod, podsDisplayName: name(), stops, faults }] : []
      }),
  )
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
