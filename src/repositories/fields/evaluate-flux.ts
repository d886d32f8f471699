import { t } from '../../i18n/index.ts'
import { isVclusterChart } from '../../core/exchange/import/releases.ts'
import { getBaseName } from '../../core/text/basics.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { diffValues, isSameJson, formatPath } from '../../core/text/values/tree.ts'
import { expandVariables } from '../evaluate/flux/expand-variables.ts'
import {
  isTracedTrue,
  getTracedValue,
  walkTracedLeaves,
  getStringOrEmpty,
  traceJson,
} from '../evaluate/traced.ts'
import type { InstallerComparison, ReleaseVersion } from './installer-comparison.ts'
import { type InstallerDefinition, type InstallerObject, serialiseValue } from './installer-object.ts'
import {
  createEffectVerdict,
  type InstallerChange,
  createUnknownVerdict,
  locateField,
  createHarmlessVerdict,
  type Verdict,
} from './installer-report.ts'

// Each side of a comparison has a `definition`. Its `objects` start with the HelmRelease, followed by its
// sources and by the "owners" that apply it, such as Kustomizations. A `Verdict` says what a field means for
// the change.

/**
 * Reports the fields of Flux that make an ordinary change dangerous, such as one that uninstalls the release
 * when the chart is renamed. Sources: fluxcd/helm-controller 1.6, internal/action/verify.go and upgrade.go,
 * and internal/reconcile/atomic_release.go; kustomize-controller 1.9.
 */
export const evaluateFlux = (comparison: InstallerComparison): readonly InstallerChange[] =>
  [checkChartName, checkRemediation, checkPreservedValues, checkSubstitution].flatMap((check) =>
    check(comparison),
  )

interface ObjectField {
  readonly object: InstallerObject
  readonly path: Path
}

const describeField = (
  { object, path }: ObjectField,
  definition: InstallerDefinition,
  [before, after]: readonly [string, string],
  verdict: Verdict,
): InstallerChange => {
  const { location } = getTracedValue(object.content, path) ?? object.content
  return {
    ...locateField({ object, path, isOptionOrFinalizer: false, location }, definition),
    ...verdict,
    before,
    after,
  }
}

const readReleaseField = ({ objects: [release] }: InstallerDefinition, path: Path): string =>
  getStringOrEmpty(release.content, path)

/** Describes a field of the HelmRelease whose values are keywords. */
function describeKeyword(
  { before, after }: InstallerComparison,
  path: Path,
  verdict: Verdict,
): InstallerChange {
  const show = ({ definition }: typeof before): string => readReleaseField(definition, path) || t`not set`
  const field = { object: after.definition.objects[0], path }
  return describeField(field, after.definition, [show(before), show(after)], verdict)
}

const isUpgraded = ({ before, after }: InstallerComparison): boolean =>
  before.version !== after.version || !isSameJson(before.values, after.values)

/** Matches the end of the name of a chart before 0.20, which had one chart for each distribution. */
const distroSuffixPattern = /(?<=\bvcluster(?:-pro)?)-(?:k8s|k0s|eks)$/

/**
 * Checks whether a chart of one distribution, such as `loft/vcluster-k8s`, becomes today's chart at the same
 * place.
 */
export const isChartRenamed = (before: string, after: string): boolean =>
  before !== after && before.replace(distroSuffixPattern, '') === after

function findChartField({
  objects,
}: InstallerDefinition): (ObjectField & { readonly name: string }) | undefined {
  const candidates = objects.flatMap((object): readonly ObjectField[] => {
    if (object.pairingKey === 'HelmRelease') return [{ object, path: ['spec', 'chart', 'spec', 'chart'] }]
    if (object.pairingKey === 'HelmRelease chart') return [{ object, path: ['spec', 'chart'] }]
    return object.pairingKey === 'HelmRelease source' && object.kind === 'OCIRepository'
      ? [{ object, path: ['spec', 'url'] }]
      : []
  })
  return candidates
    .map((field) => ({ ...field, name: getStringOrEmpty(field.object.content, field.path) }))
    .find(({ name }) => isVclusterChart(name))
}

