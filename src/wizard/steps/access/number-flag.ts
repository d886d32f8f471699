import { type Json, type JsonArray, asList } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'

// Lets a form field edit one numeric flag, such as `--max-requests-inflight=400`, in a list of command-line
// arguments.

/** One occurrence of a flag in a list of arguments. */
interface FlagOccurrence {
  /** The index of `--name=value` or of `--name`. */
  readonly index: number
  readonly value: string
  readonly isValueInNextArgument: boolean
}

const wholeNumberPattern = /^\d+$/

/**
 * Builds the lens, a pair of functions that read and write one numeric flag in a list of arguments.
 * `flagName` includes the leading dashes. A value that is not a whole number is read as text.
 */
export function buildNumberFlagLens(flagName: string, defaultValue: number): Lens {
  return {
    partName: flagName,
    defaultValue,
    type: 'integer',
    read: (args) => {
      const text = findOccurrences(asList(args), flagName).at(-1)?.value
      const isWholeNumber = text !== undefined && wholeNumberPattern.test(text)
      return isWholeNumber ? Number(text) : text
    },
    write: (args, value) => {
      const flagValue = typeof value === 'number' ? String(value) : undefined
      const newArgs = withFlag(asList(args), flagName, flagValue)
      return newArgs.length > 0 ? newArgs : undefined
    },
  }
}

/** Finds all occurrences of a flag. The last one takes effect. */
function findOccurrences(args: JsonArray, flagName: string): readonly FlagOccurrence[] {
  const occurrences: FlagOccurrence[] = []
  for (const [index, argument] of args.entries()) {
    if (typeof argument !== 'string' || getFlagName(argument) !== flagName) continue
    const equalsIndex = argument.indexOf('=')
    const nextArgument = args[index + 1]
    if (equalsIndex >= 0) {
      occurrences.push({ index, value: argument.slice(equalsIndex + 1), isValueInNextArgument: false })
    } else if (isFlagValue(nextArgument)) {
      occurrences.push({ index, value: String(nextArgument), isValueInNextArgument: true })
    } else {
      occurrences.push({ index, value: '', isValueInNextArgument: false })
    }
  }
  return occurrences
}

/**
 * Sets a flag in a list of arguments, or removes it if the value is undefined. If the flag is repeated, only
 * the last occurrence stays.
 */
function withFlag(args: JsonArray, flagName: string, value: string | undefined): JsonArray {
  const occurrences = findOccurrences(args, flagName)
  const lastOccurrence = occurrences.at(-1)
  if (!lastOccurrence && value !== undefined) return [...args, `${flagName}=${value}`]
  const oldFlagIndexes = new Set(
    occurrences.flatMap(({ index, isValueInNextArgument }) =>
      isValueInNextArgument ? [index, index + 1] : [index],
    ),
  )
  const newArgs: Json[] = []
  for (const [index, argument] of args.entries()) {
    if (index === lastOccurrence?.index && value !== undefined) newArgs.push(`${flagName}=${value}`)
    else if (!oldFlagIndexes.has(index)) newArgs.push(argument)
  }
  return newArgs
}

/** Kubernetes treats `_` in flag names as `-`. */
function getFlagName(argument: string): string {
  const [name = ''] = argument.split('=', 1)
  return name.replaceAll('_', '-')
}

function isFlagValue(argument: Json | undefined): argument is string | number {
  return typeof argument === 'number' || (typeof argument === 'string' && !argument.startsWith('--'))
}
