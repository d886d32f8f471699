import { splitDocuments } from '../core/text/values/documents.ts'
import { inputLimits } from '../core/text/values/limits.ts'
import type { FoundRelease, ReleaseInputs } from './found-release.ts'
import { readDocuments } from './objects/read-documents.ts'
import { applyDefaultChartVersion } from './versions/default-chart-version.ts'
import { type ChartTest, resolveChartAddress, isVclusterChart } from './vcluster-chart-name.ts'
import { findReleasesThatScriptInstalls } from './shell/script.ts'
import { unrollLoops } from './shell/shell-loops.ts'
import { readTerraform, type TerraformOptions } from './terraform/terraform.ts'
import { findReleasesInYamlMaps } from './release-maps/generic-release.ts'

// Finds the places in a file of a repository that install vCluster, so that their values files can be checked
// and upgraded.

/**
 * A release of vCluster. Its `unmergedInputs` are the values files and `--set` options that it takes values
 * from.
 */
export type Installation = FoundRelease & { readonly unmergedInputs: ReleaseInputs }

type FileOptions = TerraformOptions & { readonly path: string; readonly isWrapperChart?: ChartTest }

const terraformFilePattern = /\.(?:tf|hcl)$/
const yamlFilePattern = /\.ya?ml$/
const helmfileReleasesKeyPattern = /^releases:/m

/**
 * Finds the vCluster releases that a script, Makefile, workflow, Helmfile, or Terraform or Terragrunt file
 * installs.
 */
export function findInstallationsInFile(text: string, options: FileOptions): readonly Installation[] {
  if (text.length > inputLimits.textCharacters) return []
  const installsVcluster: ChartTest = (chart) =>
    isVclusterChart(chart) || options.isWrapperChart?.(chart) === true
  // The parser of shell commands has already dropped the commands that install other charts.
  const vclusterReleases = findReleasesOfAnyChart(text, options, installsVcluster).filter(
    ({ chart, kind }) => kind === 'command' || installsVcluster(chart.name ?? ''),
  )
  // A version may also come from a default, as in `${VERSION:-0.33.1}`, or from a name such as
  // `vcluster-0.36.1.tgz`.
  const versionedReleases = vclusterReleases.map(applyDefaultChartVersion).map(resolveChartAddress)
  return versionedReleases.filter(hasUnmergedInputs)
}

function findReleasesOfAnyChart(
  text: string,
  options: FileOptions,
  installsVcluster: ChartTest,
): readonly FoundRelease[] {
  if (terraformFilePattern.test(options.path)) return findTerraformReleases(text, options)
  if (helmfileReleasesKeyPattern.test(text)) return findHelmfileReleases(text, installsVcluster)
  const isYaml = yamlFilePattern.test(options.path)
  return unrollLoops(text).flatMap((script) =>
    findReleasesThatScriptInstalls(script, isYaml, installsVcluster),
  )
}

function findTerraformReleases(text: string, options: TerraformOptions): readonly FoundRelease[] {
  const result = readTerraform(text, { ...options, expandsLoops: true })
  return result.ok ? result.releases : []
}

function findHelmfileReleases(text: string, installsVcluster: ChartTest): readonly FoundRelease[] {
  const { parsedDocuments } = readDocuments(splitDocuments(text).slice(0, inputLimits.documents))
  // With some tools, a release takes values from Kubernetes objects, such as ConfigMaps. A Helmfile has none.
  const objectsWithValues = [] as const
  const results = parsedDocuments.flatMap((document) =>
    findReleasesInYamlMaps(document, objectsWithValues, installsVcluster),
  )
  // If one release cannot be read, the whole file yields no releases. The error is not reported here, but
  // when the file is imported.
  return results.every((result) => result.ok) ? results : []
}

/**
 * Releases from scripts, Terraform and Helmfiles have unmerged inputs. A release lacks them if it was found
 * in a YAML document that is not a Helmfile, although the file has a line that starts with `releases:`.
 */
function hasUnmergedInputs(release: FoundRelease): release is Installation {
  return release.unmergedInputs !== undefined
}
