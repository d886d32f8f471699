import { t } from '../../../i18n/index.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { isValidNamespaceName, isValidObjectName } from './grammars.ts'
import { isSectionEnabled, readTextEntries, type StartupRejection, type StartupInput } from './rejection.ts'
import {
  noMappingsMessage,
  invalidFormatMessage,
  invalidNamespaceMessage,
  invalidObjectNameMessage,
} from './wording.ts'

// Repeats the checks of `mappings.byName` that the vCluster control plane runs at startup. A mapping such as
// `shared/ca: default/ca` says where an object of the host cluster (the key) appears in the virtual cluster
// (the value). Each side is a reference of the form `NAMESPACE/NAME`.

const firstMinorWithMappings = 23

/** Checks the mappings of ConfigMaps and Secrets that are synced from the host cluster. */
export function checkObjectMappings({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  if (chartMinor < firstMinorWithMappings) return []
  return [...checkMappingsOfKind(values, 'configMaps'), ...checkMappingsOfKind(values, 'secrets')]
}

/**
 * Checks the mappings of a custom resource. Unlike for ConfigMaps and Secrets, a reference needs no slash. A
 * reference without a slash counts as the name of a namespace.
 */
export function checkResourceMappings(
  resourcePath: Path,
  mappings: readonly (readonly [hostReference: string, virtualReference: string])[],
): readonly StartupRejection[] {
  const rejections: StartupRejection[] = []
  for (const [hostReference, virtualReference] of mappings) {
    const message = describeInvalidNames(hostReference, virtualReference)
    if (message === null) continue
    rejections.push({ path: [...resourcePath, 'mappings', 'byName', hostReference], message })
  }
  return rejections
}

function* checkMappingsOfKind(
  values: JsonObject,
  kind: 'configMaps' | 'secrets',
): Generator<StartupRejection> {
  if (!isSectionEnabled(values, `sync.fromHost.${kind}`)) return
  const sectionPath = ['sync', 'fromHost', kind]
  const mappingsPath = [...sectionPath, 'mappings', 'byName']
  const mappings = readTextEntries(values, mappingsPath)
  if (mappings.length === 0) {
    yield { path: mappingsPath, message: noMappingsMessage(), sectionToDisable: sectionPath }
  }
  for (const [hostReference, virtualReference] of mappings) {
    const message =
      describeInvalidFormat(hostReference, virtualReference) ??
      describeInvalidNames(hostReference, virtualReference)
    if (message !== null) yield { path: [...mappingsPath, hostReference], message }
  }
}

/**
 * Returns the problem if a reference lacks a slash, or if a whole namespace is mapped to a single object.
 * Returns null if the format is valid.
 */
function describeInvalidFormat(hostReference: string, virtualReference: string): string | null {
  // An empty key stands for the namespace in which the virtual cluster runs, and `/NAME` for an object in it.
  if (hostReference === '') return null
  if (!hostReference.includes('/'))
    return invalidFormatMessage(hostReference, 'NAMESPACE/NAME, NAMESPACE/*, /NAME')
  if (!virtualReference.includes('/'))
    return invalidFormatMessage(virtualReference, 'NAMESPACE/NAME, NAMESPACE/*')
  if (hostReference.endsWith('/*') && !virtualReference.endsWith('/*')) {
    return t`"${hostReference}" matches a whole namespace, so the virtual side must be NAMESPACE/* too.`
  }
  return null
}

/**
 * Returns the problem unless each reference consists of a valid namespace and at most one valid name; null if
 * both are valid. Only the host's namespace may be empty.
 */
function describeInvalidNames(hostReference: string, virtualReference: string): string | null {
  const [hostNamespace = '', hostName = '', ...extraHostParts] = hostReference.split('/')
  const [virtualNamespace = '', virtualName = '', ...extraVirtualParts] = virtualReference.split('/')
  if (extraHostParts.length > 0) return invalidFormatMessage(hostReference, 'NAMESPACE/NAME')
  if (extraVirtualParts.length > 0) return invalidFormatMessage(virtualReference, 'NAMESPACE/NAME')
  if (hostNamespace !== '' && !isValidNamespaceName(hostNamespace))
    return invalidNamespaceMessage(hostNamespace)
  if (isInvalidObjectName(hostName)) return invalidObjectNameMessage(hostName)
  if (!isValidNamespaceName(virtualNamespace)) return invalidNamespaceMessage(virtualNamespace)
  if (isInvalidObjectName(virtualName)) return invalidObjectNameMessage(virtualName)
  return null
}

function isInvalidObjectName(name: string): boolean {
  const isOmittedOrWildcard = name === '' || name === '*'
  return !isOmittedOrWildcard && !isValidObjectName(name)
}
