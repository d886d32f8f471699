import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import { defaultConfig } from '../../core/index.ts'
import type { ReadingIo } from '../command.ts'
import { listFileRemarks } from '../remarks.ts'
import { loadTeamFile, addTeamDefaults } from '../team-file.ts'
import { checkValues, readReleaseContext } from './check-values.ts'
import type { Fixable } from './repair.ts'
import type { CheckedConfiguration } from './report.ts'
import type { LintTarget } from './folder-targets.ts'
import type { UnknownRelease } from './unknown-namespace.ts'
import {
  isFromFolderScan,
  loadRelease,
  type LoadedRelease,
  type ReleaseInput,
  emptyValuesFile,
} from '../load-release.ts'
import type { LintInput } from './options.ts'
import { printRemarks } from '../print-remarks.ts'

// Loads and checks one configuration for `lint`, whether the user named its file or we found it in a folder.

/** The options of `lint` for one configuration, with what its folder tells about it. */
export interface LintRequest
  extends
    LintInput,
    Pick<
      ReleaseInput,
      'release' | 'valuesSources' | 'releaseFromRepository' | 'releaseFromFolder' | 'alreadyReadFile'
    > {
  /** The files of a repository that contain its values. */
  readonly sources?: LintTarget['sources']
  /** All files of the folder in which it was found. */
  readonly folder?: LintTarget['folder']
  /** Files that are not evaluated may add values. */
  readonly isPartial?: boolean
  /** Reads the files of `--cluster`, once for all configurations. */
  readonly openFacts: NonNullable<LintInput['openFacts']>
}

/** Reads one configuration, and finds its problems with the rules and defaults of its team. */
export async function checkConfiguration(request: LintRequest, io: ReadingIo): Promise<CheckedFile> {
  const team = await loadTeamFile(io, request, request.file?.[0])
  const options = addTeamDefaults(request, 'lint', team)
  const loaded = await loadRelease(io, options, defaultConfig.release)
  const { inputFiles, importResult, chart } = loaded
  // Only notes are printed here. Other remarks about the file become findings.
  if (importResult.ok)
    printRemarks(
      io,
      inputFiles,
      listFileRemarks(isFromFolderScan(options) ? dropConversionNotes(importResult) : importResult).filter(
        ({ kind }) => kind === 'note',
      ),
    )
  const { name } = inputFiles[0] ?? emptyValuesFile
  // `parts` are the files to which the input refers, such as that of a ConfigMap.
  const files = [
    ...inputFiles,
    ...loaded.referencedFiles,
    ...(options.sources ?? []).filter((file) => file.name !== name),
  ]
  const context = { files, team: team?.team ?? null, isPartial: request.isPartial, folder: request.folder }
  const facts = await options.openFacts(options.cluster, options.file)
  // Host facts are looked up in the assumed namespace, so with facts, findings show that namespace instead of
  // a placeholder.
  const unknownNames = facts ? null : findUnknownNames(loaded)
  const verdict = checkValues(
    importResult,
    confirmDefaultName(readReleaseContext(options, loaded, facts), loaded),
    chart,
    context,
    unknownNames,
  )
  const { config } = verdict
  const fixable =
    importResult.ok && config
      ? {
          ...context,
          importResult,
          chart,
          unknown: unknownNames,
          failOn: options.failOn,
          verdict: { ...verdict, config },
        }
      : null
  return {
    opened: loaded,
    fixable,
    name,
    verdict,
    chart: chart,
    headerVersion: loaded.versionFromComment,
    failOn: options.failOn,
    find: importResult.ok ? importResult.locateValue : undefined,
  }
}

/**
 * Drops the notes on how individual settings from before 0.20 were converted. They only matter to someone who
 * converts the file.
 */
const dropConversionNotes = (imported: ImportedRelease): ImportedRelease =>
  imported.convertedFromDistro === null
    ? imported
    : {
        ...imported,
        notes: imported.notes.filter(({ kind, path }) => kind !== 'changed' || path.length === 0),
      }

/**
 * Marks a release name from an option or a file as confirmed if it equals the default name, which would
 * otherwise count as assumed.
 */
function confirmDefaultName(
  releaseContext: ReturnType<typeof readReleaseContext>,
  { defaultedFields }: LoadedRelease,
): typeof releaseContext {
  const { cluster } = releaseContext
  if (defaultedFields.includes('name') || releaseContext.release.name !== defaultConfig.release.name)
    return releaseContext
  return { ...releaseContext, cluster: { ...cluster, confirmed: [...(cluster.confirmed ?? []), 'name'] } }
}

/**
 * `assumed` lists the names that neither an option nor a file gives. Returns null if the namespace is known.
 */
function findUnknownNames({ defaultedFields }: LoadedRelease): UnknownRelease {
  if (!defaultedFields.includes('namespace')) return null
  return defaultedFields.includes('name') ? 'name-and-namespace' : 'namespace'
}

/** A configuration of a file with its findings, and what is needed to change the file. */
export interface CheckedFile extends CheckedConfiguration {
  readonly opened: LoadedRelease
  /** Null if the configuration cannot be read. */
  readonly fixable: Fixable | null
}

/** Checks one of the virtual clusters that were found in files. */
export async function checkTarget(
  target: LintTarget,
  request: LintRequest,
  io: ReadingIo,
): Promise<CheckedFile> {
  const { file, release, evaluated, inFolder, source, sources, folder, cluster } = target
  // `isInstalled` is null in a part of the repository that was not evaluated. A plain values file there,
  // without an installer, may be merged with other values files.
  const isPartial = cluster?.isInstallerFound === null && inFolder?.installer === null
  const result = await checkConfiguration(
    {
      ...request,
      file: [file],
      release,
      releaseFromRepository: evaluated,
      releaseFromFolder: inFolder,
      alreadyReadFile: source,
      sources,
      folder,
      isPartial,
    },
    io,
  )
  return { ...result, cluster }
}
