import { t } from '../../../i18n/index.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { isObject } from '../../text/json.ts'
import { cleanOutput } from '../../text/paste/clean-output.ts'
import { get } from '../../text/values/tree.ts'
import { parseYaml, reasonOf } from '../../text/values/yaml.ts'
import { ownText } from './embedded-text.ts'
import { type FoundRelease, releaseOf } from './found-release.ts'
import { noteStatus, type HelmFacts, valuesMissing } from './helm-facts.ts'
import { type Printed, type PrintedValues, readPrinted } from './helm-printed.ts'
import { chooseRelease, isVclusterChart } from './releases.ts'
import { fail, type ImportFailure, type ImportNote, type ImportOptions, noteSkipped } from './result.ts'
import { plainRelease } from './values-file.ts'

/** Each output of Helm and each command has one of these. */
const trace = /helm|NAME|VALUES:|deployedAt|app_version|first_deployed|\d \+\d{4} /

/** More than anybody pastes; each is compared with every release. */
const maxOutputs = 200

/**
 * The release in what Helm printed: `helm get values`, `get metadata`, `get all`, `list` and `status`, alone or one after the other, with
 * or without their commands. Null for any other text.
 * @param copied the text as it was given
 * @param cleaned the same lines without what copying added
 */
export function readHelmOutput(
  { copied, cleaned }: { readonly copied: string; readonly cleaned: string },
  tree: Lifetimes,
  options: ImportOptions,
): FoundRelease | ImportFailure | null {
  if (!trace.test(copied)) return null
  const lines = cleanOutput(copied)
  const printed = readPrinted(lines, cleaned.replace(/^\ufeff/, '').split(/\r\n?|\n/), tree)
  if (!isOutput(printed, lines)) return null
  const releases = merged([...printed.listed, ...printed.described])
  const values = withoutRepeats(printed.values.slice(0, maxOutputs))
  if (values.length === 0) return withoutValues(releases)
  const logged = /CHART PATH: \S{0,300}\/vcluster-(\d[\w.+-]*)\.tgz/.exec(copied)?.[1]
  const found = values.flatMap((one, index): readonly (FoundRelease | ImportFailure)[] => {
    const own = releasesOf(one, { index, count: values.length, printed, releases })
    const read = readValuesIn(one)
    if (!read.ok) return [read]
    if (own.length > 0) return own.map((facts) => withFacts(read, { ...one.facts, ...facts }, logged))
    return [{ ...withFacts(read, one.facts, logged), ...noteOthers(one.facts, releases) }]
  })
  const readable = found.filter((one) => one.ok)
  const [first = null] = found
  const isOpen = readable.length === 1 && readable[0]?.chart.name === null
  return found.find((one) => !one.ok) ?? (isOpen ? first : chooseRelease(readable, tree, options))
}

/** Whether the text is Helm's output, and not a script, a file or a list that other readers make more of. */
function isOutput({ values, described, listed, sections }: Printed, lines: readonly string[]): boolean {
  const has = (...kinds: readonly string[]): boolean => sections.some(({ kind }) => kinds.includes(kind))
  if (has('supplied', 'computed')) return true
  const installs = /\bhelm[ \t].*\b(?:install|upgrade|template)\b|\bvcluster[ \t]+create\b|^apiVersion:/
  if (has('manifest') || lines.some((line) => installs.test(line.slice(0, 500)))) return false
  if (values.length === 0 && listed.length > 0 && sections.every(({ kind }) => /record|other/.test(kind)))
    return false
  if (listed.length > 0 || described.some((one) => (one.status ?? one.chart) !== undefined)) return true
  // `# helm get values` in a values file is a comment.
  const isAsked = sections.some(({ kind, start }) => kind === 'command' && !lines[start]?.startsWith('#'))
  return isAsked && values.some(({ facts, hasDefaults }) => facts.name !== undefined || hasDefaults)
}

/** One entry for each release. Of several revisions, the latest counts. */
function merged(all: readonly HelmFacts[]): readonly HelmFacts[] {
  const releases = new Map<string, HelmFacts>()
  for (const facts of all) {
    const id = `${facts.namespace ?? ''}/${facts.name ?? ''}`
    const known = releases.get(id) ?? {}
    const newer = Number(facts.revision) - Number(known.revision)
    if (!(newer < 0)) releases.set(id, newer > 0 ? facts : { ...known, ...facts })
  }
  return [...releases.values()]
}

