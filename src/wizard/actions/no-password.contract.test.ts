import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { stringify } from 'yaml'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { redactText } from '../../core/cluster/secrets/redact.ts'
import { redact, redactConfig } from '../../core/exchange/share/index.ts'
import {
  decodeLink,
  defaultConfig,
  encodeAddressBarFragment,
  encodeLink,
  type Json,
  type JsonObject,
} from '../../core/index.ts'
import { runsOf } from '../../testing/test-depth.setup.ts'
import { fleetOutput } from './fleet.fixture.ts'

/** Every part of a password has it, so that no part may remain. */
const mark = /zq7|20241/i

const password = fc
  .tuple(
    fc.constantFrom('zq7', 'Zq7xK9vT', '20241'),
    fc.array(
      fc.tuple(
        fc.constantFrom(...'#/?,;:@&=%+!$\\"\'`()[]{}<>|*. '.split(''), ' #', ': '),
        fc.constantFrom('zq7', 'Zq7', '20241'),
      ),
      { maxLength: 3 },
    ),
  )
  .map((parts) => parts.flat(2).join(''))

/** RAW is the password as it is; the others are escaped as their format demands. */
const escapes: Record<string, (text: string) => string> = {
  RAW: (text) => text,
  TOKEN: (text) => text.replaceAll(':', ''),
  PERCENT: encodeURIComponent,
  LIBPQ: (text) => `'${text.replaceAll(/['\\]/g, String.raw`\$&`)}'`,
  ODBC: (text) => `{${text.replaceAll('}', '}}')}}`,
  ADO: (text) => `"${text.replaceAll('"', '""')}"`,
}

const forms = `
  postgres://app:RAW@db:5432/shop?sslmode=require
  postgresql://app:PERCENT@db1:5432,db2:5432/shop
  postgres://app@server:RAW@[fe80::1]:5432/shop
  postgres://app:RAW@/shop?host=/run/postgresql
  postgres://db/shop?user=app&password=RAW&sslmode=require
  jdbc:postgresql://db:5432/shop?sslpassword=PERCENT
  host=db password=LIBPQ dbname=shop
  password = LIBPQ host = db
  host=db user=app password=RAW
  db:5432:shop:app:RAW
  mysql://app:RAW@tcp(db:3306)/shop
  app:RAW@tcp(db:3306)/shop?tls=true
  app:RAW@(db:3306)/shop
  app:RAW@/shop
  app:RAW@unix(/run/mysql.sock)/shop
  app:RAW@cloudsql(project:region:db)/shop
  jdbc:mysql://db/shop?password2=PERCENT
  jdbc:mysql://(host=db,user=app,password=PERCENT)/shop
  Server=db;Uid=app;Pwd=RAW;
  Pwd=RAW;Server=db
  Driver={PostgreSQL Unicode};Server=db;PWD=ODBC;Port=5432
  Data Source=db; User ID=app; Password=ADO
  jdbc:sqlserver://db:1433;password=ODBC;encrypt=true
  nats://TOKEN@nats:4222
  nats://app:RAW@nats:4222?bucket=kine
  sqlite:///data/state.db?_auth&_auth_user=app&_auth_pass=PERCENT
  https://root:RAW@etcd-0:2379,https://root:RAW@etcd-1:2379
  http://first.last:RAW@proxy.example.com:3128
  http://CORP\\bob:RAW@proxy:3128/
  socks5h://:RAW@10.0.0.1:1080
  https://PERCENT@git.example.com/shop.git
  bob:RAW@proxy:3128`
  .trim()
  .split(/\n */)

const inManifest = (data: Json): JsonObject => ({
  'experimental.deploy.vcluster.manifests': stringify({ kind: 'ConfigMap', data }),
})
const asFlags = (...flags: string[]): JsonObject => ({ 'controlPlane.distro.k8s.apiServer.extraArgs': flags })
const asVariable = (name: string, value: string): JsonObject => ({
  'controlPlane.statefulSet.env': [{ name, value }],
})

const places: readonly ((text: string) => JsonObject)[] = [
  (text) => ({ 'controlPlane.backingStore.database.external.dataSource': text }),
  (text) => ({ 'controlPlane.statefulSet.annotations': { backend: text } }),
  (text) => asVariable('BACKEND', text),
  (text) => asFlags(`--backend=${text}`),
  (text) => asFlags('--backend', text),
  (text) => inManifest({ backend: text }),
  (text) => inManifest({ 'app.json': JSON.stringify({ backend: text }) }),
  (text) => inManifest({ 'app.env': `LEVEL=1\nBACKEND=${text}\n` }),
  (text) => inManifest({ 'run.sh': `cd /app\nconnect ${JSON.stringify(text)} --wait\n` }),
]

const logins: readonly ((text: string) => JsonObject)[] = [
  (text) => asFlags(`--password=${text}`),
  (text) => asFlags(`--user=root:${text}`),
  (text) => asFlags('--user', `root:${text}`),
  (text) => asVariable('ETCDCTL_USER', `root:${text}`),
  (text) => asVariable('MYSQL_PWD', text),
]

const planters = [
  ...logins,
  ...forms.flatMap((form) =>
    places.map(
      (place) => (text: string) =>
        place(form.replaceAll(/RAW|TOKEN|PERCENT|LIBPQ|ODBC|ADO/g, (name) => escapes[name]?.(text) ?? '')),
    ),
  ),
]

test('no part of a password remains in the values, in any form or place', { timeout: 120_000 }, async () => {
  const property = fc.property(password, (text) => {
    const shown = planters.map((plant) => JSON.stringify(redact(nestedValues(plant(text))).values))
    expect(shown.filter((item) => mark.test(item))).toEqual([])
  })
  await fc.assert(property, { numRuns: runsOf(100) })
})

test('nor in a link, an address, a draft, a report or a folder', { timeout: 120_000 }, async () => {
  const property = fc.property(password, fc.constantFrom(...planters), (secret, plant) => {
    const overrides = nestedValues(plant(secret))
    const text = stringify(overrides)
    const config = { ...defaultConfig, overrides, text }
    const draft = redactConfig(config).config
    const links = [
      encodeLink(config, defaultConfig, {}, { withComments: true }).fragment,
      encodeAddressBarFragment(config, defaultConfig) ?? '',
    ]
    const opened = links.map((link) => decodeLink(link, defaultConfig))
    const folder = fleetOutput(draft, 'helm', { kind: 'several', names: ['blue'], repository: '' })
    expect(opened).toMatchObject([{ ok: true }, { ok: true }])
    expect(JSON.stringify([redactText(text), draft, opened, folder])).not.toMatch(mark)
  })
  await fc.assert(property, { numRuns: runsOf(200) })
})
