import type { OptionAvailability, OptionRow } from '../../../src/core/chart/facts/kubernetes-options.ts'

/** What one release says about a feature gate or a flag. */
export interface Seen {
  /** An earlier minor version that it claims to be from. */
  readonly since?: number
  readonly lockedTo?: boolean
}

/**
 * Adds the next minor version to the rows of a table. A gate counts as locked from the first release that
 * locks it, whatever version its entry names: 1.36 locked TopologyManagerPolicyOptions "from 1.32". An
 * earlier start is believed, because patch releases get new gates.
 */
export function addRelease(
  rows: readonly OptionRow[],
  release: ReadonlyMap<string, Seen>,
  { oldest, minor }: { readonly oldest: number; readonly minor: number },
): readonly OptionRow[] {
  const table = new Map<string, OptionAvailability>()
  for (const { names, ...known } of rows)
    for (const name of names.split(' '))
      table.set(name, release.has(name) ? known : { ...known, last: known.last ?? minor - 1 })
  for (const [name, { since = minor, lockedTo }] of release) {
    const known = table.get(name)
    const first = Math.min(known ? (known.first ?? oldest) : minor, since)
    const lockedFrom = (known?.lockedTo === lockedTo ? known?.lockedFrom : undefined) ?? minor
    table.set(name, {
      ...(first > oldest && { first }),
      ...(lockedTo !== undefined && { lockedFrom, lockedTo }),
    })
  }
  return grouped(table)
}

function grouped(table: ReadonlyMap<string, OptionAvailability>): readonly OptionRow[] {
  const groups = new Map<string, OptionRow>()
  for (const name of [...table.keys()].toSorted()) {
    const { first, last, lockedFrom, lockedTo } = table.get(name) ?? {}
    const key = [first ?? 0, last, lockedFrom, lockedTo].join(' ')
    const before = groups.get(key)
    groups.set(
      key,
      before ? { ...before, names: `${before.names} ${name}` } : { ...table.get(name), names: name },
    )
  }
  return [...groups].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
}
