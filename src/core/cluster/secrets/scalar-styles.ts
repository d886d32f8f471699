import type { OffsetRange } from '../../text/values/positions.ts'
import { searchWholeAddress, scanTextForAddressSecrets } from './addresses/addresses.ts'
import { findSecretsInQuotedString } from './quoted.ts'
import { findSecretsInJoinedParts, type SecretSpan, shiftSpans } from './spans.ts'
import type { PositionedNode } from './text-node.ts'

// YAML writes a scalar in one of three styles: "quoted", as a "block" after `|` or `>`, or else "bare". The
// written text can differ from the value of the scalar, by escape sequences or by indentation. This file lets
// a search for secrets see the value, and reports where the secrets are written.

/** Finds the secrets in the value of a scalar. The offsets count from the start of the value. */
type ValueSearch = (value: string) => readonly SecretSpan[]

export function isBareScalar(node: PositionedNode): boolean {
  return node.quote === '' && node.blockIndicatorOffset === undefined
}

/** Runs `searchValue` on the value of a scalar. The returned offsets count from the start of the document. */
export function runOnDecodedText(
  document: string,
  { node, text }: { readonly node: PositionedNode; readonly text: string },
  searchValue: ValueSearch,
): SecretSpan[] {
  const { quote, blockIndicatorOffset } = node
  const isQuoted = quote !== ''
  const isBlock = blockIndicatorOffset !== undefined
  let spansInText: readonly SecretSpan[]
  if (isQuoted) {
    spansInText = findSecretsInQuotedString(text, quote, searchValue)
  } else if (isBlock) {
    spansInText = searchBlockScalar(text, searchValue, { isFolded: document[blockIndicatorOffset] === '>' })
  } else {
    spansInText = searchBareScalar(text, searchValue)
  }
  return shiftSpans(spansInText, node.start)
}

/** Matches the line breaks that YAML turns into spaces in a folded (`>`) block. */
const foldedLineBreakPattern = /(?<=\S)\n(?=\S)/g

/**
 * Searches a block scalar without its indentation. The block may contain several YAML documents, and an
 * indented `---` would not separate them.
 */
function searchBlockScalar(
  block: string,
  searchValue: ValueSearch,
  { isFolded }: { readonly isFolded: boolean },
): readonly SecretSpan[] {
  // The ranges are joined to one text for the search. The offsets of the results are mapped back to `block`.
  return findSecretsInJoinedParts(block, listLineRangesWithoutIndent(block), (unindentedText) => {
    const spans = searchValue(unindentedText)
    if (!isFolded) return spans
    return [...spans, ...scanTextForAddressSecrets(unindentedText.replaceAll(foldedLineBreakPattern, ' '))]
  })
}

/** Matches the indentation of the first line that is not blank. */
const firstIndentPattern = /^ *(?=\S)/m
/** Matches each line with its line break. The lookahead prevents an empty match at the end of the text. */
const linePattern = /(?=[^])(?<indent> *)[^\n]*\n?/g

/** Returns a range for each line of a block. The range starts after the indentation of the block. */
function listLineRangesWithoutIndent(block: string): readonly OffsetRange[] {
  const blockIndentWidth = firstIndentPattern.exec(block)?.[0].length ?? 0
  return [...block.matchAll(linePattern)].map((match) => {
    const { indent = '' } = match.groups ?? {}
    return {
      start: match.index + Math.min(blockIndentWidth, indent.length),
      end: match.index + match[0].length,
    }
  })
}

function searchBareScalar(text: string, searchValue: ValueSearch): readonly SecretSpan[] {
  const spans = searchValue(text)
  if (!text.includes('\n')) return spans
  // YAML joins the lines of a bare scalar, so a URL may continue on the next line.
  const joinedLines = text.replaceAll(/\s/g, ' ')
  return [...spans, ...searchWholeAddress(joinedLines)]
}
