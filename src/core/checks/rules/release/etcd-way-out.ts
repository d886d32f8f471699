import { t } from '../../../../i18n/index.ts'
import { resolveInstaller } from '../../../cluster/assumptions/assume.ts'
import { canRebuildEtcd } from '../../../cluster/changes/etcd-rebuild/limits.ts'
import { getAtPath, isPathPrefix, isSameJson } from '../../../text/values/tree.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'

// No upgrade can change the members, the storage class or the placement of a running deployed etcd. So its
// warnings name the rebuild or a second cluster instead of a fix, which would only give an error. The class
// of the control plane's own volume cannot change either, and has no rebuild.

const deployedEtcdPath = ['controlPlane', 'backingStore', 'etcd', 'deploy']
const ownVolumePath = ['controlPlane', 'statefulSet', 'persistence']

/**
 * Adds one sentence if the running cluster has the fault too, or may have it.
 * @param isPlacement a plain upgrade is enough if the volumes happen to be in the right places
 */
export function addEtcdWayOut(
  context: RuleContext,
  finding: RawFinding,
  { isPlacement = false } = {},
): RawFinding {
  const { runningCluster, release, values, topology, isInWebPage } = context
  const [path = []] = finding.paths
  const isOfEtcd = topology.store === 'deployed-etcd' && isPathPrefix(deployedEtcdPath, path)
  if (!isOfEtcd && !isPathPrefix(ownVolumePath, path)) return finding
  const isFaultRunning = runningCluster
    ? runningCluster.topology.store === topology.store &&
      isSameJson(getAtPath(runningCluster.values, path) ?? null, getAtPath(values, path) ?? null)
    : release.isUpgrade
  if (!isFaultRunning) return finding
  const addWayOut = (wayOut: string): RawFinding => ({
    ...finding,
    message: `${finding.message} ${wayOut}`,
    namesWayOut: true,
  })
  if (isOfEtcd && isRebuildPossible(context))
    return addWayOut(
      runningCluster && isInWebPage ? describeWayToApply(isPlacement) : describeWayToPlan(isPlacement),
    )
  return isPlacement
    ? finding
    : addWayOut(t`On a running virtual cluster, fixing this can cause damage: it takes a second cluster.`)
}

const isRebuildPossible = (context: RuleContext): boolean =>
  canRebuildEtcd(
    {
      catalog: context.catalog,
      overrides: context.overridesAsWritten ?? context.overrides,
      effectiveValues: context.values,
      manifests: context.renderedChart?.manifests ?? [],
    },
    resolveInstaller(context),
    context.cluster,
  )

const describeWayToApply = (isPlacement: boolean): string =>
  isPlacement
    ? t`Moving members that share a node may take a rebuild of etcd: make the change, and see Apply.`
    : t`Changing this takes a rebuild of etcd or a second cluster: enter the new value, and see Apply.`

const describeWayToPlan = (isPlacement: boolean): string =>
  isPlacement
    ? t`On a running virtual cluster, the fix may keep a pod from its volume: "plan --rebuild-etcd" says whether etcd can be rebuilt instead.`
    : t`On a running virtual cluster, fixing this can cause damage: "plan --rebuild-etcd" says whether etcd can be rebuilt instead.`
