import {
  moveSettings,
  readInput,
  type ImportedRelease,
  type LegacyDistro,
} from '../core/exchange/import/index.ts'
import {
  compareMinors,
  chartMinorsNewestStableFirst,
  formatPath,
  loadCatalog,
  readFileHeader,
  dumpValuesYaml,
  setHeaderVersion,
} from '../core/index.ts'
import { printUnredacted } from './command.ts'
import { UsageError } from './usage-error.ts'
import { toPrintableLine } from './safe-text.ts'
import { loadChart, findNearestMinor } from './charts.ts'
import type { OptionTable } from './options/table.ts'
import { defineCommand } from './options/define-command.ts'
import { readPathOrText } from './read-input.ts'

const distros: readonly LegacyDistro[] = ['k3s', 'k8s', 'k0s', 'eks']

const usage = `Prints the values from a file as a values file in the current format (chart 0.20 and later).

Usage: vcluster-wizard convert FILE [options]`

const details = `FILE (- for standard input) is a values file, also for a chart before 0.20 or one that has vCluster as a dependency; a
Flux HelmRelease, an Argo CD Application or ApplicationSet, a HelmChart of K3s, an Addon of Harvester, a VCluster of
Cluster API or of the platform, Terraform with a helm_release, a file of Helmfile, Kustomize, Ansible, Skaffold, Fleet or
Crossplane; a script with helm or vcluster commands; the output of helm get values, helm get all, helm get manifest or
kubectl get -o yaml; a Secret vc-config-* or its config.yaml in base64, or a Secret with a Helm release.

A values file keeps its comments. Notes on the file, and on values that are missing or could not be converted, go to
standard error.

Exit codes: 0 success, 1 the file cannot be read or contains no values, 2 usage error.`

const options = {
  chart: {
    type: 'string',
    argument: 'VERSION',
    help: 'target chart version',
    defaultDescription: `from the file, else ${chartMinorsNewestStableFirst[0]} or the latest possible one`,
  },
  distro: {
    type: 'choice',
    argument: 'WORD',
    choices: distros,
    help: 'distribution of values before 0.20, if their keys do not show it',
    describeInvalidValue: (text) =>
      `unknown distribution ${JSON.stringify(text)}; available: ${distros.join(', ')}`,
  },
  name: { type: 'string', argument: 'NAME', help: 'virtual cluster to use, if the file contains several' },
} as const satisfies OptionTable

/** An error lists at most this many distributions or virtual clusters to choose from. */
const maxListedChoices = 9

export const convertCommand = defineCommand({
  usage,
  options,
  details,
  allowPositionals: true,
  run: async ({ chart: version, distro, name }, io, [file, ...others]) => {
    if (file === undefined) throw new UsageError('no file given')
    if (others.length > 0) throw new UsageError('one file at a time')
    const chart = version === undefined ? undefined : findNearestMinor((await loadChart(io, version)).version)
    const source = await readPathOrText(io, file)
    const imported = await readInput(source.text, {
      encoding: source.encoding,
      chart,
      distro,
      release: name,
    })
    const result = imported.ok ? await moveSettings(imported) : imported
    if (!result.ok) {
      // The position and the request to choose are printed in our own form below.
      const message = result.message.replace(/^Line \d+, column \d+: | Choose one\.$/g, '')
      // `ambiguous` means that the distribution is unclear. Otherwise, the choices are virtual clusters.
      const option = result.reason === 'ambiguous' ? '--distro' : '--name'
      const hint =
        'options' in result
          ? ` Choose one with ${option} ${result.options.slice(0, maxListedChoices).join('|')}.`
          : ''
      io.err(`${source.name}:${result.line}:${result.column}: ${toPrintableLine(message)}${hint}\n`)
      return 1
    }
    io.err(describeImport(source.name, result))
    await printUnredacted(io, await formatValuesFile(result, chart !== undefined))
    return 0
  },
})

/**
 * Returns the original text if the input is a values file. Otherwise it prints all values that the input
 * sets, including those that equal a default.
 */
async function formatValuesFile(
  { valuesFileText, values, targetMinor }: ImportedRelease,
  isChartChosen: boolean,
): Promise<string> {
  const catalog = await loadCatalog(targetMinor)
  if (valuesFileText === null) return catalog ? dumpValuesYaml(catalog, values) : ''
  // With `--chart`, the header comment of the file must name that version.
  const hasOtherHeader =
    isChartChosen && !readFileHeader(valuesFileText)?.version.startsWith(`${targetMinor}.`)
  const updatedText =
    catalog && hasOtherHeader ? setHeaderVersion(valuesFileText, catalog.chartVersion) : valuesFileText
  return updatedText === '' || updatedText.endsWith('\n') ? updatedText : `${updatedText}\n`
}

/**
 * Describes the file, with one line for each detail and note. `chart` is the version that the file reveals,
 * and `target` the version for which the values are printed.
 */
function describeImport(
  name: string,
  { title, declaredChart, targetMinor, compatibleMinors: fittingMinors, release, notes }: ImportedRelease,
): string {
  const lines = [
    title,
    ...(declaredChart ? [`chart ${declaredChart.minor}: ${declaredChart.versionSource}`] : []),
    ...(release.name === undefined ? [] : [`release ${release.name}`]),
    ...(release.namespace === undefined ? [] : [`namespace ${release.namespace}`]),
    `for chart ${targetMinor}; ${describeFittingVersions(fittingMinors)}`,
    ...notes.map(
      ({ kind, path, message }) => `${kind}: ${path.length > 0 ? `${formatPath(path)}: ` : ''}${message}`,
    ),
  ]
  return lines.map((line) => `${name}: ${toPrintableLine(line)}\n`).join('')
}

/**
 * Says which chart versions have all the settings of the file: "charts 0.26 to 0.36, except 0.30, have all of
 * these settings".
 */
function describeFittingVersions(fittingMinors: readonly string[]): string {
  const sortedMinors = chartMinorsNewestStableFirst.toSorted(compareMinors)
  const isFitting = (minor: string): boolean => fittingMinors.includes(minor)
  const range = sortedMinors.slice(
    sortedMinors.findIndex(isFitting),
    sortedMinors.findLastIndex(isFitting) + 1,
  )
  if (range.length === 0) return 'no chart version has all of these settings'
  const gaps = range.filter((minor) => !isFitting(minor))
  const except = gaps.length > 0 ? `, except ${gaps.join(', ')},` : ''
  return `charts ${range.at(0)} to ${range.at(-1)}${except} have all of these settings`
}
