import { t } from '../../i18n/index.ts'
import type { SetOptionKind, SetOption } from '../helm-set.ts'
import { type ImportNote, createMissingValuesNote } from '../result.ts'

// Splits the arguments of a pasted `helm` or `vcluster` command into options and positional arguments, and
// reads the options that both programs have.

export interface ParsedCommandOptions {
  readonly positionalArguments: readonly string[]
  /** The names of all options that the command has, without hyphens. */
  readonly optionNames: readonly string[]
  /** Lists the values of an option in order. Pass all of its names, such as `values` and `f`. */
  readonly listValues: (...names: readonly string[]) => readonly string[]
  /** Returns the value that counts if an option is repeated, or null if the option is missing. */
  readonly getLastValue: (...names: readonly string[]) => string | null
  /** Checks whether a switch such as `--wait` is present, and not `--wait=false`. */
  readonly isSwitchOn: (name: string) => boolean
}

interface CommandOption {
  readonly name: string
  readonly value: string
}

/** Options without a value. All others take the next word, as in `--version 0.36.1`. */
const switchNames = new Set(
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

const setKindsByOptionName: Readonly<Record<string, SetOptionKind>> = {
  set: 'auto',
  'set-string': 'string',
  'set-json': 'json',
  'set-file': 'file',
  'set-literal': 'literal',
}

/** The options that our own printed commands can reproduce, or that do not affect what is installed. */
const reproducibleOptionNames = new Set([
  ...Object.keys(setKindsByOptionName),
  ...'namespace n values f version chart-version repo repository-config reset-values'.split(' '),
  ...'install i upgrade create-namespace wait timeout debug connect'.split(' '),
])

/** Matches `--version` or `--version=0.36.1`. */
const longOptionPattern = /^--(?<name>[\w-]+)(?:=(?<value>.*))?/s
/** Matches `-n`, `-n=team` or `-nteam`. */
const shortOptionPattern = /^-(?<name>\w)=?(?<value>.*)$/s
const optionStartPattern = /^--?[a-z]/
const falseValuePattern = /^(?:false|f|0)$/i
/** Matches the typographic dash in `–version`. */
const dashBeforeLongNamePattern = /^[–—]-?(?=\w\w)/
const leadingDashPattern = /^[–—]/
/** Matches the placeholder for what a script appends under a condition: `${--wait}` or `${$FLAGS}`. */
const conditionalArgumentsPattern = /^\$\{(?<words>-[^}]*|\$\w[^}]*)\}$/

const maxShownVariableLength = 120

/** Parses the words after the program's name. `--a=b` is the same as `--a b`, and `-nteam` as `-n team`. */
export function parseCommandOptions(words: readonly string[]): ParsedCommandOptions {
  const { positionalArguments, options } = splitArguments(words)
  const listValues = (...names: readonly string[]): readonly string[] =>
    options.filter(({ name }) => names.includes(name)).map(({ value }) => value)
  const getLastValue = (...names: readonly string[]): string | null => listValues(...names).at(-1) ?? null
  const isSwitchOn = (name: string): boolean => {
    const value = getLastValue(name)
    return value !== null && !falseValuePattern.test(value)
  }
  const optionNames = options.map(({ name }) => name)
  return { positionalArguments, optionNames, listValues, getLastValue, isSwitchOn }
}

function splitArguments(words: readonly string[]): {
  positionalArguments: string[]
  options: CommandOption[]
} {
  const positionalArguments: string[] = []
  const options: CommandOption[] = []
  for (let index = 0; index < words.length; index++) {
    const word = restoreHyphens(words[index] ?? '')
    const nextWord = words[index + 1]
    const option = parseOptionWord(word)
    if (!option) {
      positionalArguments.push(word)
    } else if (option.attachedValue !== null) {
      options.push({ name: option.name, value: option.attachedValue })
    } else if (switchNames.has(option.name) || !canBeOptionValue(nextWord)) {
      options.push({ name: option.name, value: 'true' })
    } else {
      options.push({ name: option.name, value: nextWord })
      // The next word is used up.
      index++
    }
  }
  return { positionalArguments, options }
}

/**
 * Blogs and word processors turn hyphens into a dash. This turns `–version` into `--version`, and `–n` into
 * `-n`.
 */
function restoreHyphens(word: string): string {
  return word.replace(dashBeforeLongNamePattern, '--').replace(leadingDashPattern, '-')
}

/** Returns an option's name and the value in the same word, or null if the word is not an option. */
function parseOptionWord(word: string): { name: string; attachedValue: string | null } | null {
  const longOption = longOptionPattern.exec(word)?.groups
  if (longOption) return { name: longOption['name'] ?? '', attachedValue: longOption['value'] ?? null }
  const shortOption = shortOptionPattern.exec(word)?.groups
  if (!shortOption) return null
  const { name = '', value = '' } = shortOption
  return { name, attachedValue: value === '' ? null : value }
}

function canBeOptionValue(word: string | undefined): word is string {
  return word !== undefined && !optionStartPattern.test(word)
}

/**
 * Checks whether a pasted command has an option that our own printed commands cannot reproduce, such as
 * `--kube-context`.
 */
export function hasUnreproducibleOption(options: ParsedCommandOptions): boolean {
  return options.optionNames.some((name) => {
    // `--driver=helm` is the default of the vCluster CLI. Any other driver installs in a different way.
    if (name === 'driver') return options.getLastValue(name) !== 'helm'
    return !reproducibleOptionNames.has(name)
  })
}

/** Lists `--set`, `--set-string` and the like, grouped by kind. */
export function collectSetOptions(options: ParsedCommandOptions): readonly SetOption[] {
  return Object.entries(setKindsByOptionName).flatMap(([optionName, kind]) =>
    options.listValues(optionName).map((text) => ({ kind, text })),
  )
}

/** Creates the note for a shell variable among the arguments, such as `${FLAGS}`. */
export function createUnknownArgumentsNote(variable: string): ImportNote {
  const words = conditionalArgumentsPattern
    .exec(variable)
    ?.groups?.['words']?.slice(0, maxShownVariableLength)
  if (words !== undefined) {
    return createMissingValuesNote(
      t`The script adds "${words}" only under a condition, so this is left out. It may change the values.`,
    )
  }
  const shownVariable = variable.slice(0, maxShownVariableLength)
  return createMissingValuesNote(
    t`The arguments in ${shownVariable} are only known when the command runs. They may change the values.`,
  )
}
