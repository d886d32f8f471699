import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { isValidNamespaceName, isValidObjectName } from './grammars.ts'
import {
  isSectionEnabled,
  readScalarAtDottedPath,
  convertScalarToText,
  readTextEntries,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import {
  noMappingsMessage,
  notAllowedValueMessage,
  usedTwiceMessage,
  oneSidedWildcardMessage,
  invalidFormatMessage,
} from './wording.ts'

// Repeats the checks of `sync.fromHost.gateways` that the vCluster control plane runs at startup. Each
// rejection is a value that would make it exit.

/**
 * Says under which name a Gateway of the host cluster (the host side) appears in the virtual cluster (the
 * tenant side). Both sides have the form `namespace/name` or `namespace/*`.
 */
interface Mapping {
  readonly hostSide: string
  readonly tenantSide: string
}

/** One side of a mapping, after parsing. */
interface GatewayReference {
  readonly namespace: string
  readonly isWildcard: boolean
}

/**
 * The valid mappings of whole namespaces, such as `team/*: apps/*`. For each namespace, only the first
 * mapping counts.
 */
interface WildcardMappings {
  readonly byHostNamespace: ReadonlyMap<string, Mapping>
  readonly byTenantNamespace: ReadonlyMap<string, Mapping>
}

const gatewaysPath = splitDottedPath('sync.fromHost.gateways')
const mappingsPath = [...gatewaysPath, 'mappings', 'byName']
const allowedRoutesPath = [...gatewaysPath, 'allowedRoutes']
const firstMinorWithGatewaySync = 35

/** Namespaces of the virtual cluster that cannot contain synced Gateways. */
const reservedNamespaces = ['kube-system', 'kube-public', 'kube-node-lease']
/** Matches the `*.` of `*.example.com`. */
const hostnameWildcardPattern = /^\*\./

/** Checks the mappings and the allowed routes. */
export function checkSyncedGateways(input: StartupInput): readonly StartupRejection[] {
  if (!isGatewaySyncEnabled(input)) return []
  const mappings = readMappings(input.values)
  if (mappings.length === 0)
    return [{ path: mappingsPath, message: noMappingsMessage(), sectionToDisable: gatewaysPath }]
  return [...checkMappings(mappings), ...checkAllowedRoutes(input.values, mappings)]
}

/**
 * Rejects the mappings to the namespace of the release. Unlike the other checks, this one is made only by the
 * vCluster CLI.
 */
export function checkGatewaysInOwnNamespace(input: StartupInput): readonly StartupRejection[] {
  const { namespace } = input.release
  if (!isGatewaySyncEnabled(input) || namespace === '') return []
  return readMappings(input.values)
    .filter(({ tenantSide }) => parseReference(tenantSide)?.namespace === namespace)
    .map(({ hostSide }) => ({
      path: [...mappingsPath, hostSide],
      message: describeReservedNamespace(namespace),
    }))
}

function isGatewaySyncEnabled({ values, chartMinor }: StartupInput): boolean {
  return chartMinor >= firstMinorWithGatewaySync && isSectionEnabled(values, 'sync.fromHost.gateways')
}

function readMappings(values: Json): readonly Mapping[] {
  return readTextEntries(values, mappingsPath).map(([hostSide, tenantSide]) => ({ hostSide, tenantSide }))
}

/** Parses `team/edge` or `team/*`. Returns null for any other form, and for invalid names. */
function parseReference(text: string): GatewayReference | null {
  const [namespace = '', name = '', ...rest] = text.split('/')
  const isValid =
    rest.length === 0 && isValidNamespaceName(namespace) && (name === '*' || isValidObjectName(name))
  return isValid ? { namespace, isWildcard: name === '*' } : null
}

/**
 * Rejects each mapping at most once: if it is invalid, repeats a tenant side, or is covered by a wildcard.
 */
function* checkMappings(mappings: readonly Mapping[]): Generator<StartupRejection> {
  const repeatedIndexes = findDuplicateIndexes(mappings, ({ tenantSide }) => tenantSide)
  const wildcardMappings = indexWildcardMappings(mappings)
  for (const [index, mapping] of mappings.entries()) {
    const duplicateMessage = repeatedIndexes.has(index) ? usedTwiceMessage(mapping.tenantSide) : null
    const message =
      describeInvalidMapping(mapping) ??
      duplicateMessage ??
      describeWildcardOverlap(mapping, wildcardMappings)
    if (message !== null) yield { path: [...mappingsPath, mapping.hostSide], message }
  }
}

/** Says what is wrong with a mapping in itself, or returns null if it is valid. */
function describeInvalidMapping({ hostSide, tenantSide }: Mapping): string | null {
  const expectedFormats = 'NAMESPACE/NAME, NAMESPACE/*'
  const hostReference = parseReference(hostSide)
  if (!hostReference) return invalidFormatMessage(hostSide, expectedFormats)
  const tenantReference = parseReference(tenantSide)
  if (!tenantReference) return invalidFormatMessage(tenantSide, expectedFormats)
  if (reservedNamespaces.includes(tenantReference.namespace))
    return describeReservedNamespace(tenantReference.namespace)
  return hostReference.isWildcard === tenantReference.isWildcard ? null : oneSidedWildcardMessage()
}

function describeReservedNamespace(namespace: string): string {
  return t`The namespace ${namespace} is reserved: use another one.`
}

function indexWildcardMappings(mappings: readonly Mapping[]): WildcardMappings {
  const byHostNamespace = new Map<string, Mapping>()
  const byTenantNamespace = new Map<string, Mapping>()
  for (const mapping of mappings) {
    const isValid = describeInvalidMapping(mapping) === null
    if (!isValid || !isWildcardMapping(mapping)) continue
    // The host sides are the keys of a map, so only the tenant sides can repeat.
    byHostNamespace.set(getNamespace(mapping.hostSide), mapping)
    const tenantNamespace = getNamespace(mapping.tenantSide)
    if (!byTenantNamespace.has(tenantNamespace)) byTenantNamespace.set(tenantNamespace, mapping)
  }
  return { byHostNamespace, byTenantNamespace }
}

/**
 * Returns a message if a valid mapping names one Gateway, and a wildcard covers its namespace on either side.
 */
function describeWildcardOverlap(mapping: Mapping, wildcardMappings: WildcardMappings): string | null {
  if (isWildcardMapping(mapping)) return null
  const coveringMapping =
    wildcardMappings.byHostNamespace.get(getNamespace(mapping.hostSide)) ??
    wildcardMappings.byTenantNamespace.get(getNamespace(mapping.tenantSide))
  if (!coveringMapping) return null
  return t`The mapping of ${coveringMapping.hostSide} already covers this one: remove one of them.`
}

function isWildcardMapping({ hostSide }: Mapping): boolean {
  return hostSide.endsWith('/*')
}

function getNamespace(mappingSide: string): string {
  const [namespace = ''] = mappingSide.split('/')
  return namespace
}

function* checkAllowedRoutes(values: Json, mappings: readonly Mapping[]): Generator<StartupRejection> {
  const defaultPolicyPath = [...allowedRoutesPath, 'defaultVirtualNamespacePolicy']
  yield* checkNamespacePolicy(read.object(values, defaultPolicyPath), defaultPolicyPath)

  const mappedHostSides = new Set(mappings.map(({ hostSide }) => hostSide))
  const overridesPath = [...allowedRoutesPath, 'overrides']
  for (const [index, override] of read.list(values, overridesPath).entries()) {
    const path = [...overridesPath, String(index)]
    const policy = read.object(override, ['virtualNamespacePolicy'])
    yield* checkNamespacePolicy(policy, [...path, 'virtualNamespacePolicy'])
    yield* checkOverriddenGateway(override, path, mappedHostSides)
    yield* checkAllowedHostnames(override, path)
  }
}

/** Checks a policy that says from which namespaces routes may attach to a Gateway. */
function checkNamespacePolicy(policy: Json, path: Path): readonly StartupRejection[] {
  const routeSource = readScalarAtDottedPath(policy, 'from')
  const allowedSources = ['All', 'Same', 'Selector']
  if (routeSource !== '' && !allowedSources.includes(routeSource))
    return [{ path: [...path, 'from'], message: notAllowedValueMessage(routeSource, allowedSources) }]
  if (routeSource !== 'Selector') return []
  const hasLabels = Object.keys(read.object(policy, ['selector', 'matchLabels'])).length > 0
  const hasExpressions = read.list(policy, ['selector', 'matchExpressions']).length > 0
  if (hasLabels || hasExpressions) return []
  return [{ path, message: t`Add a selector, or use ${'from: All'}.` }]
}

/** An entry of `allowedRoutes.overrides` must name a mapped Gateway of the host cluster. */
function checkOverriddenGateway(
  override: Json,
  path: Path,
  mappedHostSides: ReadonlySet<string>,
): readonly StartupRejection[] {
  const namespace = readScalarAtDottedPath(override, 'hostNamespace')
  const name = readScalarAtDottedPath(override, 'name')
  if (namespace === '' || name === '')
    return [{ path, message: t`This override needs both hostNamespace and name of a Gateway.` }]
  const isMapped = mappedHostSides.has(`${namespace}/${name}`) || mappedHostSides.has(`${namespace}/*`)
  return isMapped
    ? []
    : [{ path, message: t`No mapping includes the Gateway ${namespace}/${name}: add one.` }]
}

function* checkAllowedHostnames(override: Json, path: Path): Generator<StartupRejection> {
  const hostnames = read.list(override, ['allowedHostnames']).map(convertScalarToText)
  for (const [index, hostname] of hostnames.entries()) {
    const domain = hostname.toLowerCase().trim().replace(hostnameWildcardPattern, '')
    // A domain has the same syntax as the name of a Kubernetes object.
    if (isValidObjectName(domain)) continue
    yield {
      path: [...path, 'allowedHostnames', String(index)],
      message: invalidFormatMessage(hostname, 'team.example.com'),
    }
  }
}
