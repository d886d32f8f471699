import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { findFormLocations, valueEditingSteps } from './field-index.ts'
import { listSyncedKinds } from './workloads/synced-kinds.ts'

/** For each of 41 public values files, the dotted paths of what it changes. */
const files = readFileSync(new URL('used-settings.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as string[])

const catalogs = await Promise.all(chartMinorsNewestFirst.map((minor) => loadCatalog(minor)))
const hasTable = valueEditingSteps.some(({ groups }) =>
  groups.some(({ customComponent }) => customComponent === 'synced'),
)
const switches = new Set(
  catalogs
    .flatMap((catalog) => (catalog && hasTable ? listSyncedKinds(catalog) : []))
    .map(({ path }) => path),
)

/**
 * A field edits everything below its path. A choice sets only its own paths, and a field for a child says
 * nothing about its section.
 */
const isWritable = (path: string): boolean =>
  switches.has(path) ||
  findFormLocations(path.split('.')).some(({ entry }) => {
    if (!entry) return path.endsWith('.enabled')
    return 'questionId' in entry ? entry.paths.includes(path) : `${path}.`.startsWith(`${entry.path}.`)
  })

test.each([
  ['telemetry.enabled', true],
  ['controlPlane.service.annotations.team', true],
  ['controlPlane.service.spec.type', true],
  ['controlPlane.service.spec', false],
  ['controlPlane.service.spec.sessionAffinity', false],
  ['sync.fromHost.nodes.syncAllNodes', false],
])('%s counts as writable: %s', (path, expected) => {
  expect(isWritable(path)).toBe(expected)
})

test('4 in 5 public values files can be written through the steps', () => {
  const gaps = files.map((paths) => paths.filter((path) => !isWritable(path)))
  const share = gaps.filter((paths) => paths.length === 0).length / files.length
  expect(share, `No field for ${[...new Set(gaps.flat())].join(', ')}`).toBeGreaterThanOrEqual(0.8)
})
