import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject } from '../../text/json.ts'
import { cleanPastedOutput } from '../../text/paste/clean-output.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { parseYaml, getYamlErrorReason } from '../../text/values/yaml.ts'
import { trimToOwnText } from './embedded-text.ts'
import { type FoundRelease, toNameAndNamespace } from './found-release.ts'
import { noteHelmStatus, type HelmFacts, explainMissingHelmValues } from './helm-facts.ts'
import { type HelmOutputs, type PrintedValues, collectHelmOutputs } from './helm-printed.ts'
import { chooseRelease, isVclusterChart } from './releases.ts'
import {
  createImportFailure,
  type ImportFailure,
  type ImportNote,
  type ImportOptions,
  createNotIncludedNote,
} from './result.ts'
import { createValuesRelease } from './values-file.ts'

// Imports a release from terminal output of Helm that a user pasted. It matches each set of printed values
// with the facts about its release (name, chart version and so on), which may come from another command in
// the same text.

/** Every output and command of Helm contains one of these, so other texts are rejected quickly. */
const helmOutputHint = /helm|NAME|VALUES:|deployedAt|app_version|first_deployed|\d \+\d{4} /

/** Limits the work, because each output is compared with every release. Nobody pastes this many. */
const maxOutputs = 200

/**
 * Reads the release from the output of `helm get values`, `get metadata`, `get all`, `list` and `status`,
 * alone or one after the other, with or without their commands. Returns null for any other text.
 * @param copied the text as it was pasted
 * @param cleaned the same lines without copy-and-paste damage
 */
export function readHelmOutput(
  { copied, cleaned }: { readonly copied: string; readonly cleaned: string },
  tree: KnownSettingsTree,
  options: ImportOptions,
): FoundRelease | ImportFailure | null {
  if (!helmOutputHint.test(copied)) return null
  const lines = cleanPastedOutput(copied)
  const printed = collectHelmOutputs(lines, cleaned.replace(/^\ufeff/, '').split(/\r\n?|\n/), tree)
  if (!isHelmOutput(printed, lines)) return null
  // `listed` has the facts from `helm list`, and `described` those from commands about one release.
  const releases = mergeFactsByRelease([...printed.listed, ...printed.described])
  const values = dropRedundantComputedValues(printed.values.slice(0, maxOutputs))
  if (values.length === 0) return explainOutputWithoutValues(releases)
  // `--debug` logs the path of the chart archive.
  const loggedVersion = /CHART PATH: \S{0,300}\/vcluster-(\d[\w.+-]*)\.tgz/.exec(copied)?.[1]
  const results = values.flatMap((printedValues, index): readonly (FoundRelease | ImportFailure)[] => {
    const candidates = findMatchingReleases(printedValues, { index, count: values.length, printed, releases })
    const release = parsePrintedValues(printedValues)
    if (!release.ok) return [release]
    const { facts } = printedValues
    if (candidates.length > 0)
      return candidates.map((candidate) =>
        addReleaseFacts(release, { ...facts, ...candidate }, loggedVersion),
      )
    return [{ ...addReleaseFacts(release, facts, loggedVersion), ...noteUnusedFacts(facts, releases) }]
  })
  const failure = results.find((result) => !result.ok)
  if (failure) return failure
  const readableReleases = results.filter((result) => result.ok)
  const [onlyRelease] = readableReleases.length === 1 ? readableReleases : []
  // Without a chart name, there is nothing to choose by.
  if (onlyRelease?.chart.name === null) return onlyRelease
  return chooseRelease(readableReleases, tree, options)
}

/**
 * Checks whether the text is Helm's output, and not a script, file or list that another reader understands
 * better.
 */
function isHelmOutput(
  { values, described, listed, sections }: HelmOutputs,
  lines: readonly string[],
): boolean {
  const hasSection = (...kinds: readonly string[]): boolean =>
    sections.some(({ kind }) => kinds.includes(kind))
  // These sections are the headings USER-SUPPLIED VALUES and COMPUTED VALUES.
  if (hasSection('supplied', 'computed')) return true
  const installPattern = /\bhelm[ \t].*\b(?:install|upgrade|template)\b|\bvcluster[ \t]+create\b|^apiVersion:/
  if (hasSection('manifest') || lines.some((line) => installPattern.test(line.slice(0, 500)))) return false
  // A list of releases in JSON or YAML, without values, is left to another reader.
  if (values.length === 0 && listed.length > 0 && sections.every(({ kind }) => /record|other/.test(kind)))
    return false
  if (listed.length > 0 || described.some((facts) => (facts.status ?? facts.chart) !== undefined)) return true
  // `# helm get values` in a values file is a comment.
  const hasCommand = sections.some(({ kind, start }) => kind === 'command' && !lines[start]?.startsWith('#'))
  return hasCommand && values.some(({ facts, hasDefaults }) => facts.name !== undefined || hasDefaults)
}

/** Merges the facts into one entry for each release. Of several revisions, the latest wins. */
function mergeFactsByRelease(allFacts: readonly HelmFacts[]): readonly HelmFacts[] {
  const releases = new Map<string, HelmFacts>()
  for (const facts of allFacts) {
    const id = `${facts.namespace ?? ''}/${facts.name ?? ''}`
    const earlierFacts = releases.get(id) ?? {}
    const revisionDifference = Number(facts.revision) - Number(earlierFacts.revision)
    // The difference is NaN if a revision is unknown. Then the facts are merged.
    if (revisionDifference < 0) continue
    releases.set(id, revisionDifference > 0 ? facts : { ...earlierFacts, ...facts })
  }
  return [...releases.values()]
}

