import { publicChartSource, parsePatchNumber, toMinor, shellQuote } from '../../core/index.ts'

/** Returns the command that saves a release, or the newest release of a minor version, for `--charts`. */
export function formatPullCommand(version: string, folder: string): string {
  const { chart, repository } = publicChartSource
  const constraint = parsePatchNumber(version) === null ? `${toMinor(version)}.x` : version
  return `helm pull ${chart} --repo ${repository} --version ${shellQuote(constraint)} --destination ${shellQuote(folder)}`
}
