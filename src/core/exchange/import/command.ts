import { t } from '../../../i18n/index.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { buildPostRendererNote, type FoundRelease, toNameAndNamespace } from './found-release.ts'
import type { SetOptionKind, SetOption } from './helm-set.ts'
import { isLegacyChart } from './legacy/legacy-format.ts'
import { isLoftChartRepository, isVclusterChart } from './releases.ts'
import { type ImportNote, createMissingValuesNote, type ReleaseNameAndNamespace } from './result.ts'
import { buildSetOption } from './set-options.ts'
import type { ShellCommand } from './shell.ts'

// Interprets the arguments of `helm install`, `helm upgrade`, `helm template` and `vcluster create`.

/** The parsed arguments of a command that installs vCluster. */
export interface InstallCommand {
  /** Names of values files, in order; `-` is standard input. */
  readonly files: readonly string[]
  readonly sets: readonly SetOption[]
  readonly chart: Omit<FoundRelease['chart'], 'versionSource'>
  readonly release: ReleaseNameAndNamespace
  /** The name with its placeholders. */
  readonly writtenName: string | null
  /** `upgrade`: replaces the values of an earlier command for the same release; `reuse`: changes them. */
  readonly mode: 'install' | 'upgrade' | 'reuse'
  /** Whether it only prints what it would install. */
  readonly isPreview: boolean
  /** Whether it has options that our own command would drop, such as another context or repository. */
  readonly hasOtherOptions: boolean
  readonly notes: readonly ImportNote[]
}

/** Options without a value. All others take the next word, as in `--version 0.36.1`. */
const switches = new Set(
  (
    'install i create-namespace wait wait-for-jobs atomic rollback-on-failure debug devel force force-replace replace reuse-values ' +
    'reset-values reset-then-reuse-values cleanup-on-fail skip-crds no-hooks dependency-update verify render-subchart-notes ' +
    'take-ownership generate-name g insecure-skip-tls-verify plain-http disable-openapi-validation hide-notes hide-secret enable-dns ' +
    'pass-credentials skip-schema-validation dry-run include-crds is-upgrade validate upgrade connect expose expose-local isolate ' +
    'print update-current background-proxy add recreate skip-wait use silent s a all disable-pro disable-ingress-sync ' +
    'server-side force-conflicts skip-tests no-color recreate-pods insecure-skip-verify kube-insecure-skip-tls-verify help h ' +
    'create-cluster-role switch-context'
  ).split(' '),
)

interface Options {
  readonly positional: readonly string[]
  /** The values of an option, under any of its names. */
  readonly all: (...names: readonly string[]) => readonly string[]
  /** Checks whether a switch is on. */
  readonly has: (name: string) => boolean
  readonly names: readonly string[]
}

/**
 * Splits arguments into options and positional ones. `--a=b`, `--a b` and `-ab` are the same. A switch is on
 * unless it is `--a=false`.
 */
export function parseCommandOptions(words: readonly string[]): Options {
  const positional: string[] = []
  const options: (readonly [name: string, value: string])[] = []
  for (let index = 0; index < words.length; index++) {
    // Blogs and word processors turn two hyphens into a dash.
    const word = (words[index] ?? '').replace(/^[–—]-?(?=\w\w)/, '--').replace(/^[–—]/, '-')
    const [, longName, equalsSign, longValue = ''] = /^--([\w-]+)(=)?(.*)$/s.exec(word) ?? []
    const [, shortName, shortValue = ''] = /^-(\w)=?(.*)$/s.exec(word) ?? []
    const name = longName ?? shortName
    if (name === undefined) {
      positional.push(word)
    } else if (equalsSign || shortValue !== '') {
      options.push([name, longName === undefined ? shortValue : longValue])
    } else if (switches.has(name) || /^--?[a-z]/.test(words[index + 1] ?? '--a')) {
      // An unknown option has no value if it is the last word or another option follows.
      options.push([name, 'true'])
    } else {
      index++
      options.push([name, words[index] ?? ''])
    }
  }
  const all = (...names: readonly string[]): readonly string[] =>
    options.filter(([name]) => names.includes(name)).map(([, value]) => value)
  return {
    positional,
    all,
    names: options.map(([name]) => name),
    has: (name) => !/^(?:false|f|0)$/i.test(all(name).at(-1) ?? 'false'),
  }
}

const setKindByOption: Readonly<Record<string, SetOptionKind>> = {
  set: 'auto',
  'set-string': 'string',
  'set-json': 'json',
  'set-file': 'file',
  'set-literal': 'literal',
}

/**
 * The options of Helm and the vCluster CLI that our own commands have too, or that do not affect what is
 * installed.
 */
