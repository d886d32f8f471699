import { formatPatch } from 'diff'
import { redact, secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import {
  diffValues,
  isSameJson,
  formatPath,
  getAtPath,
  type Path,
  type PathChange,
  setAtPath,
} from '../../core/index.ts'
import {
  describeVersionChange,
  type FilePatch,
  type Plan,
  type PlanInput,
  buildPlan,
} from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import { type Hunk, computeHunks } from '../upgrades/diff-hunks.ts'
import type { ChangedFile } from '../upgrades/markdown.ts'
import type { EditObstacle } from './choose-edits.ts'
import { findSettingLocation, findVersionLocation } from './deciding-lines.ts'
import { findVersionLine } from './line-edits.ts'
import type { BlockedEditTask } from './write-back.ts'

// Describes edits of the user's files: as a Git patch where we could write them, and as instructions where
// they must be made by hand.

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

/**
 * Returns hunks with so much context that each fits only one place, forwards and in reverse. Otherwise, if
 * the lines at its place have changed, Git applies a hunk wherever else it fits, such as to the production
 * release in the same file.
 */
function findUniqueHunks(before: string, after: string): readonly Hunk[] {
  const isUnique = ({ lines }: Hunk): boolean =>
    occursOnce(before, lines, '-') && occursOnce(after, lines, '+')
  // A file has fewer lines than characters, so the last round has the whole file as context.
  for (let contextLines = 3; ; contextLines *= 2) {
    const hunks = computeHunks(before, after, contextLines)
    if (contextLines > before.length || hunks.every(isUnique)) return hunks
  }
}

/** Checks whether one side of a hunk (its context, and its lines with `sign`) occurs only once in a text. */
function occursOnce(text: string, lines: Hunk['lines'], sign: '+' | '-'): boolean {
  const sideLines = lines.filter((line) => line.startsWith(' ') || line.startsWith(sign))
  const sideText = `\n${sideLines.map((line) => line.slice(1)).join('\n')}\n`
  const paddedText = `\n${text}\n`
  return paddedText.indexOf(sideText) === paddedText.lastIndexOf(sideText)
}

const maxShownValueLength = 80

/**
 * Tells the user how to change one setting by hand. It never shows a secret.
 * @param wrapperKey the key under which a wrapper chart has the values of vCluster
 */
function formatChangeInstruction({ path, after }: PathChange, wrapperKey: Path): string {
  const name = formatPath([...wrapperKey, ...path])
  if (after === undefined) return t`Remove ${name}.`
  const value = JSON.stringify(getAtPath(redact(setAtPath({}, path, after)).values, path))
  if (value.includes(secretPlaceholder)) return formatSecretInstruction(name)
  return value.length > maxShownValueLength ? t`Set ${name} as in values.yaml.` : t`Set ${name} to ${value}.`
}

const formatSecretInstruction = (name: string): string =>
  `${t`Set ${name} as in values.yaml.`} ${obstacleExplanations.secret()}`

const obstacleExplanations: Readonly<Record<EditObstacle, () => string>> = {
  secret: () => t`It contains a secret, which must stay out of Git.`,
  unseen: () => t`It may already be among values that are encrypted or not in these files.`,
  shared: () =>
    t`Other virtual clusters use this line or file, and these steps do not cover them. To change only this one, give it its own.`,
  indirect: () => t`It comes from a variable, a template or a place that cannot be edited here.`,
}

/**
 * Lists instructions for the changes that could not be written: one per setting, with the location that
 * decides it, or else with the admission that we know none.
 */
export function listManualInstructions(task: BlockedEditTask): readonly string[] {
  const { cluster, changes, version, obstacles, suggestedFiles } = task
  const { tracedCluster, importedRelease } = cluster
  const wrapperKey = tracedCluster?.wrapperChart?.key ?? toWrapperKey(importedRelease.wrapperKey)
  // A null path stands for the chart version.
  const findObstacle = (path: Path | null): EditObstacle | undefined =>
    obstacles.find((other) => isSameJson(other.path, path))?.obstacle

  const settingInstructions = changes.map((change) => {
    const obstacle = findObstacle(change.path)
    if (obstacle === 'secret') return formatSecretInstruction(formatPath([...wrapperKey, ...change.path]))
    const chosenFile = suggestedFiles.find(({ path }) => isSameJson(path, change.path))?.file
    const location = findSettingLocation(cluster, change, chosenFile)
    // A new setting comes from nowhere, so that explanation would be wrong.
    const isExplained = obstacle !== 'indirect' || change.before !== undefined
    return addLocation(
      formatChangeInstruction(change, wrapperKey),
      location,
      isExplained ? obstacle : undefined,
    )
  })
  if (version === null) return settingInstructions
  return [formatVersionInstruction(cluster, version, findObstacle(null)), ...settingInstructions]
}

const toWrapperKey = (name: string | undefined): Path => (name === undefined ? [] : [name])

function addLocation(
  instruction: string,
  location: string | null,
  obstacle: EditObstacle | undefined,
): string {
  if (location === null) return `${instruction} ${t`We did not find the line that sets it.`}`
  return `${location}: ${instruction}${obstacle ? ` ${obstacleExplanations[obstacle]()}` : ''}`
}

function formatVersionInstruction(
  cluster: ImportedCluster,
  version: string,
  obstacle: EditObstacle | undefined,
): string {
  const instruction = t`Set the chart version to ${version}.`
  const versionFilePath = (cluster.tracedCluster && findVersionLine(cluster.tracedCluster)?.file) ?? ''
  if (versionFilePath.endsWith('.lock'))
    return `${instruction} ${t`Change Chart.yaml, and run helm dependency update.`}`
  const isDependency = /(?:^|\/)(?:Chart|requirements)\.yaml$/.test(versionFilePath)
  const text = addLocation(instruction, findVersionLocation(cluster), obstacle)
  return isDependency ? `${text} ${t`Then run helm dependency update.`}` : text
}

/** Warns that a patch also changes releases for which we found no installer. */
export const describeChangedBystanders = (labels: readonly string[]): string =>
  t`This patch also changes ${labels.join(', ')}, for which we found no installer. These steps do not cover that.`

/**
 * Plans an upgrade when we do not have the user's files. Instead of a patch, each upgrade lists the settings
 * to change.
 */
export function planManualUpgrade(input: PlanInput): Plan {
  const patches = buildPlan(input).upgrades.map(({ id, from, to }): readonly [string, FilePatch] => {
    const version = to.catalog.chartVersion
    const instructions = [
      ...(version === from.catalog.chartVersion ? [] : [describeVersionChange(input, t`your file`, version)]),
      ...diffValues(from.overrides, to.overrides).map((change) =>
        formatChangeInstruction(change, toWrapperKey(input.installer.wrapper)),
      ),
    ]
    return [id, { name: null, files: [], instructions }]
  })
  return buildPlan({ ...input, patchesByUpgradeId: new Map(patches) })
}

/** Restores the byte order mark that a changed file has on disk, so that the patch applies. */
export function restoreByteOrderMark(changedFile: ChangedFile, files: readonly NamedFile[]): ChangedFile {
  const mark = files.find(({ name }) => name === changedFile.name)?.hasByteOrderMark ? '\ufeff' : ''
  return { ...changedFile, before: mark + changedFile.before, after: mark + changedFile.after }
}
