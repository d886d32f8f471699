import type { ImportedRelease, ImportNote } from '../../core/exchange/import/index.ts'
import { type OpenedCluster, repeatedKeysOf, sourceOf, type ValueBlock } from '../../repositories/index.ts'
import { equals } from '../../core/index.ts'

/** A virtual cluster that was found by evaluating a repository. */
export type EvaluatedCluster = NonNullable<OpenedCluster['found']>

/** Adds the details that are lost when values are merged, from their source texts: duplicate keys, and how each scalar is written. */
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

/** Notes on duplicate keys at, above or below `at`, the path of vCluster's values. Other keys may belong to another chart. */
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
