import { t } from '../../i18n/index.ts'
import { isVclusterChart } from '../../core/exchange/import/vcluster-chart-name.ts'
import { getBaseName } from '../../core/text/basics.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { diffValues, formatPath } from '../../core/text/values/tree.ts'
import { isTracedTrue, getStringOrEmpty } from '../evaluate/traced.ts'
import {
  describeConcernedSettings,
  type FluxField,
  readHelmReleaseField,
  reportFluxField,
  reportHelmReleaseField,
  triggersHelmUpgrade,
} from './flux-fields.ts'
import { checkPostBuild } from './flux-post-build.ts'
import type { InstallerComparison, ReleaseSide } from './installer-comparison.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
import {
  createEffectVerdict,
  type InstallerChange,
  createUnknownVerdict,
  createHarmlessVerdict,
  type Verdict,
} from './installer-report.ts'

// Reports the fields of Flux that make an ordinary change dangerous, such as one that uninstalls the release
// when the chart is renamed. A change has two sides, `before` and `after`. The `definition` of each side is
// its installer: the Flux objects, with the HelmRelease first.
//
// Sources: fluxcd/helm-controller 1.6, internal/action/verify.go and upgrade.go, and
// internal/reconcile/atomic_release.go; kustomize-controller 1.9.

const remediationPath = ['spec', 'upgrade', 'remediation']
const preserveValuesPath = ['spec', 'upgrade', 'preserveValues']

/** Matches the `-k8s` of `vcluster-k8s`. Before 0.20, there was one chart for each distribution. */
const distroSuffixPattern = /(?<=\bvcluster(?:-pro)?)-(?:k8s|k0s|eks)$/

/** The field that names the vCluster chart. */
interface ChartField extends FluxField {
  /** The name of the chart, or a path or URL that ends with the name. */
  readonly chartAddress: string
}

export function reportDangerousFluxFields(comparison: InstallerComparison): readonly InstallerChange[] {
  const changes = [
    checkChartName(comparison),
    checkRemediation(comparison),
    checkPreservedValues(comparison),
    checkPostBuild(comparison),
  ]
  return changes.filter((change) => change !== null)
}

/**
 * Checks whether the chart of one distribution becomes today's chart, as `loft/vcluster-k8s` becomes
 * `loft/vcluster`.
 */
export function isChartRenamed(oldAddress: string, newAddress: string): boolean {
  return oldAddress !== newAddress && oldAddress.replace(distroSuffixPattern, '') === newAddress
}

/**
 * Returns the values that the release has after the change. With Flux's `preserveValues`, the new values are
 * merged over the old ones.
 */
export function mergeValuesThatFluxPreserves(before: ReleaseSide, after: ReleaseSide): JsonObject {
  // The user may give only values for one side. That side has no definition, so the definition of the other
  // side applies.
  const definition = after.definition ?? before.definition
  return definition && preservesValues(definition) ? mergeValues(before.values, after.values) : after.values
}

interface ChartRename {
  readonly oldName: string
  readonly newName: string
  /** True for the usual rename, such as `vcluster-k8s` to `vcluster`. */
  readonly dropsDistroSuffix: boolean
}

/**
 * Flux uninstalls a release whose chart gets another name, unless the HelmRelease asks for `InPlaceUpdate`.
 */
function checkChartName(comparison: InstallerComparison): InstallerChange | null {
  const { before, after } = comparison
  const oldField = findChartField(before.definition)
  const newField = findChartField(after.definition)
  if (!oldField || !newField) return null

  // If the user gave only new values or a new version, both sides share one definition.
  const isUpgradeWithoutNewFiles = before.definition === after.definition && triggersHelmUpgrade(comparison)
  const rename = isUpgradeWithoutNewFiles
    ? predictRename(oldField.chartAddress)
    : findRename(oldField.chartAddress, newField.chartAddress)
  if (!rename) return null

  const verdict = judgeRename(rename, after.definition)
  if (!verdict) return null
  return reportFluxField({
    field: newField,
    installer: after.definition,
    oldText: rename.oldName,
    newText: rename.newName,
    verdict,
  })
}

/**
 * Returns the rename that the user must make before an upgrade, because no supported chart has a name like
 * `vcluster-k8s`.
 */
function predictRename(chartAddress: string): ChartRename | null {
  const oldName = getBaseName(chartAddress)
  const newName = oldName.replace(distroSuffixPattern, '')
  return oldName === newName ? null : { oldName, newName, dropsDistroSuffix: true }
}

function findRename(oldAddress: string, newAddress: string): ChartRename | null {
  const oldName = getBaseName(oldAddress)
  const newName = getBaseName(newAddress)
  if (oldName === newName) return null
  // A name is empty if its address ends in a slash.
  const nonEmptyName = newName === '' ? oldName : newName
  // The name of an archive changes with each version, although its chart stays the same.
  if (nonEmptyName.endsWith('.tgz')) return null
  return { oldName, newName, dropsDistroSuffix: isChartRenamed(oldAddress, newAddress) }
}

