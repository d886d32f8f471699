import { t } from '../../../i18n/index.ts'
import { asMap, isObject, type Json, type JsonObject, oneOrMore } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { get } from '../../text/values/tree.ts'
import { type FoundRelease, notIncluded, notReset, textAt, type ValueSource } from './found-release.ts'
import type { SetKind, SetOption } from './helm-set.ts'
import { nameReference, readReferences, referencesIn, referredText } from './references.ts'
import { type ImportNote, noteOpen } from './result.ts'
import { inHelmOrder, plainText, referredOption, setOption } from './set-options.ts'
import { readTemplated } from './templates.ts'
import type { ValueLayers } from './value-layers.ts'

/**
 * Fields with values in maps that install a chart; later ones override earlier ones. Sources: helmfile.readthedocs.io (releases), the
 * kustomize reference (helmCharts), fleet.rancher.io (fleet.yaml), crossplane-contrib/provider-helm (Release), projectsveltos.io
 * (helmCharts), Ansible's kubernetes.core.helm, skaffold.dev (releases), docs.k0sproject.io (extensions), Cluster API's HelmChartProxy,
 * Rancher's App and pulumi.com (Release).
 */
const maps = [
  'valuesContent',
  'valuesInline',
  'values',
  'release_values',
  'valuesObject',
  'valuesTemplate',
  'overrides',
] as const

/** Fields that name files with values; Helmfile's are encrypted. */
const files = [
  'valuesFile',
  'valuesFiles',
  'additionalValuesFiles',
  'valueFiles',
  'values_files',
  'valueYamlFiles',
  'secrets',
] as const

/** Fields with single values, as lists of names with values, or as maps. */
const sets: Readonly<Record<string, SetKind>> = {
  set: 'auto',
  setTemplate: 'auto',
  setString: 'string',
  setStringTemplate: 'string',
  setValues: 'auto',
  setValueTemplates: 'auto',
  setFiles: 'file',
}

/** Names of fields that may contain values, also in tools that are not known here. */
const mayHaveValues = /values?$|^values|secret|override|inherit|^set(?=[A-Z_])/i

/** What the fields of a release say about its values. */
export interface ValuesFields extends Pick<FoundRelease, 'notes' | 'used'> {
  readonly layers: ValueLayers
  readonly isAny: boolean
  /** The items of the values, if they are a list as in Helmfile, and its only one. */
  readonly listed: readonly ValueSource[] | null
}

/** Reads all values of a release, and names the fields that cannot be read. */
export function readFields(
  entry: JsonObject,
  namespace: string | null,
  all: readonly JsonObject[],
): ValuesFields {
  const raw = maps.filter((key) => entry[key] !== undefined && entry[key] !== null)
  const last = raw.at(-1)
  const layers = raw.slice(0, -1).map((key) => layerIn(entry, key))
  const top: Layer = last === undefined ? { own: { computed: {} }, notes: [] } : layerIn(entry, last)
  const referred = readReferences(oneOrMore(entry['valuesFrom']), ['valuesFrom'], namespace, all)
  const options = setsIn(entry, namespace, all)
  const named = files.flatMap((key) =>
    oneOrMore(entry[key]).map((file) => notIncluded(plainText(file), [key])),
  )
  const rest = unreadFields(entry)
  const notes = [
    ...layers.flatMap((layer) => layer.notes),
    ...top.notes,
    ...referred.notes,
    ...named,
    ...rest,
  ]
  return {
    layers: {
      below: layers.reduce(
        (below, layer) => mergeValues(below, valuesInFields(entry, layer.own)),
        referred.values,
      ),
      own: top.own,
      above: templateValues(entry),
      sets: inHelmOrder(options),
    },
    notes,
    used: referred.used,
    listed: layers.length === 0 ? (top.listed ?? null) : null,
    isAny: last !== undefined || options.length > 0 || notes.length > 0,
  }
}

type Layer = Pick<ValueLayers, 'own'> &
  Pick<FoundRelease, 'notes'> & { readonly listed?: readonly ValueSource[] }

/** A text that contains values instead of a file name. */
const isYaml = (text: string): boolean => /\n|^[\w.-]+:(?:\s|$)/.test(text)

/**
 * The place of the values in one field. In Helmfile this is a list in which later items win, mixed with file names: a single map has a
 * place, several are merged.
 */