const mayBeSameRelease = (facts: HelmFacts, otherFacts: HelmFacts): boolean =>
  (['name', 'namespace', 'revision'] as const).every(
    (field) =>
      facts[field] === undefined || otherFacts[field] === undefined || facts[field] === otherFacts[field],
  )

const mayBeVcluster = ({ chart }: HelmFacts): boolean => chart === undefined || isVclusterChart(chart)

/**
 * Drops the computed values (those with defaults) of a release whose user-supplied values are also in the
 * text.
 */
function dropRedundantComputedValues(outputs: readonly PrintedValues[]): readonly PrintedValues[] {
  const suppliedOutputs = outputs.filter(({ hasDefaults }) => !hasDefaults)
  return outputs.filter(
    ({ hasDefaults, facts }) =>
      !hasDefaults || !suppliedOutputs.some((supplied) => mayBeSameRelease(supplied.facts, facts)),
  )
}

interface OutputContext {
  /** The position of these values among the `count` sets of values in the text. */
  readonly index: number
  readonly count: number
  readonly printed: HelmOutputs
  readonly releases: readonly HelmFacts[]
}

/** Lists the releases to which the values may belong. If there are several, the user chooses. */
function findMatchingReleases({ facts }: PrintedValues, { index, count, printed, releases }: OutputContext) {
  const matchingReleases = releases
    .filter((release) => mayBeSameRelease(release, facts))
    .slice(0, 10 * maxOutputs)
  if (facts.name !== undefined) return matchingReleases
  // Somebody who asked about one release probably asked for its values, too.
  const describedReleases = mergeFactsByRelease(printed.described.slice(0, maxOutputs)).flatMap((described) =>
    matchingReleases.filter(
      ({ name, namespace }) => name === described.name && namespace === described.namespace,
    ),
  )
  if (count > 1) return describedReleases.length === count ? describedReleases.slice(index, index + 1) : []
  return (describedReleases.length > 0 ? describedReleases : matchingReleases).filter(mayBeVcluster)
}

/** Explains why the facts in the text, and so their chart version, are not used for the values. */
function noteUnusedFacts(facts: HelmFacts, releases: readonly HelmFacts[]): { notes?: ImportNote[] } {
  if (releases.length === 0 || facts.version !== undefined) return {}
  const names = releases
    .slice(0, 5)
    .map(({ name, namespace, chart }) => [namespace, name ?? chart].filter(Boolean).join('/'))
  const message = t`The output about ${names.join(', ')} is not used: it may describe another release or revision than the values.`
  return { notes: [createNotIncludedNote(message)] }
}

function explainOutputWithoutValues(releases: readonly HelmFacts[]): ImportFailure {
  const vclusterReleases = releases.filter(mayBeVcluster)
  if (vclusterReleases.length > 0)
    return createImportFailure(
      'unrecognised',
      explainMissingHelmValues(vclusterReleases.length === 1 ? (vclusterReleases[0] ?? {}) : {}),
    )
  const charts = [...new Set(releases.map(({ chart }) => chart))].slice(0, 5).join(', ')
  return createImportFailure(
    'unrecognised',
    t`This output of Helm has no release of the vCluster chart, only of ${charts}.`,
  )
}

function parsePrintedValues({
  text,
  line,
  at: valuesPath,
  hasDefaults,
}: PrintedValues): FoundRelease | ImportFailure {
  const parsed = parseYaml(text)
  if (!parsed.ok)
    return createImportFailure('unreadable', getYamlErrorReason(parsed), line + parsed.line, parsed.column)
  // Helm prints `null` for no values, so an empty text was cut off.
  if (text.trim() === '') return createImportFailure('unrecognised', explainMissingHelmValues({}), line + 1)
  const values = getAtPath(parsed.value, valuesPath) ?? {}
  if (!isObject(values))
    return createImportFailure('unrecognised', t`These values are not a map of settings.`, line + 1)
  return {
    ...createValuesRelease({ text, linesBefore: line }, values),
    kind: 'helm-output',
    title: hasDefaults
      ? t`All values printed by "helm get", including the defaults`
      : t`Values printed by "helm get"`,
    valuesText: hasDefaults || valuesPath.length > 0 ? null : trimToOwnText(text),
    ...(hasDefaults && { includesChartDefaults: hasDefaults }),
    chart: { name: null, version: null, versionSource: t`the chart of the release` },
    valuesOrigin: { text, valuesPath, lineOffset: line, columnOffset: 0 },
  }
}

const addReleaseFacts = (
  release: FoundRelease,
  facts: HelmFacts,
  loggedVersion: string | undefined,
): FoundRelease => ({
  ...release,
  chart: { ...release.chart, name: facts.chart ?? null, version: facts.version ?? loggedVersion ?? null },
  release: toNameAndNamespace(facts.name ?? null, facts.namespace ?? null),
  ...(facts.revision !== undefined && { revision: Number(facts.revision) }),
  notes: noteHelmStatus(facts),
})
