import { clusterLeaves } from '../evaluate/found-cluster.ts'
import { type FoundCluster, otherKinds } from '../evaluate/index.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'

/** The lines, from 1, from which virtual clusters take something, by file. */
export function usedLines(clusters: readonly FoundCluster[]): ReadonlyMap<string, ReadonlySet<number>> {
  const lines = new Map<string, Set<number>>()
  for (const { at } of clusters.flatMap((cluster) => [cluster.values, ...clusterLeaves(cluster)]))
    lines.set(at.file, (lines.get(at.file) ?? new Set<number>()).add(at.line))
  return lines
}

const isRelease = (text: string): boolean =>
  /^kind:[ \t]*["']?(?:HelmRelease|Application)\b/m.test(text) || otherKinds.test(text)

/** The text with only the releases that have none of the used lines, each in its place; null if there are none. */
export function otherReleases(text: string, used: ReadonlySet<number>): string | null {
  const documents = splitDocuments(text)
  let kept = ''
  let line = 0
  for (const document of documents.length > 1 ? documents : []) {
    const lines = document.text.split('\n')
    if (!isRelease(document.text) || lines.some((_, index) => used.has(document.line + index + 1))) continue
    kept += `${'\n'.repeat(document.line - line)}${document.line > 0 ? '---' : ''}${document.text}`
    line = document.line + lines.length - 1
  }
  return kept === '' ? null : kept
}
