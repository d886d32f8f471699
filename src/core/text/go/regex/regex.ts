import { unsupported } from '../template/value.ts'
import { type Assertion, type RegexNode, type Pattern, type Test, parsePattern } from './syntax.ts'

/** Instructions of the matching machine. `split` tries `first` before `second`. */
export type Instruction =
  | { readonly type: 'character'; readonly test: Test }
  | { readonly type: 'assert'; readonly kind: Assertion }
  | { readonly type: 'save'; readonly slot: number }
  | { type: 'split'; first: number; second: number }
  | { type: 'jump'; to: number }
  | { readonly type: 'match' }

const longest = 20_000

/** Compiles a pattern; bounded repetitions are unrolled, as in Go. */
function compile({ root }: Pattern): readonly Instruction[] {
  const program: Instruction[] = []
  const add = <I extends Instruction>(instruction: I): I => {
    if (program.push(instruction) > longest) throw unsupported('regular expression of this size')
    return instruction
  }
  const write = (node: RegexNode): void => {
    if (node.type === 'character' || node.type === 'assert') add(node)
    else if (node.type === 'sequence') node.parts.forEach(write)
    else if (node.type === 'choice') choose(node.options)
    else if (node.type === 'repeat') repeat(node)
    else {
      add({ type: 'save', slot: node.index * 2 })
      write(node.inner)
      add({ type: 'save', slot: node.index * 2 + 1 })
    }
  }
  const choose = (options: readonly RegexNode[]): void => {
    const ends: { to: number }[] = []
    for (const [i, option] of options.entries()) {
      const last = i === options.length - 1
      const split = last ? null : add({ type: 'split', first: program.length + 1, second: 0 })
      write(option)
      if (!split) continue
      ends.push(add({ type: 'jump', to: 0 }))
      split.second = program.length
    }
    for (const end of ends) end.to = program.length
  }
  const repeat = ({ inner, min, max, lazy }: RegexNode & { type: 'repeat' }): void => {
    for (let i = 0; i < min; i++) write(inner)
    const skips: { first: number; second: number }[] = []
    const enter = (): void => {
      skips.push(add({ type: 'split', first: program.length + 1, second: program.length + 1 }))
    }
    if (max === null) {
      const start = program.length
      enter()
      write(inner)
      add({ type: 'jump', to: start })
    } else
      for (let i = min; i < max; i++) {
        enter()
        write(inner)
      }
    for (const skip of skips) skip[lazy ? 'first' : 'second'] = program.length
  }
  write({ type: 'group', index: 0, inner: root })
  add({ type: 'match' })
  return program
}

/** Start and end of each group, as two entries; undefined for groups that did not match. */
export type Groups = readonly (number | undefined)[]

interface Thread {
  readonly at: number
  readonly groups: Groups
}

/**
 * The leftmost match from an offset and, of several, the one that Perl would prefer. All alternatives are followed in parallel, so the time
 * is at most proportional to text length times pattern length. `spend` receives the work done.
 */
function search(
  program: readonly Instruction[],
  text: string,
  from: number,
  spend: (steps: number) => void,
): Groups | null {
  const reached = new Int32Array(program.length).fill(-1)
  let threads: Thread[] = []
  let found: Groups | null = null
  for (let place = from; place <= text.length;) {
    const code = text.codePointAt(place)
    const starts = found ? [] : [{ at: 0, groups: [] }]
    const current: Thread[] = []
    for (const thread of [...threads, ...starts]) follow(program, thread, text, place, reached, current)
    spend(1 + (current.length >> 2))
    threads = []
    const after = place + (code !== undefined && code > 0xffff ? 2 : 1)
    for (const { at, groups } of current) {
      const instruction = program[at]
      if (instruction?.type === 'match') {
        found = groups
        break
      }
      if (instruction?.type === 'character' && code !== undefined && instruction.test(code))
        threads.push({ at: at + 1, groups })
    }
    if (found && threads.length === 0) break
    place = after
  }
  return found
}

