import { beforeAll, describe as suite, expect, test } from 'vitest'
import { endsIfQuick, endsUnlessFull, testDepth } from '../../../test-depth.setup.ts'
import { apply } from '../../apply.ts'
import type { Catalog } from '../../chart/catalog/catalog.ts'
import { describe } from '../../chart/catalog/fields.ts'
import type { Config } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { exampleConfig } from './example-config.ts'
import { catalogOf, chartsOf, derivedFindings, fixesOf, quickFindings } from './examples.fixture.ts'
import { rules } from './index.ts'
import { recordFixes } from './record-fixes.fixture.ts'
import type { Finding, Fix, Rule } from './rule.ts'
import { faultsOfTexts, isPlain, repeatsTitle } from './texts.fixture.ts'

const show = (config: Config): string => JSON.stringify(config)

/** Several tests need the findings of the same configuration. */
function cached(find: typeof quickFindings): (config: Config) => readonly Finding[] {
  const runs = new Map<string, readonly Finding[]>()
  return (config) => {
    const key = show(config)
    const found = runs.get(key) ?? find(config, rules)
    runs.set(key, found)
    return found
  }
}

/** At night, the findings are those that the user gets. */
const compute = testDepth === 'full' ? derivedFindings : quickFindings
const quickRun = cached(quickFindings)
const run = testDepth === 'full' ? cached(derivedFindings) : quickRun

const cases = (rule: Rule, kind: 'bad' | 'good'): readonly (readonly Config[])[] =>
  rule.examples[kind].map((example) =>
    endsIfQuick(chartsOf(rule, example)).map((chart) => ({ ...exampleConfig(rule, example), chart })),
  )

/** The ends of a range, and both sides of each version in which the rule reports something else. Running all rules takes much longer. */
function whereChanged(rule: Rule, configs: readonly Config[]): readonly Config[] {
  if (testDepth !== 'normal') return configs
  const reports = configs.map((config) =>
    JSON.stringify(compute(config, [rule])).replaceAll(config.chart, ''),
  )
  return configs.filter((_, at) => reports[at] !== reports[at - 1] || reports[at] !== reports[at + 1])
}

const own = (rule: Rule, config: Config): readonly Finding[] =>
  run(config).filter((finding) => finding.rule === rule.id)

const errors = (config: Config): readonly string[] =>
  run(config)
    .filter(({ severity }) => severity === 'error')
    .map(({ rule }) => rule)

/** Whether the chart version has this setting. Maps and lists of any content have every key. */
function exists(catalog: Catalog, path: Path): boolean {
  return path.some((_, end) => {
    const field = describe(catalog, path.slice(0, path.length - end))
    return field !== null && (end === 0 || field.of === 'any')
  })
}

/** Only errors may refer to settings that the chart version does not have. */
function faultsOfPaths(rule: Rule, config: Config): readonly string[] {
  return own(rule, config).flatMap(({ paths, severity, field }) => [
    ...paths
      .filter((path) => severity !== 'error' && !exists(catalogOf(config.chart), path))
      .map((path) => `${config.chart} has no ${path.join('.')}`),
    ...(field !== undefined && paths.length > 0 ? [`${rule.id} names both a field and paths`] : []),
  ])
}

/** Warnings about what the user wrote, which an invalid value only hides. */
const revealed = /^db-|-san$|^lb-public$|^datavolume-rollout$/

/** The rules that warn about the setting of a finding only after its fix. */
const newWarnings = (config: Config, cured: Config, { paths: [path] }: Finding): readonly string[] =>
  run(cured)
    .filter(({ severity, paths }) => severity === 'warning' && path && String(paths[0]) === String(path))
    .map(({ rule }) => rule)
    .filter((id) => !revealed.test(id) && !run(config).some(({ rule }) => rule === id))

const deleting = /\b(?:kubectl|helm|vcluster|docker)(?: \S+)? (?:delete|uninstall|rm)\b|\brm -/

function faultsOfFix(rule: Rule, config: Config, finding: Finding, fix: Fix): readonly string[] {
  const cured = apply(config, fix.patch)
  const before = errors(config)
  const where = JSON.stringify(finding.paths)
  const faults = [
    ...(own(rule, cured).some(({ paths }) => JSON.stringify(paths) === where)
      ? ['does not remove the finding']
      : []),
    ...errors(cured)
      .filter((id) => !before.includes(id))
      .map((id) => `causes ${id}`),
    ...(fix === finding.fix && fix.kind === 'safe' ? newWarnings(config, cured, finding) : []).map(
      (id) => `is safe but causes ${id}`,
    ),
    ...(apply(cured, fix.patch) === cured ? [] : ['is not idempotent']),
    ...(/^[A-Z].*[^.]$/.test(fix.title)
      ? []
      : ['must start with a capital letter and not end with a full stop']),
  ]
  return faults.map((fault) => `"${fix.title}" ${fault}: ${show(cured)}`)
}

