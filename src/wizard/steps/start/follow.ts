import {
  apiFiles,
  apply,
  applyEdit,
  type Catalog,
  type Cluster,
  type Config,
  confirm,
  diff,
  equals,
  fragmentYaml,
  get,
  isHeading,
  isObject,
  isPrefix,
  type Json,
  type JsonObject,
  mergeAll,
  minimise,
  moveTodoComments,
  noStart,
  type Patch,
  type Path,
  type Previous,
  readValues,
  renameRelease,
  toEdit,
  usualInstaller,
} from '../../../core/index.ts'
import { accessMethodIn, changeAccessMethod } from '../access/methods.ts'
import { type ConfigChange, keepingItems } from '../../keep-items.ts'
import { followProxy, keepingProxy } from './proxy.ts'
import { storeIn } from '../backing-store/stores.ts'
import { allPresets, presetOptions } from './presets.ts'
import { isClaimSetting, withStore } from '../backing-store/with-store.ts'
import { presetInputOf, type StartChoice, startingValues, writeStartingPoint } from './write.ts'

const valuesIn = (text: string): JsonObject => {
  const read = readValues(text)
  return read.ok ? read.values : {}
}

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

/** Whether any of these values differs from the starting point. */
export function isOwn({ start, overrides }: Config, paths: readonly Path[]): boolean {
  const presetValues = valuesIn(start.text)
  return paths.some((path) => !equals(get(presetValues, path), get(overrides, path)))
}

/** Whether the values are no longer those that the starting point writes. */
export function isEdited(config: Config, { defaults }: Catalog): boolean {
  const values = startingValues(config.start, config)
  return !equals(minimise(defaults, values), minimise(defaults, config.overrides))
}

/** The comment lines at the top. */
const headOf = (text: string): string => /^(?:#.*\n)*/.exec(text)?.[0] ?? ''

/** The file after a new choice. If the user edited it, only the generated first lines and the values to ask for change. */
function textAfter({ text, start, invalidText }: Config, next: string): string {
  // What is being typed will be merged as a change of this text.
  if (invalidText !== null) return text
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

/** Whether a path can be set without replacing a value of the user by a map. */
const hasRoom = ({ overrides }: Config, path: Path): boolean =>
  path.every((_, depth) => {
    const above = get(overrides, path.slice(0, depth))
    return above === undefined || isObject(above)
  })

/** Adapts the values to a new choice, name, chart, platform or store. Values that the user changed stay. */
export function follow(config: Config, patch: Patch, choice: StartChoice = config.start): Patch {
  const base = baseOf(config)
  // Another preset brings its own store.
  const store = choice.presetId === config.start.presetId ? storeIn(config.overrides) : undefined
  const decided = { own: ownValues(config, base), ...(store && { store }) }
  const { text, values } = writeStartingPoint(choice, apply(config, patch), decided)
  const edits = diff(base, values)
    .filter(({ path, before }) => equals(get(config.overrides, path), before) && hasRoom(config, path))
    .map(toEdit)
  const start = { ...config.start, presetId: choice.presetId, presetOptions: choice.presetOptions, text }
  return { ...patch, edits, text: textAfter(config, text), start }
}

/** What tells the starting points apart. One that writes nothing here wants the chart default. */
const defining = [
  'controlPlane.statefulSet.highAvailability.replicas',
  'controlPlane.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.statefulSet.persistence.dataVolume',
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

/** The config with the store and the access method of these values, and without the user's changes to anything else that they decide. */
function yieldingTo(config: Config, values: JsonObject, isDecided = decides): Config {
  const moved = { ...config, overrides: withStore(config.overrides, storeIn(values), presetInputOf(config)) }
  const edits = diff(moved.overrides, baseOf(moved))
    .filter(({ path }) => !isClaimSetting(path) && isDecided(values, path))
    .map(toEdit)
  const [own, wanted] = [moved.overrides, values].map(accessMethodIn)
  const access = wanted && own !== wanted ? changeAccessMethod({ effective: moved.overrides }, '') : []
  return apply(moved, { edits: [...access, ...edits] })
}

const startWith = (config: Config, choice: StartChoice): Patch => {
  const { overrides, text, start } = apply(config, follow(config, {}, choice))
  return { overrides, text, start }
}

const isApiFile = (item: Json): boolean =>
  Object.values(apiFiles).some(({ name }) => name === get(item, ['name']))
const isSetUpFlag = (item: Json): boolean => typeof item === 'string' && /^--(?:audit|oidc)-/.test(item)

/** Keeps the audit log and the sign-in, whose flags, volumes and mounts share their lists with some presets. */
const keepingApiSetUps = (change: ConfigChange): ConfigChange =>
  ['addVolumes', 'addVolumeMounts'].reduce(
    (inner, key) => keepingItems(['controlPlane', 'statefulSet', 'persistence', key], isApiFile, inner),
    keepingItems(['controlPlane', 'distro', 'k8s', 'apiServer', 'extraArgs'], isSetUpFlag, change),
  )

/** Starts from another preset, which wins over the user's settings. The options, the set-ups and the size and class of the volume stay. */
export function withPreset(config: Config, presetId: string): Patch {
  const choice = { presetId, presetOptions: config.start.presetOptions }
  const { isGiven: _, ...start } = config.start
  const values = startingValues({ presetId, presetOptions: [] }, config)
  const started = (from: Config): Config => apply(from, startWith(yieldingTo(from, values), choice))
  const next = keepingProxy({ ...config, start }, keepingApiSetUps(started))
  return { overrides: next.overrides, text: next.text, start: next.start }
}

/**
 * Replaces the preset that a first visit starts with, and keeps every setting of the user. Nothing changes if the user has chosen that
 * preset, typed in the file, or changed what tells presets apart.
 */
export function withDefaultPreset(config: Config, presetId: string): Patch {
  const { start, overrides, text } = config
  if (!start.isGiven || start.presetId === presetId || text !== start.text) return {}
  const store = storeIn(startingValues(start, config))
  const isChanged = diff(baseOf(config), overrides).some(
    ({ path }) => decides({}, path) && !isClaimSetting(path),
  )
  if (isChanged || store !== storeIn(overrides)) return {}
  const choice = { presetId, presetOptions: start.presetOptions }
  return startWith(
    yieldingTo(config, startingValues(choice, config), () => false),
    choice,
  )
}

/** Starts from the values of a team, which then belong to the user: no later choice changes them. */
export function withTeamValues(
  config: Config,
  { title, values }: { readonly title: string; readonly values: JsonObject },
): Patch {
  const text = textAfter(config, `# ${title.replaceAll(/\s+/g, ' ')}\n${fragmentYaml(values)}\n`)
  const from = yieldingTo(config, values)
  const own = diff({}, ownValues(from))
    .filter(({ path }) => !decides(values, path))
    .map(toEdit)
    .reduce(applyEdit, {})
  return { overrides: mergeAll([values, own]), text, start: noStart }
}

/** Selects or clears an option, which wins over the user's settings. */
export function withPresetOption(config: Config, option: string, isTicked: boolean): Patch {
  const optionIds = presetOptions
    .map(({ id }) => id)
    .filter((id) => (id === option ? isTicked : config.start.presetOptions.includes(id)))
  const patch = follow(config, {}, { presetId: config.start.presetId, presetOptions: optionIds })
  const added = isTicked ? diff(baseOf(config), valuesIn(patch.start?.text ?? '')) : []
  return {
    ...patch,
    edits: [...(patch.edits ?? []), ...added.filter(({ after }) => after !== undefined).map(toEdit)],
  }
}

/** Describes the host cluster. Its storage class and its zones change the values unless the user chose them. */
export const withHostCluster = (config: Config, cluster: Partial<Cluster>, host = config.host): Patch =>
  follow(config, { cluster, ...(host !== config.host && { host }) })

/** Replaces the release name in all label selectors for its pods. */
function reselect(value: Json, name: string, next: string): Json {
  if (Array.isArray(value)) return value.map((item: Json) => reselect(item, name, next))
  if (!isObject(value)) return value
  const { app, release } = value
  const isOurs = release === name && (app === 'vcluster' || app === 'vcluster-etcd')
  return isOurs
    ? { ...value, release: next }
    : Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, reselect(inner, name, next)]))
}

