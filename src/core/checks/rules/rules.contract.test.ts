import { describe as suite, expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import type { Catalog } from '../../chart/catalog/catalog.ts'
import { findChartSetting } from '../../chart/catalog/fields.ts'
import { isNewerThanChart } from '../../chart/catalog/other-versions.ts'
import type { Config } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { isPathPrefix } from '../../text/values/tree.ts'
import { buildExampleConfig } from '../engine/example-config.ts'
import { catalogOf, chartsOf, derivedFindings, fixesOf, quickFindings } from './examples.fixture.ts'
import { rules } from './index.ts'
import { recordFixes } from './record-fixes.fixture.ts'
import type { Finding, Fix, Rule } from '../engine/rule.ts'
import { faultsOfTexts, isPlain, repeatsTitle } from './texts.fixture.ts'
import { endsOf, isExhaustive } from '../../../testing/test-depth.setup.ts'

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

/** In the exhaustive tier, the findings are those that the user gets. */
const quickRun = cached(quickFindings)
const run = isExhaustive ? cached(derivedFindings) : quickRun

const cases = (rule: Rule, kind: 'bad' | 'good'): readonly (readonly Config[])[] =>
  rule.examples[kind].map((example) =>
    endsOf(chartsOf(rule, example)).map((chart) => ({ ...buildExampleConfig(rule, example), chart })),
  )

/**
 * The newest version of each stretch in which the rule reports the same; if exhaustive, also the oldest.
 * Running all rules takes much longer.
 */
function whereChanged(rule: Rule, configs: readonly Config[]): readonly Config[] {
  const reports = configs.map((config) =>
    JSON.stringify(quickFindings(config, [rule])).replaceAll(config.chart, ''),
  )
  return configs.filter(
    (_, at) => reports[at] !== reports[at - 1] || (isExhaustive && reports[at] !== reports[at + 1]),
  )
}

const own = (rule: Rule, config: Config): readonly Finding[] =>
  run(config).filter((finding) => finding.rule === rule.id)

const errors = (config: Config): readonly string[] =>
  run(config)
    .filter(({ severity }) => severity === 'error')
    .map(({ rule }) => rule)

/** Whether the chart version has this setting. Maps and lists of any content have every key. */
function exists(catalog: Catalog, path: Path): boolean {
  // A variable of the backup job is addressed below the text that contains it.
  if (path.at(-2) === 'manifestsTemplate') return exists(catalog, path.slice(0, -1))
  return path.some((_, end) => {
    const field = findChartSetting(catalog, path.slice(0, path.length - end))
    return field !== null && (end === 0 || field.itemType === 'any')
  })
}

/** Only errors may refer to settings that the chart version does not have. */
function faultsOfPaths(rule: Rule, config: Config): readonly string[] {
  return own(rule, config).flatMap(({ paths, severity, configField }) => [
    ...paths
      .filter((path) => severity !== 'error' && !exists(catalogOf(config.chart), path))
      .map((path) => `${config.chart} has no ${path.join('.')}`),
    ...(configField !== undefined && paths.length > 0 ? [`${rule.id} names both a field and paths`] : []),
  ])
}

/** Warnings about what the user wrote, which an invalid value only hides. */
const revealed = /^db-|-san$|^lb-public$|^datavolume-rollout$|^audit-policy-missing$|^coredns-probes$/

/** The rules that warn about the setting of a finding only after its fix. */
const newWarnings = (config: Config, cured: Config, { paths: [path] }: Finding): readonly string[] =>
  run(cured)
    .filter(({ severity, paths }) => severity === 'warning' && path && String(paths[0]) === String(path))
    .map(({ rule }) => rule)
    .filter((id) => !revealed.test(id) && !run(config).some(({ rule }) => rule === id))

const deleting = /\b(?:kubectl|helm|vcluster|docker)(?: \S+)? (?:delete|uninstall|rm)\b|\brm -/

function faultsOfFix(rule: Rule, config: Config, finding: Finding, fix: Fix): readonly string[] {
  const cured = applyPatch(config, fix.patch)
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
    ...(applyPatch(cured, fix.patch) === cured ? [] : ['is not idempotent']),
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
  import.meta.glob<Record<string, unknown>>(['./*/*.ts', '!./*/*.{test,fixture}.ts'], {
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

function faultsOfMessages(found: readonly Finding[]): readonly string[] {
  const texts = found.flatMap((finding) => [
    finding.message,
    finding.why,
    ...fixesOf(finding).map(({ title }) => title),
  ])
  const faults = {
    'Write a sentence without undefined, NaN or [object': found
      .filter(({ message }) => !isPlain(message))
      .map(textOf),
    'Repeats its title': found.filter(repeatsTitle).map(textOf),
    'Name the component or the setting': found.map(textOf).filter((text, at, all) => all.indexOf(text) < at),
    'Contains a command that deletes': texts.filter((text) => deleting.test(text)),
  }
  return Object.entries(faults).flatMap(([fault, some]) => some.map((text) => `${fault}: ${text}`))
}

/** The rule finds the fault, but the user gets an error instead: this chart does not have the setting yet. */
function isRejectedAsTooNew(rule: Rule, config: Config): boolean {
  const rejectedPaths = run(config)
    .filter(({ severity }) => severity === 'error')
    .flatMap(({ paths }) => paths)
    .filter((path) => isNewerThanChart(config.chart, path))
  return quickFindings(config, [rule])
    .flatMap(({ paths }) => paths)
    .some((path) => rejectedPaths.some((rejected) => isPathPrefix(rejected, path)))
}

function faultsOfBadExample(rule: Rule, config: Config): readonly string[] {
  const found = own(rule, config)
  if (found.length === 0 && !isRejectedAsTooNew(rule, config))
    return [`A bad example is not reported: ${show(config)}`]
  return [
    ...faultsOfPaths(rule, config),
    ...faultsOfMessages(found),
    ...found.flatMap((finding) => fixesOf(finding).flatMap((fix) => faultsOfFix(rule, config, finding, fix))),
  ]
}

/** Set by `npm run test:mutation`, for which recorded output does not count. */
const chosen = process.env['RULE_MODULES']?.split(/\s+/).map((name) => `./${name}.fixes.txt`)
const tested = modules
  .filter(({ record }) => chosen?.includes(record) ?? true)
  .flatMap(({ exported }) => exported)

test.each(tested.map((rule) => [rule.id, rule] as const))(
  '%s reports its bad examples only, with fixes that work',
  (_, rule) => {
    const bad = cases(rule, 'bad').flatMap((configs) => whereChanged(rule, configs))
    // Another rule may explain the finding better. To run them all is only necessary if this one reports
    // something.
    const hit = cases(rule, 'good')
      .flat()
      .filter((config) => quickFindings(config, [rule]).length > 0 && own(rule, config).length > 0)
    expect([
      ...faultsOfTexts(rule),
      ...bad.flatMap((config) => faultsOfBadExample(rule, config)),
      ...hit.map((config) => `A good example is reported: ${show(config)}`),
    ]).toEqual([])
  },
)

suite.skipIf(chosen)('recorded fixes', () => {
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
