import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { getBaseName, getFolderPath } from '../../text/basics.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { toYamlFileName, type InstallerId } from '../../tool-names.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { type PlanFile, type PlanInput, type PlannedUpgrade, getInstallerForCommands } from './input.ts'

// Chooses the file that each upgrade of a plan applies.
//
// A "state" is a chart version with its values. A plan leads from the running state, through any intermediate
// states, to the new state. The user has up to two files:
// - The "new-state file" has the values of the new state.
// - The "running-state file" has the values that run now. It can be the same file as the new-state file.
//
// Each of these files is either a values file or an "installer file". An installer file defines the whole
// release and contains its values, as a HelmRelease or a Terraform file does.
//
// If a state needs values that are in neither file, the plan creates a file.

/**
 * `file` is the file that the commands of an upgrade apply. `addedFileName` is the file that the plan creates
 * for the upgrade, if any.
 */
type UpgradeFile = Pick<PlannedUpgrade, 'file' | 'addedFileName'>

export interface StateFiles {
  /** Has one entry for each upgrade, in order. */
  readonly perUpgrade: readonly UpgradeFile[]
  readonly filesToCreate: readonly PlanFile[]
}

type FileWithState = Pick<PlanFile, 'name' | 'state'>

interface FileOptions {
  /** Whether the plan starts with steps that tell the user to edit the new-state file. */
  readonly hasCorrections: boolean
}

/**
 * Chooses the file for each state. That depends on how the values reach the installer:
 * - Git patches change the user's file, so each upgrade applies that same file.
 * - A command such as `helm upgrade` takes a values file, so each state can have its own.
 * - Otherwise, the user edits their file by hand for each upgrade.
 * @param states the intermediate states, then the new one
 */
export function chooseStateFiles(
  input: PlanInput,
  states: readonly RenderedRelease[],
  options: FileOptions,
): StateFiles {
  const editsFilesWithGitPatches = input.patchesByUpgradeId !== undefined
  if (editsFilesWithGitPatches)
    return { perUpgrade: states.map(() => ({ file: getNewStateFile(input) })), filesToCreate: [] }
  if (doesCommandTakeValuesFile(input)) return chooseValuesFiles(input, states, options)
  return chooseFilesToEdit(input, states)
}

/** Chooses the files if the commands take a values file. States with the same values share one file. */
function chooseValuesFiles(
  input: PlanInput,
  states: readonly RenderedRelease[],
  options: FileOptions,
): StateFiles {
  const userFiles = listUsableUserFiles(input, states, options)
  const perUpgrade: UpgradeFile[] = []
  const filesToCreate: PlanFile[] = []
  for (const state of states) {
    const hasSameValues = (file: FileWithState): boolean => isSameJson(file.state.overrides, state.overrides)
    const matchingFile = userFiles.find(hasSameValues) ?? filesToCreate.find(hasSameValues)
    if (matchingFile) {
      perUpgrade.push({ file: matchingFile.name })
    } else {
      const fileToCreate = planFileForState(input, state)
      filesToCreate.push(fileToCreate)
      perUpgrade.push({ file: fileToCreate.name, addedFileName: fileToCreate.name })
    }
  }
  return { perUpgrade, filesToCreate }
}

/** Lists those of the user's two files that a command can apply as they are. */
function listUsableUserFiles(
  input: PlanInput,
  states: readonly RenderedRelease[],
  { hasCorrections }: FileOptions,
): readonly FileWithState[] {
  const userFiles: FileWithState[] = []
  const newState = states.at(-1)
  if (newState && isNewStateFileUsable(input, states)) {
    userFiles.push({ name: getNewStateFile(input), state: newState })
  }

  const runningFileName = input.files?.runningStateFile
  if (runningFileName === undefined) return userFiles
  // A file in the format of charts before 0.20 cannot be applied to a newer chart.
  if (input.hasLegacyValuesFormat) return userFiles
  // If the user has only one file and edits it first, that file no longer has the running values.
  const isOverwritten = hasCorrections && runningFileName === input.files?.newStateFile
  if (!isOverwritten) userFiles.push({ name: runningFileName, state: input.runningRelease })
  return userFiles
}

/**
 * Checks whether the last upgrade can apply the new-state file.
 *
 * The file may have outdated settings that the new chart rejects. A plan with a single upgrade tells the user
 * to update those settings in the file, so the file can still be applied. A plan with several upgrades leaves
 * the outdated file alone.
 */
function isNewStateFileUsable(
  { migrationMessages = [] }: PlanInput,
  states: readonly RenderedRelease[],
): boolean {
  // There is a message for each outdated setting.
  const hasOutdatedSettings = migrationMessages.length > 0
  const hasSingleUpgrade = states.length === 1
  return !hasOutdatedSettings || hasSingleUpgrade
}

/**
 * Chooses the files if the user edits a file by hand, such as a HelmRelease. Until the new-state file can be
 * applied, the user edits and applies the running-state file for each upgrade. If such an upgrade needs other
 * values, the plan creates a file from which the user copies them.
 */
