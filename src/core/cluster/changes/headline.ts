import { t } from '../../../i18n/index.ts'
import {
  type ChangeEffect,
  explainEffect,
  getEffectGroup,
  getEffectRank,
  summariseEffect,
  type WorstEffectTexts,
  isRejectedByHost,
} from './effect.ts'
import type { EffectGroup, EffectId } from './effect-kinds.ts'
import { type ChangedValueRow, effectsOfNoSingleSetting } from './rows.ts'
import { hasEffect } from './version-notes.ts'

// Writes the one-line summary of a change to a running virtual cluster, and the title and note of each group
// of effects below it. A row is one changed setting with its effects.

/** The group of the changes that are accepted but cause damage, so that the user should revert them. */
const damageGroup = 'take-back'

/** The group of the changes that Helm, Kubernetes or the control plane rejects. */
const rejectedGroup = 'refused'

/** A headline, and the effects for which it is used. */
interface EffectTitle {
  readonly effectIds: readonly EffectId[]
  readonly title: () => string
}

/** The headlines for the case that only one change causes damage, the worst first. */
const damageTitles: readonly EffectTitle[] = [
  { effectIds: ['namespace-pruned'], title: () => t`The namespace would be deleted, with all data` },
  {
    effectIds: ['claim-pruned', 'claim-removed'],
    title: () => t`The volume claim would be deleted, with its data`,
  },
  {
    effectIds: [
      'tenant-emptied', // The backing store starts empty.
      'service-removed', // The control plane stops, and synced objects are deleted.
    ],
    title: () => t`One change would delete all workloads`,
  },
  { effectIds: ['etcd-prefix-changed'], title: () => t`The API server would find none of its objects` },
  { effectIds: ['etcd-servers-changed'], title: () => t`The API server would use other etcd servers` },
  { effectIds: ['encryption-removed'], title: () => t`Encrypted Secrets would become unreadable` },
  {
    effectIds: [
      'etcd-second-cluster', // New members form a second, empty cluster.
      'etcd-members-never-join',
      'etcd-quorum-lost',
      'etcd-dead-voters', // Removed members still count towards the quorum.
      'etcd-back', // etcd is downgraded.
      'etcd-skips', // etcd skips a minor version.
    ],
    title: () => t`One change would break etcd`,
  },
  {
    effectIds: ['kubernetes-back'], // Kubernetes is downgraded.
    title: () => t`One change would break Kubernetes`,
  },
  {
    effectIds: ['host-rejects-pods', 'host-rejects-addition'],
    title: () => t`The limits of the namespace block this change`,
  },
  { effectIds: ['workers-deleted'], title: () => t`Workers are deleted, with their volumes` },
  { effectIds: ['nodes-deleted'], title: () => t`Pods on nodes without these labels are deleted` },
  { effectIds: ['charts-uninstalled'], title: () => t`Charts are uninstalled from the virtual cluster` },
  { effectIds: ['manifests-deleted'], title: () => t`Objects are deleted from the virtual cluster` },
]

const conversionTitle: EffectTitle = {
  effectIds: ['distro-converted', 'distro-converted-late'],
  title: () => t`k3s is converted to k8s, which cannot be undone`,
}

/** A plan avoids these jumps with intermediate upgrades, but a merged commit makes them. */
const jumpTitles: readonly EffectTitle[] = [
  { effectIds: ['kubernetes-skips'], title: () => t`Kubernetes skips a minor version` },
  { effectIds: ['minors-skipped'], title: () => t`The upgrade skips chart versions` },
]

/** The headlines for consequences that matter more than a restart, the worst first. */
const seriousConsequenceTitles: readonly EffectTitle[] = [
  { effectIds: ['data-left-on-node'], title: () => t`The data is lost if the pod changes its node` },
  { effectIds: ['etcd-too-old-for-36'], title: () => t`etcd needs an intermediate upgrade` },
  { effectIds: ['quota-blocks-rollout'], title: () => t`The quota blocks the rollout` },
  { effectIds: ['fsgroup-ignored'], title: () => t`The pods may not start again as another user` },
  { effectIds: ['paused'], title: () => t`The control plane stops` },
  { effectIds: ['tenant-pods-recreated'], title: () => t`All workload pods are recreated` },
  conversionTitle,
  { effectIds: ['address-lost'], title: () => t`The load balancer and its address are deleted` },
  { effectIds: ['services-deleted'], title: () => t`Replicated Services are deleted` },
  {
    effectIds: ['classes-deleted'],
    title: () => t`Classes that exist only in the virtual cluster are deleted`,
  },
  {
    effectIds: ['quota-may-block-restart'],
    title: () => t`The quota may keep the control plane from returning`,
  },
]

