import { type NamedFile, openClusters, replaceBlocks, type YamlBlock } from '../../repositories/index.ts'
import {
  apply,
  type Config,
  diff,
  equals,
  type Finding,
  get,
  type Json,
  type JsonObject,
  patchText,
  type PathChange,
  readValues,
  set,
  unset,
} from '../../core/index.ts'
import type { ExitCode, Io } from '../command.ts'
import { changesText, saveFixed } from './repair.ts'
import { type EvaluatedCluster, sourceOf, valueSourcesOf, type ValueBlock } from './value-sources.ts'

/** A virtual cluster of a repository, and the findings whose fixes apply to its merged values, in order. */
export interface ClusterFixes {
  readonly label: string
  readonly found: EvaluatedCluster
  readonly config: Config
  readonly applied: readonly Finding[]
}

/** The edits of all virtual clusters in one block. */
interface BlockEdit {
  readonly file: NamedFile
  readonly values: JsonObject
  readonly fixes: ReadonlySet<string>
}

/** Each round evaluates the repository again. */
const maxRounds = 4

/**
 * Writes each fix to the file that sets the value. A file is saved only if the repository then gives every virtual cluster exactly its own
 * fixed values: what is safe for one overlay need not be for another. Returns 2 if a fix cannot be written.
 */
export async function repairRepository(
  files: readonly NamedFile[],
  clusters: readonly ClusterFixes[],
  io: Io,
): Promise<ExitCode> {
  const edits = new Map<YamlBlock, BlockEdit>()
  const skipped = new Set<string>()
  const planned = clusters.map((cluster) => ({ ...cluster, ...planEdits(cluster, edits, skipped) }))
  const texts = editedTexts(edits)
  for (let round = 1; texts.size > 0; round++) {
    const after = await valuesAfter(files, texts)
    const wrong = planned.filter(({ label, config, expected, edited }) => {
      const isFixed = edited.some((file) => texts.has(file))
      return !equals(isFixed ? expected : config.overrides, after.get(label))
    })
    if (wrong.length === 0) break
    const involved = wrong.flatMap(({ found }) => valueSourcesOf(found).map(({ file }) => file))
    for (const file of round < maxRounds ? involved : [...texts.keys()])
      if (texts.delete(file))
        skipped.add(
          `${file.name} was not changed: its fixes do not fit all virtual clusters that use it, or other files set the same values.\n`,
        )
  }
  for (const [{ name, text: before }, text] of texts) await saveFixed(io, name, text, before)
  for (const { file, fixes } of edits.values()) if (texts.has(file)) io.err([...fixes].join(''))
  for (const line of skipped) io.err(line)
  return skipped.size > 0 ? 2 : 0
}

/** Adds the fixes of a virtual cluster to `edits`, or to `skipped`, and returns its values after them and the files with them. */
function planEdits(
  { label, found, config: start, applied }: ClusterFixes,
  edits: Map<YamlBlock, BlockEdit>,
  skipped: Set<string>,
): { readonly expected: JsonObject; readonly edited: readonly NamedFile[] } {
  const own = new Map<YamlBlock, BlockEdit>()
  let config = start
  for (const finding of applied) {
    const next = apply(config, finding.fix?.patch ?? {})
    const changes = diff(config.overrides, next.overrides)
    if (changes.length === 0) continue
    const fix = `${finding.rule}: ${finding.fix?.title ?? ''}`
    const source = sourceFor(found, finding)
    const earlier = source && own.get(source.block)
    const values = source && withFix(earlier?.values ?? valuesIn(source), source, changes)
    if (!source || !values) {
      skipped.add(`${label}: not fixed, because the value cannot be replaced where it is set: ${fix}\n`)
      continue
    }
    const fixes = new Set(earlier?.fixes).add(`fixed ${fix} (${source.file.name})\n${changesText(changes)}`)
    own.set(source.block, { file: source.file, values, fixes })
    config = next
  }
  for (const [block, edit] of own) {
    const other = edits.get(block)
    const original = valuesIn({ file: edit.file, block }) ?? {}
    edits.set(block, {
      file: edit.file,
      values: diff(original, edit.values).reduce(withChange, other?.values ?? original),
      fixes: new Set([...(other?.fixes ?? []), ...edit.fixes]),
    })
  }
  return { expected: config.overrides, edited: [...own.values()].map(({ file }) => file) }
}

/** The source of the value that a finding is about, else of its nearest ancestor, else of any value. */
function sourceFor(found: EvaluatedCluster, { paths }: Finding): ValueBlock | null {
  const ancestors = paths.flatMap((path) => path.map((_, index) => path.slice(0, path.length - index)))
  for (const path of [...paths, ...ancestors]) {
    const source = sourceOf(found, path)
    if (source) return source
  }
  return valueSourcesOf(found)[0] ?? null
}

/** Null if the block must stay as it is. SOPS rejects a file in which anything is changed. */
function valuesIn({ file, block }: Omit<ValueBlock, 'at'>): JsonObject | null {
  const read = readValues(block.text)
  return read.ok && (file.encoding ?? 'utf-8') === 'utf-8' && !/^sops:/m.test(file.text) ? read.values : null
}

/** Null if the changed settings are not in this block: the fix would then copy values from other files or from variables. */
function withFix(
  values: JsonObject | null,
  { at }: ValueBlock,
  changes: readonly PathChange[],
): JsonObject | null {
  if (!values) return null
  const moved = changes.map((change) => ({ ...change, path: [...at, ...change.path] }))
  const isOwn = ({ path, before, after }: PathChange): boolean => {
    const own = get(values, path)
    return equals(own, before) || (own === undefined && isScalar(after))
  }
  return moved.every(isOwn) ? moved.reduce(withChange, values) : null
}

const isScalar = (value: Json | undefined): boolean => value !== undefined && typeof value !== 'object'

const withChange = (values: JsonObject, { path, after }: PathChange): JsonObject =>
  after === undefined ? unset(values, path) : set(values, path, after)

function editedTexts(edits: ReadonlyMap<YamlBlock, BlockEdit>): Map<NamedFile, string> {
  const byFile = new Map<NamedFile, Map<YamlBlock, string>>()
  for (const [block, { file, values }] of edits)
    byFile.set(
      file,
      (byFile.get(file) ?? new Map<YamlBlock, string>()).set(block, patchText(block.text, values)),
    )
  return new Map([...byFile].map(([file, blocks]) => [file, replaceBlocks(file.text, blocks)]))
}

/** The values of each virtual cluster, by its label, if files had these texts. */
async function valuesAfter(
  files: readonly NamedFile[],
  texts: ReadonlyMap<NamedFile, string>,
): Promise<ReadonlyMap<string, JsonObject>> {
  const values = new Map<string, JsonObject>()
  const edited = files.map((file) => ({ ...file, text: texts.get(file) ?? file.text }))
  for await (const { clusters } of openClusters(edited))
    for (const { label, input } of clusters) values.set(label, input.values)
  return values
}
