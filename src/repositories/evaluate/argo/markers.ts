import { GoObject, isList, isMap, goTypeOf, type GoValue } from '../../../core/text/go/template/value.ts'
import type { FileLine, PlaceOf } from '../traced.ts'

/**
 * Characters for private use. In the output of a template, each stands for the line that determines the text before it: a line of the
 * template, or one with a value.
 */
const firstMarkers = { template: 0xf0000, value: 0x100000 } as const
const most = 0xfffe
const markers = /[\u{f0000}-\u{10ffff}]/gu
const lineEnds = /[^\s](?=[^\S\n]*(?:\n|$))/gu

/** The place of values that no file contains, such as the path of a folder. They have no marker. */
export const nowhere: FileLine = { file: '', line: 0 }

/** A scalar in a template, with the marker of its line. */
export class MarkedValue extends GoObject {
  readonly marker: string

  constructor(value: GoValue, marker: string) {
    super(goTypeOf(value), value, {})
    this.marker = marker
  }
}

export const withoutMarkers = (text: string): string => text.replace(markers, '')

export const hasMarker = (text: string): boolean => text.search(markers) >= 0

/** Adds a marker to each line that has none. */
export const markLines = (text: string, marker: string): string =>
  text
    .split('\n')
    .map((line) => (hasMarker(line) ? line : line.replace(lineEnds, `$&${marker}`)))
    .join('\n')

/** Adds a marker to each line with visible text. `markerAt` receives the offset of its last character. */
export const markWritten = (text: string, markerAt: (offset: number) => string): string =>
  text.replace(lineEnds, (last, offset: number) => last + markerAt(offset))

const isOfValue = (marker: string): boolean => (marker.codePointAt(0) ?? 0) >= firstMarkers.value

/** The markers of one run of templates, and the lines that they stand for. */
export class Markers {
  private readonly places = { template: [] as FileLine[], value: [] as FileLine[] }
  private readonly known = new Map<string, string>()

  /** Empty for no place, and if there are too many different lines. */
  of({ file, line }: FileLine, kind: keyof typeof firstMarkers): string {
    if (file === nowhere.file) return ''
    const key = `${kind} ${line} ${file}`
    let marker = this.known.get(key)
    if (marker === undefined) {
      const places = this.places[kind]
      marker = places.length < most ? String.fromCodePoint(firstMarkers[kind] + places.length) : ''
      if (marker) places.push({ file, line })
      this.known.set(key, marker)
    }
    return marker
  }

  /** The marker that decides: the last one of a value, else of the template. */
  deciding(text: string): string {
    const found = text.match(markers) ?? []
    return found.findLast(isOfValue) ?? found.at(-1) ?? ''
  }

  /** The line that a marker stands for. */
  placeOf(marker: string): FileLine | undefined {
    const code = marker.codePointAt(0) ?? 0
    return code >= firstMarkers.value
      ? this.places.value[code - firstMarkers.value]
      : this.places.template[code - firstMarkers.template]
  }

  /** The places of an output without its markers. Lines without a marker continue the one before. */
  placesIn(output: string, first: FileLine): PlaceOf {
    let last: ReturnType<typeof markersIn> = []
    const lines = output.split('\n').map((line) => {
      const found = markersIn(line)
      return found.length > 0 ? (last = found) : last
    })
    return (line, start = 0, end = Infinity) => {
      const found = lines[line - 1] ?? last
      const inside = found.filter(({ column }) => column > start && column <= end)
      // The marker of written text is at its end, which may be far behind a value in braces.
      const marker =
        inside.findLast(({ marker: one }) => isOfValue(one)) ??
        found.find(({ column }) => column > start) ??
        found.at(-1)
      return (marker && this.placeOf(marker.marker)) ?? first
    }
  }
}

/** The markers of a line, by their columns in the line without markers. */
const markersIn = (line: string): readonly { readonly marker: string; readonly column: number }[] =>
  [...line.matchAll(markers)].map(({ 0: marker, index }, before) => ({
    marker,
    column: index - before * marker.length,
  }))

/** The first marker in a value; empty if there is none. */
export function firstMarker(value: GoValue, marked: Markers): string {
  if (value instanceof MarkedValue) return value.marker
  if (typeof value === 'string') return marked.deciding(value)
  const items = isList(value) ? value : isMap(value) ? Object.values(value) : []
  for (const item of items) {
    const marker = firstMarker(item, marked)
    if (marker) return marker
  }
  return ''
}
