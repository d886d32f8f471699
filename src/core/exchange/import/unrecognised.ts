import { t } from '../../../i18n/index.ts'
import { type JsonObject, asList } from '../../text/json.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import { formatPath } from '../../text/values/tree.ts'
import { readNonEmptyText } from './found-release.ts'
import { isVclusterChart } from './releases.ts'
import { findNestedSettingsPath } from './stray-values.ts'
import { createImportFailure, type ImportFailure } from './result.ts'

// Builds the error messages for texts in which the import finds no vCluster values.

const describeSupportedFormats = (): string =>
  t`Supported formats are a values file, a Flux HelmRelease, an Argo CD Application, Terraform, the output of "helm get values" and a Secret vc-config-*.`

const appendSupportedFormats = (message: string): string => `${message} ${describeSupportedFormats()}`

/** Explains why no document contains values, based on the kinds of documents. */
export function explainUnrecognisedText(
  documents: readonly SourceDocument[],
  objects: readonly JsonObject[],
): ImportFailure {
  return createImportFailure(
    'unrecognised',
    describeMissingValues(objects),
    (documents[0]?.linesBefore ?? 0) + 1,
  )
}

function describeMissingValues(objects: readonly JsonObject[]): string {
  const [first] = objects
  const place = objects.map((object) => findNestedSettingsPath(object)).find((path) => path !== null)
  if (place)
    return t`The settings of vCluster are in ${formatPath(place).slice(0, 200)}, where they are not read. Copy that part into a file of its own.`
  if (!first) return appendSupportedFormats(t`The text contains no map of settings.`)
  if (objects.length > 1)
    return appendSupportedFormats(t`None of these ${objects.length} objects contains vCluster values.`)
  if (isChartFile(first)) return explainChartFile(first)
  const kind = first['kind']
  if (typeof kind === 'string' && typeof first['apiVersion'] === 'string')
    return appendSupportedFormats(t`This is a ${kind.slice(0, 60)}, which contains no vCluster values.`)
  const keys = Object.keys(first)
  const keyList = keys
    .slice(0, 3)
    .map((key) => JSON.stringify(key.slice(0, 40)))
    .join(', ')
  const message =
    keys.length > 3
      ? t`No chart version has the settings ${keyList} and more.`
      : t`No chart version has the settings ${keyList}.`
  return appendSupportedFormats(message)
}

/**
 * Explains texts that look as if they had values, but cannot be read as they are. Returns null for other
 * texts.
 */
export function explainUnusableOutput(documents: readonly SourceDocument[]): ImportFailure | null {
  const hasMatch = (pattern: RegExp): boolean => documents.some(({ text }) => pattern.test(text))
  if (hasMatch(/^API Version: +\S/m) && hasMatch(/^Kind: +\S/m))
    return createImportFailure(
      'unrecognised',
      t`"kubectl describe" changes the names of settings. Use the output of "kubectl get --output=yaml".`,
    )
  if (hasMatch(/^NAME\s+NAMESPACE\s+REVISION\s/m))
    return createImportFailure(
      'unrecognised',
      t`"helm list" prints no values. Use the output of "helm get values" to check them.`,
    )
  // In a guide or script, several objects need no separator.
  if (hasMatch(/^[ \t]*(?:```|~~~|cat )/m)) return null
  for (const { text, linesBefore: start } of documents) {
    const [, secondObjectLine] = text
      .split('\n')
      .flatMap((line, index) => (line.startsWith('apiVersion:') ? [start + index + 1] : []))
    if (secondObjectLine !== undefined)
      return createImportFailure(
        'unrecognised',
        t`Another object begins in line ${secondObjectLine} and replaces the fields of the first one. Add a line with "---" before it.`,
        secondObjectLine,
      )
  }
  return null
}

/**
 * Checks whether an object is the Chart.yaml or Chart.lock of a chart, which people mistake for its values.
 */
export function isChartFile(object: JsonObject): boolean {
  if (object['kind'] !== undefined) return false
  const hasChartApiVersion = /^v[12]$/.test(readNonEmptyText(object, ['apiVersion']) ?? '')
  const isChartYaml = hasChartApiVersion && 'name' in object && 'version' in object
  const isChartLock = Array.isArray(object['dependencies']) && 'digest' in object
  return isChartYaml || isChartLock
}

/** Tells the user where the values are instead. Those of a dependency are below its name or alias. */
function explainChartFile(chart: JsonObject): string {
  const vclusterDependency = asList(chart['dependencies']).find((dependency) =>
    isVclusterChart(readNonEmptyText(dependency, ['name']) ?? ''),
  )
  const key =
    vclusterDependency === undefined
      ? null
      : (readNonEmptyText(vclusterDependency, ['alias']) ?? readNonEmptyText(vclusterDependency, ['name']))
  return key === null
    ? t`This file describes a chart. The values are in the values.yaml next to it.`
    : t`This file describes a chart. The values are in the values.yaml next to it, below "${key}".`
}
