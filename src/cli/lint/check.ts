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

// Loads and checks one "configuration" (the values of one release) for `lint`. Either the user has named its
// file, or we have found it in a folder as a `LintTarget`.

/** The options of `lint` for one configuration, plus what we have found out about it in its folder. */
export interface LintRequest
  extends
    LintInput,
    Pick<
      ReleaseInput,
      'release' | 'valuesSources' | 'releaseFromRepository' | 'releaseFromSingleFile' | 'alreadyReadFile'
    > {
  /** The files of a repository that contain the values of the configuration. */
  readonly repositoryValuesFiles?: readonly NamedFile[] | undefined
  /** All files of the folder in which the configuration was found. */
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
    // These two fields stand for the options `--file` and `--release`.
    file: [target.filePath],
    release: target.releaseIdInFile,
    releaseFromRepository: target.releaseFromRepository,
    releaseFromSingleFile: target.releaseFromSingleFile,
    alreadyReadFile: target.alreadyReadFile,
    repositoryValuesFiles: target.repositoryValuesFiles,
    folderFiles: target.folderFiles,
    mayHaveUnreadValues: mayBeMergedWithOtherFiles(target),
  }
  const lintedRelease = await checkConfiguration(targetRequest, io)
  return { ...lintedRelease, cluster: target.cluster }
}

/**
 * Checks whether a plain values file may be only one of several. An installer that we could not evaluate may
 * pass further values files to Helm.
 */
function mayBeMergedWithOtherFiles({ releaseFromSingleFile, cluster: virtualCluster }: LintTarget): boolean {
  // A plain values file has no installer of its own, unlike a HelmRelease.
  const isPlainValuesFile = releaseFromSingleFile?.installer === null
  // `isInstallerFound` is neither true nor false if the search had to skip a part of the repository.
  const isInstallerUnknown = virtualCluster?.isInstallerFound === null
  return isPlainValuesFile && isInstallerUnknown
}

/** Reads one configuration, and finds its problems with the rules and defaults of its team. */
export async function checkConfiguration(request: LintRequest, io: ReadingIo): Promise<LintedRelease> {
  // 1. Load the team's file, the release, and the host facts from the files of the option `--cluster`.
  const teamFile = await loadTeamFile(io, request, request.file?.[0])
  const requestWithDefaults = addTeamDefaults(request, 'lint', teamFile)
  const loadedRelease = await loadRelease(io, requestWithDefaults, defaultConfig.release)
  printInformationalRemarks(io, loadedRelease, requestWithDefaults)
  const { cluster: hostFactFiles, file: valuesFiles, failOn } = requestWithDefaults
  const hostFacts = await requestWithDefaults.loadHostFacts(hostFactFiles, valuesFiles)

  // 2. Run the rules. The `verdict` has the findings, and the config that was checked.
  const configWithoutValues = confirmNameIfGiven(
    buildConfigWithoutValues(requestWithDefaults, loadedRelease, hostFacts),
    loadedRelease,
  )
  const checkInputs = {
    ...collectTeamAndFiles(request, loadedRelease, teamFile),
    assumedNames: chooseAssumedNamesToHide(loadedRelease, { hasHostFacts: Boolean(hostFacts) }),
  }
  const { importResult, chart } = loadedRelease
  const verdict = checkValues(importResult, configWithoutValues, chart, checkInputs)

  // 3. Keep what `--fix` needs to run the rules again, unless the values are unreadable.
  const { config } = verdict
  const fixInputs =
    importResult.ok && config
      ? { ...checkInputs, importResult, chart, failOn, verdict: { ...verdict, config } }
      : null
  return {
    loadedRelease,
    fixInputs,
    mainFileName: getMainFileName(loadedRelease),
    verdict,
    chart,
    headerVersion: loadedRelease.versionFromComment,
    failOn,
    locateValue: importResult.ok ? importResult.locateValue : undefined,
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

/**
 * Prints the remarks about a file that are only for information. The other remarks, such as an ignored key,
 * become findings.
 */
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
 * Marks the release name as confirmed if an option or a file gives it, and it happens to equal the default
 * name. Without that mark, the rules would treat the default name as a mere example.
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
 * Chooses the assumed names to hide in findings, or null for none. If the user gives no namespace, we assume
 * the default one. A printed command with that namespace could reach another virtual cluster, so it shows a
 * placeholder instead.
 */
function chooseAssumedNamesToHide(
  { defaultedFields }: LoadedRelease,
  { hasHostFacts }: { readonly hasHostFacts: boolean },
): AssumedReleaseNames {
  // Host facts are looked up in the assumed namespace, so the findings must show that namespace.
  if (hasHostFacts) return null
  if (!defaultedFields.includes('namespace')) return null
  return defaultedFields.includes('name') ? 'name-and-namespace' : 'namespace'
}
