import {
  dnsStep,
  formats,
  isObject,
  type JsonObject,
  listOf,
  loadBalancerChecks,
  type Parsed,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { editAt, valueAt } from '../../form/conditions.ts'
import type { ConfigTest, TextEntry } from '../../form/step.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { isIp, parseAddress } from './address.ts'
import { movedToPlatform } from './load-balancer.ts'
import {
  accessMethodIn,
  accessMethods,
  accessQuestion,
  addressIn,
  changeAddress,
  fixedIpPath,
  sourceRangesPath,
  stringAt,
} from './methods.ts'

const isMethod =
  (id: string): ConfigTest =>
  (_, { effective }) =>
    accessMethodIn(effective)?.id === id

/** The address goes into the certificate, the kubeconfig and the route. */
export const addressText: TextEntry = {
  path: ({ view }) => accessMethodIn(view.effective)?.host ?? 'exportKubeConfig.server',
  example: 'api.example.com',
  when: (_, { effective }) => accessMethodIn(effective) !== undefined,
  read: ({ view }) => addressIn(view.effective),
  parse: (text, { view }) => parseAddress(text, accessMethodIn(view.effective)?.host !== undefined),
  write: ({ view }, address) => changeAddress(view, address),
}

function isNetwork(text: string): boolean {
  const [host = '', bits, ...rest] = text.split('/')
  const most = host.includes(':') ? 128 : 32
  return (
    isIp(host) &&
    rest.length === 0 &&
    (bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= most))
  )
}

/** Reads address ranges and single addresses, separated by anything usual. */
export function parseNetworks(text: string): Parsed<string> {
  const networks = text.split(/[\s,;]+/).filter((one) => one !== '')
  const wrong = networks.find((one) => !isNetwork(one))
  if (wrong !== undefined)
    return { ok: false, reason: t`${wrong} is not an address range such as 10.0.0.0/8.` }
  const whole = networks.map((one) => (one.includes('/') ? one : `${one}/${one.includes(':') ? 128 : 32}`))
  return { ok: true, value: whole.join(', ') }
}

/** The networks that may use the load balancer, with commas; empty for everyone. */
export const networksText: TextEntry = {
  path: () => sourceRangesPath,
  example: '10.0.0.0/8',
  when: isMethod('load-balancer'),
  read: ({ view }) =>
    listOf(valueAt(view.effective, sourceRangesPath))
      .filter((one) => typeof one === 'string')
      .join(', '),
  parse: parseNetworks,
  write: (_, networks) => [editAt(sourceRangesPath, networks === '' ? undefined : networks.split(', '))],
}

/** AWS rejects or ignores a fixed address. One that is set stays visible, so that it can be removed. */
export const offersFixedIp: ConfigTest = (config, view) =>
  isMethod('load-balancer')(config, view) &&
  (config.cluster.platform !== 'eks' || stringAt(view.effective, fixedIpPath) !== '')

export const fixedIpText: TextEntry = {
  path: () => fixedIpPath,
  example: '192.0.2.10',
  when: offersFixedIp,
  read: ({ view }) => stringAt(view.effective, fixedIpPath),
  parse: (text) =>
    text.trim() === '' || isIp(text.trim())
      ? { ok: true, value: text.trim() }
      : { ok: false, reason: t`This must be an IP address, such as 192.0.2.10.` },
  write: (_, ip) => [editAt(fixedIpPath, ip || undefined)],
}

const parents = 'controlPlane.tlsRoute.parentRefs'

function parentsIn(values: JsonObject) {
  const [first, ...others] = listOf(valueAt(values, parents))
  return { first: isObject(first) ? first : {}, others }
}

/** Reads a Gateway as kubectl names it: `infra/public`, or `public` in the namespace of the virtual cluster. */
export function parseGateway(text: string): Parsed<string> {
  const parts = text
    .trim()
    .replace(/^gateway\//i, '')
    .split('/')
  const [name = '', namespace] = parts.toReversed()
  if (text.trim() === '') return { ok: true, value: '' }
  if (parts.length > 2) return { ok: false, reason: t`Enter its namespace and name, such as infra/public.` }
  const wrong = [
    formats['dns-subdomain'](name),
    namespace === undefined ? null : formats['dns-label'](namespace),
  ].find((one) => one?.ok === false)
  return wrong ?? { ok: true, value: parts.join('/') }
}

/** The first Gateway of the TLSRoute as `namespace/name`. Its other settings and further Gateways are kept. */
export const gatewayText: TextEntry = {
  path: () => parents,
  example: 'infra/public',
  when: isMethod('gateway'),
  read: ({ view }) => {
    const { namespace, name } = parentsIn(view.effective).first
    return [namespace, name]
      .filter((part): part is string => typeof part === 'string' && part !== '')
      .join('/')
  },
  parse: parseGateway,
  write: ({ view }, gateway) => {
    const { first, others } = parentsIn(view.effective)
    const { name: _, namespace: __, ...rest } = first
    const [name = '', namespace] = gateway.split('/').toReversed()
    const list = [...(name ? [{ name, ...(namespace && { namespace }), ...rest }] : []), ...others]
    return [editAt(parents, list.length > 0 ? list : undefined)]
  },
}

export const apiAccess: SetUp = {
  question: accessQuestion,
  texts: [addressText, networksText, fixedIpText, gatewayText],
  settings: accessMethods.flatMap(({ sign, others = [] }) => [sign[0], ...others]),
  move: movedToPlatform,
  host: loadBalancerChecks,
  install: dnsStep,
}
