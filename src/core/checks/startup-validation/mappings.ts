import { t } from '../../../i18n/index.ts'
import type { Path } from '../../text/json.ts'
import { isValidNamespaceName, isValidObjectName } from './grammars.ts'
import { isSectionEnabled, readTextEntries, type StartupRejection, type StartupInput } from './rejection.ts'
import {
  noMappingsMessage,
  invalidFormatMessage,
  invalidNamespaceMessage,
  invalidObjectNameMessage,
} from './wording.ts'

// Repeats the checks of `mappings.byName` that the vCluster control plane runs at startup. A mapping says
// under which name (`tenant`) an object of the host cluster (`host`) appears in the virtual cluster.

/**
 * Checks the mappings of ConfigMaps and Secrets that are synced from the host cluster, which exist since
 * chart 0.23.
 */
export function checkObjectMappings({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  if (chartMinor < 23) return []
  return ['configMaps', 'secrets'].flatMap((kind) => {
    const mappingsPath = ['sync', 'fromHost', kind, 'mappings', 'byName']
    if (!isSectionEnabled(values, `sync.fromHost.${kind}`)) return []
    const mappings = readTextEntries(values, mappingsPath)
    if (mappings.length === 0)
      return [
        { path: mappingsPath, message: noMappingsMessage(), sectionToDisable: ['sync', 'fromHost', kind] },
      ]
    return mappings.flatMap(([host, tenant]) =>
      toRejections([...mappingsPath, host], findObjectFault(host, tenant) ?? findMappingFault(host, tenant)),
    )
  })
}

/** Checks the mappings of a custom resource, whose names may lack the namespace. */
export const checkResourceMappings = (
  resource: Path,
  mappings: readonly (readonly [host: string, tenant: string])[],
): readonly StartupRejection[] =>
  mappings.flatMap(([host, tenant]) =>
    toRejections([...resource, 'mappings', 'byName', host], findMappingFault(host, tenant)),
  )

const toRejections = (path: Path, message: string | null): readonly StartupRejection[] =>
  message === null ? [] : [{ path, message }]

/** An empty host side stands for the namespace of the virtual cluster, `/name` for an object in it. */
function findObjectFault(host: string, tenant: string): string | null {
  if (host === '') return null
  if (!host.includes('/')) return invalidFormatMessage(host, 'NAMESPACE/NAME, NAMESPACE/*, /NAME')
  if (!tenant.includes('/')) return invalidFormatMessage(tenant, 'NAMESPACE/NAME, NAMESPACE/*')
  return host.endsWith('/*') && !tenant.endsWith('/*')
    ? t`"${host}" matches a whole namespace, so the virtual side must be NAMESPACE/* too.`
    : null
}

function findMappingFault(host: string, tenant: string): string | null {
  const [hostNamespace = '', hostName = '', ...hostRest] = host.split('/')
  const [namespace = '', name = '', ...rest] = tenant.split('/')
  if (hostRest.length > 0) return invalidFormatMessage(host, 'NAMESPACE/NAME')
  if (rest.length > 0) return invalidFormatMessage(tenant, 'NAMESPACE/NAME')
  if (hostNamespace !== '' && !isValidNamespaceName(hostNamespace))
    return invalidNamespaceMessage(hostNamespace)
  if (!isObjectOrAll(hostName)) return invalidObjectNameMessage(hostName)
  if (!isValidNamespaceName(namespace)) return invalidNamespaceMessage(namespace)
  return isObjectOrAll(name) ? null : invalidObjectNameMessage(name)
}

const isObjectOrAll = (name: string): boolean => name === '' || name === '*' || isValidObjectName(name)
