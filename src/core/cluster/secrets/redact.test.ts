import * as fc from 'fast-check'
import { describe, expect, it, test } from 'vitest'
import { type Config, defaultConfig } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { secretPlaceholderRule } from '../../checks/rules/values/unfilled-values.ts'
import { setAtPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { decodeLink, encodeLink, redact, secretPlaceholder } from '../../exchange/share/index.ts'
import { redactConfig, redactText, createSecretsAtPathLookup } from './redact.ts'
import { anySecretTree } from './secret-tree.arbitrary.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

const at = (values: JsonObject): string[] => redact(values).redactedSecrets.map(({ path }) => path.join('.'))

const key = '-----BEGIN RSA PRIVATE KEY-----\nMII\n-----END RSA PRIVATE KEY-----'

const variable = (name: string, value: string): JsonObject => ({ env: [{ name, value }] })

describe('secrets are found', () => {
  test.each<[string, JsonObject, string]>([
    ['PostgreSQL address', { dataSource: 'postgres://u:p4ss@db:5432/vc' }, 'dataSource'],
    ['password with odd characters', { dataSource: 'postgres://u:p@4/ss@db:5432/vc' }, 'dataSource'],
    ['MySQL address', { dataSource: 'mysql://u:p4ss@tcp(db:3306)/vc' }, 'dataSource'],
    ['MySQL without scheme', { dataSource: 'u:p4ss@tcp(db:3306)/vc' }, 'dataSource'],
    ['libpq words', { dataSource: 'host=db user=u password=p4ss dbname=vc' }, 'dataSource'],
    ['password as a parameter', { dataSource: 'postgres://db/vc?user=u&password=p4ss' }, 'dataSource'],
    ['etcd address with password', { endpoint: 'https://root:p4ss@etcd:2379' }, 'endpoint'],
    ['proxy with password', variable('HTTPS_PROXY', 'http://u:p4ss@proxy:3128'), 'env.0.value'],
    ['key that says password', { basic: { password: 'x' } }, 'basic.password'],
    ['password of digits', { chart: { password: 1234 } }, 'chart.password'],
    ['k3s token', { controlPlane: { distro: { k3s: { token: '12345' } } } }, 'controlPlane.distro.k3s.token'],
    ['token', { platform: { token: 'abc' } }, 'platform.token'],
    ['password with a dollar', { password: '$ecret' }, 'password'],
    ['second secret of a text', { d: 'postgres://u:REPLACE-ME@h/d?password=x' }, 'd'],
    ['access key', { accessKey: 'AKIA1' }, 'accessKey'],
    ['secret key of S3', { secretKey: 'wJalrXUtnFEMI7MDENG' }, 'secretKey'],
    ['account key', { accountKey: 'Zm9vYmFy' }, 'accountKey'],
    ['licence key', { licenseKey: 'v1-abc' }, 'licenseKey'],
    ['client secret', { oidc: { clientSecret: 'abc' } }, 'oidc.clientSecret'],
    ['registry login', { auth: { 'ghcr.io': { auth: 'dTpwNHNz', username: 'u' } } }, 'auth.ghcr.io.auth'],
    ['identity token', { auth: { 'ghcr.io': { identityToken: 'abc' } } }, 'auth.ghcr.io.identityToken'],
    ['list of tokens', { apiTokens: ['abc'] }, 'apiTokens.0'],
    ['value below the name', { adminPassword: { value: 'x' } }, 'adminPassword.value'],
    ['private key', { tls: key }, 'tls'],
    ['environment variable', variable('DB_PASSWORD', 'x'), 'env.0.value'],
    ['AWS variable', variable('AWS_SECRET_ACCESS_KEY', 'x'), 'env.0.value'],
    ['MySQL variable', variable('MYSQL_PWD', 'x'), 'env.0.value'],
    ['variables as a map', { env: { K3S_TOKEN: 'x' } }, 'env.K3S_TOKEN'],
    ['flag', { extraArgs: ['--auth-token=abc'] }, 'extraArgs.0'],
    ['flag and value apart', { args: ['--token', 'abc', '--v', '2'] }, 'args.1'],
    ['flag with an address', { extraArgs: ['--datastore-endpoint=mysql://u:p@tcp(h)/d'] }, 'extraArgs.0'],
    ['command line', { preJoinCommands: ['docker login -u u -p p4ss ghcr.io'] }, 'preJoinCommands.0'],
    ['assignment in a command', { preJoinCommands: ['export API_TOKEN=abc; run'] }, 'preJoinCommands.0'],
    ['header', { c: ['curl -H "Authorization: Bearer abcdefghijklmnop" x'] }, 'c.0'],
    ['curl with user', { c: ['curl -u me:p4ss https://x'] }, 'c.0'],
    ['token of GitHub', { note: `see ghp_${'a'.repeat(36)}` }, 'note'],
    ['JSON web token', { x: 'eyJhbGciOiJIUzI1.eyJzdWIiOiIxMjM0.c2lnbmF0dXJl' }, 'x'],
    ['docker configuration', { x: '{"auths":{"r":{"auth":"dTpwNHNz"}}}' }, 'x'],
    ['Secret as an object', { o: { kind: 'Secret', stringData: { a: 'x' } } }, 'o.stringData.a'],
    ['Secret in manifests', { manifests: 'kind: Secret\ndata:\n  a: eA==\n' }, 'manifests'],
    ['Secret in a list', { manifests: 'items:\n- kind: Secret\n  data:\n    a: eA==\n' }, 'manifests'],
    ['values of another chart', { helm: [{ values: 'db:\n  password: x\n  size: 1\n' }] }, 'helm.0.values'],
    ['kubeconfig', { kubeConfig: 'users:\n- user:\n    client-key-data: TUlJ\n' }, 'kubeConfig'],
    ['variable in manifests', { manifests: 'env:\n- name: DB_PASSWORD\n  value: x\n' }, 'manifests'],
    ['key in manifests', { manifests: `a: |\n  ${key.replaceAll('\n', '\n  ')}\n` }, 'manifests'],
  ])('%s', (_, values, path) => expect(at(values)).toEqual([path]))
})

describe('other values are kept', () => {
  test.each<[string, JsonObject]>([
    ['name of a secret', { secret: { name: 'kubeconfig', namespace: 'a' } }],
    ['secretName', { apiKey: { secretName: 'vc-key' } }],
    ['sync switch', { sync: { toHost: { secrets: { enabled: true } } } }],
    [
      'synced names',
      { secrets: { mappings: { byName: { 'a/my-secret': 'b/my-secret', './token': 'c/d' } } } },
    ],
    ['certificate file', { keyFile: '/etc/tls/tls.key' }],
    ['flag that names a file', { extraArgs: ['--token-auth-file=/etc/tokens.csv'] }],
    ['flag and file apart', { args: ['--token', '/etc/token'] }],
    ['flag that is a switch', { extraArgs: ['--enable-bootstrap-token-auth=true', '--token-ttl=24h'] }],
    ['flag with a number', { extraArgs: ['--concurrent-serviceaccount-token-syncs=5'] }],
    ['address without password', { endpoint: 'https://etcd.example:2379' }],
    ['addresses without password', { endpoint: 'https://etcd-0:2379,https://etcd-1:2379' }],
    ['address with a user', { dataSource: 'postgres://u@db:5432/vc?sslmode=verify-full' }],
    ['e-mail address', { contact: 'someone@example.com' }],
    ['e-mail in a sentence', { contact: 'owner: someone@example.com' }],
    ['image with port', { image: 'registry.example:5000/vcluster:0.36.1' }],
    ['image with digest', { image: 'registry.example:5000/a@sha256:0123456789abcdef' }],
    [
      'variable from a secret',
      { env: [{ name: 'DB_PASSWORD', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }] },
    ],
    ['reference to a Secret', { dataSource: '${Secret db, key dsn}', password: '${Secret db, key pw}' }],
    ['variable that names a file', variable('TOKEN_FILE', '/run/token')],
    ['variable of a variable', variable('DB_PASSWORD', '$(PASSWORD_FROM_SECRET)')],
    ['variable of a shell', { preJoinCommands: ['login --token $TOKEN', 'export TOKEN=$(cat /t)'] }],
    ['template', { manifests: 'password: {{ .Values.password }}\nname: a\n' }],
    ['ingress annotation', { annotations: { 'nginx.ingress.kubernetes.io/auth-secret': 'ns/basic-auth' } }],
    ['label', { labels: { token: 'service' } }],
    ['name of the key in a secret', { data: [{ secretKey: 'password', remoteRef: { key: 'db' } }] }],
    ['pull secrets', { imagePullSecrets: [{ name: 'regcred' }], existingSecret: 'db' }],
    ['public certificate', { caCert: '-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----' }],
    ['config map', { manifests: 'kind: ConfigMap\ndata:\n  a: x\n' }],
    ['rule for secrets', { extraRules: [{ resources: ['secrets', 'tokenreviews'], verbs: ['get'] }] }],
    ['projected token', { serviceAccountToken: { path: 'token', expirationSeconds: 3600 } }],
    ['taint', { tolerations: [{ key: 'node.example/token', operator: 'Exists' }] }],
    ['expression', { patches: [{ expression: "value == 'token' ? context : value" }] }],
    ['working folder', variable('PWD', '/home')],
    ['empty password', { password: '' }],
    ['switch', { token: 'true' }],
  ])('%s', (_, values) => expect(redact(values)).toEqual({ values, redactedSecrets: [] }))
})

describe('only the secret part of a text is removed', () => {
  test.each<[string, string, string]>([
    ['address', 'postgres://u:p4ss@db:5432/vc', 'postgres://u:REPLACE-ME@db:5432/vc'],
    ['flag', '--a=b --auth-token=abc --c=d', '--a=b --auth-token=REPLACE-ME --c=d'],
    [
      'two addresses',
      'http://u:p@a:1,http://v:q@b:2 end',
      'http://u:REPLACE-ME@a:1,http://v:REPLACE-ME@b:2 end',
    ],
    [
      'manifests',
      'kind: ConfigMap\ndata:\n  a: x\n---\nkind: Secret\nmetadata:\n  name: s\nstringData:\n  a: |\n    x\n    y\n  b: z\ntype: Opaque\n',
      'kind: ConfigMap\ndata:\n  a: x\n---\nkind: Secret\nmetadata:\n  name: s\nstringData:\n  a: REPLACE-ME\n  b: REPLACE-ME\ntype: Opaque\n',
    ],
    ['flow map', 'db: {user: u, password: p4ss}', 'db: {user: u, password: REPLACE-ME}'],
  ])('%s', (_, text, shown) => expect(redact({ text }).values).toEqual({ text: shown }))
})

test('redacting twice changes nothing', { timeout: 60_000 }, async () => {
  await fc.assert(
    fc.property(anySecretTree, (values) => {
      const once = redact(values)
      expect(redact(once.values)).toEqual({ values: once.values, redactedSecrets: [] })
      expect(JSON.stringify(once.values)).not.toMatch(/s3cr3t/)
    }),
    { numRuns: runsOf(2000) },
  )
})

test('long texts take little time', { timeout: 60_000 }, () => {
  const pieces = [
    ['a', ' ', '@', ':', '-', 'a:', '--token ', 'x=', '{a: ', '"a":"', '://a:', '\n- a: ', '-eyJ'],
    [' login', "'a' ", '-----BEGIN PRIVATE KEY-----', '- - ', 'token: a  b', '\\"', '"a" ', 'basic  '],
  ].flat()
  const bodies = pieces.map((piece) => piece.repeat(Math.floor(100_000 / piece.length)))
  const hostile = bodies.flatMap((body) => [body, `a${body}b`, `password: ${body}\n`, `x://a:${body}`])
  expect(redact({ hostile }).redactedSecrets.length).toBeGreaterThan(0)
})

test('a rule rejects the placeholder', () =>
  expect(JSON.stringify(secretPlaceholderRule.examples.bad)).toContain(secretPlaceholder))

const secret = 'postgres://vc:hunter2!x@db.example:5432/vc'

const external = { enabled: true, dataSource: secret }

const overrides = { controlPlane: { backingStore: { database: { external } } } }

const text = `# was ${secret}
controlPlane:
  backingStore:
    database:
      external: # ours
        enabled: true
        dataSource: "${secret}"
`

const leaks = (config: Config): boolean => JSON.stringify(redactConfig(config).config).includes('hunter2')

describe('a config without its secrets', () => {
  it('has none in the values and the text, and keeps comments', () => {
    const { config, redactedSecrets } = redactConfig({ ...defaultConfig, overrides, text })
    expect(JSON.stringify(config)).not.toContain('hunter2')
    expect(config.text).toContain('external: # ours')
    const read = readValues(config.text)
    expect(read.ok && read.values).toEqual(config.overrides)
    expect(redactedSecrets.map(({ path }) => path.join('.'))).toEqual([
      'controlPlane.backingStore.database.external.dataSource',
    ])
  })

  it.each([
    ['a text that cannot be read', { invalidText: `a: [\n  password: hunter2\n` }],
    ['an address in such a text', { invalidText: `a: [\n  x: ${secret}\n` }],
    ['a comment alone', { text: `# ${secret}\na: 1\n`, overrides: { a: 1 } }],
    [
      'what is deployed',
      { cluster: { ...defaultConfig.cluster, previous: { chart: '0.30', values: overrides } } },
    ],
    [
      'the file that it is installed from',
      {
        cluster: {
          ...defaultConfig.cluster,
          previous: {
            chart: '0.30',
            values: overrides,
            file: `kind: HelmRelease\nspec:\n  url: ${secret}\n  values:\n    dataSource: "${secret}"\n    token: hunter2\n`,
          },
        },
      },
    ],
    ['the reason of a mute', { mutes: { 'a-rule': `see ${secret}` } }],
  ])('has none in %s', (_, part) => {
    expect(leaks({ ...defaultConfig, ...part })).toBe(false)
  })

  it('has no copy of a password anywhere, and keeps all else', () => {
    const holding = (password: string): Config => ({
      ...defaultConfig,
      overrides: { password, user: 'postgres' },
      text: `password: ${password}\nuser: postgres\n# try ${password}\n`,
      invalidText: `[ ${password}`,
      mutes: { rule: `try ${password}` },
      aside: [{ choice: 'store', answer: 'sqlite', plain: { password }, wanted: { password } }],
      cluster: {
        ...defaultConfig.cluster,
        previous: { chart: '0.30', values: { password }, file: `try ${password}` },
      },
    })
    expect(redactConfig(holding('postgres')).config).toEqual(holding(secretPlaceholder))
  })

  it('is unchanged if there are none', () => {
    const config = { ...defaultConfig, overrides: { a: 1 }, text: 'a: 1 # one\n' }
    expect(redactConfig(config)).toEqual({ config, redactedSecrets: [] })
  })
})

describe('a to-do comment for a connection string', () => {
  const fileWith = (words: string): string =>
    `external:\n  enabled: true\n  # dataSource: TO FILL IN${words}\n`

  test.each([
    '',
    ', the connection string of your database',
    ',\n  #   the connection string of your database',
    ', a value that the address lacks',
    ', a value from the second file',
  ])('stays as the wizard wrote it: %j', (words) => {
    expect(redactText(fileWith(words))).toBe(fileWith(words))
  })

  test.each([
    ', postgres://vc:swordfish@db/vc',
    ', swordfish',
    ', the password is swordfish',
    ', the connection string of your database swordfish',
    ',\n  #   the connection string of your database\n  #   host=db password=swordfish',
  ])('loses a secret that the user added: %j', (words) => {
    expect(redactText(fileWith(words))).not.toContain('swordfish')
  })
})

test('a mark releases one value of a text, and the others reach neither a draft nor a link', () => {
  const value =
    'kind: ConfigMap\ndata:\n  MAX_TOKENS: "4096"\n---\nkind: Secret\nstringData:\n  login: Zq7hunter2x\n'
  const path = ['experimental', 'deploy', 'host', 'manifests']
  const values = setAtPath({}, path, value)
  expect(createSecretsAtPathLookup(values)(path)).toEqual(['4096', 'Zq7hunter2x'])
  const config = { ...defaultConfig, overrides: values, notSecret: [{ path, value, part: '4096' }] }
  const draft = redactConfig(config).config
  for (const kept of [
    draft,
    redactConfig(draft).config,
    decodeLink(encodeLink(config, defaultConfig).fragment, defaultConfig, [config.chart]),
  ]) {
    expect(JSON.stringify(kept)).toContain('4096')
    expect(JSON.stringify(kept)).not.toContain('hunter2')
  }
})

test.each([
  ['GOOGLE_APPLICATION_CREDENTIALS: /etc/gcp/SA.json', false],
  ['apiKeyExistingSecret: datadog', false],
  ['tokenSigningAlgorithm: RS256', false],
  ['password_encryption: scram-sha-256', false],
  ['repo: https://acme@dev.azure.com/acme/platform/_git/charts', false],
  ['topologyKey: topology.kubernetes.io/zone', false],
  ['routing_key: orders-created-v2', false],
  ['password: /Zq7hunter2x', true],
  ['repo: https://q7x2m9k4@dev.azure.com/acme/platform/_git/charts', true],
  ['routing_key: 9f2c41d07be84a35a6c1e0d7b3f5a829', true],
  ['fernetKey: dGhpcy1pcy1hLWZlcm5ldC1rZXk=', true],
  ['erlangCookie: SWQOKODSQALRPCLNMEQG', true],
  ['outputs: |\n  Name splunk\n  Splunk_Token b6f2d8a4-1c3e-4a5b-9d7f-0e2c4a6b8d1f', true],
  ['outputs: |\n  Header X-Insert-Key b6f2d8a4-1c3e-4a5b-9d7f-0e2c4a6b8d1f', true],
])('the value decides about a name with two meanings: %j', (values, isSecret) => {
  const { redactedSecrets } = redact({
    experimental: { deploy: { vcluster: { helm: [{ values: `${values}\n` }] } } },
  })
  expect(redactedSecrets.length > 0).toBe(isSecret)
})
