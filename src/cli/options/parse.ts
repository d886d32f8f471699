import { parseArgs, type ParseArgsConfig } from 'node:util'
import { UsageError } from '../usage-error.ts'
import { toFlag, type OptionDeclaration, toOptionName, type OptionTable, type OptionValues } from './table.ts'

// Parses and validates options against a command's table, whether they come from the command line or from a
// program that calls the library.

/** An option under its current or its former name. */
interface AcceptedOption {
  readonly declared: OptionDeclaration
  /** The key of the current name. */
  readonly current: string
}

function listAcceptedOptions(table: OptionTable): ReadonlyMap<string, AcceptedOption> {
  const accepted = new Map<string, AcceptedOption>()
  for (const [current, declared] of Object.entries(table)) {
    accepted.set(current, { declared, current })
    if (declared.type !== 'choice' || !declared.formerName) continue
    const { key, choices = declared.choices } = declared.formerName
    accepted.set(key, { declared: { ...declared, choices }, current })
  }
  return accepted
}

/** Reads the arguments of a command. @throws UsageError */
export function parseOptions<Table extends OptionTable>(
  table: Table,
  args: readonly string[],
  allowPositionals = false,
): { readonly options: OptionValues<Table>; readonly positionals: readonly string[] } {
  const config: NonNullable<ParseArgsConfig['options']> = {}
  const keys = new Map<string, string>()
  for (const [key, { declared }] of listAcceptedOptions(table)) {
    const { type, short } = declared
    keys.set(toOptionName(key), key)
    config[toOptionName(key)] = {
      type: type === 'flag' ? 'boolean' : 'string',
      multiple: type === 'list',
      ...(short !== undefined && { short }),
    }
  }
  const { values, positionals } = splitArguments({ args: [...args], options: config, allowPositionals })
  const passed = Object.entries(values).map(([name, value]) => [keys.get(name) ?? name, value] as const)
  // An option that is declared `alone`, such as --batch, allows no other argument.
  if (passed.length + positionals.length > 1)
    for (const [key] of passed) {
      const reason = table[key]?.whyNoOtherArguments
      if (reason !== undefined) throw new UsageError(`${toFlag(key)} takes no other option; ${reason}`)
    }
  return { options: checkOptions(table, Object.fromEntries(passed)), positionals }
}

function splitArguments(config: ParseArgsConfig): { values: object; positionals: readonly string[] } {
  try {
    return parseArgs(config)
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error })
  }
}

/**
 * Checks options that a program passes as an object, with the messages of the command line, and adds the
 * defaults. The value of a former name is also set under the current one. @throws UsageError
 */
export function checkOptions<Table extends OptionTable>(table: Table, passed: object): OptionValues<Table> {
  const accepted = listAcceptedOptions(table)
  const present = new Map<string, unknown>(
    Object.entries(passed).filter(([, value]) => value !== undefined && value !== null && value !== false),
  )
  const options: Record<string, unknown> = {}
  for (const [key, value] of present) {
    const option = accepted.get(key)
    if (!option) throw new UsageError(`Unknown option '${toFlag(key)}'`)
    // If both names of an option are passed, the current one wins.
    if (key !== option.current && present.has(option.current)) continue
    const checkedValue = checkValue(toFlag(key), option.declared, value)
    options[key] = checkedValue
    options[option.current] = checkedValue
  }
  for (const [key, declared] of Object.entries(table))
    if (declared.type !== 'flag' && declared.default !== undefined) options[key] ??= declared.default
  return options as OptionValues<Table>
}

function checkValue(flag: string, declared: OptionDeclaration, value: unknown): unknown {
  if (declared.type === 'flag') {
    if (value !== true) throw new UsageError(`Option '${flag}' does not take an argument`)
    return true
  }
  // A value may be a single item or a list. Unless the option is a list, the last item counts.
  const texts = [value].flat().map((item) => {
    if (typeof item === 'string' || typeof item === 'number') return String(item)
    throw new UsageError(`Option '${flag} <value>' argument missing`)
  })
  const text = texts.at(-1)
  if (text === undefined) return undefined
  if (declared.type === 'choice') {
    if (declared.describeInvalidValue && !declared.choices.includes(text))
      throw new UsageError(declared.describeInvalidValue(text))
    return readChoice(flag, text, declared.choices)
  }
  if (declared.type !== 'count') return declared.type === 'list' ? texts : text
  if (!/^\d{1,5}$/.test(text))
    throw new UsageError(`${flag} takes a whole number, not ${JSON.stringify(text)}`)
  return Number(text)
}

/** Checks that a text is one of some words. @throws UsageError */
export function readChoice<Word extends string>(option: string, text: string, words: readonly Word[]): Word {
  const word = words.find((candidate) => candidate === text)
  if (word === undefined)
    throw new UsageError(`${option} takes ${words.join(', ')}, not ${JSON.stringify(text)}`)
  return word
}