function checkChartName({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const [oldChart, newChart] = [findChartField(before.definition), findChartField(after.definition)]
  if (!oldChart || !newChart) return []
  const oldName = getBaseName(oldChart.name)
  // If only the values are new, the user still has to rename the chart: no supported version has the old
  // name.
  const isImplied = before.definition === after.definition && isUpgraded({ before, after })
  const newName = isImplied ? oldName.replace(distroSuffixPattern, '') : getBaseName(newChart.name)
  // The name of an archive changes with each version.
  if (oldName === newName || (oldName + newName).endsWith('.tgz')) return []
  if (readReleaseField(after.definition, ['spec', 'upgrade', 'chartNameChangeStrategy']) !== 'InPlaceUpdate')
    return [
      describeField(newChart, after.definition, [oldName, newName], createEffectVerdict('chart-renamed')),
    ]
  if (!isImplied && !isChartRenamed(oldChart.name, newChart.name)) return []
  const verdict = createHarmlessVerdict(
    t`With InPlaceUpdate, helm-controller 1.6 keeps the release. Older versions uninstall it.`,
  )
  return [describeField(newChart, after.definition, [oldName, newName], verdict)]
}

const remediationPath = ['spec', 'upgrade', 'remediation']

/** Flux remediates only if it has retries left, or is told to remediate the last failure. */
function uninstallsAfterFailure(definition: InstallerDefinition): boolean {
  const readSetting = (key: string): string => readReleaseField(definition, [...remediationPath, key])
  const remediates =
    !['', '0'].includes(readSetting('retries')) ||
    !['', 'false'].includes(readSetting('remediateLastFailure'))
  const retriesInstead =
    readReleaseField(definition, ['spec', 'upgrade', 'strategy', 'name']) === 'RetryOnFailure'
  return readSetting('strategy') === 'uninstall' && remediates && !retriesInstead
}

function checkRemediation(comparison: InstallerComparison): readonly InstallerChange[] {
  const { before, after } = comparison
  const isRelevant = isUpgraded(comparison) || !uninstallsAfterFailure(before.definition)
  if (!isRelevant || !uninstallsAfterFailure(after.definition)) return []
  return [
    describeKeyword(comparison, [...remediationPath, 'strategy'], createEffectVerdict('failure-uninstalls')),
  ]
}

const preserveValuesPath = ['spec', 'upgrade', 'preserveValues']

const preservesValues = (definition: InstallerDefinition | null): boolean =>
  definition?.tool === 'Flux' && isTracedTrue(definition.objects[0].content, preserveValuesPath)

/**
 * Returns the values that the release has after the change. With `preserveValues`, the new ones are merged
 * over the old ones.
 */
export const getAppliedValues = (before: ReleaseVersion, after: ReleaseVersion): JsonObject =>
  preservesValues(after.definition ?? before.definition)
    ? mergeValues(before.values, after.values)
    : after.values

const maxListedSettings = 5

function listSettings(paths: readonly string[]): string {
  const shownPaths = paths.slice(0, maxListedSettings).join(', ')
  const hiddenCount = paths.length - maxListedSettings
  return hiddenCount > 0
    ? t`This concerns ${shownPaths} and ${hiddenCount} more.`
    : t`This concerns ${shownPaths}.`
}

function checkPreservedValues(comparison: InstallerComparison): readonly InstallerChange[] {
  const verdict = judgePreservedValues(comparison)
  return verdict ? [describeKeyword(comparison, preserveValuesPath, verdict)] : []
}

function judgePreservedValues({ before, after }: InstallerComparison): Verdict | null {
  if (!preservesValues(after.definition))
    return preservesValues(before.definition)
      ? createUnknownVerdict(
          t`Settings that were removed earlier now lose their effect. They are not in these files.`,
        )
      : null
  const preservedSettings = diffValues(after.values, getAppliedValues(before, after)).map(({ path }) =>
    formatPath(path),
  )
  if (preservedSettings.length > 0)
    return createEffectVerdict('values-preserved', listSettings(preservedSettings))
  // Like `helm upgrade --reuse-values`, this also keeps the defaults of the old chart.
  if (before.version !== after.version)
    return createUnknownVerdict(
      t`The new chart is rendered with the defaults of the old one, so the effect is unknown.`,
    )
  return isUpgraded({ before, after })
    ? createHarmlessVerdict(
        t`Settings that were removed earlier are still in effect. They are not in these files.`,
      )
    : null
}

const postBuildPath = ['spec', 'postBuild']
const substituteAnnotationPath = ['metadata', 'annotations', 'kustomize.toolkit.fluxcd.io/substitute']

/** Returns the nearest Kustomization with `postBuild`, and a text of all such fields for comparison. */
function findPostBuild({ objects }: InstallerDefinition) {
  const owners = objects.filter(
    ({ kind, content }) => kind === 'Kustomization' && getTracedValue(content, postBuildPath),
  )
  const text = owners
    .map(({ content }) => serialiseValue(getTracedValue(content, postBuildPath) ?? content))
    .join()
  return { owner: owners[0], text }
}

/**
 * Checks the variables of `postBuild`. They are filled in when a folder is evaluated, so their effect shows
 * in the values.
 */
function checkSubstitution(comparison: InstallerComparison): readonly InstallerChange[] {
  const { before, after } = comparison
  if (!after.definition.isWholeFolderEvaluated) return checkRemovedAnnotation(comparison)
  const [oldPostBuild, newPostBuild] = [findPostBuild(before.definition), findPostBuild(after.definition)]
  const isChanged = oldPostBuild.text !== newPostBuild.text
  const damagedSettings = newPostBuild.owner
    ? listDamagedSettings(before.values, after.values, isChanged)
    : []
  const isSwitched = Boolean(oldPostBuild.owner) !== Boolean(newPostBuild.owner)
  const owner = newPostBuild.owner ?? oldPostBuild.owner
  // A changed variable that only another release uses is not a change of this one.
  const affectsRelease = damagedSettings.length > 0 || isSwitched || (isChanged && isUpgraded(comparison))
  if (!owner || !affectsRelease) return []
  const verdict =
    damagedSettings.length > 0
      ? createEffectVerdict('variables-replaced', listSettings(damagedSettings))
      : createHarmlessVerdict(t`The values are compared with its variables filled in.`)
  const state = isChanged && oldPostBuild.owner ? t`changed` : t`set`
  const texts = [oldPostBuild.owner ? t`set` : t`not set`, newPostBuild.owner ? state : t`not set`] as const
  return [
    describeField(
      { object: owner, path: postBuildPath },
      (newPostBuild.owner ? after : before).definition,
      texts,
      verdict,
    ),
  ]
}

const countVariables = (text: string): number => text.split('${').length - 1

const listTexts = (values: JsonObject) =>
  [...walkTracedLeaves(traceJson(values, { file: '', line: 1 }))].map(
    ([path, leaf]) => [path, getStringOrEmpty(leaf, [])] as const,
  )

/** Lists the settings in which Flux now replaces a `${…}` that has no value, or that belongs to a script. */
function listDamagedSettings(
  before: JsonObject,
  after: JsonObject,
  hasNewVariables: boolean,
): readonly string[] {
  const newTexts = new Map(listTexts(after))
  return listTexts(before).flatMap(([path, oldText]) => {
    const newText = newTexts.get(path)
    if (newText === undefined || countVariables(newText) >= countVariables(oldText)) return []
    const isScript = oldText.includes('\n')
    const hasDefault = /\$\{\w+:?[-=]/.test(oldText) // As in `${name:=default}`.
    const isEmptied =
      (isScript || !hasDefault) && newText === expandVariables(oldText, { get: () => undefined }).text
    return isEmptied || (isScript && hasNewVariables) ? [path] : []
  })
}

/** A single file does not show whether its Kustomization has `postBuild`. */
function checkRemovedAnnotation(comparison: InstallerComparison): readonly InstallerChange[] {
  const [wasProtected, isProtected] = [comparison.before, comparison.after].map(
    ({ definition }) => readReleaseField(definition, substituteAnnotationPath) === 'disabled',
  )
  if (!wasProtected || isProtected || !JSON.stringify(comparison.after.values).includes('${')) return []
  const verdict = createUnknownVerdict(
    t`If the Kustomization has postBuild, Flux now replaces the variables in the values.`,
  )
  return [describeKeyword(comparison, substituteAnnotationPath, verdict)]
}
