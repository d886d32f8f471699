import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { getBaseName, getFolderPath } from '../../text/basics.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { toYamlFileName, type InstallerId } from '../../tool-names.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { type PlanFile, type PlanInput, type PlannedUpgrade, getInstallerForCommands } from './input.ts'

// Chooses the file that each upgrade of a plan applies. A state is a chart version with its values. A plan
// leads from the running state, through any intermediate states, to the new state. The user has a file for
// the new state, and sometimes a separate file for the running state. If neither file has the values of a
// state, the plan creates a file.

/**
 * `file` is the file that the commands of an upgrade apply. `addedFileName` is set if the plan creates a file
 * for this upgrade. The two differ if the user has to copy the created values into their own file.
 */
type UpgradeFile = Pick<PlannedUpgrade, 'file' | 'addedFileName'>

export interface StateFiles {
  /** Has one entry for each upgrade, in order. */
  readonly perUpgrade: readonly UpgradeFile[]
  readonly filesToCreate: readonly PlanFile[]
}

type FileWithState = Pick<PlanFile, 'name' | 'state'>

interface FileOptions {
  /**
   * Before the first upgrade, the plan has the user correct the file of the new state, to avoid an error or
   * damage.
   */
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

/**
 * Lists the user's files that a command can apply as they are: the one with the new state, and the one with
 * the running state.
 */
function listUsableUserFiles(
  input: PlanInput,
  states: readonly RenderedRelease[],
  { hasCorrections }: FileOptions,
): readonly FileWithState[] {
  const userFiles: FileWithState[] = []
  const stateInNewStateFile = findStateInNewStateFile(input, states)
  if (stateInNewStateFile) userFiles.push({ name: getNewStateFile(input), state: stateInNewStateFile })

  const runningFileName = input.files?.runningStateFile
  // A file in the values format of charts before 0.20 cannot be applied, because its values must be
  // converted.
  if (runningFileName === undefined || input.hasLegacyValuesFormat) return userFiles
  // If the running state and the new state share one file, correcting that file overwrites the running
  // values.
  const isOverwritten = hasCorrections && runningFileName === input.files?.newStateFile
  if (!isOverwritten) userFiles.push({ name: runningFileName, state: input.runningRelease })
  return userFiles
}

/** Returns the new state if the user's file for it can be applied, and otherwise undefined. */
function findStateInNewStateFile(
  { migrationMessages = [] }: PlanInput,
  states: readonly RenderedRelease[],
): RenderedRelease | undefined {
  // If the new chart rejects the user's values, they must be migrated. In a plan with a single upgrade, the
  // user does that in their own file. With several upgrades, the user's file stays unmigrated.
  const hasSeveralUpgrades = states.length > 1
  const staysUnmigrated = hasSeveralUpgrades && migrationMessages.length > 0
  return staysUnmigrated ? undefined : states.at(-1)
}

/**
 * Chooses the files if the user edits their own file for each upgrade, such as a HelmRelease. If an upgrade
 * changes the values, the plan also creates a file, which only shows the user the new values.
 */
function chooseFilesToEdit(input: PlanInput, states: readonly RenderedRelease[]): StateFiles {
  const stateInNewStateFile = findStateInNewStateFile(input, states)
  const perUpgrade: UpgradeFile[] = []
  const filesToCreate: PlanFile[] = []
  let previousState = input.runningRelease
  for (const [index, state] of states.entries()) {
    const convertsLegacyFormat = input.hasLegacyValuesFormat === true && index === 0
    if (state === stateInNewStateFile) {
      perUpgrade.push({ file: getNewStateFile(input) })
    } else if (convertsLegacyFormat || haveValuesChanged(previousState, state)) {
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

/** Describes a new file for a state, such as `values-0.31.yaml` or `helmrelease-0.31.yaml`. */
function planFileForState(input: PlanInput, state: RenderedRelease): PlanFile {
  const installerFile = input.hasInstallerFile
    ? getInstallerOperations(input.installer).definitionFile
    : undefined
  const [stem = 'values', extension = 'yaml'] = installerFile?.usualName.split('.') ?? []
  const name = chooseUnusedFileName(input, `${stem}-${state.catalog.minor}`, extension)
  return { name, state, isWholeInstallerFile: installerFile !== undefined }
}

/**
 * Returns a file name that none of the user's files has, ignoring folders and letter case. For example, if
 * `values.yaml` exists, the result for `values` and `yaml` is `values.new.yaml`.
 */
function chooseUnusedFileName({ files }: PlanInput, stem: string, extension: string): string {
  const usedNames = new Set(files?.allFileNames.map((file) => getBaseName(file).toLowerCase()))
  let name = stem
  while (usedNames.has(`${name}.${extension}`)) name += '.new'
  // A file that the plan creates includes the secret values. If there is a secrets file, it goes into the
  // same folder.
  const folderPrefix =
    files?.secretValuesFile === undefined ? '' : `${getFolderPath(files.secretValuesFile)}/`
  return `${folderPrefix}${name}.${extension}`
}

/**
 * Returns the name of the file from which the new state is applied. If the real name is unknown, returns a
 * likely name.
 */
export function getNewStateFile(input: PlanInput): string {
  const { files, installer } = input
  const knownName = files?.newStateFile ?? installer.fileName
  if (knownName !== undefined) return knownName
  // Some installers deploy a whole folder. The values are then in the `kustomization.yaml` of a
  // kustomization, or in the `values.yaml` of the user's own chart.
  const { valuesFileInSourceFolder } = getInstallerOperations(installer)
  if (valuesFileInSourceFolder === 'kustomization.yaml') return valuesFileInSourceFolder
  const usesValuesFile = doesCommandTakeValuesFile(input) || valuesFileInSourceFolder === 'values.yaml'
  if (usesValuesFile) return chooseUnusedFileName(input, 'values', 'yaml')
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
  return getInstallerOperations({ tool }).definitionFile?.usualName ?? 'values.yaml'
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
