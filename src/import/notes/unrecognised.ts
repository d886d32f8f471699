import { t } from '../../i18n/index.ts'
import { type JsonObject, asList } from '../../core/text/json.ts'
import type { SourceDocument } from '../../core/text/values/documents.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import { readNonEmptyText } from '../found-release.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'
import { isComposition } from '../objects/crossplane-patches.ts'
import { findNestedSettingsPath } from '../objects/stray-values.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Builds the error messages for texts in which the import finds no vCluster values.

const maxShownPathLength = 200
const maxShownKindLength = 60
const maxShownKeyLength = 40
const maxShownKeys = 3

/** `kubectl describe` prints these two lines for a custom resource. */
const describedApiVersionPattern = /^API Version: +\S/m
const describedKindPattern = /^Kind: +\S/m
const helmListHeaderPattern = /^NAME\s+NAMESPACE\s+REVISION\s/m
/** Matches the fence of a code block, or a `cat` command. */
const guideOrScriptPattern = /^[ \t]*(?:```|~~~|cat )/m
/** Matches the API version of a Chart.yaml: `v1` or `v2`. */
const chartApiVersionPattern = /^v[12]$/

const describeSupportedFormats = (): string =>
  t`Supported formats are a values file, a Flux HelmRelease, an Argo CD Application, Terraform, the output of "helm get values" and a Secret vc-config-*.`

const appendSupportedFormats = (message: string): string => `${message} ${describeSupportedFormats()}`

/** Explains why no document contains values, based on the kinds of documents. */
export function explainUnrecognisedText(
  documents: readonly SourceDocument[],
  objects: readonly JsonObject[],
): ImportFailure {
  const firstLineNumber = (documents[0]?.linesBefore ?? 0) + 1
  return createImportFailure('unrecognised', describeMissingValues(objects), firstLineNumber)
}

function describeMissingValues(objects: readonly JsonObject[]): string {
  const settingsPath = objects.map((object) => findNestedSettingsPath(object)).find((path) => path !== null)
  if (settingsPath) {
    const shownPath = formatPath(settingsPath).slice(0, maxShownPathLength)
    return t`The settings of vCluster are in ${shownPath}, where they are not read. Copy that part into a file of its own.`
  }
  if (
    objects.some((object) => isComposition(object) && /vcluster/i.test(JSON.stringify(object['spec'] ?? '')))
  )
    return t`No vCluster release was found in this Composition. Resources that a function generates, as from a Go template or KCL, are not checked: use the output of "crossplane render".`
  const [firstObject] = objects
  if (!firstObject) return appendSupportedFormats(t`The text contains no map of settings.`)
  if (objects.length > 1)
    return appendSupportedFormats(t`None of these ${objects.length} objects contains vCluster values.`)
  if (isChartFile(firstObject)) return describeChartFile(firstObject)
  const kind = firstObject['kind']
  const isKubernetesObject = typeof kind === 'string' && typeof firstObject['apiVersion'] === 'string'
  if (isKubernetesObject)
    return appendSupportedFormats(
      t`This is a ${kind.slice(0, maxShownKindLength)}, which contains no vCluster values.`,
    )
  return appendSupportedFormats(describeUnknownKeys(Object.keys(firstObject)))
}

function describeUnknownKeys(keys: readonly string[]): string {
  const keyList = keys
    .slice(0, maxShownKeys)
    .map((unknownKey) => JSON.stringify(unknownKey.slice(0, maxShownKeyLength)))
    .join(', ')
  return keys.length > maxShownKeys
    ? t`No chart version has the settings ${keyList} and more.`
    : t`No chart version has the settings ${keyList}.`
}

/**
 * Explains the output of a wrong command, or objects without `---` between them. Returns null for other
 * texts.
 */
export function explainCommonPasteMistake(documents: readonly SourceDocument[]): ImportFailure | null {
  const hasMatch = (pattern: RegExp): boolean => documents.some(({ text }) => pattern.test(text))
  if (hasMatch(describedApiVersionPattern) && hasMatch(describedKindPattern))
    return createImportFailure(
      'unrecognised',
      t`"kubectl describe" changes the names of settings. Use the output of "kubectl get --output=yaml".`,
    )
  if (hasMatch(helmListHeaderPattern))
    return createImportFailure(
      'unrecognised',
      t`"helm list" prints no values. Use the output of "helm get values" to check them.`,
    )
  // In a guide or script, several objects without `---` between them are no mistake.
  return hasMatch(guideOrScriptPattern) ? null : explainMissingSeparator(documents)
}

function explainMissingSeparator(documents: readonly SourceDocument[]): ImportFailure | null {
  for (const document of documents) {
    const [, secondObjectLine] = listApiVersionLineNumbers(document)
    if (secondObjectLine === undefined) continue
    const message = t`Another object begins in line ${secondObjectLine} and replaces the fields of the first one. Add a line with "---" before it.`
    return createImportFailure('unrecognised', message, secondObjectLine)
  }
  return null
}

/** Returns the lines that start with `apiVersion:`, counted from 1 in the whole text. */
function listApiVersionLineNumbers({ text, linesBefore }: SourceDocument): readonly number[] {
  const lineNumbers: number[] = []
  for (const [index, line] of splitNumberedLines(text).entries()) {
    if (line.startsWith('apiVersion:')) lineNumbers.push(linesBefore + index + 1)
  }
  return lineNumbers
}

/**
 * Checks whether an object is the Chart.yaml or Chart.lock of a chart, which people mistake for its values.
 */
export function isChartFile(object: JsonObject): boolean {
  if (object['kind'] !== undefined) return false
  const hasChartApiVersion = chartApiVersionPattern.test(readNonEmptyText(object, ['apiVersion']) ?? '')
  const isChartYaml = hasChartApiVersion && 'name' in object && 'version' in object
  const isChartLock = Array.isArray(object['dependencies']) && 'digest' in object
  return isChartYaml || isChartLock
}

/** Tells the user where the values are instead. The values of a dependency are below its name or alias. */
function describeChartFile(chart: JsonObject): string {
  const vclusterDependency = asList(chart['dependencies']).find((dependency) =>
    isVclusterChart(readNonEmptyText(dependency, ['name']) ?? ''),
  )
  const valuesKey =
    vclusterDependency === undefined
      ? null
      : (readNonEmptyText(vclusterDependency, ['alias']) ?? readNonEmptyText(vclusterDependency, ['name']))
  return valuesKey === null
    ? t`This file describes a chart. The values are in the values.yaml next to it.`
    : t`This file describes a chart. The values are in the values.yaml next to it, below "${valuesKey}".`
}
