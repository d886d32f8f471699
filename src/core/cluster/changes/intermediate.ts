import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { getLatestPatchCatalog, type Catalog } from '../../chart/catalog/catalog.ts'
import { type Migration, migrateValues } from '../../chart/catalog/migrate.ts'
import type { LoadedChart } from '../../chart/render-config.ts'
import type { Edit } from '../../config.ts'
import { isMinorAtLeast } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import { type Upgrade, analyseUpgrade, combineUpgradeEffects } from './upgrade.ts'
import { type ValueCorrection, correctHarmfulEffects } from './corrections.ts'
import { buildIntermediateKubernetesEdit } from './kubernetes-upgrade-path.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { estimateFirstInstalledMinor } from './stores.ts'
import { isEtcdTooOld } from './versions.ts'
import { getReleaseDistro, listDistroChangeEffects } from './distro-effects.ts'
import { readKubernetesTag, readEtcdTagWithDigest, readEtcdTag } from './release-versions.ts'

// vCluster tests only upgrades by one minor version, so going from 0.30 to 0.33 takes intermediate upgrades
// to 0.31 and 0.32. This file works out the values and effects of each, on the way from the running release
// to the target release.

/** The upgrade to an intermediate version, with the running values adapted to it. */
export interface IntermediateUpgrade extends Upgrade {
  /** Further changes to its values, which make this upgrade or the next one safe. */
  readonly valueCorrections: readonly ValueCorrection[]
  /** Effects that no correction of the values can remove. If there are any, this upgrade is not possible. */
  readonly unavoidableEffects: readonly ChangeEffect[]
}

/** The charts of an upgrade, and how to render them. */
export interface UpgradeCharts {
  /** The chart at the end of the upgrade. It also carries the running chart and the intermediate charts. */
  readonly targetChart: LoadedChart
  readonly render: (chart: LoadedChart, overrides: JsonObject) => RenderedRelease
  /** Returns the corrections that the rules' findings call for in the values of an intermediate version. */
  readonly listRuleCorrections?: (release: RenderedRelease) => readonly ValueCorrection[]
}

/** An intermediate chart, rendered with the running values after their migration to it. */
interface IntermediateVersion {
  readonly chart: LoadedChart
  readonly release: RenderedRelease
  /** Set if this is a patch release of the running chart that is installed to update etcd. */
  readonly isEtcdPatch?: boolean
}

/** The releases around an intermediate version, in the order in which they are installed. */
interface SurroundingReleases {
  /** Where the whole upgrade starts. */
  readonly runningRelease: RenderedRelease
  readonly precedingRelease: RenderedRelease
  readonly followingRelease: RenderedRelease
  /** Where the whole upgrade ends. */
  readonly targetRelease: RenderedRelease
}

type RenderOverrides = (overrides: JsonObject) => RenderedRelease

const k3sPath: Path = ['controlPlane', 'distro', 'k3s']
const etcdTagPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image.tag')
const imageTagPath = splitDottedPath('controlPlane.statefulSet.image.tag')
const lastMinorConvertingK3s = '0.32'

/**
 * Splits `v0.33.4-rc.1-fips@sha256:…` into the prefix `v`, the version `0.33.4-rc.1`, its minor version
 * `0.33` and the suffix `-fips`.
 */
const imageTagPattern =
  /^(?<prefix>v?)(?<version>(?<minor>\d+\.\d+)\.\d+(?:-(?:alpha|beta|rc)\.\d+)?)(?<suffix>[^@]*)/

/** Matches the tags of etcd 3.0 to 3.5, such as `v3.5.21-0`. */
const etcdBefore36Pattern = /^v?3\.[0-5]\./
const etcd35VersionPattern = /3\.5\.\d+/

/** etcd 3.6 requires a late 3.5 release first, and this is the one that we install. */
const lateEtcd35Version = '3.5.25'

/** Plans the upgrades that lead up to the final one, oldest first. */
export function planIntermediateUpgrades(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
  charts: UpgradeCharts,
): readonly IntermediateUpgrade[] {
  const versions = listIntermediateVersions(runningRelease, targetRelease, charts)
  // What an upgrade does to the backing store depends on the chart of the first installation. Only the
  // running release allows an estimate of that chart, so each release hands the estimate on to the next.
  const firstInstalledMinor = estimateFirstInstalledMinor(runningRelease)
  const upgrades: IntermediateUpgrade[] = []
  let precedingRelease: RenderedRelease = { ...runningRelease, firstInstalledMinor }
  for (const [index, version] of versions.entries()) {
    const followingRelease = versions[index + 1]?.release ?? targetRelease
    const upgrade = planUpgrade(
      version,
      { runningRelease, precedingRelease, followingRelease, targetRelease },
      charts,
    )
    upgrades.push(upgrade)
    precedingRelease = upgrade.to
  }
  return upgrades
}

