import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import type { EffectId } from '../../cluster/changes/effect-kinds.ts'
import { type ChangeEffect, getEffectGroup, summariseEffect } from '../../cluster/changes/effect.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { migrateRunningOverrides, type IntermediateUpgrade } from '../../cluster/changes/intermediate.ts'
import type { KubernetesMinorUpgrade } from '../../cluster/changes/kubernetes-upgrade-path.ts'
import { describeSettingMove } from '../../cluster/changes/rows.ts'
import {
  hasPodTemplateChanged,
  type RenderedRelease,
  findReleaseObjects,
} from '../../cluster/changes/rendered-release.ts'
import { type Upgrade, analyseUpgrade, analyseRollback } from '../../cluster/changes/upgrade.ts'
import type { Edit } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import type { ChangeToApply } from '../runbook/installers.ts'
import { type StateFiles, getNewStateFile } from './files.ts'
import { type PlanInput, type PlannedUpgrade, renderStateWithOtherValues } from './input.ts'
import {
  readKubernetesTag,
  switchesToOrFromGuessedHostVersion,
} from '../../cluster/changes/release-versions.ts'

// Lists the upgrades of a plan, each with the version label, notes and file that its step shows. An upgrade
// leads from one release (a chart version with its values) to the next.

/**
 * Lists the upgrades to the intermediate chart versions, followed by `lastUpgrade`, which leads to the
 * configuration that the user wants. `lastUpgrade` is null if nothing is left to change.
 */
export function planChartUpgrades(
  input: PlanInput,
  intermediateUpgrades: readonly IntermediateUpgrade[],
  lastUpgrade: Upgrade | null,
  files: StateFiles,
): readonly PlannedUpgrade[] {
  const upgrades: readonly Upgrade[] = lastUpgrade
    ? [...intermediateUpgrades, lastUpgrade]
    : intermediateUpgrades
  // A single upgrade needs no notes or list of changes, because the plan's table of changes describes it.
  const hasSeveralUpgrades = upgrades.length > 1
  return upgrades.map((upgrade, index) => {
    // `file` is the file that the commands apply. `addedFileName` is a new file with the values of this
    // upgrade, if the plan creates one. With `helm upgrade`, both are the same file. With a HelmRelease, the
    // user copies the values from the added file into `file`.
    const upgradeFiles = files.perUpgrade[index]
    const file = upgradeFiles?.file ?? getNewStateFile(input)
    const addedFileName = upgradeFiles?.addedFileName
    const laterReleases = upgrades.slice(index + 1).map((laterUpgrade) => laterUpgrade.to)
    const convertsLegacyFormat = input.hasLegacyValuesFormat === true && index === 0
    const notes: string[] = []
    if (convertsLegacyFormat) {
      const fileWithValues = addedFileName ?? file
      notes.push(t`The running values have the format before 0.20, and ${fileWithValues} has them converted.`)
    }
    if (hasSeveralUpgrades) notes.push(...listEffectNotes(upgrade))
    return {
      ...upgrade,
      id: upgrade === lastUpgrade ? 'upgrade' : `to-${upgrade.to.catalog.minor}`,
      targetVersionLabel: convertsLegacyFormat ? upgrade.to.catalog.minor : getTargetVersionLabel(upgrade),
      notes,
      changes: hasSeveralUpgrades ? describeValueChanges(input, upgrade, laterReleases) : [],
      file,
      addedFileName,
      undoMethod: analyseRollback(upgrade),
    }
  })
}

/**
 * Lists upgrades of Kubernetes by one minor version each, which keep the chart of `startRelease`.
 * @param fileName the file with the values of `startRelease`, which the user edits for each upgrade
 */
export function toPlannedKubernetesUpgrades(
  input: PlanInput,
  startRelease: RenderedRelease,
  minorUpgrades: readonly KubernetesMinorUpgrade[],
  fileName: string,
): readonly PlannedUpgrade[] {
  const upgrades: PlannedUpgrade[] = []
  for (const { kubeMinor, edit } of minorUpgrades) {
    const from = upgrades.at(-1)?.to ?? startRelease
    const to = renderStateWithOtherValues(input, from, applyEditToValues(from.overrides, edit))
    const upgrade = analyseUpgrade(from, to)
    upgrades.push({
      ...upgrade,
      id: `kubernetes-${kubeMinor}`,
      targetVersionLabel: `Kubernetes ${kubeMinor}`,
      notes: [],
      changes: [],
      file: fileName,
      kubernetesOnlyEdit: edit,
      undoMethod: analyseRollback(upgrade),
    })
  }
  return upgrades
}

/**
 * Returns the new minor version, or the new patch release within a minor version; empty if only values
 * change.
 */
function getTargetVersionLabel({ from, to }: Upgrade): string {
  if (from.catalog.minor !== to.catalog.minor) return to.catalog.minor
  return from.catalog.chartVersion === to.catalog.chartVersion ? '' : to.catalog.chartVersion
}

