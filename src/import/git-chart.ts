import { t } from '../i18n/index.ts'
import type { GitChartRevision } from '../core/config.ts'

// Recognises the chart in vCluster's Git repository. Its Chart.yaml has the version 0.0.1 in every commit, so
// only a release tag tells which chart it is.

const repositoryPattern = /[/:]loft-sh\/vcluster(?:\.git)?\/?$/i
const chartFolderPattern = /^(?:\.?\/)?chart\/?$/
/** Does not match `v0.34`, which is a branch. */
const releaseTagPattern = /^(?:refs\/tags\/)?(v\d+\.\d+\.\d+(?:-[a-z]+\.\d+)?)$/
/** Matches `git::https://HOST/loft-sh/vcluster.git@chart?ref=v0.34.0`, as in a Helmfile. */
const addressPattern = /[/:]loft-sh\/vcluster(?:\.git)?(?:@|\/\/)chart\/?(?:$|\?(?:.*\bref=([^&]*))?)/

export const isVclusterGitRepository = (url: string): boolean => repositoryPattern.test(url)

export const isVclusterGitChart = (url: string, folder: string): boolean =>
  isVclusterGitRepository(url) && chartFolderPattern.test(folder)

export const parseReleaseTag = (revision: string | null | undefined): string | null =>
  releaseTagPattern.exec(revision ?? '')?.[1] ?? null

interface GitChartFields {
  readonly name?: string
  readonly version?: string | null
  readonly versionSource?: string
  readonly gitChart?: GitChartRevision
}

/** Returns the fields that differ from those of a published chart; none for an unrelated folder. */
export function describeGitChart(url: string, folder: string, revision?: string | null): GitChartFields {
  if (isVclusterGitChart(url, folder)) return describeGitRevision(revision)
  // This may be a fork, whose tags need not be vCluster's releases.
  return chartFolderPattern.test(folder) ? { version: null, gitChart: 'unknown' } : {}
}

/** Like `describeGitChart`, for a chart whose name includes its repository and revision. */
export function describeGitAddress(address: string): GitChartFields {
  const match = addressPattern.exec(address)
  return match ? describeGitRevision(match[1]) : {}
}

export function describeGitRevision(revision: string | null | undefined): GitChartFields {
  const version = parseReleaseTag(revision)
  return {
    name: 'vcluster',
    version,
    versionSource: t`the Git tag`,
    gitChart: version ? 'release' : 'unknown',
  }
}
