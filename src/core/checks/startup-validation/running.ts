import { t } from '../../../i18n/index.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import { countSubstring, countHostBits, isQuantity } from './grammars.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { invalidFormatMessage } from './wording.ts'

// Finds values that the vCluster control plane accepts in its validation, but fails on later during startup.

/** Checks the range of Service addresses, which the certificates of a new virtual cluster need. */
export function checkServiceRange({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  // Since chart 0.26, private nodes have a setting of their own, which counts if the general one is empty.
  const usesNetworkingKey =
    chartMinor >= 26 &&
    isSectionEnabled(values, 'privateNodes') &&
    readScalarAtDottedPath(values, 'serviceCIDR') === ''
  const path = usesNetworkingKey ? 'networking.serviceCIDR' : 'serviceCIDR'
  const configuredRanges = readScalarAtDottedPath(values, path)
  const hostBitCounts = configuredRanges.split(',').map(countHostBits)
  // Null marks an invalid range. The first range must also contain more than one address.
  const areRangesValid = !hostBitCounts.includes(null) && hostBitCounts[0] !== 0
  if (configuredRanges === '' || areRangesValid) return []
  const message = t`"${configuredRanges}" is not a valid address range: use one such as 10.96.0.0/12, or two separated by a comma without spaces.`
  return [{ path: splitDottedPath(path), message }]
}

const countSlashes = (text: string): number => countSubstring(text, '/')

const privateNodesSwitch = [splitDottedPath('privateNodes.enabled')]
const resourcesPath = 'sync.toHost.pods.rewriteHosts.initContainer.resources'

/**
 * Checks settings that are read only after the API is available, so that the pod runs for minutes before it
 * exits. With private nodes, they are not read.
 */
export function* checkLateSettings({ values }: StartupInput): Generator<StartupRejection> {
  if (isSectionEnabled(values, 'privateNodes')) return
  for (const [path, value] of ['limits', 'requests'].flatMap((kind) =>
    findSettingEntries(values, `${resourcesPath}.${kind}.*`),
  ))
    if (typeof value !== 'string' || !isQuantity(value))
      yield {
        path,
        relatedPaths: privateNodesSwitch,
        message: t`This value must be a quantity in quotes, such as "100m" or "64Mi".`,
      }

  for (const [path, item] of findSettingEntries(values, 'networking.replicateServices.fromHost.[]')) {
    const [from, to] = [readScalarAtDottedPath(item, 'from'), readScalarAtDottedPath(item, 'to')]
    if (countSlashes(from) > 1)
      yield { path, relatedPaths: privateNodesSwitch, message: invalidFormatMessage(from, 'NAMESPACE/NAME') }
    else if (countSlashes(to) !== 1)
      yield { path, relatedPaths: privateNodesSwitch, message: invalidFormatMessage(to, 'NAMESPACE/NAME') }
  }
  for (const [path, item] of findSettingEntries(values, 'networking.replicateServices.toHost.[]')) {
    const [from, to] = [readScalarAtDottedPath(item, 'from'), readScalarAtDottedPath(item, 'to')]
    if (countSlashes(from) !== 1)
      yield { path, relatedPaths: privateNodesSwitch, message: invalidFormatMessage(from, 'NAMESPACE/NAME') }
    else if (countSlashes(to) > 0)
      yield {
        path,
        relatedPaths: privateNodesSwitch,
        message: t`"${to}" is not valid: use only the name, because the Service stays in the namespace of the virtual cluster.`,
      }
  }
}
