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
    const values = updateToggledComponents(before, after)
    return alignBackupJobWithEtcd(values, before.config.overrides, after.config.release.name)
  },
  adaptToPlatform: (values, oldPlatform, newPlatform) =>
    translateNodeLabels(values, { oldPlatform, newPlatform }),
}

/**
 * Applies the current answer to etcd or CoreDNS when the component is turned on, and resets the component to
 * "any node" when it is turned off. Returns the new overrides.
 */
function updateToggledComponents(before: FormState, after: FormState): JsonObject {
  const answer = readNodesAnswer(before)
  let values = after.config.overrides
  const isRestrictedToSomeNodes = answer !== null && answer !== 'any'
  if (!isRestrictedToSomeNodes) return values
  const hasAnswerChanged = answer !== readComponentNodesAnswer(values, schedulingPathByComponent.controlPlane)
  if (hasAnswerChanged) return values

  const oldPaths = listSchedulingPaths(before)
  const newPaths = listSchedulingPaths(after)
  // When the user returns to an earlier answer, the wizard restores its pool name, but only for the
  // components that existed at that time. A name that appears is therefore written to all components again.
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
 * Makes the backup job avoid spot nodes whenever etcd does. etcd then has an affinity of its own, which would
 * replace its default anti-affinity, so that default is added to it explicitly.
 */
function alignBackupJobWithEtcd(values: JsonObject, oldValues: JsonObject, releaseName: string): JsonObject {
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
