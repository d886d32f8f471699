/** Matches `OWNER/REPOSITORY issue 123` and `OWNER/REPOSITORY path/file.go@v0.36.1`. */
const gitHubReferencePattern =
  /^(?<repository>[\w.-]+\/[\w.-]+) (?:issue (?<issue>\d+)|(?<filePath>[\w./-]+)@(?<tag>[\w.-]+))/

/**
 * Converts a reference that a rule cites, such as `loft-sh/vcluster issue 123`, to a URL. Returns null if it
 * names no exact place, because the editor Helix drops all findings of a file if one link is not a URL.
 */
export function toRuleReferenceUrl(reference: string): string | null {
  if (reference.startsWith('https://')) return URL.canParse(reference) ? new URL(reference).href : null
  const { repository, issue, filePath, tag } = gitHubReferencePattern.exec(reference)?.groups ?? {}
  if (repository === undefined) return null
  const pathInRepository = issue ? `issues/${issue}` : `blob/${tag}/${filePath}`
  return `https://github.com/${repository}/${pathInRepository}`
}
