import type { RegexInstruction } from './compile.ts'
import type { RegexAssertion } from './syntax.ts'

// Runs the program of a compiled regular expression on a text (a Pike VM). Each way to match is a "thread",
// and all threads read the text in step, one character at a time. So the time is at most proportional to the
// length of the text times that of the program.

/**
 * The start and end of group 0 (the whole match), then those of group 1, and so on. They are undefined for a
 * group that did not match.
 */
export type MatchOffsets = readonly (number | undefined)[]

/** Is told how much work was done, and may throw to stop the search. */
export type ChargeSteps = (steps: number) => void

interface Thread {
  /** The index of the thread's next instruction. */
  readonly address: number
  readonly groupOffsets: MatchOffsets
}

interface Search {
  readonly program: readonly RegexInstruction[]
  readonly text: string
  /** The current offset in the text. */
  offset: number
  /**
   * Holds, for each instruction, the offset at which a thread last reached it. A second thread that reaches
   * the instruction at the same offset is dropped.
   */
  readonly visitOffsetsByAddress: Int32Array
}

const initialThread: Thread = { address: 0, groupOffsets: [] }
const neverVisited = -1
/** Reading a character costs one step, plus one step for every 4 threads that read it. */
const threadsPerChargedStep = 4
const maxSingleUnitCodePoint = 0xffff
const wordCharacterPattern = /^[0-9A-Za-z_]$/

/**
 * Finds the leftmost match from an offset; of several, the one that Perl would prefer. Lists of threads are
 * always ordered by that preference.
 */
export function searchFirstMatch(
  program: readonly RegexInstruction[],
  text: string,
  startOffset: number,
  chargeSteps: ChargeSteps,
): MatchOffsets | null {
  const visitOffsetsByAddress = new Int32Array(program.length).fill(neverVisited)
  const search: Search = { program, text, offset: startOffset, visitOffsetsByAddress }
  let threads: Thread[] = []
  let bestMatch: MatchOffsets | null = null
  while (search.offset <= text.length) {
    // Until there is a match, a new attempt starts at each offset.
    if (!bestMatch) threads.push(initialThread)
    const readyThreads = followControlInstructions(search, threads)
    chargeSteps(1 + Math.floor(readyThreads.length / threadsPerChargedStep))
    const { survivingThreads, match } = readCharacter(search, readyThreads)
    threads = survivingThreads
    if (match) bestMatch = match
    if (bestMatch && threads.length === 0) break
    search.offset += getCharacterLength(text, search.offset)
  }
  return bestMatch
}

/** Returns how many UTF-16 units the character at an offset takes. At the end of the text, it is 1. */
export function getCharacterLength(text: string, offset: number): number {
  const codePoint = text.codePointAt(offset) ?? 0
  return codePoint > maxSingleUnitCodePoint ? 2 : 1
}

/**
 * Runs the threads until each needs a character or has matched. Of the threads that reach the same
 * instruction, only the preferred one goes on.
 */
function followControlInstructions(search: Search, threads: readonly Thread[]): readonly Thread[] {
  const { program, text, offset, visitOffsetsByAddress } = search
  const readyThreads: Thread[] = []
  // This is a stack, so the preferred thread is the last.
  const pendingThreads = threads.toReversed()
  for (let thread = pendingThreads.pop(); thread; thread = pendingThreads.pop()) {
    const { address, groupOffsets } = thread
    const instruction = program[address]
    if (!instruction || visitOffsetsByAddress[address] === offset) continue
    visitOffsetsByAddress[address] = offset
    switch (instruction.type) {
      case 'jump':
        pendingThreads.push({ address: instruction.address, groupOffsets })
        break
      case 'split':
        pendingThreads.push({ address: instruction.otherAddress, groupOffsets })
        pendingThreads.push({ address: instruction.preferredAddress, groupOffsets })
        break
      case 'save':
        pendingThreads.push({
          address: address + 1,
          groupOffsets: saveOffset(groupOffsets, instruction.slot, offset),
        })
        break
      case 'assert':
        if (isAssertionMet(instruction.kind, text, offset))
          pendingThreads.push({ address: address + 1, groupOffsets })
        break
      case 'character':
      case 'match':
        readyThreads.push(thread)
        break
    }
  }
  return readyThreads
}

/** Returns a copy, because threads share their offsets. */
function saveOffset(groupOffsets: MatchOffsets, slot: number, offset: number): MatchOffsets {
  const newOffsets = groupOffsets.slice()
  newOffsets[slot] = offset
  return newOffsets
}

interface ReadResult {
  readonly survivingThreads: Thread[]
  /** The match that ends before the character, if there is one. */
  readonly match: MatchOffsets | null
}

/** Offers the current character to the threads. Those that accept it survive. */
function readCharacter({ program, text, offset }: Search, threads: readonly Thread[]): ReadResult {
  const codePoint = text.codePointAt(offset)
  const survivingThreads: Thread[] = []
  for (const { address, groupOffsets } of threads) {
    const instruction = program[address]
    // The remaining threads are dropped, because this match is preferred to any of theirs.
    if (instruction?.type === 'match') return { survivingThreads, match: groupOffsets }
    const isAccepted =
      instruction?.type === 'character' && codePoint !== undefined && instruction.test(codePoint)
    if (isAccepted) survivingThreads.push({ address: address + 1, groupOffsets })
  }
  return { survivingThreads, match: null }
}

function isAssertionMet(kind: RegexAssertion, text: string, offset: number): boolean {
  if (kind === 'textStart') return offset === 0
  if (kind === 'textEnd') return offset === text.length
  if (kind === 'lineStart') return offset === 0 || text.charAt(offset - 1) === '\n'
  if (kind === 'lineEnd') return offset === text.length || text.charAt(offset) === '\n'
  const isAfterWordCharacter = wordCharacterPattern.test(text.charAt(offset - 1))
  const isBeforeWordCharacter = wordCharacterPattern.test(text.charAt(offset))
  const isWordBoundary = isAfterWordCharacter !== isBeforeWordCharacter
  return kind === 'wordBoundary' ? isWordBoundary : !isWordBoundary
}
