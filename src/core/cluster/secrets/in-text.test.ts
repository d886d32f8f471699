import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { redactTextAndCopies, listSecrets, redact, redactText } from './redact.ts'

const marked = parse(readFileSync(new URL('marked-texts.yaml', import.meta.url), 'utf8'))

test.each(Object.entries<readonly string[]>(marked))(
  'replaces exactly the marked secrets: %s',
  (_, texts) => {
    for (const text of texts)
      expect.soft(redactText(text.replaceAll(/[«»]/g, ''))).toBe(text.replaceAll(/«[^»]*»/g, 'REPLACE-ME'))
  },
)

test('a secret of the values is also replaced where nothing marks it, unless it may be a name', () => {
  const values = {
    password: 'Abcd1234',
    token: 'cluster-1.ab',
    pw: 'Abc1234',
    pass: 'postgres',
    apiKey: 'Abcd1234-b',
    psk: 'short',
  }
  const copies = Object.values(values).join(' ')
  expect(redact({ ...values, copies }).values['copies']).toBe(
    'REPLACE-ME cluster-1.ab Abc1234 postgres REPLACE-ME short',
  )
  expect(redactTextAndCopies(`${copies} postgrey`, [values])).toBe(`${'REPLACE-ME '.repeat(5)}short postgrey`)
  expect([listSecrets(values), listSecrets('a token=b c'), listSecrets('token=REPLACE-ME')]).toEqual([
    Object.values(values),
    ['b'],
    [],
  ])
})

test('each omission has its reason, and a number is a secret only where it cannot be a setting', () => {
  const values = {
    maxTokens: 5,
    token: 5,
    env: [{ name: 'API_KEY', value: 5 }],
    args: ['--token', 'a', '--token=a', 'token=a', 'http://a:b@c', 'a?sig=b', '-----BEGIN PRIVATE KEY-----'],
    stringData: { a: 5 },
  }
  expect(
    redact(values)
      .redactedSecrets.map(({ reason }) => reason)
      .join(', '),
  ).toBe(
    'name says secret, environment variable, flag, flag, name says secret, password in an address, token, private key, data of a Secret',
  )
})

test.each([
  ['password: "!abc" # ours', 'password: "REPLACE-ME" # ours'],
  ['a: [\ntoken: {path: a}\ntoken: {path: a, b: c}', 'a: [\ntoken: {path: a}\ntoken: REPLACE-ME'],
  ['a: [\ntoken: { path: run/token }', 'a: [\ntoken: { path: run/token }'],
  ['password: !abc', 'password: REPLACE-ME'],
  ['password: *abc', 'password: REPLACE-ME'],
  ['password: &a abc', 'password: &a REPLACE-ME'],
  ['password: abc # was Tr0ub4dor', 'password: REPLACE-ME # was REPLACE-ME'],
  ['{"password": 1234, "a": 1}', '{"password": "REPLACE-ME", "a": 1}'],
  ['{"token": 1a, "secret": a1}', '{"token": "REPLACE-ME", "secret": "REPLACE-ME"}'],
  ['password: {{ .Values.a | default "abc" }}', 'password: {{ .Values.a | default "REPLACE-ME" }}'],
  ['# password: abc\n  enabled: true\n', '# password: REPLACE-ME\n  enabled: true\n'],
  ['a: [\nenv:\n- value: abc\n  name: DB_PASS\n', 'a: [\nenv:\n- value: REPLACE-ME\n  name: DB_PASS\n'],
  ['password: "abc', 'password: REPLACE-ME'],
  [
    '@@ -1 +1 @@\n - name: DB_PASS\n-  value: a\n+  value: b\n',
    '@@ -1 +1 @@\n - name: DB_PASS\n-  value: REPLACE-ME\n+  value: REPLACE-ME\n',
  ],
  ['token "k7x2pq.0123456789abcdef" is invalid', 'token "REPLACE-ME" is invalid'],
  ['"my password": Tr0ub4dor', '"my password": "REPLACE-ME"'],
  ['.dockerconfigjson: e30=', '.dockerconfigjson: REPLACE-ME'],
  ['credentials: {user: Admin01, db: Tr0ub4dor}', 'credentials: {user: Admin01, db: REPLACE-ME}'],
  ['secretGenerator:\n- literals: [a=b]', 'secretGenerator:\n- literals: [REPLACE-ME]'],
  ['# was admin:abc@db:5432/k before', '# was admin:REPLACE-ME@db:5432/k before'],
  ['join --certificate-key 0a1b2c', 'join --certificate-key REPLACE-ME'],
  ['oci://bob:abc@registry/a@sha256:12', 'oci://bob:REPLACE-ME@registry/a@sha256:12'],
  ['token: "a # token: b" # c\nd: e', 'token: "REPLACE-ME" # c\nd: e'],
  ['mysql -u root -pabc db', 'mysql -u root -pREPLACE-ME db'],
  ['[db]\npassword = abc\nuser = u\n', '[db]\npassword = REPLACE-ME\nuser = u\n'],
])('replaces only the secret of %j', (text, shown) => expect(redactText(text)).toBe(shown))

