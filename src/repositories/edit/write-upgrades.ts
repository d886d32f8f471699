import type { FilePatch, PlanInput } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ChangedFile } from '../upgrades/markdown.ts'
import {
  describeChangedBystanders,
  restoreByteOrderMark,
  listManualInstructions,
  formatGitPatch,
} from './describe-edits.ts'
import { type ClusterUpgradePlan, listDesiredStates } from './desired-states.ts'
import { listChosenFiles } from './draft-edits.ts'
import { analyseFileSharing } from './file-sharing.ts'
import type { ClusterSource } from './find-source.ts'
import { findLockedCharts } from './locked-charts.ts'
import { mergeOrderedLists } from './merge-steps.ts'
import { isUnsafePath } from './places.ts'
import {
  listClustersInFiles,
  createEditTasks,
  type BlockedEditTask,
  type DesiredClusterState,
  computeEditedFiles,
} from './write-back.ts'

// The plan of a change consists of "upgrades", which are applied in turn. This module writes each to a copy
// of the user's files, which gives a patch, or else instructions for an edit by hand. The "members" of a
// change are the virtual clusters that get it.

export interface WrittenUpgrades {
  /**
   * One patch per upgrade that could be written, with the files that it changes. For a pasted file, `text` is
   * the whole new file.
   */
  readonly patches: readonly {
    readonly name: string
    readonly text: string
    readonly files: readonly ChangedFile[]
  }[]
  /**
   * Each changed file before the first and after the last required upgrade. Empty if there are
   * `instructions`.
   */
  readonly files: readonly ChangedFile[]
  /** The changes to make by hand, because no edit could be verified to give the desired result. */
  readonly instructions: readonly string[]
  /** Tells the plan how the user applies each upgrade: with a patch, or by following instructions. */
  readonly editByUpgradeId: ReadonlyMap<string, FilePatch>
}

/**
 * Makes one patch per upgrade, in order. Once an upgrade must be edited by hand, all later ones get
 * instructions too, because their patches would not apply to a hand-edited file.
 * @param canSwitchToAll whether the user has left out virtual clusters that share a file, and could get the
 *   change too
 */
export async function writeUpgrades(
  request: ClusterSource & { readonly planInput: PlanInput },
  members: readonly ClusterUpgradePlan[],
  canSwitchToAll: boolean,
): Promise<WrittenUpgrades> {
  const upgrades = mergeOrderedLists(members.map(({ plan }) => plan.upgrades))
  const patchPrefix = members.length > 1 ? 'vclusters' : request.planInput.config.release.name
  const editByUpgradeId = new Map<string, FilePatch>()
  const patches: WrittenUpgrades['patches'][number][] = []
  const requiredChanges = new Map<string, ChangedFile>()
  let requiredInstructions: readonly string[] = []
  let currentFiles = request.files
  let needsManualEdits = false
  const lastRequiredUpgrade = upgrades.findLast(({ isOptional }) => !isOptional)

  for (const upgrade of upgrades) {
    const desiredStates = await listDesiredStates(upgrade.id, currentFiles, members)
    const result = await computeEditedFiles(currentFiles, desiredStates)
    const changedFiles = result.changedFiles.map((file) => restoreByteOrderMark(file, request.files))
    if (result.blockedClusterEdits.length > 0 || changedFiles.some(({ name }) => isUnsafePath(name)))
      needsManualEdits = true

    if (needsManualEdits) {
      const instructions = [
        ...(await listUpgradeInstructions(currentFiles, desiredStates, result.blockedClusterEdits)),
        ...(canSwitchToAll && result.blockedClusterEdits.some(isBlockedBySharing)
          ? [t`To change the others too, choose All at the top of Apply.`]
          : []),
      ]
      editByUpgradeId.set(upgrade.id, { name: null, files: [], instructions })
      if (!upgrade.isOptional) requiredInstructions = instructions
      continue
    }
    if (changedFiles.length === 0) continue
    // A comment with the version waits for the next patch. After the last upgrade it must be right, because
    // we read the running version from it.
    const isCommentOnly = await changesOnlyComments(currentFiles, desiredStates, changedFiles)
    if (isCommentOnly && upgrade !== lastRequiredUpgrade) continue

    // If there are several upgrades, each download gets a number and the name of its upgrade.
    const suffix =
      upgrades.length > 1
        ? `-${patches.length + 1} ${upgrade.targetVersionLabel}`.trim().replaceAll(' ', '-')
        : ''
    const download = request.isPasted
      ? createReplacementFile(changedFiles, suffix)
      : createPatchFile(changedFiles, `${patchPrefix}${suffix}.patch`, request.files)
    const { otherChangedReleases } = result
    const warning =
      otherChangedReleases.length > 0 ? describeChangedBystanders(otherChangedReleases) : undefined
    editByUpgradeId.set(upgrade.id, { ...download.edit, warning, isCommentOnly })
    patches.push({ name: download.name, text: download.text, files: changedFiles })
    if (!upgrade.isOptional) accumulateChanges(requiredChanges, changedFiles)
    currentFiles = result.files
  }

  const files = requiredInstructions.length > 0 ? [] : [...requiredChanges.values()]
  return { editByUpgradeId, patches, instructions: requiredInstructions, files }
}

