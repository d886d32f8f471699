import { t } from '../../../i18n/index.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { parseCustomResourceGroup } from './grammars.ts'
import { readScalarAtDottedPath, type StartupRejection, type StartupInput } from './rejection.ts'
import { missingSettingMessage, notAllowedValueMessage, invalidFormatMessage } from './wording.ts'

const proxyPath = splitDottedPath('experimental.proxy.customResources')

interface Entry {
  readonly key: string
  readonly isWildcard: boolean
  /** The virtual cluster that serves the resource, its project and the access mode, joined for comparison. */
  readonly target: string
}

/**
 * Checks `experimental.proxy.customResources`, which serves custom resources of other virtual clusters. Only
 * `vcluster create` rejects these faults, and it does so even for disabled entries. `minor` is the chart's
 * minor version: 35 for 0.35.
 */
export function* checkProxiedResources({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor < 31) return
  const firstEntryByGroup = new Map<string, Entry>()
  const entries = Object.entries(read.object(values, proxyPath)).toSorted(([a], [b]) => (a < b ? -1 : 1))
  for (const [key, item] of entries) {
    const path = [...proxyPath, key]
    const [resource = '', version, ...extraParts] = key.split('/')
    const access = readScalarAtDottedPath(item, 'accessResources')
    const hasValidName =
      !resource.startsWith('.') &&
      resource !== '' &&
      (chartMinor < 35 || parseCustomResourceGroup(key) !== '')
    if (version === undefined || extraParts.length > 0 || !hasValidName)
      yield { path, message: invalidFormatMessage(key, 'RESOURCE.GROUP/VERSION') }
    else if (readScalarAtDottedPath(item, 'targetVirtualCluster.name') === '')
      yield {
        path: [...path, 'targetVirtualCluster'],
        message: missingSettingMessage('targetVirtualCluster.name'),
      }
    else if (access !== '' && access !== 'owned' && access !== 'all')
      yield { path: [...path, 'accessResources'], message: notAllowedValueMessage(access, ['owned', 'all']) }
    else if (chartMinor >= 35 && read.isTrue(item, ['enabled'])) {
      // The enabled entries of one API group and version must agree with the first of them.
      const group = `${parseCustomResourceGroup(key)}/${version}`
      const targetSettings = ['targetVirtualCluster.name', 'targetVirtualCluster.project', 'accessResources']
      const entry = {
        key,
        isWildcard: resource.startsWith('*.'),
        target: targetSettings.map((name) => readScalarAtDottedPath(item, name)).join('/'),
      }
      const earlierEntry = firstEntryByGroup.get(group)
      if (earlierEntry === undefined) firstEntryByGroup.set(group, entry)
      else if (earlierEntry.isWildcard !== entry.isWildcard)
        yield {
          path,
          message: t`${earlierEntry.key} already includes the same resources: remove one of them.`,
        }
      else if (earlierEntry.target !== entry.target)
        yield { path, message: t`Use the same target and accessResources as in ${earlierEntry.key}.` }
    }
  }
}
