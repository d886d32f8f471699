import { GoObject, isGoList, isGoMap, getGoType, type GoValue } from '../../../core/text/go/template/value.ts'
import type { FileLine, LineLocator } from '../traced.ts'

// Traces the output of a Go template back to the user's files. The template runs with "markers": Unicode
// characters for private use, which are appended to values and to lines of the template. In the output, each
// marker stands for the location (file and line) that determines the text before it.

/** A marker stands either for a line of the template, or for the line on which a value is set. */
type MarkerKind = 'template' | 'value'

interface PositionedMarker {
  readonly marker: string
  /** The column of the marker in its line. Earlier markers in that line are not counted. */
  readonly column: number
}

/** Each kind of marker uses one of Unicode's two ranges for private use. */
const firstCodePointByKind = { template: 0xf0000, value: 0x100000 } as const
/** The size of each of these ranges. */
const maxMarkersPerKind = 0xfffe
const markerPattern = /[\u{f0000}-\u{10ffff}]/gu
/** Matches the last visible character of each line. */
const lineEndPattern = /[^\s](?=[^\S\n]*(?:\n|$))/gu

/** The location of values that no file contains, such as the path of a folder. They have no marker. */
export const noFileLine: FileLine = { file: '', line: 0 }

/** Hands out the markers for one run of templates, and remembers the location that each stands for. */
export class MarkerRegistry {
  /** The index of a location is the offset of its marker from the first code point of its kind. */
  private readonly locationsByKind: Record<MarkerKind, FileLine[]> = { template: [], value: [] }
  private readonly markerByKey = new Map<string, string>()

  getTemplateLineMarker(location: FileLine): string {
    return this.getOrCreateMarker(location, 'template')
  }

  getValueLineMarker(location: FileLine): string {
    return this.getOrCreateMarker(location, 'value')
  }

  /**
   * Returns a function that maps a position in the output, counted without markers, to a location in the
   * user's files.
   */
  createLocator(markedOutput: string, defaultLocation: FileLine): LineLocator {
    const markersByLine = listMarkersByLine(markedOutput)
    const lastLineMarkers = markersByLine.at(-1) ?? []
    return (lineNumber, startColumn = 0, endColumn = Infinity) => {
      const lineMarkers = markersByLine[lineNumber - 1] ?? lastLineMarkers
      const marker = chooseMarkerForColumns(lineMarkers, startColumn, endColumn)
      if (marker === undefined) return defaultLocation
      return this.findLocation(marker) ?? defaultLocation
    }
  }

  /** Returns an empty string for `noFileLine`, and once all markers of the kind are used up. */
  private getOrCreateMarker({ file, line }: FileLine, kind: MarkerKind): string {
    if (file === noFileLine.file) return ''
    const key = `${kind} ${line} ${file}`
    const existingMarker = this.markerByKey.get(key)
    if (existingMarker !== undefined) return existingMarker

    const locations = this.locationsByKind[kind]
    if (locations.length >= maxMarkersPerKind) return ''
    const marker = String.fromCodePoint(firstCodePointByKind[kind] + locations.length)
    locations.push({ file, line })
    this.markerByKey.set(key, marker)
    return marker
  }

  private findLocation(marker: string): FileLine | undefined {
    const kind = isValueMarker(marker) ? 'value' : 'template'
    const codePoint = marker.codePointAt(0) ?? 0
    return this.locationsByKind[kind][codePoint - firstCodePointByKind[kind]]
  }
}

/** A scalar in the data of a template, with a marker that is appended only when the scalar is printed. */
export class MarkedValue extends GoObject {
  readonly marker: string

  constructor(value: GoValue, marker: string) {
    super({ type: getGoType(value), data: value, methods: {} })
    this.marker = marker
  }
}

export const removeMarkerCharacters = (text: string): string => text.replace(markerPattern, '')

export const hasMarker = (text: string): boolean => text.search(markerPattern) >= 0

/**
 * Appends a marker to each line that has visible text. `getMarkerAtOffset` chooses the marker. It gets the
 * offset in `text` of the line's last visible character.
 */
export function markLinesByOffset(text: string, getMarkerAtOffset: (offset: number) => string): string {
  return text.replace(
    lineEndPattern,
    (lastCharacter, offset: number) => lastCharacter + getMarkerAtOffset(offset),
  )
}

/** Appends the same marker to each line that has visible text and no marker yet. */
export function markUnmarkedLines(text: string, marker: string): string {
  return text
    .split('\n')
    .map((lineText) => (hasMarker(lineText) ? lineText : markLinesByOffset(lineText, () => marker)))
    .join('\n')
}

/**
 * Returns the marker that represents a text: its last marker of a value, or else its last marker of the
 * template, or else an empty string.
 */
export function findMarkerInText(text: string): string {
  const markers = text.match(markerPattern) ?? []
  return markers.findLast(isValueMarker) ?? markers.at(-1) ?? ''
}

/** Returns the marker of the first marked scalar in a value, at any depth, or else an empty string. */
export function findMarkerInValue(value: GoValue): string {
  if (value instanceof MarkedValue) return value.marker
  if (typeof value === 'string') return findMarkerInText(value)
  if (!isGoList(value) && !isGoMap(value)) return ''
  const items = isGoList(value) ? value : Object.values(value)
  for (const item of items) {
    const marker = findMarkerInValue(item)
    if (marker) return marker
  }
  return ''
}

function isValueMarker(marker: string): boolean {
  return (marker.codePointAt(0) ?? 0) >= firstCodePointByKind.value
}

/** Lists the markers of each line. A line without markers gets those of the line before it. */
function listMarkersByLine(markedOutput: string): readonly (readonly PositionedMarker[])[] {
  const markersByLine: (readonly PositionedMarker[])[] = []
  for (const lineText of markedOutput.split('\n')) {
    const lineMarkers = listLineMarkers(lineText)
    const previousMarkers = markersByLine.at(-1) ?? []
    markersByLine.push(lineMarkers.length > 0 ? lineMarkers : previousMarkers)
  }
  return markersByLine
}

function listLineMarkers(lineText: string): readonly PositionedMarker[] {
  const markers: PositionedMarker[] = []
  let lengthOfEarlierMarkers = 0
  for (const match of lineText.matchAll(markerPattern)) {
    const [marker] = match
    markers.push({ marker, column: match.index - lengthOfEarlierMarkers })
    lengthOfEarlierMarkers += marker.length
  }
  return markers
}

/**
 * Chooses the marker for the text between two columns of a line. The last marker of a value in that range
 * wins. Otherwise the first marker after `startColumn` counts, because a marker follows its text. If there is
 * none, the last marker of the line counts.
 */
function chooseMarkerForColumns(
  lineMarkers: readonly PositionedMarker[],
  startColumn: number,
  endColumn: number,
): string | undefined {
  const markersAfterStart = lineMarkers.filter(({ column }) => column > startColumn)
  const valueInColumns = markersAfterStart.findLast(
    ({ marker, column }) => column <= endColumn && isValueMarker(marker),
  )
  if (valueInColumns) return valueInColumns.marker
  const [nextMarker] = markersAfterStart
  return (nextMarker ?? lineMarkers.at(-1))?.marker
}
