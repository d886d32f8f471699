import type { FoundRelease } from './found-release.ts'
import { describeGitAddress } from './git-chart.ts'

// Recognises the vCluster chart by its name, its repository or the file name of its archive.

/** Matches `loft/vcluster`, `vcluster-pro-k8s`, `./charts/vcluster/` and `vcluster-0.36.1.tgz`. */
const vclusterChartPattern = new RegExp(
  [
    /(?:^|\/)vcluster/.source, // The name, at the start or after a repository or folder.
    /(?:-pro)?/.source, // The charts of vCluster Pro.
    /(?:-(?:k8s|k0s|eks))?/.source, // Before 0.20, each distribution had a chart of its own.
    /(?:-v?\d[\w.+-]*\.tgz|\/)?$/.source, // The end of an archive's or a folder's name.
  ].join(''),
)

const loftRepositoryPattern = /\bcharts\.loft\.sh\b/

/** Matches `vcluster-0.36.1.tgz` and `vcluster-v0.36.1.tgz`. */
const archiveNamePattern = /^(?<name>.*?)-v?(?<version>\d[\w.+-]*)\.tgz$/

/** Tells whether a chart installs vCluster. A caller with a repository also knows its wrapper charts. */
export type ChartTest = (nameOrAddress: string) => boolean

export function isVclusterChart(nameOrAddress: string): boolean {
  return vclusterChartPattern.test(nameOrAddress) || 'gitChart' in describeGitAddress(nameOrAddress)
}

/** Checks whether an address is the repository of vCluster's chart, which also has other charts. */
export function isLoftChartRepository(address: string): boolean {
  return loftRepositoryPattern.test(address)
}

/**
 * If the chart of a release is an archive such as `vcluster-0.36.1.tgz`, splits that into the chart's name
 * and version. A version that the release already has is kept. A Git address is split likewise.
 */
export function resolveChartAddress(release: FoundRelease): FoundRelease {
  const gitFields = describeGitAddress(release.chart.name ?? '')
  if (gitFields.gitChart) return { ...release, chart: { ...release.chart, ...gitFields } }
  const { name, version } = archiveNamePattern.exec(release.chart.name ?? '')?.groups ?? {}
  if (name === undefined || version === undefined) return release
  return { ...release, chart: { ...release.chart, name, version: release.chart.version ?? version } }
}
