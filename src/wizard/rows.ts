import type { Field, FormatName, JsonObject } from '../core/index.ts'
import { t } from '../i18n/index.ts'

/** A column of rows: a text input, or a select if it has options. The first one must be filled in. */
export interface RowColumn {
  /** Name of the input, and its placeholder. */
  readonly title: () => string
  /** The property that it edits, in a list of objects. */
  readonly property?: string
  /** The sign in front of it. Typed into an earlier column, it sends the rest of the text here: `pool=infra`. */
  readonly sign?: '=' | ':'
  /** Besides the empty one, which leaves the property out and is called `none`. */
  readonly options?: readonly string[]
  readonly none?: () => string
  readonly format?: FormatName
  /** Whole numbers are written as numbers. */
  readonly isNumeric?: true
}

/** How a map or list is edited as rows. A map has two columns, key and value; a list of strings has one without a property. */
export interface RowShape {
  readonly type: 'object' | 'array'
  /** Matches the end of the dotted path. */
  readonly path?: RegExp
  /** The type of the values or items in the schema. */
  readonly of?: 'string'
  /** What a row is called: "Add label". */
  readonly item: () => string
  readonly columns: readonly RowColumn[]
  /** Properties that follow from the columns, and the edited item with them. Any other property needs the YAML box. */
  readonly implied?: {
    readonly properties: readonly string[]
    readonly add: (item: JsonObject) => JsonObject
  }
}

const key: RowColumn = { title: () => t`key` }
const value: RowColumn = { title: () => t`value`, sign: '=' }
const name: RowColumn = { title: () => t`name`, property: 'name' }
const labelKey: RowColumn = { ...key, format: 'label-key' }
const labelValue: RowColumn = { ...value, format: 'label-value' }
const namedValue = [name, { ...value, property: 'value' }]

/** The first that matches applies. */
const shapes: readonly RowShape[] = [
  {
    type: 'object',
    path: /\.(nodeSelector|labels|\w+Labels)$/,
    item: () => t`label`,
    columns: [labelKey, labelValue],
  },
  {
    type: 'object',
    path: /\.(annotations|\w+Annotations)$/,
    item: () => t`annotation`,
    columns: [key, value],
  },
  {
    type: 'object',
    path: /\.resources\.(requests|limits)$/,
    item: () => t`resource`,
    columns: [key, { ...value, format: 'quantity', isNumeric: true }],
  },
  { type: 'object', of: 'string', item: () => t`entry`, columns: [key, value] },
  { type: 'array', of: 'string', item: () => t`entry`, columns: [{ title: () => t`value` }] },
  {
    type: 'array',
    path: /\.tolerations$/,
    item: () => t`toleration`,
    columns: [
      { ...labelKey, property: 'key' },
      { ...labelValue, property: 'value' },
      {
        title: () => t`effect`,
        property: 'effect',
        sign: ':',
        options: ['NoSchedule', 'PreferNoSchedule', 'NoExecute'],
        none: () => t`Any effect`,
      },
    ],
    // Kubernetes assumes Equal, which without a value matches only taints that have none.
    implied: {
      properties: ['operator'],
      add: (item) => ('value' in item ? item : { ...item, operator: 'Exists' }),
    },
  },
  { type: 'array', path: /\.(env|extraEnv)$/, item: () => t`variable`, columns: namedValue },
  { type: 'array', path: /\.dnsConfig\.options$/, item: () => t`option`, columns: namedValue },
  {
    type: 'array',
    path: /\.imagePullSecrets$/,
    item: () => t`Secret`,
    columns: [{ ...name, format: 'dns-subdomain' }],
  },
]

/** The rows of a setting; undefined if it is not a map or list, or too deep for rows. */
export const shapeOf = (facts: Pick<Field, 'path' | 'type' | 'of'>): RowShape | undefined =>
  shapes.find(
    ({ type, path, of }) => type === facts.type && (path ? path.test(facts.path.join('.')) : of === facts.of),
  )
