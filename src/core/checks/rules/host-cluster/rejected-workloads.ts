import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import type { Edit } from '../../../config.ts'
import { nonRootUserId, buildRestrictedSecurityContexts } from '../../../chart/facts/restricted-contexts.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { findPodSecurityFaults, isFixedBySecurityContexts } from '../../../cluster/needs/pod-security.ts'
import { isSameJson, getAtPath, read } from '../../../text/values/tree.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { findInitSecurityContextPath } from '../pods/security-context.ts'

// Finds the workloads of the chart that a Pod Security level rejects, and builds the fix that makes them pass
// the level "restricted".

interface RejectedWorkload {
  /** What messages call its pods, such as `control-plane pods`. */
  readonly podsDisplayName: string
  /** The fields of the pod that violate the level. */
  readonly faults: readonly string[]
}

const rootUserId = 0

export function findWorkloadsRejectedByLevel(
  context: RuleContext,
  level: string,
): readonly RejectedWorkload[] {
  // OpenShift sets missing security fields before it checks a pod.
  const doesPlatformFillFields = context.cluster.platform === 'openshift'
  const rejectedWorkloads: RejectedWorkload[] = []
  for (const { name, containers, podSpec, podsDisplayName } of listWorkloadsWithPaths(context)) {
    // The control plane creates CoreDNS with a security context that every level accepts.
    if (name === 'CoreDNS') continue
    const areContainersKnown = containers.length > 0
    if (!areContainersKnown) continue
    const faults = findPodSecurityFaults(level, podSpec, doesPlatformFillFields)
    if (faults.length > 0) rejectedWorkloads.push({ podsDisplayName, faults })
  }
  return rejectedWorkloads
}

/**
 * Builds a fix that sets the security contexts that the "restricted" level requires. Returns null if they are
 * set already, or if the pods also violate the level in other ways.
 */
export function buildRestrictedLevelFix(context: RuleContext): Fix | null {
  const faults = findWorkloadsRejectedByLevel(context, 'restricted').flatMap((workload) => workload.faults)
  if (!faults.every(isFixedBySecurityContexts)) return null

  const edits = buildWorkloadEdits(context, valuePaths.controlPlaneStatefulSet)
  if (context.topology.hasEtcdStatefulSet)
    edits.push(...buildWorkloadEdits(context, valuePaths.etcdStatefulSet))
  if (edits.length === 0) return null
  return fix.toConfirm(t`Run without root and privileges`, ...edits)
}

/** Builds the edits that restrict the pod and the containers of the control plane or etcd. */
function buildWorkloadEdits(context: RuleContext, workloadPath: Path): Edit[] {
  const { values } = context
  const podSecurityPath = [...workloadPath, 'security', 'podSecurityContext']
  const containerSecurityPath = [...workloadPath, 'security', 'containerSecurityContext']
  const userId = chooseUserId(context, [containerSecurityPath, podSecurityPath])
  const { podSecurityContext, containerSecurityContext } = buildRestrictedSecurityContexts({ userId })

  const edits = [
    ...buildSecurityEdits(values, podSecurityPath, podSecurityContext),
    ...buildSecurityEdits(values, containerSecurityPath, containerSecurityContext),
  ]
  const hasInitContainer = workloadPath === valuePaths.controlPlaneStatefulSet
  if (hasInitContainer) {
    edits.push(...buildSecurityEdits(values, findInitSecurityContextPath(values), containerSecurityContext))
  }
  return edits
}

/**
 * Returns the first user ID other than root in these security contexts. If there is none, it returns a
 * default, or null on OpenShift, where the fix sets no user.
 */
function chooseUserId({ values, cluster }: RuleContext, securityPaths: readonly Path[]): number | null {
  for (const securityPath of securityPaths) {
    const userId = read.number(values, [...securityPath, 'runAsUser'])
    if (userId && userId !== rootUserId) return userId
  }
  return cluster.platform === 'openshift' ? null : nonRootUserId
}

/** Builds the edits that give the security context at `securityPath` the required fields. */
function buildSecurityEdits(
  values: JsonObject,
  securityPath: Path,
  requiredFields: JsonObject,
): readonly Edit[] {
  // The chart sets `runAsUser` to root by default. If `requiredFields` has no user ID to replace it, the fix
  // removes it with null. That is the case for the pod, and on OpenShift also for the containers.
  const runsAsRoot = read.number(values, [...securityPath, 'runAsUser']) === rootUserId
  const mustRemoveRoot = runsAsRoot && !('runAsUser' in requiredFields)
  const fields: JsonObject = mustRemoveRoot ? { ...requiredFields, runAsUser: null } : requiredFields

  const edits: Edit[] = []
  for (const [key, value] of Object.entries(fields)) {
    const fieldPath = [...securityPath, key]
    const canKeepField =
      isSameJson(getAtPath(values, fieldPath), value) || hasOtherAcceptedValue(values, fieldPath)
    if (!canKeepField) edits.push(editValue.set(fieldPath, value))
  }
  return edits
}

/**
 * Checks whether a field of a security context has a value that "restricted" accepts, although the fix would
 * set another one.
 */
function hasOtherAcceptedValue(values: JsonObject, fieldPath: Path): boolean {
  // `runAsUser`, `runAsGroup` and `fsGroup`, the only fields with a number, may be any ID except root.
  const isNonRootId = (read.number(values, fieldPath) ?? rootUserId) > rootUserId
  // `capabilities` may have further entries, as long as it drops all.
  const dropsAllCapabilities = read.list(values, [...fieldPath, 'drop']).includes('ALL')
  // `seccompProfile` may be a local profile instead of the runtime's default.
  const isLocalSeccompProfile = read.string(values, [...fieldPath, 'type']) === 'Localhost'
  return isNonRootId || dropsAllCapabilities || isLocalSeccompProfile
}
