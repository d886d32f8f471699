import { expect, test } from 'vitest'
import {
  decodeLink,
  defaultConfig,
  encodeLink,
  type JsonArray,
  omitPossibleSecretsForUrl,
  type Config,
} from '../../../core/index.ts'
import {
  acted,
  clicked,
  firstVisit,
  inputOf,
  typed,
  typedText,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { proxyUrlInput, proxyExemptionsInput } from './proxy.ts'

const url = 'http://proxy.example.com:3128'
const withProxyUrl = (config: Config, text: string): Config => typedText(config, proxyUrlInput, text)
const proxyOf = (config: Config) => ({
  url: proxyUrlInput.read(inputOf(config)),
  own: proxyExemptionsInput.read(inputOf(config)),
})
const behind = (config: Config): Config => withProxyUrl(config, url)
const envOf = ({ overrides }: Config) => getDottedValue(overrides, 'controlPlane.statefulSet.env')
const withEnv = (env: JsonArray): Config => ({
  ...defaultConfig,
  overrides: { controlPlane: { statefulSet: { env } } },
})

const rules = (config: Config) =>
  viewOf(config)
    .findings.filter(({ severity }) => severity !== 'info')
    .map(({ rule }) => rule)

test.each([
  'store: sqlite',
  'store: embedded-etcd',
  'store: external-etcd',
  'store: external-database',
  'preset: large',
  'preset: try-out',
  'option.offline: on',
  'chart: 0.20',
])('the proxy and "%s" fit together in either order', (click) => {
  const plain = clicked(firstVisit(), click)
  const first = clicked(behind(firstVisit()), click)
  expect(first.overrides).toEqual(behind(plain).overrides)
  expect(withProxyUrl(first, '').overrides).toEqual(plain.overrides)
  expect(rules(first)).toEqual(rules(plain))
})

test('leaves the variables of a starting point behind with it', () => {
  const large = behind(clicked(firstVisit(), 'preset: large'))
  expect(envOf(clicked(large, 'preset: ha'))).toEqual(envOf(behind(firstVisit())))
})

test('follows the name and the address of etcd, and keeps the entries of the user', () => {
  const config = typedText(behind(firstVisit()), proxyExemptionsInput, '.corp.example')
  const renamed = acted(config, { type: 'name', name: 'shop' })
  expect(JSON.stringify(envOf(renamed))).toContain('"shop-etcd,')
  const external = clicked(renamed, 'store: external-etcd')
  const named = typed(external, 'controlPlane.backingStore.etcd.external.endpoint', 'db.example:2379')
  expect(JSON.stringify(envOf(named))).toContain('"db.example,')
  expect(proxyOf(named)).toEqual({ url, own: '.corp.example' })
})

test('edits a hand-written list in place', () => {
  const others = [
    { name: 'no_proxy', value: '.corp, .svc' },
    { name: 'DEBUG', value: 'true' },
  ]
  const config = withEnv([{ name: 'https_proxy', value: 'old:3128' }, ...others])
  expect(proxyOf(config)).toEqual({ url: 'old:3128', own: '.corp' })
  expect(envOf(behind(config))).toEqual([{ name: 'https_proxy', value: url }, ...others])
})

test.each([
  'http://me:hunter2@proxy:3128',
  'socks5://me:p%40hunter2@10.0.0.1',
  'https://me:a@hunter2@proxy',
  'me:hunter2@proxy:3128',
])('keeps the password of %s out of the address and of links', (secret) => {
  const config = clicked(withProxyUrl(firstVisit(), secret), 'preset: large')
  expect(JSON.stringify(omitPossibleSecretsForUrl(config))).not.toContain('hunter2')
  const { fragment } = encodeLink(config, defaultConfig, {}, { withComments: true })
  const opened = JSON.stringify(decodeLink(fragment, defaultConfig, [config.chart]))
  expect(opened).toContain(',.svc,')
  expect(opened).not.toContain('hunter2')
})
