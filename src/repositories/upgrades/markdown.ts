import { structuredPatch, type StructuredPatchHunk } from 'diff'
import { t } from '../../i18n/index.ts'
import {
  type ChangedValueRow,
  formatEffectGroupTitle,
  buildChangeRows,
} from '../../core/cluster/changes/index.ts'
import {
  escapeMarkdownText,
  formatRunbookMarkdown,
  formatMarkdownTableRow,
} from '../../core/operate/runbook/markdown.ts'
import { redactTextAndCopies } from '../../core/exchange/share/index.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import {
  formatGroupNote,
  getIncompleteValuesWarning,
  type PlannedChange,
  formatChangeTitle,
} from './describe-change.ts'
import {
  describeInstallerChange,
  describeUncheckedField,
  getUncheckedFieldsTitle,
} from '../fields/installer-report.ts'

// Formats a change of a virtual cluster as a comment for a pull request: its effects, the diff of its files
// and the plan.

/** A file before and after a change. */
export interface ChangedFile {
  readonly name: string
  readonly before: string
  readonly after: string
  /** If set, the lines of the file are left out of the Markdown. */
  readonly hasValuesFromSecret?: true | undefined
}

/** GitHub rejects longer comments. */
const maxCommentLength = 65_536

/** The room that the summary leaves for what follows it, and the room that each section leaves for a note. */
const reservedLengths = { afterSummary: 1000, forNote: 200 }

const planHeadingLevel = 3

/**
 * Cuts Markdown at a line end so that it fits into a GitHub comment. `reserved` is the number of characters
 * to leave free for text that follows.
 */
export function truncateToCommentLimit(text: string, reserved = 0): string {
  const room = maxCommentLength - reserved
  if (text.length <= room) return text
  const note = `\n\n${t`The rest is too long for a comment. Run the same command with --output text.`}\n`
  return text.slice(0, Math.max(0, text.lastIndexOf('\n', room - note.length))) + note
}

/**
 * The most rows in the table of changed settings. The worst changes come first, and more rows would bury
 * them.
 */
const maxRows = 100

/** A run of changed lines with those around them. Each line begins with `+`, `-` or a space. */
export type Hunk = Readonly<StructuredPatchHunk>

/**
 * Finding the shortest diff takes quadratic time. Beyond this many edits, `createSingleHunk` is used instead.
 */
const maxEdits = 1000

/** Computes the changed lines of a file, each run with `context` lines around it. */
export const computeHunks = (before: string, after: string, context = 3): readonly Hunk[] =>
  // The empty texts are the names and headers of the files, which are not needed.
  structuredPatch('', '', before, after, '', '', { context, maxEditLength: maxEdits })?.hunks ?? [
    createSingleHunk(before, after, context),
  ]

/** Splits a text into lines, each with its line break. */
const splitLines = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []

const prefixLines = (sign: string, lines: readonly string[]): string[] =>
  lines.flatMap((line) =>
    line.endsWith('\n') ? sign + line.slice(0, -1) : [sign + line, '\\ No newline at end of file'],
  )

/**
 * Replaces everything from the first changed line to the last. `git apply` rejects a hunk without the lines
 * around it.
 */
function createSingleHunk(before: string, after: string, context: number): Hunk {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)]
  const shortest = Math.min(oldLines.length, newLines.length)
  let [commonStart, commonEnd] = [0, 0]
  while (commonStart < shortest && oldLines[commonStart] === newLines[commonStart]) commonStart++
  while (commonStart + commonEnd < shortest && oldLines.at(-1 - commonEnd) === newLines.at(-1 - commonEnd))
    commonEnd++
  const [removedLines, addedLines] = [
    oldLines.slice(commonStart, oldLines.length - commonEnd),
    newLines.slice(commonStart, newLines.length - commonEnd),
  ]
  const linesAbove = oldLines.slice(Math.max(0, commonStart - context), commonStart)
  const linesBelow = oldLines.slice(oldLines.length - commonEnd).slice(0, context)
  const [firstLine, contextCount] = [
    commonStart - linesAbove.length + 1,
    linesAbove.length + linesBelow.length,
  ]
  return {
    oldStart: firstLine,
    oldLines: removedLines.length + contextCount,
    newStart: firstLine,
    newLines: addedLines.length + contextCount,
    lines: [
      ...prefixLines(' ', linesAbove),
      ...prefixLines('-', removedLines),
      ...prefixLines('+', addedLines),
      ...prefixLines(' ', linesBelow),
    ],
  }
}

const formatDiff = (before: string, after: string): string =>
  computeHunks(before, after)
    .map(({ oldStart, oldLines, newStart, newLines, lines }) =>
      [`@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`, ...lines].join('\n'),
    )
    .join('\n')

