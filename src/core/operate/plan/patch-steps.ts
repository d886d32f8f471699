import { t } from '../../../i18n/index.ts'
import { isGitOps, tools } from '../../exchange/installers/tools.ts'
import { isPrivateFile, secretObjectsFile } from '../../exchange/installers/shared/private-files.ts'
import { getBaseName } from '../../text/basics.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  markAsReadFile,
  type ShellOption,
  type ShellWord,
} from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import type { FilePatch, PlanInput, PlannedUpgrade, PlanStep } from './input.ts'

// An upgrade plan can edit the user's repository through one Git patch for each upgrade. This file writes the
// instructions to check, apply, commit and reverse these patches.

/**
 * Without `-p1`, Git guesses how much of a path to drop. In a subfolder `vcluster` of a repository, it would
 * read the path `vcluster/a.yaml` as `a.yaml`.
 */
function buildGitApply(
  patch: ShellWord,
  files: readonly string[],
  ...options: readonly ShellOption[]
): PrintedCommand {
  const hasFolders = files.some((name) => name.includes('/'))
  return buildShellCommand(
    'git apply',
    ...options,
    markAsReadFile(patch),
    ...(hasFolders ? [['-p1'] as const] : []),
  )
}

/**
 * Brings the lock files in line with the patched Chart.yaml. Helm and Argo CD reject a chart whose lock is
 * outdated.
 */
function buildLockUpdates(patches: readonly FilePatch[]): readonly PrintedCommand[] {
  const charts = patches.flatMap(({ lockedCharts = [] }) => lockedCharts)
  const folders = new Set(charts.map(({ folder }) => folder))
  return [...folders].map((folder) => buildShellCommand('helm dependency update', folder))
}

/**
 * Returns the instructions to commit the patches. `git add` names each file, so that neither the patch nor a
 * private file gets into the commit. It is not pushed: a push may deploy at once, and the team may want a
 * review first.
 */
function buildCommitBlocks(
  input: PlanInput,
  patches: readonly FilePatch[],
  message: string,
): readonly RunbookBlock[] {
  const charts = patches.flatMap(({ lockedCharts = [] }) => lockedCharts)
  const changedFiles = new Set([
    ...patches.flatMap(({ files }) => files),
    ...charts.map((chart) => chart.lockFile),
  ])
  const trackedFiles = [...changedFiles].filter((name) => !isPrivateFile(name))
  const lockHint =
    charts.length === 0 && trackedFiles.some((name) => getBaseName(name) === 'Chart.yaml')
      ? [
          runbookBlock.introduction(
            t`If the chart has a Chart.lock, run helm dependency update, and add that file too.`,
          ),
        ]
      : []
  const keepsFilesInGit = tools[input.installer.tool].commitEffect !== null
  if (trackedFiles.length === 0 || !keepsFilesInGit) return lockHint
  return [
    ...lockHint,
    ...(charts.some(({ hasPackedDependencies }) => hasPackedDependencies)
      ? [
          runbookBlock.introduction(
            t`If the archives of the chart's dependencies are in Git, add their changes too.`,
          ),
        ]
      : []),
    runbookBlock.titledCommand(
      t`Commit the change`,
      [
        buildShellCommand('git add', ...trackedFiles),
        buildShellCommand('git commit', ['--message', message]),
      ],
      t`Review the commit, then push or merge it as you usually do.`,
    ),
  ]
}

/**
 * Returns commands that apply changed files of Secrets with kubectl. These files are not in Git, so a GitOps
 * tool never sees them.
 */
function buildApplySecretsBlocks(input: PlanInput, files: readonly string[]): readonly RunbookBlock[] {
  const secrets = files.filter((name) => name.endsWith(secretObjectsFile))
  return isGitOps(input.installer)
    ? secrets.map((name) => runbookBlock.command(buildShellCommand('kubectl apply', ['--filename', name])))
    : []
}

