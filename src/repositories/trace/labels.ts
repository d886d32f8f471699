import { groupItems } from '../../core/text/values/group-by.ts'

// Chooses the names under which virtual clusters appear in lists and reports.

/** The facts that can tell a virtual cluster from others. */
export interface LabelParts {
  readonly name: string
  readonly namespace: string | null
  /** The host cluster, if the files name it. */
  readonly host?: string | null | undefined
  /** The file that defines it, such as that of its HelmRelease. */
  readonly filePath: string
  /**
   * Tells apart clusters that have the same `filePath`. For example, two Kustomize overlays may use one
   * HelmRelease file, and the key then names the overlay.
   */
  readonly comparisonKey?: string | undefined
}

/**
 * Returns a different label for each virtual cluster. A label is the name, followed by as many details
 * (namespace, host, file path) as are needed to make it unique, such as `shop (prod)`.
 */
export function createUniqueLabels(clusters: readonly LabelParts[]): readonly string[] {
  const drafts = clusters.map((parts): LabelDraft => ({ parts, details: [] }))
  addDistinguishingDetail(drafts, (parts) => parts.namespace)
  addDistinguishingDetail(drafts, (parts) => parts.host)
  addDistinguishingDetail(drafts, (parts) => parts.filePath)
  addDistinguishingDetail(drafts, (parts) => parts.comparisonKey)
  // Labels that are still equal are numbered.
  for (const equalDrafts of groupItems(drafts, formatLabel).values()) {
    if (equalDrafts.length === 1) continue
    for (const [index, { details }] of equalDrafts.entries()) details.push(String(index + 1))
  }
  return drafts.map(formatLabel)
}

interface LabelDraft {
  readonly parts: LabelParts
  /** What the label shows in brackets so far. */
  readonly details: string[]
}

function formatLabel({ parts, details }: LabelDraft): string {
  return details.length === 0 ? parts.name : `${parts.name} (${details.join(', ')})`
}

/** Adds a detail to each group of equal labels, unless it is the same for the whole group. */
function addDistinguishingDetail(
  drafts: readonly LabelDraft[],
  getDetail: (parts: LabelParts) => string | null | undefined,
): void {
  for (const equalDrafts of groupItems(drafts, formatLabel).values()) {
    const distinctDetails = new Set(equalDrafts.map(({ parts }) => getDetail(parts) ?? ''))
    if (distinctDetails.size === 1) continue
    for (const { parts, details } of equalDrafts) {
      const detail = getDetail(parts)
      if (detail) details.push(detail)
    }
  }
}

/** Matches `${PR}` and `{{ .name }}`. */
const variablePattern = /\$?\{+[^{}]*\}+/g

/**
 * Replaces the variables in a name by wildcards: `preview-${PR}` gives `preview-*`. Returns null if nothing
 * else is known of the name.
 */
export function toNameWithWildcards(name: string): string | null {
  const nameWithWildcards = name.replaceAll(variablePattern, '*')
  const hasOnlyValidCharacters = /^[a-z\d*-]+$/.test(nameWithWildcards)
  const hasLetter = /[a-z]/.test(nameWithWildcards)
  return hasOnlyValidCharacters && hasLetter ? nameWithWildcards : null
}

/** Matches `-values` at the end of a path, and `values-` at the start of its file name. */
const valuesAffixPattern = /[-_.]values$|(?<=^|[/\\])values[-_.](?=[^/\\]+$)/
/** Matches a number for sorting, as in `10-apps`. */
const sortPrefixPattern = /^\d+[-_]/
const lastExtensionPattern = /(?:\.\w+)$/
const yamlExtensionPattern = /\.ya?ml$/

/** The words in names of files and folders that say nothing about the cluster. */
const genericWords = new Set(
  `values vcluster helm helmrelease helmfile release application app main index chart charts config configs
  control plane controlplane files templates tasks create install deploy setup etc bin hack scripts github
  workflows composition resources manifests makefile earthfile justfile taskfile`.split(/\s+/),
)

/**
 * Guesses a name from a path: `checkout` for `clusters/checkout/values.yaml` and for `values-checkout.yaml`.
 */
export function guessClusterName(filePath: string): string {
  // A template has two extensions, as in `.yaml.gotmpl`.
  const pathWithoutExtensions = filePath.replace(lastExtensionPattern, '').replace(yamlExtensionPattern, '')
  const segments = pathWithoutExtensions.replace(valuesAffixPattern, '').split(/[/\\]/)
  return segments.findLast((segment) => !isGenericName(segment)) ?? 'vcluster'
}

/**
 * Checks whether the name of a file or folder has only generic words, like `10-helm-values`, or none, like
 * `..`.
 */
function isGenericName(name: string): boolean {
  const words = name.replace(sortPrefixPattern, '').split(/[-_.]/)
  return words.every((word) => word === '' || genericWords.has(word.toLowerCase()))
}
