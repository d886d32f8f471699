import { t } from '../i18n/index.ts'
import type { Json, JsonObject, Path } from '../core/text/json.ts'
import { hasExternalPlaceholder } from '../core/text/values/placeholders.ts'
import { formatPath } from '../core/text/values/tree.ts'
import {
  applySetAssignment,
  type SetAssignment,
  parseSetOption,
  type SetOptionKind,
  setOptionKindsInHelmOrder,
  type SetOption,
} from './helm-set.ts'
import type { ImportNote } from './result.ts'
import { createUnknownArgumentsNote } from './commands/command-options.ts'

// Builds Helm's `--set` options from the fields of other tools, and applies such options to values. An option
// such as `a=1,b=2` consists of one or more assignments.

/** Limits the work, because each option copies the maps on its path. No real file has this many. */
const maxOptions = 500
const maxShownOptionLength = 80
const maxShownSourceLength = 120

/** Matches the characters that have a meaning in the value of an option. */
const specialCharacterPattern = /[\\,{}]/g
/** Matches the characters that would end a `${…}` placeholder. */
const placeholderBreakingPattern = /[{}`\n]/g

/** Formats a scalar as plain text, and anything else as JSON. */
export const stringifyValue = (value: Json): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value)

/** Formats a list as Helm expects it in an option: `{a,b}`. */
export const formatSetList = (items: readonly Json[]): string => `{${items.map(String).join(',')}}`

const escapeSetValue = (value: string): string => value.replaceAll(specialCharacterPattern, String.raw`\$&`)

/**
 * Builds the option `name=value` without escaping, as most tools do. The exception is a value with a
 * placeholder, such as `${Secret db, key dsn}`, whose comma must not start another assignment.
 */
export function buildSetOption(name: string, value: Json, kind: SetOptionKind = 'auto'): SetOption {
  const valueText = stringifyValue(value)
  // `--set-literal` has no special characters, and so no escapes.
  const shouldEscape = hasExternalPlaceholder(valueText) && kind !== 'literal'
  return { kind, text: `${name}=${shouldEscape ? escapeSetValue(valueText) : valueText}` }
}

/** Like `buildSetOption`, but for tools that escape the value, so that it is always a single string. */
export const buildSetStringOption = (name: string, value: string): SetOption => ({
  kind: 'string',
  text: `${name}=${escapeSetValue(value)}`,
})

/** Builds a `--set-file` option. The source is a file name, or a description such as `Secret db, key dsn`. */
export const buildSetFileOption = (name: string, source: string): SetOption => ({
  kind: 'file',
  text: `${name}=${escapeSetValue(source)}`,
})

/** Helm applies its options by kind, wherever they are on the command line. */
export const sortSetOptions = <Option extends SetOption>(options: readonly Option[]): readonly Option[] =>
  options.toSorted(
    (a, b) => setOptionKindsInHelmOrder.indexOf(a.kind) - setOptionKindsInHelmOrder.indexOf(b.kind),
  )

interface AppliedOptions {
  readonly values: JsonObject
  readonly notes: readonly ImportNote[]
}

/** Returns null if the file is not known. */
type FileTextReader = (fileName: string) => string | null

/**
 * Applies the options in the given order. A value from a file becomes a placeholder with a note, unless
 * `readFileText` knows that file. Assignments that Helm would reject are left out with a note.
 */
export function applySetOptions(
  baseValues: JsonObject,
  options: readonly SetOption[],
  readFileText: FileTextReader = () => null,
): AppliedOptions {
  const notes: ImportNote[] = []
  let values = baseValues
  for (const { kind, text } of options.slice(0, maxOptions)) {
    const { assignments, syntaxError, unreadVariable } = parseSetOption(text, kind, {
      mayHaveVariables: true,
    })
    for (const assignment of assignments) {
      const value = kind === 'file' ? readAssignedFiles(assignment, readFileText, notes) : assignment.value
      const updatedValues = applySetAssignment(values, { ...assignment, value })
      if (updatedValues) values = updatedValues
      else notes.push(createRejectedAssignmentNote(assignment))
    }
    if (unreadVariable !== undefined) notes.push(createUnknownArgumentsNote(unreadVariable))
    if (syntaxError !== null) {
      const shownOption = JSON.stringify(text.slice(0, maxShownOptionLength))
      notes.push(
        createOptionNote(t`Helm cannot read the setting ${shownOption}: ${syntaxError}. It is left out.`),
      )
    }
  }
  if (options.length > maxOptions)
    notes.push(createOptionNote(t`Only the first ${maxOptions} parameters are read.`))
  return { values, notes }
}

/** Creates a note about the value at a path. Without a path, the note is about an option that is left out. */
function createOptionNote(message: string, path: Path = []): ImportNote {
  const isAboutValue = path.length > 0
  return { kind: isAboutValue ? 'changed' : 'not-included', path, message }
}

function createRejectedAssignmentNote({ pathSegments }: SetAssignment): ImportNote {
  const path = pathSegments.map(String)
  const parentPath = path.slice(0, -1)
  return createOptionNote(
    t`Helm rejects this setting, because ${formatPath(parentPath)} is not a map or list.`,
    path,
  )
}

/**
 * Replaces the file name in an assignment of `--set-file`, or each name in its list, with the text of that
 * file. An unknown file becomes a placeholder such as `${ca.pem}`, and adds a note to `notes`.
 */
function readAssignedFiles(
  { pathSegments, value }: SetAssignment,
  readFileText: FileTextReader,
  notes: ImportNote[],
): Json {
  const readFile = (nameValue: Json): Json => {
    const fileName = stringifyValue(nameValue)
    const fileText = readFileText(fileName)
    if (fileText !== null) return fileText
    const shownSource = fileName.slice(0, maxShownSourceLength)
    const message = t`This value comes from ${shownSource}, which is not included here. Replace the placeholder with it.`
    notes.push(createOptionNote(message, pathSegments.map(String)))
    const placeholderName = shownSource.replaceAll(placeholderBreakingPattern, '')
    return `\${${placeholderName}}`
  }
  return Array.isArray(value) ? (value as readonly Json[]).map(readFile) : readFile(value)
}
