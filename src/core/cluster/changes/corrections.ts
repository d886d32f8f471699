import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { storeDisplayNames, storeEnabledPaths } from '../topology/stores.ts'
import type { Edit } from '../../config.ts'
import type { Path, JsonObject } from '../../text/json.ts'
import { doPathsOverlap, diffValues, isSameJson, getAtPath, splitDottedPath } from '../../text/values/tree.ts'
import { readRedactedSetting } from './changed-settings.ts'
import type { ChangeEffect } from './effect.ts'
import type { RemedyStepId, UpgradeWorkaround } from './remedy-steps.ts'
import { listChangeEffects } from './effects.ts'
import { buildKubernetesVersionEdit, getKubernetesTagToCarryOver } from './kubernetes-upgrade-path.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { etcdMigrationDottedPath, getReleaseStore } from './effects/stores.ts'
import { getReleaseDistro } from './effects/distro-effects.ts'
import { readKubernetesTag, readEtcdTagWithDigest } from './release-versions.ts'
import { getContextPaths } from '../topology/pods/host-pods.ts'

// Some changes would damage a running virtual cluster, for example a smaller volume. Each such effect lists
// the IDs of its "remedy steps", which say what the user must do about it. From those steps, this file
// answers two questions:
// 1. How can the user avoid the effect? A "correction" edits the new values, usually back to the running
//    value.
// 2. How can the user get the change anyway? A "workaround" does that, for example with a new virtual
//    cluster.

/** A change to the new values that removes an effect. */
export interface ValueCorrection {
  /** The label of the button: `Keep 20Gi`. */
  readonly title: string
  readonly edits: readonly Edit[]
}

export interface EffectCorrection extends ValueCorrection {
  /** The effect that the correction removes. */
  readonly effect: ChangeEffect
}

/** The new release after all corrections. */
export interface CorrectedRelease {
  readonly corrections: readonly EffectCorrection[]
  /** The effects that no value can avoid. If there are any, the change is not possible. */
  readonly unavoidableEffects: readonly ChangeEffect[]
  readonly release: RenderedRelease
  /** All effects that remain after the corrections. */
  readonly effects: readonly ChangeEffect[]
}

/** The remedy steps that correct the new values before anything changes in the cluster. */
const correctingSteps: ReadonlySet<RemedyStepId> = new Set([
  'one-replica', // Reduce the control plane to one replica.
  'keep-value', // Go back to the running value of a setting.
  'keep-kubernetes', // Go back to the running version of Kubernetes.
  'keep-etcd', // Go back to the running version of etcd.
  'set-fsgroup', // Let a new user ID access the existing files.
])

/**
 * One correction can require another. For example, after a correction that keeps SQLite, 3 replicas must be
 * reduced to 1. This limit is never reached in practice.
 */
const maxRounds = 12

/**
 * Corrects the new values one effect at a time, because each correction can change the remaining effects.
 * @param render renders the new chart with other overrides
 * @param firstRelease what runs today, if `runningRelease` is only a version on the way
 */
export function correctHarmfulEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  render: (overrides: JsonObject) => RenderedRelease,
  firstRelease = runningRelease,
): CorrectedRelease {
  const corrections: EffectCorrection[] = []
  let correctedRelease = newRelease
  let effects = listChangeEffects(runningRelease, correctedRelease)
  for (let round = 0; round < maxRounds; round++) {
    const correction = findNextCorrection(runningRelease, correctedRelease, effects)
    if (!correction) break
    corrections.push(retitleIfNotRunning(correction, firstRelease, correctedRelease))
    correctedRelease = render(correction.edits.reduce(applyEditToValues, correctedRelease.overrides))
    effects = listChangeEffects(runningRelease, correctedRelease)
  }
  // If an effect still needs a correction now, we have found none for it.
  const unavoidableEffects = effects.filter(needsValueCorrection)
  return {
    corrections,
    unavoidableEffects,
    release: correctedRelease,
    effects,
  }
}

/** "Keep" would read as "change nothing", although the version is one that has never run. */
function retitleIfNotRunning(
  correction: EffectCorrection,
  firstRelease: RenderedRelease,
  newRelease: RenderedRelease,
): EffectCorrection {
  const {
    title,
    edits: [edit],
    effect,
  } = correction
  const keepsVersion = effect.remedySteps.some((step) => step === 'keep-kubernetes' || step === 'keep-etcd')
  if (!keepsVersion || edit?.op !== 'set' || typeof edit.value !== 'string') return correction
  const isRunning = findValueCorrection(firstRelease, newRelease, effect)?.title === title
  return isRunning ? correction : { ...correction, title: t`Set ${removeDigest(edit.value)}` }
}

