import { beforeAll, expect, test } from 'vitest'
import { applyPatch } from './apply.ts'
import { type ConfigPatch, defaultConfig } from './config.ts'
import { derive, deriveIncrementally, type LoadedChart } from './derive.ts'
import { loadChartOfMinor } from './chart/load-version.ts'
import { buildTypedTextPatch } from './revise-text.ts'

let version: LoadedChart

beforeAll(async () => {
  const loaded = await loadChartOfMinor(defaultConfig.chart)
  if (!loaded) throw new Error('The newest chart is not offered')
  version = loaded
})

const start = applyPatch(defaultConfig, {
  overrides: { controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } } },
  text: '# ours\ncontrolPlane:\n  statefulSet:\n    highAvailability:\n      replicas: 3\n',
})
const typed = (text: string): ConfigPatch => buildTypedTextPatch(start, text, start.text)

const patches: readonly (readonly [what: string, patch: ConfigPatch])[] = [
  ['nothing', {}],
  ['a comment', typed(`${start.text}# more\n`)],
  [
    'a value to fill in',
    typed(`${start.text}# controlPlane.advanced.defaultImageRegistry: TO FILL IN, yours\n`),
  ],
  ['a text that cannot be read', typed(`${start.text}rbac\n`)],
  ['a value in the text', typed(start.text.replace('3', '4'))],
  [
    'a value in the form',
    { edits: [{ op: 'set', path: ['sync', 'toHost', 'ingresses', 'enabled'], value: true }] },
  ],
  ['a muted rule', { mutes: { 'ha-sqlite-replicas': 'on purpose' } }],
  ['the release', { release: { name: 'team-a' } }],
  ['the cluster', { cluster: { intent: 'production' } }],
]

test.each(patches)('a view derived from another one is equal to a new one: %s', (_, patch) => {
  const known = { config: start, view: derive(start, version) }
  const config = applyPatch(start, patch)
  expect(deriveIncrementally(known, config, version)).toEqual(derive(config, version))
})

test('if only the text differs, everything else is reused', () => {
  const known = { config: start, view: derive(start, version) }
  const after = deriveIncrementally(known, applyPatch(start, typed(`${start.text}# more\n`)), version)
  expect(after.manifests).toBe(known.view.manifests)
  expect(after.findings).toBe(known.view.findings)
  expect(after.valuesYaml).toContain('# more')
})
