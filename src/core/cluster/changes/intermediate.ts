import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { getLatestPatchCatalog, type Catalog } from '../../chart/catalog/catalog.ts'
import { type Migration, migrateValues } from '../../chart/catalog/migrate.ts'
import type { LoadedChart } from '../../chart/render-config.ts'
import type { Edit } from '../../config.ts'
import { isMinorAtLeast, toMinor, isLaterPatchOfSameMinor } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect, isRenderFailure } from './effect.ts'
import { type Upgrade, analyseUpgrade, combineUpgradeEffects } from './upgrade.ts'
import { type ValueCorrection, correctHarmfulEffects } from './corrections.ts'
import { buildIntermediateKubernetesEdit } from './kubernetes-upgrade-path.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { estimateFirstInstalledMinor } from './effects/stores.ts'
import { isEtcdTooOld } from './effects/versions.ts'
import { getReleaseDistro, listDistroChangeEffects } from './effects/distro-effects.ts'
import { readKubernetesTag, readEtcdTagWithDigest, readEtcdTag } from './release-versions.ts'

// vCluster tests only upgrades by one minor version, so going from 0.30 to 0.33 takes intermediate upgrades
// to 0.31 and 0.32. This file works out the values and effects of each, on the way from the running release
// to the target release.
//
// 1. Draft one release for each chart on the way, by migrating the running values to that chart.
// 2. Correct the values of each draft, so that the upgrade to it is safe.
// 3. List the effects of each upgrade.

/** The upgrade to an intermediate version, with the running values adapted to it. */
export interface IntermediateUpgrade extends Upgrade {
  /** Further changes to its values, which make this upgrade or the next one safe. */
  readonly valueCorrections: readonly ValueCorrection[]
  /** Effects that no correction of the values can remove. If there are any, this upgrade is not possible. */
  readonly unavoidableEffects: readonly ChangeEffect[]
}

/** The charts of an upgrade, and how to render them. */
export interface UpgradeCharts {
  /**
   * The chart at the end of the upgrade. The other charts are loaded together with it, and are stored in its
   * fields `runningChart` and `intermediateCharts`.
   */
  readonly targetChart: LoadedChart
  readonly render: (chart: LoadedChart, overrides: JsonObject) => RenderedRelease
  /** Runs the lint rules on a release, and returns the corrections for their findings. */
  readonly listRuleCorrections?: (release: RenderedRelease) => readonly ValueCorrection[]
}

/**
 * A chart to install on the way to the target, with the running values migrated to it. The values are not
 * corrected yet.
 */
interface UpgradeDraft {
  readonly chart: LoadedChart
  readonly release: RenderedRelease
  /** Set if the chart is the latest patch of the running minor version, and is installed to update etcd. */
  readonly isEtcdPatch?: boolean
}

/** The releases around an intermediate version, in the order in which they are installed. */
interface SurroundingReleases {
  /** Where the whole upgrade starts. */
  readonly runningRelease: RenderedRelease
  /** The release right before the intermediate one, with its corrections. */
  readonly precedingRelease: RenderedRelease
  /** The release right after the intermediate one, not corrected yet. */
  readonly followingRelease: RenderedRelease
  /** Where the whole upgrade ends. */
  readonly targetRelease: RenderedRelease
}

type RenderOverrides = (overrides: JsonObject) => RenderedRelease

/** Plans the upgrades that lead up to the final one, oldest first. */
export function planIntermediateUpgrades(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
  charts: UpgradeCharts,
): readonly IntermediateUpgrade[] {
  const drafts = listUpgradeDrafts(runningRelease, targetRelease, charts)
  // What an upgrade does to the backing store depends on the chart with which the virtual cluster was first
  // installed. We can estimate that chart only from the running release. So the estimate is copied into every
  // release from which an upgrade starts.
  const firstInstalledMinor = estimateFirstInstalledMinor(runningRelease)
  const withEstimate = (release: RenderedRelease): RenderedRelease => ({ ...release, firstInstalledMinor })

  const upgrades: IntermediateUpgrade[] = []
  for (const [index, draft] of drafts.entries()) {
    const precedingRelease = upgrades.at(-1)?.to ?? withEstimate(runningRelease)
    const followingRelease = drafts[index + 1]?.release ?? targetRelease
    const surroundings = { runningRelease, precedingRelease, followingRelease, targetRelease }
    const upgrade = planUpgrade(draft, surroundings, charts)
    upgrades.push({ ...upgrade, to: withEstimate(upgrade.to) })
  }
  return upgrades
}

