import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { implies, selectorToRequirements } from '../../needs/label-requirements.ts'
import { findEnabledSleepSection } from '../../topology/sleep.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from '../rendered-release.ts'

// Lists what a change of sync settings, policies or integrations does to the objects that tenants already
// have in a running virtual cluster.
//
// `createEffect` takes the ID of an effect, and the settings that the user can revert to avoid the effect.
// Its option `fallbackSectionPath` is the section to revert if none of these settings has changed.

/** An effect that editing certain sections of the values can have. */
interface SectionEffect {
  readonly effectId: EffectId
  /** The dotted paths of the sections, such as `policies.limitRange`. */
  readonly sections: readonly string[]
  readonly isTriggered: (
    runningRelease: RenderedRelease,
    newRelease: RenderedRelease,
    section: string,
  ) => boolean
}

/**
 * What a changed section does to existing objects, beyond starting or ending their sync. The source is the
 * code in pkg/controllers and pkg/integrations of loft-sh/vcluster 0.36.1. The effects were not tested on a
 * cluster.
 * @checked 2026-12-26
 */
const sectionEffects: readonly SectionEffect[] = [
  // Classes in the virtual cluster are deleted unless they are synced from the host cluster.
  {
    effectId: 'classes-deleted',
    sections: listSubsections('sync.fromHost', [
      'ingressClasses',
      'storageClasses',
      'runtimeClasses',
      'priorityClasses',
    ]),
    isTriggered: isClassSyncStartedOrNarrowed,
  },
  {
    effectId: 'claims-not-synced',
    sections: ['sync.fromHost.storageClasses'],
    isTriggered: (runningRelease, newRelease, section) =>
      listClassRequirements(newRelease, section).length > 0 &&
      isEnabled(newRelease, 'sync.toHost.persistentVolumeClaims') &&
      isClassSyncStartedOrNarrowed(runningRelease, newRelease, section),
  },
  // New volume claims that name a storage class of the host cluster stay Pending.
  { effectId: 'claims-pending', sections: ['sync.toHost.storageClasses'], isTriggered: isTurnedOn },
  { effectId: 'policies-enforced', sections: ['sync.toHost.networkPolicies'], isTriggered: isTurnedOn },
  {
    effectId: 'policies-enforced',
    sections: ['policies.networkPolicy'],
    isTriggered: (runningRelease, newRelease) =>
      hasNewOrChangedObjects(runningRelease, newRelease, 'NetworkPolicy'),
  },
  { effectId: 'metrics-removed', sections: ['integrations.metricsServer'], isTriggered: isTurnedOff },
  {
    effectId: 'new-pods-only',
    sections: ['policies.resourceQuota'],
    isTriggered: (runningRelease, newRelease) =>
      hasNewOrChangedObjects(runningRelease, newRelease, 'ResourceQuota'),
  },
  {
    effectId: 'new-pods-only',
    sections: ['policies.limitRange'],
    isTriggered: (runningRelease, newRelease) =>
      hasNewOrChangedObjects(runningRelease, newRelease, 'LimitRange'),
  },
  { effectId: 'new-pods-only', sections: ['sync.toHost.serviceAccounts'], isTriggered: isToggled },
  // The effects of these integrations are unknown: their code is not public, and the manual does not describe
  // them.
  {
    effectId: 'not-documented',
    sections: listSubsections('integrations', ['certManager', 'externalSecrets', 'istio', 'kubeVirt']),
    isTriggered: isToggled,
  },
]

const nodesSection = 'sync.fromHost.nodes'
const nodeLabelsPath = splitDottedPath(`${nodesSection}.selector.labels`)
const podSecurityPath = splitDottedPath('policies.podSecurityStandard')
const podSecurityLevelsStrictestLast = ['baseline', 'restricted']

/**
 * From this chart minor on, vCluster deletes its copy of a host Service that is no longer replicated. Source:
 * pkg/setup/cleanup.go of loft-sh/vcluster.
 */
const firstMinorDeletingServiceCopies = 25

/**
 * Lists the effects of changing which resources of the host cluster tenants may use, and their limits there.
 */