/** Puts a conversion from k3s before a headline that lacks it, and also the jumps of a direct upgrade. */
export function prependUpgradeTitles(
  headline: string,
  effects: readonly ChangeEffect[],
  route: 'direct' | 'stepwise',
): string {
  const missingTitles = [...(route === 'direct' ? jumpTitles : []), conversionTitle]
    .filter(({ effectIds }) => hasEffect(effects, ...effectIds))
    .map(({ title }) => title())
    .filter((title) => !headline.includes(title))
  return [...missingTitles, headline].join('. ')
}

/** Returns the first title that applies to one of the effects, or null. */
function findWorstTitle(titles: readonly EffectTitle[], effects: readonly ChangeEffect[]): string | null {
  const worstEntry = titles.find(({ effectIds }) => hasEffect(effects, ...effectIds))
  return worstEntry ? worstEntry.title() : null
}

/**
 * Checks whether an effect follows from the change as a whole, and not from one setting. Such an effect says
 * either that the upgrade fails, or what restarts.
 */
function concernsWholeChange({ name }: ChangeEffect): boolean {
  return effectsOfNoSingleSetting.has(name)
}

/**
 * Checks whether every rejected setting can still be changed with manual steps.
 *
 * Each effect lists the steps that remedy it. Some remedies prepare the virtual cluster by hand, and then run
 * the step `upgrade`, which applies the new value. Other remedies have no such step, for example keeping the
 * old value.
 */
function canApplyManually(effects: readonly ChangeEffect[]): boolean {
  const rejectedSettingEffects = effects.filter(
    (effect) => getEffectGroup(effect.name) === rejectedGroup && !concernsWholeChange(effect),
  )
  return rejectedSettingEffects.every(({ remedySteps }) => remedySteps.includes('upgrade'))
}

/**
 * Summarises a change by the worst that it does: damage, a rejection, another serious consequence, or a
 * restart.
 * @param rows the changed settings, sorted with the worst first
 * @param upgradeCount the upgrades in the steps of the plan; null if there is no plan to count them
 */
export function buildChangeHeadline(
  rows: readonly ChangedValueRow[],
  effects: readonly ChangeEffect[],
  upgradeCount: number | null = 1,
  { doesBackupStopApi = false } = {},
): WorstEffectTexts {
  const [worstRow] = rows
  const detail = worstRow?.explanation ?? ''
  const damageCount = rows.filter(({ group }) => group === damageGroup).length
  if (damageCount > 0) return { ...describeDamage(damageCount, effects), detail }
  const rejectedCount = rows.filter(({ group }) => group === rejectedGroup).length
  const seriousTitle = findSeriousConsequenceTitle(rows, effects)
  if (rejectedCount === 0 && seriousTitle === null && hasEffect(effects, 'value-not-checked'))
    return { title: t`Not fully checked`, shortTitle: t`Not fully checked`, detail }
  const title =
    rejectedCount > 0
      ? describeRejections(rejectedCount, effects)
      : (seriousTitle ?? describeRestarts(effects, upgradeCount, { doesBackupStopApi }))
  if (rejectedCount === 0 && hasEffect(effects, 'upgrade-not-checked', 'value-not-checked'))
    return { title: `${t`Not fully checked`}. ${title}`, shortTitle: t`Not fully checked`, detail }
  return { title, shortTitle: title, detail }
}

/**
 * Returns the headline for the worst consequence that matters more than a restart, such as a deleted load
 * balancer, or null if there is none.
 */
export function findSeriousConsequenceTitle(
  rows: readonly ChangedValueRow[],
  effects: readonly ChangeEffect[],
): string | null {
  const effectTitle = findWorstTitle(seriousConsequenceTitles, effects)
  if (effectTitle !== null) return effectTitle
  const rowWithLoss = rows.find(({ lossTitle }) => lossTitle !== undefined)
  return rowWithLoss?.lossTitle ?? null
}

export function formatEffectGroupTitle(group: EffectGroup, effects: readonly ChangeEffect[]): string {
  if (group === damageGroup) return t`Revert`
  if (group === rejectedGroup && hasEffect(effects, 'chart-not-rendered')) return t`Not checked`
  if (group === rejectedGroup && breaksOnlyTeamRules(effects)) return t`Breaks a team rule`
  if (group === rejectedGroup) return canApplyManually(effects) ? t`Manual steps` : t`Rejected`
  return group === 'restarts' ? t`Restarts` : t`Immediately`
}

/** Returns the note that is shown once for a group, or '' if it has none. */
export function formatEffectGroupNote(group: EffectGroup, effects: readonly ChangeEffect[]): string {
  if (group === rejectedGroup && breaksOnlyTeamRules(effects))
    return t`Helm does not check team rules, so this change takes effect if it is deployed.`
  if (group === rejectedGroup && canApplyManually(effects)) {
    return t`Without the steps of the plan, the upgrade is rejected halfway.`
  }
  const wholeChangeEffects = listWholeChangeEffects(group, effects)
  if (group === 'restarts' && wholeChangeEffects.length > 0)
    return [...wholeChangeEffects.map(explainEffect), ...describeVolumeCondition(effects)].join(' ')
  if (wholeChangeEffects[0]) return explainEffect(wholeChangeEffects[0])
  if (group === damageGroup && effects.some(isRejectedByHost))
    return hasEffect(effects, 'api-down') ? summariseEffect('api-down') : ''
  if (group === damageGroup) return t`This change is not rejected, but it causes damage.`
  if (group === rejectedGroup && !hasEffect(effects, 'chart-not-rendered'))
    return t`This change does not take effect.`
  return ''
}

