import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { indexTextPositions, type TextSpan } from '../../text/values/positions.ts'
import { dumpYamlFragment } from '../../text/values/write-yaml.ts'
import { type CursorContext, findCursorContext } from './cursor-context.ts'
import { formatTypeAndDefault } from './format-setting.ts'
import {
  type EditorChartData,
  isSettingRejectedByChart,
  listDefinedMapKeys,
  findTypedChildSetting,
  type TypedSetting,
  getSettingValueType,
  type SettingValueType,
  listCommonMapKeys,
  getSettingDefault,
  listCommonFieldValues,
  listKubernetesEnumValues,
  findTypedSetting,
} from './typed-setting.ts'

// Suggests the keys, values and list items that can stand at the cursor in a values file.

/** A possible key, value or list item at the cursor. */
export interface Completion {
  readonly kind: 'key' | 'value' | 'item'
  readonly label: string
  /** The text that replaces `range`. Further lines include their full indentation. */
  readonly insert: string
  readonly range: TextSpan
  /** The type and the default, as in `boolean · default false`. */
  readonly detail: string
  /** The translated help text, or '' if there is none. */
  readonly documentation: string
  readonly deprecated?: true
  /** The setting needs a licence of vCluster Platform. */
  readonly needsPlatform?: true
  /** The editor should show suggestions again at the end of the inserted text. */
  readonly shouldSuggestAgain: boolean
}

interface CompletionRequest {
  readonly text: string
  readonly chartData: EditorChartData
  readonly cursor: CursorContext
  readonly range: TextSpan
  /** Each completion starts a new list item, so it begins with a dash. */
  readonly startsListItem: boolean
}

interface SuggestedKey {
  readonly key: string
  readonly setting: TypedSetting
}

const indentWidth = 2

/**
 * Lists the possible keys, values and items at an offset of a values text, in schema order. It does not
 * filter them by the typed prefix, and it also works for incomplete texts.
 */
export function listCompletions(
  text: string,
  offset: number,
  chartData: EditorChartData,
): readonly Completion[] {
  const cursor = findCursorContext(text, offset)
  if (!cursor) return []
  const setting = findTypedSetting(chartData, cursor.path)
  if (!setting) return []
  const range = indexTextPositions(text).toSpan(cursor.start, cursor.end)
  const request = { text, chartData, cursor, range, startsListItem: false }
  if (cursor.kind === 'key') return completeKeys(request, setting)
  if (cursor.kind === 'value') return completeValues(request, setting)
  return completeUndecidedLine(request, setting)
}

/**
 * Completes the first line below a key such as `sync:`. That line may become a key, a scalar or a list item.
 */
function completeUndecidedLine(request: CompletionRequest, setting: TypedSetting): readonly Completion[] {
  if (getSettingValueType(setting) !== 'array')
    return [...completeKeys(request, setting), ...completeValues(request, setting)]
  const firstItem = findTypedChildSetting(request.chartData, setting, '0')
  if (!firstItem) return []
  const itemRequest = { ...request, startsListItem: true }
  return [...completeKeys(itemRequest, firstItem), ...completeValues(itemRequest, firstItem)]
}

/** Suggests the keys that a map does not have yet, the required ones first. */
function completeKeys(request: CompletionRequest, mapSetting: TypedSetting): readonly Completion[] {
  const suggestedKeys = listMissingKeys(request, mapSetting)
  const requiredKeys = suggestedKeys.filter(({ setting }) => setting.isRequired)
  const optionalKeys = suggestedKeys.filter(({ setting }) => !setting.isRequired)
  return [...requiredKeys, ...optionalKeys].map((suggestedKey) => buildKeyCompletion(request, suggestedKey))
}

function listMissingKeys(
  { chartData, cursor, startsListItem }: CompletionRequest,
  mapSetting: TypedSetting,
): readonly SuggestedKey[] {
  const schemaKeys = listDefinedMapKeys(mapSetting)
  const possibleKeys = schemaKeys.length > 0 ? schemaKeys : listCommonMapKeys(chartData, mapSetting)
  const existingKeys = startsListItem ? [] : cursor.siblingKeys
  const missingKeys: SuggestedKey[] = []
  for (const key of possibleKeys) {
    if (existingKeys.includes(key)) continue
    const setting = findTypedChildSetting(chartData, mapSetting, key)
    if (setting && !isSettingRejectedByChart(chartData, setting)) missingKeys.push({ key, setting })
  }
  return missingKeys
}

