import { type KnownSettingsTree, loadKnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { limitMessages, inputLimits } from '../core/text/values/limits.ts'
import { describeExceededValueLimit } from '../core/text/values/yaml.ts'
import { type CleanedPaste, cleanPaste } from '../core/text/paste/clean-paste.ts'
import { memoizeRecent } from '../core/text/memoize-recent.ts'
import { findChartVersionInText, parseExactChartVersion } from './versions/chart-version-in-text.ts'
import {
  type ImportedOverrides,
  reduceReleaseToOverrides,
  type ImportChartHints,
} from './reduce-to-overrides.ts'
import { extractNestedText } from './embedded-text.ts'
import type { FoundRelease } from './found-release.ts'
import { repairYamlForHelm } from '../core/text/paste/helm-yaml-repair.ts'
import { readHelmOutput } from './helm-output/helm-output.ts'
import { buildImportedRelease, type RepairedInput, type VclusterInText } from './imported-release.ts'
import { convertLegacyRelease } from './legacy/convert-release.ts'
import { isLegacyChart } from './legacy/legacy-format.ts'
import { recogniseRelease } from './recognise.ts'
import { applyDefaultChartVersion } from './versions/default-chart-version.ts'
import { createImportFailure, type ImportFailure, type ImportOptions, type ImportResult } from './result.ts'
import { explainUnrecognisedText } from './notes/unrecognised.ts'
import { detectValuesFormat } from './versions/values-format.ts'
import { type SubchartValues, findVclusterSubchartValues, readEnclosedValues } from './subchart-values.ts'
import { isNewerThanRules, resolveVersion } from '../core/chart/releases/resolve-version.ts'
import { buildValuesShape } from '../core/chart/catalog/values-shape.ts'
import { splitNumberedLines } from '../core/text/values/positions.ts'

// The main function of the import. It works in three steps:
// 1. Repair the pasted text, and find a release in it.
// 2. Extract the values and the chart version of vCluster from that release.
// 3. Convert the values to overrides, in the format that the chart has had since 0.20.

/** A release of any chart, with the repaired text in which it was found. */
interface RecognisedText {
  readonly ok: true
  readonly input: RepairedInput
  readonly release: FoundRelease
}

const cleanPasteCached = memoizeRecent((text: string, knownSettings: KnownSettingsTree) =>
  cleanPaste(text, buildValuesShape(knownSettings)),
)
const repairForHelmCached = memoizeRecent((text: string) => repairYamlForHelm(text))

/**
 * Imports values from any text: a values file, including those before 0.20, a Flux HelmRelease, an Argo CD
 * Application, the output of `helm get`, rendered manifests with the config Secret, that Secret or its
 * content, or a stored Helm release. The text may have at most 1 MiB. The only side effect is that chart data
 * is loaded. The notes of the result list what could not be imported.
 */
export async function importText(pastedText: string, options: ImportOptions = {}): Promise<ImportResult> {
  if (pastedText.length > inputLimits.textCharacters)
    return createImportFailure('unreadable', limitMessages.textCharacters(pastedText))
  const knownSettings = await loadKnownSettingsTree()

  const recognisedText = repairAndRecogniseText(pastedText, knownSettings, options)
  return recognisedText.ok ? importRelease(recognisedText, knownSettings, options) : recognisedText
}

/** Imports vCluster values that were merged from several files, and so have no text of their own. */
export async function importMergedValues(
  merged: Pick<FoundRelease, 'kind' | 'title' | 'values' | 'chart' | 'release' | 'installer' | 'notes'>,
): Promise<ImportResult> {
  // Each file is within the limits, but aliases and merges can take the result beyond them.
  const exceededLimit = describeExceededValueLimit(merged.values)
  if (exceededLimit !== null) return createImportFailure('unreadable', exceededLimit)
  const json = JSON.stringify(merged.values)
  if (json.length > inputLimits.textCharacters)
    return createImportFailure('unreadable', limitMessages.textCharacters(json))

  const input = { text: '', textToSave: '', pasteProblems: [], helmYamlProblems: [] }
  const document = { text: '', linesBefore: 0 }
  const release: FoundRelease = { ...merged, ok: true, valuesText: null, valuesOrigin: null, document }
  const result = await importRelease({ ok: true, input, release }, await loadKnownSettingsTree(), {
    isKnownToBeVcluster: true,
  })
  return result.ok ? { ...result, file: null } : result
}

async function importRelease(
  recognisedText: RecognisedText,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): Promise<ImportResult> {
  const vcluster = extractVcluster(recognisedText.release, knownSettings, options)
  const overrides = await convertToOverrides(vcluster, knownSettings, options)
  if (!overrides.ok) return overrides

  return buildImportedRelease({ input: recognisedText.input, vcluster, overrides, knownSettings, options })
}

/** Removes the traces of copy and paste from a text, such as prompts, line numbers and curly quotes. */
export async function cleanPastedText(text: string): Promise<CleanedPaste> {
  return cleanPasteCached(text, await loadKnownSettingsTree())
}

/**
 * Removes the traces of copy and paste, and then reads the text as terminal output of Helm, or else as a
 * file.
 */
function repairAndRecogniseText(
  pastedText: string,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): RecognisedText | ImportFailure {
  const cleanedPaste = cleanPasteCached(pastedText, knownSettings)
  const { unrepairableDamage } = cleanedPaste
  if (unrepairableDamage) {
    return createImportFailure('unreadable', unrepairableDamage.message, unrepairableDamage.line)
  }

  const helmOutputResult = readHelmOutput(
    { pastedText, repairedYaml: cleanedPaste.text },
    knownSettings,
    options,
  )
  const isHelmOutput = helmOutputResult !== null
  if (!isHelmOutput) return recogniseFile(cleanedPaste, knownSettings, options)
  if (!helmOutputResult.ok) return helmOutputResult
  return { ok: true, input: toTerminalInput(cleanedPaste, helmOutputResult), release: helmOutputResult }
}

/** Repairs the YAML that Helm would reject, and finds the release in the result. */
function recogniseFile(
  cleanedPaste: CleanedPaste,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): RecognisedText | ImportFailure {
  const { text, problems: helmYamlProblems } = repairForHelmCached(cleanedPaste.text)
  const result = recogniseRelease(text, knownSettings, options)
  if (!result.ok) return result
  // Cleaning a paste can remove whole lines. `text` keeps them as blank lines, so that line numbers stay
  // valid. `textToSave` omits them.
  const input = {
    text,
    textToSave: cleanedPaste.textWithoutRemovedLines,
    pasteProblems: cleanedPaste.repairedDamage,
    helmYamlProblems,
  }
  return { ok: true, input, release: result }
}

/**
 * Terminal output is never passed to Helm as a file, so its YAML needs no repair for Helm. Lines outside of
 * the values, such as commands, do not count as problems.
 */
function toTerminalInput(cleanedPaste: CleanedPaste, release: FoundRelease): RepairedInput {
  const pasteProblems = cleanedPaste.repairedDamage.filter(({ line }) => isLineInValues(release, line))
  return {
    text: cleanedPaste.text,
    textToSave: cleanedPaste.textWithoutRemovedLines,
    pasteProblems,
    helmYamlProblems: [],
  }
}

function isLineInValues({ valuesOrigin }: FoundRelease, lineNumber: number): boolean {
  if (valuesOrigin === null) return false
  const linesBeforeValues = valuesOrigin.lineOffset
  if (lineNumber <= linesBeforeValues) return false
  const valuesLineCount = splitNumberedLines(valuesOrigin.text).length
  return lineNumber <= linesBeforeValues + valuesLineCount
}

/**
 * Works out vCluster's values and chart version. The found release may be that of a wrapper chart, which has
 * vCluster as a subchart. In the result, `outerRelease` has all values, and `release` only those of vCluster.
 */
function extractVcluster(
  foundRelease: FoundRelease,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): VclusterInText {
  // A version such as `${VERSION:-0.33.1}` becomes its default, and a missing one comes from Chart.yaml.
  const outerRelease = applyVersionFromChartYaml(applyDefaultChartVersion(foundRelease), options)
  const subchart = options.enclosingChart
    ? readEnclosedValues(outerRelease.values, options.enclosingChart)
    : findVclusterSubchartValues(outerRelease.values, knownSettings, outerRelease.chart.name)
  const release = subchart ? narrowToSubchart(outerRelease, subchart) : outerRelease
  return {
    outerRelease,
    subchart,
    innerRelease: release,
    chartVersion: findChartVersionInText(release, subchart),
  }
}

/**
 * Gives a values file without a chart version the `dependencyVersion`, which the caller may have read from
 * the `Chart.yaml` beside the file.
 */
function applyVersionFromChartYaml(
  release: FoundRelease,
  { dependencyVersion }: ImportOptions,
): FoundRelease {
  const isValuesWithoutVersion = release.kind === 'values' && release.chart.version === null
  if (dependencyVersion === undefined || !isValuesWithoutVersion) return release
  return { ...release, chart: { name: null, version: dependencyVersion, versionSource: 'Chart.yaml' } }
}

/**
 * Replaces the values of a wrapper chart with vCluster's part of them, and makes all paths relative to that
 * part.
 */
function narrowToSubchart(wrapperRelease: FoundRelease, subchart: SubchartValues): FoundRelease {
  const { valuesOrigin, valuesText, locateNonYamlValue } = wrapperRelease
  const subchartPath = subchart.path
  return {
    ...wrapperRelease,
    // Even a wrapper from Git depends on the published chart.
    chart: { ...wrapperRelease.chart, gitChart: undefined },
    values: subchart.values,
    valuesText: valuesText === null ? null : extractNestedText(valuesText, subchartPath),
    valuesOrigin: valuesOrigin && {
      ...valuesOrigin,
      valuesPath: [...valuesOrigin.valuesPath, ...subchartPath],
    },
    // Finds a value that is written in another language, such as Terraform's. `foundKeyCount` says how many
    // keys of the path exist in the text. The keys that lead to the subchart must not count.
    locateNonYamlValue(path) {
      const span = locateNonYamlValue?.([...subchartPath, ...path])
      if (!span) return null
      const keysFoundInSubchart = span.foundKeyCount - subchartPath.length
      return keysFoundInSubchart > 0 ? { ...span, foundKeyCount: keysFoundInSubchart } : null
    },
  }
}

/**
 * Converts values from before 0.20, or removes the chart defaults from later ones. Fails if the values are
 * not for vCluster.
 */
async function convertToOverrides(
  vcluster: VclusterInText,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): Promise<ImportedOverrides | ImportFailure> {
  const { innerRelease } = vcluster
  const chartHints: ImportChartHints = {
    requestedMinor: resolveVersion(options.chart ?? '').id,
    minorInText: vcluster.chartVersion.supportedMinor ?? options.fallbackChart ?? null,
    printedBy: parseExactChartVersion(vcluster.chartVersion.versionText) ?? options.printedBy ?? {},
    requestedLegacyDistro: options.distro,
    knownSettings,
  }
  // A caller may want to know what Helm does with a values file. Helm takes the file as it is, even if it was
  // written for a chart before 0.20, or for another chart.
  const shouldSkipFormatDetection = options.shouldReadLikeHelm && innerRelease.isValuesFile
  if (shouldSkipFormatDetection) return reduceReleaseToOverrides(innerRelease, chartHints)

  const format = detectValuesFormat(innerRelease.values, knownSettings)
  // A newer chart may have sections that no built-in one has.
  const hasNoVclusterSetting =
    format === 'unrelated' && !isNewerThanRules(chartHints.requestedMinor ?? chartHints.minorInText ?? '')
  if (hasNoVclusterSetting && !options.isKnownToBeVcluster)
    return explainUnrecognisedText([innerRelease.document], [innerRelease.values])

  const isValidInBothFormats = format === 'either' || format === 'empty'
  const isLegacyFormat = isValidInBothFormats ? isMeantForLegacyChart(vcluster, options) : format === 'legacy'
  return isLegacyFormat
    ? convertLegacyRelease(innerRelease, chartHints)
    : reduceReleaseToOverrides(innerRelease, chartHints)
}

/**
 * Decides for values that are valid in both formats. They count as legacy if the text names a chart before
 * 0.20. They also do if the caller passes `distro`, because that option selects among the charts before 0.20.
 */
function isMeantForLegacyChart({ innerRelease, subchart }: VclusterInText, options: ImportOptions): boolean {
  // With a subchart, `release.chart` is the wrapper chart, whose version says nothing about vCluster.
  const hasLegacyChartInText = !subchart && isLegacyChart(innerRelease.chart)
  return hasLegacyChartInText || options.distro !== undefined
}
