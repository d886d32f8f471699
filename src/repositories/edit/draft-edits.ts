import { readInput, rewriteFile } from '../../core/exchange/import/index.ts'
import {
  isSameJson,
  patchValuesText,
  type Path,
  type PathChange,
  setHeaderVersion,
} from '../../core/index.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import { applyFileEdits, type FileEdit } from './apply-edits.ts'
import { chooseEdit, type EditObstacle, mayBeInUnreadableValues, replacesVariable } from './choose-edits.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { findExposedSettings } from './exposed-secrets.ts'
import type { FileSharing } from './file-sharing.ts'
import { createVersionEdit } from './line-edits.ts'
import { isWritableFile } from './places.ts'

// Drafts the new texts of the user's files for one attempt of `computeEditedFiles`, which then verifies them.
// A task is "blocked" if any of its changes cannot be written.

/** Why one setting cannot be written. A null path stands for the chart version. */
export interface SettingObstacle {
  readonly path: Path | null
  readonly obstacle: EditObstacle
}

/** The file into which we would write one setting. */
export interface ChosenFile {
  readonly path: Path
  readonly file: NamedFile
}

interface Draft {
  readonly textByFile: Map<NamedFile, string>
  /** A task without obstacles is blocked because its edits gave a wrong result. */
  readonly obstaclesByBlockedTask: Map<ClusterEditTask, readonly SettingObstacle[]>
}

/**
 * How many choices of places to try for one virtual cluster. Few, because each attempt evaluates all files
 * again.
 */
const maxAttempts = 4

/** Edits the files for the current attempt of each task. */
export async function draftEdits(
  sharing: FileSharing,
  attemptByTask: ReadonlyMap<ClusterEditTask, number>,
): Promise<Draft> {
  const { textByFile, obstaclesByBlockedTask } = draftKeyAndLineEdits(sharing, attemptByTask)

  for (const [task, obstacles] of obstaclesByBlockedTask) {
    if (!mayRewriteWholeFile(task, obstacles)) continue
    const { file } = task.cluster
    const text = await rewriteSingleFile(task, textByFile.get(file) ?? file.text)
    if (text === null) continue
    textByFile.set(file, text)
    obstaclesByBlockedTask.delete(task)
  }

  // Block the tasks that would put a secret into Git.
  for (const task of attemptByTask.keys()) {
    if (obstaclesByBlockedTask.has(task)) continue
    const obstacles = findExposedSettings(task, textByFile).map((path) => ({
      path,
      obstacle: 'secret' as const,
    }))
    if (obstacles.length > 0) obstaclesByBlockedTask.set(task, obstacles)
  }
  return { textByFile, obstaclesByBlockedTask }
}

function draftKeyAndLineEdits(
  sharing: FileSharing,
  attemptByTask: ReadonlyMap<ClusterEditTask, number>,
): Draft {
  const obstaclesByBlockedTask: Draft['obstaclesByBlockedTask'] = new Map()
  const editsByFile = new Map<NamedFile, FileEdit[]>()
  for (const [task, attempt] of attemptByTask) {
    const { edits, obstacles } = chooseTaskEdits(task, sharing, attempt)
    if (attempt >= maxAttempts || obstacles.length > 0) {
      // After the first attempt, the real cause is a wrong result, so no obstacle is reported.
      obstaclesByBlockedTask.set(task, attempt > 0 ? [] : obstacles)
      continue
    }
    for (const { edit } of edits) editsByFile.set(edit.file, [...(editsByFile.get(edit.file) ?? []), edit])
  }
  const textByFile = new Map([...editsByFile].map(([file, edits]) => [file, applyFileEdits(file, edits)]))
  return { textByFile, obstaclesByBlockedTask }
}

/** Finds either an edit or an obstacle for each changed setting, and for the version, whose path is null. */
function chooseTaskEdits(task: ClusterEditTask, sharing: FileSharing, attempt: number) {
  const edits: { readonly path: Path | null; readonly edit: FileEdit }[] = []
  const obstacles: SettingObstacle[] = []
  const record = (path: Path | null, choice: FileEdit | EditObstacle): void => {
    if (typeof choice === 'string') obstacles.push({ path, obstacle: choice })
    else edits.push({ path, edit: choice })
  }
  for (const change of task.changes) record(change.path, chooseSettingEdit(task, change, sharing, attempt))
  if (task.version !== null) record(null, chooseVersionEdit(task, task.version, sharing))
  return { edits, obstacles }
}

function chooseSettingEdit(
  task: ClusterEditTask,
  change: PathChange,
  sharing: FileSharing,
  attempt: number,
): FileEdit | EditObstacle {
  if (mayBeInUnreadableValues(task, change)) return 'unreadable'
  const { tracedCluster } = task.cluster
  if (!tracedCluster) return 'indirect'
  return chooseEdit({
    cluster: tracedCluster,
    change,
    chartDefaults: task.defaults,
    sharing,
    failedAttemptCount: attempt,
  })
}

function chooseVersionEdit(
  { cluster: { tracedCluster } }: ClusterEditTask,
  version: string,
  sharing: FileSharing,
): FileEdit | EditObstacle {
  const edit = tracedCluster && createVersionEdit(tracedCluster, version)
  if (!edit) return 'indirect'
  return sharing.allWantVersion(tracedCluster, version) ? edit : 'shared'
}

/** Lists the file into which we would write each setting of a task, where there is one. */
export const listChosenFiles = (task: ClusterEditTask, sharing: FileSharing): readonly ChosenFile[] =>
  chooseTaskEdits(task, sharing, 0).edits.flatMap(({ path, edit }) =>
    path === null ? [] : [{ path, file: edit.file }],
  )

/** Checks whether a task only lacks plain YAML to edit, which is the obstacle `indirect`. */
const mayRewriteWholeFile = (task: ClusterEditTask, obstacles: readonly SettingObstacle[]): boolean =>
  obstacles.length > 0 &&
  obstacles.every(({ obstacle }) => obstacle === 'indirect') &&
  isWritableFile(task.cluster.file) &&
  !task.changes.some(replacesVariable)

/**
 * Rewrites a virtual cluster's file without regard to the rest of the repository. This is the fallback for
 * values that are not plain YAML, such as a Terraform heredoc, and for files that were read on their own.
 * Returns null if that is not possible.
 */
async function rewriteSingleFile(
  { cluster: { importedRelease, releaseIdInFile, uniqueLabel }, values, version }: ClusterEditTask,
  text: string,
): Promise<string | null> {
  if (importedRelease.isValuesFile)
    return patchValuesText(version === null ? text : setHeaderVersion(text, version), values)
  // `taken` lists the objects of other files, such as ConfigMaps, from which it takes values.
  const options = {
    release: releaseIdInFile ?? importedRelease.release.name ?? uniqueLabel,
    objectsFromOtherFiles: importedRelease.usedObjects,
  }
  const singleFileImport = await readInput(text, options)
  // If the file alone gives other values, some come from variables or other files, and rewriting would copy
  // them into this one.
  if (!singleFileImport.ok || !isSameJson(singleFileImport.values, importedRelease.values)) return null
  const rewritten = await rewriteFile(text, { ...options, values, version })
  // `open` lists the parts that could not be written.
  return rewritten?.open.length === 0 ? rewritten.text : null
}
