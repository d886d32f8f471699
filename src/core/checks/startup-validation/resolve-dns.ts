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
// resolves one source, such as a host name, to one target. Wildcards are checked from chart 0.21 on (`minor`
// 21).

const sourceKeys = ['hostname', 'service', 'namespace']
const targetKeys = ['hostname', 'ip', 'hostNamespace', 'hostService', 'vClusterService']

/** A fault of an entry. `key` is the dotted path of the faulty field, or empty for the entry as a whole. */
type Fault = readonly [key: string, message: string]

export const checkResolveDns = ({ values, chartMinor }: StartupInput): readonly StartupRejection[] =>
  findSettingEntries(values, 'networking.resolveDNS.[]').flatMap(([path, entry]) => {
    const fault = findEntryFault(entry, chartMinor)
    if (!fault) return []
    const [key, message] = fault
    return [{ path: key ? [...path, ...splitDottedPath(key)] : [...path], message }]
  })

/** Returns only the first fault of an entry, because vCluster stops there too. */
function findEntryFault(entry: Json, minor: number): Fault | null {
  const readText = (key: string): string => readScalarAtDottedPath(entry, key)
  if (readText('service') !== '' && countSubstring(readText('service'), '/') !== 1)
    return ['service', invalidFormatMessage(readText('service'), 'NAMESPACE/NAME')]
  const wildcard = minor >= 21 ? findWildcardFault(readText('hostname'), readText('target.hostname')) : null
  if (wildcard) return wildcard
  if (readText('namespace') !== '' && readText('target.hostNamespace') === '')
    return ['namespace', missingSettingMessage('target.hostNamespace')]
  if (readText('namespace') === '' && readText('target.hostNamespace') !== '')
    return ['target.hostNamespace', missingSettingMessage('namespace')]
  if (sourceKeys.filter((key) => readText(key) !== '').length !== 1)
    return ['', exactlyOneMessage(sourceKeys)]
  return findTargetFault(readText, minor)
}

function findWildcardFault(hostname: string, target: string): Fault | null {
  if (!hostname.includes('*')) return null
  if (countSubstring(hostname, '*') > 1 || !hasWildcardAtEdge(hostname))
    return ['hostname', describeInvalidWildcard(hostname)]
  return countSubstring(target, '*') === 1
    ? null
    : ['hostname', t`With a wildcard here, target.hostname needs exactly one, too.`]
}

function findTargetFault(readText: (key: string) => string, minor: number): Fault | null {
  const hostname = readText('target.hostname')
  if (
    minor >= 21 &&
    hostname.includes('*') &&
    (countSubstring(hostname, '*') > 1 || !hasWildcardAtEdge(hostname))
  )
    return ['target.hostname', describeInvalidWildcard(hostname)]
  const service = readText('target.hostService')
  if (service !== '' && countSubstring(service, '/') !== 1)
    return ['target.hostService', invalidFormatMessage(service, 'NAMESPACE/NAME')]
  const vclusterService = readText('target.vClusterService')
  if (vclusterService !== '' && countSubstring(vclusterService, '/') !== 3)
    return [
      'target.vClusterService',
      invalidFormatMessage(vclusterService, 'HOST_NAMESPACE/VCLUSTER/NAMESPACE/NAME'),
    ]
  return targetKeys.filter((key) => readText(`target.${key}`) !== '').length === 1
    ? null
    : ['target', exactlyOneMessage(targetKeys)]
}

const hasWildcardAtEdge = (text: string): boolean => text.startsWith('*') || text.endsWith('*')

const describeInvalidWildcard = (text: string): string =>
  t`"${text}" is not valid: use one wildcard, at the start or at the end.`
