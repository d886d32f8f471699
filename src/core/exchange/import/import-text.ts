import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestFirst, loadCatalog } from '../../chart/catalog/catalog.ts'
import { getLatestPatchVersion } from '../../chart/catalog/later-patches.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { compareVersions, parseVersion } from '../../text/go/semver.ts'
import type { JsonObject } from '../../text/json.ts'
import { limitMessages, inputLimits } from '../../text/values/limits.ts'
import { patchValuesText } from '../../text/values/patch-text.ts'
import { type CleanedPaste, cleanPaste } from '../../text/paste/clean-paste.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { memoizeRecent } from '../../text/keep-last.ts'
import { extractCurrentOverrides } from './current-values.ts'
import { extractNestedText } from './embedded-text.ts'
import type { FoundRelease } from './found-release.ts'
import { repairFileForHelm, repairForHelm } from './helm-damage.ts'
import { readHelmOutput } from './helm-output.ts'
import { convertLegacyRelease } from './legacy/convert-release.ts'
import { findPlaceholderPaths } from '../../text/values/placeholders.ts'
import { isLegacyChart } from './legacy/legacy-format.ts'
import { locateValues, createOriginScalarReader } from './locate-values.ts'
import { parseChartMinor, listFittingMinors } from './minors.ts'
import { noteUnsupportedChart, noteSource, noteUnknownKeys } from './notes.ts'
import { noteUncertainBackingStore } from './open-store.ts'
import { recogniseRelease } from './recognise.ts'
import { applyDefaultChartVersion } from './release-defaults.ts'
import { isVclusterChart, type SubchartValues, unwrapSubchart } from './releases.ts'
import {
  createImportFailure,
  type ImportNote,
  type ImportOptions,
  type ImportResult,
  type LegacyDistro,
  createCautionNote,
} from './result.ts'
import { noteTemplateActions } from './template-notes.ts'
import { explainUnrecognisedText } from './unrecognised.ts'
import { detectValuesFormat } from './values-format.ts'

// The main function of the import. It cleans a pasted text, finds the vCluster release in it, converts its
// values to overrides in the current format, and collects notes for the user. "Damage" is anything in the
// text that Helm would reject or misread, such as the traces of copy and paste. `tree` lists the chart
// versions that have each setting.

const cleanCached = memoizeRecent((text: string, tree: KnownSettingsTree) => cleanPaste(text, tree))
const repairCached = memoizeRecent((text: string) => repairForHelm(text))

/** Removes copy-and-paste damage from a text. */
export const cleanPastedText = async (text: string): Promise<CleanedPaste> =>
  cleanPaste(text, await loadKnownSettingsTree())

/**
 * Imports values from any text: a values file, including those before 0.20, a Flux HelmRelease, an Argo CD
 * Application, the output of `helm get`, rendered manifests with the config Secret, that Secret or its
 * content, or a stored Helm release. At most 1 MiB. Loads the facts that it needs and has no other side
 * effects. Notes list what could not be imported.
 */
