import { t } from '../../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { formatPath } from '../../text/values/tree.ts'
import { applySet, type Assignment, parseSet, type SetKind, setKinds, type SetOption } from './helm-set.ts'
import type { ImportNote } from './result.ts'

/** A scalar as it is written, and anything else as JSON. */
export const plainText = (value: Json): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value)

const escaped = (value: string): string => value.replaceAll(/[\\,{}]/g, String.raw`\$&`)

/** The option that sets one name to one value as a tool writes it. Commas in a placeholder are not separators. */
export function setOption(name: string, value: Json, kind: SetKind = 'auto'): SetOption {
  const text = plainText(value)
  return { kind, text: `${name}=${isPlaceholder(text) && kind !== 'literal' ? escaped(text) : text}` }
}

/** Like `setOption` for tools that escape the value, so that it is always a single string. */
export const stringOption = (name: string, value: string): SetOption => ({
  kind: 'string',
  text: `${name}=${escaped(value)}`,
})

/** Sets a name to a value that is not in the text but, for example, in `Secret db, key dsn`. */
export const referredOption = (name: string, source: string): SetOption => ({
  kind: 'file',
  text: `${name}=${escaped(source)}`,
})

/** Helm applies its options by kind, wherever they are on the command line. */
export const inHelmOrder = <Option extends SetOption>(options: readonly Option[]): readonly Option[] =>
  options.toSorted((a, b) => setKinds.indexOf(a.kind) - setKinds.indexOf(b.kind))

/** More than in any real file; each copies the maps on its path. */
const maxOptions = 500

interface Applied {
  readonly values: JsonObject
  readonly notes: readonly ImportNote[]
}

/**
 * Applies single values in the given order. A value from a file becomes a placeholder with a note, unless `fileText` knows that file.
 * Settings that Helm would reject are left out with a note.
 */
export function applySets(
  values: JsonObject,
  options: readonly SetOption[],
  fileText: (name: string) => string | null = () => null,
): Applied {
  const notes: ImportNote[] = []
  const note = (path: Path, message: string): void =>
    void notes.push({ kind: path.length > 0 ? 'changed' : 'not-included', path, message })
  let changed = values
  for (const { kind, text } of options.slice(0, maxOptions)) {
    const { assignments, problem } = parseSet(text, kind)
    for (const assignment of assignments) {
      const path = assignment.steps.map(String)
      const value = kind === 'file' ? readFiles(assignment, fileText, note) : assignment.value
      const next = applySet(changed, { ...assignment, value })
      if (next) changed = next
      else
        note(
          path,
          t`Helm rejects this setting, because ${formatPath(path.slice(0, -1))} is not a map or list.`,
        )
    }
    if (problem !== null)
      note(
        [],
        t`Helm cannot read the setting ${JSON.stringify(text.slice(0, 80))}: ${problem}. It is left out.`,
      )
  }
  if (options.length > maxOptions) note([], t`Only the first ${maxOptions} parameters are read.`)
  return { values: changed, notes }
}

function readFiles(
  { steps, value }: Assignment,
  fileText: (name: string) => string | null,
  note: (path: Path, message: string) => void,
): Json {
  const read = (name: string): Json => {
    const text = fileText(name)
    if (text !== null) return text
    const source = name.slice(0, 120)
    note(
      steps.map(String),
      t`This value comes from ${source}, which is not included here. Replace the placeholder with it.`,
    )
    return `\${${source.replaceAll(/[{}`\n]/g, '')}}`
  }
  return Array.isArray(value) ? value.map((name: Json) => read(plainText(name))) : read(plainText(value))
}