/** Follows a thread to the instructions that read a character; each is reached at most once per offset. */
function follow(
  program: readonly Instruction[],
  start: Thread,
  text: string,
  place: number,
  reached: Int32Array,
  out: Thread[],
): void {
  const waiting = [start]
  for (let thread = waiting.pop(); thread; thread = waiting.pop()) {
    const { at, groups } = thread
    const instruction = program[at]
    if (!instruction || reached[at] === place) continue
    reached[at] = place
    if (instruction.type === 'jump') waiting.push({ at: instruction.to, groups })
    else if (instruction.type === 'split')
      waiting.push({ at: instruction.second, groups }, { at: instruction.first, groups })
    else if (instruction.type === 'save') {
      const saved = groups.slice()
      saved[instruction.slot] = place
      waiting.push({ at: at + 1, groups: saved })
    } else if (instruction.type === 'assert') {
      if (holds(instruction.kind, text, place)) waiting.push({ at: at + 1, groups })
    } else out.push(thread)
  }
}

const isWord = (character: string): boolean => /^[0-9A-Za-z_]$/.test(character)

function holds(kind: Assertion, text: string, place: number): boolean {
  if (kind === 'textStart') return place === 0
  if (kind === 'textEnd') return place === text.length
  if (kind === 'lineStart') return place === 0 || text.charAt(place - 1) === '\n'
  if (kind === 'lineEnd') return place === text.length || text.charAt(place) === '\n'
  return (isWord(text.charAt(place - 1)) !== isWord(text.charAt(place))) === (kind === 'word')
}

interface Machine {
  readonly pattern: Pattern
  readonly program: readonly Instruction[]
}
const machines = new Map<string, Machine>()
const maxKept = 500

function machineOf(source: string): Machine {
  let machine = machines.get(source)
  if (!machine) {
    const pattern = parsePattern(source)
    machine = { pattern, program: compile(pattern) }
    if (machines.size >= maxKept) machines.clear()
    machines.set(source, machine)
  }
  return machine
}

/** A regular expression with the syntax and semantics of Go's `regexp`. `spend` receives the work done. */
export class Regex {
  private readonly source: string
  private readonly machine: Machine
  private readonly spend: (steps: number) => void

  constructor(source: string, spend: (steps: number) => void) {
    this.source = source
    this.spend = spend
    this.machine = machineOf(source)
  }

  matches(text: string): boolean {
    return search(this.machine.program, text, 0, this.spend) !== null
  }

  /** Up to `most` matches, or all if it is negative. An empty match never directly follows another match. */
  all(text: string, most: number): Groups[] {
    const found: Groups[] = []
    let behind = -1
    const limit = most < 0 ? Number.POSITIVE_INFINITY : most
    for (let place = 0; place <= text.length && found.length < limit;) {
      const groups = search(this.machine.program, text, place, this.spend)
      if (!groups) break
      const [start = 0, end = 0] = groups
      if (end > start || start !== behind) found.push(groups)
      place = end > place ? end : place + ((text.codePointAt(place) ?? 0) > 0xffff ? 2 : 1)
      behind = end
    }
    return found
  }

  /** `replacement` refers to groups with `$1`, `${1}` or `${name}`. */
  replace(text: string, replacement: string, literal: boolean): string {
    let out = ''
    let behind = 0
    for (const groups of this.all(text, -1)) {
      const [start = 0, end = 0] = groups
      out += text.slice(behind, start) + (literal ? replacement : this.expand(replacement, text, groups))
      behind = end
    }
    return out + text.slice(behind)
  }

  split(text: string, most: number): string[] {
    if (most === 0) return []
    if (text === '' && this.source !== '') return ['']
    const parts: string[] = []
    let [behind, last] = [0, 0]
    for (const [start = 0, end = 0] of this.all(text, most)) {
      if (most > 0 && parts.length === most - 1) break
      last = start
      if (end !== 0) parts.push(text.slice(behind, start))
      behind = end
    }
    return last === text.length ? parts : [...parts, text.slice(behind)]
  }

  private expand(replacement: string, text: string, groups: Groups): string {
    return replacement.replace(
      /\$(?:\$|([\p{L}\p{Nd}_]+)|\{([\p{L}\p{Nd}_]+)\})/gu,
      (whole, bare?: string, braced?: string) => {
        const name = bare ?? braced
        if (name === undefined) return whole.slice(1)
        const index = /^\d+$/.test(name) ? Number(name) : this.machine.pattern.groups.indexOf(name)
        const [start, end] = index < 0 ? [] : groups.slice(index * 2, index * 2 + 2)
        return start === undefined || end === undefined ? '' : text.slice(start, end)
      },
    )
  }
}

/** Escapes a string to match it literally. */
export const quoteMeta = (text: string): string => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')
