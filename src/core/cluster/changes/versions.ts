import { findImageByContainerNames } from '../topology/workloads.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import {
  isSettingChanged,
  getChartMinorNumber,
  findReleaseObjects,
  type RenderedRelease,
  readReleaseValue,
} from './rendered-release.ts'
import { getReleaseStore } from './stores.ts'

// Lists what happens to a running virtual cluster when the version of its chart, Kubernetes, etcd or CoreDNS
// changes. `from` is the running release, and `to` the new one.

interface Version {
  readonly minor: number
  readonly patch: number
}

/** Reads `v1.35.2`, `3.5.25-0` or `image:v1.35.2`. The major version is ignored. */
const parseVersion = (text: string): Version | null => {
  const match = /(?:^|:)v?\d+\.(\d+)\.(\d+)/.exec(text)
  return match ? { minor: Number(match[1]), patch: Number(match[2]) } : null
}

/**
 * The names of the init container with the Kubernetes image: `kubernetes` since 0.25, `kube-apiserver`
 * before, and `vcluster` for k3s and k0s.
 */
const kubernetesInitContainers = ['kubernetes', 'kube-apiserver', 'vcluster']

const apiServerTagPath = 'controlPlane.distro.k8s.apiServer.image.tag'

/**
 * Whether the virtual cluster uses the Kubernetes version of the host: in 0.21 to 0.24, unless a version is
 * set. Source: chart/templates/_init-containers.tpl of loft-sh/vcluster.
 */
function usesHostKubernetesVersion(state: RenderedRelease): boolean {
  const minor = getChartMinorNumber(state)
  const image = findImageByContainerNames(findReleaseObjects(state).controlPlane, ['kube-apiserver'])
  const canFollowHost = minor >= 21 && minor <= 24 && image !== ''
  if (!canFollowHost || readReleaseValue(state, 'controlPlane.distro.k8s.version')) return false
  const defaultTag = read.string(state.catalog.defaults, splitDottedPath(apiServerTagPath))
  return readReleaseValue(state, apiServerTagPath) === defaultTag
}

/** Returns `3.6.4-0` for `registry:5000/etcd:3.6.4-0@sha256:…`, or '' if the image has no tag. */
const readImageTag = (image: string): string => /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1] ?? ''

const findKubernetesImage = (state: RenderedRelease): string =>
  findImageByContainerNames(findReleaseObjects(state).controlPlane, kubernetesInitContainers)

const findEtcdImage = (state: RenderedRelease): string =>
  findImageByContainerNames(findReleaseObjects(state).etcd, ['etcd'])

/** The tag of the Kubernetes image, `v1.35.0`; empty if the image has none. */
export const readKubernetesTag = (state: RenderedRelease): string => readImageTag(findKubernetesImage(state))

/** The tag of deployed etcd, `3.6.4-0`; empty without it. */
export const readEtcdTag = (state: RenderedRelease): string => readImageTag(findEtcdImage(state))

/** Returns `3.6.4-0@sha256:…` for `registry:5000/etcd:3.6.4-0@sha256:…`. The digest is optional. */
const readTagWithDigest = (image: string): string => readImageTag(image) + (/@.*$/.exec(image)?.[0] ?? '')

/** The tag of the Kubernetes image with its digest, if it has one. This is what keeps exactly that image. */
export const readKubernetesTagWithDigest = (state: RenderedRelease): string =>
  readTagWithDigest(findKubernetesImage(state))

/** The tag of deployed etcd with its digest, if it has one. */
export const readEtcdTagWithDigest = (state: RenderedRelease): string =>
  readTagWithDigest(findEtcdImage(state))

/** Whether the release uses the Kubernetes version of the host, which the user has not set. */
export const followsGuessedHost = (state: RenderedRelease): boolean =>
  state.isKubeVersionAssumed === true && usesHostKubernetesVersion(state)

/** Whether the Kubernetes change depends on the version of the host, which the user has not set. */
export const dependsOnGuessedHostVersion = (from: RenderedRelease, to: RenderedRelease): boolean =>
  from.isKubeVersionAssumed === true && usesHostKubernetesVersion(from) !== usesHostKubernetesVersion(to)

/**
 * Returns the Kubernetes version of a release. If it is only a guess of the host's version, and the other
 * release does not follow the host, the chart default is used instead.
 */
function readComparableVersion(release: RenderedRelease, otherRelease: RenderedRelease): Version | null {
  const isGuessed = followsGuessedHost(release) && !usesHostKubernetesVersion(otherRelease)
  return parseVersion(
    isGuessed
      ? read.string(release.catalog.defaults, splitDottedPath(apiServerTagPath))
      : readKubernetesTag(release),
  )
}

/** By how many minor versions Kubernetes is upgraded; 0 if the images do not tell. */
function countKubernetesMinorSteps(from: RenderedRelease, to: RenderedRelease): number {
  const before = readComparableVersion(from, to)
  const after = readComparableVersion(to, from)
  return before && after ? after.minor - before.minor : 0
}

/** Warns if the change skips minor versions of the chart. */
export const listSkippedMinorEffects = (
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] =>
  getChartMinorNumber(to) - getChartMinorNumber(from) > 1 && to.helmRejections.length === 0
    ? [createEffect('minors-skipped')]
    : []

/**
 * Effects of changing the chart or Kubernetes version. Sources: vcluster-docs
 * manage/upgrade/upgrade-version.mdx; the version skew policy of Kubernetes.
 */
