import { t } from '../../../i18n/index.ts'
import { type ChangeEffect, getEffectGroup, summariseEffect, type WorstEffectTexts } from './effect.ts'
import type { EffectGroup, EffectName } from './effect-kinds.ts'
import { type ChangedValueRow, effectsOfNoSingleSetting } from './rows.ts'
import { getChartMinorNumber, type RenderedRelease } from './rendered-release.ts'

// Writes the headline of a change to a running virtual cluster, and the title and note of each group of
// effects below it. The groups are `take-back` (accepted, but harmful), `refused`, `restarts` and `at-once`.
// A row is one changed setting with its effects.

/**
 * Whether every rejected change can still be made by hand: its steps then include the upgrade.
 * `effectsOfNoSingleSetting` belong to no single setting, and do not count.
 */
const canApplyManually = (effects: readonly ChangeEffect[]): boolean =>
  effects.every(
    (change) =>
      getEffectGroup(change.name) !== 'refused' ||
      effectsOfNoSingleSetting.has(change.name) ||
      change.remedySteps.includes('upgrade'),
  )

export const formatEffectGroupTitle = (group: EffectGroup, effects: readonly ChangeEffect[]): string =>
  ({
    'take-back': t`Revert`,
    refused: canApplyManually(effects) ? t`Manual steps` : t`Rejected`,
    restarts: t`Restarts`,
    'at-once': t`Immediately`,
  })[group]

/** The note shown once for a group. */
export function formatEffectGroupNote(group: EffectGroup, effects: readonly ChangeEffect[]): string {
  if (group === 'refused' && canApplyManually(effects))
    return t`Without the steps of the plan, the upgrade is rejected halfway.`
  const generalEffect = effects.find(
    ({ name }) => effectsOfNoSingleSetting.has(name) && getEffectGroup(name) === group,
  )
  if (generalEffect) return summariseEffect(generalEffect.name)
  if (group === 'take-back') return t`This change is not rejected, but it causes damage.`
  return group === 'refused' ? t`This change does not take effect.` : ''
}

/** Each entry has a title, and the effects for which it is used. */
type TitleTable = readonly (readonly [effects: readonly EffectName[], title: () => string])[]

/** Returns the first title of the table that applies to one of the effects, or null. */
function findWorstTitle(titles: TitleTable, effects: readonly ChangeEffect[]): string | null {
  for (const [names, formatTitle] of titles)
    if (effects.some(({ name }) => names.includes(name))) return formatTitle()
  return null
}

/** Titles for the case that only one change causes damage, the worst first. */
const damageTitles: TitleTable = [
  [['namespace-pruned'], () => t`The namespace would be deleted, with all data`],
  [['tenant-emptied', 'service-removed'], () => t`One change would delete all workloads`],
  [
    [
      'etcd-second-cluster',
      'etcd-members-never-join',
      'etcd-quorum-lost',
      'etcd-dead-voters',
      'etcd-back',
      'etcd-skips',
    ],
    () => t`One change would break etcd`,
  ],
  [['kubernetes-back'], () => t`One change would break Kubernetes`],
  [['workers-deleted'], () => t`Workers are deleted, with their volumes`],
  [['nodes-deleted'], () => t`Pods on nodes without these labels are deleted`],
  [['charts-uninstalled'], () => t`Charts are uninstalled from the virtual cluster`],
  [['manifests-deleted'], () => t`Objects are deleted from the virtual cluster`],
]

/**
 * Counts the upgrades that a change takes: one per minor version, as only those are tested, plus one if a
 * patch release must come first.
 */
export const countUpgrades = (
  from: RenderedRelease,
  to: RenderedRelease,
  effects: readonly ChangeEffect[],
): number =>
  Math.max(1, getChartMinorNumber(to) - getChartMinorNumber(from)) +
  Number(effects.some(({ name }) => name === 'patch-first'))

