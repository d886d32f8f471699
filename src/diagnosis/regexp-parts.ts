// Puts regular expressions together from alternatives, and takes them apart again.

/** Matches one token of a regular expression. */
const tokenPattern = combineAlternatives(
  [
    /\{\d+(?:,\d*)?\}/, // a quantifier such as `{1,3}`
    /\\./, // a character with its backslash
    /\[(?:[^\]\\]|\\.)*\]/, // a set in brackets
    /[^]/, // any other character
  ],
  'g',
)

/**
 * Matches the quantifiers that may make the character before them optional: `?`, `*` and `{0,3}`. For
 * simplicity, every count in braces is treated like that.
 */
const optionalQuantifierPattern = /^(?:[?*]|\{\d)/

/** Matches the tokens that are not one fixed character: `.`, `^`, `$`, `+`, `[a-z]` and `\d`. */
const specialTokenPattern = /^(?:[.^$+]|\[.*|\\[a-zA-Z0-9])$/s

/** Turns `[/a/, /b/]` into `/a|b/`. The flags of the alternatives are ignored. */
export function combineAlternatives(alternatives: readonly RegExp[], flags = ''): RegExp {
  return new RegExp(alternatives.map(({ source }) => source).join('|'), flags)
}

/** Returns a pattern that matches a whole text if `pattern` matches nowhere in it. */
export function negatePattern(pattern: RegExp): RegExp {
  return new RegExp(`^(?![^]*?(?:${pattern.source}))`)
}

/**
 * Splits the source of a regular expression at each `|` outside of groups: `a(b|c)|d` gives `a(b|c)` and `d`.
 */
export function splitAlternatives(source: string): readonly string[] {
  const alternatives: string[] = []
  let currentAlternative = ''
  let groupDepth = 0
  for (const [token] of source.matchAll(tokenPattern)) {
    if (token === '(') groupDepth++
    if (token === ')') groupDepth--
    if (token === '|' && groupDepth === 0) {
      alternatives.push(currentAlternative)
      currentAlternative = ''
    } else {
      currentAlternative += token
    }
  }
  return [...alternatives, currentAlternative]
}

/**
 * Returns the longest text that every match of one alternative contains. For `pods? "\S+" is (ready|gone)`,
 * that is `" is `.
 */
export function findLongestFixedText(source: string): string {
  return listFixedTexts(source).reduce((longest, text) => (text.length > longest.length ? text : longest), '')
}

/**
 * Lists the runs of fixed characters, some of which are empty: `abc?d(e)f` gives `ab`, `d` and `f`. Anything
 * within a group counts as variable.
 */
function listFixedTexts(source: string): readonly string[] {
  const fixedTexts: string[] = []
  let currentText = ''
  let groupDepth = 0
  for (const [token] of source.matchAll(tokenPattern)) {
    // Both parentheses count as part of their group.
    if (token === '(') groupDepth++
    const isInGroup = groupDepth > 0
    if (token === ')') groupDepth--

    if (optionalQuantifierPattern.test(token)) {
      const textWithoutLastCharacter = currentText.slice(0, -1)
      fixedTexts.push(textWithoutLastCharacter)
      currentText = ''
    } else if (isInGroup || specialTokenPattern.test(token)) {
      fixedTexts.push(currentText)
      currentText = ''
    } else {
      const unescapedCharacter = token.replace('\\', '')
      currentText += unescapedCharacter
    }
  }
  return [...fixedTexts, currentText]
}
