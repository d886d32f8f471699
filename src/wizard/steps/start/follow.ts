import {
  apply,
  applyEdit,
  type Catalog,
  type Config,
  diff,
  equals,
  fragmentYaml,
  get,
  isHeading,
  isPrefix,
  type JsonObject,
  minimise,
  moveTodoComments,
  noStart,
  quantityOf,
  type Patch,
  type Path,
  type PathChange,
  readFileHeader,
  toEdit,
  withFileHeader,
  withoutFileHeader,
} from '../../../core/index.ts'
import { valueAt } from '../../form/conditions.ts'
import { isSharedList, mergeChanges } from '../../set-ups/merge.ts'
import { accessMethodIn, changeAccessMethod } from '../access/methods.ts'
import { storeIn } from '../backing-store/stores.ts'
import { presetOptions } from './presets.ts'
import { dataClaims, isClaimSetting, withStore } from '../backing-store/with-store.ts'
import { valuesIn } from './origin.ts'
import { asWrittenToday } from './parts.ts'
import { presetInputOf, type StartChoice, startingValues, writeStartingPoint } from './write.ts'

/** The values of the starting point, with the backing store that is currently selected. */
function baseOf(config: Config): JsonObject {
  const values = valuesIn(config.start.text)
  return config.start.presetId === null
    ? values
    : withStore(values, storeIn(config.overrides), presetInputOf(config))
}

/** Settings that the user added to the starting point or changed. Removed ones are not included. */
const ownValues = (config: Config, base = baseOf(config)): JsonObject =>
  diff(base, config.overrides)
    .filter(({ after }) => after !== undefined)
    .map(toEdit)
    .reduce(applyEdit, {})

/** Whether the values are no longer those that the starting point writes. */
export function isEdited(config: Config, { defaults }: Catalog): boolean {
  const values = startingValues(config.start, config)
  const own = asWrittenToday(config.overrides, presetInputOf(config))
  return !equals(minimise(defaults, values), minimise(defaults, own))
}

/** The size in Gi that the user gave the volume with the data, which any starting point keeps; null if there is none. */
export function ownVolumeSize(config: Config): number | null {
  const path = `${dataClaims[storeIn(config.overrides)]}.size`
  const size = valueAt(config.overrides, path)
  const bytes = size === valueAt(baseOf(config), path) ? null : quantityOf(size)
  return bytes && Math.round(bytes / 2 ** 30)
}

