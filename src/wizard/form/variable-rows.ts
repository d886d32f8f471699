import {
  isSameJson,
  formatValidators,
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

/** Builds an environment variable whose value is a key of a Secret. */
export const buildSecretVariable = (name: Json, secret: string, key: string): JsonObject => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
})

/** Returns the Secret and the key from which a variable gets its value, if it has a `secretKeyRef`. */
export function readSecretKeyRef(
  variable: Json,
): { readonly secret: string; readonly key: string } | undefined {
  const [secret, key] = ['name', 'key'].map((part) =>
    getAtPath(variable, ['valueFrom', 'secretKeyRef', part]),
  )
  return typeof secret === 'string' && typeof key === 'string' ? { secret, key } : undefined
}

const sourceColumnIndex = 2
const isFromSecret = (cells: readonly string[]): boolean => cells[sourceColumnIndex] === 'secret'

function parseSecretKey(text: string): Parsed<string> {
  // Matches `SECRET/KEY`.
  const [, secret = ''] = /^([^/]+)\/[\w.-]+$/.exec(text.trim()) ?? []
  return formatValidators['dns-subdomain'](secret).ok
    ? { ok: true, value: text.trim() }
    : { ok: false, reason: t`Enter SECRET/KEY, such as database/password.` }
}

/** The table of environment variables. For a variable from a Secret, the value column shows `SECRET/KEY`. */
export const envVariableRows: RowShape = {
  type: 'array',
  pathPattern: /\.(env|extraEnv)$/,
  rowNoun: () => t`variable`,
  columns: [
    { title: () => t`name`, property: 'name' },
    {
      title: () => t`value`,
      property: 'value',
      separator: '=',
      parse: (text, cells) => (isFromSecret(cells) ? parseSecretKey(text) : { ok: true, value: text }),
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
  // Converts between a variable and its row. If `read` returns undefined, the list is edited as YAML.
  itemConverter: {
    read: (item) => {
      const { name = '' } = item
      const secretKeyRef = readSecretKeyRef(item)
      if (!secretKeyRef) return 'source' in item ? undefined : item
      return isSameJson(item, buildSecretVariable(name, secretKeyRef.secret, secretKeyRef.key))
        ? { name, value: `${secretKeyRef.secret}/${secretKeyRef.key}`, source: 'secret' }
        : undefined
    },
    write: ({ source, ...plainVariable }) => {
      const { name = '', value } = plainVariable
      const [secret = '', key = ''] = typeof value === 'string' ? value.trim().split('/') : []
      return source === undefined ? plainVariable : buildSecretVariable(name, secret, key)
    },
  },
  sortItems: sortByVariableReferences,
}