const agree = (one: HelmFacts, other: HelmFacts): boolean =>
  (['name', 'namespace', 'revision'] as const).every(
    (field) => one[field] === undefined || other[field] === undefined || one[field] === other[field],
  )

const mayBeOurs = ({ chart }: HelmFacts): boolean => chart === undefined || isVclusterChart(chart)

/** The user's values say more than the computed ones of the same release. */
const withoutRepeats = (all: readonly PrintedValues[]): readonly PrintedValues[] =>
  all.filter((one) => !one.hasDefaults || !all.some((own) => !own.hasDefaults && agree(own.facts, one.facts)))

interface Around {
  /** Which of the values in the text these are. */
  readonly index: number
  readonly count: number
  readonly printed: Printed
  readonly releases: readonly HelmFacts[]
}

/** The releases to which values may belong. If there are several, the user chooses. */
function releasesOf({ facts }: PrintedValues, { index, count, printed, releases }: Around) {
  const fitting = releases.filter((one) => agree(one, facts)).slice(0, 10 * maxOutputs)
  if (facts.name !== undefined) return fitting
  // Somebody who asked about one release probably asked for its values, too.
  const asked = merged(printed.described.slice(0, maxOutputs)).flatMap((one) =>
    fitting.filter(({ name, namespace }) => name === one.name && namespace === one.namespace),
  )
  if (count > 1) return asked.length === count ? asked.slice(index, index + 1) : []
  return (asked.length > 0 ? asked : fitting).filter(mayBeOurs)
}

/** Says why the text has a version that is not used. */
function noteOthers(facts: HelmFacts, releases: readonly HelmFacts[]): { notes?: ImportNote[] } {
  if (releases.length === 0 || facts.version !== undefined) return {}
  const names = releases
    .slice(0, 5)
    .map(({ name, namespace, chart }) => [namespace, name ?? chart].filter(Boolean).join('/'))
  const message = t`The output about ${names.join(', ')} is not used: it may describe another release or revision than the values.`
  return { notes: [noteSkipped(message)] }
}

function withoutValues(releases: readonly HelmFacts[]): ImportFailure {
  const ours = releases.filter(mayBeOurs)
  if (ours.length > 0) return fail('unrecognised', valuesMissing(ours.length === 1 ? (ours[0] ?? {}) : {}))
  const charts = [...new Set(releases.map(({ chart }) => chart))].slice(0, 5).join(', ')
  return fail('unrecognised', t`This output of Helm has no release of the vCluster chart, only of ${charts}.`)
}

function readValuesIn({ text, line, at, hasDefaults }: PrintedValues): FoundRelease | ImportFailure {
  const read = parseYaml(text)
  if (!read.ok) return fail('unreadable', reasonOf(read), line + read.line, read.column)
  // Helm prints `null` for no values, so an empty text was cut off.
  if (text.trim() === '') return fail('unrecognised', valuesMissing({}), line + 1)
  const values = get(read.value, at) ?? {}
  if (!isObject(values)) return fail('unrecognised', t`These values are not a map of settings.`, line + 1)
  return {
    ...plainRelease({ text, line }, values),
    kind: 'helm-output',
    title: hasDefaults
      ? t`All values printed by "helm get", including the defaults`
      : t`Values printed by "helm get"`,
    text: hasDefaults || at.length > 0 ? null : ownText(text),
    ...(hasDefaults && { hasDefaults }),
    chart: { name: null, version: null, why: t`the chart of the release` },
    origin: { text, at, line, column: 0 },
  }
}

const withFacts = (found: FoundRelease, facts: HelmFacts, logged: string | undefined): FoundRelease => ({
  ...found,
  chart: { ...found.chart, name: facts.chart ?? null, version: facts.version ?? logged ?? null },
  release: releaseOf(facts.name ?? null, facts.namespace ?? null),
  ...(facts.revision !== undefined && { revision: Number(facts.revision) }),
  notes: noteStatus(facts),
})
