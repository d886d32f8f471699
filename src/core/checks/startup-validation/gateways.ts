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

// Repeats the checks of `sync.fromHost.gateways` that the vCluster control plane runs at startup, from chart
// 0.35 on (`minor` 35). A mapping says under which name (`tenant`) a Gateway of the host cluster (`host`)
// appears in the virtual cluster. Both sides are `namespace/name` or `namespace/*`.

const gatewaysPath = splitDottedPath('sync.fromHost.gateways')
const mappingsPath = [...gatewaysPath, 'mappings', 'byName']

/** Namespaces of the virtual cluster that cannot contain synced Gateways. */
const reservedNamespaces = ['kube-system', 'kube-public', 'kube-node-lease']

interface Reference {
  readonly namespace: string
  readonly isWildcard: boolean
}

/** Checks the mappings and the allowed routes. */
export function checkSyncedGateways({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  if (chartMinor < 35 || !isSectionEnabled(values, 'sync.fromHost.gateways')) return []
  const mappings = readTextEntries(values, mappingsPath)
  if (mappings.length === 0)
    return [{ path: mappingsPath, message: noMappingsMessage(), sectionToDisable: gatewaysPath }]
  const hostKeys = new Set(mappings.map(([host]) => host))
  const repeatedIndexes = findDuplicateIndexes(mappings, ([, tenant]) => tenant)
  const wildcardMappings = indexMappings(mappings)
  const defaultPolicyPath = [...gatewaysPath, 'allowedRoutes', 'defaultVirtualNamespacePolicy']
  const overridesPath = [...gatewaysPath, 'allowedRoutes', 'overrides']
  return [
    ...mappings.flatMap(([host, tenant], index) => {
      const message =
        findMappingFault(host, tenant) ??
        (repeatedIndexes.has(index)
          ? usedTwiceMessage(tenant)
          : findOverlapFault(host, tenant, wildcardMappings))
      return message === null ? [] : [{ path: [...mappingsPath, host], message }]
    }),
    ...checkNamespacePolicy(read.object(values, defaultPolicyPath), defaultPolicyPath),
    ...read
      .list(values, overridesPath)
      .flatMap((item, index) => checkOverride(item, [...overridesPath, String(index)], hostKeys)),
  ]
}

/** Finds mappings to the namespace of the release. Only the vCluster CLI checks that. */
export function checkGatewaysInOwnNamespace({
  values,
  chartMinor,
  release,
}: StartupInput): readonly StartupRejection[] {
  if (chartMinor < 35 || !isSectionEnabled(values, 'sync.fromHost.gateways') || release.namespace === '')
    return []
  return readTextEntries(values, mappingsPath)
    .filter(([, tenant]) => parseReference(tenant)?.namespace === release.namespace)
    .map(([host]) => ({
      path: [...mappingsPath, host],
      message: describeReservedNamespace(release.namespace),
    }))
}

const describeReservedNamespace = (namespace: string): string =>
  t`The namespace ${namespace} is reserved: use another one.`

function parseReference(text: string): Reference | null {
  const [namespace = '', name = '', ...rest] = text.split('/')
  const isValid =
    rest.length === 0 && isValidNamespaceName(namespace) && (name === '*' || isValidObjectName(name))
  return isValid ? { namespace, isWildcard: name === '*' } : null
}

type Mappings = readonly (readonly [host: string, tenant: string])[]

function findMappingFault(key: string, value: string): string | null {
  const host = parseReference(key)
  const tenant = parseReference(value)
  if (!host || !tenant) return invalidFormatMessage(host ? value : key, 'NAMESPACE/NAME, NAMESPACE/*')
  if (reservedNamespaces.includes(tenant.namespace)) return describeReservedNamespace(tenant.namespace)
  return host.isWildcard === tenant.isWildcard ? null : oneSidedWildcardMessage()
}

/**
 * Indexes the valid mappings by both sides, with keys such as `host team/*` and `tenant apps/*`. The value is
 * the host side of the first such mapping.
 */
const indexMappings = (mappings: Mappings): ReadonlyMap<string, string> =>
  new Map(
    mappings
      .filter(([host, tenant]) => findMappingFault(host, tenant) === null)
      .flatMap(([host, tenant]) => [[`host ${host}`, host] as const, [`tenant ${tenant}`, host] as const])
      .toReversed(),
  )

/**
 * Reports the mapping of a single Gateway if a wildcard mapping already covers its namespace on either side.
 */
function findOverlapFault(
  key: string,
  value: string,
  wildcardMappings: ReadonlyMap<string, string>,
): string | null {
  if (parseReference(key)?.isWildcard !== false) return null
  const [from, to] = [parseReference(key)?.namespace, parseReference(value)?.namespace]
  const coveringKey =
    wildcardMappings.get(`host ${from ?? ''}/*`) ?? wildcardMappings.get(`tenant ${to ?? ''}/*`)
  return coveringKey ? t`The mapping of ${coveringKey} already covers this one: remove one of them.` : null
}

function checkNamespacePolicy(value: Json, path: Path): readonly StartupRejection[] {
  const from = readScalarAtDottedPath(value, 'from')
  const allowedSources = ['All', 'Same', 'Selector']
  if (from !== '' && !allowedSources.includes(from))
    return [{ path: [...path, 'from'], message: notAllowedValueMessage(from, allowedSources) }]
  const labels = Object.keys(read.object(value, ['selector', 'matchLabels']))
  const terms = read.list(value, ['selector', 'matchExpressions'])
  return from === 'Selector' && labels.length + terms.length === 0
    ? [{ path, message: t`Add a selector, or use ${'from: All'}.` }]
    : []
}

/**
 * Checks an entry of `allowedRoutes.overrides`, which must name a mapped Gateway. Its host names may begin
 * with `*.`.
 */
function checkOverride(item: Json, path: Path, hostKeys: ReadonlySet<string>): readonly StartupRejection[] {
  const [namespace, name] = [
    readScalarAtDottedPath(item, 'hostNamespace'),
    readScalarAtDottedPath(item, 'name'),
  ]
  const isMapped = hostKeys.has(`${namespace}/${name}`) || hostKeys.has(`${namespace}/*`)
  const isNamed = namespace !== '' && name !== ''
  const message = isNamed
    ? t`No mapping includes the Gateway ${namespace}/${name}: add one.`
    : t`This override needs both hostNamespace and name of a Gateway.`
  const hosts = read.list(item, ['allowedHostnames']).map(convertScalarToText)
  return [
    ...checkNamespacePolicy(read.object(item, ['virtualNamespacePolicy']), [
      ...path,
      'virtualNamespacePolicy',
    ]),
    ...(isNamed && isMapped ? [] : [{ path, message }]),
    ...hosts.flatMap((host, index) =>
      isValidObjectName(host.toLowerCase().trim().replace(/^\*\./, ''))
        ? []
        : [
            {
              path: [...path, 'allowedHostnames', String(index)],
              message: invalidFormatMessage(host, 'team.example.com'),
            },
          ],
    ),
  ]
}
