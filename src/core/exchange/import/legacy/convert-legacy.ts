import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { Lifetimes } from '../../../chart/catalog/lifetimes.ts'
import { compareMinors } from '../../../text/formats/minor.ts'
import {
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  listOf,
  type Path,
} from '../../../text/json.ts'
import { coalesce } from '../../../text/values/coalesce.ts'
import { equals, get, put, set } from '../../../text/values/tree.ts'
import { isAlive, lifetimesAt } from '../minors.ts'
import { type ImportNote, type LegacyDistro, noteChanged } from '../result.ts'
import legacyDefaults from './defaults.json' with { type: 'json' }
import { flagRows, type FlagRow } from './flag-rows.ts'
import { isOldKey, otherLegacyPaths } from './legacy-format.ts'
import { targetKeyName, turns, type LegacyRow, type TargetKey } from './row.ts'
import { legacyRows } from './rows.ts'
import { asSwitch, withTypes } from './value-types.ts'

interface Flag {
  readonly name: string
  readonly value: string
}

const flagsPath: Path = ['syncer', 'extraArgs']

/** More than any real command line has. */
const maxArguments = 500

/** Converts arguments of the old syncer to settings. */
function convertFlags(args: Json | undefined, draft: Draft): void {
  const flags = readFlags(listOf(args).slice(0, maxArguments), draft)
  for (const flag of flags) {
    const from = [...flagsPath, `--${flag.name}`]
    const row = flagRows.find(
      ({ flag: name, only }) => name === flag.name && (only?.includes(draft.distro) ?? true),
    )
    if (flag.name.startsWith('out-kube-config-secret')) continue
    if (!row) draft.dropped(from, t`This flag is not known.`)
    else if (row.drop !== undefined) draft.dropped(from, row.drop())
    else convertFlag(row, flag, from, draft)
  }
  convertSecret(flags, draft)
}

/** Reads `--a=b`, `--a b` and `--a`, like the old command line. */
function readFlags(args: readonly Json[], draft: Draft): readonly Flag[] {
  const flags: Flag[] = []
  const texts = args.map((arg) => (typeof arg === 'string' ? arg : JSON.stringify(arg)))
  for (let index = 0; index < texts.length; index++) {
    const [, name, , value] = /^--([^=]+)(=(.*))?$/s.exec(texts[index] ?? '') ?? []
    if (name === undefined) draft.dropped([...flagsPath, String(index)], t`This is not a flag.`)
    else if (value !== undefined || texts[index + 1] === undefined || texts[index + 1]?.startsWith('--'))
      flags.push({ name, value: value ?? '' })
    else flags.push({ name, value: texts[++index] ?? '' })
  }
  return flags
}

function convertFlag(row: FlagRow, { value }: Flag, from: Path, draft: Draft): void {
  const read = meaning(row, value, draft)
  if (read === undefined) return draft.dropped(from, t`Its value cannot be converted.`)
  const places = (row.to ?? []).map((candidates) => draft.choose(candidates))
  const paths = places.map((place) => draft.put(place, read, row.kind === 'list'))
  if (row.also !== undefined) draft.put(row.also, true)
  if (row.not !== undefined) draft.put(row.not, false)
  for (const path of paths.slice(0, 1)) draft.converted(from, path)
}

function meaning({ kind, to = [] }: FlagRow, value: string, draft: Draft): Json | undefined {
  const isTrue = value === '' || value === 'true'
  if (kind === 'switch') return isTrue ? true : value === 'false' ? false : undefined
  if (kind === 'on') return isTrue ? true : undefined
  if (kind === 'no') return isTrue ? false : undefined
  if (value === '') return undefined
  if (kind === 'list') return value.split(',')
  if (kind === 'labels') return turns.labels(value)
  if (kind === 'number') return /^\d{1,9}$/.test(value) ? Number(value) : undefined
  // The image was a single string before it was split into parts.
  if (kind === 'image') return draft.has(`${to[0]?.[0]}.repository`) ? turns.image(value) : value
  return value
}

/**
 * The Secret for the kubeconfig. It had the context and server of the main one, which now only the list of additional Secrets (since 0.24)
 * supports.
 */
