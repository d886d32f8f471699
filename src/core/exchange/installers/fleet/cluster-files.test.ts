import { expect, test } from 'vitest'
import { namePlaceholder } from '../../../cluster/assumptions/fleet.ts'
import { getFleetValuesFilesField } from './cluster-files.ts'
import { madeUpRelease } from './index.ts'
import { dataSource, previews, twoTeams, written } from './written.fixture.ts'

const [shared, own] = ['vclusters/values.yaml', 'vclusters/clusters/blue.yaml']
const [forAll, forBlue] = ['do-not-commit/secrets.values.yaml', 'do-not-commit/blue.values.yaml']

test.each([
  ['several', null, [shared, own]],
  ['several', 'blueprints', [shared, forAll, own]],
  ['several', 'blue', [shared, forBlue, own]],
  ['several', namePlaceholder, [shared, forBlue, own]],
  ['pull-requests', null, [shared]],
  ['pull-requests', 'blue', [shared, forAll]],
] as const)(
  'a member of %s with the database %s is upgraded with files that the fleet has',
  (kind, database, valuesFiles) => {
    const secrets = database && dataSource(database)
    expect(getFleetValuesFilesField({ name: 'blue', kind, secrets })).toEqual({ valuesFiles })
    const fleet = kind === 'several' ? twoTeams : previews
    const { texts } = written(
      'helm',
      fleet,
      {},
      database ? dataSource(database === 'blue' ? madeUpRelease.name : database) : {},
    )
    expect(Object.keys(texts)).toEqual(expect.arrayContaining([...valuesFiles]))
  },
)

test.each([
  ['helm', null, null],
  ['helm', 'shared', null],
  ['helm', madeUpRelease.name, 'file in do-not-commit'],
  ['terraform', madeUpRelease.name, 'file in do-not-commit'],
  ['flux', null, null],
  ['flux', 'shared', 'Secret'],
  ['argo-cd', madeUpRelease.name, null],
] as const)(
  'with %s and the database %s, a later virtual cluster needs its own %s',
  (target, database, need) => {
    const { steps } = written(target, twoTeams, {}, database ? dataSource(database) : {})
    const [add, ...more] =
      steps.find(({ id }) => id === 'install')?.note.split(' Each also needs its own ') ?? []
    expect([add, more]).toEqual([
      expect.stringMatching(/^To add a virtual cluster later/),
      need ? [`${need}.`] : [],
    ])
  },
)

test.each([
  ['helm', twoTeams],
  ['terraform', twoTeams],
  ['flux', twoTeams],
  ['argo-cd', twoTeams],
  ['helm', previews],
  ['argo-cd', previews],
] as const)('%s has private files only for secrets, and no secret in another file (%#)', (target, fleet) => {
  const filesWith = (secrets = {}) => written(target, fleet, { 'telemetry.enabled': false }, secrets).files
  const files = filesWith(dataSource(madeUpRelease.name))
  const withSecret = files.filter(({ text }) => text.includes('hunter2'))
  expect(new Set(withSecret.map(({ name }) => name.split('/')[0]))).toEqual(new Set(['do-not-commit']))
  expect(filesWith().filter(({ name }) => /do-not-commit|gitignore/.test(name))).toEqual([])
  for (const { name, language } of files)
    expect(language).toBe(
      { tf: 'hcl', sh: 'shell', gitignore: 'text' }[name.split('.').at(-1) ?? ''] ?? 'yaml',
    )
})

test('the file of a virtual cluster has only its version if no value has its name', () => {
  expect(written('helm', twoTeams).texts[own]).toMatch(/^#.* 0.36.1\n$/)
})
