import {
  isSameJson,
  isBackupJob,
  type Json,
  type JsonObject,
  listPossibleNodeProvisioners,
  getPoolLabel,
  poolLabels,
  setBackupAffinity,
  updateManifests,
  type Platform,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { FormState } from '../../form/step.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { withEtcdAntiAffinity } from './anti-affinity.ts'
import { findNodePool, poolNameLens, withNodePool } from './node-pool.ts'
import {
  listSchedulingPaths,
  readComponentNodesAnswer,
  readNodesAnswer,
  schedulingPathByComponent,
  updateDottedValue,
  writeComponentNodesAnswer,
} from './nodes-answer.ts'
import { doesAffinityAvoidSpotNodes, withSpotNodesExcluded } from './spot-nodes.ts'
import { whichNodesQuestion } from './which-nodes.ts'

// The form asks whether vCluster runs on any node, on no spot nodes, or in a node pool. This file keeps the
// scheduling settings true to that answer when something else changes: a component is turned on or off, a
// backup job is added, or the host platform changes.

interface PlatformChange {
  readonly oldPlatform: Platform | null
  readonly newPlatform: Platform | null
}

const hostManifestsPath = 'experimental.deploy.host.manifestsTemplate'

export const nodeSelectionSetUp: SetUp = {
  question: whichNodesQuestion,
  updateAfterChange: (before, after) => {
    const values = applyAnswerToEtcdAndCoreDns(before, after)
    return updateEtcdAndBackupAffinity(values, before.config.overrides, after.config.release.name)
  },
  adaptToPlatform: (values, oldPlatform, newPlatform) =>
    translateNodeLabels(values, { oldPlatform, newPlatform }),
}

/**
 * Returns the new overrides, in which etcd and CoreDNS follow the current answer. A component gets the answer
 * when it is turned on, or when a pool name appears. It is reset to "any node" when it is turned off.
 */
function applyAnswerToEtcdAndCoreDns(before: FormState, after: FormState): JsonObject {
  const answer = readNodesAnswer(before)
  let values = after.config.overrides
  const isRestrictedToSomeNodes = answer !== null && answer !== 'any'
  if (!isRestrictedToSomeNodes) return values
  // If this very change gives another answer, such as "any node" instead of a pool, the old answer must not
  // be written back.
  const hasAnswerChanged = answer !== readComponentNodesAnswer(values, schedulingPathByComponent.controlPlane)
  if (hasAnswerChanged) return values

  const oldPaths = listSchedulingPaths(before)
  const newPaths = listSchedulingPaths(after)
  // When the user returns to the answer "pool", the wizard restores the earlier pool name. If etcd was turned
  // on in the meantime, it would lack that name, so the name is written to both components again.
  const gainsPoolName = answer === 'pool' && !hasPoolName(before) && hasPoolName(after)
  for (const schedulingPath of [schedulingPathByComponent.etcd, schedulingPathByComponent.coredns]) {
    const isOn = newPaths.includes(schedulingPath)
    const isToggled = isOn !== oldPaths.includes(schedulingPath)
    if (!isToggled && !gainsPoolName) continue
    values = writeComponentNodesAnswer(values, {
      schedulingPath,
      answer: isOn ? answer : 'any',
      sourceConfig: after.config,
    })
  }
  return values
}

function hasPoolName({ config }: FormState): boolean {
  const selector = getDottedValue(config.overrides, `${schedulingPathByComponent.controlPlane}.nodeSelector`)
  return poolNameLens.read(selector) !== undefined
}

/**
 * Updates two affinities when etcd's affinity or the host manifests have changed:
 * - If etcd avoids spot nodes, that affinity would replace its default anti-affinity, so the default is
 *   added.
 * - The backup job avoids spot nodes whenever etcd does.
 */
function updateEtcdAndBackupAffinity(
  values: JsonObject,
  oldValues: JsonObject,
  releaseName: string,
): JsonObject {
  const etcdAffinityPath = `${schedulingPathByComponent.etcd}.affinity`
  const isUnchanged = (path: string): boolean =>
    isSameJson(getDottedValue(oldValues, path), getDottedValue(values, path))
  if (isUnchanged(etcdAffinityPath) && isUnchanged(hostManifestsPath)) return values

  const etcdAvoidsSpot = doesAffinityAvoidSpotNodes(getDottedValue(values, etcdAffinityPath))
  const valuesWithAffinity = updateDottedValue(values, etcdAffinityPath, (affinity) =>
    etcdAvoidsSpot ? withEtcdAntiAffinity(affinity, releaseName) : affinity,
  )
  return updateDottedValue(valuesWithAffinity, hostManifestsPath, (manifestsText) =>
    updateManifests(manifestsText, isBackupJob, (job) =>
      setBackupAffinity(job, { shouldFollowEtcd: etcdAvoidsSpot }),
    ),
  )
}

/** Replaces the pool and spot labels of the old platform by those of the new one, in all components. */
function translateNodeLabels(oldValues: JsonObject, change: PlatformChange): JsonObject {
  let values = oldValues
  for (const schedulingPath of Object.values(schedulingPathByComponent)) {
    values = updateDottedValue(values, `${schedulingPath}.nodeSelector`, (selector) =>
      translatePoolLabel(selector, change),
    )
    values = updateDottedValue(values, `${schedulingPath}.affinity`, (affinity) =>
      translateSpotLabels(affinity, change),
    )
  }
  return values
}

/**
 * Changes the pool label to the new platform's usual one. A custom label is kept, and so is the label of a
 * node provisioner that also runs on the new platform, such as Karpenter.
 */
function translatePoolLabel(
  selector: Json | undefined,
  { oldPlatform, newPlatform }: PlatformChange,
): Json | undefined {
  const { labelKey = '', name = '' } = findNodePool(selector) ?? {}
  const isUsualLabelOfOldPlatform = labelKey === getPoolLabel(oldPlatform)
  const newPlatformLabels = listPossibleNodeProvisioners(newPlatform).map(
    (provisioner) => provisioner.poolLabel,
  )
  const isLabelOfOtherPlatform = poolLabels.includes(labelKey) && !newPlatformLabels.includes(labelKey)
  if (!isUsualLabelOfOldPlatform && !isLabelOfOtherPlatform) return selector
  return withNodePool(selector, { labelKey: getPoolLabel(newPlatform), name })
}

/** Changes the spot labels to those of the new platform, unless the user has edited them. */
function translateSpotLabels(
  affinity: Json | undefined,
  { oldPlatform, newPlatform }: PlatformChange,
): Json | undefined {
  if (!doesAffinityAvoidSpotNodes(affinity)) return affinity
  const equalsGeneratedAffinity = (mode: { readonly isAutoMode: boolean }): boolean =>
    isSameJson(affinity, withSpotNodesExcluded(affinity, oldPlatform, mode))
  const isUnedited =
    equalsGeneratedAffinity({ isAutoMode: false }) || equalsGeneratedAffinity({ isAutoMode: true })
  return isUnedited ? withSpotNodesExcluded(affinity, newPlatform) : affinity
}
