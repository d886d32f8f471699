import type { FilePatch, Plan, PlanInput } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ChangedFile } from '../upgrades/markdown.ts'
import {
  describeOtherChangedReleases,
  restoreByteOrderMark,
  listManualInstructions,
} from './describe-edits.ts'
import { type ClusterUpgradePlan, listDesiredStates } from './desired-states.ts'
import { suggestFilesForSettings } from './draft-edits.ts'
import {
  createGitPatch,
  createPastedFileReplacement,
  describeManualEdit,
  type DownloadablePatch,
  formatPatchNameSuffix,
  type PatchWithUsage,
} from './downloadable-patch.ts'
import { analyseFileSharing } from './file-sharing.ts'
import type { ClusterSource } from './find-source.ts'
import { mergeOrderedLists } from './merge-steps.ts'
import { isUnsafeFileName } from './values-places.ts'
import {
  listClustersInFiles,
  createEditTasks,
  type BlockedEditTask,
  type DesiredClusterState,
  computeEditedFiles,
} from './write-back.ts'

// The plan of a change consists of upgrades, which are applied in turn. Each upgrade may change the chart
// version, the values or both. Optional upgrades come last: the change is complete without them.
//
// This module works out how each upgrade changes the user's files:
// 1. It makes a draft: it writes the upgrade into a copy of the files.
// 2. If the draft succeeds, the user gets a patch to download.
// 3. Otherwise, the user gets instructions to edit the files by hand.

export interface WrittenUpgrades {
  /** One patch per upgrade that could be written. */
  readonly patches: readonly DownloadablePatch[]
  /**
   * Each changed file before the first and after the last required upgrade. Empty if there are
   * `manualInstructions`.
   */
  readonly files: readonly ChangedFile[]
  /** The changes to make by hand, because no edit could be verified to give the desired result. */
  readonly manualInstructions: readonly string[]
  /** Tells the plan how the user applies each upgrade: with `git apply`, or by following instructions. */
  readonly editByUpgradeId: ReadonlyMap<string, FilePatch>
}

type Upgrade = Plan['upgrades'][number]

type WriteRequest = ClusterSource & { readonly planInput: PlanInput }

interface WriteOptions {
  /**
   * Whether the user could extend the change to the relatives: the other virtual clusters that share a file
   * with this one.
   */
  readonly canIncludeRelatives: boolean
}

/** What is the same for all upgrades of a change. */
interface WriteContext extends WriteOptions {
  readonly request: WriteRequest
  readonly clusterPlans: readonly ClusterUpgradePlan[]
  readonly upgrades: readonly Upgrade[]
}

/** What the upgrades so far have produced. */
interface WriteProgress {
  /** All of the user's files, with the patches so far applied. */
  patchedFiles: readonly NamedFile[]
  /** The instructions for the required upgrades that must be made by hand. Empty if there are none. */
  manualInstructions: readonly string[]
  readonly patches: DownloadablePatch[]
  /** Each file that the required upgrades have changed, with its original and its newest text. */
  readonly requiredChangeByFileName: Map<string, ChangedFile>
  readonly howToApplyByUpgradeId: Map<string, FilePatch>
}

/**
 * Makes one patch per upgrade, in order. Once an upgrade must be edited by hand, all later ones get
 * instructions too, because their patches would not apply to a hand-edited file.
 */
export async function writeUpgrades(
  request: WriteRequest,
  clusterPlans: readonly ClusterUpgradePlan[],
  { canIncludeRelatives }: WriteOptions,
): Promise<WrittenUpgrades> {
  const upgrades = mergeOrderedLists(clusterPlans.map(({ plan }) => plan.upgrades))
  const context: WriteContext = { request, clusterPlans, upgrades, canIncludeRelatives }
  const progress: WriteProgress = {
    patchedFiles: request.files,
    manualInstructions: [],
    patches: [],
    requiredChangeByFileName: new Map(),
    howToApplyByUpgradeId: new Map(),
  }
  let needsManualEdits = false
  for (const upgrade of upgrades) {
    const draft = await draftUpgrade(upgrade, progress.patchedFiles, context)
    if (!canBecomePatch(draft)) needsManualEdits = true
    if (needsManualEdits) await addManualInstructions(progress, draft, context)
    else await addPatch(progress, draft, context)
  }

  const { howToApplyByUpgradeId, patches, manualInstructions, requiredChangeByFileName } = progress
  const files = manualInstructions.length > 0 ? [] : [...requiredChangeByFileName.values()]
  return { editByUpgradeId: howToApplyByUpgradeId, patches, manualInstructions, files }
}

/** The result of editing a copy of the files for one upgrade. */
interface UpgradeDraft {
  readonly upgrade: Upgrade
  readonly desiredStates: readonly DesiredClusterState[]
  readonly allFilesBefore: readonly NamedFile[]
  readonly allFilesAfter: readonly NamedFile[]
  readonly changedFiles: readonly ChangedFile[]
  /** A task is the edit of one virtual cluster. It is blocked if it cannot be written into the files. */
  readonly blockedTasks: readonly BlockedEditTask[]
  /**
   * The labels of other releases that the edit also changes. This is allowed only for releases that no
   * installer deploys.
   */
  readonly otherChangedReleases: readonly string[]
}

async function draftUpgrade(
  upgrade: Upgrade,
  allFilesBefore: readonly NamedFile[],
  { request, clusterPlans }: WriteContext,
): Promise<UpgradeDraft> {
  const desiredStates = await listDesiredStates(upgrade.id, allFilesBefore, clusterPlans)
  const result = await computeEditedFiles(allFilesBefore, desiredStates)
  return {
    upgrade,
    desiredStates,
    allFilesBefore,
    allFilesAfter: result.files,
    changedFiles: result.changedFiles.map((file) => restoreByteOrderMark(file, request.files)),
    blockedTasks: result.blockedClusterEdits,
    otherChangedReleases: result.otherChangedReleases,
  }
}

