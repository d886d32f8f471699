import { isDeepStrictEqual } from 'node:util'
import { describeFirstJsonDifference } from '../../../src/core/chart/corpus/compare-case.ts'
import type { Json } from '../../../src/core/text/json.ts'
import type { Rendering } from './renderings.ts'

/** Masks values that differ between two runs of Helm, because they are random. */
function masked(value: unknown, first: unknown, second: unknown): unknown {
  if (isDeepStrictEqual(first, second)) return value
  if (typeof value !== 'object' || value === null || typeof first !== 'object' || first === null)
    return 'random'
  const entries = Object.entries(value).map(([key, item]) => {
    const other: unknown = typeof second === 'object' && second ? Reflect.get(second, key) : null
    return [key, masked(item, Reflect.get(first, key), other)] as const
  })
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries)
}

export function describeDifference(
  ours: Rendering,
  helms: Rendering,
  repeatHelm: () => Rendering,
): string | null {
  if (!ours.ok || !helms.ok) {
    if (ours.ok === helms.ok) return null
    return ours.ok
      ? `we render; Helm: ${helms.ok ? '' : helms.error}`
      : `we refuse: ${ours.error}; Helm renders`
  }
  if (isDeepStrictEqual(ours.docs, helms.docs)) return null
  const again = repeatHelm()
  const second: readonly unknown[] = again.ok ? again.docs : []
  const [mine, wanted] = [ours.docs, helms.docs].map((docs) =>
    docs.map((doc, i) => masked(doc, helms.docs[i], second[i])),
  )
  return describeFirstJsonDifference(mine as Json, wanted as Json, '')
}
