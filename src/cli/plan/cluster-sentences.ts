import { groupItems } from '../../core/index.ts'

// Shortens a report about several virtual clusters by merging the sentences that they have in common.

/** Sentences about one virtual cluster. */
interface ClusterSentences {
  readonly label: string
  readonly texts: readonly string[]
}

/**
 * Lists each sentence once, after the labels of all virtual clusters that it applies to: "shop, blog: The
 * control plane restarts."
 */
export function mergeClusterSentences(clusters: readonly ClusterSentences[]): readonly string[] {
  const labelledSentences = clusters.flatMap((cluster) =>
    [...new Set(cluster.texts)].map((sentence) => ({ label: cluster.label, sentence })),
  )
  const groupsBySentence = groupItems(labelledSentences, ({ sentence }) => sentence)
  return [...groupsBySentence].map(
    ([sentence, group]) => `${group.map(({ label }) => label).join(', ')}: ${sentence}`,
  )
}