const characterReferences: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '@': '&commat;',
  '#': '&num;',
}

/**
 * Formats a diff as an HTML code block. GitHub and GitLab create no mentions or links inside it, but bots
 * that read comments line by line do, so `@` and `#` before a word are written as character references.
 */
const formatDiffBlock = (diff: string): string =>
  `<pre lang="diff">\n${diff.replaceAll(/[&<>]|[@#](?=\w)/g, (sign) => characterReferences[sign] ?? sign)}</pre>\n`

const formatCollapsible = (title: string, text: string): string =>
  `\n<details><summary>${title}</summary>\n\n${text}\n</details>\n`

/**
 * Formats a change as Markdown. The result contains no secrets, and is never too long for a comment on
 * GitHub.
 * @param notes further sentences, below the effects
 */
export function formatChangeMarkdown(
  change: PlannedChange,
  files: readonly ChangedFile[],
  notes: readonly string[] = [],
): string {
  const { from, to, effects, plan } = change
  const isHidden = files.some(({ hasValuesFromSecret }) => hasValuesFromSecret)
  const secretNotes = isHidden
    ? [t`The changed lines are left out, because some values come from a Secret.`]
    : []
  const summary = truncateToCommentLimit(
    formatSummary(change, buildChangeRows(from, to, effects), [...notes, ...secretNotes]),
    reservedLengths.afterSummary,
  )
  // Searching for secrets takes long, and is not needed for lines that are left out.
  const isTooLong =
    !isHidden &&
    files.map(({ before, after }) => formatDiff(before, after)).join('').length > 2 * maxCommentLength
  const redactSecrets = (text: string): string => redactTextAndCopies(text, [from.overrides, to.overrides])
  const diffs = (isHidden || isTooLong ? [] : files).map(({ name, before, after }) => {
    const diff = formatDiff(redactSecrets(before), redactSecrets(after))
    return diff === ''
      ? ''
      : formatCollapsible(t`Changes in ${escapeMarkdownText(name)}`, formatDiffBlock(diff))
  })
  const sections = plan.stepsForDisplay.map((step, index) => ({
    ...step,
    title: `${index + 1}. ${step.title}`,
  }))
  const diffSection = diffs.join('')
  const planSection =
    sections.length === 0
      ? ''
      : formatCollapsible(t`The plan`, formatRunbookMarkdown({ title: t`Plan`, sections }, planHeadingLevel))

  // A section that does not fit is replaced by a note, for which some room is reserved.
  let markdown = summary
  const fits = (section: string): boolean =>
    markdown.length + section.length <= maxCommentLength - reservedLengths.forNote
  markdown +=
    !isTooLong && fits(diffSection) ? diffSection : `\n${t`The changed lines are too long for a comment.`}\n`
  markdown += fits(planSection)
    ? planSection
    : `\n${t`The plan is too long for a comment. Run the same command with --output text.`}\n`
  return markdown
}

const formatSettingName = ({ path }: ChangedValueRow): string => (path ? formatPath(path) : 'vCluster')

const formatList = (items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : [items.map((item) => `- ${escapeMarkdownText(item)}`).join('\n')]

function formatSummary(
  change: PlannedChange,
  rows: readonly ChangedValueRow[],
  notes: readonly string[],
): string {
  const { missing, installer } = change
  const lines = rows.slice(0, maxRows).map((row) => {
    const explanation = [
      row.explanation || formatGroupNote(row.group, change),
      ...row.furtherExplanations,
    ].join(' ')
    return formatMarkdownTableRow([
      formatEffectGroupTitle(row.group, change.effects),
      formatSettingName(row),
      row.before,
      row.after,
      explanation,
    ])
  })
  const tableHead = `| | ${[t`Setting`, t`Current`, t`New`, t`Effect`].join(' | ')} |`
  const omittedCount = rows.length - lines.length
  return [
    ...(missing.length > 0
      ? [`> **${t`Warning`}:** ${getIncompleteValuesWarning()}`, ...formatList(missing)]
      : []),
    `### ${escapeMarkdownText(formatChangeTitle(change, rows))}`,
    ...formatList(installer.changes.map(describeInstallerChange)),
    ...(lines.length > 0 ? [[tableHead, '|---|---|---|---|---|', ...lines].join('\n')] : []),
    ...(omittedCount > 0 ? [t`${omittedCount} more settings change.`] : []),
    ...notes,
    ...(installer.uncheckedFields.length > 0 ? [`#### ${getUncheckedFieldsTitle()}`] : []),
    ...formatList(installer.uncheckedFields.map(describeUncheckedField)),
  ]
    .join('\n\n')
    .concat('\n')
}