/** Lists the effects of a group that no single setting has, such as each restart, the worst first. */
export function listWholeChangeEffects(
  group: EffectGroup,
  effects: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  const groupEffects = effects.filter(
    (effect) => concernsWholeChange(effect) && getEffectGroup(effect.name) === group,
  )
  const effectsByText = new Map(groupEffects.map((effect) => [explainEffect(effect), effect]))
  return group === 'restarts'
    ? [...effectsByText.values()].toSorted((a, b) => getEffectRank(a.name) - getEffectRank(b.name))
    : groupEffects
}

/** Returns the sentence that follows a promise about the API, if new scheduling rules may break it. */
export function describeVolumeCondition(effects: readonly ChangeEffect[]): readonly string[] {
  return effects.some(({ mayStopApi }) => mayStopApi)
    ? [t`This holds only if the new rules let each pod reach its volume.`]
    : []
}

function describeDamage(
  damageCount: number,
  effects: readonly ChangeEffect[],
): Omit<WorstEffectTexts, 'detail'> {
  if (damageCount > 1) {
    return { title: t`${damageCount} changes cause damage`, shortTitle: t`${damageCount} changes to revert` }
  }
  return {
    title: findWorstTitle(damageTitles, effects) ?? t`One change causes damage`,
    shortTitle: t`1 change to revert`,
  }
}

function breaksOnlyTeamRules(effects: readonly ChangeEffect[]): boolean {
  const rejections = effects.filter(({ name }) => getEffectGroup(name) === rejectedGroup)
  return rejections.length > 0 && rejections.every(({ isTeamRule }) => isTeamRule)
}

function describeRejections(rejectedCount: number, effects: readonly ChangeEffect[]): string {
  if (hasEffect(effects, 'chart-not-rendered')) return t`Not checked`
  if (breaksOnlyTeamRules(effects)) return t`Breaks a team rule`
  if (canApplyManually(effects)) {
    return rejectedCount === 1
      ? t`One change needs manual steps`
      : t`${rejectedCount} changes need manual steps`
  }
  return rejectedCount === 1 ? t`One change is rejected` : t`${rejectedCount} changes are rejected`
}

/** Side effects of a restart. They do not tell how the restart itself goes. */
const effectsAccompanyingRestart: ReadonlySet<EffectId> = new Set([
  'two-syncers', // An old and a new pod run side by side for a moment.
  'etcd-perhaps-away', // etcd may be unavailable for a short time.
  'etcd-perhaps-rolling', // The etcd members may restart one at a time.
])

function isRestartEffect(effect: ChangeEffect): boolean {
  return concernsWholeChange(effect) && !effectsAccompanyingRestart.has(effect.name)
}

/** Says what restarts. The change must be one that causes no damage and is not rejected. */
function describeRestarts(
  effects: readonly ChangeEffect[],
  upgradeCount: number | null,
  { doesBackupStopApi }: { readonly doesBackupStopApi: boolean },
): string {
  if (hasEffect(effects, 'resumed')) return t`The control plane starts again`
  const restartEffect = effects.find(isRestartEffect)
  if (!restartEffect || restartEffect.name === 'no-restart')
    return doesBackupStopApi ? t`The API is unavailable during the backup` : t`Nothing restarts`
  // Without a host cluster, vCluster runs as a service on each machine.
  if (restartEffect.name === 'services-restart') return t`The machines restart one at a time`

  let restarts = t`Pods restart`
  if (upgradeCount !== null) restarts = upgradeCount === 1 ? t`One restart` : t`${upgradeCount} upgrades`
  const mayStrandPod = effects.some(({ mayStopApi }) => mayStopApi)
  const isRollingRestart = restartEffect.name === 'rolling' || restartEffect.name === 'etcd-rolling'
  // Even a rolling restart interrupts the API if etcd is unavailable meanwhile.
  if (isRollingRestart && !doesBackupStopApi && !hasEffect(effects, 'etcd-perhaps-away')) {
    return mayStrandPod
      ? t`${restarts}, the API is at risk unless each pod can reach its volume`
      : t`${restarts}, the API stays available`
  }
  if (mayStrandPod) return t`${restarts}, the API returns only if each pod can reach its volume`
  if (isRollingRestart && doesBackupStopApi) return t`${restarts}, the API is unavailable during the backup`
  if (isRollingRestart) return t`${restarts}, the API may be unavailable meanwhile`
  return (upgradeCount ?? 1) > 1
    ? t`${restarts}, the API is unavailable during each`
    : t`${restarts}, the API is unavailable meanwhile`
}
