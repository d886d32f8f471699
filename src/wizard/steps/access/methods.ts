import {
  describe,
  type Edit,
  equals,
  type Json,
  type JsonObject,
  lacksHost,
  listOf,
  type View,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { type Address, typedHost, isIp, joinAddress, serverOf } from './address.ts'
import { editAt, valueAt } from '../../form/conditions.ts'
import { clearScheme } from './load-balancer.ts'
import type { QuestionEntry } from '../../form/step.ts'

const serviceType = 'controlPlane.service.spec.type'
const nodePort = 'controlPlane.service.httpsNodePort'
const certificateNames = 'controlPlane.proxy.extraSANs'
const server = 'exportKubeConfig.server'
export const sourceRangesPath = 'controlPlane.service.spec.loadBalancerSourceRanges'
const kubeletPort = 'controlPlane.service.kubeletNodePort'
export const fixedIpPath = 'controlPlane.service.spec.loadBalancerIP'
const loadBalancerPorts = 'controlPlane.service.spec.allocateLoadBalancerNodePorts'

/** A way to reach the API from outside the host cluster. */
export interface AccessMethod {
  readonly id: string
  readonly title: () => string
  readonly help: () => string
  /** The method is in use if the setting at this dotted path has this value. */
  readonly sign: readonly [path: string, value: string | boolean]
  /** Dotted path of the address, if it has a setting of its own. */
  readonly host?: string
  /** Help text for the address field. */
  readonly addressHelp: () => string
  /** The chart adds the address to the certificate. */
  readonly isCertified?: true
  /** Other settings that only this access method uses, by dotted path. */
  readonly others?: readonly string[]
}

export const accessMethods: readonly AccessMethod[] = [
  {
    id: 'load-balancer',
    title: () => t`Load balancer`,
    help: () => t`Gets its own address`,
    sign: [serviceType, 'LoadBalancer'],
    addressHelp: () => t`Enter a DNS name for the load balancer, or leave it empty.`,
    others: [sourceRangesPath, loadBalancerPorts, fixedIpPath, nodePort],
  },
  {
    id: 'ingress',
    title: () => t`Ingress`,
    help: () => t`Shares the address of your Ingress controller`,
    sign: ['controlPlane.ingress.enabled', true],
    host: 'controlPlane.ingress.host',
    addressHelp: () => t`The DNS name that points to your Ingress controller, without https://`,
    isCertified: true,
    others: ['controlPlane.ingress'],
  },
  {
    id: 'gateway',
    title: () => t`Gateway`,
    help: () => t`Shares the address of a Gateway`,
    sign: ['controlPlane.tlsRoute.enabled', true],
    host: 'controlPlane.tlsRoute.host',
    addressHelp: () => t`The DNS name that points to your Gateway, without https://`,
    others: ['controlPlane.tlsRoute.parentRefs', 'controlPlane.tlsRoute'],
  },
  {
    id: 'node-port',
    title: () => t`Node port`,
    help: () => t`Opens a port on every node`,
    sign: [serviceType, 'NodePort'],
    addressHelp: () => t`A node’s name or IP address. Add a port to pin it, such as node-1:31443.`,
    others: [nodePort, kubeletPort],
  },
]

/** The current access method; undefined if the API is reachable only within the host cluster. */
export const accessMethodIn = (values: JsonObject): AccessMethod | undefined =>
  accessMethods.find(({ sign: [path, value] }) => valueAt(values, path) === value)

export const stringAt = (values: JsonObject, path: string): string => {
  const value = valueAt(values, path)
  return typeof value === 'string' ? value : ''
}

/** The names in `extraSANs`. The certificate has further ones, such as those of the Service. */
export const certificateNamesIn = (values: JsonObject): readonly Json[] =>
  listOf(valueAt(values, certificateNames))

/** The address of the API in the effective values; null if it is missing. */
function addressAt(values: JsonObject, method = accessMethodIn(values)): Address | null {
  const exported = typedHost(stringAt(values, server))
  const own =
    method?.host && !lacksHost(values, method.host.split('.').slice(0, -1))
      ? stringAt(values, method.host)
      : ''
  // A method without a `host` setting falls back to the first name in `extraSANs`.
  const [name] = method && !method.host ? certificateNamesIn(values) : []
  const host = own || exported?.host || (typeof name === 'string' ? name : '')
  if (host === '') return null
  return host === exported?.host ? exported : { host, port: null }
}

/** The address as its field shows it; empty if it is missing. */
export const addressIn = (values: JsonObject): string => joinAddress(addressAt(values))

/**
 * Writes an address to every setting that needs it. A server or certificate name that differs from the old address was set on purpose, and
 * stays.
 */
function writeAddress(
  values: JsonObject,
  method: AccessMethod | undefined,
  old: Address | null,
  next: Address | null,
) {
  const edits: Edit[] = []
  const set = (path: string, value: Json | undefined): void => {
    if (!equals(valueAt(values, path), value)) edits.push(editAt(path, value))
  }
  if (method?.host) set(method.host, next?.host)
  const names = certificateNamesIn(values).filter((name) => name !== old?.host)
  const isNamed = method && !method.isCertified && next && !names.includes(next.host)
  const all = isNamed ? [next.host, ...names] : names
  if (!equals(all, certificateNamesIn(values))) set(certificateNames, all.length > 0 ? all : undefined)
  const exported = stringAt(values, server)
  const isOurs = exported === '' || typedHost(exported)?.host === old?.host
  const isReachable = method?.sign[1] !== 'NodePort' || next?.port != null
  if (isOurs && (exported !== '' || next))
    set(server, method && next && isReachable ? serverOf(next) : undefined)
  // Leave the node port alone unless the old or new address has a port: it may have been set in its own field.
  if (method?.sign[1] === 'NodePort' && (next?.port ?? old?.port) != null)
    set(nodePort, next?.port ?? undefined)
  return edits
}

/** Edits for another address, as `parseAddress` returns it. */
export function changeAddress({ effective }: Pick<View, 'effective'>, address: string): readonly Edit[] {
  return writeAddress(effective, accessMethodIn(effective), addressAt(effective), typedHost(address))
}

/** The edits that switch to the access method `id` and keep the address. An unknown ID, such as `host`, means no external access. */
export function changeAccessMethod({ effective }: Pick<View, 'effective'>, id: string): readonly Edit[] {
  const before = accessMethodIn(effective)
  const next = accessMethods.find((method) => method.id === id)
  // A values file can enable several methods at once, so all others are turned off.
  const left = accessMethods.filter((one) => one !== next && valueAt(effective, one.sign[0]) === one.sign[1])
  if (next === before && left.length === 0) return []
  const old = addressAt(effective, before)
  const isOn = next !== undefined && valueAt(effective, next.sign[0]) === next.sign[1]
  const { host = '' } = (isOn ? addressAt(effective, next) : null) ?? old ?? {}
  const fits = next && host !== '' && !(next.host && isIp(host))
  return [
    ...left
      .flatMap(({ sign, host: own = [], others = [] }) => [sign[0], own, others].flat())
      .map((path) => editAt(path, undefined)),
    ...(left.some((one) => one.id === 'load-balancer') ? clearScheme(effective) : []),
    ...(next ? [editAt(...next.sign)] : []),
    ...writeAddress(effective, next, old, fits ? { host, port: null } : null),
  ]
}

/** The current access method and address, for the step list. */
export function accessText({ effective, openValues }: View): string {
  const method = accessMethodIn(effective)
  if (!method) return t`Internal only`
  const paths = [method.host, ...(method.others ?? [])]
  const count = openValues.filter(({ path }) => paths.includes(path.join('.'))).length
  return count > 0 ? t`${method.title()}, ${count} to fill in` : addressIn(effective) || method.title()
}

/** How clients outside the host cluster reach the API. */
export const accessQuestion: QuestionEntry = {
  choice: 'api-access',
  paths: [serviceType, 'controlPlane.tlsRoute.enabled', 'controlPlane.ingress.enabled'],
  title: 'API access',
  help: 'How clients reach the API server.',
  answers: ({ catalog }) => [
    { value: 'host', title: t`Internal only` },
    ...accessMethods
      .filter(({ sign: [path] }) => describe(catalog, path.split('.')) !== null)
      .map(({ id, title }) => ({ value: id, title: title() })),
  ],
  read: ({ view }) => accessMethodIn(view.effective)?.id ?? 'host',
  write: ({ view }, value) => changeAccessMethod(view, value),
}
