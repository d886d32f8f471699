import { t } from '../../../i18n/index.ts'
import { findSimilarName } from '../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import type { TextFix } from '../../text/values/syntax/mistakes.ts'
import type { YamlNode } from '../../text/values/syntax/nodes.ts'
import type { TextSpan, OffsetRange } from '../../text/values/positions.ts'
import type { KubernetesProblem } from './kubernetes.ts'
import { type EditorChartData, listDefinedMapKeys, findTypedSetting } from './typed-setting.ts'
import { locateSettingInText, getYamlNodeRange } from './text-place.ts'
import { resolveScalarLikeGo } from '../../text/go/resolve-scalar.ts'

// Builds the text edits that an editor offers for a problem in a values file. Each function returns null if
// it has no fix.

/** A values file that is valid YAML, with what is needed to check and fix it. */
export interface CheckedValuesFile {
  readonly text: string
  readonly root: YamlNode
  readonly values: JsonObject
  readonly chartData: EditorChartData
  readonly toLinesAndColumns: (offsets: OffsetRange) => TextSpan
}

/** For each expected type, the YAML types of the unquoted scalars that satisfy it. */
const yamlTypesByExpectedType: Readonly<Record<string, readonly string[]>> = {
  boolean: ['boolean'],
  integer: ['int'],
  number: ['int', 'float'],
  'int-or-string': ['int'],
}

/**
 * Fixes a violation of the Kubernetes schema: a wrong type, a misspelled field or a misspelled enum value.
 */
export function buildKubernetesQuickFix(
  file: CheckedValuesFile,
  valueNode: YamlNode,
  problem: KubernetesProblem,
): TextFix | null {
  const { kind, path, suggestion } = problem
  if (kind === 'wrong-type') return buildQuotingQuickFix(file, valueNode, problem.expectedValueKind)
  if (suggestion === null) return null
  if (kind === 'unknown-field') return buildRenameFix(file, path, suggestion)
  if (valueNode.kind !== 'scalar') return null
  return { title: t`Use ${suggestion}`, edits: replaceNodeText(file, valueNode, suggestion) }
}

/** Adds or removes the quotes of a scalar if that gives it the expected type. */
export function buildQuotingQuickFix(
  file: CheckedValuesFile,
  valueNode: YamlNode,
  expectedType: string | undefined,
): TextFix | null {
  if (valueNode.kind !== 'scalar' || expectedType === undefined) return null
  const { start, end } = getYamlNodeRange(valueNode)
  const scalarText = file.text.slice(start, end)
  const isQuoted = valueNode.quote !== ''
  if (isQuoted) {
    const unquotedText = scalarText.slice(1, -1)
    const acceptedYamlTypes = yamlTypesByExpectedType[expectedType] ?? []
    if (!acceptedYamlTypes.includes(resolveScalarLikeGo(unquotedText).type)) return null
    return { title: t`Remove the quotes`, edits: replaceNodeText(file, valueNode, unquotedText) }
  }
  if (expectedType !== 'string' || resolveScalarLikeGo(scalarText).type === 'null') return null
  return { title: t`Add quotes`, edits: replaceNodeText(file, valueNode, JSON.stringify(scalarText)) }
}

/** Renames an unknown key to a similar one that the schema has in the same map. */
export function buildKeySpellingQuickFix(file: CheckedValuesFile, path: Path): TextFix | null {
  const parentSetting = findTypedSetting(file.chartData, path.slice(0, -1))
  if (!parentSetting) return null
  const similarKey = findSimilarName(path.at(-1) ?? '', listDefinedMapKeys(parentSetting))
  return similarKey ? buildRenameFix(file, path, similarKey) : null
}

function buildRenameFix(file: CheckedValuesFile, path: Path, newKey: string): TextFix | null {
  const place = locateSettingInText(file.root, path)
  if (!place.isSettingInText || !place.key) return null
  const isNewKeyTaken = place.siblings.some((sibling) => sibling.key === newKey)
  if (isNewKeyTaken) return null
  return { title: t`Rename to ${newKey}`, edits: replaceNodeText(file, place.key, newKey) }
}

function replaceNodeText(file: CheckedValuesFile, node: YamlNode, newText: string): TextFix['edits'] {
  return [{ range: file.toLinesAndColumns(getYamlNodeRange(node)), text: newText }]
}
