import { createUnsupportedError } from '../template/value.ts'
import type { CodePointTest } from './character-classes.ts'
import type { RegexAssertion, RegexNode } from './syntax.ts'

// Compiles the syntax tree of a regular expression to a program, which is a list of instructions for a
// matching machine (a Pike VM). An "address" is an index into that list.

/** Continues at both addresses. If both lead to a match, that of the preferred one wins. */
interface SplitInstruction {
  readonly type: 'split'
  preferredAddress: number
  otherAddress: number
}

interface JumpInstruction {
  readonly type: 'jump'
  address: number
}

export type RegexInstruction =
  | { readonly type: 'character'; readonly test: CodePointTest }
  | { readonly type: 'assert'; readonly kind: RegexAssertion }
  /** Records the current offset in the text. Group n starts in slot 2n, and ends in slot 2n + 1. */
  | { readonly type: 'save'; readonly slot: number }
  | SplitInstruction
  | JumpInstruction
  | { readonly type: 'match' }

type Program = RegexInstruction[]

const maxInstructions = 20_000
/** Stands for a forward address until the instructions in between have been added. */
const unknownAddress = 0

/** @throws HelmError if the program gets too large */
export function compileRegexProgram(root: RegexNode): readonly RegexInstruction[] {
  const program: Program = []
  // Group 0 is the whole match.
  addNode(program, { type: 'group', index: 0, inner: root })
  addInstruction(program, { type: 'match' })
  return program
}

function addNode(program: Program, node: RegexNode): void {
  switch (node.type) {
    case 'character':
    case 'assert':
      // These two kinds of node already have the shape of an instruction.
      addInstruction(program, node)
      break
    case 'sequence':
      for (const part of node.parts) addNode(program, part)
      break
    case 'choice':
      addChoice(program, node.options)
      break
    case 'repeat':
      addRepetition(program, node)
      break
    case 'group':
      addInstruction(program, { type: 'save', slot: node.index * 2 })
      addNode(program, node.inner)
      addInstruction(program, { type: 'save', slot: node.index * 2 + 1 })
      break
  }
}

/**
 * Adds alternatives. For example, `a|b` becomes:
 *
 *     0: split to 1 or 3
 *     1: a
 *     2: jump to 4
 *     3: b
 */
function addChoice(program: Program, options: readonly RegexNode[]): void {
  const jumpsToEnd: JumpInstruction[] = []
  for (const option of options.slice(0, -1)) {
    const split = addSplit(program)
    addNode(program, option)
    const jump: JumpInstruction = { type: 'jump', address: unknownAddress }
    addInstruction(program, jump)
    jumpsToEnd.push(jump)
    split.otherAddress = program.length
  }
  const lastOption = options.at(-1)
  if (lastOption) addNode(program, lastOption)
  for (const jump of jumpsToEnd) jump.address = program.length
}

/**
 * Adds a repetition. Bounded repetitions are unrolled, as in Go: `a{1,3}` becomes one required `a` and two
 * optional ones. A split before each optional `a` can skip to the end.
 */
function addRepetition(program: Program, { inner, min, max, isLazy }: RegexNode & { type: 'repeat' }): void {
  for (let count = 0; count < min; count++) addNode(program, inner)
  const splits = max === null ? [addLoop(program, inner)] : addOptionalCopies(program, inner, max - min)
  const endAddress = program.length
  for (const split of splits) {
    // A lazy repetition prefers to end, and a greedy one to go on.
    if (isLazy) split.preferredAddress = endAddress
    else split.otherAddress = endAddress
  }
}

/** Returns the split through which the loop can be left. */
function addLoop(program: Program, body: RegexNode): SplitInstruction {
  const loopAddress = program.length
  const split = addSplit(program)
  addNode(program, body)
  addInstruction(program, { type: 'jump', address: loopAddress })
  return split
}

/** Returns the split before each copy. */
function addOptionalCopies(
  program: Program,
  node: RegexNode,
  copyCount: number,
): readonly SplitInstruction[] {
  const splits: SplitInstruction[] = []
  for (let count = 0; count < copyCount; count++) {
    splits.push(addSplit(program))
    addNode(program, node)
  }
  return splits
}

/**
 * Adds a split whose branches both lead to the next instruction. The caller redirects one of them once it
 * knows the address.
 */
function addSplit(program: Program): SplitInstruction {
  const nextAddress = program.length + 1
  const split: SplitInstruction = { type: 'split', preferredAddress: nextAddress, otherAddress: nextAddress }
  addInstruction(program, split)
  return split
}

function addInstruction(program: Program, instruction: RegexInstruction): void {
  program.push(instruction)
  if (program.length > maxInstructions) throw createUnsupportedError('regular expression of this size')
}
