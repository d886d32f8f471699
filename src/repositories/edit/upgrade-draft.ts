import type { NamedFile } from '../trace/files/identify.ts'
import type { ChangedFile } from './report/markdown.ts'
import { listManualInstructions, restoreStoredText } from './describe-edits.ts'
import { type ClusterUpgradePlan, listDesiredStates } from './desired-states.ts'
import { suggestFilesForSettings } from './draft-edits.ts'
import { analyseFileSharing } from './file-sharing.ts'
import { isUnsafeFileName } from './values-places.ts'
import {
  listClustersInFiles,
  createEditTasks,
  type BlockedEditTask,
  type DesiredClusterState,
  computeEditedFiles,
} from './write-back.ts'

// A "draft" is the attempt to write one upgrade into a copy of the user's files. This file makes a draft, and
// answers questions about it.
//
// The upgrade has one "task" for each virtual cluster: the changes that bring the cluster to its desired
// state. A task is "blocked" if it cannot be written into the files.

export interface UpgradeDraft {
  /** The chart version and the values that each virtual cluster should have after the upgrade. */
  readonly desiredStates: readonly DesiredClusterState[]
  readonly allFilesBefore: readonly NamedFile[]
  readonly allFilesAfter: readonly NamedFile[]
  readonly changedFiles: readonly ChangedFile[]
  readonly blockedTasks: readonly BlockedEditTask[]
  /** The labels of releases that change as a side effect, such as that of an unused values file. */
  readonly otherChangedReleases: readonly string[]
}

/**
 * @param allFilesBefore the user's files after the earlier upgrades
 * @param originalFiles the files as the user has opened them. A changed file gets its byte order mark from
 *   there.
 */
export async function draftUpgrade(
  upgradeId: string,
  allFilesBefore: readonly NamedFile[],
  {
    clusterPlans,
    originalFiles,
  }: { readonly clusterPlans: readonly ClusterUpgradePlan[]; readonly originalFiles: readonly NamedFile[] },
): Promise<UpgradeDraft> {
  const desiredStates = await listDesiredStates(upgradeId, allFilesBefore, clusterPlans)
  const result = await computeEditedFiles(allFilesBefore, desiredStates)
  return {
    desiredStates,
    allFilesBefore,
    allFilesAfter: result.files,
    changedFiles: result.changedFiles.map((file) => restoreStoredText(file, originalFiles)),
    blockedTasks: result.blockedTasks,
    otherChangedReleases: result.otherChangedReleases,
  }
}

export function canBecomePatch({ blockedTasks, changedFiles }: UpgradeDraft): boolean {
  return blockedTasks.length === 0 && !changedFiles.some(({ name }) => isUnsafeFileName(name))
}

/** Checks whether a task is blocked because it would change a file that other virtual clusters use too. */
export function isBlockedBySharedFile({ blockedTasks }: UpgradeDraft): boolean {
  return blockedTasks.some(({ obstacles }) => obstacles.some(({ reason }) => reason === 'shared'))
}

/** Lists all tasks of a draft, with their clusters. The draft itself keeps only the blocked tasks. */
async function listAllTasks({ allFilesBefore, desiredStates }: UpgradeDraft) {
  const clusters = await listClustersInFiles(allFilesBefore)
  return { clusters, tasks: await createEditTasks(clusters, desiredStates) }
}

/**
 * Lists the instructions to make one whole upgrade by hand. They also cover the tasks that are not blocked.
 */
export async function listUpgradeInstructions(draft: UpgradeDraft): Promise<string[]> {
  const { clusters, tasks } = await listAllTasks(draft)
  const sharing = analyseFileSharing(clusters, tasks)
  const instructions = tasks.flatMap((task) => {
    const blockedTask = draft.blockedTasks.find(({ cluster }) => cluster === task.cluster)
    if (blockedTask) return listManualInstructions(blockedTask)
    return listManualInstructions({
      ...task,
      obstacles: [],
      suggestedFiles: suggestFilesForSettings(task, sharing),
    })
  })
  return [...new Set(instructions)]
}

/**
 * Checks whether an upgrade changes nothing but comments. The values are compared too, because a line that
 * begins with # may be part of a text, such as a Corefile.
 */
export async function changesOnlyComments(draft: UpgradeDraft): Promise<boolean> {
  const changesOtherLines = draft.changedFiles.some(
    ({ before, after }) => removeCommentLines(before) !== removeCommentLines(after),
  )
  if (changesOtherLines) return false
  const { tasks } = await listAllTasks(draft)
  return tasks.every(({ changes }) => changes.length === 0)
}

/** Matches a whole line that begins with `#`. */
const commentLinePattern = /^\s*#.*\r?\n?/gm

function removeCommentLines(text: string): string {
  return text.replaceAll(commentLinePattern, '')
}
