import { t } from '../../i18n/index.ts'
import { isVclusterChart } from '../../import/vcluster-chart-name.ts'
import { getBaseName } from '../../core/text/basics.ts'
import type { Path } from '../../core/text/json.ts'
import { isTracedTrue, getStringOrEmpty } from '../trace/traced.ts'
import {
  describePreservedSettings,
  type FluxField,
  readHelmReleaseField,
  reportFluxField,
  reportHelmReleaseField,
  triggersHelmUpgrade,
} from './flux-fields.ts'
import { checkPostBuild } from './flux-post-build.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'
import {
  createEffectVerdict,
  type InstallerChange,
  createUnknownVerdict,
  createHarmlessVerdict,
  type Verdict,
} from './installer-report.ts'

// Reports the fields of Flux that make an ordinary change dangerous, such as one that uninstalls the release
// when the chart is renamed. A change has two sides, `before` and `after`. The `definition` of each side
// holds its Flux objects, with the HelmRelease first.
//
// The user may give a plain values file for one side, instead of Flux objects. That side then borrows the
// `definition` of the other side, so both sides share the very same object.
//
// Sources: fluxcd/helm-controller 1.6, internal/action/verify.go and upgrade.go, and
// internal/reconcile/atomic_release.go; kustomize-controller 1.9.

export function reportDangerousFluxFields(comparison: InstallerComparison): readonly InstallerChange[] {
  const changes = [
    checkChartName(comparison),
    checkRemediation(comparison),
    checkPreservedValues(comparison),
    checkPostBuild(comparison),
  ]
  return changes.filter((change) => change !== null)
}

/** Matches the `-k8s` of `vcluster-k8s`. Before 0.20, there was one chart for each distribution. */
const distroSuffixPattern = /(?<=\bvcluster(?:-pro)?)-(?:k8s|k0s|eks)$/

/** Turns the chart of one distribution into today's chart: `loft/vcluster-k8s` becomes `loft/vcluster`. */
const dropDistroSuffix = (chartAddress: string): string => chartAddress.replace(distroSuffixPattern, '')

/** Checks whether two addresses differ only in that the new one lacks the suffix of the distribution. */
export function isOnlyDistroSuffixDropped(oldAddress: string, newAddress: string): boolean {
  return oldAddress !== newAddress && dropDistroSuffix(oldAddress) === newAddress
}

/** The field that names the vCluster chart. */
interface ChartField extends FluxField {
  /** The name of the chart, or a path or URL that ends with the name. */
  readonly chartAddress: string
}

/**
 * Reports a chart that gets another name. Flux then uninstalls the release, unless the HelmRelease asks for
 * `InPlaceUpdate`.
 */
function checkChartName(comparison: InstallerComparison): InstallerChange | null {
  const { before, after } = comparison
  const oldField = findChartField(before.definition)
  const newField = findChartField(after.definition)
  if (!oldField || !newField) return null

  const oldAddress = oldField.chartAddress
  // If both sides share one definition, the new address is just a copy of the old one. But an upgrade cannot
  // keep an address like `loft/vcluster-k8s`, because that chart no longer exists in supported versions. So
  // we assume that the user will switch to `loft/vcluster`.
  const mustGuessNewAddress = doSidesShareDefinition(comparison) && triggersHelmUpgrade(comparison)
  const newAddress = mustGuessNewAddress ? dropDistroSuffix(oldAddress) : newField.chartAddress

  if (!doesChartNameChange(oldAddress, newAddress)) return null
  const verdict = judgeNewChartName(oldAddress, newAddress, after.definition)
  if (!verdict) return null
  return reportFluxField({
    field: newField,
    installer: after.definition,
    oldText: getChartName(oldAddress),
    newText: getChartName(newAddress),
    verdict,
  })
}

function doSidesShareDefinition({ before, after }: InstallerComparison): boolean {
  return before.definition === after.definition
}

function findChartField({ objects }: InstallerWithObjects): ChartField | null {
  for (const object of objects) {
    const path = findPathOfChartAddress(object)
    if (!path) continue
    const chartAddress = getStringOrEmpty(object.content, path)
    if (isVclusterChart(chartAddress)) return { object, path, chartAddress }
  }
  return null
}

/**
 * The `pairingKey` of an object finds the same object on the other side of the change. These three objects
 * always have the same keys, whatever their names are.
 */
const pairingKeys = {
  helmRelease: 'HelmRelease',
  /** The HelmChart object that the HelmRelease refers to. */
  helmChart: 'HelmRelease chart',
  /** The repository that has the chart, such as a HelmRepository or an OCIRepository. */
  chartRepository: 'HelmRelease source',
}

/** Returns the path at which an object can name the chart, or null if the object has no such field. */
function findPathOfChartAddress({ pairingKey, kind }: InstallerObject): Path | null {
  if (pairingKey === pairingKeys.helmRelease) return ['spec', 'chart', 'spec', 'chart']
  if (pairingKey === pairingKeys.helmChart) return ['spec', 'chart']
  if (pairingKey === pairingKeys.chartRepository && kind === 'OCIRepository') return ['spec', 'url']
  return null
}

function doesChartNameChange(oldAddress: string, newAddress: string): boolean {
  // The file name of an archive, such as `vcluster-0.36.1.tgz`, changes with each version. So a new archive
  // is no sign of another chart.
  if (newAddress.endsWith('.tgz')) return false
  // Nor is an archive that is replaced by a folder, such as `./vcluster/`.
  const isArchiveReplacedByFolder = oldAddress.endsWith('.tgz') && newAddress.endsWith('/')
  if (isArchiveReplacedByFolder) return false
  return getChartName(oldAddress) !== getChartName(newAddress)
}

/** Returns `vcluster` for both `loft/vcluster` and `./charts/vcluster/`. */
function getChartName(address: string): string {
  return getBaseName(address.endsWith('/') ? address.slice(0, -1) : address)
}

/** Returns null if this file cannot judge the new name. */
function judgeNewChartName(
  oldAddress: string,
  newAddress: string,
  definition: InstallerWithObjects,
): Verdict | null {
  const strategy = readHelmReleaseField(definition, ['spec', 'upgrade', 'chartNameChangeStrategy'])
  if (strategy !== 'InPlaceUpdate') return createEffectVerdict('chart-renamed')
  // Flux keeps the release. That is known to be harmless only if the new name just drops the suffix of the
  // distribution. Any other new name is left to the general comparison of the installer's fields.
  const isKnownToBeHarmless = isOnlyDistroSuffixDropped(oldAddress, newAddress)
  if (!isKnownToBeHarmless) return null
  return createHarmlessVerdict(
    t`With InPlaceUpdate, helm-controller 1.6 keeps the release. Older versions uninstall it.`,
  )
}

const remediationPath = ['spec', 'upgrade', 'remediation']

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

function uninstallsAfterFailure(definition: InstallerWithObjects): boolean {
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

const preserveValuesPath = ['spec', 'upgrade', 'preserveValues']

/**
 * Reports the effects of `preserveValues`. With that field, a setting that is removed from the files stays in
 * effect.
 */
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

  const preservedSettings = describePreservedSettings(comparison)
  if (preservedSettings) return createEffectVerdict('values-preserved', preservedSettings)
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

export function preservesValues({ tool, objects }: InstallerWithObjects): boolean {
  return tool === 'Flux' && isTracedTrue(objects[0].content, preserveValuesPath)
}
