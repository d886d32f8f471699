import { listClusterLeaves } from '../trace/traced-cluster.ts'
import { type TracedCluster, platformClusterApiOrK3sPattern } from '../trace/index.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { findLineSeparator } from '../../core/text/values/positions.ts'

// A file can have several releases, of which the evaluation of the repository only reaches some. This file
// extracts the remaining ones, so that they can be imported on their own.

const gitOpsReleaseKindPattern = /^kind:[ \t]*["']?(?:HelmRelease|Application)\b/m

/**
 * Maps each file path to the lines from which the virtual clusters take their name, version or values. The
 * first line is 1.
 */
export function indexEvaluatedLines(
  clusters: readonly TracedCluster[],
): ReadonlyMap<string, ReadonlySet<number>> {
  const linesByFilePath = new Map<string, Set<number>>()
  for (const cluster of clusters) {
    // The leaves are the single values. The line on which the map of all values starts counts too.
    const tracedValues = [cluster.values, ...listClusterLeaves(cluster)]
    for (const { location } of tracedValues) {
      const lines = linesByFilePath.get(location.file) ?? new Set<number>()
      lines.add(location.line)
      linesByFilePath.set(location.file, lines)
    }
  }
  return linesByFilePath
}

/**
 * Returns a YAML text with only the releases that have none of the evaluated lines, or null if there are
 * none. Blank lines replace the other documents, so that line numbers stay valid.
 * @param evaluatedLines must contain at least one line number of the text
 */
export function extractRemainingReleases(text: string, evaluatedLines: ReadonlySet<number>): string | null {
  const documents = splitDocuments(text)
  // A single document must be the one with the evaluated lines.
  if (documents.length <= 1) return null
  const lineEnd = findLineSeparator(text)
  let remainingText = ''
  let writtenLineBreakCount = 0
  for (const { text: documentText, linesBefore } of documents) {
    if (!isRelease(documentText)) continue
    const lines = documentText.split(lineEnd)
    const isEvaluated = lines.some((_, index) => evaluatedLines.has(linesBefore + index + 1))
    if (isEvaluated) continue
    // Blank lines fill the space of the skipped documents, up to the line on which this document starts.
    const blankLines = lineEnd.repeat(linesBefore - writtenLineBreakCount)
    // A document at the start of the text needs no `---`. Any other gets its `---` back, without a line
    // break, because the text of a document begins with the rest of that line.
    const isAtStartOfText = linesBefore === 0
    const separator = isAtStartOfText ? '' : '---'
    remainingText += blankLines + separator + documentText
    const documentLineBreakCount = lines.length - 1
    writtenLineBreakCount = linesBefore + documentLineBreakCount
  }
  return remainingText === '' ? null : remainingText
}

/**
 * Recognises the objects of Flux and Argo CD, and those of other installers, such as a
 * VirtualClusterInstance.
 */
function isRelease(documentText: string): boolean {
  return gitOpsReleaseKindPattern.test(documentText) || platformClusterApiOrK3sPattern.test(documentText)
}
