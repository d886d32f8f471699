import type { ImportedRelease, ImportNote } from '../../core/exchange/import/index.ts'
import {
  type ImportedCluster,
  listRepeatedBlockKeys,
  findValueBlock,
  type ValueBlock,
} from '../../repositories/index.ts'
import { doPathsOverlap } from '../../core/index.ts'

// A virtual cluster in a repository may get its values from several YAML texts. Merging them loses two
// details that rules need: duplicate keys, and how each scalar was written (`1.30` or `"1.30"`). This file
// restores both.

/** A virtual cluster from a repository, whose values know the file and line that set them. */
export type EvaluatedCluster = NonNullable<ImportedCluster['tracedCluster']>

/** `places` are the YAML texts from which the values of the release were merged. */
export function restoreSourceDetails(
  release: ImportedRelease,
  cluster: EvaluatedCluster,
  places: readonly ValueBlock[],
): ImportedRelease {
  return {
    ...release,
    notes: [...release.notes, ...places.flatMap(listDuplicateKeyNotes)],
    findSpelling: (path, value) => {
      const place = findValueBlock(cluster, path)
      if (!place) return null
      const pathInYaml = [...place.valuesPath, ...path]
      return place.block.written(pathInYaml, value)
    },
  }
}

/**
 * `valuesPath` lists the keys under which the YAML has vCluster's values. Only duplicate keys at, above or
 * below that path get a note, because others may belong to another chart.
 */
function listDuplicateKeyNotes({ file, block, valuesPath }: ValueBlock): readonly ImportNote[] {
  const duplicateKeys = listRepeatedBlockKeys(block).filter(({ path }) => doPathsOverlap(path, valuesPath))
  return duplicateKeys.map(({ path, line }) => ({
    // Notes of this kind warn that the text may be read differently than the user expects.
    kind: 'changed',
    path: path.slice(valuesPath.length),
    message: `This key appears twice; Helm uses the one in line ${line}.`,
    line,
    file: file.name,
  }))
}
