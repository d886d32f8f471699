import { listClusterLeaves } from '../evaluate/traced-cluster.ts'
import { type TracedCluster, singleFileKindsPattern } from '../evaluate/index.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'

// A file can have several releases, of which the evaluation of the repository only reaches some. This module
// extracts the others, so that they can be imported on their own.

/** Maps each file to the lines, from 1, from which virtual clusters take their name, version or values. */
export function indexUsedLines(clusters: readonly TracedCluster[]): ReadonlyMap<string, ReadonlySet<number>> {
  const lines = new Map<string, Set<number>>()
  for (const { location } of clusters.flatMap((cluster) => [cluster.values, ...listClusterLeaves(cluster)]))
    lines.set(location.file, (lines.get(location.file) ?? new Set<number>()).add(location.line))
  return lines
}

const isRelease = (text: string): boolean =>
  /^kind:[ \t]*["']?(?:HelmRelease|Application)\b/m.test(text) || singleFileKindsPattern.test(text)

/**
 * Returns the text with only the releases that have none of the used lines, or null if there are none. Blank
 * lines replace the rest, so that line numbers stay valid.
 */
export function extractUnusedReleases(text: string, usedLineNumbers: ReadonlySet<number>): string | null {
  const documents = splitDocuments(text)
  // The only document of a file is the one that was used.
  if (documents.length <= 1) return null
  let remainingText = ''
  let lineCount = 0
  // A document's `line` is the number of lines before it.
  for (const document of documents) {
    const lines = document.text.split('\n')
    if (
      !isRelease(document.text) ||
      lines.some((_, index) => usedLineNumbers.has(document.linesBefore + index + 1))
    )
      continue
    const blankLines = '\n'.repeat(document.linesBefore - lineCount)
    const separator = document.linesBefore > 0 ? '---' : ''
    remainingText += blankLines + separator + document.text
    lineCount = document.linesBefore + lines.length - 1
  }
  return remainingText === '' ? null : remainingText
}
