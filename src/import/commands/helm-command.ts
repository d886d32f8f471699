import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import {
  collectSetOptions,
  createUnknownArgumentsNote,
  hasUnreproducibleOption,
  type ParsedCommandOptions,
} from './command-options.ts'
import { buildPostRendererNote, keepLiteralNameAndNamespace } from '../found-release.ts'
import type { SetOption } from '../helm-set.ts'
import { type ChartTest, isLoftChartRepository, isVclusterChart } from '../vcluster-chart-name.ts'
import type { ImportNote } from '../result.ts'
import type { InstallCommand } from './install-command.ts'

// Interprets the arguments of a pasted `helm install`, `helm upgrade` or `helm template`. Source:
// `helm upgrade --help`, for Helm 3 and 4.

/** The positional arguments of Helm, as in `helm secrets upgrade team-a loft/vcluster`. */
interface HelmInvocation {
  /** The plugin that runs the command, such as `secrets`. */
  readonly plugin: string | null
  readonly verb: string
  /** The words after the verb. */
  readonly operands: readonly string[]
}

interface HelmOperands {
  readonly releaseName: string | null
  readonly chartName: string
  /** The version after a colon in the chart's name. */
  readonly chartTag: string | null
  /**
   * Shell variables that are neither the release nor the chart, such as `${FLAGS}`. They can only hold
   * further options.
   */
  readonly extraVariables: readonly string[]
}

const installVerbs = new Set(['install', 'upgrade', 'template'])
/** Matches a chart with an optional tag, such as `oci://host/vcluster:0.30.1`. */
const chartAndTagPattern = /^(?<chartName>.*?)(?::v?(?<chartTag>\d[\w.+-]*))?$/s
/** Matches the tag `:0.30.1` at the end of a chart's name. */
const trailingTagPattern = /:v?\d[\w.+-]*$/
/** Matches a `--set` option that only vCluster has, such as `sync.toHost.ingresses.enabled=true`. */
const vclusterSettingPattern = /^(?:controlPlane|sync\.(?:to|from)Host)\./
/** Matches a variable such as `${VCLUSTER_CHART}`. */
const vclusterChartVariablePattern = /^\$\{vcluster_chart\w*\}$/i
/** Matches the usual names of vCluster's repository in `loft/vcluster` or `loft-sh/vcluster`. */
const loftRepositoryAliasPattern = /^loft(?:-sh)?\//

/** Returns null if the command does something else, or installs another chart than vCluster. */
export function parseHelmInstallCommand(
  options: ParsedCommandOptions,
  installsVcluster: ChartTest = isVclusterChart,
): InstallCommand | null {
  const invocation = parseInvocation(options.positionalArguments)
  if (!invocation) return null
  const repository = options.getLastValue('repo')
  const setOptions = collectSetOptions(options)
  const operands = parseOperands(
    invocation.operands,
    hasVclusterOptions(repository, setOptions),
    installsVcluster,
  )
  if (!operands) return null

  const { releaseName, chartName, chartTag, extraVariables } = operands
  const valuesFileNames = options.listValues('values', 'f').flatMap((fileList) => fileList.split(','))
  const canSetValues = valuesFileNames.length > 0 || setOptions.length > 0 || extraVariables.length > 0
  return {
    valuesFileNames,
    setOptions,
    hasUnreproducibleOptions:
      !isPlainPublicInstall(invocation, operands, repository) || hasUnreproducibleOption(options),
    chart: { name: chartName, version: options.getLastValue('version') ?? chartTag, repository },
    release: keepLiteralNameAndNamespace(releaseName, options.getLastValue('namespace', 'n')),
    rawReleaseName: releaseName,
    operation: invocation.verb === 'upgrade' ? chooseUpgradeKind(options, canSetValues) : 'install',
    isPreview:
      invocation.verb === 'template' || invocation.plugin === 'diff' || options.isSwitchOn('dry-run'),
    notes: listUnreadArgumentNotes(options, extraVariables),
  }
}

