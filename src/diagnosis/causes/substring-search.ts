/** The search knows only ASCII. At any other character of a text, it starts again. */
const alphabetSize = 128

/** For each ASCII code, the code of the same character in lowercase. */
const lowercaseCodes = Uint8Array.from({ length: alphabetSize }, (_, code) =>
  String.fromCharCode(code).toLowerCase().charCodeAt(0),
)

/** The state in which no substring has begun. */
const rootState = 0

/**
 * Finds any number of substrings in one pass over a text, ignoring case. This is the Aho-Corasick algorithm:
 * a state machine with one state for each prefix of a substring. After each character, it is in the state of
 * the longest prefix that the text so far ends with.
 */
export class SubstringSearch {
  /** A table with a row for each state and a column for each character. A cell holds the next state. */
  readonly #transitions: Int32Array
  /** For each state, the indices of the substrings that have been found when it is reached. */
  readonly #matchesByState: number[][] = [[]]

  constructor(substrings: readonly string[]) {
    const characterCount = substrings.reduce((sum, substring) => sum + substring.length, 0)
    const maxStateCount = characterCount + 1
    this.#transitions = new Int32Array(maxStateCount * alphabetSize)
    for (const [substringIndex, substring] of substrings.entries()) {
      this.#addToPrefixTree(substring, substringIndex)
    }
    this.#addFallbackTransitions()
  }

  /** Calls `onMatch` for each occurrence of a substring, with its index in the constructor's list. */
  forEachMatch(text: string, onMatch: (substringIndex: number) => void): void {
    let state = rootState
    for (let offset = 0; offset < text.length; offset++) {
      const code = text.charCodeAt(offset)
      state = code < alphabetSize ? this.#getNextState(state, lowercaseCodes[code] ?? 0) : rootState
      const matches = this.#matchesByState[state]
      if (matches === undefined || matches.length === 0) continue
      for (const substringIndex of matches) onMatch(substringIndex)
    }
  }

  /** Creates a state for each prefix of the substring that has none yet. */
  #addToPrefixTree(substring: string, substringIndex: number): void {
    let state = rootState
    for (const character of substring) {
      const code = lowercaseCodes[character.charCodeAt(0)] ?? 0
      // All cells start as the root state, which is no state's child.
      const hasChild = this.#getNextState(state, code) !== rootState
      if (!hasChild) this.#setNextState(state, code, this.#createState())
      state = this.#getNextState(state, code)
    }
    this.#matchesByState[state]?.push(substringIndex)
  }

  /**
   * Fills the cells for characters that continue no substring. For such a character, a state behaves like its
   * fallback: the state of its longest suffix that begins a substring. With the substrings `abc` and `bd`,
   * the fallback of `ab` is `b`, so the text `abd` finds `bd`.
   */
  #addFallbackTransitions(): void {
    const fallbackByState = new Int32Array(this.#matchesByState.length)
    // The loop also visits the states that it appends to the queue, so shorter prefixes come first.
    const queue = [rootState]
    for (const state of queue) {
      const isRoot = state === rootState
      const fallback = fallbackByState[state] ?? rootState
      // A text that ends with this prefix also ends with the fallback, so the matches of the fallback count
      // too.
      if (!isRoot) this.#matchesByState[state]?.push(...(this.#matchesByState[fallback] ?? []))
      for (let code = 0; code < alphabetSize; code++) {
        const child = this.#getNextState(state, code)
        const stateAfterFallback = isRoot ? rootState : this.#getNextState(fallback, code)
        const hasChild = child !== rootState
        if (hasChild) {
          fallbackByState[child] = stateAfterFallback
          queue.push(child)
        } else {
          this.#setNextState(state, code, stateAfterFallback)
        }
      }
    }
  }

  #createState(): number {
    const newState = this.#matchesByState.length
    this.#matchesByState.push([])
    return newState
  }

  #getNextState(state: number, characterCode: number): number {
    return this.#transitions[state * alphabetSize + characterCode] ?? rootState
  }

  #setNextState(state: number, characterCode: number, nextState: number): void {
    this.#transitions[state * alphabetSize + characterCode] = nextState
  }
}
