import { expect, test } from 'vitest'
import { hasIncompleteRunningValues } from '../../core/cluster/changes/index.ts'
import {
  applyPatch,
  type Config,
  decodeLink,
  defaultConfig,
  encodeLink,
  readValues,
} from '../../core/index.ts'
import { clicked, controlsOf, firstVisit, viewOf } from '../actions/wander.fixture.ts'
import { fillSecretPlaceholdersInConfig, listUnrestoredPaths } from './keep-secrets.ts'

const share = (config: Config, withUnknownText = false) =>
  encodeLink(
    { ...config, text: viewOf(config).valuesYaml },
    defaultConfig,
    {},
    { withComments: true, withUnknownText },
  )

function send(config: Config, withUnknownText = false) {
  const link = decodeLink(share(config, withUnknownText).fragment, defaultConfig)
  if (!link.ok) throw new Error(link.message)
  return link
}

function openFile(text: string): Config {
  const parsed = readValues(text)
  return { ...defaultConfig, text, overrides: parsed.ok ? parsed.values : {} }
}

const writeFile = (id: string, host = 'db.example') => `controlPlane:
  statefulSet:
    # Ask Ana before you change this
    env:
      - { name: HOST, value: ${host} }
      - { name: TENANT, value: ${id} }
      - { name: DB_PASSWORD, value: tangerine }
`
const mine = { ...openFile(writeFile('Zk3vQ9xT7mWb')), mutes: { 'etcd-replicas-even': 'next week' } }

test('a link that comes back with a change and a comment restores text, comments and reasons', () => {
  const { config, heldBackParts } = send(mine)
  expect(JSON.stringify(config)).not.toMatch(/Zk3v|Ana|week|tangerine/)
  expect([heldBackParts, config.mutes]).toEqual([['comments', 'reasons'], { 'etcd-replicas-even': '' }])

  const addition = '# From Bo\ntelemetry:\n  enabled: false\n'
  const answer = send({ ...openFile(viewOf(config).valuesYaml + addition), mutes: config.mutes }, true).config
  const restored = fillSecretPlaceholdersInConfig(answer, mine)
  expect([viewOf(restored).valuesYaml, restored.mutes]).toEqual([mine.text + addition, mine.mutes])
  expect(listUnrestoredPaths(answer, mine)).toEqual([])
})

test('unknown text does not return to another host, and the sender is told', () => {
  const moved = send(openFile(writeFile('Zk3vQ9xT7mWb', 'other.example'))).config
  expect(JSON.stringify(fillSecretPlaceholdersInConfig(moved, mine).overrides)).not.toContain('Zk3v')
  expect(listUnrestoredPaths(moved, mine)).toHaveLength(2)
})

test('beside an added variable, unknown text returns to its own place, and a password does not', () => {
  const add = (text: string) => text.replace('env:\n', 'env:\n      - { name: TZ, value: UTC }\n')
  const answer = send(openFile(add(viewOf(send(mine).config).valuesYaml))).config
  expect(fillSecretPlaceholdersInConfig(answer, mine).overrides).toEqual(
    openFile(add(mine.text).replace('tangerine', 'REPLACE-ME')).overrides,
  )
  expect(listUnrestoredPaths(answer, mine)?.map((path) => path.at(-2))).toEqual(['2'])
})

test('unknown text returns beside an added key, but not to one of two equal placeholders', () => {
  const write = (args: string, more = '') =>
    openFile(
      `plugins: {a: {args: [${args}]}}\ncontrolPlane: {service: {annotations: {id: Zk3vQ9xT7mWb${more}}}}\n`,
    )
  const answer = send(write('Hq4Wn8ZrT2mK, Bv7Lp2XcR9dS', ', team: oak')).config
  expect(fillSecretPlaceholdersInConfig(answer, write('Bv7Lp2XcR9dS')).overrides).toEqual(
    write('REPLACE-ME, REPLACE-ME', ', team: oak').overrides,
  )
})

test('a hidden change has an unknown effect, until the link is back with its sender', () => {
  const running = (text: string): Config =>
    applyPatch(mine, { cluster: { previous: { chart: mine.chart, values: openFile(text).overrides } } })
  expect(hasIncompleteRunningValues(send(running(mine.text)).config)).toBe(false)
  expect(hasIncompleteRunningValues(send(running(mine.text.replace('tangerine', 'plum')), true).config)).toBe(
    true,
  )
  const changed = running(writeFile('Hq4Wn8ZrT2mK'))
  expect(hasIncompleteRunningValues(send(changed, true).config)).toBe(false)
  const { config } = send(changed)
  expect(hasIncompleteRunningValues(config)).toBe(true)
  expect(hasIncompleteRunningValues(fillSecretPlaceholdersInConfig(config, changed))).toBe(false)
})

test.each([
  'a: Zk3vQ9xT7mWb\na: b\n',
  'a: b\n---\n# Zk3vQ9xT7mWb\n',
  '# a: TO FILL IN, Zk3vQ9xT7mWb\nb: c\n',
])('text outside the values stays out of a link: %j', (text) =>
  expect(JSON.stringify(send(openFile(text)))).not.toContain('Zk3v'),
)

test('whatever one click writes is in the link with its file, without the tick', () => {
  const start = clicked(firstVisit(), 'platform: eks')
  const clicks = controlsOf(start).flatMap(({ name, answers }) => answers.map((id) => `${name}: ${id}`))
  const incomplete = clicks.filter((click) => {
    const config = clicked(start, click)
    const { optionalTexts, hasComments } = share(config)
    return optionalTexts.length > 0 || hasComments !== share(config, true).hasComments
  })
  expect(incomplete).toEqual([])
}, 180_000)
