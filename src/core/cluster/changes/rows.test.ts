import { expect, test } from 'vitest'
import type { Json } from '../../text/json.ts'
import { listChangeEffects } from './effects.ts'
import { buildChangeRows, listChangedDefaults } from './rows.ts'
import { renderedState } from './rendered-release.fixture.ts'

test('a default that is empty in both versions is not listed as changed', async () => {
  const [from, to] = await Promise.all([renderedState('0.28', {}), renderedState('0.36', {})])
  expect(from.effectiveValues['privateNodes']).toMatchObject({ autoNodes: { dynamic: [], static: [] } })
  const changed = listChangedDefaults(from, to).map(({ path }) => path.join('.'))
  expect(changed).toContain('controlPlane.distro.k8s.image.tag')
  expect(changed).not.toContain('privateNodes.autoNodes')
})

const renderEnv = (env: Json) => renderedState('0.36', { controlPlane: { statefulSet: { env } } })

async function buildEnvRow(before: Json, after: Json) {
  const [from, to] = await Promise.all([renderEnv(before), renderEnv(after)])
  return buildChangeRows(from, to, listChangeEffects(from, to))[0]
}

const long = { name: 'GREETING', value: 'a text that fills the whole cell of the table' }
const short = { name: 'A', value: 'b' }

test.each([
  { items: [long, short, short], text: '3 items (added: {name: A, value: b})' },
  { items: [{ value: long.value, name: long.name }], text: '1 item (removed: {name: A, value: b})' },
  { items: [short, long], text: '2 items (reordered)' },
])('a long list changes to $text', async ({ items, text }) => {
  expect(await buildEnvRow([long, short], items)).toMatchObject({ before: '2 items', after: text })
})

test('an added item is named without its password', async () => {
  const row = await buildEnvRow([long], [long, { name: 'DB_PASSWORD', value: 'marker-4711' }])
  expect(row?.after).toContain('DB_PASSWORD')
  expect(row?.after).not.toContain('marker')
})

test('a row gives the reason for which Helm rejects a value', async () => {
  expect((await buildEnvRow([], 5))?.explanation).toMatch(/^Helm rejects.*(?:list|array)/)
})
