import {
  findChartSetting,
  isSameJson,
  type Json,
  type JsonObject,
  isEnabledWithExampleHostname,
  asList,
  type DerivedView,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { type Address, extractAddress, isIp, formatAddress, formatServerUrl } from './address.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import { buildClearSchemeEdits } from './load-balancer.ts'
import type { QuestionEntry } from '../../form/step.ts'
import type { Edit } from '../../../core/config.ts'

// The ways to reach the API from outside the host cluster: load balancer, Ingress, Gateway or node port. The
// user enters the address once, and it is written to the route, the certificate and the kubeconfig.

const serviceTypePath = 'controlPlane.service.spec.type'
const nodePortPath = 'controlPlane.service.httpsNodePort'
const certificateNamesPath = 'controlPlane.proxy.extraSANs'
const serverPath = 'exportKubeConfig.server'
export const sourceRangesPath = 'controlPlane.service.spec.loadBalancerSourceRanges'
const kubeletPortPath = 'controlPlane.service.kubeletNodePort'
export const fixedIpPath = 'controlPlane.service.spec.loadBalancerIP'
const allocateNodePortsPath = 'controlPlane.service.spec.allocateLoadBalancerNodePorts'

/** A way to reach the API from outside the host cluster. */
export interface AccessMethod {
  readonly id: string
  readonly title: () => string
  readonly help: () => string
  /** The method is in use if the setting at this dotted path has this value. */
  readonly enabledBy: readonly [path: string, value: string | boolean]
  /** Dotted path of the address, if it has a setting of its own. */
  readonly hostPath?: string
  /** Help text for the address field. */
  readonly addressHelp: () => string
  /** Set if the chart adds the address to the certificate by itself. */
  readonly isHostInCertificate?: true
  /** Other settings that only this access method uses, by dotted path. */
  readonly otherPaths?: readonly string[]
}

export const accessMethods: readonly AccessMethod[] = [
  {
    id: 'load-balancer',
    title: () => t`Load balancer`,
    help: () => t`Gets its own address`,
    enabledBy: [serviceTypePath, 'LoadBalancer'],
    addressHelp: () => t`Enter a DNS name for the load balancer, or leave it empty.`,
    otherPaths: [sourceRangesPath, allocateNodePortsPath, fixedIpPath, nodePortPath],
  },
  {
    id: 'ingress',
    title: () => t`Ingress`,
    help: () => t`Shares the address of your Ingress controller`,
    enabledBy: ['controlPlane.ingress.enabled', true],
    hostPath: 'controlPlane.ingress.host',
    addressHelp: () => t`The DNS name that points to your Ingress controller, without https://`,
    isHostInCertificate: true,
    otherPaths: ['controlPlane.ingress'],
  },
  {
    id: 'gateway',
    title: () => t`Gateway`,
    help: () => t`Shares the address of a Gateway`,
    enabledBy: ['controlPlane.tlsRoute.enabled', true],
    hostPath: 'controlPlane.tlsRoute.host',
    addressHelp: () => t`The DNS name that points to your Gateway, without https://`,
    otherPaths: ['controlPlane.tlsRoute.parentRefs', 'controlPlane.tlsRoute'],
  },
  {
    id: 'node-port',
    title: () => t`Node port`,
    help: () => t`Opens a port on every node`,
    enabledBy: [serviceTypePath, 'NodePort'],
    addressHelp: () => t`A node’s name or IP address. Add a port to pin it, such as node-1:31443.`,
    otherPaths: [nodePortPath, kubeletPortPath],
  },
]

/** Returns the current access method, or undefined if the API is reachable only within the host cluster. */
export const findAccessMethod = (values: JsonObject): AccessMethod | undefined =>
  accessMethods.find(({ enabledBy: [path, value] }) => getDottedValue(values, path) === value)

export const readDottedString = (values: JsonObject, path: string): string => {
  const value = getDottedValue(values, path)
  return typeof value === 'string' ? value : ''
}

/** Lists the names in `extraSANs`. The certificate has further ones, such as those of the Service. */
export const listExtraSans = (values: JsonObject): readonly Json[] =>
  asList(getDottedValue(values, certificateNamesPath))

/** Reads the address of the API from the effective values. Returns null if it is missing. */
function readAddress(values: JsonObject, method = findAccessMethod(values)): Address | null {
  const serverAddress = extractAddress(readDottedString(values, serverPath))
  // `isEnabledWithExampleHostname` checks whether the section, such as the Ingress, still has no real host.
  const methodHost =
    method?.hostPath && !isEnabledWithExampleHostname(values, method.hostPath.split('.').slice(0, -1))
      ? readDottedString(values, method.hostPath)
      : ''
  // A method without its own setting for the address falls back to the first name in `extraSANs`.
  const [firstSan] = method && !method.hostPath ? listExtraSans(values) : []
  const host = methodHost || serverAddress?.host || (typeof firstSan === 'string' ? firstSan : '')
  if (host === '') return null
  return host === serverAddress?.host ? serverAddress : { host, port: null }
}

/** Returns the address as its field shows it, or an empty text if it is missing. */
export const readAddressText = (values: JsonObject): string => formatAddress(readAddress(values))

/**
 * Returns the edits that write an address to every setting that needs it. A server or certificate name that
 * differs from the old address was set on purpose, and stays.
 */
function writeAddress(
  values: JsonObject,
  method: AccessMethod | undefined,
  oldAddress: Address | null,
  newAddress: Address | null,
) {
  const edits: Edit[] = []
  const setIfChanged = (path: string, value: Json | undefined): void => {
    if (!isSameJson(getDottedValue(values, path), value)) edits.push(buildSetOrUnsetEdit(path, value))
  }
  if (method?.hostPath) setIfChanged(method.hostPath, newAddress?.host)

  // The certificate.
  const otherNames = listExtraSans(values).filter((name) => name !== oldAddress?.host)
  const needsExtraSan =
    method && !method.isHostInCertificate && newAddress && !otherNames.includes(newAddress.host)
  const newNames = needsExtraSan ? [newAddress.host, ...otherNames] : otherNames
  if (!isSameJson(newNames, listExtraSans(values)))
    setIfChanged(certificateNamesPath, newNames.length > 0 ? newNames : undefined)

  // The kubeconfig. A node port gives a URL only if its number is known.
  const serverUrl = readDottedString(values, serverPath)
  const serverFollowsAddress = serverUrl === '' || extractAddress(serverUrl)?.host === oldAddress?.host
  const isReachable = method?.id !== 'node-port' || newAddress?.port != null
  if (serverFollowsAddress && (serverUrl !== '' || newAddress))
    setIfChanged(serverPath, method && newAddress && isReachable ? formatServerUrl(newAddress) : undefined)

  // Leave the node port alone unless the old or new address has a port: it may have been set in its own
  // field.
  if (method?.id === 'node-port' && (newAddress?.port ?? oldAddress?.port) != null)
    setIfChanged(nodePortPath, newAddress?.port ?? undefined)
  return edits
}

/** Returns the edits for a new address, which has the form that `parseAddress` returns. */
export function buildAddressEdits(
  { effective }: Pick<DerivedView, 'effective'>,
  address: string,
): readonly Edit[] {
  return writeAddress(effective, findAccessMethod(effective), readAddress(effective), extractAddress(address))
}

/**
 * Returns the edits that switch to the access method `id` and keep the address. An unknown ID, such as
 * `host`, means no external access.
 */
export function buildAccessMethodEdits(
  { effective }: Pick<DerivedView, 'effective'>,
  id: string,
): readonly Edit[] {
  const isEnabled = ({ enabledBy: [path, value] }: AccessMethod): boolean =>
    getDottedValue(effective, path) === value
  const oldMethod = findAccessMethod(effective)
  const newMethod = accessMethods.find((method) => method.id === id)
  // A values file can enable several methods at once, so all others are turned off.
  const methodsToDisable = accessMethods.filter((method) => method !== newMethod && isEnabled(method))
  if (newMethod === oldMethod && methodsToDisable.length === 0) return []

  const oldAddress = readAddress(effective, oldMethod)
  const existingAddress = newMethod && isEnabled(newMethod) ? readAddress(effective, newMethod) : null
  const host = (existingAddress ?? oldAddress)?.host ?? ''
  // An Ingress or Gateway needs a DNS name, so it cannot keep an IP address.
  const canKeepHost = newMethod && host !== '' && !(newMethod.hostPath && isIp(host))
  const pathsToRemove = methodsToDisable.flatMap(({ enabledBy: [switchPath], hostPath, otherPaths = [] }) => [
    switchPath,
    ...(hostPath === undefined ? [] : [hostPath]),
    ...otherPaths,
  ])
  return [
    ...pathsToRemove.map((path) => buildSetOrUnsetEdit(path, undefined)),
    ...(methodsToDisable.some((method) => method.id === 'load-balancer')
      ? buildClearSchemeEdits(effective)
      : []),
    ...(newMethod ? [buildSetOrUnsetEdit(...newMethod.enabledBy)] : []),
    ...writeAddress(effective, newMethod, oldAddress, canKeepHost ? { host, port: null } : null),
  ]
}

/**
 * Describes the current access method and address for the list of steps. `openValues` are those that the user
 * still has to fill in.
 */
export function describeAccess({ effective, valuesToFill }: DerivedView): string {
  const method = findAccessMethod(effective)
  if (!method) return t`Internal only`
  const paths = [method.hostPath, ...(method.otherPaths ?? [])]
  const count = valuesToFill.filter(({ path }) => paths.includes(path.join('.'))).length
  return count > 0 ? t`${method.title()}, ${count} to fill in` : readAddressText(effective) || method.title()
}

/** Asks how clients outside the host cluster reach the API. */
export const accessQuestion: QuestionEntry = {
  questionId: 'api-access',
  paths: [serviceTypePath, 'controlPlane.tlsRoute.enabled', 'controlPlane.ingress.enabled'],
  title: 'API access',
  help: 'How clients reach the API server.',
  answers: ({ catalog }) => [
    { value: 'host', title: t`Internal only` },
    ...accessMethods
      .filter(({ enabledBy: [path] }) => findChartSetting(catalog, path.split('.')) !== null)
      .map(({ id, title }) => ({ value: id, title: title() })),
  ],
  read: ({ view }) => findAccessMethod(view.effective)?.id ?? 'host',
  applyAnswer: ({ view }, value) => buildAccessMethodEdits(view, value),
}
