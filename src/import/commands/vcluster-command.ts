import { t } from '../../i18n/index.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import {
  collectSetOptions,
  createUnknownArgumentsNote,
  hasUnreproducibleOption,
  type ParsedCommandOptions,
} from './command-options.ts'
import { keepLiteralNameAndNamespace } from '../found-release.ts'
import type { SetOption } from '../helm-set.ts'
import { isLegacyChart } from '../legacy/legacy-format.ts'
import { type ImportNote, createMissingValuesNote } from '../result.ts'
import { buildSetOption } from '../set-options.ts'
import type { InstallCommand } from './install-command.ts'

// Interprets the arguments of a pasted `vcluster create`, and of `vcluster platform create vcluster`, which
// takes the same options. Source: `vcluster create --help`, and pkg/cli/flags/create in loft-sh/vcluster.

interface CreateInvocation {
  readonly isPlatformCommand: boolean
  /** The positional arguments after the subcommand. */
  readonly operands: readonly string[]
}

const platformSubcommand = ['platform', 'create', 'vcluster']
const defaultLegacyDistro = 'k3s'
/** Matches a word that is nothing but a variable, such as `${FLAGS}`. */
const soleVariablePattern = /^\$\{[^{}]*\}$/
/** Matches a variable that expands to several words: `${args[@]}`, `${@}` or `${*}`. */
const shellArrayPattern = /^\$\{(?:\w+\[)?[@*]/
/** These options may change the values in ways that we cannot evaluate. */
const unreadOptionNames = ['kubernetes-version', 'restore', 'local-chart-dir']
const parameterOptionNames = ['params', 'parameters', 'set-param', 'set-params', 'set-parameter']
const maxShownValueLength = 80

/**
 * Returns null if the command does not create a virtual cluster.
 * @param cliVersion the version of the vcluster CLI, which installs the chart of the same version by default
 */
export function parseVclusterCreateCommand(
  options: ParsedCommandOptions,
  cliVersion: string | null,
): InstallCommand | null {
  const invocation = parseInvocation(options.positionalArguments)
  // Without a name, the command is only mentioned.
  if (!invocation || invocation.operands.length === 0) return null
  const { isPlatformCommand, operands } = invocation
  const releaseName = findReleaseName(operands)
  const variablesWithOptions = operands.filter((word) => canHoldOptions(word, releaseName))

  const isVersionChosenByPlatform = isPlatformCommand || hasPlatformTemplate(options)
  const version = options.getLastValue('chart-version') ?? (isVersionChosenByPlatform ? null : cliVersion)
  const isLegacy = isLegacyChart({ name: null, version })
  return {
    valuesFileNames: options
      .listValues('values', 'f', 'extra-values')
      .flatMap((fileList) => fileList.split(',')),
    setOptions: [...convertShortcutOptions(options, isLegacy), ...collectSetOptions(options)],
    chart: { name: getChartName(options, isLegacy), version },
    release: keepLiteralNameAndNamespace(releaseName, options.getLastValue('namespace', 'n')),
    // Unlike the name in `release`, the raw name keeps a variable, as in `team-${ID}`.
    rawReleaseName: releaseName,
    operation: options.isSwitchOn('upgrade') ? 'upgrade' : 'install',
    isPreview: false,
    hasUnreproducibleOptions:
      isPlatformCommand || variablesWithOptions.length > 0 || hasUnreproducibleOption(options),
    notes: [...variablesWithOptions.map(createUnknownArgumentsNote), ...listUnreadOptionNotes(options)],
  }
}

function parseInvocation(words: readonly string[]): CreateInvocation | null {
  const leadingWords = words.slice(0, platformSubcommand.length)
  if (leadingWords.join(' ') === platformSubcommand.join(' '))
    return { isPlatformCommand: true, operands: words.slice(platformSubcommand.length) }
  const [subcommand, ...operands] = words
  return subcommand === 'create' ? { isPlatformCommand: false, operands } : null
}

/** The name is the first operand, except in a command such as `vcluster create ${FLAGS} team-a`. */
function findReleaseName(operands: readonly string[]): string | null {
  const firstTwoOperands = operands.slice(0, 2)
  return firstTwoOperands.find((word) => !soleVariablePattern.test(word)) ?? operands[0] ?? null
}

/**
 * Checks whether an operand is a variable that may expand to options. That holds for any variable except the
 * release name. Even the name may include options if it is a shell array, such as `${args[@]}`.
 */
function canHoldOptions(operand: string, releaseName: string | null): boolean {
  if (!hasExternalPlaceholder(operand)) return false
  return operand !== releaseName || shellArrayPattern.test(operand)
}

function hasPlatformTemplate(options: ParsedCommandOptions): boolean {
  return Boolean(options.getLastValue('template'))
}

/**
 * Returns the `--set` options that `--expose`, `--isolate` and `--distro` stand for. Charts before 0.20
 * (legacy) have other settings.
 */
function convertShortcutOptions(options: ParsedCommandOptions, isLegacy: boolean): readonly SetOption[] {
  const setOptions: SetOption[] = []
  if (options.isSwitchOn('expose')) {
    const serviceTypePath = isLegacy ? 'service.type' : 'controlPlane.service.spec.type'
    setOptions.push(buildSetOption(serviceTypePath, 'LoadBalancer'))
  }
  if (isLegacy && options.isSwitchOn('isolate')) setOptions.push(buildSetOption('isolation.enabled', true))
  const distro = options.getLastValue('distro')
  if (!isLegacy && distro !== null)
    setOptions.push(buildSetOption(`controlPlane.distro.${distro}.enabled`, true))
  return setOptions
}

/** Before 0.20, each distribution had a chart of its own, such as `vcluster-k8s`. */
function getChartName(options: ParsedCommandOptions, isLegacy: boolean): string {
  const chartName = options.getLastValue('chart-name') ?? 'vcluster'
  const distro = options.getLastValue('distro') ?? defaultLegacyDistro
  return isLegacy && distro !== defaultLegacyDistro ? `${chartName}-${distro}` : chartName
}

function listUnreadOptionNotes(options: ParsedCommandOptions): readonly ImportNote[] {
  // With `--template`, the parameters belong to the template, and the note about the template covers them.
  // That also keeps them out of the notes, as they are often secret: `--params password=…`.
  const templateOrParameterNames = hasPlatformTemplate(options) ? ['template'] : parameterOptionNames
  const notes: ImportNote[] = []
  for (const name of [...unreadOptionNames, ...templateOrParameterNames]) {
    for (const value of options.listValues(name)) {
      const shownOption = `--${name}=${value.slice(0, maxShownValueLength)}`
      notes.push(createMissingValuesNote(t`The option ${shownOption} is not read. It may change the values.`))
    }
  }
  return notes
}
