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
import { mountRows } from './mount-rows.ts'
import type { RowColumn, RowShape } from './row-shape.ts'
import { envVariableRows } from './variable-rows.ts'

// Lists the maps and lists that the form edits as a table of rows, such as labels and tolerations, and the
// columns of each. `findRowShape` picks the table for a setting.
//
// A table with a `section` stands for a whole section of the values: `read` converts the section to rows, and
// `write` converts them back. If `read` returns undefined, the section is edited as YAML.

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
const hasOnly = (map: Json | undefined, ...keys: readonly string[]): boolean =>
  map === undefined || (isObject(map) && Object.keys(map).every((key) => keys.includes(key)))

/** Splits rows into the lists `fromHost` and `toHost`. A row without a direction is from the host. */
function groupServicesByDirection(rows: Json): JsonObject {
  const lists = ['fromHost', 'toHost'].map((side) => {
    const items = listObjects(rows).filter(({ direction = 'fromHost' }) => direction === side)
    return [side, items.map((item) => unsetAtPath(item, ['direction']))] as const
  })
  return Object.fromEntries(lists.filter(([, items]) => items.length > 0))
}

/** Shows both lists of replicated Services, to and from the host, in one table. */
const replicatedServiceRows: RowShape = {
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
      return isSameJson(groupServicesByDirection(rows), section) ? rows : undefined
    },
    write: groupServicesByDirection,
  },
}

/**
 * Builds the table for objects that are copied from the host by name. Their sync is on while there is a row.
 */
const buildMappingRows = (kind: string, item: () => string, example: string): RowShape => ({
  type: 'object',
  pathPattern: new RegExp(`^sync\\.fromHost\\.${kind}$`),
  rowNoun: item,
  columns: [
    { ...originalNameColumn, example: `shared/${example}` },
    { ...copyNameColumn, example: `default/${example}` },
  ],
  sectionConverter: {
    read: (section) =>
      hasOnly(section, 'enabled', 'mappings') && hasOnly(section['mappings'], 'byName')
        ? (getAtPath(section, ['mappings', 'byName']) ?? {})
        : undefined,
    write: (byName) => ({ enabled: true, mappings: { byName } }),
  },
})

const customResourceRows: RowShape = {
  type: 'array',
  pathPattern: /^sync\.toHost\.customResources$/,
  rowNoun: () => t`resource`,
  columns: [{ title: () => t`name`, example: 'servicemonitors.monitoring.coreos.com', isRequired: true }],
  sectionConverter: {
    read: (section) =>
      Object.values(section).every((resource) => isSameJson(resource, { enabled: true }))
        ? Object.keys(section)
        : undefined,
    write: (names) =>
      Object.fromEntries(
        (Array.isArray(names) ? names : []).map((name) => [String(name), { enabled: true }]),
      ),
  },
}

/** The first shape that matches a setting is used. */
const rowShapes: readonly RowShape[] = [
  replicatedServiceRows,
  buildMappingRows('secrets', () => t`Secret`, 'registry'),
  buildMappingRows('configMaps', () => t`ConfigMap`, 'ca-bundle'),
  buildMappingRows('gateways', () => t`Gateway`, 'public'),
  customResourceRows,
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
    // Kubernetes assumes Equal, which without a value matches only taints that have none.
    derivedProperties: {
      properties: ['operator'],
      add: (item) => ('value' in item ? item : { ...item, operator: 'Exists' }),
    },
  },
  envVariableRows,
  mountRows,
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
    // The API is served over TCP, which is the default.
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
 * Returns the table for a setting, or undefined if the setting is not a map or list, or is too deep for rows.
 */
export const findRowShape = (
  setting: Pick<ChartSetting, 'path' | 'type' | 'itemType'>,
): RowShape | undefined =>
  rowShapes.find(({ type, pathPattern, itemType, sectionConverter }) => {
    // A section is always a map in the schema, whatever its rows are.
    const schemaType = sectionConverter ? 'object' : type
    if (schemaType !== setting.type) return false
    return pathPattern ? pathPattern.test(setting.path.join('.')) : itemType === setting.itemType
  })
