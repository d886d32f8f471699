// Our TypeScript versions of the chart's templates keep some of their pieces in records of functions, such as
// the RBAC rules by feature. This file derives the record of an older chart version from that of its
// successor.

/** Adds an entry after the one named by `after`. */
interface Insertion<Entry> {
  readonly after: string
  readonly add: Entry
}

/** A function replaces the entry of the same name, and null removes it. */
type EntryChange<Entry> = Entry | null | Insertion<Entry>

/**
 * Returns a copy of a record with some entries replaced, removed or added. For example, `{ a, b }` with the
 * changes `{ a: null, c: { after: 'b', add: c } }` gives `{ b, c }`. Changes apply in order, so a new entry
 * may follow another new one.
 * @throws Error if a change names a missing entry: a mistake in the code, found when the version is loaded
 */
export function replaceRemoveOrInsertEntries<Entry extends (...args: never[]) => unknown>(
  newerRecord: Readonly<Record<string, Entry>>,
  changes: Readonly<Record<string, EntryChange<Entry>>>,
): Readonly<Record<string, Entry>> {
  const entries = Object.entries(newerRecord)
  for (const [name, change] of Object.entries(changes)) {
    // Entries are functions, so only an insertion is an object.
    const isInsertion = typeof change === 'object' && change !== null
    const existingName = isInsertion ? change.after : name
    const index = entries.findIndex(([key]) => key === existingName)
    if (index < 0) throw new Error(`no entry ${existingName} to change`)
    if (isInsertion) entries.splice(index + 1, 0, [name, change.add])
    else if (change === null) entries.splice(index, 1)
    else entries[index] = [name, change]
  }
  return Object.fromEntries(entries)
}
