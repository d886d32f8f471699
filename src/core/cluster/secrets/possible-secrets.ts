import { type Config, defaultConfig, emptyStartingPoint, type RunningReleaseState } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { findSettingComments } from '../../text/values/comments.ts'
import { readValues } from '../../text/values/yaml.ts'
import { areKeysFixedBySchema, getItemPlace, getKeyPlace, type KnownPlace, getRootPlace } from './places.ts'
import { isSafeName, isValueSafeInPlace } from './safe-values.ts'

// The wizard keeps the config in the browser's address bar, where no secret may appear. This file separates
// the values that are certainly safe from the text that could be a secret. It judges by the setting that
// holds a value (its "place" in the chart's schema), not by how the value looks.

/** Text in a setting or field that could hold a secret. */
export interface PossibleSecret {
  /**
   * A path in the values. Other text has a path that begins with `comments`, `mutes` (the user's reasons for
   * accepting findings), `unread` (YAML that could not be parsed), `release` or `cluster`.
   */
  readonly path: Path
  readonly text: string
}

export interface SplitConfig {
  /** The config reduced to the values that cannot be secrets. */
  readonly safeConfig: Config
  readonly possibleSecrets: readonly PossibleSecret[]
  /**
   * The dotted paths of the settings that the safe config lacks in whole or in part. The paths end before any
   * key that the user chose, because such a key could be a secret too. An unknown setting is listed as `''`.
   */
  readonly omittedSettings: readonly string[]
}

/** Each `filter…` function returns the safe part of its input, and records the rest here. */
interface FilterState {
  /**
   * What the wizard itself wrote, and what is therefore safe. Each value is recorded as a "signature": a text
   * such as `[["a","b"],"abc"]` for the value `abc` at the path `a.b`. Each path also has a signature without
   * a value.
   */
  readonly wizardSignatures: ReadonlySet<string>
  readonly possibleSecrets: PossibleSecret[]
  readonly omittedSettings: Set<string>
}

/**
 * Describes a value that the filter visits. The examples are for the name of the first environment variable.
 */
interface ValueContext {
  /** For example, `controlPlane.statefulSet.env.0.name`. */
  readonly path: Path
  /**
   * The path within the values without the positions in lists, such as `controlPlane.statefulSet.env.name`.
   * It lets a value that the wizard wrote be recognised at any position of its list.
   */
  readonly pathWithoutIndices: Path
  /** What the chart's schema or Kubernetes says about this path. It is null if neither knows the path. */
  readonly place: KnownPlace | null
  /**
   * The setting to list in `omittedSettings` if the value is unsafe, such as `controlPlane.statefulSet.env`.
   */
  readonly setting: EnclosingSetting
}

interface EnclosingSetting {
  /**
   * The dotted path. It grows as the filter descends, until it reaches a list or a key that the schema lacks.
   */
  readonly name: string
  /** True once the name has stopped growing. */
  readonly isNameFinal: boolean
}

/**
 * Splits a config into the values that cannot be secrets and the text that could be. The setting that holds a
 * value decides: switches, numbers, choices, quantities, object names, hosts, images and labels are safe, and
 * so is text that the wizard wrote. A value that merely looks harmless, such as a number in an environment
 * variable, is not.
 */
export function separatePossibleSecrets(config: Config): SplitConfig {
  // The wizard wrote the starting values if the user chose a preset or one of its options. Otherwise they may
  // be the user's own.
  const startingPoint = config.start
  const isWrittenByWizard = startingPoint.presetId !== null || startingPoint.presetOptions.length > 0
  const wizardText = isWrittenByWizard ? startingPoint.text : ''
  const wizardValues = readValues(wizardText)
  const state: FilterState = {
    wizardSignatures: new Set(listSignatures(wizardValues.ok ? wizardValues.values : {}, [])),
    possibleSecrets: [],
    omittedSettings: new Set(),
  }
  const safeConfig = filterConfig(config, state)
  return {
    safeConfig,
    possibleSecrets: [...state.possibleSecrets, ...listTextsOutsideValues(config, wizardText)],
    omittedSettings: [...state.omittedSettings],
  }
}