function buildKeyCompletion(request: CompletionRequest, { key, setting }: SuggestedKey): Completion {
  const { chartData, cursor, range } = request
  const itemPrefix = getItemPrefix(request)
  let completion: Completion = {
    kind: request.startsListItem ? 'item' : 'key',
    label: `${itemPrefix}${key}`,
    insert: `${itemPrefix}${dumpYamlFragment(key)}${formatKeySuffix(request, getSettingValueType(setting))}`,
    range,
    detail: formatTypeAndDefault(chartData, setting),
    documentation: chartData.findHelpText(setting.path) ?? '',
    // If the key has no colon or value yet, the user will want to choose its value next.
    shouldSuggestAgain: cursor.followedBy === 'nothing',
  }
  if (setting.chartSchemaNode.isDeprecated) completion = { ...completion, deprecated: true }
  if (setting.chartSchemaNode.needsLicence) completion = { ...completion, needsPlatform: true }
  return completion
}

/**
 * Returns the text to insert after a key: the colon and the start of a map or list, unless the text already
 * has them.
 */
function formatKeySuffix(request: CompletionRequest, type: SettingValueType): string {
  const { cursor } = request
  if (cursor.followedBy === 'colon') return ''
  if (cursor.followedBy === 'indented-lines') return ':'
  if (type !== 'object' && type !== 'array') return ': '
  if (cursor.isFlow) return type === 'object' ? ': {}' : ': []'
  const keyColumn = cursor.column + getItemPrefix(request).length
  const childIndent = ' '.repeat(keyColumn + indentWidth)
  return type === 'object' ? `:\n${childIndent}` : `:\n${childIndent}- `
}

function getItemPrefix({ startsListItem }: CompletionRequest): string {
  return startsListItem ? '- ' : ''
}

function completeValues(request: CompletionRequest, setting: TypedSetting): readonly Completion[] {
  const defaultValue = getSettingDefault(request.chartData, setting)
  const itemPrefix = getItemPrefix(request)
  const leadingSpace = needsLeadingSpace(request) ? ' ' : ''
  return listSuggestedValues(request.chartData, setting).map((value): Completion => ({
    kind: request.startsListItem ? 'item' : 'value',
    label: `${itemPrefix}${typeof value === 'string' ? value : JSON.stringify(value)}`,
    insert: `${leadingSpace}${itemPrefix}${dumpYamlFragment(value)}`,
    range: request.range,
    detail: value === defaultValue ? t`default` : '',
    documentation: '',
    shouldSuggestAgain: false,
  }))
}

/**
 * A value needs a space directly after `key:`, or the colon would become part of the value. It also gets one
 * after the comma in `[a,`.
 */
function needsLeadingSpace({ text, cursor }: CompletionRequest): boolean {
  const previousCharacter = text[cursor.start - 1]
  return cursor.kind === 'value' && (previousCharacter === ':' || previousCharacter === ',')
}

/** Lists good scalar values for a setting, the most likely first. */
function listSuggestedValues(chartData: EditorChartData, setting: TypedSetting): readonly Json[] {
  const type = getSettingValueType(setting)
  if (type === 'array' || type === 'object') return []
  const values = new Set<Json>([
    ...listSwitchValues(type),
    ...listKubernetesEnumValues(setting),
    ...listCommonFieldValues(setting),
  ])
  const defaultValue = getSettingDefault(chartData, setting)
  const hasScalarDefault = defaultValue !== undefined && typeof defaultValue !== 'object'
  if (hasScalarDefault) values.add(defaultValue)
  values.delete('')
  return [...values]
}

/** Lists the values of a switch: a setting that takes a boolean, and in some cases also `auto`. */
function listSwitchValues(type: SettingValueType): readonly Json[] {
  if (type === 'boolean') return [true, false]
  return type === 'string|boolean' ? ['auto', true, false] : []
}
