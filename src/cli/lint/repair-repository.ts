import {
  apply,
  diffValues,
  type Finding,
  isPathPrefix,
  type JsonObject,
  type Path,
} from '../../core/index.ts'
import {
  listClustersInFiles,
  listClusterFiles,
  type NamedFile,
  computeEditedFiles,
  type EditedFilesResult,
} from '../../repositories/index.ts'
import type { ExitCode, Io } from '../command.ts'
import { formatChangedPaths, saveFixed } from './repair.ts'
import type { Edit, Config } from '../../core/config.ts'

// `lint --fix --write` for a repository. Each fix is written to the file that sets the value. If some fixes
// cannot be written, for example because other virtual clusters share the value, a second attempt writes the
// rest.

/** A virtual cluster of a repository, and the findings whose fixes apply to its merged values, in order. */
export interface ClusterFixes {
  readonly label: string
  readonly config: Config
  readonly applied: readonly Finding[]
}

const computeFixedValues = ({ config, applied }: ClusterFixes): JsonObject =>
  applied.reduce((fixed, { fix }) => apply(fixed, fix?.patch ?? {}), config).overrides

const formatFixTitle = ({ rule, fix }: Finding): string => `${rule}: ${fix?.title ?? ''}`

const overlaps = (a: Path, b: Path): boolean => isPathPrefix(a, b) || isPathPrefix(b, a)

/**
 * Drops the fixes of `cluster` that touch a setting that `computeEditedFiles` could not write, or all its
 * fixes if it named no setting.
 */
function dropBlockedFixes(cluster: ClusterFixes, { blockedClusterEdits }: EditedFilesResult): ClusterFixes {
  const obstacles = blockedClusterEdits.find(
    (other) => other.cluster.uniqueLabel === cluster.label,
  )?.obstacles
  if (!obstacles) return cluster
  // The empty path overlaps every setting.
  const allSettings: Path = []
  const blocked = obstacles.length > 0 ? obstacles.map(({ path }) => path ?? allSettings) : [allSettings]
  const isFree = ({ path }: Edit): boolean => !blocked.some((other) => overlaps(other, path))
  return { ...cluster, applied: cluster.applied.filter(({ fix }) => (fix?.patch.edits ?? []).every(isFree)) }
}

function explainSkip(label: string, { fix }: Finding, { blockedClusterEdits }: EditedFilesResult): string {
  const obstacles = blockedClusterEdits.find(({ cluster }) => cluster.uniqueLabel === label)?.obstacles ?? []
  const isSecret = obstacles.some(
    ({ path, obstacle }) =>
      obstacle === 'secret' && fix?.patch.edits?.some((edit) => overlaps(path ?? [], edit.path)),
  )
  return isSecret
    ? 'that would copy a secret into another file'
    : 'the value cannot be replaced where it is set, or other virtual clusters use it'
}

/** Writes the fixes of all virtual clusters back to their files. Returns 2 if one cannot be written. */
export async function repairRepository(
  files: readonly NamedFile[],
  requested: readonly ClusterFixes[],
  io: Io,
): Promise<ExitCode> {
  const write = (clusterFixes: readonly ClusterFixes[]): Promise<EditedFilesResult> =>
    computeEditedFiles(
      files,
      clusterFixes.map((cluster) => ({ label: cluster.label, values: computeFixedValues(cluster) })),
    )

  // Work out the new files. `blockedTasks` are the virtual clusters whose values cannot be written.
  const firstAttempt = await write(requested)
  const possible = requested.map((cluster) => dropBlockedFixes(cluster, firstAttempt))
  const { changedFiles, blockedClusterEdits } =
    firstAttempt.blockedClusterEdits.length > 0 ? await write(possible) : firstAttempt
  for (const { name, before, after } of changedFiles) await saveFixed(io, name, after, before)

  // Report each fix with the files that it changed.
  const fixed = possible.filter(
    ({ label }) => !blockedClusterEdits.some(({ cluster }) => cluster.uniqueLabel === label),
  )
  const fixedFindings = new Set(fixed.flatMap(({ applied }) => applied))
  const changedNames = new Set(changedFiles.map(({ name }) => name))
  const filesByLabel = new Map(
    (await listClustersInFiles(files)).map((cluster) => [cluster.uniqueLabel, listClusterFiles(cluster)]),
  )
  const reports = fixed.flatMap(({ label, config, applied }) => {
    const fileNames = filesByLabel
      .get(label)
      ?.flatMap(({ name }) => (changedNames.has(name) ? [name] : []))
      .join(', ')
    return applied.flatMap((finding) => {
      const changes = diffValues(config.overrides, computeFixedValues({ label, config, applied: [finding] }))
      return changes.length > 0
        ? [`fixed ${formatFixTitle(finding)} (${fileNames})\n${formatChangedPaths(changes)}`]
        : []
    })
  })

  // Report the fixes that were skipped, and the files that stayed as they were.
  const skipped = requested.flatMap(({ label, applied }) =>
    applied
      .filter((finding) => !fixedFindings.has(finding))
      .map(
        (finding) =>
          `${label}: not fixed, because ${explainSkip(label, finding, firstAttempt)}: ${formatFixTitle(finding)}\n`,
      ),
  )
  const unchanged = [...firstAttempt.blockedClusterEdits, ...blockedClusterEdits]
    .flatMap(({ cluster }) => listClusterFiles(cluster))
    .filter(({ name }) => !changedNames.has(name))
    .map(({ name }) => `${name} was not changed.\n`)
  io.err([...new Set([...reports, ...skipped, ...unchanged])].join(''))
  return skipped.length > 0 ? 2 : 0
}
