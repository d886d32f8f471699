import { describeRepeatedKey } from '../../core/checks/text-findings.ts'
import type { ImportedRelease, ImportNote } from '../../import/index.ts'
import {
  type ImportedCluster,
  listRepeatedBlockKeys,
  findPlaceOfSetting,
  type PlaceWithValues,
} from '../../repositories/index.ts'
import { doPathsOverlap } from '../../core/index.ts'

// A virtual cluster in a repository may get its values from several YAML texts. Merging them loses two
// details that rules need: duplicate keys, and how each scalar was written (`1.30` or `"1.30"`). This file
// restores both.

/**
 * A virtual cluster that was evaluated from a repository. Its values know the file and line that set them.
 */
export type EvaluatedCluster = NonNullable<ImportedCluster['tracedCluster']>

/**
 * `places` are the YAML texts from which the values of the release were merged. The `block` of a place is its
 * parsed YAML.
 */
export function addDuplicateKeysAndSpellings(
  release: ImportedRelease,
  cluster: EvaluatedCluster,
  places: readonly PlaceWithValues[],
): ImportedRelease {
  return {
    ...release,
    notes: [...release.notes, ...places.flatMap(listDuplicateKeyNotes)],
    findSpelling: (path, value) => {
      const place = findPlaceOfSetting(cluster, path)
      if (!place) return null
      const pathInYaml = [...place.keysAboveValues, ...path]
      return place.block.findSourceSpelling(pathInYaml, value)
    },
  }
}

/**
 * `keysAboveValues` lists the keys under which the YAML has vCluster's values. Only duplicate keys at, above
 * or below that path get a note, because others may belong to another chart.
 */
function listDuplicateKeyNotes({ file, block, keysAboveValues }: PlaceWithValues): readonly ImportNote[] {
  const duplicateKeys = listRepeatedBlockKeys(block).filter(({ path }) =>
    doPathsOverlap(path, keysAboveValues),
  )
  return duplicateKeys.map(({ path, earlierLine, line }) => ({
    // The kind `changed` warns that the text may be read differently than the user expects.
    kind: 'changed',
    path: path.slice(keysAboveValues.length),
    message: describeRepeatedKey({ path, earlierLine, line }),
    line,
    file: file.name,
  }))
}