/**
 * Combines the effects of the intermediate upgrades and the final one. Stops at the first upgrade that is not
 * possible, unless Helm rejects the target values: only the final upgrade would report that.
 * @param invalidPaths new settings that the rules report as errors
 */
export function combineEffectsOfUpgradePath(
  runningRelease: RenderedRelease,
  upgrades: readonly IntermediateUpgrade[],
  targetRelease: RenderedRelease,
  invalidPaths: readonly Path[] = [],
): readonly ChangeEffect[] {
  const impossibleUpgradeIndex = upgrades.findIndex((upgrade) => upgrade.unavoidableEffects.length > 0)
  const areTargetValuesAccepted = targetRelease.helmRejections.length === 0
  if (impossibleUpgradeIndex >= 0 && areTargetValuesAccepted)
    return combineUpgradeEffects(upgrades.slice(0, impossibleUpgradeIndex + 1))
  const releaseBeforeTarget = upgrades.at(-1)?.to ?? runningRelease
  return combineUpgradeEffects([
    ...upgrades,
    analyseUpgrade(releaseBeforeTarget, targetRelease, invalidPaths),
  ])
}

/**
 * Migrates the running overrides to a later chart. Once that is the last chart that can convert k3s to k8s,
 * or a newer one, the k3s settings are removed.
 */
export function migrateRunningOverrides(overrides: JsonObject, catalog: Catalog): Migration {
  const mustLeaveK3s = isMinorAtLeast(catalog.minor, lastMinorConvertingK3s)
  return migrateValues(mustLeaveK3s ? unsetAtPath(overrides, k3sPath) : overrides, catalog)
}

/**
 * Joins everything that the intermediate upgrades read from the target release. Two target releases with the
 * same key therefore have the same intermediate upgrades.
 */
export function buildIntermediateCacheKey(target: RenderedRelease): string {
  return [
    target.catalog.minor,
    getReleaseDistro(target),
    target.topology.store,
    readKubernetesTag(target),
    readEtcdTag(target),
  ].join(' ')
}

/**
 * Lists the charts to install on the way: each minor version in between, and before them a patch release if
 * one is needed.
 */
function listIntermediateVersions(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
  charts: UpgradeCharts,
): readonly IntermediateVersion[] {
  const renderVersion = (chart: LoadedChart): IntermediateVersion => {
    const migration = migrateRunningOverrides(runningRelease.overrides, chart.catalog)
    return { chart, release: charts.render(chart, migration.values) }
  }
  const { runningChart, intermediateCharts } = charts.targetChart
  const minorVersions = (intermediateCharts ?? []).map(renderVersion)
  const hasOfficialChart = runningChart && !runningChart.catalog.userChart
  if (!hasOfficialChart) return minorVersions

  // Updating etcd and converting k3s are both done with the latest patch release of the running chart.
  const firstRelease = minorVersions[0]?.release ?? targetRelease
  const needsEtcdPatch = isEtcdTooOld(runningRelease, firstRelease)
  const needsK3sConversion = listDistroChangeEffects(runningRelease, firstRelease).some(
    ({ name }) => name === 'distro-converted-late',
  )
  if (!needsEtcdPatch && !needsK3sConversion) return minorVersions
  const patchVersion = renderVersion({
    ...runningChart,
    catalog: getLatestPatchCatalog(runningChart.catalog),
  })
  return [{ ...patchVersion, isEtcdPatch: needsEtcdPatch }, ...minorVersions]
}

/** Corrects the values of one intermediate version, and lists the effects of upgrading to them. */
function planUpgrade(
  version: IntermediateVersion,
  surroundings: SurroundingReleases,
  charts: UpgradeCharts,
): IntermediateUpgrade {
  const { precedingRelease } = surroundings
  const render: RenderOverrides = (overrides) => charts.render(version.chart, overrides)

  // Each round of corrections starts from the result of the one before: image versions, findings of the
  // rules, and what would damage the cluster.
  const imageCorrections = listImageCorrections(version.release, surroundings)
  const releaseWithRightImages = renderWithCorrections(version.release, imageCorrections, render)
  const ruleCorrections = charts.listRuleCorrections?.(releaseWithRightImages) ?? []
  const releaseAfterRuleCorrections = renderWithCorrections(releaseWithRightImages, ruleCorrections, render)
  const damagePrevention = correctHarmfulEffects(precedingRelease, releaseAfterRuleCorrections, render)

  const upgrade = analyseUpgrade(precedingRelease, damagePrevention.release)
  const effects = [...listIntermediateOnlyEffects(version, precedingRelease), ...upgrade.effects]
  const helmRejectionEffects = effects.filter(({ name }) => name === 'chart-refuses')
  return {
    ...upgrade,
    to: { ...damagePrevention.release, firstInstalledMinor: precedingRelease.firstInstalledMinor ?? null },
    effects,
    valueCorrections: [...imageCorrections, ...ruleCorrections, ...damagePrevention.corrections],
    unavoidableEffects: [...damagePrevention.unavoidableEffects, ...helmRejectionEffects],
  }
}