function canBecomePatch({ blockedTasks, changedFiles }: UpgradeDraft): boolean {
  return blockedTasks.length === 0 && !changedFiles.some(({ name }) => isUnsafeFileName(name))
}

async function addManualInstructions(
  progress: WriteProgress,
  draft: UpgradeDraft,
  context: WriteContext,
): Promise<void> {
  const instructions = await listUpgradeInstructions(draft)
  if (context.canIncludeRelatives && draft.blockedTasks.some(isBlockedBySharedFile)) {
    // "The others" are the relatives. "Apply" is a step of the wizard, and its choice "All" includes the
    // relatives.
    instructions.push(t`To change the others too, choose All at the top of Apply.`)
  }
  progress.howToApplyByUpgradeId.set(draft.upgrade.id, describeManualEdit(instructions))
  // Only the instructions of the last required upgrade are kept. For example, the files are at 0.34, and the
  // upgrades to 0.35 and 0.36 are both manual. Nothing has patched the files in between, so the instructions
  // for 0.36 lead all the way from 0.34.
  if (!draft.upgrade.isOptional) progress.manualInstructions = instructions
}

/**
 * Lists the instructions to make one whole upgrade by hand. They also cover the tasks that are not blocked.
 */
async function listUpgradeInstructions({
  allFilesBefore,
  desiredStates,
  blockedTasks,
}: UpgradeDraft): Promise<string[]> {
  const clusters = await listClustersInFiles(allFilesBefore)
  const tasks = await createEditTasks(clusters, desiredStates)
  const sharing = analyseFileSharing(clusters, tasks)
  const instructions = tasks.flatMap((task) => {
    const blockedTask = blockedTasks.find(({ cluster }) => cluster === task.cluster)
    if (blockedTask) return listManualInstructions(blockedTask)
    return listManualInstructions({
      ...task,
      obstacles: [],
      suggestedFiles: suggestFilesForSettings(task, sharing),
    })
  })
  return [...new Set(instructions)]
}

/** Checks whether the edit would have to change a file that other virtual clusters use too. */
function isBlockedBySharedFile({ obstacles }: BlockedEditTask): boolean {
  return obstacles.some(({ reason }) => reason === 'shared')
}

async function addPatch(progress: WriteProgress, draft: UpgradeDraft, context: WriteContext): Promise<void> {
  const { upgrade, changedFiles, otherChangedReleases } = draft
  if (changedFiles.length === 0) return
  // A values file names its chart version in a comment at the top, so an upgrade may change nothing but that
  // comment. Such an upgrade gets no patch, because the next patch updates the comment too. The last required
  // upgrade does get one: the comment must be right in the end, because future plans read the version from
  // it.
  const isCommentOnly = await changesOnlyComments(draft)
  const isLastRequiredUpgrade = upgrade === context.upgrades.findLast(({ isOptional }) => !isOptional)
  if (isCommentOnly && !isLastRequiredUpgrade) return

  const { patch, howToApply } = createPatch(draft, progress.patches.length + 1, context)
  const warning =
    otherChangedReleases.length > 0 ? describeOtherChangedReleases(otherChangedReleases) : undefined
  progress.howToApplyByUpgradeId.set(upgrade.id, { ...howToApply, warning, isCommentOnly })
  progress.patches.push(patch)
  if (!upgrade.isOptional) accumulateChanges(progress.requiredChangeByFileName, changedFiles)
  progress.patchedFiles = draft.allFilesAfter
}

/**
 * Checks whether an upgrade changes nothing but comments. The values are compared too, because a line that
 * begins with # may be part of a text, such as a Corefile.
 */
async function changesOnlyComments({
  allFilesBefore,
  desiredStates,
  changedFiles,
}: UpgradeDraft): Promise<boolean> {
  const changesOtherLines = changedFiles.some(
    ({ before, after }) => removeCommentLines(before) !== removeCommentLines(after),
  )
  if (changesOtherLines) return false
  const clusters = await listClustersInFiles(allFilesBefore)
  const tasks = await createEditTasks(clusters, desiredStates)
  return tasks.every(({ changes }) => changes.length === 0)
}

/** Matches a whole line that begins with `#`. */
const commentLinePattern = /^\s*#.*\r?\n?/gm

function removeCommentLines(text: string): string {
  return text.replaceAll(commentLinePattern, '')
}

function createPatch(
  { upgrade, changedFiles }: UpgradeDraft,
  patchNumber: number,
  { request, clusterPlans, upgrades }: WriteContext,
): PatchWithUsage {
  const nameSuffix = upgrades.length > 1 ? formatPatchNameSuffix(patchNumber, upgrade.targetVersionLabel) : ''
  if (request.isPasted) return createPastedFileReplacement(changedFiles, nameSuffix)
  const namePrefix = clusterPlans.length > 1 ? 'vclusters' : request.planInput.config.release.name
  return createGitPatch(changedFiles, `${namePrefix}${nameSuffix}`, request.files)
}

/** Records the newest text of each changed file, and keeps the text that it had before its first change. */
function accumulateChanges(
  changeByFileName: Map<string, ChangedFile>,
  changedFiles: readonly ChangedFile[],
): void {
  for (const file of changedFiles) {
    const originalText = changeByFileName.get(file.name)?.before ?? file.before
    changeByFileName.set(file.name, { ...file, before: originalText })
  }
}
