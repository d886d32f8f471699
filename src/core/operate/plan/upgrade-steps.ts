import { t } from '../../../i18n/index.ts'
import type { Finding } from '../../checks/engine/rule.ts'
import {
  describeEtcdChange,
  describeKubernetesChange,
  describeUnseenCharts,
} from '../../cluster/changes/image-versions.ts'
import { describeRestartAfterOrphaning } from '../../cluster/changes/rows.ts'
import { getChartMinorNumber } from '../../cluster/changes/rendered-release.ts'
import { type StepName, stepNames } from '../../cluster/changes/steps.ts'
import { listEnabledProFeatures } from '../../cluster/topology/pro-features.ts'
import { getInstallerOperations, tools } from '../../exchange/installers/tools.ts'
import { buildPlatformConnection } from '../../exchange/installers/shared/connect-platform.ts'
import { findObsoleteObjects } from '../../exchange/installers/shared/obsolete-objects.ts'
import { isSameJson, formatPath } from '../../text/values/tree.ts'
import { buildLicenceBlocks } from '../runbook/install.ts'
import type { AppliedChange } from '../runbook/installers.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import {
  buildUpgradeBackupBlocks,
  needsBackupBeforeUpgrade,
  buildCliSwitchBlocks,
  dependsOnCliVersion,
} from './backups.ts'
import { effectStepWriters, type UpgradeContext } from './effect-steps.ts'
import { commandTakesValuesFile } from './files.ts'
import { findFindingsOnlyInState } from './findings.ts'
import {
  listRequiredStepNames,
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
  getReleaseForCommands,
} from './input.ts'
import { buildCommentPatchBlocks, buildEditFilesSteps } from './patch-steps.ts'
import { formatPlanEdit, findChangedVersions } from './upgrades.ts'
import { warnOfPointOfNoReturn, buildRollbackBlocks } from './recovery-steps.ts'
import { buildHostlessApplyBlocks } from './without-host.ts'

// Turns the upgrades of a plan into steps with commands. Each upgrade leads from one state (a chart version
// with its values) to the next. Its effects, such as a changed immutable field, decide which manual steps
// surround it. An upgrade's `name` is its target version, or empty if only values change. One with an `edit`
// changes only the Kubernetes version. `input.patches` is set if the plan edits the user's files with Git
// patches.

/**
 * Shell variables that replace the versions and the file, so that several upgrades can share their commands.
 */
export type Variables = Pick<AppliedChange, 'version' | 'kubernetes' | 'file'>

/** A step with the details that `table.ts` needs to merge similar upgrades. */
export interface UpgradeStep extends PlanStep {
  readonly isBackup?: boolean
  /** The upgrade that the step makes, and its commands for any version or file. */
  readonly row?: {
    readonly upgrade: PlannedUpgrade
    readonly commands: (variables: Variables) => readonly RunbookBlock[]
  }
}

/**
 * Manual steps after which the cluster differs from Git, so a GitOps tool must be paused before the first of
 * them.
 */
const stepsThatDepartFromGit: ReadonlySet<StepName> = new Set([
  'move-data-first',
  'retain-claims',
  'expand-claims',
  'orphan-statefulset',
  'orphan-service',
  'stop-first',
])

/**
 * After these steps, something is stopped or missing until the upgrade. The new files must be ready before.
 */
const stepsThatNeedNewFiles: ReadonlySet<StepName> = new Set([
  'move-data-first',
  'orphan-statefulset',
  'orphan-service',
  'stop-first',
  'upgrade',
])

/**
 * Returns the steps of all upgrades in order: for each, the licence and warnings, the backup, and the change
 * with its preparation and clean-up.
 */
