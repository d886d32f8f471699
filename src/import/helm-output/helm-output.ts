import { t } from '../../i18n/index.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { isObject, type JsonObject } from '../../core/text/json.ts'
import { cleanPastedOutput } from '../../core/text/paste/clean-output.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { parseYaml, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { trimAndEndWithNewline } from '../embedded-text.ts'
import { type FoundRelease, keepLiteralNameAndNamespace } from '../found-release.ts'
import { listHelmStatusNotes, type HelmFacts, explainMissingHelmValues } from './helm-facts.ts'
import { type PrintedValues, collectHelmOutputs } from './helm-printed.ts'
import {
  canBeVclusterRelease,
  type MatchedValues,
  matchValuesWithFacts,
  mergeFactsByRelease,
} from './helm-output-matching.ts'
import { isHelmOutput } from './helm-output-detection.ts'
import {
  createImportFailure,
  type ImportFailure,
  type ImportNote,
  type ImportOptions,
  createNotIncludedNote,
} from '../result.ts'
import { wrapValuesAsRelease } from '../values-file.ts'
import { chooseRelease } from '../choose-release.ts'

// Imports a release from terminal output of Helm that a user pasted.
//
// `helm get values` prints only the values. Other commands in the same text, such as `helm list` or
// `helm status`, may print "facts" about releases, such as the name and the chart version. A "fact set" has
// all those facts about one release. This file combines the values with a fitting fact set into a
// `FoundRelease`.

interface PastedSession {
  /** The text as it was pasted. The commands and tables are read from it. */
  readonly pastedText: string
  /**
   * The same lines, repaired so that they can be parsed as YAML. The repair may empty the lines with
   * commands, so only the values are read from here.
   */
  readonly repairedYaml: string
}

/**
 * Every output and command of Helm contains one of these, so other texts are rejected quickly. The last one
 * matches the time zone in a row of `helm list`: `10:00:00 +0000 UTC`.
 */
const helmOutputHintPattern = /helm|NAME|VALUES:|deployedAt|app_version|first_deployed|\d \+\d{4} /
/** Matches the line in which `--debug` logs the chart archive: `CHART PATH: /tmp/vcluster-0.36.1.tgz`. */
const loggedChartPathPattern = /CHART PATH: \S{0,300}\/vcluster-(?<version>\d[\w.+-]*)\.tgz/
const byteOrderMarkPattern = /^\ufeff/
const maxNamesInMessage = 5

/**
 * Reads the release from the output of `helm get values`, `get metadata`, `get all`, `list` and `status`,
 * alone or one after the other, with or without their commands. Returns null for any other text.
 */
export function readHelmOutput(
  { pastedText, repairedYaml }: PastedSession,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): FoundRelease | ImportFailure | null {
  if (!helmOutputHintPattern.test(pastedText)) return null
  const terminalLines = cleanPastedOutput(pastedText)
  const yamlLines = repairedYaml.replace(byteOrderMarkPattern, '').split(/\r\n?|\n/)
  const outputs = collectHelmOutputs({ terminalLines, yamlLines }, knownSettings)
  if (!isHelmOutput(outputs, terminalLines)) return null

  const factSets = mergeFactsByRelease([...outputs.helmListFacts, ...outputs.singleReleaseFacts])
  // Each match has the values that one command printed, and the fact sets that fit these values.
  const matches = matchValuesWithFacts(outputs, factSets)
  if (matches.length === 0) return explainOutputWithoutValues(factSets)

  const loggedVersion = loggedChartPathPattern.exec(pastedText)?.groups?.['version'] ?? null
  const results = matches.flatMap((match) => buildReleasesForValues(match, factSets, loggedVersion))
  return chooseResult(results, knownSettings, options)
}

function explainOutputWithoutValues(factSets: readonly HelmFacts[]): ImportFailure {
  const [vclusterFacts, ...otherVclusterFacts] = factSets.filter(canBeVclusterRelease)
  if (vclusterFacts) {
    // With several virtual clusters, the suggested command names none of them.
    const factsForCommand = otherVclusterFacts.length === 0 ? vclusterFacts : {}
    return createImportFailure('unrecognised', explainMissingHelmValues(factsForCommand))
  }
  const chartNames = new Set(factSets.map(({ chart }) => chart))
  const shownCharts = [...chartNames].slice(0, maxNamesInMessage).join(', ')
  const message = t`This output of Helm has no release of the vCluster chart, only of ${shownCharts}.`
  return createImportFailure('unrecognised', message)
}