export async function importText(input: string, options: ImportOptions = {}): Promise<ImportResult> {
  if (input.length > inputLimits.textCharacters)
    return createImportFailure('unreadable', limitMessages.textCharacters(input))
  const tree = await loadKnownSettingsTree()

  // 1. Repair the text.
  // `cleaned` keeps the line numbers of the input, and `file` is the version to save. A `question` is damage
  // that only the user can repair.
  const { text: cleaned, file, damage: removedDamage, question } = cleanCached(input, tree)
  if (question) return createImportFailure('unreadable', question.message, question.line)
  const helmOutput = readHelmOutput({ copied: input, cleaned }, tree, options)
  // Pasted output of Helm is never passed to Helm as a file, so it needs no repair, and command lines in it
  // do not count as damage.
  const { text, damage: helmDamage } = helmOutput ? { text: cleaned, damage: [] } : repairCached(cleaned)
  const pasteDamage = helmOutput?.ok
    ? removedDamage.filter(({ line }) => isLineInValues(helmOutput, line))
    : removedDamage
  const damage = [...pasteDamage, ...helmDamage]

  // 2. Find the release. If it is a chart that wraps vCluster, take vCluster's values out of it.
  const result = helmOutput ?? recogniseRelease(text, tree, options)
  if (!result.ok) return result
  const recognised = applyDependencyVersion(applyDefaultChartVersion(result), options)
  const templateNotes = recognised.isValuesFile ? [] : noteTemplateActions(recognised.valuesOrigin)
  const wrapped = unwrapSubchart(recognised.values, tree, recognised.chart.name)
  const release = wrapped ? unwrapRelease(recognised, wrapped) : recognised
  const format = detectValuesFormat(release.values, tree)
  if (
    format === 'foreign' &&
    !options.isKnownToBeVcluster &&
    !(options.shouldReadLikeHelm && release.isValuesFile)
  )
    return explainUnrecognisedText([release.document], [release.values])

  // 3. Work out the chart version.
  // The version in the installer of a wrapper chart is not that of vCluster.
  const version = wrapped && release.kind !== 'values' ? null : getVclusterChartVersion(release)
  const minorInText = version === null ? null : findSupportedMinor(version)
  // Set if the text names only a range, such as `0.19.x`, of a minor version that is not supported.
  const otherMinor =
    minorInText === null && parseExactVersion(version) === null ? parseChartMinor(version ?? '') : null
  const requestedMinor = chartMinorsNewestFirst.find((minor) => minor === options.chart) ?? null
  const chartHints = { requestedMinor, minorInText, distro: options.distro, tree }

  // 4. Convert the values to overrides in the current format.
  const isFormatAmbiguous = format === 'either' || format === 'empty'
  const isLegacy =
    format === 'old' ||
    (isFormatAmbiguous && ((!wrapped && isLegacyChart(release.chart)) || options.distro !== undefined))
  const convert =
    isLegacy && !(options.shouldReadLikeHelm && release.isValuesFile)
      ? convertLegacyRelease
      : extractCurrentOverrides
  const current = await convert(release, chartHints)
  if (!current.ok) return current
  const { values, targetMinor, convertedFromDistro } = current

  // 5. Describe the result. `converted` is the distro of the old chart, or null if nothing was converted.
  const origin = convertedFromDistro === null ? release.valuesOrigin : null
  return {
    ok: true,
    ...buildTitle(release, convertedFromDistro),
    values,
    valuesFileText: adaptOriginalText(
      release.valuesText === text
        ? { ...release, valuesText: helmDamage.length > 0 ? repairFileForHelm(file) : file }
        : release,
      values,
    ),
    declaredChart:
      minorInText === null ? null : { minor: minorInText, versionSource: release.chart.versionSource },
    targetMinor,
    compatibleMinors: listFittingMinors(values, tree),
    release: release.release,
    exactChartVersion: parseExactVersion(release.chart.version),
    ...(otherMinor !== null && { unsupportedMinor: otherMinor }),
    installer: release.installer ?? null,
    ...(hasUnknownInputs(release) && { hasUnknownInputs: true }),
    definition: release.definition,
    ...(wrapped && { wrapperKey: wrapped.path[0] }),
    file: installerFileKinds.has(release.kind) ? text : null,
    valuesOrigin: origin,
    locateValue: locateValues(release.valuesOrigin, convertedFromDistro !== null, release.locateNonYamlValue),
    findSpelling: createOriginScalarReader(origin),
    convertedFromDistro,
    isValuesFile: release.isValuesFile === true && !wrapped,
    syntaxDefects: release.isValuesFile ? damage : [],
    notes: [
      ...damage.map(({ message }) => createCautionNote(message)),
      ...(pasteDamage.length > 0 ? [createCautionNote(t`This was repaired before the text was read.`)] : []),
      ...noteSource(
        recognised,
        wrapped,
        minorInText === null && version !== null
          ? [noteUnsupportedChart(version, convertedFromDistro && targetMinor)]
          : [],
      ),
      ...templateNotes,
      ...noteUncertainBackingStore([...release.notes, ...templateNotes], values),
      ...(await noteNewerPatch(minorInText, parseExactVersion(version))),
      ...current.notes,
      ...noteUnknownKeys(values, tree, targetMinor),
    ],
    // The objects from other files (`around`) that contributed values.
    usedObjects: (release.valuesSourceObjects ?? []).filter(
      (object) => options.objectsFromOtherFiles?.includes(object) === true,
    ),
    hasValuesFromSecret: (release.valuesSourceObjects ?? []).some(({ kind }) => kind === 'Secret'),
  }
}

const applyDependencyVersion = (
  release: FoundRelease,
  { dependencyVersion: version }: ImportOptions,
): FoundRelease =>
  version !== undefined && release.kind === 'values' && release.chart.version === null
    ? { ...release, chart: { name: null, version, versionSource: 'Chart.yaml' } }
    : release