export function buildUpgradeSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly UpgradeStep[] {
  const backups = upgrades.map((upgrade, index) =>
    needsBackupBeforeUpgrade(upgrade, index === 0) ? buildUpgradeBackupBlocks(input, upgrade) : null,
  )
  const changes = upgrades.map((upgrade) => buildChangeSteps(input, upgrade))
  // If any command depends on the version of the vCluster CLI, each upgrade switches the CLI too. It then
  // always matches the running chart, so all backups have the same commands.
  const allBlocks = [
    ...backups.flatMap((blocks) => blocks ?? []),
    ...changes.flat().flatMap(({ blocks }) => blocks),
  ]
  const needsCli = dependsOnCliVersion(allBlocks)
  const firstBackupNeedsCli = dependsOnCliVersion(backups[0] ?? [])
  return upgrades.flatMap((upgrade, index) => {
    const { id, from, to } = upgrade
    const isFirst = index === 0
    // Steps that can occur in several upgrades need distinct IDs, such as `warnings-0.31`.
    const suffix = id === 'upgrade' ? '' : `-${id.replace(/^to-/, '')}`
    const addSuffix = (step: PlanStep): PlanStep => ({ ...step, id: step.id + suffix })

    const steps: UpgradeStep[] = [
      ...buildLicenceSteps(input, upgrade).map(addSuffix),
      ...buildWarningSteps(input, upgrade, upgrades.slice(0, index)).map(addSuffix),
    ]
    if (isFirst && firstBackupNeedsCli)
      steps.push({
        id: 'cli',
        title: t`Use the vCluster CLI of the running version`,
        blocks: buildCliSwitchBlocks(from),
      })
    const backup = backups[index]
    if (backup)
      steps.push({ ...buildBackupHeading(upgrade, isFirst ? null : suffix), blocks: backup, isBackup: true })

    const isNewCli =
      from.catalog.chartVersion !== to.catalog.chartVersion || (isFirst && !firstBackupNeedsCli)
    for (const step of changes[index] ?? []) {
      if (step.commands)
        steps.push(buildUpgradeStep(input, upgrade, step.title, step.commands, needsCli && isNewCli))
      else steps.push(addSuffix(step))
    }
    return upgrade.isOptional ? steps.map(markStepOptional) : steps
  })
}

export const markStepOptional = <Step extends PlanStep>(step: Step): Step => ({
  ...step,
  title: t`${step.title} (optional)`,
  isOptional: true,
})

/** @param suffix null for the first backup */
function buildBackupHeading(upgrade: PlannedUpgrade, suffix: string | null): Pick<PlanStep, 'id' | 'title'> {
  const { targetVersionLabel, from, to } = upgrade
  const requiredStepName = (['snapshot', 'snapshot-etcd'] as const).find((step) =>
    listRequiredStepNames(upgrade).has(step),
  )
  if (suffix === null)
    return { id: requiredStepName ?? (from.deploymentMode ? 'snapshot' : 'back-up'), title: t`Back up` }
  // The last chart upgrade has no suffix, so its backup gets the new minor version.
  return {
    id: `snapshot${suffix || `-${to.catalog.minor}`}`,
    title: t`Take a fresh backup before ${targetVersionLabel || t`this upgrade`}`,
  }
}

/** Writes the commands of an upgrade. Without variables, they have the real version and file. */
type CommandWriter = (variables: Variables) => readonly RunbookBlock[]

type ChangeStep = PlanStep & { readonly commands?: CommandWriter }

function buildUpgradeStep(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  title: string,
  writeToolCommands: CommandWriter,
  isNewCli: boolean,
): UpgradeStep {
  const { id, targetVersionLabel, from, to, notes, changes, file, addedFileName } = upgrade
  const commands: CommandWriter = (variables) => [
    ...(isNewCli ? buildCliSwitchBlocks(to, variables.version) : []),
    ...writeToolCommands(variables),
  ]
  const isOnlyUpgrade = from.catalog === input.runningRelease.catalog && id === 'upgrade'
  // The general title, such as "Commit the new HelmRelease", is used if there is no version to name, or if
  // the reader has a single upgrade to make in their own files.
  let shownTitle: string
  if (
    targetVersionLabel === '' ||
    (isOnlyUpgrade && !commandTakesValuesFile(input) && !input.patchesByUpgradeId)
  )
    shownTitle = title
  else if (upgrade.kubernetesOnlyEdit) shownTitle = t`Upgrade Kubernetes to ${id.slice('kubernetes-'.length)}`
  else shownTitle = t`Upgrade to ${targetVersionLabel}`
  return {
    id,
    title: shownTitle,
    blocks: [
      ...(buildEditFilesSteps(input, upgrade).length > 0 ? [] : warnOfPointOfNoReturn(upgrade)),
      ...(isOnlyUpgrade || upgrade.kubernetesOnlyEdit ? [] : describeImageChanges(upgrade)),
      ...notes.map(runbookBlock.text),
      ...(changes.length > 0 && !input.patchesByUpgradeId
        ? [
            runbookBlock.introduction(t`${addedFileName ?? file} has these changes:`),
            ...runbookBlock.list(changes),
          ]
        : []),
      ...buildEditInstructions(input, upgrade),
      ...buildCommentPatchBlocks(input, upgrade),
      ...commands({}),
    ],
    row: { upgrade, commands },
  }
}

