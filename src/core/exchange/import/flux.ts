import { t } from '../../../i18n/index.ts'
import { type JsonObject, oneOrMore } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { get, read } from '../../text/values/tree.ts'
import {
  fluxChart,
  fluxRelease,
  referredObject,
  targetOption,
  valuesOrder,
  type ValuesReference,
} from './flux-rules.ts'
import { type FoundRelease, notIncluded, releaseOf, textAt } from './found-release.ts'
import type { SetOption } from './helm-set.ts'
import { jsonFields, type ObjectFields } from './object-fields.ts'
import { findObject, nameReference, readReference, type Referred, referredText } from './references.ts'
import { type ImportNote, noteSkipped } from './result.ts'
import { applySets, plainText, referredOption } from './set-options.ts'
import { noteStrayValues } from './stray-values.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

const chartSpec = ['spec', 'chart', 'spec']

/** A Flux HelmRelease: v2 with its betas. Source: fluxcd.io/flux/components/helm/helmreleases. */
export const fluxReader: ReleaseReader = (placed, all) => {
  const { object } = placed
  const api = textAt(object, ['apiVersion'])?.match(/^helm\.toolkit\.fluxcd\.io\/(\w+)$/)
  if (!api || object['kind'] !== 'HelmRelease') return null
  const fields = jsonFields(object)
  const name = textAt(object, ['metadata', 'name'])
  const release = fluxRelease(fields)
  const source = findObject(all, referredObject(fields, 'spec', 'chartRef'))
  const { values: below, sets, notes, used } = valuesFrom(object, all)
  return buildRelease(placed, {
    layers: { below, own: ['spec', 'values'], sets },
    kind: 'flux',
    title: `Flux HelmRelease${name === null ? '' : ` ${name}`} (${api[1]})`,
    chart: chartOf(fields, source, all),
    release: releaseOf(release.name?.value ?? null, release.namespace?.value ?? null),
    installer: {
      tool: 'flux',
      ...release.installer,
      ...(remediates(object) && { isAutomatic: true }),
      ...(source?.['kind'] === 'OCIRepository' && { tracksDigest: true }),
    },
    used: [...(source ? [source] : []), ...used],
    notes: [
      ...notes,
      ...chartFiles(object),
      ...afterwards(object),
      ...noteStrayValues(object, valuesFields, ['spec', 'values']),
    ],
  })
}

/** The fields about values that Flux reads in each map. */
const valuesFields = [
  [[], []],
  [['spec'], ['values', 'valuesFrom']],
  [['spec', 'chart'], []],
  [chartSpec, ['valuesFile', 'valuesFiles']],
] as const

/** @param source the OCIRepository or HelmChart that the release refers to, if it is in the text */
function chartOf(
  release: ObjectFields,
  source: JsonObject | undefined,
  all: readonly JsonObject[],
): FoundRelease['chart'] {
  const { name, version } = source ? fluxChart(jsonFields(source), 'spec') : fluxChart(release, ...chartSpec)
  const repository = findObject(all, {
    ...referredObject(release, ...chartSpec, 'sourceRef'),
    kind: 'HelmRepository',
  })
  return {
    name: name?.value ?? null,
    version: version?.value ?? null,
    repository: textAt(repository ?? null, ['spec', 'url']),
    why: source
      ? t`the version in ${textAt(source, ['kind']) ?? ''}`
      : t`${'spec.chart.spec.version'} of the HelmRelease`,
  }
}

/** More than in any real file; each is parsed. */
const maxReferences = 100

/** What `valuesFrom` adds below the values of the HelmRelease, and the single values that override them. */
function valuesFrom(
  object: JsonObject,
  all: readonly JsonObject[],
): Referred & { readonly sets: readonly SetOption[] } {
  const namespace = textAt(object, ['metadata', 'namespace'])
  const { before, after } = valuesOrder(jsonFields(object), get(object, ['spec', 'values']))
  const notes: ImportNote[] = []
  const used: JsonObject[] = []
  const optionOf = (item: ValuesReference): SetOption => {
    const found = referredText(all, { ...item, namespace })
    if (!found) return referredOption(item.target ?? '', nameReference(item))
    used.push(found.holder)
    return targetOption(item.target ?? '', found.text, item.isLiteral)
  }
  let values: JsonObject = {}
  for (const item of before.slice(0, maxReferences)) {
    const path = ['spec', 'valuesFrom', String(item.index)]
    const file = item.target === null ? readReference({ ...item, namespace }, path, all) : null
    const next = file
      ? { ...file, values: mergeValues(values, file.values) }
      : applySets(values, [optionOf(item)])
    values = next.values
    notes.push(...next.notes)
    used.push(...(file?.used ?? []))
  }
  return { values, sets: after.slice(0, maxReferences).map(optionOf), notes, used }
}

/** Values files of the chart itself, which replace its defaults. */
function chartFiles(object: JsonObject): readonly ImportNote[] {
  return ['valuesFile', 'valuesFiles'].flatMap((field) =>
    oneOrMore(get(object, [...chartSpec, field]) ?? [])
      .filter((file) => file !== '')
      .map((file) => notIncluded(plainText(file), [...chartSpec, field])),
  )
}

function afterwards(object: JsonObject): readonly ImportNote[] {
  if (get(object, ['spec', 'postRenderers']) === undefined) return []
  const message = t`Changes that Flux makes after rendering are not part of the values.`
  return [noteSkipped(message, ['spec', 'postRenderers'])]
}

/** Whether Flux rolls back or uninstalls after a failed upgrade. A value that is filled in later may turn that on. */
function remediates(object: JsonObject): boolean {
  const setting = (key: string): string => read.scalar(object, ['spec', 'upgrade', 'remediation', key])
  return !['', '0'].includes(setting('retries')) || !['', 'false'].includes(setting('remediateLastFailure'))
}
