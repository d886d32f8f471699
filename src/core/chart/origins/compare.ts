import { isObject, type Json, type JsonArray, type Path } from '../../text/json.ts'
import { groupBy } from '../../text/values/group-by.ts'
import { equals, get, read } from '../../text/values/tree.ts'
import type { Manifest } from '../render/chart.ts'

/** One difference between the real manifests and a trial, which is a render with changed values. */
export interface TrialDifference {
  /** Begins with the index of the manifest. A line of a multi-line string counts as a list item. For `added`, the parent's path. */
  readonly path: Path
  readonly kind: 'changed' | 'gone' | 'added'
  readonly before?: Json
  readonly after?: Json
}

const nameOf = (item: Json): string =>
  read.text(item, ['kind']) + (read.scalar(item, ['name']) || read.scalar(item, ['metadata', 'name']))

/**
 * Pairs the items of two lists by content, then by kind and name, so that an inserted item does not make all later ones look changed.
 * Leftover items are paired in order if both lists have equally many.
 * Returns, for each item of `before`, its index in `after`, or undefined if it has no partner.
 */
function pairItems(before: JsonArray, after: JsonArray): readonly (number | undefined)[] {
  const partners: (number | undefined)[] = before.map(() => undefined)
  const free = new Set(after.keys())
  for (const keyOf of [(item: Json) => JSON.stringify(item), nameOf]) {
    const waiting = new Map(
      [...groupBy([...free], (index) => keyOf(after[index] ?? null))].map(([key, indices]) => [
        key,
        indices.values(),
      ]),
    )
    waiting.delete('')
    for (const [index, item] of before.entries()) {
      partners[index] ??= waiting.get(keyOf(item))?.next().value
      free.delete(partners[index] ?? -1)
    }
  }
  const rest = free.values()
  return partners.filter((partner) => partner === undefined).length === free.size
    ? partners.map((partner) => partner ?? rest.next().value)
    : partners
}

function* differences(before: Json, after: Json | undefined, path: Path): Generator<TrialDifference> {
  if (equals(before, after)) return
  if (after === undefined) yield { path, kind: 'gone', before }
  else if (isObject(before) && isObject(after)) {
    for (const [key, value] of Object.entries(before))
      yield* differences(value, get(after, [key]), [...path, key])
    for (const [key, value] of Object.entries(after))
      if (!Object.hasOwn(before, key)) yield { path, kind: 'added', after: { [key]: value } }
  } else if (Array.isArray(before) && Array.isArray(after)) yield* listDifferences(before, after, path)
  else if (typeof before === 'string' && typeof after === 'string' && before.includes('\n'))
    yield* listDifferences(before.split('\n'), after.split('\n'), path)
  else yield { path, kind: typeof before === 'object' && before !== null ? 'gone' : 'changed', before, after }
}

function* listDifferences(before: JsonArray, after: JsonArray, path: Path): Generator<TrialDifference> {
  const partners = pairItems(before, after)
  for (const [index, item] of before.entries())
    yield* differences(item, after[partners[index] ?? -1], [...path, String(index)])
  const paired = new Set(partners)
  const added = after.filter((_, index) => !paired.has(index))
  if (added.length > 0) yield { path, kind: 'added', after: added }
}

/**
 * Lists how the manifests of a trial differ from the real ones. Objects are paired within their template file, so a StatefulSet that
 * becomes a Deployment counts as one changed object.
 */
export function compareTrial(
  real: readonly Manifest[],
  trial: readonly Manifest[],
): readonly TrialDifference[] {
  const trialsBySource = groupBy(trial, ({ source }) => source)
  return [...groupBy([...real.entries()], ([, { source }]) => source)].flatMap(([source, entries]) => {
    const before = entries.map(([, { object }]) => object)
    const after = (trialsBySource.get(source) ?? []).map(({ object }) => object)
    if (equals(before, after)) return []
    const partners = before.length === 1 && after.length === 1 ? [0] : pairItems(before, after)
    return entries.flatMap(([index, { object }], at) => [
      ...differences(object, after[partners[at] ?? -1], [String(index)]),
    ])
  })
}
