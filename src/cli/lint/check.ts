import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import { defaultConfig } from '../../core/index.ts'
import type { ReadingIo } from '../command.ts'
import { listFileRemarks } from '../remarks.ts'
import { addTeamDefaults } from '../team-options.ts'
import { loadTeamFile, type TeamFile } from '../team-file.ts'
import type { NamedFile } from '../../repositories/index.ts'
import type { HostFactsLoader } from '../host-files.ts'
import { type TeamAndValuesFiles, checkValues } from './check-values.ts'
import { type ConfigWithoutValues, buildConfigWithoutValues } from './config-without-values.ts'
import type { LintTarget } from './folder-targets.ts'
import type { AssumedReleaseNames } from './assumed-namespace.ts'
import {
  isFromFolderScan,
  loadRelease,
  type LoadedRelease,
  type ReleaseInput,
  emptyValuesFile,
} from '../load-release.ts'
import type { LintInput } from './options.ts'
import { printRemarks } from '../print-remarks.ts'
import type { FixInputs } from './compute-safe-fixes.ts'
import type { CheckedConfiguration } from './report-findings.ts'

// Loads and checks one configuration (the values of one release) for `lint`. The user either named its file,
// or we found it in a folder as a `LintTarget`.

/** The options of `lint` for one configuration, with what its folder tells about it. */
export interface LintRequest
  extends
    LintInput,
    Pick<
      ReleaseInput,
      'release' | 'valuesSources' | 'releaseFromRepository' | 'releaseFromFolder' | 'alreadyReadFile'
    > {
  /** The files of a repository that contain its values. */
  readonly repositoryValuesFiles?: readonly NamedFile[] | undefined
  /** All files of the folder in which it was found. */
  readonly folderFiles?: readonly NamedFile[] | undefined
  /** Whether files that are not evaluated may add values. */
  readonly mayHaveUnreadValues?: boolean
  /** Reads the files of `--cluster`, once for all configurations. */
  readonly loadHostFacts: HostFactsLoader
}

/** A configuration with its findings, and what is needed to change its file. */
export interface LintedRelease extends CheckedConfiguration {
  readonly loadedRelease: LoadedRelease
  /** Null if the configuration cannot be read. */
  readonly fixInputs: FixInputs | null
}

/** Checks one of the virtual clusters that were found in the files and folders on the command line. */
export async function checkTarget(
  target: LintTarget,
  request: LintRequest,
  io: ReadingIo,
): Promise<LintedRelease> {
  const targetRequest: LintRequest = {
    ...request,
    file: [target.filePath],
    release: target.releaseIdInFile,
    releaseFromRepository: target.releaseFromRepository,
    releaseFromFolder: target.releaseFromFolder,
    alreadyReadFile: target.alreadyReadFile,
    repositoryValuesFiles: target.repositoryValuesFiles,
    folderFiles: target.folderFiles,
    mayHaveUnreadValues: mayBeMergedWithOtherFiles(target),
  }
  const result = await checkConfiguration(targetRequest, io)
  const virtualCluster = target.cluster
  return { ...result, cluster: virtualCluster }
}

/** A part of the repository that was not evaluated may install a plain values file together with others. */
function mayBeMergedWithOtherFiles(target: LintTarget): boolean {
  // `isInstallerFound` is null, and not false, if the search skipped a part that may contain the installer.
  const isInstallerSearchIncomplete = target.cluster?.isInstallerFound === null
  const isPlainValuesFile = target.releaseFromFolder?.installer === null
  return isInstallerSearchIncomplete && isPlainValuesFile
}

