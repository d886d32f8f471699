import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import { countSubstring } from './grammars.ts'
import {
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { exactlyOneMessage, missingSettingMessage, invalidFormatMessage } from './wording.ts'

// Repeats the checks of `networking.resolveDNS` that the vCluster control plane runs at startup. Each entry
// resolves one source, such as a host name, to one target. Each check of an entry returns a rejection, or
// null if it passes. The path in that rejection is relative to the entry.

const sourceKeys = ['hostname', 'service', 'namespace']
const targetKeys = ['hostname', 'ip', 'hostNamespace', 'hostService', 'vClusterService']

/** Chart 0.21 is the first that checks wildcards. */
const firstMinorCheckingWildcards = 21

/** Reports only the first mistake of each entry, because vCluster stops there too. */
export function checkResolveDns({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  const rejections: StartupRejection[] = []
  for (const [entryPath, entry] of findSettingEntries(values, 'networking.resolveDNS.[]')) {
    const rejection = checkSource(entry, chartMinor) ?? checkTarget(entry, chartMinor)
    if (rejection) rejections.push({ path: [...entryPath, ...rejection.path], message: rejection.message })
  }
  return rejections
}

function checkSource(entry: Json, chartMinor: number): StartupRejection | null {
  return (
    checkServiceFormat(entry, 'service', 'NAMESPACE/NAME') ??
    checkSourceWildcard(entry, chartMinor) ??
    checkNamespacesArePaired(entry) ??
    checkExactlyOneSource(entry)
  )
}

function checkTarget(entry: Json, chartMinor: number): StartupRejection | null {
  return (
    checkTargetWildcard(entry, chartMinor) ??
    checkServiceFormat(entry, 'target.hostService', 'NAMESPACE/NAME') ??
    checkServiceFormat(entry, 'target.vClusterService', 'HOST_NAMESPACE/VCLUSTER/NAMESPACE/NAME') ??
    checkExactlyOneTarget(entry)
  )
}

/** Checks that a field, if it is set, has as many parts as `expectedFormat`. */
function checkServiceFormat(
  entry: Json,
  dottedPath: string,
  expectedFormat: string,
): StartupRejection | null {
  const service = readScalarAtDottedPath(entry, dottedPath)
  if (service === '' || countSubstring(service, '/') === countSubstring(expectedFormat, '/')) return null
  return { path: splitDottedPath(dottedPath), message: invalidFormatMessage(service, expectedFormat) }
}

function checkSourceWildcard(entry: Json, chartMinor: number): StartupRejection | null {
  const hostname = readScalarAtDottedPath(entry, 'hostname')
  if (chartMinor < firstMinorCheckingWildcards || !hostname.includes('*')) return null
  if (!hasOneWildcardAtEdge(hostname))
    return { path: ['hostname'], message: describeInvalidWildcard(hostname) }
  const targetHostname = readScalarAtDottedPath(entry, 'target.hostname')
  if (countSubstring(targetHostname, '*') === 1) return null
  return { path: ['hostname'], message: t`With a wildcard here, target.hostname needs exactly one, too.` }
}

function checkTargetWildcard(entry: Json, chartMinor: number): StartupRejection | null {
  const hostname = readScalarAtDottedPath(entry, 'target.hostname')
  if (chartMinor < firstMinorCheckingWildcards || !hostname.includes('*')) return null
  if (hasOneWildcardAtEdge(hostname)) return null
  return { path: ['target', 'hostname'], message: describeInvalidWildcard(hostname) }
}

function hasOneWildcardAtEdge(hostname: string): boolean {
  return countSubstring(hostname, '*') === 1 && (hostname.startsWith('*') || hostname.endsWith('*'))
}

function describeInvalidWildcard(hostname: string): string {
  return t`"${hostname}" is not valid: use one wildcard, at the start or at the end.`
}

function checkNamespacesArePaired(entry: Json): StartupRejection | null {
  const hasNamespace = isFieldSet(entry, 'namespace')
  const hasHostNamespace = isFieldSet(entry, 'target.hostNamespace')
  if (hasNamespace && !hasHostNamespace) {
    return { path: ['namespace'], message: missingSettingMessage('target.hostNamespace') }
  }
  if (hasHostNamespace && !hasNamespace) {
    return { path: ['target', 'hostNamespace'], message: missingSettingMessage('namespace') }
  }
  return null
}

function checkExactlyOneSource(entry: Json): StartupRejection | null {
  const sourceCount = sourceKeys.filter((key) => isFieldSet(entry, key)).length
  return sourceCount === 1 ? null : { path: [], message: exactlyOneMessage(sourceKeys) }
}

function checkExactlyOneTarget(entry: Json): StartupRejection | null {
  const targetCount = targetKeys.filter((key) => isFieldSet(entry, `target.${key}`)).length
  return targetCount === 1 ? null : { path: ['target'], message: exactlyOneMessage(targetKeys) }
}

function isFieldSet(entry: Json, dottedPath: string): boolean {
  return readScalarAtDottedPath(entry, dottedPath) !== ''
}
