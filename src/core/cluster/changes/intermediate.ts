import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { getLatestPatchCatalog, type Catalog } from '../../chart/catalog/catalog.ts'
import { type Migration, migrateValues } from '../../chart/catalog/migrate.ts'
import type { LoadedChart } from '../../chart/render-config.ts'
import type { Edit } from '../../config.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import { type Upgrade, analyseUpgrade, sumEffects } from './upgrade.ts'
import { type ValueCorrection, applyValueCorrections } from './corrections.ts'
import { correctIntermediateKubernetes } from './kubernetes-upgrade-path.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { getFirstInstalledMinor, listDistroChangeEffects, getReleaseDistro } from './stores.ts'
import { readEtcdTag, readEtcdTagWithDigest, isEtcdTooOld, readKubernetesTag } from './versions.ts'

// vCluster tests only upgrades by one minor version, so going from 0.30 to 0.33 takes intermediate upgrades
// to 0.31 and 0.32. This file works out the values and effects of each. `from` is the running release, and
// `to` the final one.

const k3sPath: Path = ['controlPlane', 'distro', 'k3s']
const etcdTagPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image.tag')

/**
 * Migrates the running overrides to a later chart. k3s is dropped from 0.32 on, the last chart that can
 * convert it to k8s.
 */
export const migrateRunningOverrides = (overrides: JsonObject, catalog: Catalog): Migration =>
  migrateValues(isAtLeast(catalog.minor, '0.32') ? unsetAtPath(overrides, k3sPath) : overrides, catalog)

/** The upgrade to an intermediate version, with the running values adapted to it. */
export interface IntermediateUpgrade extends Upgrade {
  /** Further changes to its values, which make this upgrade or the next one safe. */
  readonly corrections: readonly ValueCorrection[]
  /** Effects that no correction of the values can remove. If there are any, this upgrade is not possible. */
  readonly open: readonly ChangeEffect[]
}

/** The charts of an upgrade, and how to render them. */
export interface UpgradeCharts {
  /** The new chart, with the running one and those between them. */
  readonly chart: LoadedChart
  readonly render: (chart: LoadedChart, overrides: JsonObject) => RenderedRelease
  /** Returns the corrections that the rules' findings call for in the values of an intermediate version. */
  readonly repair?: (state: RenderedRelease) => readonly ValueCorrection[]
}

/** An intermediate chart, rendered with the running values after their migration to it. */
interface UpgradeStop {
  readonly chart: LoadedChart
  readonly release: RenderedRelease
}

/** Plans the upgrades that lead up to the final one, oldest first. */
export function planIntermediateUpgrades(
  from: RenderedRelease,
  to: RenderedRelease,
  charts: UpgradeCharts,
): readonly IntermediateUpgrade[] {
  const { stops, startsWithEtcdPatch } = listUpgradeStops(from, to, charts)
  const created = getFirstInstalledMinor(from)
  const upgrades: IntermediateUpgrade[] = []
  let before: RenderedRelease = { ...from, firstInstalledMinor: created }
  for (const [index, stop] of stops.entries()) {
    // First correct the migrated values: the versions, then the findings, then what would damage the cluster.
    const nextRelease = stops[index + 1]?.release ?? to
    const versionCorrections = [
      ...toCorrections(
        t`Upgrade Kubernetes by one minor version at most`,
        correctIntermediateKubernetes(before, stop.release, to),
      ),
      ...correctPinnedImageTag(from, stop.release),
      ...correctEtcdVersion(before, stop.release, nextRelease, to),
    ]
    const render = (overrides: JsonObject): RenderedRelease => charts.render(stop.chart, overrides)
    const withVersions = applyCorrections(stop.release, versionCorrections, render)
    const repairs = charts.repair?.(withVersions) ?? []
    const corrected = applyValueCorrections(before, applyCorrections(withVersions, repairs, render), render)

    // Then list the effects of upgrading to the corrected values.
    const upgrade = analyseUpgrade(before, corrected.release)
    const { dropped } = migrateRunningOverrides(before.overrides, stop.chart.catalog)
    const effects = [
      ...(index === 0 && startsWithEtcdPatch ? [createEffect('patch-first')] : []),
      ...(dropped.length > 0 ? [createEffect('setting-dropped', dropped)] : []),
      ...upgrade.effects,
    ]
    const after = { ...corrected.release, firstInstalledMinor: created }
    upgrades.push({
      ...upgrade,
      to: after,
      effects,
      corrections: [...versionCorrections, ...repairs, ...corrected.corrections],
      open: [...corrected.unavoidableEffects, ...effects.filter((change) => change.name === 'chart-refuses')],
    })
    before = after
  }
  return upgrades
}

/**
 * Lists the charts to install on the way: each minor version in between, and before them a patch release if
 * one is needed.
 */