function judgeRename(rename: ChartRename, definition: InstallerDefinition): Verdict | null {
  const strategy = readHelmReleaseField(definition, ['spec', 'upgrade', 'chartNameChangeStrategy'])
  if (strategy !== 'InPlaceUpdate') return createEffectVerdict('chart-renamed')
  // The release stays. But only the usual rename is known to be harmless, so any other rename gets no
  // verdict.
  if (!rename.dropsDistroSuffix) return null
  return createHarmlessVerdict(
    t`With InPlaceUpdate, helm-controller 1.6 keeps the release. Older versions uninstall it.`,
  )
}

function findChartField({ objects }: InstallerDefinition): ChartField | null {
  for (const object of objects) {
    const path = findPathOfChartAddress(object)
    if (!path) continue
    const chartAddress = getStringOrEmpty(object.content, path)
    if (isVclusterChart(chartAddress)) return { object, path, chartAddress }
  }
  return null
}

/**
 * Returns the path at which an object can name the chart, or null if it has no such field. The chart is named
 * by the HelmRelease itself, or by the HelmChart or OCIRepository that the HelmRelease refers to.
 */
function findPathOfChartAddress({ pairingKey, kind }: InstallerObject): Path | null {
  // These three objects have fixed pairing keys, whatever their names are.
  if (pairingKey === 'HelmRelease') return ['spec', 'chart', 'spec', 'chart']
  const isHelmChartOfRelease = pairingKey === 'HelmRelease chart'
  if (isHelmChartOfRelease) return ['spec', 'chart']
  const isSourceOfRelease = pairingKey === 'HelmRelease source'
  return isSourceOfRelease && kind === 'OCIRepository' ? ['spec', 'url'] : null
}

/**
 * Reports that a failed upgrade uninstalls the release, if that setting is new or an upgrade is about to run.
 */
function checkRemediation(comparison: InstallerComparison): InstallerChange | null {
  const { before, after } = comparison
  if (!uninstallsAfterFailure(after.definition)) return null
  const isNewSetting = !uninstallsAfterFailure(before.definition)
  if (!isNewSetting && !triggersHelmUpgrade(comparison)) return null
  return reportHelmReleaseField(
    comparison,
    [...remediationPath, 'strategy'],
    createEffectVerdict('failure-uninstalls'),
  )
}

function uninstallsAfterFailure(definition: InstallerDefinition): boolean {
  const readRemediation = (key: string): string => readHelmReleaseField(definition, [...remediationPath, key])
  if (readRemediation('strategy') !== 'uninstall') return false
  const upgradeStrategy = readHelmReleaseField(definition, ['spec', 'upgrade', 'strategy', 'name'])
  if (upgradeStrategy === 'RetryOnFailure') return false
  // Flux remediates only if it has retries left, or is told to remediate the last failure. A field that is
  // not set reads as an empty string.
  const hasRetries = !['', '0'].includes(readRemediation('retries'))
  const remediatesLastFailure = !['', 'false'].includes(readRemediation('remediateLastFailure'))
  return hasRetries || remediatesLastFailure
}

/** With `preserveValues`, a setting that is removed from the files stays in effect. */
function checkPreservedValues(comparison: InstallerComparison): InstallerChange | null {
  const verdict = judgePreservedValues(comparison)
  return verdict ? reportHelmReleaseField(comparison, preserveValuesPath, verdict) : null
}

function judgePreservedValues(comparison: InstallerComparison): Verdict | null {
  const { before, after } = comparison
  const didPreserve = preservesValues(before.definition)
  const willPreserve = preservesValues(after.definition)
  if (didPreserve && !willPreserve) {
    return createUnknownVerdict(
      t`Settings that were removed earlier now lose their effect. They are not in these files.`,
    )
  }
  if (!willPreserve) return null

  const preservedSettings = diffValues(after.values, mergeValuesThatFluxPreserves(before, after))
  if (preservedSettings.length > 0) {
    const preservedPaths = preservedSettings.map(({ path }) => formatPath(path))
    return createEffectVerdict('values-preserved', describeConcernedSettings(preservedPaths))
  }
  // Like `helm upgrade --reuse-values`, `preserveValues` also keeps the defaults of the old chart.
  if (before.version !== after.version) {
    return createUnknownVerdict(
      t`The new chart is rendered with the defaults of the old one, so the effect is unknown.`,
    )
  }
  if (!triggersHelmUpgrade(comparison)) return null
  return createHarmlessVerdict(
    t`Settings that were removed earlier are still in effect. They are not in these files.`,
  )
}

function preservesValues({ tool, objects }: InstallerDefinition): boolean {
  return tool === 'Flux' && isTracedTrue(objects[0].content, preserveValuesPath)
}