/** Summarises a change by its worst row or effect. `upgradeCount` comes from `countUpgrades`. */
export function buildChangeHeadline(
  rows: readonly ChangedValueRow[],
  effects: readonly ChangeEffect[],
  upgradeCount = 1,
): WorstEffectTexts {
  const damageCount = rows.filter(({ group }) => group === 'take-back').length
  const rejectedCount = rows.filter(({ group }) => group === 'refused').length
  const detail = rows[0]?.explanation ?? ''
  if (damageCount > 0) {
    const singleTitle = findWorstTitle(damageTitles, effects) ?? t`One change causes damage`
    return {
      title: damageCount === 1 ? singleTitle : t`${damageCount} changes cause damage`,
      shortTitle: damageCount === 1 ? t`1 change to revert` : t`${damageCount} changes to revert`,
      detail,
    }
  }
  if (rejectedCount > 0) {
    const [singularTitle, pluralTitle] = canApplyManually(effects)
      ? [t`One change needs manual steps`, t`${rejectedCount} changes need manual steps`]
      : [t`One change is rejected`, t`${rejectedCount} changes are rejected`]
    const title = rejectedCount === 1 ? singularTitle : pluralTitle
    return { title, shortTitle: title, detail }
  }
  const title = findLossTitle(rows, effects) ?? describeRestarts(effects, upgradeCount)
  return { title, shortTitle: title, detail }
}

/**
 * Titles for changes after which something is gone for good, the worst first. They matter more than the
 * restart.
 */
const lossTitles: TitleTable = [
  [['data-left-on-node'], () => t`The data is lost if the pod changes its node`],
  [['etcd-too-old-for-36'], () => t`etcd needs an intermediate upgrade`],
  [['quota-blocks-rollout'], () => t`The quota blocks the rollout`],
  [['paused'], () => t`The control plane stops`],
  [['tenant-pods-recreated'], () => t`All workload pods are recreated`],
  [['distro-converted', 'distro-converted-late'], () => t`k3s is converted to k8s, which cannot be undone`],
  [['address-lost'], () => t`The load balancer and its address are deleted`],
  [['services-deleted'], () => t`Replicated Services are deleted`],
  [['classes-deleted'], () => t`Classes that exist only in the virtual cluster are deleted`],
]

/** Returns the title for the worst thing that the change removes or stops, or null. */
export function findLossTitle(
  rows: readonly ChangedValueRow[],
  effects: readonly ChangeEffect[],
): string | null {
  return (
    findWorstTitle(lossTitles, effects) ??
    rows.find(({ lossTitle }) => lossTitle !== undefined)?.lossTitle ??
    null
  )
}

/** Effects that only accompany a restart of the control plane, and say nothing certain about the API. */
const sideEffects: ReadonlySet<EffectName> = new Set([
  'two-syncers',
  'etcd-perhaps-away',
  'etcd-perhaps-rolling',
])

function describeRestarts(effects: readonly ChangeEffect[], upgradeCount: number): string {
  if (effects.some(({ name }) => name === 'resumed')) return t`The control plane starts again`
  const restart = effects.find(({ name }) => effectsOfNoSingleSetting.has(name) && !sideEffects.has(name))
  if (!restart || restart.name === 'no-restart') return t`Nothing restarts`
  if (restart.name === 'services-restart') return t`The machines restart one at a time`
  const isRolling = restart.name === 'rolling' || restart.name === 'etcd-rolling'
  if (isRolling && effects.some(({ name }) => name === 'etcd-perhaps-away'))
    return upgradeCount > 1
      ? t`${upgradeCount} upgrades, the API may be unavailable meanwhile`
      : t`One restart, the API may be unavailable meanwhile`
  if (upgradeCount > 1)
    return isRolling
      ? t`${upgradeCount} upgrades, the API stays available`
      : t`${upgradeCount} upgrades, the API is unavailable during each`
  return isRolling
    ? t`One restart, the API stays available`
    : t`One restart, the API is unavailable meanwhile`
}