const ordinaryOptions = new Set([
  ...Object.keys(setKindByOption),
  ...'namespace n values f version chart-version repo repository-config reset-values'.split(' '),
  ...'install i upgrade create-namespace wait timeout debug connect'.split(' '),
])

const hasOtherOptions = ({ names, all }: Options): boolean =>
  names.some((name) => (name === 'driver' ? all(name).at(-1) !== 'helm' : !ordinaryOptions.has(name)))

/**
 * Reads a command; null if it does not install vCluster.
 * @param cliVersion the version of the vcluster CLI, which installs the chart of the same version by default
 */
export function parseInstallCommand(
  { words: [program, ...words] }: ShellCommand,
  cliVersion: string | null,
): InstallCommand | null {
  const options = parseCommandOptions(words)
  if (options.has('help') || options.has('h') || isSentence(words)) return null
  return program === 'vcluster' ? parseVclusterCreate(options, cliVersion) : parseHelmCommand(options)
}

/**
 * Checks whether the words after a program belong to a sentence about it. No command has more than four
 * plain words in a row, and none has punctuation after them.
 */
function isSentence(words: readonly string[]): boolean {
  const end = words.findIndex((word) => !/^[a-z][a-z-]*[,.:]?$/i.test(word))
  const plainWords = end < 0 ? words : words.slice(0, end)
  return plainWords.length > 4 || (plainWords.length > 2 && plainWords.some((word) => /[,.:]$/.test(word)))
}

/** Matches a chart with an optional tag, such as `oci://host/vcluster:0.30.1`. */
const chartAndTag = /^(.*?)(?::v?(\d[\w.+-]*))?$/s

