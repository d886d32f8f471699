import {
  type FunctionBudget,
  type GoValue,
  createUnsupportedError,
  isGoList,
  isGoMap,
  unwrapGoObject,
} from './value.ts'

// Limits the work and the memory that rendering a Go template may take, so that a hostile template ends
// early.

/** The most that one rendering may use. */
export interface RenderLimits {
  /** A step is a statement, a call, or a fixed number of items or created characters. */
  readonly steps: number
  /** The characters in the output of all templates. Included templates count again wherever they are used. */
  readonly outputCharacters: number
  /** The characters of a single string. */
  readonly stringCharacters: number
}

/** 205 public charts took at most 27,000 steps and 4.5 MiB of output. */
export const defaultRenderLimits: RenderLimits = {
  steps: 1_000_000,
  outputCharacters: 32 * 1024 ** 2,
  stringCharacters: 16 * 1024 ** 2,
}

const itemsPerStep = 8
const charactersPerStep = 64

/** Counts the work of one rendering. Each method throws as soon as a limit is exceeded. */
export class WorkBudget implements FunctionBudget {
  private readonly limits: RenderLimits
  private usedSteps = 0
  private outputLength = 0
  /** The items that did not add up to a whole step yet. */
  private unchargedItemCount = 0

  constructor(limits: RenderLimits) {
    this.limits = limits
  }

  chargeSteps(steps: number): void {
    this.usedSteps += steps
    if (this.usedSteps > this.limits.steps) throw createUnsupportedError('work beyond the limit')
  }

  /**
   * Charges for all nested items of a value. A list or map that occurs in several places counts each time,
   * because printing the value also repeats it.
   */
  chargeForValue(value: GoValue): void {
    const content = unwrapGoObject(value)
    if (typeof content !== 'object' || content === null) return
    let items: readonly GoValue[] = []
    if (isGoList(content)) items = content
    else if (isGoMap(content)) items = Object.values(content)
    this.unchargedItemCount += items.length
    if (this.unchargedItemCount >= itemsPerStep) {
      this.chargeSteps(Math.floor(this.unchargedItemCount / itemsPerStep))
      this.unchargedItemCount %= itemsPerStep
    }
    for (const item of items) this.chargeForValue(item)
  }

  chargeForOutput(length: number): void {
    this.outputLength += length
    if (this.outputLength > this.limits.outputCharacters) {
      throw createUnsupportedError('output beyond the limit')
    }
  }

  /** Charges for a string of this length. Call it before the string is created. */
  chargeForString(length: number): void {
    if (length > this.limits.stringCharacters) throw createUnsupportedError('text beyond the limit')
    this.chargeSteps(Math.floor(length / charactersPerStep))
  }
}