export function listVersionChangeEffects(
  from: RenderedRelease,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  const kubernetesSteps = countKubernetesMinorSteps(from, to)
  const distroPaths = [splitDottedPath('controlPlane.distro')]
  const effects = [...listSkippedMinorEffects(from, to)]
  if (getChartMinorNumber(to) < getChartMinorNumber(from)) effects.push(createEffect('downgrade'))
  if (kubernetesSteps > 1) effects.push(createEffect('kubernetes-skips', distroPaths))
  if (kubernetesSteps < 0) effects.push(createEffect('kubernetes-back', distroPaths))
  if (kubernetesSteps === 1) effects.push(createEffect('kubernetes-minor', distroPaths))
  // Source: vcluster-docs deploy/worker-nodes/private-nodes/manage.mdx.
  if (kubernetesSteps > 0 && readReleaseValue(to, 'privateNodes.enabled') === true) {
    const isAutoUpgradeOff = readReleaseValue(to, 'privateNodes.autoUpgrade.enabled') === false
    effects.push(createEffect(isAutoUpgradeOff ? 'nodes-stay' : 'nodes-upgraded'))
  }
  return [...effects, ...listEtcdVersionEffects(from, to)]
}

const etcdImagePaths = [splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image')]

/**
 * Patch releases of etcd 3.5 from which to go to 3.6: the oldest safe one, and the one that etcd recommends.
 */
const minSafeEtcdPatch = 24
const recommendedEtcdPatch = 26
const firstChartMinorWithEtcd36 = 29

/**
 * An older etcd cannot read newer data unless the downgrade was enabled before, and 3.6 requires a late 3.5
 * release first. Sources: etcd.io upgrades to 3.6 (3.5.26 or later; before 3.5.24, removed members reappear);
 * vcluster-docs safely-upgrade-etcd.mdx for embedded etcd, which got 3.5.25 in the same patch releases as the
 * default image of deployed etcd.
 */
function listEtcdVersionEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [oldStore, newStore] = [getReleaseStore(from), getReleaseStore(to)]
  if (oldStore === 'embedded-etcd' && newStore === 'embedded-etcd') {
    const embeddedVersion = parseVersion(
      read.string(from.catalog.defaults, [...etcdImagePaths.flat(), 'tag']),
    )
    return embeddedVersion?.minor === 5 &&
      embeddedVersion.patch < minSafeEtcdPatch &&
      getChartMinorNumber(to) >= firstChartMinorWithEtcd36
      ? [createEffect('etcd-too-old-for-36')]
      : []
  }
  const [before, after] = [from, to].map((state) => parseVersion(readEtcdTag(state)))
  if (!before || !after) return []
  const part = 'etcd'
  if (after.minor < before.minor)
    return [createEffect('etcd-back', etcdImagePaths, { affectedComponent: part })]
  if (after.minor > before.minor + 1)
    return [createEffect('etcd-skips', etcdImagePaths, { affectedComponent: part })]
  const leavesEtcd35 = before.minor === 5 && after.minor > 5
  if (!leavesEtcd35 || before.patch >= recommendedEtcdPatch) return []
  const severity = before.patch < minSafeEtcdPatch ? 'error' : 'warning'
  return [createEffect('etcd-too-old-for-36', etcdImagePaths, { affectedComponent: part, severity })]
}

/** Whether etcd may not start after this upgrade, because a late 3.5 release must come first. */
export const isEtcdTooOld = (from: RenderedRelease, to: RenderedRelease): boolean =>
  listEtcdVersionEffects(from, to).some(
    (change) => change.name === 'etcd-too-old-for-36' && change.severity === 'error',
  )

/** Whether the CoreDNS Deployment is recreated: its label changed in 0.22. */
const isDnsRecreated = (from: RenderedRelease, to: RenderedRelease): boolean =>
  getChartMinorNumber(from) < 22 && getChartMinorNumber(to) >= 22

const corednsSection = 'controlPlane.coredns'

/** Effects on DNS. Sources: loft-sh/vcluster pkg/coredns/coredns.go, pkg/setup/controllers.go. */
export function listDnsChangeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const isOn = (state: RenderedRelease, key: string): boolean =>
    Boolean(readReleaseValue(state, `${corednsSection}.${key}`))
  if (isOn(from, 'enabled') && !isOn(to, 'enabled'))
    return [createEffect('dns-left', [splitDottedPath(`${corednsSection}.enabled`)])]
  if (!isOn(from, 'embedded') && isOn(to, 'embedded'))
    return [createEffect('dns-moves', [splitDottedPath(`${corednsSection}.embedded`)])]
  if (!isOn(to, 'enabled') || isOn(to, 'embedded')) return []
  const changedKeys = ['deployment', 'overwriteManifests'].filter((key) =>
    isSettingChanged(from, to, `${corednsSection}.${key}`),
  )
  const isRecreated = isDnsRecreated(from, to)
  if (!isRecreated && changedKeys.length === 0 && countKubernetesMinorSteps(from, to) === 0) return []
  const isDnsInterrupted =
    isRecreated || Number(readReleaseValue(to, `${corednsSection}.deployment.replicas`)) < 2
  const paths = changedKeys.map((key) => splitDottedPath(`${corednsSection}.${key}`))
  return [createEffect('dns-restarts', paths, { severity: isDnsInterrupted ? 'warning' : 'info' })]
}