export function listTenantEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  return [
    ...listSectionEffects(runningRelease, newRelease),
    ...listPodSecurityEffects(runningRelease, newRelease),
    ...listNodeSelectorEffects(runningRelease, newRelease),
    ...listServiceReplicationEffects(runningRelease, newRelease),
    ...listSleepModeEffects(runningRelease, newRelease),
  ]
}

function listSubsections(parentSection: string, keys: readonly string[]): readonly string[] {
  return keys.map((key) => `${parentSection}.${key}`)
}

function listSectionEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  for (const { effectId, sections, isTriggered } of sectionEffects) {
    for (const section of sections) {
      const sectionPath = splitDottedPath(section)
      if (
        isSectionEdited(runningRelease, newRelease, sectionPath) &&
        isTriggered(runningRelease, newRelease, section)
      ) {
        const enabledPath = splitDottedPath(`${section}.enabled`)
        effects.push(createEffect(effectId, [enabledPath], { fallbackSectionPath: sectionPath }))
      }
    }
  }
  return effects
}

/**
 * Checks whether the user has changed a section that the new chart supports. Defaults that differ between
 * chart versions do not count.
 */
function isSectionEdited(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  sectionPath: Path,
): boolean {
  const isUnchanged = isSameJson(
    getAtPath(runningRelease.overrides, sectionPath),
    getAtPath(newRelease.overrides, sectionPath),
  )
  return !isUnchanged && supportsSetting(newRelease.catalog, sectionPath)
}

/** `enabled` may be a boolean or a string, and `auto` does not count. */
function isEnabled(release: RenderedRelease, section: string): boolean {
  return read.switchAsString(release.effectiveValues, splitDottedPath(`${section}.enabled`)) === 'true'
}

function isTurnedOn(runningRelease: RenderedRelease, newRelease: RenderedRelease, section: string): boolean {
  return !isEnabled(runningRelease, section) && isEnabled(newRelease, section)
}

function isTurnedOff(runningRelease: RenderedRelease, newRelease: RenderedRelease, section: string): boolean {
  return isEnabled(runningRelease, section) && !isEnabled(newRelease, section)
}

function isToggled(runningRelease: RenderedRelease, newRelease: RenderedRelease, section: string): boolean {
  return isEnabled(runningRelease, section) !== isEnabled(newRelease, section)
}

/** Checks whether the new release renders objects of a kind, with other specs than the running release. */
function hasNewOrChangedObjects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  kind: string,
): boolean {
  const newSpecs = listRenderedSpecs(newRelease, kind)
  return newSpecs.length > 0 && !isSameJson(listRenderedSpecs(runningRelease, kind), newSpecs)
}

function listRenderedSpecs({ manifests }: RenderedRelease, kind: string): readonly JsonObject[] {
  return manifests
    .filter(({ object }) => object?.['kind'] === kind)
    .map(({ object }) => read.object(object, ['spec']))
}

/**
 * Checks whether the sync of a kind of class, such as storage classes, is turned on or now selects fewer
 * classes.
 */
function isClassSyncStartedOrNarrowed(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  section: string,
): boolean {
  if (!isEnabled(newRelease, section)) return false
  if (!isEnabled(runningRelease, section)) return true
  const oldRequirements = listClassRequirements(runningRelease, section)
  return listClassRequirements(newRelease, section).some(
    (wanted) => !oldRequirements.some((known) => implies(known, wanted)),
  )
}

const listClassRequirements = ({ effectiveValues }: RenderedRelease, section: string) =>
  selectorToRequirements(read.object(effectiveValues, splitDottedPath(`${section}.selector`)))

function hasNewRequiredLabel(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  labelsPath: Path,
): boolean {
  const oldLabels = read.object(runningRelease.effectiveValues, labelsPath)
  const newLabels = read.object(newRelease.effectiveValues, labelsPath)
  return Object.keys(newLabels).some((key) => !isSameJson(oldLabels[key], newLabels[key]))
}

/**
 * Reports a stricter Pod Security level. Pods that break it keep running, but their status is no longer
 * synced.
 */
function listPodSecurityEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const isStricter = rankPodSecurityLevel(newRelease) > rankPodSecurityLevel(runningRelease)
  return isStricter ? [createEffect('pods-not-synced', [podSecurityPath])] : []
}

/** A stricter level has a higher rank. A level that is not in the list has the lowest rank, -1. */
function rankPodSecurityLevel(release: RenderedRelease): number {
  return podSecurityLevelsStrictestLast.indexOf(read.string(release.effectiveValues, podSecurityPath))
}

/**
 * Reports a narrower selection of nodes. If only the nodes with certain labels are synced, the other nodes
 * are deleted from the virtual cluster. Otherwise the labels only decide where new pods run.
 */
function listNodeSelectorEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const isSelectorNarrower = hasNewRequiredLabel(runningRelease, newRelease, nodeLabelsPath)
  const wasSyncLimited = areOnlyLabelledNodesSynced(runningRelease)
  const isSyncLimited = areOnlyLabelledNodesSynced(newRelease)
  const areFewerNodesSynced = isSyncLimited && (!wasSyncLimited || isSelectorNarrower)
  if (areFewerNodesSynced) {
    const switchPaths = listSubsections(nodesSection, ['enabled', 'selector.all']).map(splitDottedPath)
    return [createEffect('nodes-deleted', switchPaths, { fallbackSectionPath: nodeLabelsPath })]
  }
  return isSelectorNarrower ? [createWholeSectionEffect('new-pods-only', nodeLabelsPath)] : []
}

function areOnlyLabelledNodesSynced(release: RenderedRelease): boolean {
  if (!isEnabled(release, nodesSection)) return false
  const areAllNodesSynced = readReleaseValue(release, `${nodesSection}.selector.all`) === true
  return !areAllNodesSynced && Object.keys(read.object(release.effectiveValues, nodeLabelsPath)).length > 0
}

/**
 * Creates an effect that no single setting causes, so that the user must revert a whole section to avoid it.
 */
function createWholeSectionEffect(effectId: EffectId, sectionPath: Path): ChangeEffect {
  return createEffect(effectId, [], { fallbackSectionPath: sectionPath })
}

/**
 * Reports what happens to the copies of Services that are no longer replicated from or to the host cluster.
 */
function listServiceReplicationEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  const fromHostPath = splitDottedPath('networking.replicateServices.fromHost')
  if (isAnyServiceCopyDropped(runningRelease, newRelease, fromHostPath)) {
    const areCopiesDeleted = getChartMinorNumber(newRelease) >= firstMinorDeletingServiceCopies
    effects.push(
      createEffect(areCopiesDeleted ? 'services-deleted' : 'imports-left-in-tenant', [fromHostPath]),
    )
  }
  const toHostPath = splitDottedPath('networking.replicateServices.toHost')
  if (isAnyServiceCopyDropped(runningRelease, newRelease, toHostPath)) {
    // The empty list turns off the remedy steps that this effect has by default.
    effects.push(createEffect('copies-left-on-host', [toHostPath], { remedySteps: [] }))
  }
  return effects
}

function isAnyServiceCopyDropped(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  servicesPath: Path,
): boolean {
  const remainingCopyNames = new Set(listServiceCopyNames(newRelease, servicesPath))
  return listServiceCopyNames(runningRelease, servicesPath).some((name) => !remainingCopyNames.has(name))
}

function listServiceCopyNames({ effectiveValues }: RenderedRelease, servicesPath: Path): readonly string[] {
  return read.objectList(effectiveValues, servicesPath).map((service) => read.string(service, ['to']))
}

/** Reports that sleep mode is turned on or off. Other changes of its settings are not reported. */
function listSleepModeEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldSleepSection = findEnabledSleepSection(runningRelease.effectiveValues)
  const newSleepSection = findEnabledSleepSection(newRelease.effectiveValues)
  if (oldSleepSection && newSleepSection) return []
  const toggledSection = oldSleepSection ?? newSleepSection
  if (!toggledSection) return []
  return [createWholeSectionEffect('not-documented', splitDottedPath(toggledSection))]
}