/**
 * Combines the effects of the intermediate upgrades and the final one.
 * @param invalidPaths new settings that the rules report as errors
 */
export function combineEffectsOfUpgradePath(
  runningRelease: RenderedRelease,
  upgrades: readonly IntermediateUpgrade[],
  targetRelease: RenderedRelease,
  invalidPaths: readonly Path[] = [],
): readonly ChangeEffect[] {
  const impossibleUpgradeIndex = upgrades.findIndex((upgrade) => upgrade.unavoidableEffects.length > 0)
  // The upgrades after an impossible one never happen, so their effects are left out. But if Helm rejects the
  // target values, the user must learn that too, and only the final upgrade reports it.
  const areTargetValuesAccepted = targetRelease.helmRejections.length === 0
  if (impossibleUpgradeIndex >= 0 && areTargetValuesAccepted)
    return combineUpgradeEffects(upgrades.slice(0, impossibleUpgradeIndex + 1))
  const releaseBeforeTarget = upgrades.at(-1)?.to ?? runningRelease
  return combineUpgradeEffects([
    ...upgrades,
    analyseUpgrade(releaseBeforeTarget, targetRelease, invalidPaths),
  ])
}

const k3sPath: Path = ['controlPlane', 'distro', 'k3s']
const lastMinorConvertingK3s = '0.32'

/**
 * Migrates the running overrides to a later chart. For chart 0.32 or later, it also removes the k3s settings,
 * because 0.32 is the last chart that can convert k3s to k8s.
 */
