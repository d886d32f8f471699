// Turns the source of a fact, such as `loft-sh/vcluster issue 390`, into the URL that it refers to.

const urlPattern = /^https:\/\/\S+$/

/** Matches a GitHub repository and a location in it, such as `k3s-io/kine pkg/tls/config.go`. */
const repositorySourcePattern = /^(?<repository>\w[\w-]*\/\w[\w.-]*) (?<location>.+)$/

/** Matches the start of `issues 390 and 2452` or `PR 229`. */
const issuePattern = /^(?<kind>issues?|PR|pull request) (?<number>\d+)/

/** Matches `config/config.go`, `config/config.go@v0.36.1` or `static/a.json (branch main)`. */
const filePattern =
  /^(?<filePath>[\w.-]*[./][\w./-]+)(?:@(?<tag>[\w.-]+))?(?: \(branch (?<branch>[\w.-]+)\))?/

/**
 * Returns the URL of a source that is a URL itself, or an issue, pull request or file on GitHub. Returns null
 * for other text.
 */
export function resolveSourceUrl(source: string): string | null {
  if (urlPattern.test(source)) return source
  const { repository, location = '' } = repositorySourcePattern.exec(source)?.groups ?? {}
  if (repository === undefined) return null
  return resolveIssueUrl(repository, location) ?? resolveFileUrl(repository, location)
}

function resolveIssueUrl(repository: string, location: string): string | null {
  const { kind, number } = issuePattern.exec(location)?.groups ?? {}
  if (kind === undefined) return null
  const urlSection = kind.startsWith('issue') ? 'issues' : 'pull'
  return `https://github.com/${repository}/${urlSection}/${number}`
}

function resolveFileUrl(repository: string, location: string): string | null {
  const { filePath, tag, branch } = filePattern.exec(location)?.groups ?? {}
  if (filePath === undefined) return null
  const folder = repository === 'loft-sh/vcluster-docs' ? getOmittedDocsFolder(filePath) : ''
  return `https://github.com/${repository}/blob/${tag ?? branch ?? 'HEAD'}/${folder}${filePath}`
}

/** Returns the folder that a source leaves out when it names a page of the vCluster documentation. */
function getOmittedDocsFolder(filePath: string): string {
  const isCompletePath = filePath.startsWith('docs/') || filePath.startsWith('static/')
  if (isCompletePath) return ''
  return filePath.startsWith('version-') ? 'vcluster_versioned_docs/' : 'vcluster/'
}
