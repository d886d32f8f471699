import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import { countKubernetesMinorSteps, parseMinorAndPatch, readEtcdTag } from '../release-versions.ts'
import {
  isSettingChanged,
  getChartMinorNumber,
  type RenderedRelease,
  readReleaseValue,
} from '../rendered-release.ts'
import { getReleaseStore } from './stores.ts'
import { hasPrivateNodes } from '../../topology/paths.ts'

// Lists what happens to a running virtual cluster when the version of its chart, Kubernetes, etcd or CoreDNS
// changes. `oldRelease` is the release that runs now.

const etcdImagePath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image')

/** What etcd 3.5 must run before an upgrade to 3.6. Source: the guide to upgrades to 3.6 on etcd.io. */
const etcd35 = {
  minor: 5,
  /** With an older patch release, removed members reappear after the upgrade. */
  minSafePatch: 24,
  recommendedPatch: 26,
}

const firstChartMinorWithEtcd36 = 29

/**
 * The label of the CoreDNS Deployment changed in this chart minor, so an upgrade to it recreates the
 * Deployment.
 */
const firstChartMinorWithNewDnsLabel = 22

const corednsSection = 'controlPlane.coredns'

/**
 * Lists the effects of another version of the chart, Kubernetes or etcd. Sources: vcluster-docs
 * manage/upgrade/upgrade-version.mdx; the version skew policy of Kubernetes.
 */
export function listVersionChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects = [...listSkippedMinorEffects(oldRelease, newRelease)]
  if (getChartMinorNumber(newRelease) < getChartMinorNumber(oldRelease))
    effects.push(createEffect('downgrade'))
  return [
    ...effects,
    ...listKubernetesVersionEffects(oldRelease, newRelease),
    ...listEtcdVersionEffects(oldRelease, newRelease),
  ]
}

/**
 * Warns if the change skips minor versions of the chart. If Helm rejects the new values, no upgrade takes
 * place, so there is no warning.
 */
export function listSkippedMinorEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const areMinorsSkipped = getChartMinorNumber(newRelease) - getChartMinorNumber(oldRelease) > 1
  const isAcceptedByHelm = newRelease.helmRejections.length === 0
  return areMinorsSkipped && isAcceptedByHelm ? [createEffect('minors-skipped')] : []
}

function listKubernetesVersionEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const minorStepCount = countKubernetesMinorSteps(oldRelease, newRelease)
  if (minorStepCount === 0) return []
  const distroPaths = [splitDottedPath('controlPlane.distro')]
  const isDowngrade = minorStepCount < 0
  if (isDowngrade) return [createEffect('kubernetes-back', distroPaths)]
  const areMinorsSkipped = minorStepCount > 1
  const upgradeEffect = createEffect(areMinorsSkipped ? 'kubernetes-skips' : 'kubernetes-minor', distroPaths)
  return [upgradeEffect, ...listPrivateNodeUpgradeEffects(newRelease)]
}

/**
 * Says whether private nodes follow an upgrade of Kubernetes. Source: vcluster-docs
 * deploy/worker-nodes/private-nodes/manage.mdx.
 */
function listPrivateNodeUpgradeEffects(newRelease: RenderedRelease): readonly ChangeEffect[] {
  if (!hasPrivateNodes(newRelease.effectiveValues)) return []
  const doNodesKeepOldVersion = readReleaseValue(newRelease, 'privateNodes.autoUpgrade.enabled') === false
  return [createEffect(doNodesKeepOldVersion ? 'nodes-stay' : 'nodes-upgraded')]
}

/**
 * Checks whether etcd 3.6 may not start after this upgrade, because a later patch release of 3.5 must come
 * first.
 */
export function isEtcdTooOld(oldRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  // This effect is an error by default. It is only a warning for a patch release that is safe, but older than
  // the recommended one.
  return listEtcdVersionEffects(oldRelease, newRelease).some(
    (effect) => effect.name === 'etcd-too-old-for-36' && effect.severity === 'error',
  )
}

function listEtcdVersionEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const isEmbeddedEtcdKept =
    getReleaseStore(oldRelease) === 'embedded-etcd' && getReleaseStore(newRelease) === 'embedded-etcd'
  return isEmbeddedEtcdKept
    ? listEmbeddedEtcdEffects(oldRelease, newRelease)
    : listDeployedEtcdEffects(oldRelease, newRelease)
}

