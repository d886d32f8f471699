import { GoObject, isGoList, isGoMap, getGoType, type GoValue } from '../../../core/text/go/template/value.ts'
import type { FileLine, LineLocator } from '../traced.ts'

// Traces the output of a Go template back to the user's files. The template runs with "markers": Unicode
// characters for private use, which are appended to values and to lines of the template. In the output, each
// marker stands for the file and line that determine the text before it.

/** Lines of the template and lines with a value get their markers from separate ranges. */
const firstCodePoints = { template: 0xf0000, value: 0x100000 } as const
/** The size of each of Unicode's two ranges for private use. */
const maxMarkersPerKind = 0xfffe
const markerPattern = /[\u{f0000}-\u{10ffff}]/gu
/** Matches the last visible character of each line. */
const lineEndPattern = /[^\s](?=[^\S\n]*(?:\n|$))/gu

/** The place of values that no file contains, such as the path of a folder. They have no marker. */
export const noFileLine: FileLine = { file: '', line: 0 }

/** A scalar in a template, with the marker of its line. */
export class MarkedValue extends GoObject {
  readonly marker: string

  constructor(value: GoValue, marker: string) {
    super({ type: getGoType(value), data: value, methods: {} })
    this.marker = marker
  }
}

export const stripMarkers = (text: string): string => text.replace(markerPattern, '')

export const hasMarker = (text: string): boolean => text.search(markerPattern) >= 0

/** Adds a marker to each line that has none. */
export const markLines = (text: string, marker: string): string =>
  text
    .split('\n')
    .map((line) => (hasMarker(line) ? line : line.replace(lineEndPattern, `$&${marker}`)))
    .join('\n')

/** Adds a marker to each line with visible text. `markerAt` receives the offset of its last character. */
export const markTemplateText = (text: string, markerAt: (offset: number) => string): string =>
  text.replace(lineEndPattern, (lastCharacter, offset: number) => lastCharacter + markerAt(offset))

const isValueMarker = (marker: string): boolean => (marker.codePointAt(0) ?? 0) >= firstCodePoints.value

/** The markers of one run of templates, and the lines that they stand for. */
export class Markers {
  private readonly places = { template: [] as FileLine[], value: [] as FileLine[] }
  private readonly markerByKey = new Map<string, string>()

  /**
   * Returns the marker for a line. It is empty for `noFileLine`, and if there are too many different lines.
   */
  getMarker({ file, line }: FileLine, kind: keyof typeof firstCodePoints): string {
    if (file === noFileLine.file) return ''
    const key = `${kind} ${line} ${file}`
    let marker = this.markerByKey.get(key)
    if (marker === undefined) {
      const places = this.places[kind]
      marker =
        places.length < maxMarkersPerKind ? String.fromCodePoint(firstCodePoints[kind] + places.length) : ''
      if (marker) places.push({ file, line })
      this.markerByKey.set(key, marker)
    }
    return marker
  }

  /**
   * Picks the marker that determines a text: the last marker of a value, or else the last one of the
   * template.
   */
  pickMarker(text: string): string {
    const textMarkers = text.match(markerPattern) ?? []
    return textMarkers.findLast(isValueMarker) ?? textMarkers.at(-1) ?? ''
  }

  /** Returns the line that a marker stands for. */
  resolveMarker(marker: string): FileLine | undefined {
    const code = marker.codePointAt(0) ?? 0
    return code >= firstCodePoints.value
      ? this.places.value[code - firstCodePoints.value]
      : this.places.template[code - firstCodePoints.template]
  }

  /**
   * Returns a function that maps a position in the output, with its markers removed, to a line of the user's
   * files.
   */
  createLocator(output: string, defaultLine: FileLine): LineLocator {
    let lastMarkers: ReturnType<typeof listLineMarkers> = []
    const markersByLine = output.split('\n').map((line) => {
      // A line without a marker continues the one before.
      const lineMarkers = listLineMarkers(line)
      if (lineMarkers.length > 0) lastMarkers = lineMarkers
      return lastMarkers
    })
    return (line, start = 0, end = Infinity) => {
      const lineMarkers = markersByLine[line - 1] ?? lastMarkers
      const markersInRange = lineMarkers.filter(({ column }) => column > start && column <= end)
      // The marker of template text is at the end of that text, which may be far behind a value in braces.
      const bestMatch =
        markersInRange.findLast(({ marker }) => isValueMarker(marker)) ??
        lineMarkers.find(({ column }) => column > start) ??
        lineMarkers.at(-1)
      return (bestMatch && this.resolveMarker(bestMatch.marker)) ?? defaultLine
    }
  }
}

/** Lists the markers of a line, each with its column in the line without markers. */
const listLineMarkers = (line: string): readonly { readonly marker: string; readonly column: number }[] =>
  [...line.matchAll(markerPattern)].map(({ 0: marker, index }, precedingCount) => ({
    marker,
    column: index - precedingCount * marker.length,
  }))

/** Finds the first marker in a value, at any depth. Returns an empty string if there is none. */
export function findFirstMarker(value: GoValue, runMarkers: Markers): string {
  if (value instanceof MarkedValue) return value.marker
  if (typeof value === 'string') return runMarkers.pickMarker(value)
  if (!isGoList(value) && !isGoMap(value)) return ''
  const items = isGoList(value) ? value : Object.values(value)
  for (const item of items) {
    const marker = findFirstMarker(item, runMarkers)
    if (marker) return marker
  }
  return ''
}
