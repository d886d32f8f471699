import {
  type Edit,
  asList,
  type FormView,
  isEnabledWithExampleHostname,
  isSameJson,
  type Json,
  type JsonObject,
} from '../../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import { type Address, extractAddress, formatAddress, formatServerUrl } from './address.ts'
import { type AccessMethod, apiNodePortPath, findAccessMethod } from './methods.ts'

// The user enters the address of the API once, but it belongs in up to four settings: the host name of the
// Ingress or Gateway route, the extra names of the certificate (SANs), the server of the kubeconfig, and the
// node port. This file reads the address from those settings, and builds the edits that change it. An access
// method is the way in which clients reach the API, such as an Ingress or a node port.

const extraSansPath = 'controlPlane.proxy.extraSANs'
const kubeconfigServerPath = 'exportKubeConfig.server'

interface AddressChange {
  /** The effective values before the change. */
  readonly values: JsonObject
  /** The access method after the change; undefined for no access from outside. */
  readonly method: AccessMethod | undefined
  readonly oldAddress: Address | null
  readonly newAddress: Address | null
}

/** Returns the address as its field shows it, or an empty text if it is missing. */
export function readAddressText(values: JsonObject): string {
  return formatAddress(readApiAddress(values, findAccessMethod(values)))
}

/**
 * Reads the address from the effective values. The host comes from the first of these that is set: the host
 * name of the Ingress or route, the server URL of the kubeconfig, the first extra SAN. The address has a port
 * only if that URL has one, and names the same host.
 */
export function readApiAddress(values: JsonObject, method: AccessMethod | undefined): Address | null {
  const serverAddress = extractAddress(readStringOrEmpty(values, kubeconfigServerPath))
  const host = readMethodHostname(values, method) || serverAddress?.host || readFallbackSan(values, method)
  if (host === '') return null
  return host === serverAddress?.host ? serverAddress : { host, port: null }
}

/** Lists the names in `extraSANs`. The certificate has further ones, such as those of the Service. */
export function listExtraSans(values: JsonObject): readonly Json[] {
  return asList(getDottedValue(values, extraSansPath))
}

/**
 * Returns the edits for an address that the user has entered, such as `node-1:31443`. An empty text removes
 * the address.
 */
export function buildAddressEdits(
  { effectiveValues }: Pick<FormView, 'effectiveValues'>,
  addressText: string,
): readonly Edit[] {
  const method = findAccessMethod(effectiveValues)
  const oldAddress = readApiAddress(effectiveValues, method)
  return buildAddressChangeEdits({
    values: effectiveValues,
    method,
    oldAddress,
    newAddress: extractAddress(addressText),
  })
}

/**
 * Returns the edits that write an address to every setting that needs it. A server or SAN that differs from
 * the old address was set on purpose, and stays.
 */
export function buildAddressChangeEdits(change: AddressChange): readonly Edit[] {
  return [
    buildHostnameEdit(change),
    buildExtraSansEdit(change),
    buildServerEdit(change),
    buildNodePortEdit(change),
  ].filter((edit) => edit !== null)
}

function readStringOrEmpty(values: JsonObject, path: string): string {
  const value = getDottedValue(values, path)
  return typeof value === 'string' ? value : ''
}

/**
 * Returns the host name of the Ingress or route, or an empty text if there is none or it is still the chart's
 * example.
 */
function readMethodHostname(values: JsonObject, method: AccessMethod | undefined): string {
  if (!method?.hostnamePath) return ''
  const sectionPath = method.hostnamePath.split('.').slice(0, -1)
  return isEnabledWithExampleHostname(values, sectionPath)
    ? ''
    : readStringOrEmpty(values, method.hostnamePath)
}

/**
 * Returns the first extra SAN for a method that has no setting for a host name. Otherwise, returns an empty
 * text.
 */
function readFallbackSan(values: JsonObject, method: AccessMethod | undefined): string {
  if (!method || method.hostnamePath) return ''
  const [firstSan] = listExtraSans(values)
  return typeof firstSan === 'string' ? firstSan : ''
}

function buildHostnameEdit({ values, method, newAddress }: AddressChange): Edit | null {
  return method?.hostnamePath ? buildEditIfChanged(values, method.hostnamePath, newAddress?.host) : null
}

function buildExtraSansEdit({ values, method, oldAddress, newAddress }: AddressChange): Edit | null {
  const oldSans = listExtraSans(values)
  const newSans = oldSans.filter((san) => san !== oldAddress?.host)
  const needsExtraSan = method !== undefined && !method.isHostnameInCertificate && newAddress !== null
  if (needsExtraSan && !newSans.includes(newAddress.host)) newSans.unshift(newAddress.host)
  if (isSameJson(newSans, oldSans)) return null
  return buildSetOrUnsetEdit(extraSansPath, newSans.length > 0 ? newSans : undefined)
}

function buildServerEdit(change: AddressChange): Edit | null {
  const { values, oldAddress, newAddress } = change
  const oldUrl = readStringOrEmpty(values, kubeconfigServerPath)
  if (oldUrl === '' && newAddress === null) return null
  const isSetOnPurpose = oldUrl !== '' && extractAddress(oldUrl)?.host !== oldAddress?.host
  if (isSetOnPurpose) return null
  return buildEditIfChanged(values, kubeconfigServerPath, buildNewServerUrl(change))
}

/** Returns undefined if clients outside the host cluster have no known URL. */
function buildNewServerUrl({ method, newAddress }: AddressChange): string | undefined {
  if (!method || !newAddress) return undefined
  const isNodePortUnknown = method.id === 'node-port' && newAddress.port === null
  return isNodePortUnknown ? undefined : formatServerUrl(newAddress)
}

function buildNodePortEdit({ values, method, oldAddress, newAddress }: AddressChange): Edit | null {
  if (method?.id !== 'node-port') return null
  const oldPort = oldAddress?.port ?? undefined
  const newPort = newAddress?.port ?? undefined
  // If neither address has a port, the node port may have been set in its own field, and stays.
  if (oldPort === undefined && newPort === undefined) return null
  return buildEditIfChanged(values, apiNodePortPath, newPort)
}

/** The value undefined removes the setting. */
function buildEditIfChanged(values: JsonObject, path: string, value: Json | undefined): Edit | null {
  return isSameJson(getDottedValue(values, path), value) ? null : buildSetOrUnsetEdit(path, value)
}
