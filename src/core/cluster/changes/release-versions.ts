import { findImageByContainerNames } from '../topology/workloads.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import {
  getChartMinorNumber,
  findReleaseObjects,
  type RenderedRelease,
  readReleaseValue,
} from './rendered-release.ts'

// Reads the versions of Kubernetes and of deployed etcd from the images of a rendered release. Some charts
// use the Kubernetes version of the host cluster, which is only a guess if the user has not stated it.

export interface MinorAndPatch {
  readonly minor: number
  readonly patch: number
}

/** Matches the version in `v1.35.2`, `3.5.25-0` or `image:v1.35.2`. */
const versionPattern = /(?:^|:)v?\d+\.(?<minor>\d+)\.(?<patch>\d+)/
/** Matches the tag `3.6.4-0` in `registry:5000/etcd:3.6.4-0@sha256:…`. */
const imageTagPattern = /:(?<tag>[^:/@]+)(?:@.*)?$/
/** Matches `@sha256:…` at the end of an image. */
const imageDigestPattern = /@.*$/

/**
 * The init container with the Kubernetes image is called `kubernetes` since 0.25, `kube-apiserver` before,
 * and `vcluster` for k3s and k0s.
 */
const kubernetesInitContainerNames = ['kubernetes', 'kube-apiserver', 'vcluster']

const apiServerTagDottedPath = 'controlPlane.distro.k8s.apiServer.image.tag'

/**
 * The chart minors that use the Kubernetes version of the host cluster, unless the values set a version.
 * Source: chart/templates/_init-containers.tpl of loft-sh/vcluster.
 */
const minorsUsingHostVersion = { first: 21, last: 24 }

/** Returns the tag of the Kubernetes image, such as `v1.35.0`. It is empty if the image has none. */
export function readKubernetesTag(release: RenderedRelease): string {
  return readImageTag(findKubernetesImage(release))
}

/** Returns the tag of deployed etcd, such as `3.6.4-0`. It is empty without deployed etcd. */
export function readEtcdTag(release: Pick<RenderedRelease, 'manifests'>): string {
  return readImageTag(findEtcdImage(release))
}

/**
 * Returns the tag of the Kubernetes image with its digest, if it has one. Setting this as the tag keeps
 * exactly the same image.
 */
export function readKubernetesTagWithDigest(release: RenderedRelease): string {
  return readTagWithDigest(findKubernetesImage(release))
}

/** Returns the tag of deployed etcd with its digest, if it has one. */
export function readEtcdTagWithDigest(release: RenderedRelease): string {
  return readTagWithDigest(findEtcdImage(release))
}

/**
 * Parses an image tag such as `v1.35.2`, ignoring the major version. Returns null if the tag is not a
 * version.
 */
export function parseMinorAndPatch(tag: string): MinorAndPatch | null {
  const groups = versionPattern.exec(tag)?.groups
  return groups ? { minor: Number(groups['minor']), patch: Number(groups['patch']) } : null
}

/**
 * Checks whether the release uses the Kubernetes version of the host cluster, and that version is a guess.
 */
export function usesGuessedHostVersion(release: RenderedRelease): boolean {
  return release.isKubeVersionAssumed === true && usesHostVersion(release)
}

/**
 * Checks whether exactly one of the two releases uses the guessed version of the host cluster, so that the
 * difference between their Kubernetes versions is a guess, too.
 */
export function switchesToOrFromGuessedHostVersion(from: RenderedRelease, to: RenderedRelease): boolean {
  // Both releases run on the same host cluster, so it is enough to ask `from` whether its version is a guess.
  const isHostVersionGuessed = from.isKubeVersionAssumed === true
  return isHostVersionGuessed && usesHostVersion(from) !== usesHostVersion(to)
}

/**
 * Counts by how many minor versions Kubernetes goes up. The result is negative for a downgrade, and 0 if the
 * images do not tell.
 */
export function countKubernetesMinorSteps(from: RenderedRelease, to: RenderedRelease): number {
  const oldVersion = readComparableVersion(from, { comparedWith: to })
  const newVersion = readComparableVersion(to, { comparedWith: from })
  if (!oldVersion || !newVersion) return 0
  return newVersion.minor - oldVersion.minor
}

/**
 * Returns the Kubernetes version of a release, to compare it with another release. If both releases use the
 * version of the host cluster, a wrong guess of it cancels out. If only this release does, the guess would
 * decide the result, so the default of the chart is used instead.
 */
function readComparableVersion(
  release: RenderedRelease,
  { comparedWith: otherRelease }: { readonly comparedWith: RenderedRelease },
): MinorAndPatch | null {
  const isOnlyThisReleaseGuessed = usesGuessedHostVersion(release) && !usesHostVersion(otherRelease)
  const tag = isOnlyThisReleaseGuessed ? readDefaultApiServerTag(release) : readKubernetesTag(release)
  return parseMinorAndPatch(tag)
}

function usesHostVersion(release: RenderedRelease): boolean {
  const chartMinor = getChartMinorNumber(release)
  const canChartUseHostVersion =
    chartMinor >= minorsUsingHostVersion.first && chartMinor <= minorsUsingHostVersion.last
  if (!canChartUseHostVersion) return false
  const apiServerImage = findImageByContainerNames(findReleaseObjects(release).controlPlane, [
    'kube-apiserver',
  ])
  const isK8sDistro = apiServerImage !== ''
  if (!isK8sDistro) return false
  const isVersionSet = Boolean(readReleaseValue(release, 'controlPlane.distro.k8s.version'))
  if (isVersionSet) return false
  return readReleaseValue(release, apiServerTagDottedPath) === readDefaultApiServerTag(release)
}

function readDefaultApiServerTag({ catalog }: RenderedRelease): string {
  return read.string(catalog.defaults, splitDottedPath(apiServerTagDottedPath))
}

function findKubernetesImage(release: RenderedRelease): string {
  return findImageByContainerNames(findReleaseObjects(release).controlPlane, kubernetesInitContainerNames)
}

function findEtcdImage(release: Pick<RenderedRelease, 'manifests'>): string {
  return findImageByContainerNames(findReleaseObjects(release).etcd, ['etcd'])
}

function readImageTag(image: string): string {
  return imageTagPattern.exec(image)?.groups?.['tag'] ?? ''
}

/** Returns `3.6.4-0@sha256:…` for `registry:5000/etcd:3.6.4-0@sha256:…`. */
function readTagWithDigest(image: string): string {
  const digest = imageDigestPattern.exec(image)?.[0] ?? ''
  return readImageTag(image) + digest
}
