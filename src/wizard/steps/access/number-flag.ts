import { type Json, type JsonArray, asList } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'

// Lets a form field edit one numeric flag, such as `--max-requests-inflight=400`, in a list of command-line
// arguments.

/** The position of a flag in a list of arguments. */
interface FlagPlace {
  /** The index of `--name=value` or of `--name`. */
  readonly index: number
  /** 2 if name and value are separate arguments. */
  readonly length: 1 | 2
  readonly value: string
}

/** Kubernetes treats `_` in flag names as `-`. */
const getFlagName = (argument: string): string => (argument.split('=', 1)[0] ?? '').replaceAll('_', '-')

const isFlagValue = (argument: Json | undefined): argument is string | number =>
  typeof argument === 'number' || (typeof argument === 'string' && !argument.startsWith('--'))

/** Finds all positions of a flag. The last one takes effect. */
function findFlag(args: JsonArray, flagName: string): readonly FlagPlace[] {
  return args.flatMap((argument, index): readonly FlagPlace[] => {
    if (typeof argument !== 'string' || getFlagName(argument) !== flagName) return []
    const equalsIndex = argument.indexOf('=')
    if (equalsIndex >= 0) return [{ index, length: 1, value: argument.slice(equalsIndex + 1) }]
    const nextArgument = args[index + 1]
    return isFlagValue(nextArgument)
      ? [{ index, length: 2, value: String(nextArgument) }]
      : [{ index, length: 1, value: '' }]
  })
}

/**
 * Sets a flag in a list of arguments, or removes it if the value is undefined. If the flag is repeated, only
 * the last position stays.
 */
function writeFlag(args: JsonArray, flagName: string, value: string | undefined): JsonArray {
  const places = findFlag(args, flagName)
  const last = places.at(-1)
  if (!last && value !== undefined) return [...args, `${flagName}=${value}`]
  const flagIndexes = new Set(
    places.flatMap(({ index, length }) => (length === 2 ? [index, index + 1] : [index])),
  )
  return args.flatMap((argument, index) => {
    if (index === last?.index && value !== undefined) return [`${flagName}=${value}`]
    return flagIndexes.has(index) ? [] : [argument]
  })
}

/** Reads and writes a numeric flag in a list of arguments. */
export const buildNumberFlagLens = (name: string, defaultValue: number): Lens => ({
  partName: name,
  defaultValue,
  type: 'integer',
  read: (args) => {
    const text = findFlag(asList(args), name).at(-1)?.value
    return text === undefined || !/^\d+$/.test(text) ? text : Number(text)
  },
  write: (args, value) => {
    const list = writeFlag(asList(args), name, typeof value === 'number' ? String(value) : undefined)
    return list.length > 0 ? list : undefined
  },
})