function convertSecret(flags: readonly Flag[], draft: Draft): void {
  const last = (name: string): string => flags.findLast((flag) => flag.name === name)?.value ?? ''
  const [name, namespace] = [last('out-kube-config-secret'), last('out-kube-config-secret-namespace')]
  if (!name && !namespace) return
  const secret = { ...(name && { name }), ...(namespace && { namespace }) }
  const [context, server] = [last('kube-config-context-name'), last('out-kube-config-server')]
  const further = [{ ...(context && { context }), ...(server && { server }), ...secret }]
  const path = draft.has('exportKubeConfig.additionalSecrets')
    ? draft.put('exportKubeConfig.additionalSecrets', further)
    : draft.put('exportKubeConfig.secret', secret)
  draft.converted([...flagsPath, '--out-kube-config-secret'], path)
}

/** Whether a value had no effect in the old charts: null, an empty string, list or map, or the dashes for "no manifests". */
function isSilent(value: Json): boolean {
  if (value === null) return true
  if (typeof value === 'string') return !/[^-\s]/.test(value)
  return Array.isArray(value) ? value.length === 0 : isObject(value) && Object.keys(value).length === 0
}

/** Converts one key of old values by its row. */
function convertRow(row: LegacyRow, old: JsonObject, draft: Draft): void {
  const from = row.from.split('.')
  const value = get(old, from)
  if (value === undefined || isSilent(value) || equals(value, row.silent)) return
  if (row.when && !equals(get(old, row.when.path.split('.')), row.when.is))
    return draft.dropped(row.when.at?.split('.') ?? from, row.when.otherwise())
  const place = chosen(row, draft)
  const turned = place === null ? null : turn(row, place, value)
  if (turned === undefined) return
  const typed = place === null ? null : draft.typed(targetKeyName(place), turned)
  if (place === null || typed === null)
    return draft.dropped(from, row.drop?.() ?? t`This value cannot be converted.`)
  if (turned === 'false' && typed === true) draft.notes.push(quotedFalse(from))
  draft.converted(from, draft.put(targetKeyName(place), typed, row.append), row.hint?.())
}

const quotedFalse = (path: Path): LegacyNote =>
  noteChanged(t`The old chart read "false" in quotes as true, so this stays on.`, path)

/** Switches that have no row of their own. */
const otherSwitches = ['embeddedEtcd', 'proxy.metricsServer.nodes', 'proxy.metricsServer.pods']

/** Reads the switches first, because the conversion of other keys depends on them. */
function withSwitches(old: JsonObject, draft: Draft): JsonObject {
  const named = legacyRows.flatMap(({ from, when }) => (when ? [from, when.path] : [from]))
  const all = [
    ...named.filter((key) => /\.enabled?$/.test(key)),
    ...otherSwitches.map((key) => `${key}.enabled`),
  ]
  return all.reduce((values, key) => {
    const path = key.split('.')
    const value = get(values, path)
    if (value === 'false') draft.notes.push(quotedFalse(path))
    return value === undefined ? values : set(values, path, asSwitch(value))
  }, old)
}

/** Null if the key is to be dropped, always or because the target has no place for it. */
function chosen(row: LegacyRow, draft: Draft): TargetKey | null {
  const places = row.to ?? []
  if (row.drop !== undefined && !places.some((place) => draft.has(targetKeyName(place)))) return null
  const name = draft.choose(places.map(targetKeyName))
  return places.find((place) => targetKeyName(place) === name) ?? null
}

function turn(row: LegacyRow, place: TargetKey, value: Json): Json | undefined {
  const change = typeof place === 'string' ? row.turn : place[1]
  return change ? change(value) : value
}

/** A note about a converted value, with its new path. */
export type LegacyNote = ImportNote & { readonly to?: Path }

/** Values in the current format, under construction. */
interface Draft {
  /** The distribution's name in the current format. */
  readonly distro: Exclude<LegacyDistro, 'eks'>
  values(): JsonObject
  readonly notes: LegacyNote[]
  /** Whether the target has the setting at a dotted path and accepts it. */
  has(place: string): boolean
  /** The first place that the target has, else the nearest one. */
  choose(places: readonly string[]): string
  /** The value with the types that the target wants at a place; null if it cannot have them. */
  typed(place: string, value: Json): Json
  /** Writes a value; maps are merged and, with `append`, lists are concatenated. */
  put(place: string | Path, value: Json, append?: boolean): Path
  converted(from: Path, to: Path, hint?: string): void
  dropped(from: Path, why: string): void
}

/** Limits the notes to a readable number. The conversion tables alone have about 200 rows. */
const maxNotes = 500

