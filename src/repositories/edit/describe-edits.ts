import { formatPatch } from 'diff'
import { findPrivateTexts, redact, secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import {
  diffValues,
  isSameJson,
  formatPath,
  getAtPath,
  type JsonObject,
  type Path,
  type PathChange,
  setAtPath,
} from '../../core/index.ts'
import {
  describeVersionChange,
  type UpgradePatch,
  type Plan,
  type PlanInput,
  buildPlan,
} from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { ImportedCluster } from '../import/imported-cluster.ts'
import { type Hunk, computeHunks } from './report/diff-hunks.ts'
import type { ChangedFile } from './report/markdown.ts'
import type { EditObstacle } from './choose-edits.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { findSettingLocation, findVersionLocation } from './instruction-locations.ts'
import { findVersionLine } from './line-edits.ts'
import type { BlockedEditTask } from './write-back.ts'

// Describes edits of the user's files, in three parts:
// 1. A Git patch, for the edits that we could write.
// 2. Instructions, for the edits that the user must make by hand.
// 3. A plan with only instructions, if we do not have the files at all.

// Part 1: the Git patch.

/** Restores the byte order mark and line ends that a changed file has on disk, so that the patch applies. */
export function restoreStoredText(changedFile: ChangedFile, files: readonly NamedFile[]): ChangedFile {
  const file = files.find(({ name }) => name === changedFile.name)
  const mark = file?.hasByteOrderMark ? '\ufeff' : ''
  // The first patch repairs the line ends, so a later one does not find them.
  const damagedText = changedFile.before === file?.text ? file.damagedText : undefined
  return {
    ...changedFile,
    before: mark + (damagedText ?? changedFile.before),
    after: mark + changedFile.after,
  }
}

/**
 * Formats a patch for `git apply`. Without Git's own header, the paths are relative to the current directory,
 * so it also works if the opened folder is not the root of the repository.
 */
export const formatGitPatch = (files: readonly ChangedFile[]): string =>
  files
    .map(({ name, before, after }) =>
      formatPatch(
        {
          oldFileName: `a/${name}`,
          newFileName: `b/${name}`,
          oldHeader: undefined,
          newHeader: undefined,
          hunks: [...findUniqueHunks(before, after)],
        },
        { includeIndex: false, includeUnderline: false, includeFileHeaders: true },
      ),
    )
    .join('')

/** The usual number of unchanged lines around a hunk. */
const minContextLineCount = 3

/**
 * Returns hunks with so much context that each matches only one place in the file, both for applying and for
 * reverting it. Git moves a hunk to any other matching place if the intended lines have changed, so an
 * ambiguous hunk could hit the production release in the same file.
 */
export function findUniqueHunks(before: string, after: string): readonly Hunk[] {
  const isUnique = ({ lines }: Hunk): boolean =>
    occursOnce(before, lines, '-') && occursOnce(after, lines, '+')
  // The context doubles in each round. A file has no more lines than characters, so beyond `before.length`
  // the context is the whole file.
  for (let contextLineCount = minContextLineCount; ; contextLineCount *= 2) {
    const hunks = computeHunks(before, after, contextLineCount)
    const isWholeFileContext = contextLineCount > before.length
    if (isWholeFileContext || hunks.every(isUnique)) return hunks
  }
}

/** Checks whether one side of a hunk (its context, and its lines with `sign`) occurs only once in a text. */
function occursOnce(text: string, lines: Hunk['lines'], sign: '+' | '-'): boolean {
  const sideLines = lines.filter((line) => line.startsWith(' ') || line.startsWith(sign))
  const sideText = `\n${sideLines.map((line) => line.slice(1)).join('\n')}\n`
  const paddedText = `\n${text}\n`
  return paddedText.indexOf(sideText) === paddedText.lastIndexOf(sideText)
}

/** Warns that a patch also changes releases for which we found no installer. */
export const describeOtherChangedReleases = (labels: readonly string[]): string =>
  t`This patch also changes ${labels.join(', ')}, for which we found no installer. These steps do not cover that.`

// Part 2: instructions for edits by hand.

/** An obstacle is the reason why we could not write an edit. */
const obstacleExplanations: Readonly<Record<EditObstacle, () => string>> = {
  secret: () => t`It contains a secret, which must stay out of Git.`,
  unreadable: () => t`It may already be among values that are encrypted or not in these files.`,
  shared: () =>
    t`Other virtual clusters use this line or file, and these steps do not cover them. To change only this one, give it its own.`,
  indirect: () => t`It comes from a variable, a template or a place that cannot be edited here.`,
}

/**
 * Lists instructions for the changes that could not be written: one for the chart version, and one for each
 * setting. Each starts with the file and line to edit, or says that we found none.
 */
export function listManualInstructions(task: BlockedEditTask): readonly string[] {
  const { cluster, changes, newChartVersion, obstacles } = task
  const settingInstructions = changes.map((change) => formatSettingInstruction(task, change))
  if (newChartVersion === null) return settingInstructions
  // An obstacle has the path of its setting, so the one without a path is about the chart version.
  const versionObstacle = obstacles.find(({ path }) => path === null)?.reason
  return [formatVersionInstruction(cluster, newChartVersion, versionObstacle), ...settingInstructions]
}

/**
 * Formats the whole instruction for one setting: where to edit, what to change, and the obstacle that kept us
 * from writing it.
 */
function formatSettingInstruction(
  { cluster, obstacles, suggestedFiles }: BlockedEditTask,
  change: PathChange,
): string {
  const pathPrefix = findClusterPathPrefix(cluster)
  const obstacle = obstacles.find(({ path }) => isSameJson(path, change.path))?.reason
  if (obstacle === 'secret') return formatSecretInstruction(formatPath([...pathPrefix, ...change.path]))

  const suggestedFile = suggestedFiles.find(({ path }) => isSameJson(path, change.path))?.file
  const location = findSettingLocation(cluster, change, suggestedFile)
  // The explanation "It comes from a variable" would be wrong for a setting that does not exist yet.
  const isNewSetting = change.before === undefined
  const obstacleToExplain = obstacle === 'indirect' && isNewSetting ? undefined : obstacle
  if (findPrivateTexts(change.after, cluster.importedRelease).length > 0) {
    const instruction = formatSecretInstruction(formatPath([...pathPrefix, ...change.path]))
    return addLocationAndObstacle(instruction, location, undefined)
  }
  return addLocationAndObstacle(describeChange(change, pathPrefix), location, obstacleToExplain)
}

/**
 * An instruction does not quote a longer value. It refers to the values.yaml that the wizard writes instead.
 */
const maxShownValueLength = 80

/** Tells the user how to change one setting by hand, such as "Set a.b to 1." It never shows a secret. */
function describeChange({ path, after }: PathChange, pathPrefix: Path): string {
  const name = formatPath([...pathPrefix, ...path])
  if (after === undefined) return t`Remove ${name}.`
  const valuesWithOnlyThisSetting = setAtPath({}, path, after)
  const redactedValues = redact(valuesWithOnlyThisSetting).values
  const valueText = JSON.stringify(getAtPath(redactedValues, path))
  if (valueText.includes(secretPlaceholder)) return formatSecretInstruction(name)
  if (valueText.length > maxShownValueLength) return t`Set ${name} as in values.yaml.`
  return t`Set ${name} to ${valueText}.`
}

function formatSecretInstruction(name: string): string {
  return `${t`Set ${name} as in values.yaml.`} ${obstacleExplanations.secret()}`
}

/**
 * Returns what precedes the path of each setting in the files of a cluster. A wrapper chart has vCluster as a
 * dependency, and has vCluster's values below a key. The prefix is then, for example, `['vcluster']`. Without
 * a wrapper chart, the prefix is empty.
 */
function findClusterPathPrefix({ tracedCluster, importedRelease }: ImportedCluster): Path {
  // Only a cluster from a repository has a `tracedCluster`. A cluster from a single file has only the import.
  const prefixInRepository: Path | undefined = tracedCluster?.wrapperChart?.key
  return prefixInRepository ?? toPathPrefix(importedRelease.wrapperKey)
}

function toPathPrefix(wrapperKey: string | undefined): Path {
  return wrapperKey === undefined ? [] : [wrapperKey]
}

function addLocationAndObstacle(
  instruction: string,
  location: string | null,
  obstacle: EditObstacle | undefined,
): string {
  if (location === null) return `${instruction} ${t`We did not find the line that sets it.`}`
  const locatedInstruction = `${location}: ${instruction}`
  return obstacle ? `${locatedInstruction} ${obstacleExplanations[obstacle]()}` : locatedInstruction
}

/** Matches the files in which a chart lists its dependencies, such as `app/Chart.yaml`. */
const dependencyFilePattern = /(?:^|\/)(?:Chart|requirements)\.yaml$/

function formatVersionInstruction(
  cluster: ImportedCluster,
  version: string,
  obstacle: EditObstacle | undefined,
): string {
  const instruction = t`Set the chart version to ${version}.`
  const versionLine = cluster.tracedCluster ? findVersionLine(cluster.tracedCluster) : null
  // Helm generates Chart.lock from Chart.yaml, so the user must not be sent to a line in the lock file.
  if (versionLine?.file.endsWith('.lock')) {
    return `${instruction} ${t`Change Chart.yaml, and run helm dependency update.`}`
  }
  const isDependency = versionLine !== null && dependencyFilePattern.test(versionLine.file)
  const text = addLocationAndObstacle(instruction, findVersionLocation(cluster), obstacle)
  return isDependency ? `${text} ${t`Then run helm dependency update.`}` : text
}

// Part 3: a plan without the user's files.

/**
 * Plans a change that the user makes entirely by hand. A plan may take several upgrades to reach its goal,
 * and each upgrade gets its own instructions.
 */
export function planManualUpgrade(input: PlanInput): Plan {
  // We learn which upgrades there are only by building a plan. So the plan is built once without
  // instructions, and again with them.
  const { upgrades } = buildPlan(input)
  const patchesByUpgradeId = new Map<string, UpgradePatch>()
  for (const upgrade of upgrades) {
    // A `UpgradePatch` tells the plan how the files change. Here there is no patch file to name, so the
    // plan shows the instructions instead of `git apply`.
    const instructionsOnly = { name: null, files: [], instructions: listUpgradeInstructions(upgrade, input) }
    patchesByUpgradeId.set(upgrade.id, instructionsOnly)
  }
  return buildPlan({ ...input, patchesByUpgradeId })
}

function listUpgradeInstructions(
  { from, to }: Plan['upgrades'][number],
  input: PlanInput,
): readonly string[] {
  const instructions: string[] = []
  const newVersion = to.catalog.chartVersion
  if (newVersion !== from.catalog.chartVersion) {
    instructions.push(describeVersionChange(input, t`your file`, newVersion))
  }
  const pathPrefix = toPathPrefix(input.installer.wrapper)
  return [...instructions, ...listValueInstructions(from.overrides, to.overrides, pathPrefix)]
}

export const listValueInstructions = (
  before: JsonObject,
  after: JsonObject,
  pathPrefix: Path = [],
): readonly string[] => {
  const changes = diffValues(before, after)
  return [
    ...changes.map((change) => describeChange(change, pathPrefix)),
    ...listEmptiedSections(changes, after).map((path) => describeEmptiedSection([...pathPrefix, ...path])),
  ]
}

/** A key that is left without settings is null, which deletes its defaults, or which the chart rejects. */
export function listEmptiedSections(changes: readonly PathChange[], newValues: JsonObject): readonly Path[] {
  const sections = changes.flatMap(({ path, after }) => {
    const length =
      path.findIndex((_, index) => getAtPath(newValues, path.slice(0, index + 1)) === undefined) + 1
    return after === undefined && length > 0 && length < path.length ? [path.slice(0, length)] : []
  })
  return [...new Map(sections.map((path) => [formatPath(path), path])).values()]
}

const describeEmptiedSection = (path: Path): string => t`Remove ${formatPath(path)}, which is then empty.`

export const listInstructionsForEmptiedSections = ({ cluster, changes, newOverrides }: ClusterEditTask) =>
  listEmptiedSections(changes, newOverrides).map((path) =>
    describeEmptiedSection([...findClusterPathPrefix(cluster), ...path]),
  )
