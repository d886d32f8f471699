import {
  isSameJson,
  type ChartSetting,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  asList,
  unsetAtPath,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { mountRowShape } from './mount-rows.ts'
import type { RowColumn, RowShape } from './row-shape.ts'
import { envVariableRowShape } from './variable-rows.ts'

// The form edits some maps and lists, such as labels and tolerations, with one row of inputs for each entry.
// A row shape says which settings are edited that way, and with which columns. `findRowShape` picks the shape
// for a setting.
//
// A shape with a `sectionConverter` stands for a whole section of the values: `read` converts the section to
// rows, and `write` converts them back. If `read` returns undefined, the section is edited as YAML.

const keyColumn: RowColumn = { title: () => t`key` }
const valueColumn: RowColumn = { title: () => t`value`, separator: '=' }
const nameColumn: RowColumn = { title: () => t`name`, property: 'name' }
const labelKeyColumn: RowColumn = { ...keyColumn, format: 'label-key' }
const labelValueColumn: RowColumn = { ...valueColumn, format: 'label-value' }

const originalNameColumn: RowColumn = { title: () => t`original name`, isRequired: true }
const copyNameColumn: RowColumn = {
  title: () => t`name of the copy`,
  prefixWord: () => t`as`,
  isRequired: true,
}

const listObjects = (list: Json | undefined): readonly JsonObject[] => asList(list).filter(isObject)

/** Checks whether a map has no other keys than the allowed ones. A missing map counts as empty. */
function hasOnlyKeys(map: Json | undefined, allowedKeys: readonly string[]): boolean {
  if (map === undefined) return true
  return isObject(map) && Object.keys(map).every((key) => allowedKeys.includes(key))
}

/**
 * Splits rows into the lists `fromHost` and `toHost`, and leaves out an empty list. A row without a direction
 * is from the host.
 */
function groupServicesByDirection(rows: Json): JsonObject {
  const servicesByDirection: Record<string, Json> = {}
  for (const direction of ['fromHost', 'toHost']) {
    const matchingRows = listObjects(rows).filter(
      ({ direction: rowDirection = 'fromHost' }) => rowDirection === direction,
    )
    if (matchingRows.length > 0)
      servicesByDirection[direction] = matchingRows.map((row) => unsetAtPath(row, ['direction']))
  }
  return servicesByDirection
}

/** Shows both lists of replicated Services, to and from the host, as one list of rows. */
const replicatedServiceShape: RowShape = {
  type: 'array',
  pathPattern: /^networking\.replicateServices$/,
  rowNoun: () => t`Service`,
  columns: [
    {
      title: () => t`direction`,
      property: 'direction',
      options: ['toHost'],
      optionLabels: { toHost: () => t`To the host` },
      emptyOptionLabel: () => t`From the host`,
    },
    { ...originalNameColumn, property: 'from', example: 'shared/db' },
    { ...copyNameColumn, property: 'to', example: 'default/db' },
  ],
  sectionConverter: {
    read: (section) => {
      const toHost = listObjects(section['toHost']).map((item) => ({ direction: 'toHost', ...item }))
      const rows = [...listObjects(section['fromHost']), ...toHost]
      // Rows are used only if writing them back gives the same section.
      const isLossless = isSameJson(groupServicesByDirection(rows), section)
      return isLossless ? rows : undefined
    },
    write: groupServicesByDirection,
  },
}

/**
 * Builds the shape for objects that are copied from the host by name, below `sync.fromHost.<sectionKey>`.
 * Their sync is on while there is a row.
 */
const buildNameMappingShape = (sectionKey: string, rowNoun: () => string, exampleName: string): RowShape => ({
  type: 'object',
  pathPattern: new RegExp(`^sync\\.fromHost\\.${sectionKey}$`),
  rowNoun,
  columns: [
    { ...originalNameColumn, example: `shared/${exampleName}` },
    { ...copyNameColumn, example: `default/${exampleName}` },
  ],
  sectionConverter: {
    read: (section) => {
      const hasOnlyNameMappings =
        hasOnlyKeys(section, ['enabled', 'mappings']) && hasOnlyKeys(section['mappings'], ['byName'])
      if (!hasOnlyNameMappings) return undefined
      return getAtPath(section, ['mappings', 'byName']) ?? {}
    },
    write: (byName) => ({ enabled: true, mappings: { byName } }),
  },
})

/** Shows `{ <name>: { enabled: true } }` as a list of names. */
const customResourceShape: RowShape = {
  type: 'array',
  pathPattern: /^sync\.toHost\.customResources$/,
  rowNoun: () => t`resource`,
  columns: [{ title: () => t`name`, example: 'servicemonitors.monitoring.coreos.com', isRequired: true }],
  sectionConverter: {
    read: (section) => {
      const areAllJustEnabled = Object.values(section).every((resource) =>
        isSameJson(resource, { enabled: true }),
      )
      return areAllJustEnabled ? Object.keys(section) : undefined
    },
    write: (rows) => {
      const names = Array.isArray(rows) ? rows.map(String) : []
      return Object.fromEntries(names.map((name) => [name, { enabled: true }]))
    },
  },
}

/** The first shape that matches a setting is used. */
const rowShapes: readonly RowShape[] = [
  replicatedServiceShape,
  buildNameMappingShape('secrets', () => t`Secret`, 'registry'),
  buildNameMappingShape('configMaps', () => t`ConfigMap`, 'ca-bundle'),
  buildNameMappingShape('gateways', () => t`Gateway`, 'public'),
  customResourceShape,
  {
    type: 'object',
    pathPattern: /\.(nodeSelector|labels|\w+Labels)$/,
    rowNoun: () => t`label`,
    columns: [labelKeyColumn, labelValueColumn],
  },
  {
    type: 'object',
    pathPattern: /\.(annotations|\w+Annotations)$/,
    rowNoun: () => t`annotation`,
    columns: [keyColumn, valueColumn],
  },
  {
    type: 'object',
    pathPattern: /\.(resources\.(requests|limits)|resourceQuota\.quota|limitRange\.(min|max))$/,
    rowNoun: () => t`resource`,
    columns: [keyColumn, { ...valueColumn, format: 'quantity', isNumeric: true }],
  },
  {
    type: 'array',
    pathPattern: /\.apiGroups$/,
    rowNoun: () => t`entry`,
    columns: [
      {
        title: () => t`value`,
        acceptsEmptyString: true,
        getRowPlaceholder: () => t`apps, or "" for the core group`,
      },
    ],
  },
  { type: 'object', itemType: 'string', rowNoun: () => t`entry`, columns: [keyColumn, valueColumn] },
  { type: 'array', itemType: 'string', rowNoun: () => t`entry`, columns: [{ title: () => t`value` }] },
  {
    type: 'array',
    pathPattern: /\.tolerations$/,
    rowNoun: () => t`toleration`,
    columns: [
      { ...labelKeyColumn, property: 'key' },
      { ...labelValueColumn, property: 'value' },
      {
        title: () => t`effect`,
        property: 'effect',
        separator: ':',
        options: ['NoSchedule', 'PreferNoSchedule', 'NoExecute'],
        emptyOptionLabel: () => t`Any effect`,
      },
    ],
    // The operator has no column, because it follows from the value. A toleration without a value gets
    // Exists. Kubernetes would assume Equal, which then matches only taints without a value.
    derivedProperties: {
      properties: ['operator'],
      add: (item) => ('value' in item ? item : { ...item, operator: 'Exists' }),
    },
  },
  envVariableRowShape,
  mountRowShape,
  {
    type: 'array',
    pathPattern: /\.service\.spec\.ports$/,
    rowNoun: () => t`port`,
    columns: [
      nameColumn,
      { title: () => t`port`, property: 'port', format: 'port', isNumeric: true, isRequired: true },
      { title: () => t`target port`, property: 'targetPort', isNumeric: true },
      { title: () => t`node port`, property: 'nodePort', format: 'port', isNumeric: true },
    ],
    // An item with a property that has no column is edited as YAML, unless the property is listed here. `add`
    // adds no protocol, because the API is served over TCP, which is the default.
    derivedProperties: { properties: ['protocol'], add: (item) => item },
  },
  {
    type: 'array',
    pathPattern: /\.dnsConfig\.options$/,
    rowNoun: () => t`option`,
    columns: [nameColumn, { ...valueColumn, property: 'value' }],
  },
  {
    type: 'array',
    pathPattern: /\.imagePullSecrets$/,
    rowNoun: () => t`Secret`,
    columns: [{ ...nameColumn, format: 'dns-subdomain' }],
  },
]

/**
 * Returns the shape for a setting, or undefined if the setting is not a map or list, or is too deep for rows.
 */
export const findRowShape = (
  setting: Pick<ChartSetting, 'path' | 'type' | 'itemType'>,
): RowShape | undefined =>
  rowShapes.find(({ type, pathPattern, itemType, sectionConverter }) => {
    // With a converter, `type` is that of the converted rows. The section itself is always a map.
    const schemaType = sectionConverter ? 'object' : type
    if (schemaType !== setting.type) return false
    return pathPattern ? pathPattern.test(setting.path.join('.')) : itemType === setting.itemType
  })
