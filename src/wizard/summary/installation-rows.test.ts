import { expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig,
  emptyStartingPoint,
  type ConfigPatch,
  type Fleet,
} from '../../core/index.ts'
import { buildInstallationRows, listReleaseNames } from './installation-rows.ts'

const configOf = (patch: ConfigPatch) =>
  applyPatch(defaultConfig, {
    start: emptyStartingPoint,
    release: { name: 'shop', namespace: 'team' },
    ...patch,
  })
const rowsOf = (patch: ConfigPatch) =>
  buildInstallationRows(configOf(patch)).map(({ id, stepId, title, valueText, secondaryText }) =>
    [id, stepId, `${title}: ${valueText}`, secondaryText].filter(Boolean),
  )

test('lists each stated fact, with the step at which it is changed', () =>
  expect(
    rowsOf({
      cluster: {
        platform: 'eks',
        kubeVersion: '1.35',
        nodes: 3,
        zones: 1,
        licence: 'paid',
        tool: 'flux',
        intent: 'production',
        confirmed: ['purpose'],
      },
      start: { presetId: 'ha', presetOptions: ['offline'], text: '' },
      mutes: { 'no-limit': 'Agreed', 'no-backup': 'Later' },
    }),
  ).toEqual([
    ['names', 'start', 'Name: shop in the namespace team'],
    ['host', 'host', 'Host cluster: EKS, 1.35, 3 nodes, 1 zone'],
    ['licence', 'host', 'Licence: Paid'],
    ['tool', 'install', 'Install with: Flux'],
    ['origin', 'start', 'Closest starting point: Highly available, No internet access'],
    ['purpose', 'findings', 'Purpose: Production'],
    ['mute/no-limit', 'findings', 'Accepted finding: no-limit', 'Agreed'],
    ['mute/no-backup', 'findings', 'Accepted finding: no-backup', 'Later'],
  ]))

test.each<ConfigPatch>([
  {},
  { cluster: { confirmed: ['name'] } },
  { cluster: { tool: 'docker', platform: 'kind' } },
])('has no rows for unknown or assumed facts: %j', (patch) =>
  expect(rowsOf(patch).map(([id]) => id)).toEqual(['names', 'tool']),
)

const repository = 'https://git.example/platform'

test.each<[Fleet['kind'], names: string[], row: string[], released: string[]]>([
  ['one', ['a', 'b'], ['start', 'Name: shop in the namespace team'], ['shop']],
  ['several', ['a', 'b'], ['install', 'Names: a, b', repository], ['a', 'b']],
  ['pull-requests', ['a', 'b'], ['install', 'Names: One for each pull request', repository], ['shop']],
])('names the virtual clusters: %s', (kind, names, row, released) => {
  const patch = { cluster: { fleet: { kind, names, repository } } }
  expect(rowsOf(patch)[0]).toEqual(['names', ...row])
  expect(listReleaseNames(configOf(patch))).toEqual(released)
})

test('a fleet without names has the name of the release', () =>
  expect(
    listReleaseNames(configOf({ cluster: { fleet: { kind: 'several', names: [], repository } } })),
  ).toEqual(['shop']))
