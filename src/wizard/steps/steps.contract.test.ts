import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { type Catalog, chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { findChartSetting, type ChartSetting } from '../../core/chart/catalog/fields.ts'
import { findHelpText } from '../help/index.ts'
import { wizardStepOutlines } from './index.ts'
import { getEntryElementId, listStepFields, valueEditingSteps, findFirstFormLocation } from './field-index.ts'
import type { FieldEntry, Step } from '../form/step.ts'
import { backingStores } from './backing-store/stores.ts'
import { listChartSettings } from '../../core/chart/catalog/list-settings.ts'

const catalogs = await Promise.all(
  chartMinorsNewestFirst.map(async (minor) => {
    const catalog = await loadCatalog(minor)
    if (!catalog) throw new Error(`No facts of ${minor}`)
    return catalog
  }),
)

const fields = valueEditingSteps.flatMap((step) =>
  listStepFields(step).map((field) => ({ step: step.id, field })),
)
const keysOf = (path: string): string[] => path.split('.')
const factsOf = (path: string): ChartSetting[] =>
  catalogs.flatMap((catalog) => findChartSetting(catalog, keysOf(path)) ?? [])

test('steps are in order', () => {
  expect(wizardStepOutlines.map(({ id }) => id)).toEqual([
    'start',
    'distro',
    'backing-store',
    'high-availability',
    'scheduling',
    'persistence',
    'install',
    'access',
    'workloads',
    'isolation',
    'pods-and-image',
  ])
})

/** Titles of groups, questions, columns and rows. */
const titlesOf = ({ groups }: Step): string[] =>
  groups.flatMap(({ title, rows = [], collapsibleSections = [], tabs = [], table }) => [
    title,
    ...[...rows, ...collapsibleSections, ...tabs, ...(table?.columns ?? []), ...(table?.rows ?? [])].map(
      (item) => item.title,
    ),
  ])

test('titles begin with a letter, and have no full stop', () => {
  for (const title of [
    ...wizardStepOutlines.map((step) => step.title),
    ...valueEditingSteps.flatMap(titlesOf),
  ])
    expect.soft(title).toMatch(/^[A-Za-z].*[^.]$/)
})

test.each(valueEditingSteps.filter((step) => listStepFields(step).length > 0))(
  'each field of $id fits the schema, and has a short title and help',
  (step) => {
    for (const field of listStepFields(step)) {
      const { path, title, help, lens } = field
      const facts = factsOf(path)
      expect.soft(facts, `${path} is in no catalog`).not.toEqual([])
      expect.soft(title, `${path} needs a title of up to 40 characters`).toMatch(/^[A-Za-z].{0,38}[^.]$/)
      expect.soft(help, `${path} needs a sentence of up to 60 characters`).toMatch(/^(\S.{1,58}\.)?$/)
      expect.soft(findHelpText(keysOf(path)), `${path} needs help in All settings`).toMatch(/^\S.+\.$/)
      expect
        .soft(lens ? [] : facts.flatMap((fact) => [...misfits(field, fact)]), `${path} does not fit`)
        .toEqual([])
    }
  },
)

function* misfits({ format, options, example }: FieldEntry, fact: ChartSetting): Generator<string> {
  const whole = format === 'natural' || format === 'positive'
  if (format && fact.type !== 'any' && fact.type !== (whole ? 'integer' : 'string'))
    yield `${format}, ${fact.type}`
  for (const value of Array.isArray(fact.default) ? fact.default : [fact.default ?? ''])
    if (options && !options.includes(String(value))) yield `default ${value} is not an option`
  if (options && new Set(options).size < options.length) yield 'duplicate option'
  if (example !== undefined && !isExample(example, fact)) yield `example is not of type ${fact.type}`
  // No short example can replace a whole command line.
  const isCommandLine = ['command', 'args'].includes(fact.path.at(-1) ?? '')
  if (example === undefined && !isCommandLine && (fact.type === 'object' || fact.type === 'array'))
    yield 'YAML without an example'
}

function isExample(example: string, fact: ChartSetting): boolean {
  if (fact.type === 'string' || fact.type === 'any') return example.length > 0
  const value: unknown = parse(example)
  if (fact.type === 'array')
    return (
      Array.isArray(value) && (fact.itemType !== 'string' || value.every((item) => typeof item === 'string'))
    )
  if (fact.type === 'object') return typeof value === 'object' && !Array.isArray(value)
  return fact.type === 'integer' && Number.isInteger(value)
}

test('every setting is edited in one step', () => {
  const places = new Map<string, Set<string>>()
  for (const { step, field } of fields)
    places.set(getEntryElementId(field), (places.get(getEntryElementId(field)) ?? new Set()).add(step))
  expect([...places].filter(([, found]) => found.size > 1).map(([path]) => path)).toEqual([])
})

const storePaths = backingStores.flatMap(({ enabledPath, settingsPath }) => [enabledPath, settingsPath])

test.each(storePaths)('%s exists in a catalog', (path) => {
  expect(factsOf(path)).not.toEqual([])
})

const covered = ['controlPlane.distro', 'controlPlane.backingStore', 'controlPlane.statefulSet']

/** Keys of list items are edited with their list. */
const settingsOf = (catalog: Catalog): string[] =>
  listChartSettings(catalog)
    .map(({ path }) => path)
    .filter((path) => !path.includes('[]') && !path.includes('*'))
    .map((path) => path.join('.'))
    .filter((path) => covered.some((prefix) => path.startsWith(`${prefix}.`)))

test.each(catalogs)('every setting of distribution, store and pods has a field in $minor', (catalog) => {
  expect(settingsOf(catalog).filter((path) => findFirstFormLocation(keysOf(path)) === null)).toEqual([])
})
