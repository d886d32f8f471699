import type { ImportedRelease, ImportNote } from '../../core/exchange/import/index.ts'
import {
  type ImportedCluster,
  listRepeatedBlockKeys,
  findValueBlock,
  type ValueBlock,
} from '../../repositories/index.ts'
import { isSameJson } from '../../core/index.ts'

/** A virtual cluster that was found by evaluating a repository. */
export type EvaluatedCluster = NonNullable<ImportedCluster['tracedCluster']>

/**
 * Merging values loses two details that rules need: duplicate keys, and how each scalar was written (`1.30`
 * or `"1.30"`). This function restores both from the source texts.
 */
export const restoreSourceDetails = (
  input: ImportedRelease,
  cluster: EvaluatedCluster,
  sources: readonly ValueBlock[],
): ImportedRelease => ({
  ...input,
  notes: [...input.notes, ...sources.flatMap(listRepeatedKeyNotes)],
  // `written` returns the spelling of a value in its source text.
  findSpelling: (path, value) => {
    const source = findValueBlock(cluster, path)
    return source && source.block.written([...source.valuesPath, ...path], value)
  },
})

/**
 * Returns a note for each duplicate key at, above or below the path of vCluster's values. Other keys
 * may belong to another chart.
 */
const listRepeatedKeyNotes = ({ file, block, valuesPath }: ValueBlock): readonly ImportNote[] =>
  listRepeatedBlockKeys(block)
    .filter(({ path }) => isSameJson(path.slice(0, valuesPath.length), valuesPath.slice(0, path.length)))
    .map(({ path, line }) => ({
      kind: 'changed',
      path: path.slice(valuesPath.length),
      message: `This key appears twice; Helm uses the one in line ${line}.`,
      line,
      file: file.name,
    }))
