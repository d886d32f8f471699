import { t } from '../../../i18n/index.ts'
import {
  describeEtcdChange,
  describeKubernetesChange,
  describeApproximatedCharts,
} from '../../cluster/changes/image-versions.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { canPlanPassValuesFile } from './files.ts'
import type { PlanInput, PlannedUpgrade } from './input.ts'
import { buildCommentPatchBlocks, buildEditFilesSteps } from './patch-steps.ts'
import { buildPointOfNoReturnWarning } from './recovery-steps.ts'
import { formatPlanEdit } from './upgrades.ts'

// The main step of an upgrade applies the new chart and values. This file writes its title, and the text
// before its commands: what changes, and what the user must edit in their files.

/** The ID of the upgrade that leads to the new chart and values, and not to an intermediate version. */
export const lastChartUpgradeId = 'upgrade'
/** An upgrade that changes only Kubernetes has an ID such as `kubernetes-1.34`. */
const kubernetesIdPrefix = 'kubernetes-'

/**
 * Returns a title such as "Upgrade to 0.31". `installerTitle`, such as "Commit the new HelmRelease", is used
 * if there is no version to name, or if the user makes a single upgrade by editing their own files.
 */
export function chooseMainStepTitle(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  installerTitle: string,
): string {
  const { id, targetVersionLabel, kubernetesOnlyEdit } = upgrade
  const hasTargetVersion = targetVersionLabel !== ''
  const hasGitPatches = input.patchesByUpgradeId !== undefined
  const mustEditFilesByHand = !canPlanPassValuesFile(input) && !hasGitPatches
  const isSingleManualUpgrade = mustEditFilesByHand && isDirectUpgrade(input, upgrade)
  if (!hasTargetVersion || isSingleManualUpgrade) return installerTitle
  if (!kubernetesOnlyEdit) return t`Upgrade to ${targetVersionLabel}`
  const kubeMinor = id.slice(kubernetesIdPrefix.length)
  return t`Upgrade Kubernetes to ${kubeMinor}`
}

/** Returns everything in the main step that precedes the installer's commands. */
export function buildMainStepIntroduction(
  input: PlanInput,
  upgrade: PlannedUpgrade,
): readonly RunbookBlock[] {
  // If an earlier step applies a Git patch to the user's files, that step has the warning.
  const hasPatchStep = buildEditFilesSteps(input, upgrade).length > 0
  const warningBlocks = hasPatchStep ? [] : buildPointOfNoReturnWarning(upgrade)
  return [
    ...warningBlocks,
    ...buildImageChangeBlocks(input, upgrade),
    ...upgrade.notes.map(runbookBlock.text),
    ...buildValueChangeBlocks(input, upgrade),
    ...buildEditInstructions(input, upgrade),
    ...buildCommentPatchBlocks(input, upgrade),
  ]
}

/**
 * Checks whether the upgrade leads from the running chart to the new one, without an intermediate version.
 */
function isDirectUpgrade(input: PlanInput, { id, from }: PlannedUpgrade): boolean {
  const startsAtRunningChart = from.catalog === input.runningRelease.catalog
  return startsAtRunningChart && id === lastChartUpgradeId
}

/**
 * Names the new versions of Kubernetes and etcd, and says if the wizard has no data on a chart. A direct
 * upgrade needs no such text, because the plan's table of changes has the same facts.
 */
function buildImageChangeBlocks(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const { from, to, kubernetesOnlyEdit } = upgrade
  if (kubernetesOnlyEdit || isDirectUpgrade(input, upgrade)) return []
  const sentences = [
    ...describeKubernetesChange(from, to),
    ...describeEtcdChange(from, to),
    ...describeApproximatedCharts(from, to),
  ]
  return sentences.length > 0 ? [runbookBlock.text(sentences.join(' '))] : []
}

function buildValueChangeBlocks(
  input: PlanInput,
  { changes: valueChanges, addedFileName: generatedFileName, file: appliedFileName }: PlannedUpgrade,
): readonly RunbookBlock[] {
  const hasGitPatches = input.patchesByUpgradeId !== undefined
  if (valueChanges.length === 0 || hasGitPatches) return []
  const changedFileName = generatedFileName ?? appliedFileName
  return [
    runbookBlock.introduction(t`${changedFileName} has these changes:`),
    ...runbookBlock.list(valueChanges),
  ]
}

/**
 * Tells the user what to change in their files before they run the commands, unless a Git patch does it for
 * them.
 */
function buildEditInstructions(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const hasGitPatches = input.patchesByUpgradeId !== undefined
  if (hasGitPatches) return []
  const { from, to, kubernetesOnlyEdit } = upgrade
  const fileLabel = getFileLabel(input, upgrade)
  if (kubernetesOnlyEdit) {
    return [runbookBlock.introduction(t`In ${fileLabel}, set ${formatPlanEdit(input, kubernetesOnlyEdit)}`)]
  }
  if (canPlanPassValuesFile(input)) return []

  const { chartVersion } = to.catalog
  // If a chart before 0.20 is running, `from` holds the values after their conversion to a newer chart, so
  // its version is not the one in the user's file.
  const isLegacyChartRunning = input.hasLegacyValuesFormat === true
  const changesChart = isLegacyChartRunning || chartVersion !== from.catalog.chartVersion
  const versionSentence = changesChart ? describeVersionChange(input, fileLabel, chartVersion) : ''
  const text = `${versionSentence} ${describeValuesToUse(upgrade)}`.trim()
  return text === '' ? [] : [runbookBlock.introduction(text)]
}

/**
 * Returns how the instructions refer to the user's file. The label is the file's name if the printed command
 * passes the file, or if the file defines the whole release, as a HelmRelease does. Otherwise it is "your
 * file", because the name is unknown or belongs to a values file, which has no chart version to change.
 */
function getFileLabel(input: PlanInput, { file }: PlannedUpgrade): string {
  if (canPlanPassValuesFile(input)) return file
  const isFileKnown = input.files?.newStateFile !== undefined
  const isValuesFile = getInstallerOperations(input.installer).takesValuesFile
  return isFileKnown && !isValuesFile ? file : t`your file`
}

/** Returns an empty text if the values stay the same. */
function describeValuesToUse({ from, to, addedFileName }: PlannedUpgrade): string {
  if (addedFileName !== undefined) return t`Use the values in ${addedFileName}.`
  return isSameJson(from.overrides, to.overrides) ? '' : t`Use the new values.`
}

/**
 * Tells the user where to change the chart version: in the installer's file, or in the Chart.yaml of a chart
 * that wraps vCluster.
 */
export function describeVersionChange({ installer }: PlanInput, fileLabel: string, version: string): string {
  const wrapperKey = installer.wrapper
  const isWrappedInOtherChart = wrapperKey !== undefined
  if (!isWrappedInOtherChart) return t`Change ${fileLabel} to chart ${version}.`
  // If we know the chart's folder and all else that the release is deployed from, the plan prints the
  // commands that deploy it. Otherwise the user must be told how to prepare the chart.
  const hasUnknownInputs = installer.areInputsKnown === false
  const canPrintCommands = installer.chartFolder !== undefined && !hasUnknownInputs
  if (canPrintCommands) {
    return t`In Chart.yaml, set the vCluster dependency to ${version}. The values stay below ${wrapperKey}.`
  }
  return t`In Chart.yaml, set the vCluster dependency to ${version}, raise the version of your chart, and run helm dependency update. The values stay below ${wrapperKey}.`
}
