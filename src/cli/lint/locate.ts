import {
  type Finding,
  groupItems,
  type HostCheck,
  isPurelyInformational,
  type Path,
  type TextSpan,
} from '../../core/index.ts'
import type { ValueLocator } from '../../import/index.ts'
import { stripLineAndColumnPrefix } from '../describe-rejection.ts'
import { isAboutNewerChart } from './newer-chart.ts'

// Prepares the findings of `lint` for its report. It finds the file, line and column of each, decides which
// ones are printed by default, and merges those that several virtual clusters share.

export interface LocatedFinding {
  readonly finding: Finding
  /**
   * Where the finding is in `file`. This is the start of the file if the finding is about a default, the
   * release or the host cluster.
   */
  readonly span: TextSpan
  readonly file: string
  /** The virtual clusters that have this finding, if the file alone does not identify them. */
  readonly clusterNames?: readonly string[]
}

interface SpanInFile {
  readonly span: TextSpan
  /** It is missing for the main file of the configuration. */
  readonly file?: string | undefined
}

/** A message names at most this many virtual clusters, and counts the rest. */
const maxNamedClusters = 5

/** Adds a file and a span in it to each finding. */
export function locateFindings(
  mainFilePath: string,
  findings: readonly Finding[],
  locateValue: ValueLocator,
): readonly LocatedFinding[] {
  return findings.map((finding) => {
    const { span, file = mainFilePath } = findSpan(finding, locateValue)
    // A finding with its own position may quote a parser, whose message repeats the line and column.
    const message = finding.filePosition ? stripLineAndColumnPrefix(finding.message) : finding.message
    return { finding: { ...finding, message }, span, file }
  })
}

/**
 * Returns where a finding is. If it has no position of its own, this is the first of its settings that a file
 * has. Failing that, it is a parent of one of its settings, or else the start of the main file.
 */
function findSpan({ filePosition, paths }: Finding, locateValue: ValueLocator): SpanInFile {
  if (filePosition)
    return { span: toPointSpan(filePosition.line, filePosition.column), file: filePosition.file }

  let parentLocation: ReturnType<ValueLocator> = null
  for (const path of paths) {
    const location = locateValue(path)
    if (!location) continue
    // The locator falls back to the nearest parent, and `foundKeyCount` says how many keys of the path it
    // found.
    const { foundKeyCount, file, ...span } = location
    const isExactMatch = foundKeyCount === path.length
    if (isExactMatch) return { span, file }
    parentLocation ??= location
  }
  if (!parentLocation) return { span: toPointSpan(1, 1) }
  return {
    span: toPointSpan(parentLocation.startLine, parentLocation.startColumn),
    file: parentLocation.file,
  }
}

function toPointSpan(line: number, column: number): TextSpan {
  return { startLine: line, startColumn: column, endLine: line, endColumn: column }
}

/** Every error and warning is printed by default, and so is a note about something that the user wrote. */
export function isPrintedByDefault(
  finding: Finding,
  hostChecks: readonly HostCheck[],
  locateValue: ValueLocator,
): boolean {
  const { severity, filePosition, paths, missingFact, traits } = finding
  if (severity !== 'info' || traits?.isPrinted === 'always' || isAboutNewerChart(finding)) return true
  const isAboutUnknownHostFact = missingFact !== undefined
  const isOnlyFact = isPurelyInformational(finding, hostChecks) && traits?.isPrinted !== 'if-written'
  if (isAboutUnknownHostFact || isOnlyFact) return false
  return filePosition !== undefined || paths.some((path) => isWrittenInFile(path, locateValue))
}

/**
 * Checks whether a file has the setting itself, with all keys of its path, and not just one of its parents.
 */
function isWrittenInFile(path: Path, locateValue: ValueLocator): boolean {
  return path.length > 0 && locateValue(path)?.foundKeyCount === path.length
}

/** Merges findings with the same position and text into one, whose message names their virtual clusters. */
export function mergeEqualFindings(findings: readonly LocatedFinding[]): readonly LocatedFinding[] {
  const groups = groupItems(findings, ({ file, span, finding }) =>
    JSON.stringify([file, span.startLine, span.startColumn, finding.rule, finding.severity, finding.message]),
  )
  const mergedFindings: LocatedFinding[] = []
  for (const group of groups.values()) {
    const [firstInGroup] = group
    const clusterNames = new Set(group.flatMap((locatedFinding) => locatedFinding.clusterNames ?? []))
    if (firstInGroup) mergedFindings.push(appendClusterNames(firstInGroup, [...clusterNames]))
  }
  return mergedFindings
}

/** Ends the message with a list such as `[dev, prod]`, unless there are no names. */
function appendClusterNames(locatedFinding: LocatedFinding, clusterNames: readonly string[]): LocatedFinding {
  if (clusterNames.length === 0) return locatedFinding
  const { finding } = locatedFinding
  const shownNames = clusterNames.slice(0, maxNamedClusters).join(', ')
  const omittedCount = clusterNames.length - maxNamedClusters
  const omittedSuffix = omittedCount > 0 ? ` and ${omittedCount} more` : ''
  const message = `${finding.message} [${shownNames}${omittedSuffix}]`
  return { ...locatedFinding, finding: { ...finding, message } }
}