/** An empty draft for a chart minor version. */
function startDraft(distro: Draft['distro'], catalog: Catalog, tree: Lifetimes): Draft {
  const { minor, rejected } = catalog
  let values: JsonObject = {}
  const notes: LegacyNote[] = []
  const pathOf = (place: string): Path => place.replace('{distro}', distro).split('.')
  const node = (place: string): Lifetimes | undefined => lifetimesAt(tree, pathOf(place))
  const has = (place: string): boolean => isAlive(node(place), minor) && !rejected.includes(place)
  return {
    distro,
    values: () => values,
    notes,
    has,
    choose: (places) => {
      const later = places.every((place) => compareMinors(node(place)?.value?.first ?? '0.0', minor) > 0)
      return places.find(has) ?? (later ? places.at(-1) : places[0]) ?? ''
    },
    typed: (place, value) => withTypes(value, pathOf(place), catalog),
    put: (place, value, append = false) => {
      const path = typeof place === 'string' ? pathOf(place) : place
      values = set(values, path, joined(get(values, path), value, append))
      return path
    },
    converted: (from, to, hint) => {
      // Some keys have the same path in both formats.
      if (equals(from, to)) return
      const moved = t`Now ${to.join('.')}.`
      notes.push({ kind: 'converted', path: from, message: hint ? `${moved} ${hint}` : moved, to })
    },
    dropped: (from, why) => {
      if (notes.length >= maxNotes) return
      const isNamed = notes.some((note) => note.kind === 'not-converted' && equals(note.path, from))
      if (!isNamed) notes.push({ kind: 'not-converted', path: from, message: why })
    },
  }
}

function joined(before: Json | undefined, value: Json, append: boolean): Json {
  if (isObject(before) && isObject(value)) return coalesce(before, value)
  if (!append || !Array.isArray(before) || !Array.isArray(value)) return value
  // Two old containers became one, which cannot have the same mount twice.
  const known = new Set((before as JsonArray).filter(isObject).map(identityOf))
  const added = (value as JsonArray).filter((item) => !isObject(item) || !known.has(identityOf(item)))
  return [...(before as JsonArray), ...added]
}

const identityOf = (item: JsonObject): string =>
  JSON.stringify(Object.entries(item).toSorted(([a], [b]) => (a < b ? -1 : 1)))

export interface ConvertedValues {
  readonly values: JsonObject
  readonly notes: readonly LegacyNote[]
}

/**
 * Converts values of charts before 0.20 to the current format, for a chart minor version. Settings that the target no longer has go to
 * their last known path. Settings without any equivalent, and keys of neither format, are reported in notes. Source: config/legacyconfig in
 * loft-sh/vcluster, v0.20 to v0.31, and the values of charts/* at v0.19.10.
 */
export function convertLegacy(
  whole: JsonObject,
  distro: LegacyDistro,
  target: Catalog,
  tree: Lifetimes,
): ConvertedValues {
  const draft = startDraft(distro === 'eks' ? 'k8s' : distro, target, tree)
  const old = withoutDefaults(withSwitches(whole, draft), draft)
  draft.put('controlPlane.distro.{distro}.enabled', true)
  const order = draft.put('controlPlane.statefulSet.scheduling.podManagementPolicy', 'OrderedReady')
  draft.notes.push(noteChanged(orderKept(), order))
  const rows = legacyRows.filter(({ only }) => !only || only.includes(distro))
  convertKeys(old, rows, draft)
  if (draft.distro === 'k8s' && get(old, ['embeddedEtcd', 'enabled']) !== true)
    draft.put('controlPlane.backingStore.etcd.deploy.enabled', true)
  noteRest(old, { known: pathsOf(rows), draft, tree }, [])
  return { values: draft.values(), notes: draft.notes }
}

/** Converts single old settings and adds nothing. Null if something would be lost, or depends on the distribution. */
export function convertSettings(old: JsonObject, target: Catalog, tree: Lifetimes): ConvertedValues | null {
  const draft = startDraft('k8s', target, tree)
  const rows = legacyRows.filter(({ only }) => !only)
  convertKeys(withSwitches(old, draft), rows, draft)
  noteRest(old, { known: pathsOf(rows), draft, tree }, [])
  const { notes } = draft
  const isComplete = notes.length > 0 && notes.every(({ kind }) => kind === 'converted')
  const values = draft.values()
  return isComplete && get(values, ['controlPlane', 'distro']) === undefined ? { values, notes } : null
}

function convertKeys(old: JsonObject, rows: readonly LegacyRow[], draft: Draft): void {
  for (const row of rows) convertRow(row, old, draft)
  convertFlags(get(old, flagsPath), draft)
  convertMetrics(old, draft)
}

const pathsOf = (rows: readonly LegacyRow[]): ReadonlySet<string> =>
  new Set([...rows.map(({ from }) => from), ...otherLegacyPaths])

