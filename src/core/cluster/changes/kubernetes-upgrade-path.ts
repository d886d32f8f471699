import type { Catalog } from '../../chart/catalog/catalog.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { findShippedImageTag } from '../../chart/catalog/validate.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from './rendered-release.ts'
import { getReleaseDistro } from './stores.ts'
import { dependsOnGuessedHostVersion, readKubernetesTag, readKubernetesTagWithDigest } from './versions.ts'

// Kubernetes must be upgraded one minor version at a time. This file plans those steps for the Kubernetes
// version of a virtual cluster.

const k8sSection = 'controlPlane.distro.k8s'

/** From chart 0.25 on, `image.tag` sets the Kubernetes version. Before, only the setting `version` does. */
const firstMinorWithImageTag = 25

/** The edit that sets the Kubernetes version of the virtual cluster. */
export function buildKubernetesVersionEdit(state: RenderedRelease, tag: string): Edit {
  const distro = getReleaseDistro(state)
  // The older setting wins if both are set.
  const usesVersionKey =
    distro === 'k8s' &&
    (getChartMinorNumber(state) < firstMinorWithImageTag ||
      Boolean(readReleaseValue(state, `${k8sSection}.version`)))
  const key = usesVersionKey ? 'version' : 'image.tag'
  return { op: 'set', path: splitDottedPath(`controlPlane.distro.${distro}.${key}`), value: tag }
}

/**
 * Returns the tag that gives `destination` the Kubernetes version of `source`, which has the same
 * distribution. A digest is kept, except for k8s before 0.25: one version then applies to several images.
 */
export function copyKubernetesTag(source: RenderedRelease, destination: RenderedRelease): string {
  const hasSeveralImages = [source, destination].some(
    (state) => getReleaseDistro(state) === 'k8s' && getChartMinorNumber(state) < firstMinorWithImageTag,
  )
  return hasSeveralImages ? readKubernetesTag(source) : readKubernetesTagWithDigest(source)
}

/** The setting that holds the Kubernetes version. It does not depend on the tag. */
const getVersionPath = (state: RenderedRelease): Edit['path'] => buildKubernetesVersionEdit(state, '').path

const readPinnedVersion = (state: RenderedRelease): unknown =>
  getAtPath(state.overrides, getVersionPath(state))

/**
 * Whether the new values set, change or remove the Kubernetes version. Otherwise, only the default of the
 * chart changes.
 */
export const isKubernetesPinChanged = (from: RenderedRelease, to: RenderedRelease): boolean =>
  readPinnedVersion(from) !== readPinnedVersion(to)

/** An upgrade of Kubernetes by one minor version, without a change of the chart. */
export interface KubernetesStage {
  /** The Kubernetes minor version after this upgrade, such as `1.32`. */
  readonly minor: string
  readonly edit: Edit
  readonly chart: Catalog
}

/**
 * Returns the edit that gives an intermediate chart the right Kubernetes version: one minor version above the
 * running one if both the target and the chart's default are that far, otherwise the running one. Returns
 * null if the values already have that version, or if it cannot be set there.
 */
export function correctIntermediateKubernetes(
  running: RenderedRelease,
  intermediate: RenderedRelease,
  target: RenderedRelease,
): Edit | null {
  if (
    [running, intermediate, target].some((state) => getReleaseDistro(state) !== 'k8s') ||
    getChartMinorNumber(intermediate) < firstMinorWithImageTag
  )
    return null
  // The running version is a guess.
  if (dependsOnGuessedHostVersion(running, intermediate)) return null
  const defaultTag = read.string(intermediate.catalog.defaults, splitDottedPath(`${k8sSection}.image.tag`))
  const runningMinor = parseMinorNumber(readKubernetesTag(running))
  const intermediateMinor = parseMinorNumber(readKubernetesTag(intermediate))
  const targetMinor = parseMinorNumber(readKubernetesTag(target))
  const defaultMinor = parseMinorNumber(defaultTag)
  if (!runningMinor || !intermediateMinor || !targetMinor || !defaultMinor) return null
  const nextMinor = Math.min(targetMinor, defaultMinor) > runningMinor ? runningMinor + 1 : runningMinor
  if (intermediateMinor === nextMinor) return null
  const tag =
    nextMinor === runningMinor
      ? copyKubernetesTag(running, intermediate)
      : findShippedImageTag(intermediate.catalog, `1.${nextMinor}`)
  return tag === null ? null : buildKubernetesVersionEdit(intermediate, tag)
}

/**
 * Plans the upgrades from the running Kubernetes version to the target on the new chart. Returns none if no
 * version would be skipped, or if the chart does not ship one of them.
 */
export function planKubernetesUpgrades(
  running: RenderedRelease,
  target: RenderedRelease,
): readonly KubernetesStage[] {
  const stages = listKubernetesStages(running, target)
  return stages.length > 1 ? stages : []
}

/**
 * If the values pin a Kubernetes version with which the new chart was not tested, plans the upgrades from it
 * to the chart's default. `render` renders the chart with other overrides.
 */
export function planUpgradesOfUntestedKubernetes(
  state: RenderedRelease,
  render: (overrides: JsonObject) => RenderedRelease,
  isTested: (chart: string, kubernetes: string) => boolean,
): readonly KubernetesStage[] {
  const runningMinor = parseMinorNumber(readKubernetesTag(state))
  if (!runningMinor || isTested(state.catalog.minor, `1.${runningMinor}`)) return []
  return listKubernetesStages(state, render(unsetAtPath(state.overrides, getVersionPath(state))))
}

function listKubernetesStages(running: RenderedRelease, target: RenderedRelease): readonly KubernetesStage[] {
  const [runningMinor, targetMinor] = [running, target].map((state) =>
    parseMinorNumber(readKubernetesTag(state)),
  )
  if (getReleaseDistro(target) !== 'k8s' || getReleaseDistro(running) !== 'k8s') return []
  if (!runningMinor || !targetMinor || targetMinor <= runningMinor) return []
  const stages = Array.from({ length: targetMinor - runningMinor }, (_, index) => {
    const minorNumber = runningMinor + index + 1
    const minor = `1.${minorNumber}`
    const tag =
      minorNumber === targetMinor
        ? copyKubernetesTag(target, running)
        : findShippedImageTag(target.catalog, minor)
    return tag === null
      ? null
      : { minor, edit: buildKubernetesVersionEdit(running, tag), chart: target.catalog }
  })
  return stages.every((stage) => stage !== null) ? stages : []
}
