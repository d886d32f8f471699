import {
  isSameJson,
  parsersByFormat,
  getAtPath,
  sortByVariableReferences,
  type Json,
  type JsonObject,
  type Parsed,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { RowShape } from './row-shape.ts'

// Describes how the form edits environment variables as a table, with the columns name, value and source. The
// source is plain text or a Secret.

/** One key of a Kubernetes Secret. */
interface SecretKeyRef {
  readonly secretName: string
  readonly key: string
}

/** Matches a Secret's name and one of its keys, such as `database/password`. */
const secretReferencePattern = /^(?<secretName>[^/]+)\/[\w.-]+$/

const sourceColumnIndex = 2
const isFromSecret = (cells: readonly string[]): boolean => cells[sourceColumnIndex] === 'secret'

/** The table of environment variables. For a variable from a Secret, the value column shows `SECRET/KEY`. */
export const envVariableRowShape: RowShape = {
  type: 'array',
  pathPattern: /\.(env|extraEnv)$/,
  rowNoun: () => t`variable`,
  columns: [
    { title: () => t`name`, property: 'name' },
    {
      title: () => t`value`,
      property: 'value',
      // Shown between the name and the value, as in `NAME=value`.
      separator: '=',
      parse: (text, cells) => (isFromSecret(cells) ? parseSecretReference(text) : { ok: true, value: text }),
      getRowPlaceholder: (cells) => (isFromSecret(cells) ? 'SECRET/KEY' : undefined),
    },
    {
      title: () => t`source`,
      property: 'source',
      options: ['secret'],
      optionLabels: { secret: () => t`From a Secret` },
      emptyOptionLabel: () => t`Plain text`,
    },
  ],
  itemConverter: { read: convertVariableToRow, write: convertRowToVariable },
  sortItems: sortByVariableReferences,
}

/** Builds an environment variable whose value is a key of a Secret. */
export function buildSecretVariable(name: Json, secretName: string, key: string): JsonObject {
  return { name, valueFrom: { secretKeyRef: { name: secretName, key } } }
}

/** Returns the Secret and the key from which a variable gets its value, if it has a `secretKeyRef`. */
export function readSecretKeyRef(variable: Json): SecretKeyRef | undefined {
  const secretName = getAtPath(variable, ['valueFrom', 'secretKeyRef', 'name'])
  const key = getAtPath(variable, ['valueFrom', 'secretKeyRef', 'key'])
  if (typeof secretName !== 'string' || typeof key !== 'string') return undefined
  return { secretName, key }
}

/** Returns the properties that the columns edit, or undefined if the variable must be edited as YAML. */
function convertVariableToRow(variable: JsonObject): JsonObject | undefined {
  const reference = readSecretKeyRef(variable)
  if (!reference) {
    // The property `source` is reserved for the column of that name, so a row cannot show a variable that has
    // it.
    return 'source' in variable ? undefined : variable
  }
  const { name = '' } = variable
  // A row cannot show anything but the name and the reference, such as `optional: true`.
  const hasOtherProperties = !isSameJson(
    variable,
    buildSecretVariable(name, reference.secretName, reference.key),
  )
  if (hasOtherProperties) return undefined
  return { name, value: `${reference.secretName}/${reference.key}`, source: 'secret' }
}

function convertRowToVariable({ source, ...nameAndValue }: JsonObject): JsonObject {
  const isPlainText = source === undefined
  if (isPlainText) return nameAndValue
  const { name = '', value } = nameAndValue
  const [secretName = '', key = ''] = typeof value === 'string' ? value.trim().split('/') : []
  return buildSecretVariable(name, secretName, key)
}

/** Validates a text of the form `SECRET/KEY`, and returns it trimmed. */
function parseSecretReference(text: string): Parsed<string> {
  const reference = text.trim()
  const secretName = secretReferencePattern.exec(reference)?.groups?.['secretName']
  const isValid = secretName !== undefined && parsersByFormat['dns-subdomain'](secretName).ok
  if (isValid) return { ok: true, value: reference }
  return { ok: false, reason: t`Enter SECRET/KEY, such as database/password.` }
}
