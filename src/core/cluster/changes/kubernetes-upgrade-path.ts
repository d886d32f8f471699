import type { Catalog } from '../../chart/catalog/catalog.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from './rendered-release.ts'
import { getReleaseDistro } from './distro-effects.ts'
import {
  doesOnlyOneUseGuessedHostVersion,
  readKubernetesTag,
  readKubernetesTagWithDigest,
} from './release-versions.ts'
import { findChartKubernetesImageTag } from '../../chart/catalog/kubernetes-image-tag.ts'

// Kubernetes must be upgraded one minor version at a time. This file plans those upgrades for the Kubernetes
// version inside a virtual cluster, and builds the edits of the values that set it.

/** An upgrade of Kubernetes by one minor version, without a change of the chart. */
export interface KubernetesMinorUpgrade {
  /** The version after this upgrade, such as `1.32`. */
  readonly kubeMinor: string
  readonly edit: Edit
  readonly catalog: Catalog
}

const k8sSection = 'controlPlane.distro.k8s'

/**
 * From chart 0.25 on, `image.tag` sets the Kubernetes version of the k8s distribution. Before, only the
 * setting `version` does, for several images at once.
 */
const firstChartMinorWithImageTag = 25

/**
 * Plans the upgrades from the Kubernetes version of `runningRelease`, whose chart is already upgraded, to
 * that of `targetRelease`. From 1.30 to 1.32, they lead to 1.31 and 1.32. Returns none if no version would be
 * skipped, or if the chart has no image for one of them.
 */
export function planKubernetesUpgrades(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): readonly KubernetesMinorUpgrade[] {
  const upgrades = listMinorUpgrades(runningRelease, targetRelease)
  return upgrades.length > 1 ? upgrades : []
}

/**
 * If the values pin a Kubernetes version with which the chart was not tested, plans the upgrades from it to
 * the chart's default. `render` renders the same chart with other overrides.
 */
export function planUpgradesOfUntestedKubernetes(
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
 * An upgrade may have to pass through an intermediate chart on its way to the target. Returns the edit that
 * gives that intermediate release the right Kubernetes version. Returns null if it already has that version,
 * or if the version is unknown or cannot be set there.
 */
export function buildIntermediateKubernetesEdit(
  runningRelease: RenderedRelease,
  intermediateRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): Edit | null {
  const usesK8sThroughout = [runningRelease, intermediateRelease, targetRelease].every(usesK8sDistro)
  if (!usesK8sThroughout || lacksImageTagSetting(intermediateRelease)) return null
  if (doesOnlyOneUseGuessedHostVersion(runningRelease, intermediateRelease)) return null

  const runningMinorNumber = readKubeMinorNumber(runningRelease)
  const intermediateMinorNumber = readKubeMinorNumber(intermediateRelease)
  const targetMinorNumber = readKubeMinorNumber(targetRelease)
  const defaultMinorNumber = readDefaultKubeMinorNumber(intermediateRelease.catalog)
  if (!runningMinorNumber || !intermediateMinorNumber || !targetMinorNumber || !defaultMinorNumber)
    return null

  // Kubernetes advances by one minor version, but neither beyond the target nor beyond this chart's default.
  const shouldAdvance = runningMinorNumber < targetMinorNumber && runningMinorNumber < defaultMinorNumber
  const wantedMinorNumber = shouldAdvance ? runningMinorNumber + 1 : runningMinorNumber
  if (intermediateMinorNumber === wantedMinorNumber) return null
  const tag = shouldAdvance
    ? findChartKubernetesImageTag(intermediateRelease.catalog, formatKubeMinor(wantedMinorNumber))
    : getKubernetesTagToCarryOver(runningRelease, intermediateRelease)
  return tag === null ? null : buildKubernetesVersionEdit(intermediateRelease, tag)
}

export function buildKubernetesVersionEdit(release: RenderedRelease, tag: string): Edit {
  return { op: 'set', path: getVersionPath(release), value: tag }
}

/**
 * Returns the tag to write into the values of `destination`, so that it gets the Kubernetes version of
 * `source`. Both have the same distribution. A digest is kept, unless one setting applies to several images.
 */
export function getKubernetesTagToCarryOver(source: RenderedRelease, destination: RenderedRelease): string {
  const hasSeveralImages = lacksImageTagSetting(source) || lacksImageTagSetting(destination)
  return hasSeveralImages ? readKubernetesTag(source) : readKubernetesTagWithDigest(source)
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
 * Lists one upgrade for each minor version up to that of the target. Returns none if the target chart has no
 * image for one of them.
 */
function listMinorUpgrades(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
): readonly KubernetesMinorUpgrade[] {
  if (!usesK8sDistro(targetRelease) || !usesK8sDistro(runningRelease)) return []
  const runningMinorNumber = readKubeMinorNumber(runningRelease)
  const targetMinorNumber = readKubeMinorNumber(targetRelease)
  if (!runningMinorNumber || !targetMinorNumber) return []
  // Every edit is applied to the values of the running release, so the target's tag must suit those values.
  const targetTag = getKubernetesTagToCarryOver(/* source */ targetRelease, /* destination */ runningRelease)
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
  const key = hasVersionSetting || lacksImageTagSetting(release) ? 'version' : 'image.tag'
  return splitDottedPath(`controlPlane.distro.${getReleaseDistro(release)}.${key}`)
}

function readPinnedVersion(release: RenderedRelease): unknown {
  return getAtPath(release.overrides, getVersionPath(release))
}

function usesK8sDistro(release: RenderedRelease): boolean {
  return getReleaseDistro(release) === 'k8s'
}

function lacksImageTagSetting(release: RenderedRelease): boolean {
  return usesK8sDistro(release) && getChartMinorNumber(release) < firstChartMinorWithImageTag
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
