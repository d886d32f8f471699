import { asMap, isObject, type JsonObject, type Path } from '../../text/json.ts'
import { isJoinableList } from '../../text/merge/merge-values.ts'
import { canHold, findShape, isCollectionShape, type Shape, type ShapeMatch } from '../../text/paste/shape.ts'
import { getAtPath } from '../../text/values/tree.ts'
import type { PasteCursor } from './cursor.ts'
import { type PastedSnippet, rateMatch, type SnippetReading } from './snippet.ts'

// Finds the blocks that have the keys of a snippet: around the cursor first, and then in the whole schema.

export interface SnippetPlace extends SnippetReading, ShapeMatch {
  readonly path: Path
}

interface FoundPlaces {
  /** The place to merge into, if there is one without asking. */
  readonly chosen?: SnippetPlace | undefined
  readonly offered: readonly SnippetPlace[]
}

/** The schema of a user's chart can refer to itself. vCluster's own has less than half as many blocks. */
const maxSearchedBlocks = 10_000
const anyEntry = '*'

/** Checks whether a text starts with a top-level key of the chart, and has settings of the chart below it. */
export function startsWithChartSection({ firstKey = '', readAt }: PastedSnippet, root: Shape): boolean {
  if (!root.fields.has(firstKey)) return false
  const reading = readAt(root)
  // An example whose indentation cannot be restored must not become free keys either.
  return (
    !reading || reading.known > Object.keys(asMap(reading.value)).filter((key) => root.fields.has(key)).length
  )
}

export function findSnippetPlaces(
  snippet: PastedSnippet,
  cursor: PasteCursor,
  values: JsonObject,
  root: Shape,
): FoundPlaces {
  const isSection = startsWithChartSection(snippet, root)
  const isOpen = (path: Path): boolean => findShape(root, path)?.isOpen === true
  const around = listPathsAround(snippet, cursor, root)
    .filter((path) => !isSection || !isOpen(path))
    .flatMap((path) => readAtPlace(snippet, path, findShape(root, path)))
    .map((place) => startNewItem(place, cursor, values, root))
  const nearby = around.filter((place) => hasItsKeys(place, findShape(root, place.path)))

  const openPath = isSection ? undefined : findOpenBlock(cursor.path, root)
  if (openPath) {
    // A text that starts with the keys above the block also ends up in it.
    const staysInside = ({ path, value }: SnippetPlace): boolean =>
      path.length >= openPath.length || getAtPath(value, openPath.slice(path.length)) !== undefined
    const [chosen] = keepBest(around.filter(staysInside))
    if (chosen?.misfits === 0) return offerDefinedPlace(chosen, nearby)
    const [outside] = keepBest(nearby.filter((place) => !staysInside(place)))
    return {
      chosen,
      offered: outside ? [outside] : searchSchema(snippet, root).filter(fitsExactly).filter(isConcrete),
    }
  }

  const exact = nearby.find(fitsExactly)
  if (exact) return offerDefinedPlace(exact, nearby)
  // A block that merely ends at the cursor takes only what fits exactly.
  const enclosing = nearby.filter(({ path }) => path.length <= cursor.path.length && !isOpen(path))
  const best = keepBest([...enclosing, ...searchSchema(snippet, root)])
  const [first] = best
  if (!first) return { offered: around.filter(({ known }) => known > 1).slice(0, 1) }
  // `resources` and `tolerations` are siblings only in CoreDNS, which someone at the control plane does not
  // mean.
  const fitsPartlyAtCursor = around.some(({ path, known }) => path.length > 0 && known > 1)
  const isCertain =
    enclosing.includes(first) || (best.length === 1 && isConcrete(first) && !fitsPartlyAtCursor)
  return isCertain ? { chosen: first, offered: [] } : { offered: best.filter(isConcrete) }
}

/** `priorityClassName` can be a label, but the setting of that name further out may be meant. */
function offerDefinedPlace(chosen: SnippetPlace, nearby: readonly SnippetPlace[]): FoundPlaces {
  const defined = chosen.known === 0 && nearby.find((place) => place.known > 0 && fitsExactly(place))
  return { chosen, offered: defined ? [defined] : [] }
}

