import { t } from '../i18n/index.ts'
import type { Lifetime, KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import type { Json, JsonObject, Path } from '../core/text/json.ts'
import { doesNameSuggestSecret } from '../core/cluster/secrets/names.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import { walkSettingKeys } from '../core/text/values/walk-setting-keys.ts'
import { secretMask, maskSecrets } from './mask-secrets.ts'

// Finds the setting of vcluster.yaml that an error message names, and looks up its value and the chart
// versions that have it.

/** A setting behind a fault. */
export interface SettingAtFault {
  readonly path: Path
  /** Its value, without secrets; null if the values do not set it, it is a section, or no file is open. */
  readonly value: string | null
  /**
   * A remark on the chart versions that have the setting, such as "from 0.24 on"; null if all have it, or
   * none.
   */
  readonly versions: string | null
}

/** Returns the chart versions in which a setting was added and removed; null if no chart version has it. */
export type SettingVersionsLookup = (path: Path) => Lifetime | null

/** The first chart version that we have facts about. */
const oldestChartMinor = '0.20'

/**
 * Says in which chart versions a setting exists, such as "from 0.24 on". Returns null if all have it, or
 * none.
 */
export function describeVersionsWithSetting(
  path: Path,
  findSettingVersions: SettingVersionsLookup,
): string | null {
  const lifetime = findSettingVersions(path)
  if (!lifetime) return null
  // `last` is null if the newest chart still has the setting.
  const { first, last } = lifetime
  if (last === null) return first === oldestChartMinor ? null : t`from ${first} on`
  return first === last ? t`only in ${first}` : t`from ${first} to ${last}`
}

/** Matches a dotted path that starts with a section of the values, such as `sync.toHost.pods`. */
export const settingPathPattern =
  /\b(?:controlPlane|sync|networking|policies|privateNodes|integrations|experimental|rbac|exportKubeConfig|plugins|deploy|sleep|snapshots|telemetry|logging|external)(?:\.[a-zA-Z]\w*)+/g

/** Matches names that only look like settings, such as `rbac.authorization.k8s.io` and `deploy.yaml`. */
const nonSettingPattern = /\.k8s\b|\.(?:ya?ml|json|txt|sh|go)$/
/**
 * Matches Helm's `- at '/sync': additional properties 'x'`. Older versions of Helm write
 * `- sync: Additional property x`, with `(root)` as the parent of a top-level key.
 */
const additionalPropertyPattern =
  /- ?(?:at ')?\/?(?<parent>[\w./()]*?)'?: [Aa]dditional propert(?:y|ies) '?(?<key>[\w-]+)/
/** Matches Helm's `at '/sync/toHost': got string`. */
const wrongTypePattern = /\bat '\/(?<path>[^'\n]{1,300})': got /
/** Matches Go's `unknown field "key"`, also with an escaped quote. */
const unknownFieldPattern = /unknown field \\?"(?<key>[\w-]+)/

const maxExaminedMentions = 100
/** No setting is nested deeper. */
const maxSettingDepth = 15

/** Finds the setting that a message names. A setting that Helm's schema check reports is preferred. */
export function findSettingInMessage(text: string, findSettingVersions: SettingVersionsLookup): Path | null {
  return (
    findAdditionalProperty(text) ??
    findWronglyTypedSetting(text) ??
    findMentionedPath(text, findSettingVersions)
  )
}

function findAdditionalProperty(text: string): Path | null {
  const { parent = '', key } = additionalPropertyPattern.exec(text)?.groups ?? {}
  if (key === undefined) return null
  const parentSegments = parent.replace('(root)', '').split(/[/.]/)
  return [...parentSegments.filter((segment) => segment !== ''), key]
}

function findWronglyTypedSetting(text: string): Path | null {
  const slashedPath = wrongTypePattern.exec(text)?.groups?.['path']
  return slashedPath === undefined ? null : slashedPath.split('/')
}

/**
 * Finds the first dotted path that starts with a known setting, and cuts off its unknown end. If none is
 * known, the result is the first path as it is written.
 */
function findMentionedPath(text: string, findSettingVersions: SettingVersionsLookup): Path | null {
  const mentions = (text.match(settingPathPattern) ?? []).slice(0, maxExaminedMentions)
  const paths = mentions
    .filter((mention) => !nonSettingPattern.test(mention))
    .map((mention) => mention.split('.', maxSettingDepth))
  for (const path of paths) {
    for (let length = path.length; length > 1; length--) {
      const prefix = path.slice(0, length)
      const isKnownSetting = Boolean(findSettingVersions(prefix))
      if (isKnownSetting) return prefix
    }
  }
  return paths[0] ?? null
}

/**
 * Finds the path in the values for Go's `unknown field "KEY"`, which names only the key. It prefers a path
 * that no chart version has. Otherwise it returns a path only if the key occurs just once in the values.
 */
export function findPathOfUnknownField(
  message: string,
  values: JsonObject | null,
  settingTree: KnownSettingsTree,
): Path | null {
  const key = unknownFieldPattern.exec(message)?.groups?.['key']
  const matchingKeys = [...walkSettingKeys(values, settingTree)].filter(({ path }) => path.at(-1) === key)
  // `settingInAnyMinor` is the key's node in `settingTree`, which has the settings of all chart versions.
  const keyInNoChart = matchingKeys.find(({ settingInAnyMinor }) => settingInAnyMinor === null)
  const onlyKey = matchingKeys.length === 1 ? matchingKeys[0] : undefined
  return (keyInNoChart ?? onlyKey)?.path ?? null
}

/** Lists the paths at which the newest chart version has a key. */
export function findCurrentPathsOfKey(key: string, settingTree: KnownSettingsTree): readonly Path[] {
  const paths: Path[] = []
  for (const [segment, child] of settingTree.children) {
    const lifetime = child.data
    const isInNewestChart = lifetime?.last === null
    if (segment === key && isInNewestChart) paths.push([segment])
    for (const pathInChild of findCurrentPathsOfKey(key, child)) paths.push([segment, ...pathInChild])
  }
  return paths
}

/** Returns a setting with its value in the open file. */
export function buildSettingAtFault(
  path: Path,
  values: JsonObject | null,
  findSettingVersions: SettingVersionsLookup,
): SettingAtFault {
  const key = path.at(-1) ?? ''
  const value = values ? getAtPath(values, path) : undefined
  return {
    path,
    value: formatMaskedScalar(key, value),
    versions: describeVersionsWithSetting(path, findSettingVersions),
  }
}

function formatMaskedScalar(key: string, value: Json | undefined): string | null {
  if (value === undefined || typeof value === 'object') return null
  return doesNameSuggestSecret(key) ? secretMask : maskSecrets(String(value))
}