function findNextCorrection(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  effects: readonly ChangeEffect[],
): EffectCorrection | null {
  const effectsToCorrect = effects.filter(needsValueCorrection)
  // Reducing replicas comes last, because keeping the running backing store may make it unnecessary.
  const replicaEffects = effectsToCorrect.filter(({ remedySteps }) => remedySteps.includes('one-replica'))
  const otherEffects = effectsToCorrect.filter((effect) => !replicaEffects.includes(effect))
  for (const effect of [...otherEffects, ...replicaEffects]) {
    const correction = findValueCorrection(runningRelease, newRelease, effect)
    if (correction) return { ...correction, effect }
  }
  return null
}

/** Checks whether one of the effect's remedy steps is a correction of the new values. */
export function needsValueCorrection({ remedySteps }: ChangeEffect): boolean {
  return remedySteps.some((step) => correctingSteps.has(step))
}

/** Returns the correction that avoids an effect, or null if no value can avoid it. */
export function findValueCorrection(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  effect: ChangeEffect,
): ValueCorrection | null {
  // If an effect has a correcting step, that step is always the first.
  const [firstStep] = effect.remedySteps
  if (firstStep === 'one-replica') return buildSingleReplicaCorrection()
  if (firstStep === 'keep-kubernetes') return buildKubernetesCorrection(runningRelease, newRelease)
  if (firstStep === 'keep-etcd') return buildEtcdCorrection(runningRelease)
  if (firstStep === 'set-fsgroup') return buildFsGroupCorrection(newRelease, effect)
  // Any other effect is avoided by going back to the running values. The step `keep-value` demands that. For
  // an effect without a correcting step, going back is only an offer, in case the user did not intend the
  // change.
  return buildRestoringCorrection(runningRelease, newRelease, effect)
}

function buildSingleReplicaCorrection(): ValueCorrection {
  const replicaCount = 1
  const path = splitDottedPath('controlPlane.statefulSet.highAvailability.replicas')
  return { title: t`Use ${String(replicaCount)} replica`, edits: [{ op: 'set', path, value: replicaCount }] }
}

/** Keeps the Kubernetes version that runs now. */
function buildKubernetesCorrection(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): ValueCorrection {
  // If the distribution changes, the suffix of the running distribution is dropped. For example, from k3s to
  // k8s, `v1.30.2-k3s1` becomes `v1.30.2`.
  const isSameDistro = getReleaseDistro(runningRelease) === getReleaseDistro(newRelease)
  const runningTag = isSameDistro
    ? getKubernetesTagToCarryOver(runningRelease, newRelease)
    : readKubernetesTag(runningRelease).replace(/[-+].*$/, '')
  return {
    title: formatKeepTagTitle(runningTag),
    edits: [buildKubernetesVersionEdit(newRelease, runningTag)],
  }
}

/** Keeps the etcd version that runs now. */
function buildEtcdCorrection(runningRelease: RenderedRelease): ValueCorrection {
  const path = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image.tag')
  const runningTag = readEtcdTagWithDigest(runningRelease)
  return { title: formatKeepTagTitle(runningTag), edits: [{ op: 'set', path, value: runningTag }] }
}

const formatKeepTagTitle = (imageTag: string): string => t`Keep ${removeDigest(imageTag)}`

/** The digest of an image is too long for a button. */
const removeDigest = (imageTag: string): string => imageTag.replace(/@.*$/, '')

/** Sets fsGroup to the ID of the new user, who can then use the existing files. */
function buildFsGroupCorrection({ effectiveValues }: RenderedRelease, effect: ChangeEffect): ValueCorrection {
  const { pod, container } = getContextPaths(effect.affectedComponent ?? 'control-plane')
  const userId =
    getAtPath(effectiveValues, [...container, 'runAsUser']) ??
    getAtPath(effectiveValues, [...pod, 'runAsUser'])
  const path = [...pod, 'fsGroup']
  return { title: t`Set fsGroup`, edits: [{ op: 'set', path, value: userId ?? null }] }
}

/**
 * Restores the running values of the settings that cause an effect. If none of these settings has changed,
 * the effect may name a whole section to restore instead. Returns null if there is nothing to restore.
 */
