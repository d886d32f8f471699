import { expect, test } from 'vitest'
import { redact } from '../../core/cluster/secrets/index.ts'
import {
  applyPatch,
  decodeLink,
  defaultConfig,
  encodeLink,
  type JsonObject,
  type Config,
} from '../../core/index.ts'
import { viewOf } from '../actions/wander.fixture.ts'
import { fillSecretPlaceholdersInConfig } from './keep-secrets.ts'

const secret = 'x7Kq92LmPz4w'
const configOf = (overrides: JsonObject): Config => ({ ...defaultConfig, overrides })
const taken = (link: JsonObject, own: JsonObject): JsonObject =>
  fillSecretPlaceholdersInConfig(configOf(link), configOf(own)).overrides

test.each<(host: string) => JsonObject>([
  (host) => ({ dataSource: `mysql://u:${secret}@${host}/d` }),
  (host) => ({ host, password: secret }),
  (host) => ({ host, auth: { password: secret } }),
  (host) => ({ host, secrets: { login: { password: secret } } }),
  (host) => ({
    env: [
      { name: 'DB_HOST', value: host },
      { name: 'DB_PASSWORD', value: secret },
    ],
  }),
])('a secret returns only to its own address (%#)', (at) => {
  const own = { database: at('db.example') }
  expect(taken({ ...redact(own).values, other: 1 }, own)).toEqual({ ...own, other: 1 })
  const moved = redact({ database: at('other.example') }).values
  expect(taken(moved, own)).toEqual(moved)
})

test('a link cannot make a secret public', () => {
  const own = { a: { password: secret }, b: { copy: secret } }
  expect(taken({ b: { copy: 'REPLACE-ME' } }, own)).toEqual({ b: { copy: 'REPLACE-ME' } })
  const marked = {
    ...configOf({ a: { password: 'REPLACE-ME' }, label: 'REPLACE-ME' }),
    text: 'a:\n  password: &a REPLACE-ME\nlabel: *a\n',
    notSecret: [{ path: ['a', 'password'], value: 'REPLACE-ME' }],
  }
  const config = fillSecretPlaceholdersInConfig(marked, configOf(own))
  expect(config.overrides).toEqual({ a: { password: secret }, label: 'REPLACE-ME' })
  expect(viewOf(config).valuesYaml).not.toContain('*a')
  const { fragment } = encodeLink(config, defaultConfig, {}, { withComments: true })
  expect(JSON.stringify(decodeLink(fragment, defaultConfig))).not.toContain(secret)
})

test.each<JsonObject>([
  { password: secret },
  { auth: { password: secret } },
  { env: [{ name: 'DB_PASSWORD', value: secret }] },
])('a change outside its address does not keep a secret back: %j', (database) => {
  const own = { app: { database, replicas: 1 } }
  const changed = { app: { database, replicas: 2 } }
  expect(taken(redact(changed).values, own)).toEqual(changed)
})

test('the address of a secret in a list is that list, not its section', () => {
  const pods = (replicas: number) => ({ pods: { env: [{ name: 'DB_PASSWORD', value: secret }], replicas } })
  expect(taken(redact(pods(2)).values, pods(1))).toEqual(pods(2))
})

test('the running release gets its own secrets back, if the reader has it too', () => {
  const [values, wanted] = [{ a: { password: secret } }, { a: { password: 'Yk8tiger3z' } }]
  const running = (previous: JsonObject, overrides: JsonObject) =>
    applyPatch(configOf(overrides), { cluster: { previous: { chart: '0.35', values: previous } } })
  const link = running(redact(values).values, redact(wanted).values)
  expect(fillSecretPlaceholdersInConfig(link, running(values, wanted))).toEqual(running(values, wanted))
  expect(fillSecretPlaceholdersInConfig(link, configOf(wanted))).toEqual(
    running(redact(values).values, wanted),
  )
  expect(fillSecretPlaceholdersInConfig(configOf({}), running(values, wanted)).cluster.previous).toBeNull()
})
