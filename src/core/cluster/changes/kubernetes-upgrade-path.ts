import type { Catalog } from '../../chart/catalog/catalog.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from './rendered-release.ts'
import { getReleaseDistro } from './effects/distro-effects.ts'
import {
  switchesToOrFromGuessedHostVersion,
  readKubernetesTag,
  readKubernetesTagWithDigest,
} from './release-versions.ts'
import { findChartKubernetesImageTag } from '../../chart/catalog/kubernetes-image-tag.ts'

// Kubernetes must be upgraded one minor version at a time. This file plans those upgrades for the Kubernetes
// version inside a virtual cluster, and builds the edits of the values that set it.
//
// A minor version of Kubernetes appears in two forms: `kubeMinor` is a text such as `1.32`, and a "minor
// number" is only the 32. Names for versions of the chart always contain the word "chart".

/** An upgrade of Kubernetes by one minor version, without a change of the chart. */
export interface KubernetesMinorUpgrade {
  /** The version after this upgrade, such as `1.32`. */
  readonly kubeMinor: string
  readonly edit: Edit
  readonly catalog: Catalog
}

const k8sSection = 'controlPlane.distro.k8s'

/**
 * From chart 0.25 on, the k8s distribution has one Kubernetes image, and `image.tag` sets its version. Older
 * charts have several images and no `image.tag`. There, the setting `version` is the tag of all images.
 */
const firstChartMinorWithOneImage = 25

function hasSeveralKubernetesImages(release: RenderedRelease): boolean {
  return usesK8sDistro(release) && getChartMinorNumber(release) < firstChartMinorWithOneImage
}

/**
 * Splits a Kubernetes upgrade that would skip minor versions into one upgrade for each. For example, from
 * 1.30 to 1.32, it returns the upgrades to 1.31 and to 1.32. The list is empty if a single upgrade is enough,
 * or if the chart has no image for a version on the way.
 *
 * The chart is upgraded first, so `runningRelease` already has the chart of `targetRelease`.
 */
export function listKubernetesUpgradesToTarget(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): readonly KubernetesMinorUpgrade[] {
  const upgrades = listMinorUpgrades(runningRelease, targetRelease)
  return upgrades.length > 1 ? upgrades : []
}

/**
 * Plans the upgrades from a pinned Kubernetes version to the chart's default version. The list is empty if
 * the chart was tested with the pinned version.
 * @param render renders the same chart with other overrides
 */
export function listKubernetesUpgradesIfUntested(
  release: RenderedRelease,
  render: (overrides: JsonObject) => RenderedRelease,
  isTested: (chartMinor: string, kubeMinor: string) => boolean,
): readonly KubernetesMinorUpgrade[] {
  const kubeMinorNumber = readKubeMinorNumber(release)
  if (!kubeMinorNumber || isTested(release.catalog.minor, formatKubeMinor(kubeMinorNumber))) return []
  const releaseWithDefaultVersion = render(unsetAtPath(release.overrides, getVersionPath(release)))
  return listMinorUpgrades(release, releaseWithDefaultVersion)
}

/**
 * Returns the edit that sets the Kubernetes version of an intermediate release. For example, an upgrade from
 * chart 0.30 to 0.32 passes through an intermediate release with chart 0.31. That release gets the next
 * Kubernetes minor version if possible, and otherwise keeps the running version.
 *
 * Returns null if the release already has that version, or if the version is unknown or cannot be set.
 */
export function buildIntermediateKubernetesEdit(
  runningRelease: RenderedRelease,
  intermediateRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): Edit | null {
  const usesK8sThroughout = [runningRelease, intermediateRelease, targetRelease].every(usesK8sDistro)
  if (!usesK8sThroughout || hasSeveralKubernetesImages(intermediateRelease)) return null
  // Some charts take the Kubernetes version of the host cluster, which we may only have guessed. A guessed
  // version cannot be compared with a known one.
  if (switchesToOrFromGuessedHostVersion(runningRelease, intermediateRelease)) return null

  const wantedMinorNumber = chooseIntermediateMinorNumber(runningRelease, intermediateRelease, targetRelease)
  const minorNumberWithoutEdit = readKubeMinorNumber(intermediateRelease)
  if (!wantedMinorNumber || !minorNumberWithoutEdit) return null
  if (minorNumberWithoutEdit === wantedMinorNumber) return null

  const keepsRunningVersion = wantedMinorNumber === readKubeMinorNumber(runningRelease)
  const tag = keepsRunningVersion
    ? getKubernetesTagToCarryOver(runningRelease, intermediateRelease)
    : findChartKubernetesImageTag(intermediateRelease.catalog, formatKubeMinor(wantedMinorNumber))
  return tag === null ? null : buildKubernetesVersionEdit(intermediateRelease, tag)
}