type Defaults = { readonly [key: string]: Defaults | readonly Json[] }

/**
 * Settings that every old chart shipped with version-specific values, which no current chart can use. Images of Kubernetes are not among
 * them: they pin its version.
 */
const dated: readonly string[] = ['syncer.image', 'command', 'baseArgs', 'volumeMounts']
/** From this many repeated defaults on, the file is a copy of the old chart's values file. */
const copied = 25

/**
 * Removes the defaults of an old chart from a copy of its values file, because nobody chose them. In any other file they are pinned on
 * purpose, except for those that no current chart can use. Values below an enabled switch are always kept. Source: the values of charts/*
 * at v0.10 to v0.19.
 */
function withoutDefaults(whole: JsonObject, draft: Draft): JsonObject {
  const repeated: Path[] = []
  const strip = (values: JsonObject, defaults: Defaults, above: Path, isCopy: boolean): JsonObject => {
    if (values['enabled'] === true && equals(defaults['enabled'], [false])) return values
    const own: Record<string, Json> = {}
    for (const [key, value] of Object.entries(values)) {
      if (above.length > 0 && !hasContent(value)) continue
      const defaultValue = Object.hasOwn(defaults, key) ? defaults[key] : undefined
      const isDated = dated.includes(key) || dated.includes([...above, key].join('.'))
      if (
        (isCopy || isDated) &&
        Array.isArray(defaultValue) &&
        defaultValue.some((one) => equals(one as Json, value))
      ) {
        repeated.push([...above, key])
        continue
      }
      const rest =
        isObject(value) && isMap(defaultValue) ? strip(value, defaultValue, [...above, key], isCopy) : value
      if (rest === value || !isSilent(rest)) put(own, key, rest)
    }
    return own
  }
  const withoutAll = strip(whole, legacyDefaults, [], true)
  const isCopy = repeated.length >= copied
  if (!isCopy) repeated.length = 0
  const own = isCopy ? withoutAll : strip(whole, legacyDefaults, [], false)
  for (const path of repeated) if (path.at(-1) === 'image') draft.dropped(path, imageLeft())
  const message = t`${repeated.length} values only repeat defaults of the old chart and were removed.`
  if (repeated.length > 1) draft.notes.push(noteChanged(message))
  return own
}

const hasContent = (value: Json): boolean =>
  isObject(value) ? Object.values(value).some(hasContent) : !isSilent(value)

const isMap = (given: Defaults[string] | undefined): given is Defaults =>
  given !== undefined && !Array.isArray(given)

const imageLeft = (): string =>
  t`This image is a default of the old chart. The new chart has its own image, with a newer Kubernetes version.`

const orderKept = (): string =>
  t`Added to match the old chart: Kubernetes does not allow this to change on an existing StatefulSet.`

/** The old proxy was off unless one of its two parts was enabled; the new one is fully on unless a part is disabled. */
function convertMetrics(old: JsonObject, draft: Draft): void {
  const server: Path = ['proxy', 'metricsServer']
  const isOn = (part: string): boolean => get(old, [...server, part, 'enabled']) === true
  if (!isOn('nodes') && !isOn('pods')) return
  const at = 'integrations.metricsServer'
  draft.put(`${at}.nodes`, isOn('nodes'))
  draft.put(`${at}.pods`, isOn('pods'))
  draft.converted(server, draft.put(`${at}.enabled`, true).slice(0, -1))
}

interface Rest {
  /** Dotted paths that are already converted, including everything below them. */
  readonly known: ReadonlySet<string>
  readonly draft: Draft
  readonly tree: Lifetimes
}

/** Keys without a row: those of the current format are kept, the others are reported. */
function noteRest(old: JsonObject, rest: Rest, above: Path): void {
  for (const [key, value] of Object.entries(old)) {
    const path = [...above, key]
    if (isSilent(value) || (!key.includes('.') && rest.known.has(path.join('.')))) continue
    if (isOldKey(path) && isObject(value)) noteRest(value, rest, path)
    else if (lifetimesAt(rest.tree, path)) keep(path, value, rest.draft)
    else rest.draft.dropped(path, reason(path))
  }
}

function keep(path: Path, value: Json, draft: Draft): void {
  draft.put(path, value)
  draft.notes.push(noteChanged(t`This already has the current format and is unchanged.`, path))
}

const reason = (path: Path): string =>
  isOldKey(path)
    ? t`The chart of this distribution did not have this setting.`
    : t`Charts before 0.20 did not have this setting either.`
