import { supportsSetting } from '../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { findSleepSection } from '../topology/sleep.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { getChartMinorNumber, type RenderedRelease, readReleaseValue } from './rendered-release.ts'

// Lists what a change of sync settings, policies or integrations does to the objects that tenants already
// have in a running virtual cluster. `from` is the running release, and `to` the new one. A section is a
// dotted path of the values, such as `policies.limitRange`.

/** Whether a change of a section has an effect. */
type Condition = (from: RenderedRelease, to: RenderedRelease, section: string) => boolean

const isOn = (state: RenderedRelease, section: string): boolean =>
  read.switchAsString(state.effective, splitDottedPath(`${section}.enabled`)) === 'true'

const turnsOn: Condition = (from, to, section) => !isOn(from, section) && isOn(to, section)
const turnsOff: Condition = (from, to, section) => turnsOn(to, from, section)
const isToggled: Condition = (from, to, section) => isOn(from, section) !== isOn(to, section)

const listSpecs = ({ manifests }: RenderedRelease, kind: string): readonly JsonObject[] =>
  manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [read.object(object, ['spec'])] : []))

/** Returns a condition that holds if the chart renders objects of this kind, and they are new or changed. */
const rendersChanged =
  (kind: string): Condition =>
  (from, to) =>
    listSpecs(to, kind).length > 0 && !isSameJson(listSpecs(from, kind), listSpecs(to, kind))

/** Whether the new state requires a label or a condition that the old one did not. */
function narrowsSelector(
  from: RenderedRelease,
  to: RenderedRelease,
  labelsPath: string,
  conditions?: string,
): boolean {
  const before = read.object(from.effective, splitDottedPath(labelsPath))
  const after = read.object(to.effective, splitDottedPath(labelsPath))
  if (Object.keys(after).some((key) => !isSameJson(before[key], after[key]))) return true
  if (conditions === undefined) return false
  const oldConditions = read.list(from.effective, splitDottedPath(conditions))
  return read
    .list(to.effective, splitDottedPath(conditions))
    .some((condition) => !oldConditions.some((oldCondition) => isSameJson(oldCondition, condition)))
}

/** Whether the sync of a kind of class is turned on, or now selects fewer classes. */
const limitsClasses: Condition = (from, to, section) =>
  isOn(to, section) &&
  (!isOn(from, section) ||
    narrowsSelector(from, to, `${section}.selector.matchLabels`, `${section}.selector.matchExpressions`))

const nodesSection = 'sync.fromHost.nodes'
const nodeLabelsPath = `${nodesSection}.selector.labels`

/** Whether only nodes with certain labels are synced. */
const syncsOnlyLabelledNodes = (state: RenderedRelease): boolean =>
  isOn(state, nodesSection) &&
  readReleaseValue(state, `${nodesSection}.selector.all`) !== true &&
  Object.keys(read.object(state.effective, splitDottedPath(nodeLabelsPath))).length > 0

const joinPaths = (parent: string, ...keys: readonly string[]): readonly string[] =>
  keys.map((key) => `${parent}.${key}`)

/**
 * The effects of these integrations are unknown: their code is not public, and the manual does not describe
 * them.
 */
const closedSourceIntegrations = joinPaths(
  'integrations',
  'certManager',
  'externalSecrets',
  'istio',
  'kubeVirt',
)

/**
 * What a changed section does to existing objects, beyond starting or ending their sync. Source:
 * pkg/controllers and pkg/integrations of loft-sh/vcluster 0.36.1; read, not measured.
 * @checked 2026-12-26
 */
const sectionEffects: readonly (readonly [name: EffectName, when: Condition, sections: readonly string[]])[] =
  [
    [
      'classes-deleted',
      limitsClasses,
      joinPaths('sync.fromHost', 'ingressClasses', 'storageClasses', 'runtimeClasses', 'priorityClasses'),
    ],
    ['claims-pending', turnsOn, ['sync.toHost.storageClasses']],
    ['policies-enforced', turnsOn, ['sync.toHost.networkPolicies']],
    ['policies-enforced', rendersChanged('NetworkPolicy'), ['policies.networkPolicy']],
    ['metrics-removed', turnsOff, ['integrations.metricsServer']],
    ['new-pods-only', rendersChanged('ResourceQuota'), ['policies.resourceQuota']],
    ['new-pods-only', rendersChanged('LimitRange'), ['policies.limitRange']],
    ['new-pods-only', isToggled, ['sync.toHost.serviceAccounts']],
    ['not-documented', isToggled, closedSourceIntegrations],
  ]