/** Reads one configuration, and finds its problems with the rules and defaults of its team. */
export async function checkConfiguration(request: LintRequest, io: ReadingIo): Promise<LintedRelease> {
  const teamFile = await loadTeamFile(io, request, request.file?.[0])
  const options = addTeamDefaults(request, 'lint', teamFile)
  const loadedRelease = await loadRelease(io, options, defaultConfig.release)
  printInformationalRemarks(io, loadedRelease, options)

  const { cluster: hostFactFiles, file: valuesFiles, failOn } = options
  const hostFacts = await options.loadHostFacts(hostFactFiles, valuesFiles)
  const configWithoutValues = confirmNameIfGiven(
    buildConfigWithoutValues(options, loadedRelease, hostFacts),
    loadedRelease,
  )
  // If the user gave no namespace, we assume the default, and findings show a placeholder for it. With host
  // facts, findings show the assumed namespace itself, because the facts are looked up there.
  const assumedNames = hostFacts ? null : getAssumedNames(loadedRelease)
  const teamAndFiles = collectTeamAndFiles(request, loadedRelease, teamFile)
  const { importResult, chart } = loadedRelease
  const verdict = checkValues(importResult, configWithoutValues, chart, { ...teamAndFiles, assumedNames })

  const resultWithoutFixInputs: LintedRelease = {
    loadedRelease,
    fixInputs: null,
    mainFileName: getMainFileName(loadedRelease),
    verdict,
    chart,
    headerVersion: loadedRelease.versionFromComment,
    failOn,
    locateValue: importResult.ok ? importResult.locateValue : undefined,
  }
  const { config } = verdict
  if (!importResult.ok || !config) return resultWithoutFixInputs
  return {
    ...resultWithoutFixInputs,
    fixInputs: {
      ...teamAndFiles,
      importResult,
      chart,
      assumedNames,
      failOn,
      verdict: { ...verdict, config },
    },
  }
}

function collectTeamAndFiles(
  request: LintRequest,
  loadedRelease: LoadedRelease,
  teamFile: TeamFile | null,
): TeamAndValuesFiles {
  const mainFileName = getMainFileName(loadedRelease)
  const otherRepositoryFiles = (request.repositoryValuesFiles ?? []).filter(
    (file) => file.name !== mainFileName,
  )
  return {
    files: [...loadedRelease.inputFiles, ...loadedRelease.referencedFiles, ...otherRepositoryFiles],
    team: teamFile?.team ?? null,
    mayHaveUnreadValues: request.mayHaveUnreadValues,
    folderFiles: request.folderFiles,
  }
}

function getMainFileName({ inputFiles }: LoadedRelease): string {
  const mainFile = inputFiles[0] ?? emptyValuesFile
  return mainFile.name
}

/** Prints what the import has to say on standard error, except for the problems, which become findings. */
function printInformationalRemarks(
  io: ReadingIo,
  { inputFiles, importResult }: LoadedRelease,
  request: LintRequest,
): void {
  if (!importResult.ok) return
  const importedRelease = isFromFolderScan(request) ? dropConversionDetails(importResult) : importResult
  const remarks = listFileRemarks(importedRelease).filter(({ kind }) => kind === 'note')
  printRemarks(io, inputFiles, remarks)
}

/**
 * Drops the messages on how individual settings from before 0.20 were converted. They only matter to someone
 * who converts the file.
 */
function dropConversionDetails(importedRelease: ImportedRelease): ImportedRelease {
  if (importedRelease.convertedFromDistro === null) return importedRelease
  const notes = importedRelease.notes.filter(({ kind, path }) => {
    const isAboutConvertedSetting = kind === 'changed' && path.length > 0
    return !isAboutConvertedSetting
  })
  return { ...importedRelease, notes }
}

/**
 * The rules treat the default release name as a mere example, unless it is listed in `cluster.confirmed`.
 * This adds it to that list if an option or a file really gives that name.
 */
function confirmNameIfGiven(
  config: ConfigWithoutValues,
  { defaultedFields }: LoadedRelease,
): ConfigWithoutValues {
  const isNameGiven = !defaultedFields.includes('name')
  const isSameAsDefault = config.release.name === defaultConfig.release.name
  if (!isNameGiven || !isSameAsDefault) return config
  const statedFacts = config.cluster
  return { ...config, cluster: { ...statedFacts, confirmed: [...(statedFacts.confirmed ?? []), 'name'] } }
}

/**
 * Tells which of the release's names neither an option nor a file gives. Returns null if the namespace is
 * given.
 */
function getAssumedNames({ defaultedFields }: LoadedRelease): AssumedReleaseNames {
  if (!defaultedFields.includes('namespace')) return null
  return defaultedFields.includes('name') ? 'name-and-namespace' : 'namespace'
}
