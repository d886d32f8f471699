import { dirname } from 'node:path'
import { type InstallerDetails, isSameJson } from '../../core/index.ts'
import { isInSecretsFolder, getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { InputFiles } from '../../operate/plan/plan.ts'
import type { LoadedChange } from './load-change.ts'
import type { PlanSide } from './sides.ts'
import type { PathOrText } from '../command.ts'

// `plan --from FILE --to FILE` prints commands that take a release from its running state to a new state.
// This file decides which of the user's own files and folders those commands can name.
//
// A "side" is what was read from the files of one option. The `--from` files give the side of the running
// state, and the `--to` files give the side of the new state.
//
// `plan` also takes `--set` flags. So the new side exists twice: `newSideAsWritten` has only the values in
// the files, and `newSideWithSetFlags` has the flags applied too.

/** Lists the files that the commands can name. A file is undefined if the commands cannot use it as it is. */
export function listFilesForPlanCommands(change: LoadedChange): InputFiles {
  const { options, runningSide, installer } = change
  const allInputs = [options.from, options.to, options.cluster, options.config].flat()
  const secretValuesFile = findSecretValuesFile(change)
  return {
    secretValuesFile,
    allFileNames: allInputs.filter((input) => typeof input === 'string'),
    runningStateFile: findSingleUsableFile(options.from, runningSide, installer),
    newStateFile: findNewStateFile(change, secretValuesFile),
  }
}

/**
 * Returns the folder of the wrapper chart, which is a chart that has vCluster as a dependency. Returns
 * undefined if neither side uses a wrapper chart, or if the two sides use wrapper charts in different
 * folders.
 */
export function findWrapperChartFolder({ runningSide, newSideAsWritten }: LoadedChange): string | undefined {
  // A side uses a wrapper chart if its version of vCluster comes from a Chart.yaml.
  const wrapperSides = [runningSide, newSideAsWritten].filter(
    ({ declaredChart }) => declaredChart?.versionSource === 'Chart.yaml',
  )
  const folders = [
    ...new Set(
      wrapperSides.map(
        ({ enclosingChart, sources }) => enclosingChart?.folder ?? dirname(sources.at(-1)?.name ?? ''),
      ),
    ),
  ]
  return folders.length === 1 ? folders[0] : undefined
}

/**
 * Returns the second `--to` file, if it holds the secrets. The wizard's download keeps secrets in such a
 * separate values file. The commands pass both files to the installer, so that no step has to copy the
 * secrets.
 */
function findSecretValuesFile({ options, installer }: LoadedChange): string | undefined {
  if (options.to?.length !== 2) return undefined
  const [, secondInput] = options.to
  if (typeof secondInput !== 'string') return undefined
  const pathWithSlashes = secondInput.replaceAll('\\', '/')
  if (!isInSecretsFolder(pathWithSlashes)) return undefined
  return doesCommandTakeValuesFile(installer) ? secondInput : undefined
}

/** Checks whether the installer's command takes a values file as it is, as `helm upgrade --values` does. */
function doesCommandTakeValuesFile(installer: InstallerDetails): boolean {
  return getInstallerOperations(installer).takesValuesFile
}

/** Returns the `--to` file that the commands can name for the new values. */
function findNewStateFile(change: LoadedChange, secretValuesFile: string | undefined): string | undefined {
  const { options, newSideAsWritten, newSideWithSetFlags, installer } = change
  // The installer's command would pass the `--to` file without the `--set` flags of `plan`.
  const lacksValuesOfSetFlags =
    doesCommandTakeValuesFile(installer) && !isSameJson(newSideAsWritten.values, newSideWithSetFlags.values)
  if (lacksValuesOfSetFlags) return undefined

  // Two files are accepted only if the second holds the secrets. The first file then holds the other values.
  const firstInput = options.to?.[0]
  if (secretValuesFile !== undefined && isFileOnDisk(firstInput)) return firstInput
  return findSingleUsableFile(options.to, newSideAsWritten, installer)
}

/**
 * Returns the path of a side's only file, if the installer can take that file unchanged. Helm needs a values
 * file. An installer such as Flux needs its own kind of file, such as a HelmRelease.
 */
function findSingleUsableFile(
  inputs: readonly PathOrText[] | undefined,
  side: PlanSide,
  installer: InstallerDetails,
): string | undefined {
  if (inputs?.length !== 1) return undefined
  const [input] = inputs
  if (!isFileOnDisk(input)) return undefined
  const isUsable = needsValuesFile(installer) ? isValuesFileForHelm(side) : isReadFromInstallerFile(side)
  return isUsable ? input : undefined
}

/** Checks whether the values belong in a values file, and not in a file such as a HelmRelease. */
function needsValuesFile(installer: InstallerDetails): boolean {
  // A wrapper chart needs a values file too, although its command takes the folder of the chart instead. So
  // we ask what the command would take without the wrapper chart.
  return doesCommandTakeValuesFile({ ...installer, wrapper: undefined })
}

/**
 * Checks whether a side was read from a file such as a HelmRelease or an Argo CD Application. Only such a
 * file gives the side an `installer` of its own. The change as a whole always has an installer.
 */
function isReadFromInstallerFile(side: PlanSide): boolean {
  return side.installer !== null
}

function isValuesFileForHelm(side: PlanSide): boolean {
  if (isReadFromInstallerFile(side)) return false
  // The values file of a wrapper chart has the values of vCluster below a key, such as `vcluster`.
  const isWrapperValuesFile = side.wrapperKey !== undefined
  if (!side.isValuesFile && !isWrapperValuesFile) return false
  // We convert values that were written for a chart before 0.20, but Helm does not.
  const hasCurrentFormat = side.convertedFromDistro === null
  return hasCurrentFormat && side.syntaxDefects.length === 0
}

/** An input that is not on disk is standard input (`-`), or a text in memory. */
function isFileOnDisk(input: PathOrText | undefined): input is string {
  return typeof input === 'string' && input !== '-'
}