function filterConfig(config: Config, state: FilterState): Config {
  const { release, cluster } = config
  return {
    chart: config.chart,
    overrides: filterValues(config.overrides, [], state),
    release: {
      name: filterName(release.name, ['release', 'name'], state) ?? defaultConfig.release.name,
      namespace:
        filterName(release.namespace, ['release', 'namespace'], state) ?? defaultConfig.release.namespace,
      isUpgrade: release.isUpgrade,
    },
    cluster: {
      ...cluster,
      kubeVersion: filterKubeVersion(cluster.kubeVersion, state),
      previous: cluster.previous && filterRunningRelease(cluster.previous, state),
    },
    // The remaining fields may hold any text, so they are emptied.
    host: null,
    text: '',
    invalidText: null,
    // `mutes` maps the rule ID of each accepted finding to the user's reason. Only the IDs are kept.
    mutes: Object.fromEntries(Object.keys(config.mutes).map((ruleId) => [ruleId, ''])),
    confirmedChecks: [],
    // `aside` has the answers that the user has switched away from.
    aside: [],
    start: emptyStartingPoint,
  }
}

/** Lists the user's comments, the reasons for accepted findings, and the YAML that could not be parsed. */
function listTextsOutsideValues(config: Config, wizardText: string): readonly PossibleSecret[] {
  const comments = findSettingComments(config.text, wizardText).map(({ path, text }) => ({
    path: ['comments', ...(path ?? [])],
    text,
  }))
  const acceptanceReasons = Object.entries(config.mutes).map(([ruleId, text]) => ({
    path: ['mutes', ruleId],
    text,
  }))
  // `unread` stands for the YAML that could not be parsed. URLs store this name in their list of missing
  // parts, so it must not change.
  const invalidYaml = { path: ['unread'], text: config.invalidText ?? '' }
  return [...comments, ...acceptanceReasons, invalidYaml].filter(({ text }) => text !== '')
}

/** Filters the release that runs now. Its `installer` is dropped as a whole if any name in it is unsafe. */
function filterRunningRelease(runningRelease: RunningReleaseState, state: FilterState): RunningReleaseState {
  // `file` and `label` describe the file from which the user installs the release. No link ever includes
  // them, so they need not be listed as possible secrets.
  const { file: _file, label: _label, installer, ...otherFields } = runningRelease
  const path = ['cluster', 'previous']
  // `omittedSettings` is only about the overrides, so settings omitted from the running values go into a set
  // that is thrown away.
  const runningValuesState: FilterState = { ...state, omittedSettings: new Set() }
  const values = filterValues(otherFields.values, [...path, 'values'], runningValuesState)
  if (!installer) return { ...otherFields, values }
  const installerNames = [
    installer.name,
    installer.namespace,
    installer.storageNamespace ?? '',
    installer.wrapper ?? '',
    ...(installer.owners ?? []).flatMap(({ name, namespace }) => [name, namespace]),
  ]
  const hasUnsafeName = installerNames.some(
    (name) => filterName(name, [...path, 'installer'], state) === null,
  )
  return hasUnsafeName ? { ...otherFields, values } : { ...otherFields, values, installer }
}

function filterName(name: string, path: Path, state: FilterState): string | null {
  if (name === '' || isSafeName(name)) return name
  state.possibleSecrets.push({ path, text: name })
  return null
}

/** Matches `v1.35.2` in `v1.35.2-eks-abc`. */
const versionNumbersPattern = /^v?\d{1,2}\.\d{1,3}(?:\.\d{1,3})?/

function filterKubeVersion(version: string | null, state: FilterState): string | null {
  if (version === null) return null
  const match = versionNumbersPattern.exec(version)
  if (match) return match[0]
  state.possibleSecrets.push({ path: ['cluster', 'kubeVersion'], text: version })
  return null
}

function filterValues(values: JsonObject, path: Path, state: FilterState): JsonObject {
  const rootContext: ValueContext = {
    path,
    pathWithoutIndices: [],
    place: getRootPlace(),
    setting: { name: '', isNameFinal: false },
  }
  const safeValues = filterJson(values, rootContext, state)
  return isObject(safeValues) ? safeValues : {}
}

