import {
  buildDnsRecordSteps,
  formatValidators,
  isObject,
  type JsonObject,
  asList,
  listLoadBalancerChecks,
  type Parsed,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { ConfigCondition, MultiSettingTextInput } from '../../form/step.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { isIp, parseAddress } from './address.ts'
import { moveLoadBalancerToPlatform } from './load-balancer.ts'
import {
  findAccessMethod,
  accessMethods,
  accessQuestion,
  readAddressText,
  buildAddressEdits,
  fixedIpPath,
  sourceRangesPath,
  readDottedString,
} from './methods.ts'

// The text inputs that go with the question "API access": the address, the allowed networks, a fixed IP
// address and the Gateway. `apiAccessSetUp` bundles them with the question as one feature.

const usesAccessMethod =
  (id: string): ConfigCondition =>
  (_, { effective }) =>
    findAccessMethod(effective)?.id === id

/** The address of the API. It is written to the certificate, the kubeconfig and the route. */
export const addressInput: MultiSettingTextInput = {
  path: ({ view }) => findAccessMethod(view.effective)?.hostPath ?? 'exportKubeConfig.server',
  example: 'api.example.com',
  when: (_, { effective }) => findAccessMethod(effective) !== undefined,
  read: ({ view }) => readAddressText(view.effective),
  parse: (text, { view }) => parseAddress(text, findAccessMethod(view.effective)?.hostPath !== undefined),
  write: ({ view }, address) => buildAddressEdits(view, address),
}

const countAddressBits = (address: string): number => (address.includes(':') ? 128 : 32)

function isNetwork(text: string): boolean {
  const [host = '', prefixLength, ...extraParts] = text.split('/')
  if (!isIp(host) || extraParts.length > 0) return false
  if (prefixLength === undefined) return true
  return /^\d{1,3}$/.test(prefixLength) && Number(prefixLength) <= countAddressBits(host)
}

/**
 * Parses address ranges and single addresses, separated by spaces, commas or semicolons. A single address
 * becomes a range: `10.0.0.1/32`.
 */
export function parseNetworks(text: string): Parsed<string> {
  const networks = text.split(/[\s,;]+/).filter((network) => network !== '')
  const invalidNetwork = networks.find((network) => !isNetwork(network))
  if (invalidNetwork !== undefined)
    return { ok: false, reason: t`${invalidNetwork} is not an address range such as 10.0.0.0/8.` }
  const cidrs = networks.map((network) =>
    network.includes('/') ? network : `${network}/${countAddressBits(network)}`,
  )
  return { ok: true, value: cidrs.join(', ') }
}

/** The networks that may use the load balancer, separated by commas. An empty text allows everyone. */
export const sourceRangesInput: MultiSettingTextInput = {
  path: () => sourceRangesPath,
  example: '10.0.0.0/8',
  when: usesAccessMethod('load-balancer'),
  read: ({ view }) =>
    asList(getDottedValue(view.effective, sourceRangesPath))
      .filter((range) => typeof range === 'string')
      .join(', '),
  parse: parseNetworks,
  write: (_, networks) => [
    buildSetOrUnsetEdit(sourceRangesPath, networks === '' ? undefined : networks.split(', ')),
  ],
}

/** AWS rejects or ignores a fixed address. One that is set stays visible, so that it can be removed. */
export const offersFixedIp: ConfigCondition = (config, view) =>
  usesAccessMethod('load-balancer')(config, view) &&
  (config.cluster.platform !== 'eks' || readDottedString(view.effective, fixedIpPath) !== '')

export const fixedIpInput: MultiSettingTextInput = {
  path: () => fixedIpPath,
  example: '192.0.2.10',
  when: offersFixedIp,
  read: ({ view }) => readDottedString(view.effective, fixedIpPath),
  parse: (text) =>
    text.trim() === '' || isIp(text.trim())
      ? { ok: true, value: text.trim() }
      : { ok: false, reason: t`This must be an IP address, such as 192.0.2.10.` },
  write: (_, ip) => [buildSetOrUnsetEdit(fixedIpPath, ip || undefined)],
}

const parentRefsPath = 'controlPlane.tlsRoute.parentRefs'

function readParentRefs(values: JsonObject) {
  const [firstRef, ...otherRefs] = asList(getDottedValue(values, parentRefsPath))
  return { first: isObject(firstRef) ? firstRef : {}, others: otherRefs }
}

/**
 * Parses a Gateway as kubectl names it: `infra/public`, or `public` in the namespace of the virtual cluster.
 */
export function parseGateway(text: string): Parsed<string> {
  const parts = text
    .trim()
    .replace(/^gateway\//i, '')
    .split('/')
  const [name = '', namespace] = parts.toReversed()
  if (text.trim() === '') return { ok: true, value: '' }
  if (parts.length > 2) return { ok: false, reason: t`Enter its namespace and name, such as infra/public.` }
  const failure = [
    formatValidators['dns-subdomain'](name),
    namespace === undefined ? null : formatValidators['dns-label'](namespace),
  ].find((result) => result?.ok === false)
  return failure ?? { ok: true, value: parts.join('/') }
}

/**
 * The first Gateway of the TLSRoute as `namespace/name`. Its other settings and further Gateways are kept.
 */
export const gatewayInput: MultiSettingTextInput = {
  path: () => parentRefsPath,
  example: 'infra/public',
  when: usesAccessMethod('gateway'),
  read: ({ view }) => {
    const { namespace, name } = readParentRefs(view.effective).first
    return [namespace, name]
      .filter((part): part is string => typeof part === 'string' && part !== '')
      .join('/')
  },
  parse: parseGateway,
  write: ({ view }, gateway) => {
    const { first: firstRef, others: otherRefs } = readParentRefs(view.effective)
    const { name: _, namespace: __, ...otherProperties } = firstRef
    const [name = '', namespace] = gateway.split('/').toReversed()
    const newRefs = [
      ...(name ? [{ name, ...(namespace && { namespace }), ...otherProperties }] : []),
      ...otherRefs,
    ]
    return [buildSetOrUnsetEdit(parentRefsPath, newRefs.length > 0 ? newRefs : undefined)]
  },
}

export const apiAccessSetUp: SetUp = {
  question: accessQuestion,
  textInputs: [addressInput, sourceRangesInput, fixedIpInput, gatewayInput],
  ownedPaths: accessMethods.flatMap(({ enabledBy: [switchPath], otherPaths = [] }) => [
    switchPath,
    ...otherPaths,
  ]),
  adaptToPlatform: moveLoadBalancerToPlatform,
  listHostChecks: listLoadBalancerChecks,
  listPostInstallSteps: buildDnsRecordSteps,
}