/** Summarises the effects that set an upgrade apart from the others in the plan. */
function listEffectNotes({ effects }: Upgrade): readonly string[] {
  return effects.filter(needsNote).map(({ name }) => summariseEffect(name))
}

/** A short outage of the API or of etcd is usual in an upgrade. */
const shortOutageEffects: ReadonlySet<EffectId> = new Set(['api-away', 'etcd-away', 'etcd-perhaps-away'])

function needsNote({ name, severity }: ChangeEffect): boolean {
  if (shortOutageEffects.has(name)) return false
  // The upgrade's list of changes already names each dropped setting.
  if (name === 'setting-dropped') return false
  // A note describes what happens during an upgrade, and a refused change does not happen.
  if (getEffectGroup(name) === 'refused') return false
  // etcd is upgraded twice: first to a recent patch release of 3.5, and only then to the minor version 3.6.
  const explainsEtcdUpgrades = name === 'patch-first' || name === 'etcd-minor'
  return explainsEtcdUpgrades || severity !== 'info'
}

/**
 * Describes how an upgrade changes the values. It lists the settings that move, the settings that are
 * dropped, and the `valueCorrections`. Only an intermediate upgrade has corrections: they are edits that the
 * plan adds to make an upgrade safe.
 */
function describeValueChanges(
  input: PlanInput,
  { from, to, valueCorrections = [] }: Upgrade & Partial<IntermediateUpgrade>,
  laterReleases: readonly RenderedRelease[],
): readonly string[] {
  const { moves, droppedPaths } = migrateRunningOverrides(from.overrides, to.catalog)
  // A correction is left out if the values already have it before this upgrade.
  const effectiveCorrections = valueCorrections.filter(({ edits }) =>
    edits.some((edit) => changesValue(from, edit)),
  )
  const formatEdits = (edits: readonly Edit[]): string =>
    edits.map((edit) => formatPlanEdit(input, edit)).join(', ')
  return [
    ...moves.map(describeSettingMove),
    ...droppedPaths.map((path) => describeDroppedSetting(path, to, laterReleases)),
    ...effectiveCorrections.map(({ title, edits }) => `${title}: ${formatEdits(edits)}`),
  ]
}

/** Checks whether an edit gives a setting another value. A setting that is not set counts as null. */
function changesValue({ overrides }: RenderedRelease, edit: Edit): boolean {
  const oldValue = getAtPath(overrides, edit.path) ?? null
  const newValue = edit.op === 'set' ? edit.value : null
  return !isSameJson(oldValue, newValue)
}

function describeDroppedSetting(
  path: Path,
  { catalog }: RenderedRelease,
  laterReleases: readonly RenderedRelease[],
): string {
  const releaseWithSetting = laterReleases.find(({ overrides }) => getAtPath(overrides, path) !== undefined)
  return releaseWithSetting
    ? t`${formatPath(path)} is removed, because ${catalog.minor} lacks it. Its feature is off until ${releaseWithSetting.catalog.minor}.`
    : t`${formatPath(path)} is removed, because ${catalog.minor} lacks it.`
}

/** Formats an edit in YAML notation, such as `sync.toHost.ingresses.enabled: true`. */
export function formatPlanEdit({ installer }: PlanInput, edit: Edit): string {
  // A chart that wraps vCluster has all its settings below one key.
  const wrapperKey = installer.wrapper
  const dottedPath = formatPath(wrapperKey === undefined ? edit.path : [wrapperKey, ...edit.path])
  if (edit.op === 'unset') return t`${dottedPath}: remove`
  const valueText = typeof edit.value === 'string' ? edit.value : JSON.stringify(edit.value)
  return `${dottedPath}: ${valueText}`
}

/**
 * Chooses how the user verifies that `to` has replaced `from`: by the chart version, by the tag of the
 * Kubernetes image, or by the age of the pods. Returns the options for the commands that verify it.
 */
export function chooseDeploymentEvidence(
  from: RenderedRelease,
  to: RenderedRelease,
): Pick<ChangeToApply, 'isPatchUpgrade' | 'kubernetesTag' | 'shouldCheckPodAge'> {
  const changesChart = from.catalog.chartVersion !== to.catalog.chartVersion
  if (changesChart) {
    // The commands always check the chart version. The option only says how exact that check must be: after
    // an upgrade from 0.36.0 to 0.36.1, seeing just any 0.36 would prove nothing.
    return { isPatchUpgrade: from.catalog.minor === to.catalog.minor }
  }

  const newTag = readKubernetesTag(to)
  const changesKubernetes = newTag !== '' && newTag !== readKubernetesTag(from)
  // A release can take its Kubernetes version from the host cluster, and we may only have guessed that
  // version. The tags may then differ only because of our guess.
  if (changesKubernetes && !switchesToOrFromGuessedHostVersion(from, to)) return { kubernetesTag: newTag }

  // Only values change. If that replaces the pods, then young pods prove the change.
  const replacesPods = hasPodTemplateChanged(
    findReleaseObjects(from).controlPlane,
    findReleaseObjects(to).controlPlane,
  )
  return { shouldCheckPodAge: replacesPods }
}
