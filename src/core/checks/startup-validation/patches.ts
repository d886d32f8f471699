import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { readScalarAtDottedPath, type StartupRejection, type StartupInput } from './rejection.ts'
import { exactlyOneMessage } from './wording.ts'

// Repeats the checks of `sync.*.*.patches` that the vCluster control plane runs at startup. Each rejection is
// a value that would make it exit. Minor versions of the chart are numbers: 35 for 0.35.

const firstMinorCheckingPatches = 23
const firstMinorRejectingDuplicates = 25

interface PatchableResource {
  /** The section of the resource below `sync`. */
  readonly section: string
  /** The first chart version that checks its patches, if not all do. */
  readonly firstMinor?: number
}

const gatewayApiSuffixes = [
  '',
  '.gateways',
  '.httpRoutes',
  '.tlsRoutes',
  '.backendTLSPolicies',
  '.referenceGrants',
]

/**
 * The list leaves out endpoint slices, and secrets from the host cluster, because vCluster does not check
 * their patches.
 */
const patchableResources: readonly PatchableResource[] = [
  { section: 'toHost.configMaps' },
  { section: 'toHost.secrets' },
  { section: 'toHost.endpoints' },
  { section: 'toHost.services' },
  { section: 'toHost.pods' },
  { section: 'toHost.serviceAccounts' },
  { section: 'toHost.ingresses' },
  ...gatewayApiSuffixes.map((suffix) => ({ section: `toHost.gatewayApi${suffix}`, firstMinor: 35 })),
  { section: 'toHost.namespaces', firstMinor: 26 },
  { section: 'toHost.networkPolicies' },
  { section: 'toHost.persistentVolumeClaims' },
  { section: 'toHost.persistentVolumes' },
  { section: 'toHost.podDisruptionBudgets' },
  { section: 'toHost.priorityClasses' },
  { section: 'toHost.resourceClaims', firstMinor: 32 },
  { section: 'toHost.resourceClaimTemplates', firstMinor: 32 },
  { section: 'toHost.storageClasses' },
  { section: 'toHost.volumeSnapshots' },
  { section: 'toHost.volumeSnapshotContents' },
  { section: 'fromHost.nodes' },
  { section: 'fromHost.storageClasses' },
  { section: 'fromHost.priorityClasses' },
  { section: 'fromHost.ingressClasses' },
  { section: 'fromHost.gatewayClasses', firstMinor: 35 },
  { section: 'fromHost.gateways', firstMinor: 35 },
  { section: 'fromHost.csiDrivers' },
  { section: 'fromHost.runtimeClasses' },
  { section: 'fromHost.csiNodes' },
  { section: 'fromHost.csiStorageCapacities' },
  { section: 'fromHost.events' },
  { section: 'fromHost.volumeSnapshotClasses' },
  { section: 'fromHost.configMaps' },
  { section: 'fromHost.deviceClasses', firstMinor: 32 },
]

/**
 * Checks the patches of all resources, even if their sync is off. The syntax of a patch's `path` and
 * expressions is not checked.
 */
export function checkSyncPatches({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  const checkedResources = patchableResources.filter(
    ({ firstMinor = firstMinorCheckingPatches }) => chartMinor >= firstMinor,
  )
  return checkedResources.flatMap(({ section }) =>
    checkPatchList(values, splitDottedPath(`sync.${section}.patches`), chartMinor),
  )
}

/**
 * Checks that each patch in a list has exactly one operation, and that no two of them patch the same field.
 */
export function checkPatchList(
  values: Json,
  listPath: Path,
  chartMinor: number,
): readonly StartupRejection[] {
  if (chartMinor < firstMinorCheckingPatches) return []
  const patches = read.list(values, listPath)
  // `findDuplicateIndexes` skips a patch for which the callback returns null.
  const duplicateIndexes = findDuplicateIndexes(patches, (patch) =>
    hasExactlyOneOperation(patch) ? readPatchedField(patch) : null,
  )
  const rejections: StartupRejection[] = []
  for (const [index, patch] of patches.entries()) {
    const patchPath = [...listPath, String(index)]
    if (!hasExactlyOneOperation(patch)) {
      rejections.push({ path: patchPath, message: exactlyOneMessage(['expression', 'labels', 'reference']) })
    } else if (chartMinor >= firstMinorRejectingDuplicates && duplicateIndexes.has(index)) {
      const message = t`"${readPatchedField(patch)}" has several patches: merge them into one.`
      const settingPath = [...patchPath, 'path']
      rejections.push({ path: settingPath, message })
    }
  }
  return rejections
}

/** Returns the field of the synced object that a patch changes, such as `spec.hostname`. */
function readPatchedField(patch: Json): string {
  return readScalarAtDottedPath(patch, 'path')
}

function hasExactlyOneOperation(patch: Json): boolean {
  const hasExpression =
    readScalarAtDottedPath(patch, 'expression') !== '' ||
    readScalarAtDottedPath(patch, 'reverseExpression') !== ''
  // Even an empty map, as in `labels: {}`, counts as an operation.
  const isSet = (key: string): boolean => (getAtPath(patch, [key]) ?? null) !== null
  const operationCount = [hasExpression, isSet('labels'), isSet('reference')].filter(Boolean).length
  return operationCount === 1
}
