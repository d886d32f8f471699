import { expect, test } from 'vitest'
import { writeOverridesIntoText } from '../../revise-text.ts'
import type { JsonObject } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { readValues } from '../../text/values/yaml.ts'
import type { Catalog } from './catalog.ts'
import { loadCatalog } from './load-catalog.ts'
import { convertOverrides } from './convert-overrides.ts'
import { validateValues } from './validate.ts'

async function catalogOf(minor: string): Promise<Catalog> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no chart ${minor}`)
  return catalog
}

const [old, next] = await Promise.all([catalogOf('0.31'), catalogOf('0.37')])

function revised(text: string): string {
  const read = readValues(text)
  if (!read.ok) throw new Error('unreadable')
  return writeOverridesIntoText(text, convertOverrides(read.values, old, next), next.defaults)
}

test('a renamed setting keeps its place and its comments', () => {
  const rest = 'telemetry:\n  enabled: false\n'
  const first = 'pro: true\n# At night\n'
  const text = `${first}sleepMode:\n  enabled: true\n  timeZone: CET # office\n  autoSleep:\n    afterInactivity: 3h\n${rest}`
  expect(revised(text)).toBe(
    `${first}sleep:\n  auto:\n    afterInactivity: 3h\n    timezone: CET # office\n${rest}`,
  )
})

test('a converted value keeps its comment', () => {
  const text = 'external:\n  platform:\n    autoSleep:\n      afterInactivity: 3600 # lunch\n'
  expect(revised(text)).toBe('sleep:\n  auto:\n    afterInactivity: 1h # lunch\n')
})

test.each<JsonObject>([
  { controlPlane: { distro: { k3s: { enabled: true } } } },
  { external: { platform: { project: 'a', other: 'b' } } },
])('nothing is moved at a loss: %j', (values) => {
  expect(convertOverrides(values, old, next)).toEqual(values)
})

test.each<JsonObject>([
  { external: { platform: { autoSleep: { afterInactivity: 3600 } } } },
  { sleepMode: { enabled: false } },
])('a rollback restores the running values: %j', (running) => {
  const moved = convertOverrides(running, old, next, running)
  expect(validateValues(next, computeEffectiveValues(next.defaults, moved))).toEqual([])
  expect(convertOverrides(moved, next, old, running)).toEqual(running)
})

test.each<[chart: string, values: JsonObject]>([
  ['0.26', { sync: { toHost: { pods: { rewriteHosts: { initContainer: { image: 'a.io:5000/b/c:1' } } } } } }],
  ['0.29', { privateNodes: { autoNodes: { dynamic: [{ name: 'a', provider: 'aws', requirements: [] }] } } }],
])('a setting whose type changed after %s goes there and back', async (chart, values) => {
  const first = await catalogOf(chart)
  const moved = convertOverrides(values, first, next)
  expect(validateValues(next, computeEffectiveValues(next.defaults, moved))).toEqual([])
  expect(convertOverrides(moved, next, first)).toEqual(values)
  expect(convertOverrides(moved, next, first, values)).toEqual(values)
})

test('a switch that newer charts do not need is removed, and returns with a rollback', async () => {
  const first = await catalogOf('0.28')
  const running = {
    integrations: { externalSecrets: { enabled: true, sync: { externalSecrets: { enabled: true } } } },
  }
  const moved = convertOverrides(running, first, next, running)
  expect(moved).toEqual({ integrations: { externalSecrets: { enabled: true } } })
  expect(convertOverrides(moved, next, first, running)).toEqual(running)
})

test('a value that was edited after its move goes back too', () => {
  const running = { sleepMode: { enabled: true, autoSleep: { afterInactivity: '3h' } } }
  const back = convertOverrides({ sleep: { auto: { afterInactivity: '4h' } } }, next, old, running)
  expect(back).toEqual({ sleepMode: { enabled: true, autoSleep: { afterInactivity: '4h' } } })
})