/**
 * Embedded etcd has no image that shows its version. The default image of deployed etcd stands in for it,
 * because both got 3.5.25 in the same patch releases of vCluster. Source: vcluster-docs
 * safely-upgrade-etcd.mdx.
 */
function listEmbeddedEtcdEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldDefaultTag = read.string(oldRelease.catalog.defaults, [...etcdImagePath, 'tag'])
  const oldVersion = parseMinorAndPatch(oldDefaultTag)
  const isOldPatchUnsafe = oldVersion?.minor === etcd35.minor && oldVersion.patch < etcd35.minSafePatch
  const isEtcd36InNewChart = getChartMinorNumber(newRelease) >= firstChartMinorWithEtcd36
  return isOldPatchUnsafe && isEtcd36InNewChart ? [createEffect('etcd-too-old-for-36')] : []
}

function listDeployedEtcdEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldVersion = parseMinorAndPatch(readEtcdTag(oldRelease))
  const newVersion = parseMinorAndPatch(readEtcdTag(newRelease))
  if (!oldVersion || !newVersion) return []

  const paths = [etcdImagePath]
  const affectedComponent = 'etcd'
  // An older etcd cannot read newer data, unless the downgrade was enabled before.
  const isDowngrade = newVersion.minor < oldVersion.minor
  if (isDowngrade) return [createEffect('etcd-back', paths, { affectedComponent })]
  const areMinorsSkipped = newVersion.minor > oldVersion.minor + 1
  if (areMinorsSkipped) return [createEffect('etcd-skips', paths, { affectedComponent })]

  const isUpgradeTo36 = oldVersion.minor === etcd35.minor && newVersion.minor > etcd35.minor
  if (!isUpgradeTo36 || oldVersion.patch >= etcd35.recommendedPatch) return []
  const severity = oldVersion.patch < etcd35.minSafePatch ? 'error' : 'warning'
  return [createEffect('etcd-too-old-for-36', paths, { affectedComponent, severity })]
}

/**
 * Lists the effects on CoreDNS. Sources: pkg/coredns/coredns.go and pkg/setup/controllers.go of
 * loft-sh/vcluster.
 */
export function listDnsChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  // Turning CoreDNS off does not delete its Deployment.
  const isDeploymentLeftBehind =
    isCorednsSettingOn(oldRelease, 'enabled') && !isCorednsSettingOn(newRelease, 'enabled')
  if (isDeploymentLeftBehind)
    return [createEffect('dns-left', [splitDottedPath(`${corednsSection}.enabled`)])]
  const isMovedIntoControlPlane =
    !isCorednsSettingOn(oldRelease, 'embedded') && isCorednsSettingOn(newRelease, 'embedded')
  if (isMovedIntoControlPlane)
    return [createEffect('dns-moves', [splitDottedPath(`${corednsSection}.embedded`)])]
  const hasCorednsPods =
    isCorednsSettingOn(newRelease, 'enabled') && !isCorednsSettingOn(newRelease, 'embedded')
  return hasCorednsPods ? listCorednsRestartEffects(oldRelease, newRelease) : []
}

function isCorednsSettingOn(release: RenderedRelease, key: 'enabled' | 'embedded'): boolean {
  return Boolean(readReleaseValue(release, `${corednsSection}.${key}`))
}

function listCorednsRestartEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const changedDottedPaths = ['deployment', 'overwriteManifests']
    .map((key) => `${corednsSection}.${key}`)
    .filter((dottedPath) => isSettingChanged(oldRelease, newRelease, dottedPath))
  const isRecreated =
    getChartMinorNumber(oldRelease) < firstChartMinorWithNewDnsLabel &&
    getChartMinorNumber(newRelease) >= firstChartMinorWithNewDnsLabel
  const isRestarted =
    isRecreated || changedDottedPaths.length > 0 || countKubernetesMinorSteps(oldRelease, newRelease) !== 0
  if (!isRestarted) return []

  const replicaCount = Number(readReleaseValue(newRelease, `${corednsSection}.deployment.replicas`))
  const isDnsInterrupted = isRecreated || replicaCount < 2
  const paths = changedDottedPaths.map(splitDottedPath)
  return [createEffect('dns-restarts', paths, { severity: isDnsInterrupted ? 'warning' : 'info' })]
}
