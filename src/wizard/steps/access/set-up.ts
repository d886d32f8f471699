import {
  buildDnsRecordSteps,
  parsersByFormat,
  isObject,
  type JsonArray,
  type JsonObject,
  asList,
  listLoadBalancerChecks,
  type Parsed,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { ConfigCondition, MultiSettingTextInput } from '../../form/step.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { isIp, validateAddressText } from './address.ts'
import { moveLoadBalancerToPlatform } from './load-balancer.ts'
import { accessQuestion } from './access-question.ts'
import { buildAddressEdits, readAddressText } from './address-settings.ts'
import { accessMethods, findAccessMethod, fixedIpPath, sourceRangesPath } from './methods.ts'

// The text inputs that go with the question "API access": the address, the source ranges, a fixed IP address
// and the Gateway. `apiAccessSetUp` bundles them with the question as one feature. Each input has a `parse`
// function that checks and tidies the typed text, which its `write` function then receives.

interface GatewayReference {
  readonly name: string
  /** Undefined stands for the namespace of the virtual cluster. */
  readonly namespace: string | undefined
}

const parentRefsPath = 'controlPlane.tlsRoute.parentRefs'
const ipv4Bits = 32
const ipv6Bits = 128

/** Matches the number after the slash in a range, such as the 8 in `10.0.0.0/8`. */
const prefixLengthPattern = /^\d{1,3}$/

const whenAccessMethodIs =
  (methodId: string): ConfigCondition =>
  (_, { effectiveValues }) =>
    findAccessMethod(effectiveValues)?.id === methodId

const usesLoadBalancer = whenAccessMethodIs('load-balancer')

/** The address of the API. It is written to the certificate, the kubeconfig and the route. */
export const addressInput: MultiSettingTextInput = {
  path: ({ view }) => findAccessMethod(view.effectiveValues)?.hostnamePath ?? 'exportKubeConfig.server',
  example: 'api.example.com',
  when: (_, { effectiveValues }) => findAccessMethod(effectiveValues) !== undefined,
  read: ({ view }) => readAddressText(view.effectiveValues),
  parse: (text, { view }) => {
    // An access method with a setting for the hostname, such as an Ingress, does not accept an IP address.
    const requiresDnsName = findAccessMethod(view.effectiveValues)?.hostnamePath !== undefined
    return validateAddressText(text, { requiresDnsName })
  },
  write: ({ view }, address) => buildAddressEdits(view, address),
}

/** The address ranges that may use the load balancer, separated by commas. An empty text allows everyone. */
export const sourceRangesInput: MultiSettingTextInput = {
  path: () => sourceRangesPath,
  example: '10.0.0.0/8',
  when: usesLoadBalancer,
  read: ({ view }) =>
    asList(getDottedValue(view.effectiveValues, sourceRangesPath))
      .filter((range) => typeof range === 'string')
      .join(', '),
  parse: parseSourceRanges,
  write: (_, rangesText) => {
    const ranges = rangesText === '' ? undefined : rangesText.split(', ')
    return [buildSetOrUnsetEdit(sourceRangesPath, ranges)]
  },
}

/**
 * AWS rejects or ignores a fixed IP address. So on EKS, the field is shown only while it has a value, which
 * the user can then remove.
 */
export const shouldOfferFixedIp: ConfigCondition = (config, view) => {
  if (!usesLoadBalancer(config, view)) return false
  return config.cluster.platform !== 'eks' || readFixedIp(view.effectiveValues) !== ''
}

export const fixedIpInput: MultiSettingTextInput = {
  path: () => fixedIpPath,
  example: '192.0.2.10',
  when: shouldOfferFixedIp,
  read: ({ view }) => readFixedIp(view.effectiveValues),
  parse: parseFixedIp,
  write: (_, ip) => [buildSetOrUnsetEdit(fixedIpPath, ip || undefined)],
}

/**
 * The first Gateway of the TLSRoute as `namespace/name`. Its other settings and further Gateways are kept.
 */
export const gatewayInput: MultiSettingTextInput = {
  path: () => parentRefsPath,
  example: 'infra/public',
  when: whenAccessMethodIs('gateway'),
  read: ({ view }) => {
    const { namespace, name } = readParentRefs(view.effectiveValues).firstRef
    return [namespace, name]
      .filter((part): part is string => typeof part === 'string' && part !== '')
      .join('/')
  },
  parse: parseGateway,
  write: ({ view }, gatewayText) => {
    const { firstRef, otherRefs } = readParentRefs(view.effectiveValues)
    const gateway = splitGatewayText(gatewayText)
    const newRefs = gateway.name === '' ? otherRefs : [withGateway(firstRef, gateway), ...otherRefs]
    return [buildSetOrUnsetEdit(parentRefsPath, newRefs.length > 0 ? newRefs : undefined)]
  },
}

export const apiAccessSetUp: SetUp = {
  question: accessQuestion,
  textInputs: [addressInput, sourceRangesInput, fixedIpInput, gatewayInput],
  ownedPaths: accessMethods.flatMap(({ enabledBy, relatedPaths = [] }) => [enabledBy.path, ...relatedPaths]),
  adaptToPlatform: moveLoadBalancerToPlatform,
  listHostChecks: listLoadBalancerChecks,
  listPostInstallSteps: buildDnsRecordSteps,
}

/**
 * Parses address ranges and single addresses, separated by spaces, commas or semicolons:
 * `10.0.0.0/8; 192.0.2.1` gives `10.0.0.0/8, 192.0.2.1/32`.
 */
export function parseSourceRanges(text: string): Parsed<string> {
  const entries = text.split(/[\s,;]+/).filter((entry) => entry !== '')
  const invalidEntry = entries.find((entry) => !isRangeOrIp(entry))
  if (invalidEntry !== undefined) {
    return { ok: false, reason: t`${invalidEntry} is not an address range such as 10.0.0.0/8.` }
  }
  const ranges = entries.map((entry) =>
    entry.includes('/') ? entry : `${entry}/${getMaxPrefixLength(entry)}`,
  )
  return { ok: true, value: ranges.join(', ') }
}

function isRangeOrIp(text: string): boolean {
  const [ip = '', prefixLength, ...extraParts] = text.split('/')
  if (!isIp(ip) || extraParts.length > 0) return false
  if (prefixLength === undefined) return true
  return prefixLengthPattern.test(prefixLength) && Number(prefixLength) <= getMaxPrefixLength(ip)
}

function getMaxPrefixLength(ip: string): number {
  return ip.includes(':') ? ipv6Bits : ipv4Bits
}

function readFixedIp(values: JsonObject): string {
  const ip = getDottedValue(values, fixedIpPath)
  return typeof ip === 'string' ? ip : ''
}

function parseFixedIp(text: string): Parsed<string> {
  const ip = text.trim()
  if (ip === '' || isIp(ip)) return { ok: true, value: ip }
  return { ok: false, reason: t`This must be an IP address, such as 192.0.2.10.` }
}

/**
 * Parses a Gateway as kubectl names it: `infra/public`, or `public` in the namespace of the virtual cluster.
 * A leading `gateway/` is dropped.
 */
export function parseGateway(text: string): Parsed<string> {
  if (text.trim() === '') return { ok: true, value: '' }
  const gatewayText = text.trim().replace(/^gateway\//i, '')
  const hasSeveralSlashes = gatewayText.split('/').length > 2
  if (hasSeveralSlashes) return { ok: false, reason: t`Enter its namespace and name, such as infra/public.` }

  const { name, namespace } = splitGatewayText(gatewayText)
  const parsedName = parsersByFormat['dns-subdomain'](name)
  if (!parsedName.ok) return parsedName
  if (namespace !== undefined) {
    const parsedNamespace = parsersByFormat['dns-label'](namespace)
    if (!parsedNamespace.ok) return parsedNamespace
  }
  return { ok: true, value: gatewayText }
}

function splitGatewayText(gatewayText: string): GatewayReference {
  // The text is `namespace/name` or only `name`.
  const parts = gatewayText.split('/')
  return { name: parts.at(-1) ?? '', namespace: parts.at(-2) }
}

/** Reads the references to the Gateways that the TLSRoute attaches to. */
function readParentRefs(values: JsonObject): {
  readonly firstRef: JsonObject
  readonly otherRefs: JsonArray
} {
  const [firstRef, ...otherRefs] = asList(getDottedValue(values, parentRefsPath))
  return { firstRef: isObject(firstRef) ? firstRef : {}, otherRefs }
}

/** Points a reference at another Gateway. Its other properties, such as `sectionName`, stay. */
function withGateway(parentRef: JsonObject, { name, namespace }: GatewayReference): JsonObject {
  const otherEntries = Object.entries(parentRef).filter(([key]) => key !== 'name' && key !== 'namespace')
  const otherProperties = Object.fromEntries(otherEntries)
  return namespace ? { name, namespace, ...otherProperties } : { name, ...otherProperties }
}
