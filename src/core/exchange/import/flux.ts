import { t } from '../../../i18n/index.ts'
import { type JsonObject, toListOfOneOrMany } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import {
  readFluxChart,
  readFluxRelease,
  readFluxObjectReference,
  buildTargetPathOption,
  orderFluxValuesReferences,
  type ValuesReference,
} from './flux-rules.ts'
import {
  type FoundRelease,
  buildValuesElsewhereNote,
  toNameAndNamespace,
  readNonEmptyText,
} from './found-release.ts'
import type { SetOption } from './helm-set.ts'
import { createJsonFields, type ObjectFields } from './object-fields.ts'
import {
  findObject,
  describeReference,
  readReferencedValues,
  type ReferencedValues,
  findReferencedText,
} from './references.ts'
import { type ImportNote, createNotIncludedNote } from './result.ts'
import { applySetOptions, stringifyValue, buildSetFileOption } from './set-options.ts'
import { noteStrayValues } from './stray-values.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

const chartSpecPath = ['spec', 'chart', 'spec']

/**
 * Reads the Helm release of a Flux HelmRelease (API version v2 and its betas). Source:
 * fluxcd.io/flux/components/helm/helmreleases.
 */
export const fluxReader: ReleaseReader = (placedObject, allObjects) => {
  const { object } = placedObject
  const apiVersionMatch = readNonEmptyText(object, ['apiVersion'])?.match(
    /^helm\.toolkit\.fluxcd\.io\/(\w+)$/,
  )
  if (!apiVersionMatch || object['kind'] !== 'HelmRelease') return null
  const fields = createJsonFields(object)
  const name = readNonEmptyText(object, ['metadata', 'name'])
  const release = readFluxRelease(fields)
  const source = findObject(allObjects, readFluxObjectReference(fields, 'spec', 'chartRef'))
  const { values: referencedValues, sets, notes, usedObjects } = resolveValuesReferences(object, allObjects)
  return buildRelease(placedObject, {
    // From lowest to highest precedence: `valuesFrom`, the inline values, and single values.
    layers: {
      baseValues: referencedValues,
      mainValuesSource: { path: ['spec', 'values'] },
      setOptions: sets,
    },
    kind: 'flux',
    title: `Flux HelmRelease${name === null ? '' : ` ${name}`} (${apiVersionMatch[1]})`,
    chart: describeChart(fields, source, allObjects),
    release: toNameAndNamespace(release.name?.value ?? null, release.namespace?.value ?? null),
    installer: {
      tool: 'flux',
      ...release.installerObject,
      ...(hasRemediation(object) && { isAutomatic: true }),
      ...(source?.['kind'] === 'OCIRepository' && { tracksDigest: true }),
    },
    valuesSourceObjects: [...(source ? [source] : []), ...usedObjects],
    notes: [
      ...notes,
      ...noteChartValuesFiles(object),
      ...notePostRenderers(object),
      ...noteStrayValues(object, valuesFields, ['spec', 'values']),
    ],
  })
}

/**
 * Lists, for each map of a HelmRelease, the values-related fields that Flux reads there. Such a field in
 * another map is misplaced.
 */
const valuesFields = [
  [[], []],
  [['spec'], ['values', 'valuesFrom']],
  [['spec', 'chart'], []],
  [chartSpecPath, ['valuesFile', 'valuesFiles']],
] as const

/** @param source the OCIRepository or HelmChart that the release refers to, if it is in the text */
function describeChart(
  release: ObjectFields,
  source: JsonObject | undefined,
  allObjects: readonly JsonObject[],
): FoundRelease['chart'] {
  const { name, version } = source
    ? readFluxChart(createJsonFields(source), 'spec')
    : readFluxChart(release, ...chartSpecPath)
  const repository = findObject(allObjects, {
    ...readFluxObjectReference(release, ...chartSpecPath, 'sourceRef'),
    kind: 'HelmRepository',
  })
  return {
    name: name?.value ?? null,
    version: version?.value ?? null,
    repository: readNonEmptyText(repository ?? null, ['spec', 'url']),
    versionSource: source
      ? t`the version in ${readNonEmptyText(source, ['kind']) ?? ''}`
      : t`${'spec.chart.spec.version'} of the HelmRelease`,
  }
}

/** Limits the work, because each reference is parsed. No real file has this many. */
const maxReferences = 100

/**
 * Resolves `valuesFrom` into the values that `spec.values` overrides, and the single values (`sets`) that
 * override `spec.values`.
 */
function resolveValuesReferences(
  object: JsonObject,
  allObjects: readonly JsonObject[],
): ReferencedValues & { readonly sets: readonly SetOption[] } {
  const namespace = readNonEmptyText(object, ['metadata', 'namespace'])
  // Flux applies these references before and after `spec.values`.
  const { before, after } = orderFluxValuesReferences(
    createJsonFields(object),
    getAtPath(object, ['spec', 'values']),
  )
  const notes: ImportNote[] = []
  const usedObjects: JsonObject[] = []
  const toSetOption = (item: ValuesReference): SetOption => {
    const referenced = findReferencedText(allObjects, { ...item, namespace })
    // A value that is not in the text is treated like `--set-file` with a missing file, which produces a
    // note.
    if (!referenced) return buildSetFileOption(item.target ?? '', describeReference(item))
    usedObjects.push(referenced.sourceObject)
    return buildTargetPathOption(item.target ?? '', referenced.text, item.isLiteral)
  }
  let values: JsonObject = {}
  for (const item of before.slice(0, maxReferences)) {
    const path = ['spec', 'valuesFrom', String(item.index)]
    const file = item.target === null ? readReferencedValues({ ...item, namespace }, path, allObjects) : null
    const merged = file
      ? { ...file, values: mergeValues(values, file.values) }
      : applySetOptions(values, [toSetOption(item)])
    values = merged.values
    notes.push(...merged.notes)
    usedObjects.push(...(file?.usedObjects ?? []))
  }
  return { values, sets: after.slice(0, maxReferences).map(toSetOption), notes, usedObjects }
}

/** Returns notes about values files inside the chart, which replace its defaults and which we cannot read. */
function noteChartValuesFiles(object: JsonObject): readonly ImportNote[] {
  return ['valuesFile', 'valuesFiles'].flatMap((field) =>
    toListOfOneOrMany(getAtPath(object, [...chartSpecPath, field]) ?? [])
      .filter((file) => file !== '')
      .map((file) => buildValuesElsewhereNote(stringifyValue(file), [...chartSpecPath, field])),
  )
}

function notePostRenderers(object: JsonObject): readonly ImportNote[] {
  if (getAtPath(object, ['spec', 'postRenderers']) === undefined) return []
  const message = t`Changes that Flux makes after rendering are not part of the values.`
  return [createNotIncludedNote(message, ['spec', 'postRenderers'])]
}

/**
 * Checks whether Flux rolls back or uninstalls after a failed upgrade. A value that is filled in later may
 * turn that on.
 */
function hasRemediation(object: JsonObject): boolean {
  const readSetting = (key: string): string =>
    read.scalarAsString(object, ['spec', 'upgrade', 'remediation', key])
  return (
    !['', '0'].includes(readSetting('retries')) ||
    !['', 'false'].includes(readSetting('remediateLastFailure'))
  )
}