function parseInvocation(positionalArguments: readonly string[]): HelmInvocation | null {
  const [firstWord = '', secondWord = ''] = positionalArguments
  if (installVerbs.has(firstWord)) {
    return { plugin: null, verb: firstWord, operands: positionalArguments.slice(1) }
  }
  if (installVerbs.has(secondWord)) {
    return { plugin: firstWord, verb: secondWord, operands: positionalArguments.slice(2) }
  }
  return null
}

function hasVclusterOptions(repository: string | null, setOptions: readonly SetOption[]): boolean {
  if (isLoftChartRepository(repository ?? '')) return true
  return setOptions.some(({ text }) => vclusterSettingPattern.test(text))
}

/**
 * Finds the release name and the chart in words such as `team-a loft/vcluster ${FLAGS}`. Returns null if the
 * chart is not vCluster.
 * @param areOptionsForVcluster whether the options show that a chart in a variable is vCluster
 */
function parseOperands(
  words: readonly string[],
  areOptionsForVcluster: boolean,
  installsVcluster: ChartTest,
): HelmOperands | null {
  const chartIndex =
    findNamedChartIndex(words, installsVcluster) ?? findChartVariableIndex(words, areOptionsForVcluster)
  if (chartIndex === null) return null
  const { chartName = '', chartTag = null } = chartAndTagPattern.exec(words[chartIndex] ?? '')?.groups ?? {}

  // A variable before the chart may hold options, as in `team-a ${FLAGS} loft/vcluster`. So a variable counts
  // as the release name only if there is no literal word.
  const wordsBeforeChart = words.slice(0, chartIndex)
  const literalName = wordsBeforeChart.findLast((word) => !hasExternalPlaceholder(word))
  const releaseName = literalName ?? wordsBeforeChart.at(-1) ?? null
  const wordsWithoutChart = words.toSpliced(chartIndex, 1)
  const extraVariables = wordsWithoutChart.filter(
    (word) => word !== releaseName && hasExternalPlaceholder(word),
  )
  return { releaseName, chartName, chartTag, extraVariables }
}

/** Finds the last word that names the vCluster chart. */
function findNamedChartIndex(words: readonly string[], installsVcluster: ChartTest): number | null {
  const index = words.findLastIndex((word) => installsVcluster(word.replace(trailingTagPattern, '')))
  if (index < 0) return null
  // In `helm install vcluster ${CHART}`, it is the release that is called vcluster.
  const isReleaseName = index === 0 && words.length > 1 && !words[0]?.includes('/')
  return isReleaseName ? null : index
}

/**
 * Finds a variable that probably holds the vCluster chart. The chart is the second word, or else the only
 * one.
 */
function findChartVariableIndex(words: readonly string[], areOptionsForVcluster: boolean): number | null {
  const index = words.length > 1 ? 1 : 0
  const chartWord = words[index]
  if (chartWord === undefined || !hasExternalPlaceholder(chartWord)) return null
  return areOptionsForVcluster || vclusterChartVariablePattern.test(chartWord) ? index : null
}

/**
 * Checks whether the command installs or upgrades the public chart, without a plugin or unknown options. The
 * wizard can reproduce only such a command.
 */
function isPlainPublicInstall(
  { plugin, verb }: HelmInvocation,
  { chartName, extraVariables }: HelmOperands,
  repository: string | null,
): boolean {
  if (plugin !== null || verb === 'template' || extraVariables.length > 0) return false
  return repository === null ? loftRepositoryAliasPattern.test(chartName) : isLoftChartRepository(repository)
}

/**
 * Returns `reuse` if an upgrade keeps the values of the last revision. Helm also does so if it gets no values
 * at all.
 */
function chooseUpgradeKind(options: ParsedCommandOptions, canSetValues: boolean): 'upgrade' | 'reuse' {
  if (options.isSwitchOn('reuse-values') || options.isSwitchOn('reset-then-reuse-values')) return 'reuse'
  return canSetValues || options.isSwitchOn('reset-values') ? 'upgrade' : 'reuse'
}

function listUnreadArgumentNotes(
  options: ParsedCommandOptions,
  extraVariables: readonly string[],
): readonly ImportNote[] {
  const variableNotes = extraVariables.map(createUnknownArgumentsNote)
  const hasPostRenderer = options.optionNames.includes('post-renderer')
  return hasPostRenderer ? [buildPostRendererNote(), ...variableNotes] : variableNotes
}