/** Corrects the name of a release that exists: its values stay as they are. It confirms nothing, because the namespace may be a guess. */
function correctName(config: Config, previous: Previous, name: string): Patch {
  const release = { ...config.release, ...renameRelease(config.release, name) }
  const { installer } = previous
  const isUsual = installer && installer.name === config.release.name
  const cluster = isUsual && {
    cluster: { previous: { ...previous, installer: usualInstaller(installer.tool, release) } },
  }
  return { release, ...cluster }
}

/** Changes the release name, also in selectors and NO_PROXY, and the namespace unless the user chose it. */
export function withReleaseName(config: Config, name: string): Patch {
  const { previous } = config.cluster
  if (previous) return correctName(config, previous, name)
  const patch = follow(config, confirm(config, ['name'], { release: renameRelease(config.release, name) }))
  const renamed = (values: JsonObject): JsonObject =>
    reselect(values, config.release.name, name) as JsonObject
  const aside = config.aside.map((one) => ({
    ...one,
    plain: renamed(one.plain),
    wanted: renamed(one.wanted),
  }))
  const { edits: _, ...rest } = patch
  return { ...rest, overrides: renamed(followProxy(config, apply(config, patch)).overrides), aside }
}

/** Another namespace, which the entries of NO_PROXY follow. */
export function withReleaseNamespace(config: Config, namespace: string): Patch {
  const patch = { release: { namespace } }
  const { overrides } = followProxy(config, apply(config, patch))
  return overrides === config.overrides ? patch : { ...patch, overrides }
}

/** How many settings differ from a choice with the config's store, and how many settings it has. Another store counts for less than one. */
function distance(config: Config, choice: StartChoice): { readonly differ: number; readonly of: number } {
  const store = storeIn(config.overrides)
  const values = startingValues(choice, config, { store })
  const isOwnStore = storeIn(startingValues(choice, config)) === store
  return {
    differ: diff(values, config.overrides).length + (isOwnStore ? 0 : 0.5),
    of: diff({}, values).length,
  }
}

/**
 * Finds the starting point of values that came without one, such as those of a link: the nearest, if at least half of its settings match.
 * This also restores its comments.
 */
export function recogniseStart(config: Config): Config {
  const presetChoices = allPresets.map(({ id }): StartChoice => ({ presetId: id, presetOptions: [] }))
  const nearest = (choices: readonly StartChoice[]): StartChoice => {
    const all = choices.map((choice) => ({ choice, differ: distance(config, choice).differ }))
    return all.toSorted((a, b) => a.differ - b.differ)[0]?.choice ?? config.start
  }
  const choice = presetOptions.reduce<StartChoice>(
    (best, { id }) => nearest([best, { ...best, presetOptions: [...best.presetOptions, id] }]),
    nearest(presetChoices),
  )
  const { differ, of } = distance(config, choice)
  if (differ * 2 > of) return config
  const { text } = writeStartingPoint(choice, config, { store: storeIn(config.overrides) })
  return { ...config, text: config.text === '' ? text : config.text, start: { ...choice, text } }
}
