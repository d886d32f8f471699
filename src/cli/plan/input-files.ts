import { dirname } from 'node:path'
import { type InstallerDetails, isSameJson } from '../../core/index.ts'
import { isInSecretsFolder, getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { InputFiles } from '../../core/operate/plan/plan.ts'
import type { LoadedChange } from './load-change.ts'
import type { PlanSide } from './sides.ts'
import type { PathOrText } from '../command.ts'

// The steps of `plan --from FILE --to FILE` are commands that the user runs. This file decides which of the
// user's own files and folders those commands can name. A "side" is what `--from` or `--to` was read into.
// The plan calls the release of `--from` the running state, and that of `--to` the new state.

export function listFilesForPlanCommands(change: LoadedChange): InputFiles {
  const { options, runningSide, installer } = change
  const allInputs = [options.from, options.to, options.cluster, options.config].flat()
  const secretValuesFile = findSecretValuesFile(change)
  return {
    secretValuesFile,
    allFileNames: allInputs.filter((input) => typeof input === 'string'),
    runningStateFile: findUsableFile(options.from, runningSide, installer),
    newStateFile: findNewStateFile(change, secretValuesFile),
  }
}

/**
 * Returns the folder of a wrapper chart, which has vCluster as a dependency, if all values files are beside
 * the same Chart.yaml.
 */
export function findWrapperChartFolder({ runningSide, newSideAsWritten }: LoadedChange): string | undefined {
  const wrapperSides = [runningSide, newSideAsWritten].filter(
    ({ declaredChart }) => declaredChart?.versionSource === 'Chart.yaml',
  )
  const folders = [...new Set(wrapperSides.map(({ sources }) => dirname(sources.at(-1)?.name ?? '')))]
  return folders.length === 1 ? folders[0] : undefined
}

/**
 * Returns the second `--to` file, if it is the private file in which the wizard's download keeps its secrets.
 * The commands pass it after the first file, so that no step copies the secrets anywhere else.
 */
function findSecretValuesFile({ options, installer }: LoadedChange): string | undefined {
  if (options.to?.length !== 2) return undefined
  const [, secondInput] = options.to
  if (typeof secondInput !== 'string') return undefined
  const pathWithSlashes = secondInput.replaceAll('\\', '/')
  if (!isInSecretsFolder(pathWithSlashes)) return undefined
  return getInstallerOperations(installer).takesValuesFile ? secondInput : undefined
}

/**
 * Returns the `--to` file that the commands can name. If a second file has the secrets, this is the first
 * file.
 */
function findNewStateFile(change: LoadedChange, secretValuesFile: string | undefined): string | undefined {
  const { options, newSideAsWritten, newSideWithSetFlags, installer } = change
  // A command such as `helm upgrade` passes the `--to` file as it is. If `--set` changes the values, that
  // file lacks the changes.
  const isIncomplete =
    getInstallerOperations(installer).takesValuesFile &&
    !isSameJson(newSideAsWritten.values, newSideWithSetFlags.values)
  if (isIncomplete) return undefined
  const firstInput = options.to?.[0]
  if (secretValuesFile !== undefined && isFileOnDisk(firstInput)) return firstInput
  return findUsableFile(options.to, newSideAsWritten, installer)
}

/**
 * Returns the path of the `--from` or `--to` file, if the commands can pass it to the installer unchanged: a
 * values file for Helm, or the tool's own file, such as a HelmRelease for Flux.
 */
function findUsableFile(
  inputs: readonly PathOrText[] | undefined,
  side: PlanSide,
  { tool, isRendered }: InstallerDetails,
): string | undefined {
  if (inputs?.length !== 1) return undefined
  const [input] = inputs
  if (!isFileOnDisk(input)) return undefined
  const { takesValuesFile } = getInstallerOperations({ tool, isRendered })
  const isInstallerFile = side.installer !== null // The file itself defines an installer, as a HelmRelease does.
  const suitsInstaller = takesValuesFile ? isValuesFileForHelm(side) : isInstallerFile
  return suitsInstaller ? input : undefined
}

/** Helm cannot take a file with the format before 0.20, or one with defects in its syntax. */
function isValuesFileForHelm(side: PlanSide): boolean {
  const hasOnlyValues = (side.isValuesFile || side.wrapperKey !== undefined) && !side.installer
  return hasOnlyValues && side.convertedFromDistro === null && side.syntaxDefects.length === 0
}

/** An input that is not on disk is standard input (`-`), or a text in memory. */
function isFileOnDisk(input: PathOrText | undefined): input is string {
  return typeof input === 'string' && input !== '-'
}