/** Builds one release for each fact set that fits the printed values, or a single release if none fits. */
function buildReleasesForValues(
  match: MatchedValues,
  allFactSets: readonly HelmFacts[],
  loggedVersion: string | null,
): readonly (FoundRelease | ImportFailure)[] {
  const parsedRelease = parsePrintedValues(match.printedValues)
  if (!parsedRelease.ok) return [parsedRelease]

  // The command that printed the values can supply facts too, such as the name in `helm get values team-a`.
  const factsFromCommand = match.printedValues.facts
  if (match.fittingFactSets.length > 0) {
    return match.fittingFactSets.map((factSet) =>
      addFacts(parsedRelease, { ...factsFromCommand, ...factSet }, loggedVersion),
    )
  }

  // No fact set fits the values. If that leaves the chart version unknown, a note tells the user why.
  const release = addFacts(parsedRelease, factsFromCommand, loggedVersion)
  const needsNote = allFactSets.length > 0 && factsFromCommand.version === undefined
  return [needsNote ? { ...release, notes: [createUnusedFactsNote(allFactSets)] } : release]
}

function parsePrintedValues(printedValues: PrintedValues): FoundRelease | ImportFailure {
  const { text, firstLineIndex, valuesPath } = printedValues
  const parsedText = parseYaml(text)
  if (!parsedText.ok) {
    const errorLine = firstLineIndex + parsedText.line
    return createImportFailure('unreadable', getYamlErrorReason(parsedText), errorLine, parsedText.column)
  }
  const firstLineNumber = firstLineIndex + 1
  // Helm prints `null` for no values, so an empty text was cut off.
  if (text.trim() === '')
    return createImportFailure('unrecognised', explainMissingHelmValues({}), firstLineNumber)
  const values = getAtPath(parsedText.value, valuesPath) ?? {}
  if (!isObject(values))
    return createImportFailure('unrecognised', t`These values are not a map of settings.`, firstLineNumber)
  return createReleaseWithoutFacts(printedValues, values)
}

function createReleaseWithoutFacts(printedValues: PrintedValues, values: JsonObject): FoundRelease {
  const { text, firstLineIndex, valuesPath, includesChartDefaults } = printedValues
  const canServeAsValuesFile = !includesChartDefaults && valuesPath.length === 0
  const release: FoundRelease = {
    ...wrapValuesAsRelease({ text, linesBefore: firstLineIndex }, values),
    kind: 'helm-output',
    title: includesChartDefaults
      ? t`All values printed by "helm get", including the defaults`
      : t`Values printed by "helm get"`,
    valuesText: canServeAsValuesFile ? trimAndEndWithNewline(text) : null,
    chart: { name: null, version: null, versionSource: t`the chart of the release` },
    valuesOrigin: { text, valuesPath, lineOffset: firstLineIndex, columnOffset: 0 },
  }
  return includesChartDefaults ? { ...release, includesChartDefaults } : release
}

function addFacts(release: FoundRelease, facts: HelmFacts, loggedVersion: string | null): FoundRelease {
  const namedRelease: FoundRelease = {
    ...release,
    chart: { ...release.chart, name: facts.chart ?? null, version: facts.version ?? loggedVersion },
    release: keepLiteralNameAndNamespace(facts.name ?? null, facts.namespace ?? null),
    notes: listHelmStatusNotes(facts),
  }
  return facts.revision === undefined ? namedRelease : { ...namedRelease, revision: Number(facts.revision) }
}

/** Explains why the facts in the text, and so their chart version, are not used for the values. */
function createUnusedFactsNote(factSets: readonly HelmFacts[]): ImportNote {
  const names = factSets
    .slice(0, maxNamesInMessage)
    .map(({ name, namespace, chart }) => [namespace, name ?? chart].filter(Boolean).join('/'))
  const message = t`The output about ${names.join(', ')} is not used: it may describe another release or revision than the values.`
  return createNotIncludedNote(message)
}

/** Returns the first failure, or else the release of vCluster among the results. */
function chooseResult(
  results: readonly (FoundRelease | ImportFailure)[],
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): FoundRelease | ImportFailure {
  const failure = results.find((result) => !result.ok)
  if (failure) return failure
  const releases = results.filter((result) => result.ok)
  const [firstRelease] = releases
  // `chooseRelease` rejects a release unless its chart or values show that it is vCluster. But
  // `helm get values` alone names no chart, and the values may be few. If the user has pasted only that, we
  // trust that it is about vCluster.
  const isOnlyReleaseWithoutChart = releases.length === 1 && firstRelease?.chart.name === null
  if (isOnlyReleaseWithoutChart) return firstRelease
  return chooseRelease(releases, knownSettings, options)
}
