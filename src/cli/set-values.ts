import {
  applySetAssignment,
  findFittingCharts,
  type ImportedRelease,
  sortSetOptions,
  parseSetOption,
  type SetOptionKind,
} from '../core/exchange/import/index.ts'
import {
  formatPath,
  getAtPath,
  isObject,
  isPathPrefix,
  type Json,
  type JsonObject,
  type Path,
  setAtPath,
} from '../core/index.ts'
import { type ReadingIo } from './command.ts'
import { setOptions } from './options/common.ts'
import { toFlag, type OptionValues } from './options/table.ts'
import { UsageError } from './usage-error.ts'
import { readPathOrText } from './read-input.ts'

// Applies Helm's `--set`, `--set-string`, `--set-json`, `--set-file` and `--set-literal` on top of the values
// files.

type SetOptionName = keyof typeof setOptions

const setKinds: Readonly<Record<SetOptionName, SetOptionKind>> = {
  set: 'auto',
  setString: 'string',
  setJson: 'json',
  setFile: 'file',
  setLiteral: 'literal',
}

export const setOptionNames = Object.keys(setOptions) as readonly SetOptionName[]

export type SetOptions = OptionValues<typeof setOptions>

/** The values of vCluster, which a wrapper chart may nest below a key. */
interface NestedValues {
  readonly imported: ImportedRelease
  /** The key below which the wrapper chart has vCluster's values; empty without a wrapper. */
  readonly below: Path
  /** The wrapper chart's other values. */
  readonly around: JsonObject
}

/**
 * Applies `--set` and its variants to the merged values. A finding about such a value names `--set` as its
 * file.
 */
export async function applySetFlags(
  io: ReadingIo,
  options: SetOptions,
  files: NestedValues,
): Promise<Omit<NestedValues, 'below'>> {
  const { imported, below: vclusterPath, around: wrapperValues } = files
  // The flags name paths in the wrapper chart, so put vCluster's values into it first.
  const chartValues = setAtPath(wrapperValues, vclusterPath, imported.values)
  const changed = await applySetOptions(io, chartValues, options)
  if (changed.paths.length === 0) return files
  const vclusterValues = getAtPath(changed.values, vclusterPath)
  const values = isObject(vclusterValues ?? null) ? (vclusterValues as JsonObject) : {}
  const isSet = (path: Path): boolean =>
    changed.paths.some((changedPath) => isPathPrefix(changedPath, [...vclusterPath, ...path]))
  const place = { file: '--set', startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 }
  return {
    around: setAtPath(changed.values, vclusterPath, {}),
    imported: {
      ...imported,
      values,
      ...(await findFittingCharts(values)),
      // The values no longer match the text of any file.
      valuesFileText: null,
      valuesOrigin: null,
      // `find` gives the position of a value, and `written` its spelling in the file.
      locateValue: (path) => (isSet(path) ? { ...place, depth: path.length } : imported.locateValue(path)),
      findSpelling: (path, value) => (isSet(path) ? null : imported.findSpelling(path, value)),
    },
  }
}

interface SetValues {
  readonly values: JsonObject
  /** The paths that were set. */
  readonly paths: readonly Path[]
}

/**
 * Applies the options to the merged values of all files, in Helm's order. @throws UsageError where Helm fails
 */
async function applySetOptions(io: ReadingIo, values: JsonObject, options: SetOptions): Promise<SetValues> {
  const passedOptions = setOptionNames.flatMap((name) =>
    (options[name] ?? []).map((text) => ({ name, kind: setKinds[name], text })),
  )
  const paths: Path[] = []
  let changed = values
  for (const { name, kind, text } of sortSetOptions(passedOptions)) {
    const reject = (reason: string): UsageError =>
      new UsageError(`${toFlag(name)} ${JSON.stringify(text)}: ${reason}`)
    const { assignments, syntaxError } = parseSetOption(text, kind)
    if (syntaxError !== null) throw reject(syntaxError)
    for (const { pathSegments, value } of assignments) {
      const path = pathSegments.map(String)
      const next = applySetAssignment(changed, {
        pathSegments,
        value: kind === 'file' ? await readValueFiles(io, value) : value,
      })
      if (!next) throw reject(`${formatPath(path.slice(0, -1))} is not a map or list`)
      changed = next
      paths.push(path)
    }
  }
  if (paths.length > 0) io.secrets?.add(changed)
  return { values: changed, paths }
}

/** Reads the file that `--set-file` names, or each file if it names a list. */
const readValueFiles = async (io: ReadingIo, name: Json): Promise<Json> =>
  Array.isArray(name)
    ? Promise.all((name as readonly Json[]).map((item) => readValueFiles(io, item)))
    : (await readPathOrText(io, name as string)).text
