import { type Json, type JsonArray, listOf } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'

/** Position of a flag in a list of arguments. */
interface FlagPlace {
  /** Of `--name=value` or of `--name`. */
  readonly index: number
  /** 2 if name and value are separate arguments. */
  readonly length: 1 | 2
  readonly value: string
}

/** Kubernetes treats `_` in flag names as `-`. */
const nameOf = (argument: string): string => (argument.split('=', 1)[0] ?? '').replaceAll('_', '-')

const isWord = (argument: Json | undefined): argument is string | number =>
  typeof argument === 'number' || (typeof argument === 'string' && !argument.startsWith('--'))

/** All positions of a flag (`--max-requests-inflight`). The last one takes effect. */
function findFlag(args: JsonArray, flag: string): readonly FlagPlace[] {
  return args.flatMap((argument, index): readonly FlagPlace[] => {
    if (typeof argument !== 'string' || nameOf(argument) !== flag) return []
    const equals = argument.indexOf('=')
    if (equals >= 0) return [{ index, length: 1, value: argument.slice(equals + 1) }]
    const next = args[index + 1]
    return isWord(next) ? [{ index, length: 2, value: String(next) }] : [{ index, length: 1, value: '' }]
  })
}

/**
 * Sets a flag in a list of arguments, or removes it if the value is undefined. If the flag is repeated, only the last position stays.
 */
function writeFlag(args: JsonArray, flag: string, value: string | undefined): JsonArray {
  const places = findFlag(args, flag)
  const last = places.at(-1)
  if (!last && value !== undefined) return [...args, `${flag}=${value}`]
  const covered = new Set(
    places.flatMap(({ index, length }) => (length === 2 ? [index, index + 1] : [index])),
  )
  return args.flatMap((argument, index) => {
    if (index === last?.index && value !== undefined) return [`${flag}=${value}`]
    return covered.has(index) ? [] : [argument]
  })
}

/** A numeric flag in a list of arguments. `usual` is its default. */
export const flag = (name: string, usual: number): Lens => ({
  name,
  usual,
  type: 'integer',
  read: (args) => {
    const text = findFlag(listOf(args), name).at(-1)?.value
    return text === undefined || !/^\d+$/.test(text) ? text : Number(text)
  },
  write: (args, value) => {
    const list = writeFlag(listOf(args), name, typeof value === 'number' ? String(value) : undefined)
    return list.length > 0 ? list : undefined
  },
})