/**
 * Checks whether the user has changed a section. Defaults that differ between chart versions do not count.
 */
const isEdited = (from: RenderedRelease, to: RenderedRelease, section: string): boolean =>
  !isSameJson(
    getAtPath(from.overrides, splitDottedPath(section)),
    getAtPath(to.overrides, splitDottedPath(section)),
  ) && supportsSetting(to.catalog, splitDottedPath(section))

function listNodeSelectorEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const paths = joinPaths(nodesSection, 'enabled', 'selector.all').map(splitDottedPath)
  if (
    syncsOnlyLabelledNodes(to) &&
    (!syncsOnlyLabelledNodes(from) || narrowsSelector(from, to, nodeLabelsPath))
  )
    return [createEffect('nodes-deleted', paths, { fallbackSectionPath: splitDottedPath(nodeLabelsPath) })]
  return narrowsSelector(from, to, nodeLabelsPath)
    ? [createEffect('new-pods-only', [], { fallbackSectionPath: splitDottedPath(nodeLabelsPath) })]
    : []
}

/**
 * Services that were replicated from the host cluster are deleted from 0.25. Source: pkg/setup/cleanup.go of
 * loft-sh/vcluster.
 */
function listReplicationEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const losesCopy = (path: Path): boolean => {
    const listCopyNames = ({ effective }: RenderedRelease): readonly string[] =>
      read.objectList(effective, path).map((service) => read.string(service, ['to']))
    const remainingNames = new Set(listCopyNames(to))
    return listCopyNames(from).some((name) => !remainingNames.has(name))
  }
  const fromHostPath = splitDottedPath('networking.replicateServices.fromHost')
  const toHostPath = splitDottedPath('networking.replicateServices.toHost')
  const fromHostEffect = getChartMinorNumber(to) >= 25 ? 'services-deleted' : 'imports-left-in-tenant'
  return [
    ...(losesCopy(fromHostPath) ? [createEffect(fromHostEffect, [fromHostPath])] : []),
    ...(losesCopy(toHostPath)
      ? [createEffect('copies-left-on-host', [toHostPath], { remedySteps: [] })]
      : []),
  ]
}

function listSleepModeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [before, after] = [findSleepSection(from.effective), findSleepSection(to.effective)]
  // Only turning sleep mode on or off is reported: the section then exists on one side only.
  const section = before && after ? undefined : (before ?? after)
  return section
    ? [createEffect('not-documented', [], { fallbackSectionPath: splitDottedPath(section) })]
    : []
}

const podSecurityPath = splitDottedPath('policies.podSecurityStandard')

/** Higher is stricter: 1 for `restricted`, 0 for `baseline`, and -1 for anything else. */
const rankPodSecurity = (state: RenderedRelease): number =>
  ['baseline', 'restricted'].indexOf(read.string(state.effective, podSecurityPath))

/**
 * Lists the effects of changing which resources of the host cluster tenants may use, and their limits there.
 */
export const listTenantEffects = (from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] => [
  ...sectionEffects.flatMap(([name, applies, sections]) =>
    sections
      .filter((section) => isEdited(from, to, section) && applies(from, to, section))
      .map((section) =>
        createEffect(name, [splitDottedPath(`${section}.enabled`)], {
          fallbackSectionPath: splitDottedPath(section),
        }),
      ),
  ),
  ...(rankPodSecurity(to) > rankPodSecurity(from)
    ? [createEffect('pods-not-synced', [podSecurityPath])]
    : []),
  ...listNodeSelectorEffects(from, to),
  ...listReplicationEffects(from, to),
  ...listSleepModeEffects(from, to),
]