function listUpgradeStops(
  from: RenderedRelease,
  to: RenderedRelease,
  { chart, render }: UpgradeCharts,
): { readonly stops: readonly UpgradeStop[]; readonly startsWithEtcdPatch: boolean } {
  const renderStop = (stopChart: LoadedChart): UpgradeStop => ({
    chart: stopChart,
    release: render(stopChart, migrateRunningOverrides(from.overrides, stopChart.catalog).values),
  })
  const minorStops = (chart.intermediateCharts ?? []).map(renderStop)
  const firstRelease = minorStops[0]?.release ?? to
  const needsEtcdPatch = isEtcdTooOld(from, firstRelease)
  const needsConversion = listDistroChangeEffects(from, firstRelease).some(
    (change) => change.name === 'distro-converted-late',
  )
  const { runningChart } = chart
  // `catalog.own` marks a chart that the user has supplied.
  const hasOfficialChart = runningChart && !runningChart.catalog.userChart
  if (!hasOfficialChart || !(needsEtcdPatch || needsConversion))
    return { stops: minorStops, startsWithEtcdPatch: false }
  // Updating etcd and converting k3s are both done with the latest patch release of the running chart.
  const patchStop = renderStop({ ...runningChart, catalog: getLatestPatchCatalog(runningChart.catalog) })
  return { stops: [patchStop, ...minorStops], startsWithEtcdPatch: needsEtcdPatch }
}

function applyCorrections(
  release: RenderedRelease,
  corrections: readonly ValueCorrection[],
  render: (overrides: JsonObject) => RenderedRelease,
): RenderedRelease {
  if (corrections.length === 0) return release
  return render(corrections.flatMap(({ edits }) => edits).reduce(applyEditToValues, release.overrides))
}

/**
 * Combines the effects of the intermediate upgrades and the final one. Stops at the first upgrade that is not
 * possible.
 * @param invalidPaths new settings that the rules report as errors
 */
export function sumEffectsOfUpgradePath(
  from: RenderedRelease,
  upgrades: readonly IntermediateUpgrade[],
  to: RenderedRelease,
  invalidPaths: readonly Path[] = [],
): readonly ChangeEffect[] {
  const blockedIndex = upgrades.findIndex(({ open }) => open.length > 0)
  if (blockedIndex >= 0 && to.helmRejections.length === 0)
    return sumEffects(upgrades.slice(0, blockedIndex + 1))
  return sumEffects([...upgrades, analyseUpgrade(upgrades.at(-1)?.to ?? from, to, invalidPaths)])
}

const toCorrections = (title: string, edit: Edit | null): readonly ValueCorrection[] =>
  edit ? [{ title, edits: [edit] }] : []

const imageTagPath = splitDottedPath('controlPlane.statefulSet.image.tag')

/**
 * Splits `v0.33.4-rc.1-fips@sha256:…` into the prefix `v`, the version `0.33.4-rc.1`, its minor version
 * `0.33` and the suffix `-fips`.
 */
const imageTagPattern = /^(v?)((\d+\.\d+)\.\d+(?:-(?:alpha|beta|rc)\.\d+)?)([^@]*)/

/**
 * Moves an image tag that was pinned to the running chart along with each later chart, because the image is
 * vCluster itself: `0.33.4-fips` becomes `0.34.7-fips`. A digest belongs to the old image, so it is dropped,
 * and the plan asks for the new one.
 */
export function correctPinnedImageTag(
  running: RenderedRelease,
  { overrides, catalog }: RenderedRelease,
): readonly ValueCorrection[] {
  const tag = read.string(overrides, imageTagPath)
  const [, prefix, version, minor, suffix] = imageTagPattern.exec(tag) ?? []
  // Within a minor version, an image of another patch release than the running chart's is deliberate.
  const isLeftBehind =
    minor === catalog.minor
      ? version === running.catalog.chartVersion && version !== catalog.chartVersion
      : minor === running.catalog.minor
  if (!isLeftBehind) return []
  const value = `${prefix}${catalog.chartVersion}${suffix}`
  return toCorrections(t`Use the image of this chart`, { op: 'set', path: imageTagPath, value })
}

const correctEtcdTag = (title: string, value: string): readonly ValueCorrection[] =>
  toCorrections(title, { op: 'set', path: etcdTagPath, value })

const hasEtcdBefore36 = (state: RenderedRelease): boolean => /^v?3\.[0-5]\./.test(readEtcdTag(state))

/**
 * Deployed etcd stays on 3.5 if the new values keep it there. Otherwise, it gets a late 3.5 release right
 * before 3.6. `between` is the release to correct, `before` and `next` are its neighbours on the way to
 * `target`.
 */
function correctEtcdVersion(
  before: RenderedRelease,
  between: RenderedRelease,
  next: RenderedRelease,
  target: RenderedRelease,
): readonly ValueCorrection[] {
  if (hasEtcdBefore36(target))
    return hasEtcdBefore36(before) && !hasEtcdBefore36(between)
      ? correctEtcdTag(t`Keep etcd 3.5`, readEtcdTagWithDigest(before))
      : []
  return hasEtcdBefore36(between) && isEtcdTooOld(between, next)
    ? correctEtcdTag(
        t`Upgrade etcd to a late 3.5 release`,
        readEtcdTag(between).replace(/3\.5\.\d+/, '3.5.25'),
      )
    : []
}

/**
 * A cache key with everything that the intermediate upgrades read from the new state: equal keys give equal
 * upgrades.
 */
export const buildIntermediateCacheKey = (to: RenderedRelease): string =>
  [to.catalog.minor, getReleaseDistro(to), to.topology.store, readKubernetesTag(to), readEtcdTag(to)].join(
    ' ',
  )
