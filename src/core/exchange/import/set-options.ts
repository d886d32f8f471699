import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { formatPath } from '../../text/values/tree.ts'
import {
  applySetAssignment,
  type SetAssignment,
  parseSetOption,
  type SetOptionKind,
  setOptionKindsInHelmOrder,
  type SetOption,
} from './helm-set.ts'
import type { ImportNote } from './result.ts'

// Builds Helm's `--set` options from the parameters of other tools, and applies such options to values.

/** Formats a scalar as plain text, and anything else as JSON. */
export const stringifyValue = (value: Json): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value)

const escapeSetValue = (value: string): string => value.replaceAll(/[\\,{}]/g, String.raw`\$&`)

/**
 * Builds the option `name=value` without escaping, as most tools do. Only a placeholder is escaped, because
 * its commas are not separators.
 */
export function buildSetOption(name: string, value: Json, kind: SetOptionKind = 'auto'): SetOption {
  const text = stringifyValue(value)
  return { kind, text: `${name}=${isPlaceholder(text) && kind !== 'literal' ? escapeSetValue(text) : text}` }
}

/** Like `buildSetOption`, but for tools that escape the value, so that it is always a single string. */
export const buildSetStringOption = (name: string, value: string): SetOption => ({
  kind: 'string',
  text: `${name}=${escapeSetValue(value)}`,
})

/** Sets a name to a value that is not in the text but, for example, in `Secret db, key dsn`. */
export const buildSetFileOption = (name: string, source: string): SetOption => ({
  kind: 'file',
  text: `${name}=${escapeSetValue(source)}`,
})

/** Helm applies its options by kind, wherever they are on the command line. */
export const sortSetOptions = <Option extends SetOption>(options: readonly Option[]): readonly Option[] =>
  options.toSorted(
    (a, b) => setOptionKindsInHelmOrder.indexOf(a.kind) - setOptionKindsInHelmOrder.indexOf(b.kind),
  )

/** Limits the work, because each option copies the maps on its path. No real file has this many. */
const maxOptions = 500

interface AppliedOptions {
  readonly values: JsonObject
  readonly notes: readonly ImportNote[]
}

/**
 * Applies the options in the given order. A value from a file becomes a placeholder with a note, unless
 * `readFileText` knows that file. Settings that Helm would reject are left out with a note.
 */
export function applySetOptions(
  values: JsonObject,
  options: readonly SetOption[],
  readFileText: (name: string) => string | null = () => null,
): AppliedOptions {
  const notes: ImportNote[] = []
  const addNote = (path: Path, message: string): void => {
    notes.push({ kind: path.length > 0 ? 'changed' : 'not-included', path, message })
  }
  let result = values
  for (const { kind, text } of options.slice(0, maxOptions)) {
    const { assignments, syntaxError } = parseSetOption(text, kind)
    for (const assignment of assignments) {
      const path = assignment.pathSegments.map(String)
      const value = kind === 'file' ? resolveSetFiles(assignment, readFileText, addNote) : assignment.value
      const updated = applySetAssignment(result, { ...assignment, value })
      if (updated) result = updated
      else
        addNote(
          path,
          t`Helm rejects this setting, because ${formatPath(path.slice(0, -1))} is not a map or list.`,
        )
    }
    if (syntaxError !== null)
      addNote(
        [],
        t`Helm cannot read the setting ${JSON.stringify(text.slice(0, 80))}: ${syntaxError}. It is left out.`,
      )
  }
  if (options.length > maxOptions) addNote([], t`Only the first ${maxOptions} parameters are read.`)
  return { values: result, notes }
}

function resolveSetFiles(
  { pathSegments, value }: SetAssignment,
  readFileText: (name: string) => string | null,
  addNote: (path: Path, message: string) => void,
): Json {
  const resolveFile = (name: string): Json => {
    const text = readFileText(name)
    if (text !== null) return text
    const source = name.slice(0, 120)
    addNote(
      pathSegments.map(String),
      t`This value comes from ${source}, which is not included here. Replace the placeholder with it.`,
    )
    // The placeholder is `${source}`, without the characters that would end it.
    return `\${${source.replaceAll(/[{}`\n]/g, '')}}`
  }
  return Array.isArray(value)
    ? value.map((name: Json) => resolveFile(stringifyValue(name)))
    : resolveFile(stringifyValue(value))
}
