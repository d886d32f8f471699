import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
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

/** Private nodes exist from chart 0.26 on. */
const firstMinorWithPrivateNodes = 26

const privateNodesEnabledPath = splitDottedPath('privateNodes.enabled')
const initContainerResourcesDottedPath = 'sync.toHost.pods.rewriteHosts.initContainer.resources'

/**
 * Checks the ranges of Service addresses. A new virtual cluster parses them when it creates its certificates.
 */
export function* checkServiceRange(input: StartupInput): Generator<StartupRejection> {
  const dottedPath = getServiceRangePath(input)
  const rangesText = readScalarAtDottedPath(input.values, dottedPath)
  if (rangesText === '' || areServiceRangesValid(rangesText.split(','))) return
  yield {
    path: splitDottedPath(dottedPath),
    message: t`"${rangesText}" is not a valid address range: use one such as 10.96.0.0/12, or two separated by a comma without spaces.`,
  }
}

/**
 * Returns the dotted path of the ranges: `serviceCIDR`, or `networking.serviceCIDR` if private nodes are on
 * and `serviceCIDR` is empty.
 */
function getServiceRangePath({ values, chartMinor }: StartupInput): string {
  const hasPrivateNodes = chartMinor >= firstMinorWithPrivateNodes && isSectionEnabled(values, 'privateNodes')
  const hasGeneralSetting = readScalarAtDottedPath(values, 'serviceCIDR') !== ''
  return hasPrivateNodes && !hasGeneralSetting ? 'networking.serviceCIDR' : 'serviceCIDR'
}

function areServiceRangesValid(ranges: readonly string[]): boolean {
  const [primaryRange = ''] = ranges
  const areAllInCidrNotation = ranges.every((range) => countHostBits(range) !== null)
  const isPrimaryRangeOneAddress = countHostBits(primaryRange) === 0
  return areAllInCidrNotation && !isPrimaryRangeOneAddress
}

/**
 * Checks settings that are read only after the API is available, so that the pod runs for minutes before it
 * exits. With private nodes, they are not read.
 */
export function* checkSettingsReadAfterApiStart({ values }: StartupInput): Generator<StartupRejection> {
  if (isSectionEnabled(values, 'privateNodes')) return
  yield* checkInitContainerQuantities(values, 'limits')
  yield* checkInitContainerQuantities(values, 'requests')
  for (const [path, replication] of findSettingEntries(values, 'networking.replicateServices.fromHost.[]')) {
    const message = describeInvalidReplicationFromHost(replication)
    if (message !== null) yield buildSharedNodesRejection(path, message)
  }
  for (const [path, replication] of findSettingEntries(values, 'networking.replicateServices.toHost.[]')) {
    const message = describeInvalidReplicationToHost(replication)
    if (message !== null) yield buildSharedNodesRejection(path, message)
  }
}

function* checkInitContainerQuantities(
  values: JsonObject,
  section: 'limits' | 'requests',
): Generator<StartupRejection> {
  for (const [path, value] of findSettingEntries(
    values,
    `${initContainerResourcesDottedPath}.${section}.*`,
  )) {
    if (typeof value === 'string' && isQuantity(value)) continue
    yield buildSharedNodesRejection(
      path,
      t`This value must be a quantity in quotes, such as "100m" or "64Mi".`,
    )
  }
}

/**
 * The Service on the host cluster may omit its namespace, but its copy may not. Returns null if both are
 * valid.
 */
function describeInvalidReplicationFromHost(replication: Json): string | null {
  const hostService = readScalarAtDottedPath(replication, 'from')
  const virtualService = readScalarAtDottedPath(replication, 'to')
  if (!isNameOnly(hostService) && !isNamespaceAndName(hostService))
    return invalidFormatMessage(hostService, 'NAMESPACE/NAME')
  if (!isNamespaceAndName(virtualService)) return invalidFormatMessage(virtualService, 'NAMESPACE/NAME')
  return null
}

/**
 * The Service in the virtual cluster needs a namespace, and its copy must have none. Returns null if both are
 * valid.
 */
function describeInvalidReplicationToHost(replication: Json): string | null {
  const virtualService = readScalarAtDottedPath(replication, 'from')
  const hostService = readScalarAtDottedPath(replication, 'to')
  if (!isNamespaceAndName(virtualService)) return invalidFormatMessage(virtualService, 'NAMESPACE/NAME')
  if (isNameOnly(hostService)) return null
  return t`"${hostService}" is not valid: use only the name, because the Service stays in the namespace of the virtual cluster.`
}

function isNameOnly(service: string): boolean {
  return !service.includes('/')
}

function isNamespaceAndName(service: string): boolean {
  return countSubstring(service, '/') === 1
}

/**
 * Builds a rejection that applies only while private nodes are off. It lists `privateNodes.enabled` as a
 * related path.
 */
function buildSharedNodesRejection(path: Path, message: string): StartupRejection {
  return { path, relatedPaths: [privateNodesEnabledPath], message }
}
