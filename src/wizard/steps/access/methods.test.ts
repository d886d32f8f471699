import { expect, test } from 'vitest'
import {
  applyPatch,
  computeEffectiveValues,
  defaultConfig,
  type JsonObject,
  loadCatalog,
  readValues,
} from '../../../core/index.ts'
import { inputOf } from '../../actions/wander.fixture.ts'
import { findAccessMethod } from './methods.ts'
import { validateAddressText } from './address.ts'
import { gatewayInput, parseGateway, parseSourceRanges } from './set-up.ts'
import { buildAddressEdits, readAddressText } from './address-settings.ts'
import { buildAccessMethodEdits } from './access-question.ts'

const catalog = await loadCatalog(defaultConfig.chart)

interface Step {
  readonly method?: string
  readonly address?: string
}

const valuesIn = (text: string): JsonObject => {
  const read = readValues(text)
  if (!read.ok) throw new Error(read.message)
  return read.values
}

const effective = (overrides: JsonObject): JsonObject =>
  computeEffectiveValues(catalog?.defaults ?? {}, overrides)

/** The overrides after some answers. */
function answered(text: string, ...steps: readonly Step[]): JsonObject {
  return steps.reduce((overrides, { method, address }) => {
    const view = { effectiveValues: effective(overrides) }
    const edits =
      method === undefined ? buildAddressEdits(view, address ?? '') : buildAccessMethodEdits(view, method)
    return applyPatch({ ...defaultConfig, overrides }, { edits }).overrides
  }, valuesIn(text))
}

const host = 'vc1.acme.eu'
const server = `exportKubeConfig: {server: https://${host}}`
const names = `proxy: {extraSANs: [${host}]}`

test.each<readonly [method: string, without: string, withAddress: string]>([
  [
    'load-balancer',
    'controlPlane: {service: {spec: {type: LoadBalancer}}}',
    `{controlPlane: {service: {spec: {type: LoadBalancer}}, ${names}}, ${server}}`,
  ],
  [
    'ingress',
    'controlPlane: {ingress: {enabled: true}}',
    `{controlPlane: {ingress: {enabled: true, host: ${host}}}, ${server}}`,
  ],
  [
    'gateway',
    'controlPlane: {tlsRoute: {enabled: true}}',
    `{controlPlane: {tlsRoute: {enabled: true, host: ${host}}, ${names}}, ${server}}`,
  ],
  [
    'node-port',
    'controlPlane: {service: {spec: {type: NodePort}}}',
    `controlPlane: {service: {spec: {type: NodePort}}, ${names}}`,
  ],
])('%s writes the address wherever it is needed, and nothing invented', (method, without, withAddress) => {
  expect(answered('', { method })).toEqual(valuesIn(without))
  expect(answered('', { method }, { address: host })).toEqual(valuesIn(withAddress))
  expect(answered('', { method }, { address: host }, { address: '' })).toEqual(valuesIn(without))
  for (const from of ['load-balancer', 'ingress', 'gateway', 'node-port'])
    expect(answered('', { method: from }, { address: host }, { method })).toEqual(valuesIn(withAddress))
  expect(answered('', { method }, { address: host }, { method: 'host' })).toEqual({})
})

test('a fixed node port is also the port of the kubeconfig', () =>
  expect(answered('', { method: 'node-port' }, { address: '10.0.0.7:31443' })).toEqual(
    valuesIn(
      '{controlPlane: {service: {httpsNodePort: 31443, spec: {type: NodePort}}, proxy: {extraSANs: [10.0.0.7]}}, exportKubeConfig: {server: "https://10.0.0.7:31443"}}',
    ),
  ))

test('settings that were made on purpose are kept', () => {
  const text =
    '{controlPlane: {ingress: {enabled: true, host: a.corp, labels: {a: b}}, proxy: {extraSANs: [b.corp]}}, exportKubeConfig: {server: https://b.corp}}'
  expect(readAddressText(effective(valuesIn(text)))).toBe('a.corp')
  expect(answered(text, { address: host })).toEqual(valuesIn(text.replace('a.corp', host)))
  expect(answered(text, { method: 'host' })).toMatchObject({ exportKubeConfig: { server: 'https://b.corp' } })
})

test('an IP address is not carried over to an access method that needs a name', () =>
  expect(answered('', { method: 'node-port' }, { address: '10.0.0.7' }, { method: 'ingress' })).toEqual(
    valuesIn('controlPlane: {ingress: {enabled: true}}'),
  ))

test.each([
  ['https://VC1.acme.eu/', 'vc1.acme.eu'],
  [' vc1.acme.eu:443 ', 'vc1.acme.eu'],
  ['https://vc1.acme.eu:8443/api?x=1', 'vc1.acme.eu:8443'],
  ['vc1.acme.eu.', 'vc1.acme.eu'],
  ['[2001:DB8::7]:6443', '[2001:db8::7]:6443'],
  ['2001:db8::7', '2001:db8::7'],
  ['', ''],
])('reads the address %j', (text, value) =>
  expect(validateAddressText(text, { requiresDnsName: false })).toEqual({ ok: true, value }),
)

test.each(['two words', 'a_b.corp', 'a..corp', 'a.corp:99999', 'ftp://a.corp', '-a.corp'])(
  'rejects the address %j',
  (text) => expect(validateAddressText(text, { requiresDnsName: false }).ok).toBe(false),
)

test('an Ingress needs a name', () =>
  expect(validateAddressText('10.0.0.7', { requiresDnsName: true }).ok).toBe(false))

test('a Gateway keeps its other settings', () => {
  const text =
    'controlPlane: {tlsRoute: {enabled: true, parentRefs: [{name: a, sectionName: tls}, {name: b}]}}'
  const values = effective(valuesIn(text))
  expect([gatewayInput.read(given(values)), findAccessMethod(values)?.id]).toEqual(['a', 'gateway'])
  const { overrides } = applyPatch(defaultConfig, { edits: gatewayInput.write(given(values), 'infra/c') })
  expect(gatewayInput.read(given(overrides))).toBe('infra/c')
  expect(JSON.stringify(overrides)).toContain('"sectionName":"tls"},{"name":"b"}')
  expect(parseGateway(' gateway/a ')).toEqual({ ok: true, value: 'a' })
  expect(['a/b/c', 'A/b', 'a b'].map((item) => parseGateway(item).ok)).toEqual([false, false, false])
})

test.each([
  ['10.0.0.0/8, 192.168.1.7;2001:db8::/32', '10.0.0.0/8, 192.168.1.7/32, 2001:db8::/32'],
  ['', ''],
  ['10.0.0.0/33', null],
  ['office', null],
])('reads the networks %j', (text, value) => {
  const read = parseSourceRanges(text)
  expect(read.ok ? read.value : null).toBe(value)
})

function given(overrides: JsonObject) {
  return inputOf({ ...defaultConfig, overrides })
}
