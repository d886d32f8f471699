// Finds the end of strings and interpolations in Terraform's language (HCL). They can contain each other, as
// in `"a-${lookup({ b = "}" }, "b")}"`, so a regular expression cannot do it.

/** Matches `${` and `%{`, and their escapes `$${` and `%%{`. */
const templateStartPattern = /(?<escape>\$\$|%%)\{|[$%]\{/g

/** Returns the offset after the partner of the quote or brace at `start`, or null if it is not closed. */
export function findClosingOffset(text: string, start: number): number | null {
  const openers = [text.charAt(start)]
  for (let offset = start + 1; offset < text.length; offset++) {
    const character = text.charAt(offset)
    if (openers.at(-1) === '{') {
      if (character === '{' || character === '"') openers.push(character)
      if (character === '}') openers.pop()
    } else if (character === '\n') return null
    else if (character === '\\') offset++
    else if (character === '"') openers.pop()
    else if (character === '{' && followsTemplateSign(text, offset)) openers.push(character)
    if (openers.length === 0) return offset + 1
  }
  return null
}

function followsTemplateSign(text: string, braceOffset: number): boolean {
  const sign = text.charAt(braceOffset - 1)
  return (sign === '$' || sign === '%') && text.charAt(braceOffset - 2) !== sign
}

export function hasUnclosedInterpolation(heredocText: string): boolean {
  let checkedLength = 0
  for (const { index, groups } of heredocText.matchAll(templateStartPattern)) {
    if (index < checkedLength || groups?.['escape']) continue
    const end = findClosingOffset(heredocText, index + 1)
    if (end === null) return true
    checkedLength = end
  }
  return false
}