/** Names the new versions of Kubernetes and etcd. For a single upgrade, the table of changes does that. */
function describeImageChanges({ from, to }: PlannedUpgrade): readonly RunbookBlock[] {
  const sentences = [
    ...describeKubernetesChange(from, to),
    ...describeEtcdChange(from, to),
    ...describeUnseenCharts(from, to),
  ]
  return sentences.length > 0 ? [runbookBlock.text(sentences.join(' '))] : []
}

/** Tells the reader how to change the chart version, for tools with files of their own. */
export function describeVersionChange({ installer }: PlanInput, file: string, version: string): string {
  if (installer.wrapper === undefined) return t`Change ${file} to chart ${version}.`
  if (installer.chartFolder !== undefined && installer.areInputsKnown !== false)
    return t`In Chart.yaml, set the vCluster dependency to ${version}. The values stay below ${installer.wrapper}.`
  return t`In Chart.yaml, set the vCluster dependency to ${version}, raise the version of your chart, and run helm dependency update. The values stay below ${installer.wrapper}.`
}

/** Tells the reader what to change in their files before they run the commands. */
function buildEditInstructions(
  input: PlanInput,
  { from, to, file, addedFileName, kubernetesOnlyEdit }: PlannedUpgrade,
): readonly RunbookBlock[] {
  if (input.patchesByUpgradeId) return []
  // A values file has no chart version, so it is named only if our command passes it.
  const isNamed =
    input.files?.newStateFile !== undefined && !getInstallerOperations(input.installer).takesValuesFile
  const fileLabel = commandTakesValuesFile(input) || isNamed ? file : t`your file`
  if (kubernetesOnlyEdit)
    return [runbookBlock.introduction(t`In ${fileLabel}, set ${formatPlanEdit(input, kubernetesOnlyEdit)}`)]
  if (commandTakesValuesFile(input)) return []
  let values = ''
  if (addedFileName !== undefined) values = t`Use the values in ${addedFileName}.`
  else if (!isSameJson(from.overrides, to.overrides)) values = t`Use the new values.`
  const { chartVersion } = to.catalog
  const isNewChart = input.hasLegacyValuesFormat === true || chartVersion !== from.catalog.chartVersion
  const text = `${isNewChart ? describeVersionChange(input, fileLabel, chartVersion) : ''} ${values}`.trim()
  return text === '' ? [] : [runbookBlock.introduction(text)]
}

/**
 * Returns the steps of one upgrade: the upgrade itself, which alone has `commands`, and the steps that its
 * effects require before and after it.
 */
function buildChangeSteps(input: PlanInput, upgrade: PlannedUpgrade): readonly ChangeStep[] {
  const { from, to, effects, file, undoMethod } = upgrade
  // The warning comes before the files are edited, because a GitOps tool may upgrade as soon as they are
  // committed.
  const editSteps = buildEditFilesSteps(input, upgrade).map((step) => ({
    ...step,
    blocks: [...warnOfPointOfNoReturn(upgrade), ...step.blocks],
  }))
  // The file with the secret values belongs only to the user's file with the new values (`wanted`).
  const laterFiles =
    input.files?.secretValuesFile !== undefined && file === input.files.newStateFile
      ? [input.files.secretValuesFile]
      : []
  if (input.runningRelease.deploymentMode) {
    const commands: CommandWriter = (variables) =>
      buildHostlessApplyBlocks(input, from, to, { file, laterFiles, ...variables })
    return [...editSteps, { id: 'upgrade', title: t`Apply the new values`, blocks: commands({}), commands }]
  }
  const [before, after] = [findRunbookContextOfState(input, from), findRunbookContextOfState(input, to)]
  if (!before || !after) return []
  // Decide which steps the upgrade needs, and collect what their writers must know.
  const requiredStepNames = listRequiredStepNames(upgrade)
  const installer = getInstallerForCommands(input)
  // `choose-the-time` is left out, because `preparations.ts` adds one maintenance window for the whole plan.
  const orderedStepNames = stepNames.filter(
    (name) => name === 'upgrade' || (requiredStepNames.has(name) && name !== 'choose-the-time'),
  )
  const pause = before.isGitOpsPaused
    ? undefined
    : getInstallerOperations(installer).pauseAndResume?.pause(installer)
  const firstManualStep = orderedStepNames.find((name) => stepsThatDepartFromGit.has(name))
  const restart = describeRestartAfterOrphaning(effects)
  const rollback =
    undoMethod.kind === 'roll-back' && requiredStepNames.has('finish-or-roll-back')
      ? buildRollbackBlocks(input, [upgrade])
      : []
  const context: UpgradeContext = {
    before,
    after,
    effects,
    installer,
    file,
    laterFiles,
    ...findChangedVersions(from, to),
    rollback,
    obsolete: findObsoleteObjects(before.view.manifests, after.view.manifests),
    isPaused: pause !== undefined && firstManualStep !== undefined,
  }
  const firstStepWithNewFiles = orderedStepNames.find((name) => stepsThatNeedNewFiles.has(name))

  // Write the steps. The pause and the edits of the files go before the first step that needs them.
  const steps: ChangeStep[] = []
  for (const name of orderedStepNames) {
    const writer = effectStepWriters[name]
    if (!writer) continue
    const introduction: RunbookBlock[] = []
    if (name === firstManualStep) {
      if (pause)
        steps.push({
          id: 'pause',
          title: pause.text,
          blocks: [runbookBlock.titledCommand(pause.text, pause.commands, pause.note)],
        })
      if (restart !== null) introduction.push(runbookBlock.text(restart))
    }
    if (name === firstStepWithNewFiles) {
      steps.push(...editSteps)
      if (name !== 'upgrade') introduction.push(...remindToPrepareFiles(input))
    }
    const commands: CommandWriter = (variables) => writer.blocks({ ...context, ...variables })
    steps.push({
      id: name,
      title: name === 'upgrade' && input.patchesByUpgradeId ? t`Apply the change` : writer.title(context),
      blocks: [...introduction, ...commands({})],
      ...(name === 'upgrade' && { commands }),
    })
  }
  return steps
}

