// Splits a YAML stream at its document markers (`---` and `...`) without parsing it.

/** Matches `---`, which starts a document, or `...`, which ends one, at the start of a line. */
const startOrEndMarkerPattern = /^(---|\.\.\.)(?=[ \t\r\n]|$)/gm
const startMarkerPattern = /^---(?=[ \t\r\n]|$)/gm
const lineBreakPattern = /\r\n?|\n/
/** Matches a comment, an empty line, or a directive such as `%YAML 1.2`. */
const preambleLinePattern = /^\s*(?:#|$)|^%/

/**
 * Returns the first document of a YAML stream; positions in the returned text are the same as in the stream.
 */
export function extractFirstDocument(text: string): string {
  let hasSeenOpeningMarker = false
  for (const marker of text.matchAll(startOrEndMarkerPattern)) {
    const textBefore = text.slice(0, marker.index)
    const opensFirstDocument = marker[0] === '---' && !hasSeenOpeningMarker && isPreamble(textBefore)
    // Every other marker ends the first document.
    if (!opensFirstDocument) return textBefore
    hasSeenOpeningMarker = true
  }
  return text
}

/** Checks whether a text contains only comments, directives and empty lines. */
function isPreamble(text: string): boolean {
  return text.split(lineBreakPattern).every((line) => preambleLinePattern.test(line))
}

/** One document of a YAML stream. */
export interface SourceDocument {
  readonly text: string
  readonly linesBefore: number
}

/**
 * Splits a stream at each `---`, and returns the documents that contain more than comments and directives. It
 * stops soon after it has more than `maxCount` of them, so that the caller can tell that the limit is
 * exceeded.
 */
export function splitDocuments(text: string, maxCount = Infinity): readonly SourceDocument[] {
  const documents: SourceDocument[] = []
  let start = 0
  let linesBefore = 0
  const addDocument = (end: number): void => {
    const documentText = text.slice(start, end)
    // The text may still contain the end marker `...`. What follows that does not count as content.
    const hasContent = !isPreamble(extractFirstDocument(documentText))
    if (hasContent) documents.push({ text: documentText, linesBefore })
    linesBefore += documentText.split(lineBreakPattern).length - 1
  }
  for (const marker of text.matchAll(startMarkerPattern)) {
    if (documents.length > maxCount) return documents
    addDocument(marker.index)
    start = marker.index + marker[0].length
  }
  addDocument(text.length)
  return documents
}
