import { knows } from '../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { equals, get, pathOf, read } from '../../text/values/tree.ts'
import { sleepSectionOf } from '../topology/sleep.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import { minorNumberOf, type State, stateValueAt } from './state.ts'

/** Whether a change of a section has an effect. */
type Condition = (from: State, to: State, section: string) => boolean

const isOn = (state: State, section: string): boolean =>
  read.word(state.effective, pathOf(`${section}.enabled`)) === 'true'

const turnsOn: Condition = (from, to, section) => !isOn(from, section) && isOn(to, section)
const turnsOff: Condition = (from, to, section) => turnsOn(to, from, section)
const flips: Condition = (from, to, section) => isOn(from, section) !== isOn(to, section)

const specsOf = ({ manifests }: State, kind: string): readonly JsonObject[] =>
  manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [read.map(object, ['spec'])] : []))

/** The chart renders objects of this kind, and they are new or changed. */
const renders =
  (kind: string): Condition =>
  (from, to) =>
    specsOf(to, kind).length > 0 && !equals(specsOf(from, kind), specsOf(to, kind))

/** Whether the new state requires a label or a condition that the old one did not. */
function narrows(from: State, to: State, labels: string, conditions?: string): boolean {
  const before = read.map(from.effective, pathOf(labels))
  const after = read.map(to.effective, pathOf(labels))
  if (Object.keys(after).some((key) => !equals(before[key], after[key]))) return true
  if (conditions === undefined) return false
  const known = read.list(from.effective, pathOf(conditions))
  return read.list(to.effective, pathOf(conditions)).some((one) => !known.some((old) => equals(old, one)))
}

const limitsClasses: Condition = (from, to, section) =>
  isOn(to, section) &&
  (!isOn(from, section) ||
    narrows(from, to, `${section}.selector.matchLabels`, `${section}.selector.matchExpressions`))

const nodes = 'sync.fromHost.nodes'
const pool = `${nodes}.selector.labels`

/** Whether only nodes with certain labels are synced. */
const showsPool = (state: State): boolean =>
  isOn(state, nodes) &&
  stateValueAt(state, `${nodes}.selector.all`) !== true &&
  Object.keys(read.map(state.effective, pathOf(pool))).length > 0

const each = (parent: string, ...keys: readonly string[]): readonly string[] =>
  keys.map((key) => `${parent}.${key}`)

/** Their code is not public, and the manual does not say. */
const closedIntegrations = each('integrations', 'certManager', 'externalSecrets', 'istio', 'kubeVirt')

/**
 * What a changed section does to existing objects, beyond starting or ending their sync. Source: pkg/controllers and pkg/integrations of
 * loft-sh/vcluster 0.36.1; read, not measured.
 * @checked 2026-12-26
 */
const bySection: readonly (readonly [name: EffectName, when: Condition, sections: readonly string[]])[] = [
  [
    'classes-deleted',
    limitsClasses,
    each('sync.fromHost', 'ingressClasses', 'storageClasses', 'runtimeClasses', 'priorityClasses'),
  ],
  ['claims-pending', turnsOn, ['sync.toHost.storageClasses']],
  ['policies-enforced', turnsOn, ['sync.toHost.networkPolicies']],
  ['policies-enforced', renders('NetworkPolicy'), ['policies.networkPolicy']],
  ['metrics-removed', turnsOff, ['integrations.metricsServer']],
  ['new-pods-only', renders('ResourceQuota'), ['policies.resourceQuota']],
  ['new-pods-only', renders('LimitRange'), ['policies.limitRange']],
  ['new-pods-only', flips, ['sync.toHost.serviceAccounts']],
  ['not-documented', flips, closedIntegrations],
]

/** Defaults that differ between versions are not a decision of the user. */
const isEdited = (from: State, to: State, section: string): boolean =>
  !equals(get(from.overrides, pathOf(section)), get(to.overrides, pathOf(section))) &&
  knows(to.catalog, pathOf(section))

function nodeEffects(from: State, to: State): readonly ChangeEffect[] {
  const paths = each(nodes, 'enabled', 'selector.all').map(pathOf)
  if (showsPool(to) && (!showsPool(from) || narrows(from, to, pool)))
    return [effect('nodes-deleted', paths, { within: pathOf(pool) })]
  return narrows(from, to, pool) ? [effect('new-pods-only', [], { within: pathOf(pool) })] : []
}

/** Services that were replicated from the host cluster are deleted from 0.25. Source: pkg/setup/cleanup.go of loft-sh/vcluster. */
function replicationEffects(from: State, to: State): readonly ChangeEffect[] {
  const losesCopy = (path: Path): boolean => {
    const [before = [], after] = [from, to].map(({ effective }) =>
      read.maps(effective, path).map((service) => read.text(service, ['to'])),
    )
    const kept = new Set(after)
    return before.some((name) => !kept.has(name))
  }
  const imported = pathOf('networking.replicateServices.fromHost')
  const exported = pathOf('networking.replicateServices.toHost')
  const inside = minorNumberOf(to) >= 25 ? 'services-deleted' : 'imports-left-in-tenant'
  return [
    ...(losesCopy(imported) ? [effect(inside, [imported])] : []),
    ...(losesCopy(exported) ? [effect('copies-left-on-host', [exported], { steps: [] })] : []),
  ]
}

function sleepEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [sleepSectionOf(from.effective), sleepSectionOf(to.effective)]
  const section = before && after ? undefined : (before ?? after)
  return section ? [effect('not-documented', [], { within: pathOf(section) })] : []
}

const podSecurity = pathOf('policies.podSecurityStandard')
const strictness = (state: State): number =>
  ['baseline', 'restricted'].indexOf(read.text(state.effective, podSecurity))

/** The effects of what tenants may use of the host cluster, and of their limits there. */
export const tenantEffects = (from: State, to: State): readonly ChangeEffect[] => [
  ...bySection.flatMap(([name, when, sections]) =>
    sections
      .filter((section) => isEdited(from, to, section) && when(from, to, section))
      .map((section) => effect(name, [pathOf(`${section}.enabled`)], { within: pathOf(section) })),
  ),
  ...(strictness(to) > strictness(from) ? [effect('pods-not-synced', [podSecurity])] : []),
  ...nodeEffects(from, to),
  ...replicationEffects(from, to),
  ...sleepEffects(from, to),
]