function layerIn(entry: JsonObject, key: string): Layer {
  const raw = entry[key]
  const isFilledIn = typeof raw === 'string' && !raw.includes('\n') && isPlaceholder(raw)
  if (isFilledIn) return { own: { computed: {} }, notes: [notIncluded(raw, [key])] }
  if (!Array.isArray(raw)) return { own: [key], notes: [] }
  const items = [...(raw as readonly Json[]).entries()]
  const kept = items.filter(([, item]) => isObject(item) || (typeof item === 'string' && isYaml(item)))
  const listed = items.map(([index, item]): ValueSource =>
    typeof item === 'string' && !isYaml(item)
      ? { file: item, note: notIncluded(item, [key, String(index)]) }
      : { values: valuesIn(item) },
  )
  const notes = listed.flatMap((one) => ('note' in one ? [one.note] : []))
  const [first, second] = kept
  if (first && !second) return { own: [key, String(first[0])], notes, listed }
  const computed = kept.reduce<JsonObject>((merged, [, item]) => mergeValues(merged, valuesIn(item)), {})
  return { own: { computed }, notes, listed }
}

function valuesIn(value: Json | undefined): JsonObject {
  if (isObject(value)) return value
  const read = typeof value === 'string' ? readTemplated(value) : null
  return read?.ok ? read.values : {}
}

/** The values at the place that `readFields` found. */
export const valuesInFields = (entry: JsonObject, own: ValueLayers['own']): JsonObject =>
  'computed' in own ? own.computed : valuesIn(get(entry, own))

function setsIn(
  entry: JsonObject,
  namespace: string | null,
  all: readonly JsonObject[],
): readonly SetOption[] {
  const single = Object.entries(sets).flatMap(([field, kind]) => {
    const raw = entry[field]
    if (isObject(raw)) return Object.entries(raw).map(([name, value]) => setOption(name, value, kind))
    return oneOrMore(raw).flatMap((item) => optionIn(item, kind, namespace, all))
  })
  const kinds: Readonly<Record<string, SetKind>> = { string: 'string', json: 'json', file: 'file' }
  const whole = oneOrMore(entry['set_values']).map((item) => ({
    kind: kinds[textAt(item, ['value_type']) ?? ''] ?? ('auto' as const),
    text: textAt(item, ['value']) ?? '',
  }))
  return [...single, ...whole]
}

function optionIn(
  item: Json,
  kind: SetKind,
  namespace: string | null,
  all: readonly JsonObject[],
): readonly SetOption[] {
  const name = textAt(item, ['name'])
  if (name === null) return typeof item === 'string' ? [{ kind, text: item }] : []
  const file = textAt(item, ['file'])
  if (file !== null) return [referredOption(name, file)]
  const source = get(item, ['valueFrom'])
  const [reference] = source === undefined ? [] : referencesIn(source, namespace, 'value')
  if (reference) {
    const found = referredText(all, reference)
    return [found ? setOption(name, found.text, kind) : referredOption(name, nameReference(reference))]
  }
  const several = get(item, ['values'])
  const value = Array.isArray(several) ? `{${several.map(String).join(',')}}` : get(item, ['value'])
  return value === undefined ? [] : [setOption(name, value, kind)]
}

/** Fleet fills in a template for each of these keys, which replaces the one in `values`. */
function templateValues(entry: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(asMap(entry['templateValues'])).map(([key, text]) => {
      const read = valuesIn(text)
      return [key, Object.keys(read).length > 0 ? read : text]
    }),
  )
}

const known: ReadonlySet<string> = new Set([
  ...maps,
  ...files,
  ...Object.keys(sets),
  'valuesFrom',
  'templateValues',
  'set_values',
  // How Kustomize merges a file with the values next to it.
  'valuesMerge',
])

/** Fields that may change the values in a way that is not known here. */
function unreadFields(entry: JsonObject): readonly ImportNote[] {
  return Object.entries(entry).flatMap(([key, value]) => {
    if (known.has(key) || !mayHaveValues.test(key) || value === false || value === null || value === '')
      return []
    if (value === true) return /reuse/i.test(key) ? [notReset([key])] : []
    const message = t`This field is not read. It may change the values.`
    return [noteOpen(message, [key])]
  })
}
