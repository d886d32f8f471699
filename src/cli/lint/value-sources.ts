import type { ImportedRelease, ImportNote } from '../../core/exchange/import/index.ts'
import { type OpenedCluster, repeatedKeysOf, sourceOf, type ValueBlock } from '../../repositories/index.ts'
import { equals } from '../../core/index.ts'

/** A virtual cluster that a repository results in. */
export type EvaluatedCluster = NonNullable<OpenedCluster['found']>

/** Adds what only the texts tell about merged values: keys that appear twice, and how scalars are written. */
export const withTextChecks = (
  input: ImportedRelease,
  found: EvaluatedCluster,
  sources: readonly ValueBlock[],
): ImportedRelease => ({
  ...input,
  notes: [...input.notes, ...sources.flatMap(repeatedKeyNotes)],
  written: (path, value) => {
    const source = sourceOf(found, path)
    return source && source.block.written([...source.at, ...path], value)
  },
})

/** Other keys of the same document may belong to another chart. */
const repeatedKeyNotes = ({ file, block, at }: ValueBlock): readonly ImportNote[] =>
  repeatedKeysOf(block)
    .filter(({ path }) => equals(path.slice(0, at.length), at.slice(0, path.length)))
    .map(({ path, line }) => ({
      kind: 'changed',
      path: path.slice(at.length),
      message: `This key appears twice; Helm uses the one in line ${line}.`,
      line,
      file: file.name,
    }))