test.each([
  'vault.hashicorp.com/agent-inject-secret-db: database/creds/app',
  '--legacy-service-account-token-clean-up-period=8760h0m0s',
  'clientSecret: $oidc.clientSecret',
  'tls.key: server.key',
  'auth-realm: Basic authentication-required',
  'existingSecretPasswordKey: redis-password',
  'Error: secret "vc-config-1" not found',
  'failed to get token: context deadline exceeded',
  '# token: the name of a key in the Secret',
  'kubectl create secret generic db --from-literal=password="$PASSWORD"',
  'image: oci://registry.example:5000/a@sha256:0123456789abcdef',
  'repo: ssh://git@git.example.com:22/a.git',
  'bypass: all\ndatasource: Prometheus',
])('keeps %j', (text) => expect(redactText(text)).toBe(text))

test.each([
  ['postgres://admin@pg1:a/b@c#d?e@db:5432/k', 'postgres://admin@pg1:REPLACE-ME@db:5432/k'],
  ["host=db password='a b' user=u", "host=db password='REPLACE-ME' user=u"],
  ['postgres://db/k?password=a&b&sslmode=require', 'postgres://db/k?password=REPLACE-ME&sslmode=require'],
  ['postgres://admin:abc', 'REPLACE-ME'],
  ['postgres://admin:1234', 'REPLACE-ME'],
  ['postgres://admin:ab@c', 'REPLACE-ME'],
  ['postgres://${USER}:${PASSWORD}@${HOST}:5432/k', 'postgres://${USER}:${PASSWORD}@${HOST}:5432/k'],
  ['https://a:2379,https://b:2379', 'https://a:2379,https://b:2379'],
])('the data source %j becomes %j', (dataSource, shown) =>
  expect(redact({ dataSource }).values).toEqual({ dataSource: shown }),
)

test('a guess spreads to no other setting, and no secret spreads to a name', () => {
  const kept = { team: 'payments01', namespace: 'billing02' }
  const values = { ...kept, url: 'postgres://db/shop?tenant=payments01', password: 'billing02' }
  expect(redact(values).redactedSecrets.map(({ path }) => path)).toEqual([['url'], ['password']])
  expect(listSecrets(values)).toEqual(['?tenant=payments01', 'billing02'])
})

test('a secret that broke the text hides no other secret', () => {
  expect(redactText('password: "a"b\nargs: [--token, c]')).toBe(
    'password: REPLACE-ME\nargs: [--token, REPLACE-ME]',
  )
})

test('the secrets of a diff are listed without its signs', () => {
  expect(listSecrets('@@ -1 +1 @@\n-- name: TOKEN\n-  value: abc')).toEqual(['abc'])
})

test.each(['$ git diff\n', '$ git diff\r\n', 'at @@ -1 +1 @@ env\n'])(
  'a diff below %j is not also read with its signs',
  (line) => {
    expect(listSecrets(`${line}+token=abc\n`)).toEqual(['abc'])
  },
)

test('a bootstrap token is found without a name, also with digits in its ID', () => {
  expect(listSecrets('joined with 07401b.f395accd246ae52d')).toEqual(['07401b.f395accd246ae52d'])
})

test('a secret in an anchored text is listed once', () => {
  expect(listSecrets('a: &x token=abc\nb: *x\n')).toEqual(['abc'])
})