const isBlockedBySharing = ({ obstacles }: BlockedEditTask): boolean =>
  obstacles.some(({ obstacle }) => obstacle === 'shared')

/** Removes the lines that begin with #. */
const removeComments = (text: string): string => text.replaceAll(/^\s*#.*\r?\n?/gm, '')

/**
 * Checks whether an upgrade changes nothing but comments. The values are compared too, because a line that
 * begins with # may be part of a text, such as a Corefile.
 */
async function changesOnlyComments(
  files: readonly NamedFile[],
  desiredStates: readonly DesiredClusterState[],
  changedFiles: readonly ChangedFile[],
): Promise<boolean> {
  if (changedFiles.some(({ before, after }) => removeComments(before) !== removeComments(after))) return false
  const tasks = await createEditTasks(await listClustersInFiles(files), desiredStates)
  return tasks.every(({ changes }) => changes.length === 0)
}

/** Records the newest text of each changed file, and keeps the text that it had before its first change. */
function accumulateChanges(
  changeByName: Map<string, ChangedFile>,
  changedFiles: readonly ChangedFile[],
): void {
  for (const file of changedFiles) {
    const originalText = changeByName.get(file.name)?.before ?? file.before
    changeByName.set(file.name, { ...file, before: originalText })
  }
}

/**
 * Lists the instructions for making one whole upgrade by hand, including the edits that we could have
 * written.
 */
async function listUpgradeInstructions(
  files: readonly NamedFile[],
  desiredStates: readonly DesiredClusterState[],
  blockedTasks: readonly BlockedEditTask[],
): Promise<readonly string[]> {
  const clusters = await listClustersInFiles(files)
  const tasks = await createEditTasks(clusters, desiredStates)
  const sharing = analyseFileSharing(clusters, tasks)
  const instructions = tasks.flatMap((task) => {
    const blockedTask = blockedTasks.find(({ cluster }) => cluster === task.cluster)
    return listManualInstructions(
      blockedTask ?? { ...task, obstacles: [], suggestedFiles: listChosenFiles(task, sharing) },
    )
  })
  return [...new Set(instructions)]
}

/** A file for the user to download. `edit` tells the plan how to apply it. */
interface DownloadFile {
  readonly name: string
  readonly text: string
  readonly edit: FilePatch
}

function createPatchFile(
  changedFiles: readonly ChangedFile[],
  name: string,
  allFiles: readonly NamedFile[],
): DownloadFile {
  const fileNames = changedFiles.map((file) => file.name)
  return {
    name,
    text: formatGitPatch(changedFiles),
    edit: { name, files: fileNames, instructions: [], lockedCharts: findLockedCharts(fileNames, allFiles) },
  }
}

/** Returns the whole new text of a pasted file, with `suffix` inserted before the extension of its name. */
function createReplacementFile([file]: readonly ChangedFile[], suffix: string): DownloadFile {
  const name = file?.name.replace(/(?=\.\w+$)/, suffix) ?? ''
  const instructions = [t`Replace the text that you pasted with ${name} from the download.`]
  return { name, text: file?.after ?? '', edit: { name: null, files: [], instructions } }
}