/**
 * Lists the effects that only an intermediate version has: it is an extra patch release, or it lacks some
 * settings.
 */
function listIntermediateOnlyEffects(
  version: IntermediateVersion,
  precedingRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  if (version.isEtcdPatch) effects.push(createEffect('patch-first'))
  const droppedPaths = migrateRunningOverrides(precedingRelease.overrides, version.chart.catalog).droppedPaths
  if (droppedPaths.length > 0) effects.push(createEffect('setting-dropped', droppedPaths))
  return effects
}

function renderWithCorrections(
  release: RenderedRelease,
  corrections: readonly ValueCorrection[],
  render: RenderOverrides,
): RenderedRelease {
  if (corrections.length === 0) return release
  const edits = corrections.flatMap((correction) => correction.edits)
  return render(edits.reduce(applyEditToValues, release.overrides))
}

/** Lists the corrections of the versions of Kubernetes, vCluster and etcd in an intermediate release. */
function listImageCorrections(
  release: RenderedRelease,
  surroundings: SurroundingReleases,
): readonly ValueCorrection[] {
  const { runningRelease, precedingRelease, targetRelease } = surroundings
  const kubernetesEdit = buildIntermediateKubernetesEdit(precedingRelease, release, targetRelease)
  return [
    ...toCorrections(t`Upgrade Kubernetes by one minor version at most`, kubernetesEdit),
    ...correctPinnedImageTag(runningRelease, release),
    ...listEtcdCorrections(release, surroundings),
  ]
}

function toCorrections(title: string, edit: Edit | null): readonly ValueCorrection[] {
  return edit ? [{ title, edits: [edit] }] : []
}

/**
 * Moves an image tag that was pinned to the running chart along with each later chart, because the image is
 * vCluster itself: `0.33.4-fips` becomes `0.34.7-fips`. A digest belongs to the old image, so it is dropped,
 * and the plan asks for the new one.
 */
export function correctPinnedImageTag(
  runningRelease: RenderedRelease,
  { overrides, catalog }: RenderedRelease,
): readonly ValueCorrection[] {
  const pinnedTag = read.string(overrides, imageTagPath)
  const {
    prefix,
    version: tagVersion,
    minor: tagMinor,
    suffix,
  } = imageTagPattern.exec(pinnedTag)?.groups ?? {}
  const runningCatalog = runningRelease.catalog
  const isLeftAtRunningMinor = tagMinor === runningCatalog.minor && tagMinor !== catalog.minor
  // In an upgrade from 0.33.1 to 0.33.4, the tag 0.33.1 is outdated, but the tag 0.33.2 is a deliberate
  // choice.
  const isLeftAtRunningPatch =
    tagMinor === catalog.minor &&
    tagVersion === runningCatalog.chartVersion &&
    tagVersion !== catalog.chartVersion
  if (!isLeftAtRunningMinor && !isLeftAtRunningPatch) return []
  const newTag = `${prefix}${catalog.chartVersion}${suffix}`
  return toCorrections(t`Use the image of this chart`, { op: 'set', path: imageTagPath, value: newTag })
}

/**
 * Deployed etcd stays on 3.5 if the target values keep it there. Otherwise, it gets a late 3.5 release right
 * before 3.6.
 */
function listEtcdCorrections(
  release: RenderedRelease,
  surroundings: SurroundingReleases,
): readonly ValueCorrection[] {
  const { precedingRelease, followingRelease, targetRelease } = surroundings
  if (hasEtcdBefore36(targetRelease)) {
    const wouldMoveTo36 = hasEtcdBefore36(precedingRelease) && !hasEtcdBefore36(release)
    if (!wouldMoveTo36) return []
    return toCorrections(t`Keep etcd 3.5`, buildEtcdTagEdit(readEtcdTagWithDigest(precedingRelease)))
  }
  const isTooOldForNextUpgrade = hasEtcdBefore36(release) && isEtcdTooOld(release, followingRelease)
  if (!isTooOldForNextUpgrade) return []
  const lateTag = readEtcdTag(release).replace(etcd35VersionPattern, lateEtcd35Version)
  return toCorrections(t`Upgrade etcd to a late 3.5 release`, buildEtcdTagEdit(lateTag))
}

function hasEtcdBefore36(release: RenderedRelease): boolean {
  return etcdBefore36Pattern.test(readEtcdTag(release))
}

function buildEtcdTagEdit(tag: string): Edit {
  return { op: 'set', path: etcdTagPath, value: tag }
}
