import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { getEffectGroup, summariseEffect } from '../../cluster/changes/effect.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { migrateRunningOverrides, type IntermediateUpgrade } from '../../cluster/changes/intermediate.ts'
import type { KubernetesStage } from '../../cluster/changes/kubernetes-upgrade-path.ts'
import { describeSettingMove } from '../../cluster/changes/rows.ts'
import {
  hasPodTemplateChanged,
  type RenderedRelease,
  findReleaseObjects,
} from '../../cluster/changes/rendered-release.ts'
import { type Upgrade, analyseUpgrade, analyseRollback } from '../../cluster/changes/upgrade.ts'
import { dependsOnGuessedHostVersion, readKubernetesTag } from '../../cluster/changes/versions.ts'
import type { Edit } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import type { AppliedChange } from '../runbook/installers.ts'
import { type StateFiles, getNewStateFile } from './files.ts'
import { type PlanInput, type PlannedUpgrade, renderWithOverrides } from './input.ts'

// Lists the upgrades of a plan, each with the name, notes and file that its step shows. An upgrade leads from
// one state (a chart version with its values) to the next.

/**
 * Formats the path of a setting as it is in the user's file: a wrapper chart has all settings below a key.
 */
const formatPathInUserFile = ({ installer: { wrapper } }: PlanInput, path: Path): string =>
  formatPath(wrapper === undefined ? path : [wrapper, ...path])

/** Formats an edit in YAML notation, such as `sync.toHost.ingresses.enabled: true`. */
export const formatPlanEdit = (input: PlanInput, change: Edit): string =>
  change.op === 'unset'
    ? t`${formatPathInUserFile(input, change.path)}: remove`
    : `${formatPathInUserFile(input, change.path)}: ${typeof change.value === 'string' ? change.value : JSON.stringify(change.value)}`

/** These effects need no note, because they occur at every upgrade or have a step of their own. */
const routineEffects: ReadonlySet<EffectName> = new Set([
  'api-away',
  'etcd-away',
  'etcd-perhaps-away',
  'setting-dropped',
])

/** Summarises the effects that set an upgrade apart from the others in the plan. */
const listUpgradeNotes = ({ effects }: Upgrade): readonly string[] =>
  effects
    .filter(
      ({ name, severity }) =>
        !routineEffects.has(name) &&
        getEffectGroup(name) !== 'refused' &&
        // Of the effects with the severity `info`, only two get a note.
        (severity !== 'info' || name === 'patch-first' || name === 'etcd-minor'),
    )
    .map(({ name }) => summariseEffect(name))

function describeDroppedSetting(
  path: Path,
  { catalog }: RenderedRelease,
  laterStates: readonly RenderedRelease[],
): string {
  const stateWithSetting = laterStates.find(({ overrides }) => getAtPath(overrides, path) !== undefined)
  return stateWithSetting
    ? t`${formatPath(path)} is removed, because ${catalog.minor} lacks it. Its feature is off until ${stateWithSetting.catalog.minor}.`
    : t`${formatPath(path)} is removed, because ${catalog.minor} lacks it.`
}

/** Describes how the values of an upgrade differ from those of the state before. */
function describeValueChanges(
  input: PlanInput,
  { from, to, corrections = [] }: Upgrade & Partial<IntermediateUpgrade>,
  laterStates: readonly RenderedRelease[],
): readonly string[] {
  const { moves, dropped } = migrateRunningOverrides(from.overrides, to.catalog)
  const isNew = (edit: Edit): boolean =>
    !isSameJson(getAtPath(from.overrides, edit.path) ?? null, edit.op === 'set' ? edit.value : null)
  return [
    ...moves.map(describeSettingMove),
    ...dropped.map((path) => describeDroppedSetting(path, to, laterStates)),
    ...corrections
      .filter(({ edits }) => edits.some(isNew))
      .map(({ title, edits }) => `${title}: ${edits.map((edit) => formatPlanEdit(input, edit)).join(', ')}`),
  ]
}

/**
 * Returns the new minor version, or the new patch release within a minor version; empty if only values
 * change.
 */
function nameUpgrade({ from, to }: Upgrade): string {
  if (from.catalog.minor !== to.catalog.minor) return to.catalog.minor
  return from.catalog.chartVersion === to.catalog.chartVersion ? '' : to.catalog.chartVersion
}

/** Lists the upgrades to the intermediate versions, then to the new configuration if it differs. */
export function planChartUpgrades(
  input: PlanInput,
  intermediate: readonly IntermediateUpgrade[],
  lastUpgrade: Upgrade | null,
  files: StateFiles,
): readonly PlannedUpgrade[] {
  const upgrades: readonly Upgrade[] = lastUpgrade ? [...intermediate, lastUpgrade] : intermediate
  return upgrades.map((upgrade, index) => {
    const convertsOldFormat = input.hasLegacyValuesFormat === true && index === 0
    const laterStates = upgrades.slice(index + 1).map(({ to }) => to)
    // `added` is a file that the plan has created for the values of this upgrade.
    const { file = getNewStateFile(input), addedFileName } = files.each[index] ?? {}
    return {
      ...upgrade,
      id: upgrade === lastUpgrade ? 'upgrade' : `to-${upgrade.to.catalog.minor}`,
      targetVersionLabel: convertsOldFormat ? upgrade.to.catalog.minor : nameUpgrade(upgrade),
      notes: [
        ...(convertsOldFormat
          ? [
              t`The running values have the format before 0.20, and ${addedFileName ?? file} has them converted.`,
            ]
          : []),
        ...(upgrades.length > 1 ? listUpgradeNotes(upgrade) : []),
      ],
      changes: upgrades.length > 1 ? describeValueChanges(input, upgrade, laterStates) : [],
      file,
      addedFileName,
      undoMethod: analyseRollback(upgrade),
    }
  })
}

/**
 * Lists upgrades of Kubernetes by one minor version each, on the new chart. `file` has the values of `start`.
 */
export function planKubernetesStages(
  input: PlanInput,
  start: RenderedRelease,
  stages: readonly KubernetesStage[],
  file: string,
): readonly PlannedUpgrade[] {
  let from = start
  return stages.map(({ minor, edit }) => {
    const upgrade = analyseUpgrade(
      from,
      renderWithOverrides(input, from, applyEditToValues(from.overrides, edit)),
    )
    from = upgrade.to
    const name = `Kubernetes ${minor}`
    return {
      ...upgrade,
      id: `kubernetes-${minor}`,
      targetVersionLabel: name,
      notes: [],
      changes: [],
      file,
      kubernetesOnlyEdit: edit,
      undoMethod: analyseRollback(upgrade),
    }
  })
}

/**
 * Finds out how the reader can verify that `to` has replaced `from`, apart from the minor version of the
 * chart: by the patch release, the Kubernetes version, or a restart.
 */
export function findChangedVersions(
  from: RenderedRelease,
  to: RenderedRelease,
): Pick<AppliedChange, 'isNewPatch' | 'kubernetes' | 'keepsVersions'> {
  if (from.catalog.chartVersion !== to.catalog.chartVersion)
    return { isNewPatch: from.catalog.minor === to.catalog.minor }
  const tag = readKubernetesTag(to)
  if (tag !== '' && tag !== readKubernetesTag(from) && !dependsOnGuessedHostVersion(from, to))
    return { kubernetes: tag }
  return {
    keepsVersions: hasPodTemplateChanged(
      findReleaseObjects(from).controlPlane,
      findReleaseObjects(to).controlPlane,
    ),
  }
}
