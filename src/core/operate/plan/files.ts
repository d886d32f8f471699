import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { getBaseName, getFolderPath } from '../../text/basics.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { toYamlFileName, type InstallerId } from '../../tool-names.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { type PlanFile, type PlanInput, type PlannedUpgrade, getInstallerForCommands } from './input.ts'

// Chooses the file names in the commands of an upgrade plan. A state is a chart version with its values, and
// each upgrade applies the file of the state that it leads to. In `input.files`, `running` and `wanted` name
// the user's files with the running and the new state, and `all` lists every input file.

/**
 * Returns the file name that a plan assumes for a tool if it does not know the real one, such as
 * `helmrelease.yaml` or `values.yaml`.
 */
export const getUsualFileName = (tool: InstallerId): string =>
  getInstallerOperations({ tool }).definitionFile?.usualName ?? 'values.yaml'

/**
 * Checks whether our command passes a values file and a version. Otherwise, the reader changes both in their
 * own files.
 */
export const commandTakesValuesFile = ({ installer }: Pick<PlanInput, 'installer'>): boolean =>
  getInstallerOperations(installer).takesValuesFile && installer.areInputsKnown !== false

/**
 * Returns `STEM.EXTENSION`, with `.new` appended to the stem until no input file has that name. Folders and
 * letter case are ignored.
 */
function chooseUnusedFileName({ files }: PlanInput, stem: string, extension: string): string {
  const usedNames = new Set(files?.allFileNames.map((file) => getBaseName(file).toLowerCase()))
  let name = stem
  while (usedNames.has(`${name}.${extension}`)) name += '.new'
  // A new file includes the secret values, so it goes into the folder of the secrets file.
  const folderPrefix =
    files?.secretValuesFile === undefined ? '' : `${getFolderPath(files.secretValuesFile)}/`
  return `${folderPrefix}${name}.${extension}`
}

/** Returns the file from which the new state is applied. */
export function getNewStateFile(input: PlanInput): string {
  const { files, installer } = input
  const knownName = files?.newStateFile ?? installer.fileName
  if (knownName !== undefined) return knownName
  const { valuesFileInSourceFolder } = getInstallerOperations(installer)
  if (valuesFileInSourceFolder === 'kustomization.yaml') return valuesFileInSourceFolder
  return commandTakesValuesFile(input) || valuesFileInSourceFolder
    ? chooseUnusedFileName(input, 'values', 'yaml')
    : toYamlFileName(getInstallerForCommands(input))
}

/**
 * Returns the file to apply for the running state and for intermediate versions. Applying the new file too
 * early would skip versions.
 */
export const getRunningStateFile = (input: PlanInput): string =>
  input.files?.runningStateFile ?? getNewStateFile(input)

export interface StateFiles {
  /**
   * For each upgrade, in order: the `file` that it applies, and the file that was `added` for its values, if
   * any.
   */
  readonly each: readonly Pick<PlannedUpgrade, 'file' | 'addedFileName'>[]
  /** The files that the plan must create. */
  readonly added: readonly PlanFile[]
}

/**
 * Chooses the file for each state. A file is added only for values that are in no file yet.
 * @param states the intermediate states, then the new one
 * @param isCorrected whether the reader edits the new values before the first upgrade
 */
export function chooseStateFiles(
  input: PlanInput,
  states: readonly RenderedRelease[],
  isCorrected: boolean,
): StateFiles {
  // `isOld` means that the running values have the format before 0.20.
  const { runningRelease, files, installer, hasLegacyValuesFormat = false } = input
  // With patches, the user's own file is edited in place for each upgrade.
  if (input.patchesByUpgradeId)
    return { each: states.map(() => ({ file: getNewStateFile(input) })), added: [] }
  const newState = states.at(-1)
  // If the new values had to be migrated for the new chart, the user's file does not have the new state.
  const isMigrated = states.length > 1 && (input.migrationMessages ?? []).length > 0
  const existingFiles: (readonly [name: string, state: RenderedRelease])[] = []
  if (newState && !isMigrated) existingFiles.push([getNewStateFile(input), newState])
  // If both states have one file, a correction overwrites the running values in it.
  const isRunningFileEdited = files?.runningStateFile === files?.newStateFile && isCorrected
  if (files?.runningStateFile !== undefined && !hasLegacyValuesFormat && !isRunningFileEdited)
    existingFiles.push([files.runningStateFile, runningRelease])
  const added: PlanFile[] = []

  function addFile(state: RenderedRelease): string {
    const toolFile = input.hasInstallerFile ? getInstallerOperations(installer).definitionFile : undefined
    const [stem = 'values', extension = 'yaml'] = toolFile?.usualName.split('.') ?? []
    const name = chooseUnusedFileName(input, `${stem}-${state.catalog.minor}`, extension)
    added.push({ name, state, isWholeInstallerFile: toolFile !== undefined })
    existingFiles.push([name, state])
    return name
  }

  function chooseFile(state: RenderedRelease, index: number): StateFiles['each'][number] {
    if (commandTakesValuesFile(input)) {
      const [existingName] =
        existingFiles.find(([, other]) => isSameJson(other.overrides, state.overrides)) ?? []
      if (existingName !== undefined) return { file: existingName }
      const addedName = addFile(state)
      return { file: addedName, addedFileName: addedName }
    }
    // Otherwise, the reader edits their own file for each upgrade. An added file only shows them the values.
    if (state === newState && !isMigrated) return { file: getNewStateFile(input) }
    const previousState = states[index - 1] ?? runningRelease
    const convertsOldFormat = hasLegacyValuesFormat && index === 0
    const keepsValues = isSameJson(previousState.overrides, state.overrides) && !convertsOldFormat
    return { file: getRunningStateFile(input), addedFileName: keepsValues ? undefined : addFile(state) }
  }

  return { each: states.map(chooseFile), added }
}

/**
 * Tells the reader under which name to save their file, if the commands name a file whose real name the plan
 * does not know.
 */
export function buildFileNameHint(input: PlanInput): readonly RunbookBlock[] {
  const { files, installer } = input
  const isNamed = (files?.newStateFile ?? installer.fileName ?? installer.valuesFiles) !== undefined
  if (isNamed || !commandTakesValuesFile(input)) return []
  return [runbookBlock.text(t`Save the new values as ${getNewStateFile(input)} in the current directory.`)]
}