/** Escapes the brace that ends a variable, so that it does not end the list in `hosts={${ip}}`. */
const escapeVariableBracesInList = (text: string): string =>
  /^[^=]*=\{/.test(text) ? text.replaceAll(/(\$\{\w+)\}/g, String.raw`$1\}`) : text

const collectSetOptions = ({ all }: Options): readonly SetOption[] =>
  Object.entries(setKindByOption).flatMap(([name, kind]) =>
    all(name).map((text) => ({
      kind,
      text: kind === 'auto' || kind === 'string' ? escapeVariableBracesInList(text) : text,
    })),
  )

/** Source: `helm upgrade --help`, for Helm 3 and 4. */
function parseHelmCommand(options: Options): InstallCommand | null {
  const { positional, all, has } = options
  // Plugins put their own name first: `helm secrets upgrade`.
  const verbIndex = positional.findIndex((word) => /^(?:install|upgrade|template)$/.test(word))
  if (verbIndex < 0 || verbIndex > 1) return null
  const repository = all('repo').at(-1) ?? null
  const files = all('values', 'f').flatMap((fileList) => fileList.split(','))
  const sets = collectSetOptions(options)
  const hasVclusterOptions =
    isLoftChartRepository(repository ?? '') ||
    sets.some(({ text }) => /^(?:controlPlane|sync\.(?:to|from)Host)\./.test(text))
  const names = findReleaseAndChart(positional.slice(verbIndex + 1), hasVclusterOptions)
  if (!names) return null
  const [, chart = '', tag = null] = chartAndTag.exec(names.chart) ?? []
  const isUpgrade = positional[verbIndex] === 'upgrade'
  // Without any values, Helm keeps those of the last revision.
  const isReuse =
    has('reuse-values') ||
    has('reset-then-reuse-values') ||
    (!has('reset-values') && files.length + sets.length + names.optionVariables.length === 0)
  const isPublicChart =
    repository === null ? /^loft(?:-sh)?\//.test(chart) : isLoftChartRepository(repository)
  // Our own command can replace only a plain install or upgrade of the public chart, without a plugin.
  const isOrdinary =
    verbIndex === 0 &&
    positional[verbIndex] !== 'template' &&
    isPublicChart &&
    names.optionVariables.length === 0
  const upgradeMode = isReuse ? 'reuse' : 'upgrade'
  return {
    files,
    sets,
    hasOtherOptions: !isOrdinary || hasOtherOptions(options),
    chart: { name: chart, version: all('version').at(-1) ?? tag, repository },
    release: toNameAndNamespace(names.release, all('namespace', 'n').at(-1) ?? null),
    writtenName: names.release,
    mode: isUpgrade ? upgradeMode : 'install',
    isPreview:
      positional[verbIndex] === 'template' || (verbIndex === 1 && positional[0] === 'diff') || has('dry-run'),
    notes: [
      ...(all('post-renderer').length > 0 ? [buildPostRendererNote()] : []),
      ...names.optionVariables.map(noteUnknownArguments),
    ],
  }
}

/**
 * Finds the release and the chart among Helm's positional arguments. `optionVariables` can only
 * stand for further options. Returns null if the chart is not vCluster.
 * @param hasVclusterOptions whether the options are those of vCluster, so that a variable can be its chart
 */
function findReleaseAndChart(
  words: readonly string[],
  hasVclusterOptions: boolean,
): {
  readonly release: string | null
  readonly chart: string
  readonly optionVariables: readonly string[]
} | null {
  const vclusterIndex = words.findLastIndex((word) => isVclusterChart(word.replace(/:v?\d[\w.+-]*$/, '')))
  // A release can be called vcluster, too.
  const isRelease = vclusterIndex === 0 && words.length > 1 && !words[0]?.includes('/')
  const chartIndex = vclusterIndex >= 0 && !isRelease ? vclusterIndex : Math.min(1, words.length - 1)
  const chart = words[chartIndex]
  if (chart === undefined) return null
  const isVclusterVariable =
    isPlaceholder(chart) && (hasVclusterOptions || /^\$\{vcluster_chart\w*\}$/i.test(chart))
  if (chartIndex !== vclusterIndex && !isVclusterVariable) return null
  const otherWords = words.filter((_, index) => index !== chartIndex)
  const wordsBeforeChart = words.slice(0, chartIndex)
  const release = wordsBeforeChart.findLast((word) => !isPlaceholder(word)) ?? wordsBeforeChart.at(-1) ?? null
  return {
    release,
    chart,
    optionVariables: otherWords.filter((word) => word !== release && isPlaceholder(word)),
  }
}

const noteUnknownArguments = (word: string): ImportNote =>
  createMissingValuesNote(
    t`The arguments in ${word.slice(0, 120)} are only known when the command runs. They may change the values.`,
  )

const parameterOptions = ['params', 'parameters', 'set-param', 'set-params', 'set-parameter']

/** Source: `vcluster create --help`, and pkg/cli/flags/create in loft-sh/vcluster. */
function parseVclusterCreate(options: Options, cliVersion: string | null): InstallCommand | null {
  const { positional, all, has } = options
  // `vcluster platform create vcluster NAME` takes the same options.
  const isPlatformCommand = positional.slice(0, 3).join(' ') === 'platform create vcluster'
  const [subcommand, ...words] = isPlatformCommand ? ['create', ...positional.slice(3)] : positional
  // Without a name, the command is only mentioned.
  if (subcommand !== 'create' || words.length === 0) return null
  // Prefer a word that is more than a variable such as `${FLAGS}`.
  const name = words.slice(0, 2).find((word) => !/^\$\{[^{}]*\}$/.test(word)) ?? words[0] ?? null
  // A shell array, such as `${args[@]}`, can hold both the name and options.
  const optionVariables = words.filter(
    (word) => isPlaceholder(word) && (word !== name || /^\$\{(?:\w+\[)?[@*]/.test(word)),
  )
  const template = all('template').at(-1)
  // vCluster Platform chooses the version itself.
  const version = all('chart-version').at(-1) ?? (isPlatformCommand || template ? null : cliVersion)
  const distro = all('distro').at(-1) ?? 'k3s'
  const isLegacy = isLegacyChart({ name: null, version })
  const chartName = all('chart-name').at(-1) ?? 'vcluster'
  const sets = [
    ...(has('expose')
      ? [buildSetOption(isLegacy ? 'service.type' : 'controlPlane.service.spec.type', 'LoadBalancer')]
      : []),
    ...(has('isolate') && isLegacy ? [buildSetOption('isolation.enabled', true)] : []),
    ...(all('distro').length > 0 && !isLegacy
      ? [buildSetOption(`controlPlane.distro.${distro}.enabled`, true)]
      : []),
    ...collectSetOptions(options),
  ]
  // Parameters belong to the template, and are often secret.
  const unreadOptions = [
    'kubernetes-version',
    'restore',
    'local-chart-dir',
    ...(template ? ['template'] : parameterOptions),
  ]
  return {
    files: all('values', 'f', 'extra-values').flatMap((fileList) => fileList.split(',')),
    sets,
    chart: { name: isLegacy && distro !== 'k3s' ? `${chartName}-${distro}` : chartName, version },
    release: toNameAndNamespace(name, all('namespace', 'n').at(-1) ?? null),
    writtenName: name,
    mode: has('upgrade') ? 'upgrade' : 'install',
    isPreview: false,
    hasOtherOptions: isPlatformCommand || optionVariables.length > 0 || hasOtherOptions(options),
    notes: [
      ...optionVariables.map(noteUnknownArguments),
      ...unreadOptions.flatMap((option) =>
        all(option).map((value) =>
          createMissingValuesNote(
            t`The option ${`--${option}=${value.slice(0, 80)}`} is not read. It may change the values.`,
          ),
        ),
      ),
    ],
  }
}
