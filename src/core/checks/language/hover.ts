import { t } from '../../../i18n/index.ts'
import { describeSettingOfLaterPatch } from '../../chart/catalog/later-patch.ts'
import { kubernetesSchemaVersion } from '../../chart/facts/kubernetes-types.ts'
import type { Path } from '../../text/json.ts'
import { findLineIndex, indexTextPositions, type TextSpan } from '../../text/values/positions.ts'
import { parseTolerantly } from '../../text/values/syntax/tolerant-reader.ts'
import type { TolerantLine, TolerantNode, TolerantTree } from '../../text/values/syntax/tolerant-tree.ts'
import { formatPath } from '../../text/values/tree.ts'
import { type CursorContext, findCursorContext, getTolerantNodePath } from './cursor-context.ts'
import { unquoteFlowKey } from './flow-cursor.ts'
import { formatSettingLifetime, formatShortDefault, formatSettingTypeName } from './format-setting.ts'
import {
  findTypedSetting,
  isSettingRejectedByChart,
  type EditorChartData,
  listKubernetesEnumValues,
  type TypedSetting,
} from './typed-setting.ts'
import { formatChartVersion } from '../../text/formats/minor.ts'

// Builds the text that an editor shows when the pointer rests on a setting in a values file.

/** Information about a setting in a values text. */
export interface Hover {
  readonly path: Path
  readonly range: TextSpan
  /** Plain text, the most important line first. */
  readonly lines: readonly string[]
}

/** The path of a setting, and the offsets of the word to highlight for it. */
type HoveredWord = Pick<CursorContext, 'path' | 'start' | 'end'>

/** Describes the setting whose key or one-line value is at an offset. Returns null if there is none. */
export function findHover(text: string, offset: number, chartData: EditorChartData): Hover | null {
  const word = findHoveredWord(text, offset)
  if (!word) return null
  const { path } = word
  const setting = findTypedSetting(chartData, path)
  const lines = setting ? describeSetting(chartData, setting) : describeUnknownSetting(chartData, path)
  if (lines.length === 0) return null
  const range = indexTextPositions(text).toSpan(word.start, word.end)
  return { path, range, lines: [formatPath(path), ...lines] }
}

function findHoveredWord(text: string, offset: number): HoveredWord | null {
  // `cursor` describes the word at the offset. It is null where no word can be typed, such as in a comment.
  const cursor = findCursorContext(text, offset)
  // A "flow value" is YAML in brackets, such as `{a: [1, 2]}`.
  if (cursor?.isFlow) return findWordInFlowValue(text, cursor)

  const node = findNodeAtOffset(parseTolerantly(text), offset)
  if (!node) return null
  // An offset inside a flow value gets this far only if it is not on a word. In `labels: {a: b}`, the node is
  // then `labels`, which is not what the user points at.
  const isInsideFlowValue = node.valueKind === 'flow' && offset > node.valueStart
  if (isInsideFlowValue) return null
  return { path: getTolerantNodePath(node), start: node.start, end: node.end }
}

function findWordInFlowValue(text: string, { kind, path, start, end }: CursorContext): HoveredWord | null {
  const isWordEmpty = start === end
  if (isWordEmpty) return null
  if (kind !== 'key') return { path, start, end }
  // On a key, the cursor has the path of the map around the key. On `a` in `labels: {a: b}`, that is
  // `labels`.
  const key = unquoteFlowKey(text.slice(start, end))
  return { path: [...path, key], start, end }
}

/** Finds the innermost key or list item that is at an offset, or whose value is. */
function findNodeAtOffset(tree: TolerantTree, offset: number): TolerantNode | null {
  const line = tree.lines[findLineIndex(tree.lineStarts, offset)]
  // Only this kind of line has keys or dashes.
  if (line?.kind !== 'entries') return null
  const node = line.nodes.findLast((candidate) => isOnKeyOrValue(candidate, line, offset))
  if (!node) return null
  const isBareDash = node.isItem && node.valueKind === 'none'
  return isBareDash ? null : node
}

function isOnKeyOrValue(node: TolerantNode, line: TolerantLine, offset: number): boolean {
  const isOnKey = offset >= node.start && offset <= node.end
  const valueEndOnLine = Math.min(node.valueEnd, line.end)
  const isOnValue = node.valueKind !== 'none' && offset >= node.valueStart && offset <= valueEndOnLine
  return isOnKey || isOnValue
}

function describeSetting(chartData: EditorChartData, setting: TypedSetting): readonly string[] {
  const helpText = chartData.findHelpText(setting.path)
  const lines = [...describeAllowedValues(chartData, setting), ...describeAvailability(chartData, setting)]
  return helpText === undefined ? lines : [helpText, ...lines]
}

function describeAllowedValues(chartData: EditorChartData, setting: TypedSetting): readonly string[] {
  const type = formatSettingTypeName(chartData, setting)
  const lines = [setting.isRequired ? t`Type: ${type}, required` : t`Type: ${type}`]
  const values = new Set(listKubernetesEnumValues(setting))
  values.delete('')
  if (values.size > 0) lines.push(t`Values: ${[...values].join(', ')}`)
  const defaultText = formatShortDefault(chartData, setting)
  if (defaultText !== null) lines.push(t`Default: ${defaultText}`)
  return lines
}

/** Says which versions have the setting, and what may keep the user from using it. */
function describeAvailability(chartData: EditorChartData, setting: TypedSetting): readonly string[] {
  const lines: string[] = []
  // A lifetime says in which chart versions a setting exists. A field that Kubernetes defines has no
  // lifetime.
  const lifetime = isFieldDefinedByKubernetes(setting) ? null : chartData.findLifetime(setting.path)
  if (lifetime) lines.push(formatSettingLifetime(lifetime))
  if (setting.nearestStructName)
    lines.push(`Kubernetes ${kubernetesSchemaVersion}: ${setting.nearestStructName}`)
  if (setting.chartSchemaNode.needsLicence) lines.push(t`Needs a licence (Pro).`)
  if (setting.chartSchemaNode.isDeprecated) lines.push(t`Deprecated.`)
  if (isSettingRejectedByChart(chartData, setting)) {
    lines.push(
      t`The schema still contains it, but chart ${formatChartVersion(chartData.catalog.minor)} rejects it.`,
    )
  }
  return lines
}

/** Returns true for `tolerations[0].key`, but false for `tolerations`, which is a setting of the chart. */
function isFieldDefinedByKubernetes({ kubernetesType, typeTreeNode }: TypedSetting): boolean {
  // Both examples have a Kubernetes type. But the type tree, our list of the chart's settings with a
  // Kubernetes type, ends at `tolerations`.
  const isListedInTypeTree = typeTreeNode !== undefined
  return kubernetesType !== null && !isListedInTypeTree
}

/** A setting that this chart version lacks is described only if another version has it. */
function describeUnknownSetting(chartData: EditorChartData, path: Path): readonly string[] {
  const lifetime = chartData.findLifetime(path)
  if (!lifetime) return []
  const laterPatchMessage = describeSettingOfLaterPatch(chartData.catalog, path)
  if (laterPatchMessage !== null) return [laterPatchMessage]
  return [
    t`Chart ${formatChartVersion(chartData.catalog.minor)} does not have this setting.`,
    formatSettingLifetime(lifetime),
  ]
}