/** Checks whether a line number (from 1) is within the part of the text that contains the values. */
const isLineInValues = ({ valuesOrigin }: FoundRelease, line: number): boolean =>
  valuesOrigin !== null &&
  line > valuesOrigin.lineOffset &&
  line <= valuesOrigin.lineOffset + valuesOrigin.text.split('\n').length

/**
 * The kinds of input that a tool installs from directly. Their text is kept as `file`, so that it can be
 * updated later.
 */
const installerFileKinds: ReadonlySet<FoundRelease['kind']> = new Set(['flux', 'argo-cd', 'terraform'])

/**
 * Returns the version without a leading `v` if it is exact, such as `0.36.1`, or null for a range such as
 * `0.36.x`.
 */
const parseExactVersion = (version: string | null): string | null =>
  /^v?(\d+\.\d+\.\d+(?:-[\w.]+)?)$/.exec(version ?? '')?.[1] ?? null

/** Version format of the project's releases: `0.37.3`, `0.37.0-rc.1`. */
const releaseVersionPattern = /^\d+\.\d+\.\d+(?:-[a-z]+\.(?:0|[1-9]\d*))?$/

/** Reports a later patch release than the latest one known here. */
async function noteNewerPatch(minor: string | null, version: string | null): Promise<readonly ImportNote[]> {
  const catalog = minor === null ? null : await loadCatalog(minor)
  if (!catalog || version === null || !releaseVersionPattern.test(version)) return []
  const chartVersion = getLatestPatchVersion(catalog)
  if (compareVersions(parseVersion(chartVersion), parseVersion(version)) >= 0) return []
  const message = t`Chart ${version} is newer than ${chartVersion}, the latest known here: its changes are not checked.`
  return [createCautionNote(message)]
}

/** Replaces the values of a wrapper chart with those of vCluster in it. */
function unwrapRelease(release: FoundRelease, { values, path }: SubchartValues): FoundRelease {
  const { valuesOrigin, valuesText, locateNonYamlValue } = release
  return {
    ...release,
    values,
    valuesText: valuesText === null ? null : extractNestedText(valuesText, path),
    valuesOrigin: valuesOrigin && { ...valuesOrigin, valuesPath: [...valuesOrigin.valuesPath, ...path] },
    locateNonYamlValue(innerPath) {
      const place = locateNonYamlValue?.([...path, ...innerPath])
      return place && place.depth > path.length ? { ...place, depth: place.depth - path.length } : null
    },
  }
}

/** Returns the version of the vCluster chart in the text, or null if the version is that of another chart. */
const getVclusterChartVersion = ({ chart }: FoundRelease): string | null =>
  chart.name === null || isVclusterChart(chart.name) || isPlaceholder(chart.name) ? chart.version : null

function findSupportedMinor(version: string): string | null {
  const versionMinor = parseChartMinor(version)
  return chartMinorsNewestFirst.find((minor) => minor === versionMinor) ?? null
}

function buildTitle(
  { kind, title }: FoundRelease,
  converted: LegacyDistro | null,
): Pick<FoundRelease, 'kind' | 'title'> {
  if (converted === null) return { kind, title }
  if (kind === 'values')
    return { kind: 'legacy-values', title: t`Values file of the ${converted} chart before 0.20` }
  return { kind, title: t`${title}, with values of the ${converted} chart before 0.20` }
}

/** Returns the original text adapted to the imported values, or null if it cannot represent them. */
function adaptOriginalText(
  { valuesText: text, includesChartDefaults, values: originalValues }: FoundRelease,
  values: JsonObject,
): string | null {
  if (text === null || includesChartDefaults || text.trim() === 'null' || originalValues !== values)
    return null
  const patched = patchValuesText(text, values)
  const reparsed = readValues(patched)
  return reparsed.ok && isSameJson(reparsed.values, values) ? patched : null
}

/**
 * Checks whether another program may change the values before Helm gets them: Helmfile or a similar tool, a
 * script, or a tool that fills in placeholders.
 */
function hasUnknownInputs({ installer, kind, hasOtherOptions = false, values }: FoundRelease): boolean {
  if (installer) return false
  return (
    kind === 'helm-chart' || hasOtherOptions || (kind === 'values' && findPlaceholderPaths(values).length > 0)
  )
}
