import { expect, test } from 'vitest'
import { redact } from '../../core/cluster/secrets/index.ts'
import { type Config, decodeLink, defaultConfig, encodeLink, type JsonObject } from '../../core/index.ts'
import { viewOf } from '../actions/wander.fixture.ts'
import { withOwnSecrets } from './keep-secrets.ts'

const secret = 'x7Kq92LmPz4w'
const configOf = (overrides: JsonObject): Config => ({ ...defaultConfig, overrides })
const taken = (link: JsonObject, own: JsonObject): JsonObject =>
  withOwnSecrets(configOf(link), configOf(own)).overrides

test.each<(host: string) => JsonObject>([
  (host) => ({ dataSource: `mysql://u:${secret}@${host}/d` }),
  (host) => ({ host, password: secret }),
  (host) => ({ host, auth: { password: secret } }),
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
  const config = withOwnSecrets(marked, configOf(own))
  expect(config.overrides).toEqual({ a: { password: secret }, label: 'REPLACE-ME' })
  expect(viewOf(config).valuesYaml).not.toContain('*a')
  const { fragment } = encodeLink(config, defaultConfig, {}, { withComments: true })
  expect(JSON.stringify(decodeLink(fragment, defaultConfig))).not.toContain(secret)
})
