import { isObject, type JsonObject, type Path, toListOfOneOrMany } from '../../core/text/json.ts'
import type { Locator } from '../../core/text/values/locate.ts'
import { indexTextPositions } from '../../core/text/values/positions.ts'
import { readNonEmptyText } from '../found-release.ts'
import type { HclBody } from './hcl.ts'
import { findHclEntry } from './hcl-positions.ts'
import { parseSetOption } from '../helm-set.ts'
import { listSetEntries } from './terraform-set.ts'

// Finds where a `helm_release` in Terraform sets a value, if the value is written in HCL instead of YAML. It
// is then either in a map in the argument `values`, or in a `set` entry.

/**
 * Creates a function that finds the position of a setting in the file. `body` is the parsed `helm_release`,
 * in which the parser has recorded the offsets of all entries.
 *
 * A map may have only the start of the path, such as `sync` of `sync.toHost.pods`. The match with the most
 * keys wins. Among equal matches, the last one wins.
 */
export function createHclLocator(fileText: string, body: HclBody): Locator {
  const valuesMaps = toListOfOneOrMany(body.attributes['values'] ?? []).filter(isObject)
  const setEntries = listSetEntries(body)
  return (path) => {
    const allMatches = [
      ...valuesMaps.map((map) => findHclEntry(map, path)),
      findSetEntryMatch(setEntries, path),
    ]
    const matches = allMatches.filter((match) => match !== null)
    const bestMatch = matches.toSorted((a, b) => a.foundKeyCount - b.foundKeyCount).at(-1)
    if (!bestMatch) return null
    const textSpan = indexTextPositions(fileText).toSpan(bestMatch.offsets.start, bestMatch.offsets.end)
    return { ...textSpan, foundKeyCount: bestMatch.foundKeyCount }
  }
}

/** Finds the position of the `name` of the last `set` entry that sets a value at or below a path. */
function findSetEntryMatch(setEntries: readonly JsonObject[], path: Path): ReturnType<typeof findHclEntry> {
  if (path.length === 0) return null
  const setEntry = setEntries.findLast((entry) => setsValueWithinPath(entry, path))
  if (!setEntry) return null
  const nameMatch = findHclEntry(setEntry, ['name'])
  // The entry's name, such as `a.b.c`, contains the whole path, so all keys count as found.
  return nameMatch ? { ...nameMatch, foundKeyCount: path.length } : null
}

/** Checks whether the name of a `set` entry, such as `a.b[0].c`, starts with the keys of a path. */
function setsValueWithinPath(setEntry: JsonObject, path: Path): boolean {
  // `parseSetOption` expects `name=value`, as in Helm's `--set`, so the name gets an empty value.
  const optionText = `${readNonEmptyText(setEntry, ['name'])}=`
  const [assignment] = parseSetOption(optionText).assignments
  return path.every((key, index) => key === assignment?.pathSegments[index]?.toString())
}
