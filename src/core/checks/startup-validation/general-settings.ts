import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { parseDuration } from '../../text/formats/duration.ts'
import { isToleration } from './grammars.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  convertScalarToText,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { notAllowedValueMessage, invalidFormatMessage } from './wording.ts'

// Repeats the general checks that the vCluster control plane runs at startup: allowed values, settings that
// exclude or require each other, and the directions of syncs. Each rejection is a value that would make it
// exit.

// The chart versions to which some checks are limited, as numbers: 21 for 0.21.
const firstMinorLimitingSqliteReplicas = 21
const firstMinorCheckingPriorityClasses = 21
const lastMinorWithK0s = 25
const firstMinorWithHybridAndK8sScheduler = 26
const firstMinorCheckingDisruptionBudget = 31
const lastMinorWithSeveralDistros = 32
const firstMinorWithReferenceGrants = 35

const storePath = 'controlPlane.backingStore'
const podSecurityStandards = ['privileged', 'baseline', 'restricted']
const referenceGrantModes = ['auto', 'true', 'false']

/** Checks settings that have a fixed set of values, and the format of tolerations. */
export function* checkEnumsAndTolerations({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  yield* checkEnum(values, 'policies.podSecurityStandard', podSecurityStandards)
  yield* checkTolerations(values)
  if (chartMinor >= firstMinorWithReferenceGrants) {
    yield* checkEnum(values, 'sync.toHost.gatewayApi.referenceGrants.enabled', referenceGrantModes)
  }
}

/** Checks settings that exclude or require each other. */
export function* checkSettingCombinations({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor >= firstMinorLimitingSqliteReplicas) yield* checkSqliteHasOneReplica(values)
  if (chartMinor <= lastMinorWithSeveralDistros) yield* checkOnlyOneDistro(values)
  if (chartMinor <= lastMinorWithK0s) yield* checkK0sHasNoKubeConfigPaths(values)
  if (hasVirtualScheduler(values, chartMinor)) yield* checkNodesAreSynced(values)
  if (chartMinor >= firstMinorCheckingDisruptionBudget) yield* checkDisruptionBudgetHasOneLimit(values)
}

/** Checks syncs that work in one direction only. */
export function* checkSyncDirections({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  yield* checkSyncHasOneDirection(values, 'storageClasses')
  if (chartMinor >= firstMinorCheckingPriorityClasses) {
    yield* checkSyncHasOneDirection(values, 'priorityClasses')
  }
}

/**
 * Embedded etcd is closed source, so this follows its manual. Source: loft-sh/vcluster-docs
 * configure/control-plane/components/backing-store/etcd/embedded.mdx.
 */
export function* checkDefragTimeoutSign({ values }: StartupInput): Generator<StartupRejection> {
  if (!isSectionEnabled(values, `${storePath}.etcd.embedded`)) return
  const timeoutPath = `${storePath}.etcd.embedded.defragTimeout`
  const timeout = parseDuration(readScalarAtDottedPath(values, timeoutPath))
  if (!timeout.ok || timeout.value >= 0) return
  yield {
    path: splitDottedPath(timeoutPath),
    message: t`defragTimeout cannot be negative: use a duration such as 5m, or 0s to skip the defragmentation.`,
  }
}

function* checkEnum(
  values: JsonObject,
  dottedPath: string,
  allowedValues: readonly string[],
): Generator<StartupRejection> {
  const value = readScalarAtDottedPath(values, dottedPath)
  const isUnset = value === ''
  if (isUnset || allowedValues.includes(value)) return
  yield { path: splitDottedPath(dottedPath), message: notAllowedValueMessage(value, allowedValues) }
}

function* checkTolerations(values: JsonObject): Generator<StartupRejection> {
  // `[]` stands for each item of the list.
  for (const [path, value] of findSettingEntries(values, 'sync.toHost.pods.enforceTolerations.[]')) {
    const toleration = convertScalarToText(value)
    if (isToleration(toleration)) continue
    yield { path, message: invalidFormatMessage(toleration, 'KEY=VALUE:EFFECT, KEY:EFFECT, *') }
  }
}

function* checkSqliteHasOneReplica(values: JsonObject): Generator<StartupRejection> {
  const replicasPath = splitDottedPath('controlPlane.statefulSet.highAvailability.replicas')
  const replicaCount = read.number(values, replicasPath) ?? 0
  if (replicaCount > 1 && usesSqlite(values)) {
    yield {
      path: replicasPath,
      relatedPaths: [splitDottedPath(storePath)],
      message: t`The embedded database allows one replica: use 1, or another backing store.`,
    }
  }
}

function usesSqlite(values: JsonObject): boolean {
  const usesEtcd = ['embedded', 'external', 'deploy'].some((kind) =>
    isSectionEnabled(values, `${storePath}.etcd.${kind}`),
  )
  if (usesEtcd) return false
  if (isSectionEnabled(values, `${storePath}.database.embedded`)) return true
  // SQLite is also the default if no store is enabled.
  return !isSectionEnabled(values, `${storePath}.database.external`)
}

/** Lists the enabled Kubernetes distributions in the order of their precedence. */
function listEnabledDistros(values: JsonObject): readonly string[] {
  return ['k3s', 'k0s', 'k8s'].filter((distro) => isSectionEnabled(values, `controlPlane.distro.${distro}`))
}

function getActiveDistro(values: JsonObject): string {
  return listEnabledDistros(values)[0] ?? 'k8s'
}

function* checkOnlyOneDistro(values: JsonObject): Generator<StartupRejection> {
  const [, ...extraDistros] = listEnabledDistros(values)
  if (extraDistros.length === 0) return
  yield {
    path: splitDottedPath('controlPlane.distro'),
    message: t`Only one distribution can be enabled: disable ${extraDistros.join(', ')}.`,
  }
}

function* checkK0sHasNoKubeConfigPaths(values: JsonObject): Generator<StartupRejection> {
  if (getActiveDistro(values) !== 'k0s') return
  const path = splitDottedPath('experimental.virtualClusterKubeConfig')
  const hasFilePaths = Object.values(read.object(values, path)).some(
    (value) => convertScalarToText(value) !== '',
  )
  if (hasFilePaths) yield { path, message: t`These paths cannot be set with k0s: remove them.` }
}

/** Three settings start a scheduler in the virtual cluster. */
function hasVirtualScheduler(values: JsonObject, chartMinor: number): boolean {
  if (isSectionEnabled(values, 'controlPlane.advanced.virtualScheduler')) return true
  if (chartMinor < firstMinorWithHybridAndK8sScheduler) return false
  if (isSectionEnabled(values, 'sync.toHost.pods.hybridScheduling')) return true
  return getActiveDistro(values) === 'k8s' && isSectionEnabled(values, 'controlPlane.distro.k8s.scheduler')
}

function* checkNodesAreSynced(values: JsonObject): Generator<StartupRejection> {
  if (isSectionEnabled(values, 'sync.fromHost.nodes')) return
  yield {
    path: splitDottedPath('sync.fromHost.nodes.enabled'),
    message: t`A scheduler in the virtual cluster needs the nodes of the host cluster: enable this sync.`,
  }
}

function* checkDisruptionBudgetHasOneLimit(values: JsonObject): Generator<StartupRejection> {
  const path = splitDottedPath('controlPlane.advanced.podDisruptionBudget')
  const { enabled, minAvailable = null, maxUnavailable = null } = read.object(values, path)
  const hasBothLimits = minAvailable !== null && maxUnavailable !== null
  if (enabled === true && hasBothLimits) {
    yield {
      path,
      message: t`Set either minAvailable or maxUnavailable, and remove the other; 0 counts as set.`,
    }
  }
}

function* checkSyncHasOneDirection(values: JsonObject, kind: string): Generator<StartupRejection> {
  const fromHostSwitchPath = `sync.fromHost.${kind}.enabled`
  const isSyncedToHost = isSectionEnabled(values, `sync.toHost.${kind}`)
  // Compared as text, both `true` and `"true"` count.
  const isSyncedFromHost = readScalarAtDottedPath(values, fromHostSwitchPath) === 'true'
  if (isSyncedToHost && isSyncedFromHost) {
    yield {
      path: splitDottedPath(fromHostSwitchPath),
      message: t`${kind} can be synced in one direction only: disable one of them.`,
    }
  }
}