/** Returns the instructions to check that the first patch applies, before anything changes. */
export function buildPatchCheckBlocks(input: PlanInput): readonly RunbookBlock[] {
  const [firstPatch] = input.patchesByUpgradeId?.values() ?? []
  if (!firstPatch?.name) return []
  const [topFolder = ''] = firstPatch.files[0]?.split('/') ?? []
  return [
    runbookBlock.introduction(
      t`Save each patch in the folder that contains ${topFolder}, and run all commands there.`,
    ),
    runbookBlock.command(
      buildGitApply(firstPatch.name, firstPatch.files, ['--check']),
      t`You should see no output. Otherwise, your files have changed: open them again.`,
    ),
  ]
}

function buildApplyPatchBlocks(input: PlanInput, patch: FilePatch, version: string): readonly RunbookBlock[] {
  // A patch without a file name is a change that the reader must make by hand.
  if (patch.name === null) return runbookBlock.list(patch.instructions)
  // The version is empty if only the values change.
  const message = version === '' ? 'Change vCluster settings' : `Upgrade vCluster to ${version}`
  return [
    ...(patch.warning === undefined ? [] : [runbookBlock.warning(patch.warning)]),
    runbookBlock.command(
      [buildGitApply(patch.name, patch.files), ...buildLockUpdates([patch])],
      t`If Git rejects the patch because you have edited lines near it, make its changes manually.`,
    ),
    ...buildApplySecretsBlocks(input, patch.files),
    ...buildCommitBlocks(input, [patch], message),
  ]
}

/** Returns the step that changes the user's files for an upgrade; empty if at most a comment changes. */
export function buildEditFilesSteps(
  input: PlanInput,
  { id, targetVersionLabel }: PlannedUpgrade,
): readonly PlanStep[] {
  const patch = input.patchesByUpgradeId?.get(id)
  if (!patch || patch.isCommentOnly) return []
  const { files } = patch
  const patchTitle = files.length === 1 ? t`Change ${files[0] ?? ''}` : t`Change ${files.length} files`
  const title = patch.name === null ? t`Change your files` : patchTitle
  return [{ id: 'edit-files', title, blocks: buildApplyPatchBlocks(input, patch, targetVersionLabel) }]
}

/** Returns the instructions for a patch that changes only a comment. They are part of the upgrade's step. */
export function buildCommentPatchBlocks(
  input: PlanInput,
  { id, targetVersionLabel }: PlannedUpgrade,
): readonly RunbookBlock[] {
  const patch = input.patchesByUpgradeId?.get(id)
  if (!patch?.isCommentOnly) return []
  return [
    runbookBlock.introduction(t`In your files, only the comment with the version changes:`),
    ...buildApplyPatchBlocks(input, patch, targetVersionLabel),
  ]
}

/**
 * Returns commands that reverse the applied patches; null if there are no patches, or the reader had to make
 * a change by hand.
 * @param whichPatchesText the sentence that tells the reader which patches to reverse, if there are several
 */
export function buildReversePatchBlocks(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  whichPatchesText: string,
): readonly RunbookBlock[] | null {
  const patches = [...(input.patchesByUpgradeId?.values() ?? [])]
  const names = patches.flatMap(({ name }) => name ?? [])
  const [firstName] = names
  if (firstName === undefined || names.length < patches.length) return null
  const files = patches.flatMap((patch) => patch.files)
  const reverseCommands =
    names.length === 1
      ? [buildGitApply(firstName, files, ['--reverse'])]
      : [
          declarePlaceholderVariable('PATCH', 'FILE'),
          buildGitApply(wordWithShellVariables('$PATCH'), files, ['--reverse']),
        ]
  const unpatchedNames = upgrades.flatMap(({ id, targetVersionLabel }) =>
    input.patchesByUpgradeId?.has(id) ? [] : [targetVersionLabel],
  )
  return [
    ...(unpatchedNames.length > 0
      ? [runbookBlock.text(t`There is no patch to take back for ${unpatchedNames.join(', ')}.`)]
      : []),
    runbookBlock.introduction(
      names.length === 1
        ? t`Take the patch back, unless you have done so already:`
        : `${whichPatchesText} ${names.toReversed().join(', ')}`,
    ),
    runbookBlock.command([...reverseCommands, ...buildLockUpdates(patches)]),
    ...buildApplySecretsBlocks(input, files),
    ...buildCommitBlocks(input, patches, 'Revert the change of vCluster'),
  ]
}