function buildRestoringCorrection(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  effect: ChangeEffect,
): ValueCorrection | null {
  let edits = buildRestoringEdits(runningRelease, newRelease, effect.paths)
  if (edits.length === 0 && effect.fallbackSectionPath)
    edits = buildRestoringEdits(runningRelease, newRelease, [effect.fallbackSectionPath])
  const [firstEdit] = edits
  if (!firstEdit) return null

  // If the effect comes from enabling another store, the title names the running store: "Keep SQLite".
  const mainCausePath = effect.paths[0] ?? null
  const newStoreEnabledPath = storeEnabledPaths[getReleaseStore(newRelease)]
  const isCausedByNewStore = isSameJson(mainCausePath, newStoreEnabledPath)
  if (isCausedByNewStore)
    return { title: t`Keep ${storeDisplayNames[getReleaseStore(runningRelease)]}`, edits }
  return { title: formatKeepValueTitle(runningRelease, firstEdit.path), edits }
}

/**
 * Builds the edits that restore the running values at, above or below the paths. Skips settings that the new
 * chart does not have.
 */
function buildRestoringEdits(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  pathsToRestore: readonly Path[],
): readonly Edit[] {
  const shouldRestore = (path: Path): boolean =>
    pathsToRestore.some((pathToRestore) => doPathsOverlap(path, pathToRestore))
  return diffValues(runningRelease.effectiveValues, newRelease.effectiveValues)
    .filter(({ path }) => shouldRestore(path) && supportsSetting(newRelease.catalog, path))
    .map(({ path, before }): Edit => {
      const runningValue = before ?? null
      const newDefault = getAtPath(newRelease.catalog.defaults, path) ?? null
      return isSameJson(runningValue, newDefault)
        ? { op: 'unset', path }
        : { op: 'set', path, value: runningValue }
    })
}

/** Matches a text of one line without `{`, which would start JSON or a template. */
const plainLinePattern = /^[^\n{]+$/

/**
 * Names the value only if it is a number or a one-line text. A section, a boolean or a manifest would mean
 * nothing on a button, and a password must not appear there.
 */
function formatKeepValueTitle(release: RenderedRelease, path: Path): string {
  const value = getAtPath(release.effectiveValues, path)
  const isPlainLine =
    typeof value === 'string' && plainLinePattern.test(value) && readRedactedSetting(release, path) === value
  return typeof value === 'number' || isPlainLine ? t`Keep ${String(value)}` : t`Keep the current setting`
}

/**
 * Returns the correction that migrates the data from deployed to embedded etcd, or null for any other change.
 * Deployed etcd keeps running until its data is copied, so the correction also restores the running settings
 * of its StatefulSet. Source: vcluster-docs migrate-etcd-backing-store.mdx,
 * chart/templates/etcd-statefulset.yaml.
 */
export function buildEtcdMigration(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): ValueCorrection | null {
  if (getReleaseStore(runningRelease) !== 'deployed-etcd' || getReleaseStore(newRelease) !== 'embedded-etcd')
    return null
  const enableMigration: Edit = { op: 'set', path: splitDottedPath(etcdMigrationDottedPath), value: true }
  const statefulSetPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet')
  return {
    title: t`Migrate the data`,
    edits: [enableMigration, ...buildRestoringEdits(runningRelease, newRelease, [statefulSetPath])],
  }
}

/**
 * With these remedy steps, the running virtual cluster must keep its old value for good. A user who wants the
 * new value therefore needs a new virtual cluster.
 *
 * `keep-kubernetes` is not among these steps. It is also the remedy for skipping a Kubernetes version, which
 * needs no new virtual cluster.
 */
const stepsThatKeepValueForGood: ReadonlySet<RemedyStepId> = new Set(['keep-value', 'keep-etcd'])

/** These remedy steps make the change possible. The user carries them out by hand. */
const manualSteps: ReadonlySet<RemedyStepId> = new Set([
  'orphan-statefulset', // Delete the StatefulSet, but not its pods.
  'orphan-service', // Delete the Service, but not what it owns.
  'check-zones',
  'move-data-first',
  'try-on-a-copy',
  'newest-etcd-35-first', // Install the latest etcd 3.5 before 3.6.
])

/**
 * Returns the workaround for the change that causes an effect, or undefined if its remedy steps call for
 * none.
 */
export function findUpgradeWorkaround({ remedySteps }: ChangeEffect): UpgradeWorkaround | undefined {
  if (remedySteps.some((step) => stepsThatKeepValueForGood.has(step))) return 'new-cluster'
  if (remedySteps.some((step) => manualSteps.has(step))) return 'steps'
  return undefined
}