export function migrateOlderOverrides(overrides: JsonObject, catalog: Catalog): Migration {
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
 * Lists the charts to install on the way: each minor version in between. If necessary, the latest patch of
 * the running minor version comes first.
 */
function listUpgradeDrafts(
  runningRelease: RenderedRelease,
  targetRelease: RenderedRelease,
  charts: UpgradeCharts,
): readonly UpgradeDraft[] {
  const createDraft = (chart: LoadedChart): UpgradeDraft => {
    const migration = migrateOlderOverrides(runningRelease.overrides, chart.catalog)
    return { chart, release: charts.render(chart, migration.values) }
  }
  const { runningChart, runningPatchChart, intermediateCharts } = charts.targetChart
  const minorDrafts = (intermediateCharts ?? []).map(createDraft)
  // We know the patch releases only of an official running chart, not of a chart package that the user has
  // loaded.
  if (!runningChart || runningChart.catalog.userChart) return minorDrafts

  // Two things may have to happen before the next minor version: updating etcd, and converting k3s to k8s.
  // Both are done with the latest patch of the running minor version.
  const nextRelease = minorDrafts[0]?.release ?? targetRelease
  const needsEtcdPatch = isEtcdTooOld(runningRelease, nextRelease)
  const wouldConvertK3sTooLate = listDistroChangeEffects(runningRelease, nextRelease).some(
    ({ name }) => name === 'distro-converted-late',
  )
  if (!needsEtcdPatch && !wouldConvertK3sTooLate) return minorDrafts
  const patchChart = runningPatchChart ?? {
    ...runningChart,
    catalog: getLatestPatchCatalog(runningChart.catalog),
  }
  const { catalog: runningCatalog } = runningRelease
  const wouldDowngrade = isLaterPatchOfSameMinor(runningCatalog.chartVersion, patchChart.catalog.chartVersion)
  const patchDraft = createDraft(wouldDowngrade ? { ...runningChart, catalog: runningCatalog } : patchChart)
  return [{ ...patchDraft, isEtcdPatch: needsEtcdPatch }, ...minorDrafts]
}

/** Corrects the values of a draft, and lists the effects of upgrading to them. */
function planUpgrade(
  draft: UpgradeDraft,
  surroundings: SurroundingReleases,
  charts: UpgradeCharts,
): IntermediateUpgrade {
  const { precedingRelease } = surroundings
  const corrected = correctDraft(draft, surroundings, charts)
  const upgrade = analyseUpgrade(precedingRelease, corrected.release)
  const effects = [...listIntermediateOnlyEffects(draft, precedingRelease), ...upgrade.effects]
  const helmRejectionEffects = effects.filter(isRenderFailure)
  return {
    ...upgrade,
    effects,
    valueCorrections: corrected.valueCorrections,
    unavoidableEffects: [...corrected.unavoidableEffects, ...helmRejectionEffects],
  }
}

interface CorrectedDraft extends Pick<IntermediateUpgrade, 'valueCorrections' | 'unavoidableEffects'> {
  readonly release: RenderedRelease
}

/** Corrects the values of a draft in three rounds. Each round starts from the result of the one before. */
function correctDraft(
  draft: UpgradeDraft,
  surroundings: SurroundingReleases,
  charts: UpgradeCharts,
): CorrectedDraft {
  const render: RenderOverrides = (overrides) => charts.render(draft.chart, overrides)

  // Round 1: the image versions must suit this point of the upgrade.
  const imageCorrections = listImageCorrections(draft.release, surroundings)
  let release = renderWithCorrections(draft.release, imageCorrections, render)

  // Round 2: fix what the lint rules find.
  const ruleCorrections = charts.listRuleCorrections?.(release) ?? []
  release = renderWithCorrections(release, ruleCorrections, render)

  // Round 3: avoid the effects that would harm the running virtual cluster, as far as values can.
  const lastRound = correctHarmfulEffects(
    surroundings.precedingRelease,
    release,
    render,
    surroundings.runningRelease,
  )
  return {
    release: lastRound.release,
    valueCorrections: [...imageCorrections, ...ruleCorrections, ...lastRound.corrections],
    unavoidableEffects: lastRound.unavoidableEffects,
  }
}

/**
 * Lists the effects that only an intermediate upgrade can have. `patch-first` says that it is an extra
 * upgrade to update etcd. `setting-dropped` says that its chart lacks some of the settings.
 */
function listIntermediateOnlyEffects(
  draft: UpgradeDraft,
  precedingRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  if (draft.isEtcdPatch) effects.push(createEffect('patch-first'))
  const { droppedPaths } = migrateOlderOverrides(precedingRelease.overrides, draft.chart.catalog)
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

const imageTagPath = splitDottedPath('controlPlane.statefulSet.image.tag')

/**
 * Splits `v0.33.4-rc.1-fips@sha256:…` into the prefix `v`, the version `0.33.4-rc.1`, its minor version
 * `0.33` and the suffix `-fips`.
 */
const imageTagPattern =
  /^(?<prefix>v?)(?<version>(?<minor>\d+\.\d+)\.\d+(?:-(?:alpha|beta|rc)\.\d+)?)(?<suffix>[^@]*)/

/**
 * Updates the tag of the vCluster image if the user has pinned it to the running chart version. The image
 * must match the chart, so for chart 0.34.7, `0.33.4-fips` becomes `0.34.7-fips`. A digest belongs to the old
 * image, so it is dropped.
 */
export function correctPinnedImageTag(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ValueCorrection[] {
  const pinnedTag = read.string(newRelease.overrides, imageTagPath)
  const { prefix, version, minor, suffix } = imageTagPattern.exec(pinnedTag)?.groups ?? {}
  if (!isTagLeftBehind({ version, minor }, runningRelease.catalog, newRelease.catalog)) return []
  const newTag = `${prefix}${newRelease.catalog.chartVersion}${suffix}`
  return toCorrections(t`Use the image of this chart`, { op: 'set', path: imageTagPath, value: newTag })
}

/** Checks whether a tag belongs to the running chart, and no longer fits the new chart. */
function isTagLeftBehind(
  tag: { readonly version: string | undefined; readonly minor: string | undefined },
  runningCatalog: Catalog,
  newCatalog: Catalog,
): boolean {
  // In an upgrade from 0.33 to 0.34, every tag of 0.33 is left behind.
  if (tag.minor !== toMinor(newCatalog.minor)) return tag.minor === toMinor(runningCatalog.minor)
  // In an upgrade from 0.33.1 to 0.33.4, only the tag 0.33.1 is. The tag 0.33.2 is a deliberate choice.
  return tag.version === runningCatalog.chartVersion && tag.version !== newCatalog.chartVersion
}

const etcdTagPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image.tag')

/** Matches the tags of etcd 3.0 to 3.5, such as `v3.5.21-0`. */
const etcdBefore36Pattern = /^v?3\.[0-5]\./
const etcd35VersionPattern = /3\.5\.\d+/

/** etcd 3.6 requires a late 3.5 release first, and this is the one that we install. */
const lateEtcd35Version = '3.5.25'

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
