import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { readScalarAtDottedPath, type StartupRejection, type StartupInput } from './rejection.ts'
import { exactlyOneMessage } from './wording.ts'

// Repeats the checks of `sync.*.*.patches` that the vCluster control plane runs at startup. Each rejection is
// a value that would make it exit. Minor versions of the chart are numbers: 35 for 0.35.

/**
 * A resource below `sync`, and the first and last minor version in which its patches are checked. The default
 * is all from 0.23 on.
 */
type PatchableResource = readonly [path: string, from?: number, to?: number]

const gatewayApiSuffixes = [
  '',
  '.gateways',
  '.httpRoutes',
  '.tlsRoutes',
  '.backendTLSPolicies',
  '.referenceGrants',
]

/** Endpoint slices and secrets from the host cluster are missing: vCluster does not check them. */
const patchableResources: readonly PatchableResource[] = [
  ['toHost.configMaps'],
  ['toHost.secrets'],
  ['toHost.endpoints'],
  ['toHost.services'],
  ['toHost.pods'],
  ['toHost.serviceAccounts'],
  ['toHost.ingresses'],
  ...gatewayApiSuffixes.map((kind): PatchableResource => [`toHost.gatewayApi${kind}`, 35]),
  ['toHost.namespaces', 26],
  ['toHost.networkPolicies'],
  ['toHost.persistentVolumeClaims'],
  ['toHost.persistentVolumes'],
  ['toHost.podDisruptionBudgets'],
  ['toHost.priorityClasses'],
  ['toHost.resourceClaims', 32],
  ['toHost.resourceClaimTemplates', 32],
  ['toHost.storageClasses'],
  ['toHost.volumeSnapshots', 23, 35],
  ['toHost.volumeSnapshotContents', 23, 35],
  ['fromHost.nodes'],
  ['fromHost.storageClasses'],
  ['fromHost.priorityClasses'],
  ['fromHost.ingressClasses'],
  ['fromHost.gatewayClasses', 35],
  ['fromHost.gateways', 35],
  ['fromHost.csiDrivers'],
  ['fromHost.runtimeClasses'],
  ['fromHost.csiNodes'],
  ['fromHost.csiStorageCapacities'],
  ['fromHost.events'],
  ['fromHost.volumeSnapshotClasses', 23, 35],
  ['fromHost.configMaps'],
  ['fromHost.deviceClasses', 32],
]

/**
 * Checks the patches of all resources, even if their sync is off. Paths and expressions are not validated.
 */
export function checkSyncPatches({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  const checkedResources = patchableResources.filter(
    ([, from = 23, to = Infinity]) => chartMinor >= from && chartMinor <= to,
  )
  return checkedResources.flatMap(([resource]) =>
    checkPatchList(values, splitDottedPath(`sync.${resource}.patches`), chartMinor),
  )
}

/** Checks that each patch in a list has exactly one operation, and a path of its own. */
export function checkPatchList(values: Json, listPath: Path, minor: number): readonly StartupRejection[] {
  if (minor < 23) return []
  const patches = read.list(values, listPath)
  const repeatedIndexes = findDuplicateIndexes(patches, (patch) =>
    countOperations(patch) === 1 ? readScalarAtDottedPath(patch, 'path') : null,
  )
  return patches.flatMap((patch, index) => {
    const path = [...listPath, String(index)]
    const operationCount = countOperations(patch)
    if (operationCount !== 1)
      return [{ path, message: exactlyOneMessage(['expression', 'labels', 'reference']) }]
    const target = readScalarAtDottedPath(patch, 'path')
    if (minor < 25 || !repeatedIndexes.has(index)) return []
    return [{ path: [...path, 'path'], message: t`"${target}" has several patches: merge them into one.` }]
  })
}

/** Counts the operations of a patch. An empty map counts as set. */
function countOperations(patch: Json): number {
  const hasExpression =
    readScalarAtDottedPath(patch, 'expression') !== '' ||
    readScalarAtDottedPath(patch, 'reverseExpression') !== ''
  const isSet = (key: string): boolean => (getAtPath(patch, [key]) ?? null) !== null
  return [hasExpression, isSet('labels'), isSet('reference')].filter(Boolean).length
}