/**
 * Returns the minor number after the running one if that is allowed, or else the running one. Returns null if
 * a version is unknown.
 */
function chooseIntermediateMinorNumber(
  runningRelease: RenderedRelease,
  intermediateRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): number | null {
  const runningMinorNumber = readKubeMinorNumber(runningRelease)
  // Kubernetes may go neither beyond the target, nor beyond the default of the intermediate chart.
  const limitOfTarget = readKubeMinorNumber(targetRelease)
  const limitOfChart = readDefaultKubeMinorNumber(intermediateRelease.catalog)
  if (!runningMinorNumber || !limitOfTarget || !limitOfChart) return null
  const mayAdvance = runningMinorNumber < Math.min(limitOfTarget, limitOfChart)
  return mayAdvance ? runningMinorNumber + 1 : runningMinorNumber
}

export function buildKubernetesVersionEdit(release: RenderedRelease, tag: string): Edit {
  return { op: 'set', path: getVersionPath(release), value: tag }
}

/**
 * Returns the Kubernetes tag of `source`, in a form that can be written into the values of `destination`.
 * Both releases have the same distribution. A digest identifies a single image, so it is dropped if either
 * chart has several Kubernetes images.
 */
export function getKubernetesTagToCarryOver(source: RenderedRelease, destination: RenderedRelease): string {
  const mustDropDigest = hasSeveralKubernetesImages(source) || hasSeveralKubernetesImages(destination)
  return mustDropDigest ? readKubernetesTag(source) : readKubernetesTagWithDigest(source)
}

/**
 * Whether the new values set, change or remove the Kubernetes version. Otherwise, only the default of the
 * chart changes.
 */
export function isKubernetesPinChanged(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): boolean {
  return readPinnedVersion(runningRelease) !== readPinnedVersion(newRelease)
}

/**
 * Lists one upgrade for each Kubernetes minor version up to that of the target. The list is empty if the
 * target chart has no image for a version on the way.
 */
function listMinorUpgrades(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): readonly KubernetesMinorUpgrade[] {
  if (!usesK8sDistro(targetRelease) || !usesK8sDistro(runningRelease)) return []
  const runningMinorNumber = readKubeMinorNumber(runningRelease)
  const targetMinorNumber = readKubeMinorNumber(targetRelease)
  if (!runningMinorNumber || !targetMinorNumber) return []
  const targetTag = getKubernetesTagToCarryOver(targetRelease, runningRelease)
  const upgrades: KubernetesMinorUpgrade[] = []
  for (let minorNumber = runningMinorNumber + 1; minorNumber <= targetMinorNumber; minorNumber++) {
    const kubeMinor = formatKubeMinor(minorNumber)
    const isLastUpgrade = minorNumber === targetMinorNumber
    const tag = isLastUpgrade ? targetTag : findChartKubernetesImageTag(targetRelease.catalog, kubeMinor)
    if (tag === null) return []
    upgrades.push({
      kubeMinor,
      edit: buildKubernetesVersionEdit(runningRelease, tag),
      catalog: targetRelease.catalog,
    })
  }
  return upgrades
}

/** Returns the path of the setting that decides the Kubernetes version. */
function getVersionPath(release: RenderedRelease): Edit['path'] {
  // If both `version` and `image.tag` are set, `version` wins.
  const hasVersionSetting =
    usesK8sDistro(release) && Boolean(readReleaseValue(release, `${k8sSection}.version`))
  const key = hasVersionSetting || hasSeveralKubernetesImages(release) ? 'version' : 'image.tag'
  return splitDottedPath(`controlPlane.distro.${getReleaseDistro(release)}.${key}`)
}

function readPinnedVersion(release: RenderedRelease): unknown {
  return getAtPath(release.overrides, getVersionPath(release))
}

function usesK8sDistro(release: RenderedRelease): boolean {
  return getReleaseDistro(release) === 'k8s'
}

/** Returns 32 for Kubernetes `v1.32.1`. */
function readKubeMinorNumber(release: RenderedRelease): number | null {
  return parseMinorNumber(readKubernetesTag(release))
}

function readDefaultKubeMinorNumber({ defaults }: Catalog): number | null {
  return parseMinorNumber(read.string(defaults, splitDottedPath(`${k8sSection}.image.tag`)))
}

function formatKubeMinor(minorNumber: number): string {
  return `1.${minorNumber}`
}