/** Returns undefined if no part of the value is safe. */
function filterJson(value: Json, context: ValueContext, state: FilterState): Json | undefined {
  if (Array.isArray(value) && value.length > 0) return filterList(value as JsonArray, context, state)
  if (isObject(value) && Object.keys(value).length > 0) return filterMap(value, context, state)
  if (isSafeLeaf(value, context, state)) return value
  state.possibleSecrets.push({
    path: context.path,
    text: typeof value === 'string' ? value : JSON.stringify(value),
  })
  state.omittedSettings.add(context.setting.name)
  return undefined
}

/** A list is kept whole or not at all, because a partial item would change its meaning. */
function filterList(list: JsonArray, context: ValueContext, state: FilterState): Json | undefined {
  const place = context.place && getItemPlace(context.place)
  const setting = { name: context.setting.name, isNameFinal: true }
  const secretCountBefore = state.possibleSecrets.length
  for (const [index, item] of list.entries()) {
    // The item is only filtered to record its possible secrets.
    filterJson(item, { ...context, path: [...context.path, String(index)], place, setting }, state)
  }
  const hasPossibleSecret = state.possibleSecrets.length > secretCountBefore
  return hasPossibleSecret ? undefined : list
}

function filterMap(map: JsonObject, context: ValueContext, state: FilterState): Json | undefined {
  const safeEntries: [string, Json][] = []
  for (const [key, child] of Object.entries(map)) {
    const safeChild = filterJson(child, buildChildContext(context, key), state)
    if (safeChild !== undefined) safeEntries.push([key, safeChild])
  }
  return safeEntries.length > 0 ? Object.fromEntries(safeEntries) : undefined
}

function buildChildContext(parent: ValueContext, key: string): ValueContext {
  return {
    path: [...parent.path, key],
    pathWithoutIndices: [...parent.pathWithoutIndices, key],
    place: parent.place && getKeyPlace(parent.place, key),
    setting: findEnclosingSetting(parent, key),
  }
}

/** Returns the setting to list in `omittedSettings` if the value of a key in a map is unsafe. */
function findEnclosingSetting(parent: ValueContext, key: string): EnclosingSetting {
  const parentName = parent.setting.name
  if (parent.setting.isNameFinal || parent.place === null) return { name: parentName, isNameFinal: true }

  // The schema has the key `statefulSet` in `controlPlane`, so the name grows to `controlPlane.statefulSet`.
  // A `*` in the schema is no real key: it stands for any key that the user chooses.
  const isKeyInSchema = key !== '*' && parent.place.schemaNode?.children.has(key) === true
  if (isKeyInSchema) return { name: [...parent.pathWithoutIndices, key].join('.'), isNameFinal: false }

  // `controlPlane.typo` is an unknown setting, which is listed with an empty name.
  if (areKeysFixedBySchema(parent.place)) return { name: '', isNameFinal: true }

  // In a map such as `labels`, the user chooses the keys. They could be secrets, so the name ends at
  // `labels`.
  return { name: parentName, isNameFinal: true }
}

function isSafeLeaf(
  value: Json,
  { pathWithoutIndices, place }: ValueContext,
  { wizardSignatures }: FilterState,
): boolean {
  if (typeof value === 'string' || typeof value === 'number') {
    const isSafeBySchema = place !== null && isValueSafeInPlace(place, value)
    return isSafeBySchema || wizardSignatures.has(toSignature(pathWithoutIndices, value))
  }
  // A boolean, null, or an empty list or map is no secret. Only its key could be one, so only the path is
  // checked.
  const isKeyKnown = place !== null && place.isUserKey !== true
  return isKeyKnown || wizardSignatures.has(toSignature(pathWithoutIndices))
}

/** Yields the signature of every path within a value, and of every scalar together with its path. */
function* listSignatures(value: Json, pathWithoutIndices: Path): Generator<string> {
  yield toSignature(pathWithoutIndices)
  if (Array.isArray(value)) {
    for (const item of value as JsonArray) yield* listSignatures(item, pathWithoutIndices)
  } else if (isObject(value)) {
    for (const [key, child] of Object.entries(value)) {
      yield* listSignatures(child, [...pathWithoutIndices, key])
    }
  } else {
    yield toSignature(pathWithoutIndices, value)
  }
}

/** Returns a text that identifies a path, or a value at that path. */
function toSignature(pathWithoutIndices: Path, value?: Json): string {
  return JSON.stringify([pathWithoutIndices, value])
}