/** The comment lines at the top. */
const headOf = (text: string): string => /^(?:#.*\n)*/.exec(text)?.[0] ?? ''

/** The file after a new choice. If the user edited it, only the generated first lines and the values to ask for change. */
function textAfter({ text, start, invalidText }: Config, next: string): string {
  // What is being typed will be merged as a change of this text.
  if (invalidText !== null) return text
  const header = readFileHeader(text)
  const file = withNewStart(withoutFileHeader(text), start, next)
  return header ? withFileHeader(file, header) : file
}

function withNewStart(text: string, start: Config['start'], next: string): string {
  if (text === start.text) return next
  const head = headOf(start.text)
  if (head !== '' && text.startsWith(head))
    return moveTodoComments(headOf(next) + text.slice(head.length), start.text, next)
  // The file of an old link has an earlier name of its starting point.
  const [first = ''] = text.split('\n', 1)
  const [name = ''] = next.split('\n', 1)
  const isRenamed = isHeading(first) && isHeading(name)
  return moveTodoComments(isRenamed ? name + text.slice(first.length) : text, start.text, next)
}

/** Adapts the values to a new choice, name, chart, platform or store. Values and list items that the user changed or added stay. */
export function follow(config: Config, patch: Patch = {}, choice: StartChoice = config.start): Config {
  const [base, next] = [baseOf(config), apply(config, patch)]
  // Another preset brings its own store.
  const store = choice.presetId === config.start.presetId ? storeIn(config.overrides) : undefined
  const decided = { own: ownValues(config, base), ...(store && { store }) }
  const { text, values } = writeStartingPoint(choice, next, decided)
  const start = { ...config.start, presetId: choice.presetId, presetOptions: choice.presetOptions, text }
  // After a store was switched in All settings, its settings are not in the base, but may still be ours.
  const present =
    store && store !== storeIn(valuesIn(config.start.text))
      ? startingValues(config.start, config, decided)
      : base
  const ours = diff(base, present)
    .filter(({ path, before, after }) => before === undefined && equals(get(config.overrides, path), after))
    .map(toEdit)
    .reduce(applyEdit, base)
  const from = store ? asWrittenToday(ours, presetInputOf(config)) : base
  return apply(next, {
    overrides: mergeChanges(config.overrides, from, values),
    text: textAfter(config, text),
    start,
  })
}

/** What tells the starting points apart. One that writes nothing here wants the chart default. */
const defining = [
  'controlPlane.statefulSet.highAvailability.replicas',
  'controlPlane.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.statefulSet.persistence.dataVolume',
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.backingStore',
  'controlPlane.standalone',
  'experimental.docker',
  'privateNodes',
].map((dotted) => dotted.split('.'))

/** Whether a starting point with these values decides a setting. Further settings of its own store or nodes are the user's matter. */
function decides(values: JsonObject, path: Path): boolean {
  if (get(values, path) !== undefined) return true
  const section = defining.find((one) => isPrefix(one, path))
  if (!section) return false
  // A store is two levels down: `etcd.deploy`.
  const depth = section.length + (section.at(-1) === 'backingStore' ? 2 : 0)
  return get(values, path.slice(0, depth)) === undefined
}

/** The config with the store and the access method of these values. */
function preparedFor(config: Config, values: JsonObject): Config {
  const overrides = withStore(config.overrides, storeIn(values), presetInputOf(config))
  const [own, wanted] = [overrides, values].map(accessMethodIn)
  const edits = wanted && own !== wanted ? changeAccessMethod({ effective: overrides }, '') : []
  return apply(config, { overrides, edits })
}

/** The same without the user's changes to what these values decide. Shared lists are left to `mergeChanges`. */
function yieldingTo(config: Config, values: JsonObject): Config {
  const prepared = preparedFor(config, values)
  const edits = diff(prepared.overrides, baseOf(prepared))
    .filter(({ path }) => !isClaimSetting(path) && !isSharedList(path) && decides(values, path))
    .map(toEdit)
  return apply(prepared, { edits })
}

/** Starts from another preset, which wins over the user's settings. The options, the set-ups and the size and class of the volume stay. */
export function withPreset(config: Config, presetId: string): Config {
  const { isGiven: _, ...start } = config.start
  const values = startingValues({ presetId, presetOptions: [] }, config)
  const next = follow(yieldingTo({ ...config, start }, values), {}, { ...start, presetId })
  return apply(next, {
    overrides: mergeChanges(next.overrides, {}, values, ({ path }) => isSharedList(path)),
  })
}

/**
 * Replaces the preset that a first visit starts with, and keeps every setting of the user. Nothing changes if the user has chosen that
 * preset, typed in the file, or changed what tells presets apart.
 */
export function withDefaultPreset(config: Config, presetId: string): Config {
  const { start, overrides, text } = config
  if (!start.isGiven || start.presetId === presetId || text !== start.text) return config
  const store = storeIn(startingValues(start, config))
  const isChanged = diff(baseOf(config), overrides).some(
    ({ path }) => decides({}, path) && !isClaimSetting(path),
  )
  if (isChanged || store !== storeIn(overrides)) return config
  const choice = { presetId, presetOptions: start.presetOptions }
  return follow(preparedFor(config, startingValues(choice, config)), {}, choice)
}

/** Starts from the values of a team, which then belong to the user: no later choice changes them. */
export function withTeamValues(
  config: Config,
  { title, values }: { readonly title: string; readonly values: JsonObject },
): Config {
  const text = textAfter(config, `# ${title.replaceAll(/\s+/g, ' ')}\n${fragmentYaml(values)}\n`)
  const from = yieldingTo(config, values)
  const own = diff({}, ownValues(from))
    .filter(({ path }) => isSharedList(path) || !decides(values, path))
    .map(toEdit)
    .reduce(applyEdit, {})
  return apply(from, { overrides: mergeChanges(own, {}, values, () => true), text, start: noStart })
}

/** Selects or clears an option, which wins over the user's settings. */
export function withPresetOption(config: Config, option: string, isTicked: boolean): Config {
  const optionIds = presetOptions
    .map(({ id }) => id)
    .filter((id) => (id === option ? isTicked : config.start.presetOptions.includes(id)))
  const next = follow(config, {}, { presetId: config.start.presetId, presetOptions: optionIds })
  const wins = ({ after }: PathChange): boolean => isTicked && after !== undefined
  return apply(next, {
    overrides: mergeChanges(next.overrides, baseOf(config), valuesIn(next.start.text), wins),
  })
}