const remindToPrepareFiles = (input: PlanInput): readonly RunbookBlock[] =>
  input.patchesByUpgradeId || input.files?.newStateFile !== undefined || commandTakesValuesFile(input)
    ? []
    : [runbookBlock.warning(t`Have the changed files ready first: the upgrade must follow at once.`)]

/** Returns the step that provides a licence, if the upgrade adds features that need one. */
function buildLicenceSteps(input: PlanInput, { from, to }: PlannedUpgrade): readonly PlanStep[] {
  const [before = [], after = []] = [from, to].map((state) =>
    listEnabledProFeatures({ values: state.effective, chartMinor: getChartMinorNumber(state) }),
  )
  if (after.every(({ name }) => before.some((oldFeature) => oldFeature.name === name))) return []
  const platform = buildPlatformConnection(tools[input.installer.tool], {
    values: to.effective,
    chartMinor: getChartMinorNumber(to),
    release: getReleaseForCommands(input),
  })
  if (!platform) return []
  const blocks =
    before.length > 0
      ? [runbookBlock.text(`${platform.reason}. ${t`Confirm that your licence includes all of these.`}`)]
      : buildLicenceBlocks(platform)
  return [{ id: 'licence', title: platform.title, blocks }]
}

/**
 * Returns the step with the warnings that first appear in this upgrade. Errors are listed only for a
 * Kubernetes-only upgrade: those of a chart upgrade have been corrected already.
 */
function buildWarningSteps(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  earlierUpgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  if (upgrade.targetVersionLabel === '') return []
  const earlierStates = [input.runningRelease, ...earlierUpgrades.map(({ to }) => to)]
  const findings = findFindingsOnlyInState(input, upgrade.to, ...earlierStates).filter(
    ({ severity }) => severity === 'warning' || upgrade.kubernetesOnlyEdit !== undefined,
  )
  if (findings.length === 0) return []
  const blocks = findings.flatMap((finding) => [
    runbookBlock.warning(finding.message),
    ...explainFix(input, finding),
  ])
  const title = findings.some(({ severity }) => severity === 'error')
    ? t`Do not upgrade to ${upgrade.targetVersionLabel} until these errors are fixed`
    : t`Before ${upgrade.targetVersionLabel}: resolve its warnings`
  return [{ id: 'warnings', title, blocks }]
}

function explainFix(input: PlanInput, { fix, paths: [path] }: Finding): PlanStep['blocks'] {
  const edits = fix?.patch.edits ?? []
  if (fix && edits.length > 0)
    return [
      runbookBlock.introduction(t`${fix.title}, from this version on:`),
      ...runbookBlock.list(edits.map((edit) => formatPlanEdit(input, edit))),
    ]
  return path ? [runbookBlock.text(t`The setting is ${formatPath(path)}.`)] : []
}