const fitsExactly = ({ misfits }: SnippetPlace): boolean => misfits === 0
const isConcrete = ({ path }: SnippetPlace): boolean => !path.includes(anyEntry)
const listAncestors = (path: Path): readonly Path[] => [
  path,
  ...path.map((_, index) => path.slice(0, -1 - index)),
]

function keepBest(places: readonly SnippetPlace[]): readonly SnippetPlace[] {
  if (places.some(fitsExactly)) return places.filter(fitsExactly)
  const bestRating = Math.max(...places.map(rateMatch))
  return places.filter((place) => rateMatch(place) === bestRating)
}

/** The nearest block comes first. */
function listPathsAround(
  { kind }: PastedSnippet,
  { indentedPath, previousPath }: PasteCursor,
  root: Shape,
): readonly Path[] {
  if (kind === 'list') return [...listAncestors(indentedPath), ...listAncestors(previousPath)]
  const isList = findShape(root, indentedPath)?.kind === 'list'
  return listAncestors(isList ? [...indentedPath, previousPath[indentedPath.length] ?? '0'] : indentedPath)
}

/** Returns the outermost block around the cursor that allows any key, such as the list of sidecars. */
function findOpenBlock(path: Path, root: Shape): Path | undefined {
  return listAncestors(path).findLast((ancestor) => {
    const shape = findShape(root, ancestor)
    // `requests` takes only amounts, and `plugins` only blocks with fixed keys.
    const isEntryLimited =
      shape?.entry?.kind === 'quantity' || (shape?.entry?.kind === 'map' && !shape.entry.isOpen)
    return shape?.isOpen && !isEntryLimited
  })
}

function readAtPlace(snippet: PastedSnippet, path: Path, shape: Shape | undefined): readonly SnippetPlace[] {
  const reading = shape && canHold(shape, snippet.kind === 'list' ? 'list' : 'map') && snippet.readAt(shape)
  return reading ? [{ ...reading, path }] : []
}

function hasItsKeys({ value }: SnippetPlace, shape: Shape | undefined): boolean {
  return shape?.entry !== undefined || Object.keys(asMap(value)).every((key) => shape?.fields.has(key))
}

/** Keys become a new list item after a dash, in an empty list, and if they start as the present item does. */
function startNewItem(
  place: SnippetPlace,
  cursor: PasteCursor,
  values: JsonObject,
  root: Shape,
): SnippetPlace {
  const { path, value, text } = place
  const listPath = path.slice(0, -1)
  const isAfterDash = cursor.isAtEmptyItem && path.length === cursor.previousPath.length
  if (!isObject(value) || (!isAfterDash && findShape(root, listPath)?.kind !== 'list')) return place
  const item = getAtPath(values, path)
  const keys = Object.keys(value)
  const repeatsFirstKey = keys.length > 1 && keys[0] === Object.keys(asMap(item))[0]
  if (!isAfterDash && item !== undefined && !repeatsFirstKey) return place
  const itemText = text.replaceAll(/^(?=.)/gm, '  ').replace(/^ {2}(?=[^\s#])/m, '- ')
  return {
    ...place,
    path: listPath,
    value: [value],
    text: itemText,
    repairs: isAfterDash ? place.repairs : [...place.repairs, 'dash'],
  }
}

/**
 * Also finds places inside list items and free keys. Those cannot be chosen, but make the others uncertain.
 */
function searchSchema(snippet: PastedSnippet, root: Shape): readonly SnippetPlace[] {
  const blocks: (readonly [Path, Shape])[] = [[[], root]]
  for (const [path, { fields, entry }] of blocks) {
    if (blocks.length > maxSearchedBlocks) break
    for (const [key, child] of [...fields, [anyEntry, entry] as const])
      if (child && isCollectionShape(child) && !child.isOnlyInOtherVersions)
        blocks.push([[...path, key], child])
  }
  const { kind, firstKey } = snippet
  return blocks.flatMap(([path, shape]) => {
    if (firstKey === undefined)
      return path.at(-1) === 'extraArgs'
        ? readAtPlace(snippet, path, shape).filter(({ value }) => isJoinableList(value))
        : []
    const field = (kind === 'list' ? shape.entry : shape)?.fields.get(firstKey)
    if (!field || field.isOnlyInOtherVersions) return []
    return readAtPlace(snippet, path, shape).filter(
      (place) => hasItsKeys(place, shape) && rateMatch(place) > 0,
    )
  })
}
