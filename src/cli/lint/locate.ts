import {
  type Finding,
  groupItems,
  type HostCheck,
  isPurelyInformational,
  type TextSpan,
} from '../../core/index.ts'
import type { ValueLocator } from '../../core/exchange/import/index.ts'
import { stripLineAndColumnPrefix } from '../describe-rejection.ts'

// Finds the line and column at which `lint` reports each finding.

export interface LocatedFinding {
  readonly finding: Finding
  /** The start of the file if the finding is about a default, the release or the host cluster. */
  readonly span: TextSpan
  readonly file: string
  /** The labels of the virtual clusters that have this finding, if the file alone does not identify them. */
  readonly clusters?: readonly string[]
}

/**
 * Adds a position to each finding: that of its first path that is in the files, else that of the nearest
 * parent, else the start of the file `name`.
 */
export const locateFindings = (
  name: string,
  findings: readonly Finding[],
  find: ValueLocator,
): readonly LocatedFinding[] =>
  findings.map((finding) => {
    const { file = name, ...span } = findSpan(finding, find)
    const message = finding.filePosition ? stripLineAndColumnPrefix(finding.message) : finding.message
    return { finding: { ...finding, message }, span, file }
  })

/**
 * These notes say that the file is not installed with Helm. They are always printed, because only the page
 * has steps that show it.
 */
const installNoteRules: ReadonlySet<string> = new Set(['docker-driver', 'standalone-install'])

/**
 * Checks whether a finding is printed by default: every error and warning is, and so is a note about
 * something that the user wrote.
 */
// `find` gives the position of a path, or of its nearest parent in the file. Its `depth` is the number of
// keys that it found.
export function isProminent(finding: Finding, checks: readonly HostCheck[], find: ValueLocator): boolean {
  const { severity, filePosition, paths, missingFact } = finding
  if (severity !== 'info' || installNoteRules.has(finding.rule)) return true
  // A note that depends on an unknown fact is about the host cluster.
  if (missingFact !== undefined || isPurelyInformational(finding, checks)) return false
  const isWrittenInFile = (path: (typeof paths)[number]): boolean =>
    path.length > 0 && find(path)?.depth === path.length
  return filePosition !== undefined || paths.some(isWrittenInFile)
}

function findSpan(
  { filePosition, paths }: Finding,
  find: ValueLocator,
): TextSpan & { readonly file?: string } {
  if (filePosition)
    return {
      ...toPointSpan(filePosition.line, filePosition.column),
      ...(filePosition.file !== undefined && { file: filePosition.file }),
    }
  const places = paths.map((path) => ({ pathDepth: path.length, found: find(path) }))
  const exact = places.find(({ pathDepth, found }) => found?.depth === pathDepth)?.found
  if (exact) {
    const { depth: _, ...span } = exact
    return span
  }
  const nearest = places.find(({ found }) => found)?.found
  if (!nearest) return toPointSpan(1, 1)
  return {
    ...toPointSpan(nearest.startLine, nearest.startColumn),
    ...(nearest.file !== undefined && { file: nearest.file }),
  }
}

const toPointSpan = (line: number, column: number): TextSpan => ({
  startLine: line,
  startColumn: column,
  endLine: line,
  endColumn: column,
})

/** A message names at most this many virtual clusters, and counts the rest. */
const maxLabels = 5

/** Merges findings with the same position and text into one, whose message names their virtual clusters. */
export function mergeEqualFindings(findings: readonly LocatedFinding[]): readonly LocatedFinding[] {
  const groups = groupItems(findings, ({ file, span, finding: { rule, severity, message } }) =>
    JSON.stringify([file, span.startLine, span.startColumn, rule, severity, message]),
  )
  return [...groups.values()].flatMap((group) => {
    const [first] = group
    if (!first) return []
    const labels = [...new Set(group.flatMap(({ clusters = [] }) => clusters))]
    if (labels.length === 0) return [first]
    const more = labels.length > maxLabels ? ` and ${labels.length - maxLabels} more` : ''
    const message = `${first.finding.message} [${labels.slice(0, maxLabels).join(', ')}${more}]`
    return [{ ...first, finding: { ...first.finding, message } }]
  })
}