function chooseFilesToEdit(input: PlanInput, states: readonly RenderedRelease[]): StateFiles {
  const newState = states.at(-1)
  const perUpgrade: UpgradeFile[] = []
  const filesToCreate: PlanFile[] = []
  let previousState = input.runningRelease
  for (const [index, state] of states.entries()) {
    // The first upgrade must replace values in the format before 0.20, even if their meaning stays the same.
    const replacesLegacyFormat = input.hasLegacyValuesFormat === true && index === 0
    if (state === newState && isNewStateFileUsable(input, states)) {
      perUpgrade.push({ file: getNewStateFile(input) })
    } else if (replacesLegacyFormat || haveValuesChanged(previousState, state)) {
      const fileToCreate = planFileForState(input, state)
      filesToCreate.push(fileToCreate)
      perUpgrade.push({ file: getRunningStateFile(input), addedFileName: fileToCreate.name })
    } else {
      perUpgrade.push({ file: getRunningStateFile(input) })
    }
    previousState = state
  }
  return { perUpgrade, filesToCreate }
}

function haveValuesChanged(previousState: RenderedRelease, state: RenderedRelease): boolean {
  return !isSameJson(previousState.overrides, state.overrides)
}

/**
 * Describes a new file for a state. If we have the user's installer file, the new file is a changed copy,
 * such as `helmrelease-0.31.yaml`. Otherwise, the new file is a values file, such as `values-0.31.yaml`.
 */
function planFileForState(input: PlanInput, state: RenderedRelease): PlanFile {
  const installerFileName = input.hasInstallerFile ? getUsualInstallerFileName(input.installer) : undefined
  const [stem = 'values', extension = 'yaml'] = installerFileName?.split('.') ?? []
  const name = chooseUnusedFilePath(input, `${stem}-${state.catalog.minor}`, extension)
  return { name, state, isWholeInstallerFile: installerFileName !== undefined }
}

/** Returns a name such as `helmrelease.yaml`, or undefined if the installer has no installer file. */
function getUsualInstallerFileName(
  installer: Pick<PlanInput['installer'], 'tool' | 'wrapper' | 'isRendered'>,
): string | undefined {
  return getInstallerOperations(installer).definitionFile?.usualName
}

/**
 * Returns a path for a new file that overwrites none of the user's files. For example, if `values.yaml`
 * exists in any folder and any letter case, the result for `values` and `yaml` is `values.new.yaml`.
 */
function chooseUnusedFilePath({ files }: PlanInput, stem: string, extension: string): string {
  const usedNames = new Set(files?.allFileNames.map((file) => getBaseName(file).toLowerCase()))
  let unusedStem = stem
  while (usedNames.has(`${unusedStem}.${extension}`)) unusedStem += '.new'
  const fileName = `${unusedStem}.${extension}`
  if (files?.secretValuesFile === undefined) return fileName
  // The new file will contain the secret values too, so it belongs in the folder of the user's secrets file.
  return `${getFolderPath(files.secretValuesFile)}/${fileName}`
}

/**
 * Returns the name of the new-state file. If the real name is unknown, returns a name under which the user
 * probably has the file, or can save it.
 */
export function getNewStateFile(input: PlanInput): string {
  const { files, installer } = input
  const knownName = files?.newStateFile ?? installer.fileName
  if (knownName !== undefined) return knownName
  // Some installers deploy a whole folder, in which the file with the values has a fixed name. That name is
  // `kustomization.yaml` for a kustomization, and `values.yaml` for the user's own chart.
  const fixedName = getInstallerOperations(installer).valuesFileInSourceFolder
  if (fixedName === 'kustomization.yaml') return fixedName
  // The user has yet to save the new values, and must not overwrite another file with them.
  const needsValuesFile = doesCommandTakeValuesFile(input) || fixedName === 'values.yaml'
  if (needsValuesFile) return chooseUnusedFilePath(input, 'values', 'yaml')
  // Otherwise, the file is named after the installer's object, such as a HelmRelease.
  return toYamlFileName(getInstallerForCommands(input))
}

/**
 * Returns the name of the file to apply for the running state and for intermediate versions. If there is no
 * separate one, the user has a single file, and edits it for each upgrade.
 */
export function getRunningStateFile(input: PlanInput): string {
  // A separate file is preferred, because applying the new file too early would skip versions.
  return input.files?.runningStateFile ?? getNewStateFile(input)
}

/**
 * Returns the file name that a plan assumes for an installer if it does not know the real one, such as
 * `helmrelease.yaml` or `values.yaml`.
 */
export function getDefaultInstallerFileName(tool: InstallerId): string {
  return getUsualInstallerFileName({ tool }) ?? 'values.yaml'
}

/**
 * Checks whether the plan can print a command that passes a values file and a version, such as
 * `helm upgrade`. Otherwise, the user changes both in their own files.
 */
export function doesCommandTakeValuesFile({ installer }: Pick<PlanInput, 'installer'>): boolean {
  // The command would be incomplete if the release is also deployed from files that we do not know.
  const hasUnknownFiles = installer.areInputsKnown === false
  return getInstallerOperations(installer).takesValuesFile && !hasUnknownFiles
}

/**
 * Tells the user under which name to save their file, if the commands name a file whose real name the plan
 * does not know.
 */
export function buildFileNameHint(input: PlanInput): readonly RunbookBlock[] {
  const { files, installer } = input
  const isNameKnown = (files?.newStateFile ?? installer.fileName ?? installer.valuesFiles) !== undefined
  if (isNameKnown || !doesCommandTakeValuesFile(input)) return []
  return [runbookBlock.text(t`Save the new values as ${getNewStateFile(input)} in the current directory.`)]
}
