import { t } from '../../../i18n/index.ts'
import { type JsonObject, listOf } from '../../text/json.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import { formatPath } from '../../text/values/tree.ts'
import { textAt } from './found-release.ts'
import { isVclusterChart } from './releases.ts'
import { placeOfSettings } from './stray-values.ts'
import { fail, type ImportFailure } from './result.ts'

const wanted = (): string =>
  t`Supported formats are a values file, a Flux HelmRelease, an Argo CD Application, Terraform, the output of "helm get values" and a Secret vc-config-*.`

const withWanted = (message: string): string => `${message} ${wanted()}`

/** Explains why no document contains values, based on the kinds of documents. */
export function unrecognised(
  documents: readonly SourceDocument[],
  objects: readonly JsonObject[],
): ImportFailure {
  return fail('unrecognised', whyNoValues(objects), (documents[0]?.line ?? 0) + 1)
}

function whyNoValues(objects: readonly JsonObject[]): string {
  const [first] = objects
  const place = objects.map((object) => placeOfSettings(object)).find((one) => one !== null)
  if (place)
    return t`The settings of vCluster are in ${formatPath(place).slice(0, 200)}, where they are not read. Copy that part into a file of its own.`
  if (!first) return withWanted(t`The text contains no map of settings.`)
  if (objects.length > 1)
    return withWanted(t`None of these ${objects.length} objects contains vCluster values.`)
  if (isChartFile(first)) return notOfChart(first)
  const kind = first['kind']
  if (typeof kind === 'string' && typeof first['apiVersion'] === 'string')
    return withWanted(t`This is a ${kind.slice(0, 60)}, which contains no vCluster values.`)
  const keys = Object.keys(first)
  const shown = keys
    .slice(0, 3)
    .map((key) => JSON.stringify(key.slice(0, 40)))
    .join(', ')
  const message =
    keys.length > 3
      ? t`No chart version has the settings ${shown} and more.`
      : t`No chart version has the settings ${shown}.`
  return withWanted(message)
}

/** Texts that look as if they had values, but cannot be read as they are; null for others. */
export function explainOutput(documents: readonly SourceDocument[]): ImportFailure | null {
  const has = (pattern: RegExp): boolean => documents.some(({ text }) => pattern.test(text))
  if (has(/^API Version: +\S/m) && has(/^Kind: +\S/m))
    return fail(
      'unrecognised',
      t`"kubectl describe" changes the names of settings. Use the output of "kubectl get --output=yaml".`,
    )
  if (has(/^NAME\s+NAMESPACE\s+REVISION\s/m))
    return fail(
      'unrecognised',
      t`"helm list" prints no values. Use the output of "helm get values" to check them.`,
    )
  for (const { text, line: start } of has(/^[ \t]*(?:```|~~~|cat )/m) ? [] : documents) {
    const [, second] = text
      .split('\n')
      .flatMap((one, index) => (one.startsWith('apiVersion:') ? [start + index + 1] : []))
    if (second !== undefined)
      return fail(
        'unrecognised',
        t`Another object begins in line ${second} and replaces the fields of the first one. Add a line with "---" before it.`,
        second,
      )
  }
  return null
}

/** Whether an object is the Chart.yaml or Chart.lock of a chart, which people mistake for its values. */
export const isChartFile = (object: JsonObject): boolean =>
  object['kind'] === undefined &&
  ((/^v[12]$/.test(textAt(object, ['apiVersion']) ?? '') && 'name' in object && 'version' in object) ||
    (Array.isArray(object['dependencies']) && 'digest' in object))

/** Where the values are instead: those of a dependency are below its name or alias. */
function notOfChart(chart: JsonObject): string {
  const ours = listOf(chart['dependencies']).find((one) => isVclusterChart(textAt(one, ['name']) ?? ''))
  const key = ours === undefined ? null : (textAt(ours, ['alias']) ?? textAt(ours, ['name']))
  return key === null
    ? t`This file describes a chart. The values are in the values.yaml next to it.`
    : t`This file describes a chart. The values are in the values.yaml next to it, below "${key}".`
}
