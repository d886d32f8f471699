import { supportsSetting } from '../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { findEnabledSleepSection } from '../topology/sleep.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { EffectId } from './effect-kinds.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from './rendered-release.ts'

// Lists what a change of sync settings, policies or integrations does to the objects that tenants already
// have in a running virtual cluster. `from` is the running release, and `to` the new one.

/** An effect that editing certain sections of the values can have. */
interface SectionEffect {
  readonly effectId: EffectId
  /** The dotted paths of the sections, such as `policies.limitRange`. */
  readonly sections: readonly string[]
  readonly isTriggered: (from: RenderedRelease, to: RenderedRelease, section: string) => boolean
}

/**
 * What a changed section does to existing objects, beyond starting or ending their sync. Source:
 * pkg/controllers and pkg/integrations of loft-sh/vcluster 0.36.1; read, not measured.
 * @checked 2026-12-26
 */
const sectionEffects: readonly SectionEffect[] = [
  {
    effectId: 'classes-deleted',
    sections: listSubsections('sync.fromHost', [
      'ingressClasses',
      'storageClasses',
      'runtimeClasses',
      'priorityClasses',
    ]),
    isTriggered: areClassesNewlyLimited,
  },
  { effectId: 'claims-pending', sections: ['sync.toHost.storageClasses'], isTriggered: isTurnedOn },
  { effectId: 'policies-enforced', sections: ['sync.toHost.networkPolicies'], isTriggered: isTurnedOn },
  {
    effectId: 'policies-enforced',
    sections: ['policies.networkPolicy'],
    isTriggered: (from, to) => hasNewOrChangedObjects(from, to, 'NetworkPolicy'),
  },
  { effectId: 'metrics-removed', sections: ['integrations.metricsServer'], isTriggered: isTurnedOff },
  {
    effectId: 'new-pods-only',
    sections: ['policies.resourceQuota'],
    isTriggered: (from, to) => hasNewOrChangedObjects(from, to, 'ResourceQuota'),
  },
  {
    effectId: 'new-pods-only',
    sections: ['policies.limitRange'],
    isTriggered: (from, to) => hasNewOrChangedObjects(from, to, 'LimitRange'),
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
export function listTenantEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  return [
    ...listSectionEffects(from, to),
    ...listPodSecurityEffects(from, to),
    ...listNodeSelectorEffects(from, to),
    ...listServiceReplicationEffects(from, to),
    ...listSleepModeEffects(from, to),
  ]
}

function listSubsections(parentSection: string, keys: readonly string[]): readonly string[] {
  return keys.map((key) => `${parentSection}.${key}`)
}

function listSectionEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  for (const { effectId, sections, isTriggered } of sectionEffects) {
    for (const section of sections) {
      const sectionPath = splitDottedPath(section)
      if (isSectionEdited(from, to, sectionPath) && isTriggered(from, to, section)) {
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
function isSectionEdited(from: RenderedRelease, to: RenderedRelease, sectionPath: Path): boolean {
  const isUnchanged = isSameJson(getAtPath(from.overrides, sectionPath), getAtPath(to.overrides, sectionPath))
  return !isUnchanged && supportsSetting(to.catalog, sectionPath)
}

/** `enabled` may be a boolean or a string, and `auto` does not count. */
function isEnabled(release: RenderedRelease, section: string): boolean {
  return read.switchAsString(release.effectiveValues, splitDottedPath(`${section}.enabled`)) === 'true'
}

function isTurnedOn(from: RenderedRelease, to: RenderedRelease, section: string): boolean {
  return !isEnabled(from, section) && isEnabled(to, section)
}

function isTurnedOff(from: RenderedRelease, to: RenderedRelease, section: string): boolean {
  return isEnabled(from, section) && !isEnabled(to, section)
}

function isToggled(from: RenderedRelease, to: RenderedRelease, section: string): boolean {
  return isEnabled(from, section) !== isEnabled(to, section)
}

/** Checks whether the new release renders objects of a kind, with other specs than the running release. */
function hasNewOrChangedObjects(from: RenderedRelease, to: RenderedRelease, kind: string): boolean {
  const newSpecs = listRenderedSpecs(to, kind)
  return newSpecs.length > 0 && !isSameJson(listRenderedSpecs(from, kind), newSpecs)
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
function areClassesNewlyLimited(from: RenderedRelease, to: RenderedRelease, section: string): boolean {
  if (!isEnabled(to, section)) return false
  if (!isEnabled(from, section)) return true
  return (
    hasNewRequiredLabel(from, to, splitDottedPath(`${section}.selector.matchLabels`)) ||
    hasNewRequiredExpression(from, to, splitDottedPath(`${section}.selector.matchExpressions`))
  )
}

function hasNewRequiredLabel(from: RenderedRelease, to: RenderedRelease, labelsPath: Path): boolean {
  const oldLabels = read.object(from.effectiveValues, labelsPath)
  const newLabels = read.object(to.effectiveValues, labelsPath)
  return Object.keys(newLabels).some((key) => !isSameJson(oldLabels[key], newLabels[key]))
}

function hasNewRequiredExpression(
  from: RenderedRelease,
  to: RenderedRelease,
  expressionsPath: Path,
): boolean {
  const oldExpressions = read.list(from.effectiveValues, expressionsPath)
  const newExpressions = read.list(to.effectiveValues, expressionsPath)
  return newExpressions.some(
    (newExpression) => !oldExpressions.some((oldExpression) => isSameJson(oldExpression, newExpression)),
  )
}

/** Reports a stricter Pod Security level. */
function listPodSecurityEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const isStricter = rankPodSecurityLevel(to) > rankPodSecurityLevel(from)
  return isStricter ? [createEffect('pods-not-synced', [podSecurityPath])] : []
}

/** A stricter level has a higher rank. A level that is not in the list has the lowest rank, -1. */
function rankPodSecurityLevel(release: RenderedRelease): number {
  return podSecurityLevelsStrictestLast.indexOf(read.string(release.effectiveValues, podSecurityPath))
}

/**
 * A narrower node selector removes nodes from the virtual cluster if only the selected nodes are synced.
 * Otherwise it affects only new pods.
 */
function listNodeSelectorEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const isSelectorNarrower = hasNewRequiredLabel(from, to, nodeLabelsPath)
  const areFewerNodesSynced =
    areOnlyLabelledNodesSynced(to) && (isSelectorNarrower || !areOnlyLabelledNodesSynced(from))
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
function listServiceReplicationEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  const fromHostPath = splitDottedPath('networking.replicateServices.fromHost')
  if (isAnyServiceCopyDropped(from, to, fromHostPath)) {
    const areCopiesDeleted = getChartMinorNumber(to) >= firstMinorDeletingServiceCopies
    effects.push(
      createEffect(areCopiesDeleted ? 'services-deleted' : 'imports-left-in-tenant', [fromHostPath]),
    )
  }
  const toHostPath = splitDottedPath('networking.replicateServices.toHost')
  if (isAnyServiceCopyDropped(from, to, toHostPath)) {
    // The empty list turns off the remedy steps that this effect has by default.
    effects.push(createEffect('copies-left-on-host', [toHostPath], { remedySteps: [] }))
  }
  return effects
}

function isAnyServiceCopyDropped(from: RenderedRelease, to: RenderedRelease, servicesPath: Path): boolean {
  const remainingCopyNames = new Set(listServiceCopyNames(to, servicesPath))
  return listServiceCopyNames(from, servicesPath).some((name) => !remainingCopyNames.has(name))
}

function listServiceCopyNames({ effectiveValues }: RenderedRelease, servicesPath: Path): readonly string[] {
  return read.objectList(effectiveValues, servicesPath).map((service) => read.string(service, ['to']))
}

/** Reports that sleep mode is turned on or off. Other changes of its settings are not reported. */
function listSleepModeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const oldSleepSection = findEnabledSleepSection(from.effectiveValues)
  const newSleepSection = findEnabledSleepSection(to.effectiveValues)
  if (oldSleepSection && newSleepSection) return []
  const toggledSection = oldSleepSection ?? newSleepSection
  if (!toggledSection) return []
  return [createWholeSectionEffect('not-documented', splitDottedPath(toggledSection))]
}