const textOf = ({ title, message }: Finding): string => `${title}: ${message}`

const isRule = (value: unknown): value is Rule =>
  typeof value === 'object' && value !== null && 'check' in value && 'examples' in value

const modules: readonly { readonly record: string; readonly exported: readonly Rule[] }[] = Object.entries(
  import.meta.glob<Record<string, unknown>>(['./*.ts', '!./*.{test,fixture}.ts', '!./index.ts'], {
    eager: true,
  }),
)
  .map(([file, module]) => ({
    record: file.replace(/\.ts$/, '.fixes.txt'),
    exported: Object.values(module)
      .flat()
      .filter(isRule)
      .toSorted((a, b) => (a.id < b.id ? -1 : 1)),
  }))
  .filter(({ exported }) => exported.length > 0)

suite('every rule', () => {
  test('has a unique id', () => {
    const ids = rules.map(({ id }) => id).toSorted()
    expect(ids.filter((id, at) => id === ids[at - 1])).toEqual([])
  })

  test('is part of the exported list', () => {
    const inFolder = modules.flatMap(({ exported }) => exported)
    expect(inFolder.map(({ id }) => id).toSorted()).toEqual(rules.map(({ id }) => id).toSorted())
  })
})

suite.each(rules.map((rule) => [rule.id, rule] as const))('%s', (_id, rule) => {
  let bad: readonly Config[] = []
  beforeAll(() => {
    bad = cases(rule, 'bad').flatMap((configs) => whereChanged(rule, configs))
  })

  test('has an id, texts, sources and examples in the usual form', () => {
    expect(faultsOfTexts(rule)).toEqual([])
  })

  test('reports its bad examples in every version of its range', () => {
    const missed = bad.filter((config) => own(rule, config).length === 0)
    expect(missed.map(show)).toEqual([])
  })

  test('does not report its good examples', () => {
    // Another rule may explain the finding better. To run them all is only necessary if this one reports something.
    const hit = cases(rule, 'good')
      .flatMap(endsUnlessFull)
      .filter((config) => compute(config, [rule]).length > 0 && own(rule, config).length > 0)
    expect(hit.map(show)).toEqual([])
  })

  test('refers to existing settings, in complete sentences', () => {
    expect(bad.flatMap((config) => faultsOfPaths(rule, config))).toEqual([])
    const messages = bad.flatMap((config) => own(rule, config).map(({ message }) => message))
    expect(
      messages.filter((message) => !isPlain(message)),
      'A message starts with a word, ends with "." or "?", and contains no undefined, NaN or [object',
    ).toEqual([])
  })

  test('has messages that add to the title, and differ from each other', () => {
    const found = bad.map((config) => own(rule, config))
    expect([...new Set(found.flat().filter(repeatsTitle).map(textOf))], 'Repeats its title').toEqual([])
    const twice = found.flatMap((some) => some.map(textOf).filter((text, at, all) => all.indexOf(text) < at))
    expect(twice, 'Name the component or the setting').toEqual([])
  })

  test('contains no command that deletes', () => {
    const texts = bad.flatMap((config) =>
      own(rule, config).flatMap((one) => [one.message, one.why, ...fixesOf(one).map(({ title }) => title)]),
    )
    expect(texts.filter((text) => deleting.test(text))).toEqual([])
  })

  test('has fixes that remove the finding, cause no error and are idempotent', () => {
    const faults = bad.flatMap((config) =>
      own(rule, config).flatMap((finding) =>
        fixesOf(finding).flatMap((fix) => faultsOfFix(rule, config, finding, fix)),
      ),
    )
    expect(faults).toEqual([])
  })
})

suite('recorded fixes', () => {
  const files = Object.keys(import.meta.glob('./**/*.fixes.txt'))

  // The name contains the ids, so that `-t ID` also compares the record of that rule.
  for (const { record, exported } of modules)
    test(`of ${exported.map(({ id }) => id).join(', ')} are unchanged`, async () => {
      await expect(recordFixes(exported, quickRun)).toMatchFileSnapshot(record)
    })

  test('belong to a module', () => {
    expect(files.filter((file) => !modules.some(({ record }) => record === file))).toEqual([])
  })
})
