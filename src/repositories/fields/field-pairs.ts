import { groupItems } from '../../core/text/values/group-by.ts'
import {
  type InstallerWithObjects,
  type InstallerField,
  listInstallerFields,
  serialiseValue,
} from './installer-object.ts'

// Pairs each field of a release's installer, such as `spec.upgrade.force` of a Flux HelmRelease, with the
// same field after a change.

/**
 * One field before and after a change. It occurs several times if several items of a list have it, and not at
 * all if it is not set.
 */
export interface InstallerFieldPair {
  /** The first new occurrence, or else the first old one. */
  readonly field: InstallerField
  readonly oldOccurrences: readonly InstallerField[]
  readonly newOccurrences: readonly InstallerField[]
  readonly isChanged: boolean
}

/**
 * Matches `-0.30.1.tgz"` in the serialised, and therefore quoted, name of a chart's archive:
 * `"vcluster-0.30.1.tgz"`.
 */
const archiveVersionPattern = /-v?\d[\w.+-]*\.tgz"$/

/** Lists the fields of the new installer, followed by those that only the old installer has. */
export function pairInstallerFields(
  oldInstaller: InstallerWithObjects,
  newInstaller: InstallerWithObjects,
): readonly InstallerFieldPair[] {
  const oldOccurrencesByKey = groupOccurrences(oldInstaller)
  const newOccurrencesByKey = groupOccurrences(newInstaller)
  const pairs: InstallerFieldPair[] = []
  for (const key of new Set([...newOccurrencesByKey.keys(), ...oldOccurrencesByKey.keys()])) {
    const oldOccurrences = oldOccurrencesByKey.get(key) ?? []
    const newOccurrences = newOccurrencesByKey.get(key) ?? []
    const field = newOccurrences[0] ?? oldOccurrences[0]
    if (!field) continue
    const isChanged = serialiseOccurrences(oldOccurrences) !== serialiseOccurrences(newOccurrences)
    pairs.push({ field, oldOccurrences, newOccurrences, isChanged })
  }
  return pairs
}

/**
 * Groups the fields of an installer by their object and path. `pairingKey` identifies the object that has the
 * field, and is the same before and after the change.
 */
function groupOccurrences(installer: InstallerWithObjects): ReadonlyMap<string, readonly InstallerField[]> {
  return groupItems(
    listInstallerFields(installer),
    ({ object, dottedPath }) => `${object.pairingKey}\n${dottedPath}`,
  )
}

/**
 * Ignores order, duplicates, and the version in the name of a chart's archive, because chart versions are
 * compared separately.
 */
function serialiseOccurrences(occurrences: readonly InstallerField[]): string {
  const texts = occurrences.map(({ value }) => serialiseValue(value).replace(archiveVersionPattern, '"'))
  return [...new Set(texts)].toSorted().join()
}
