import { t } from '../../../i18n/index.ts'
import { separatePossibleSecrets } from '../../cluster/secrets/possible-secrets.ts'
import {
  listLeftOutSettings,
  leftOutTodoText,
  buildIncompleteSettingComment,
  incompletePreviousValuesMarker,
} from '../../cluster/secrets/left-out.ts'
import { isKnownSetting } from '../../cluster/secrets/places.ts'
import type { Config } from '../../config.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { addTodoComment, findTodoComments } from '../../text/values/todo-comments.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { unwrapComments } from '../../text/values/wrap-comment.ts'
import { omittablePartNames } from './config-schema.ts'

// The page keeps the configuration in the URL of the address bar. Free text could be a secret, so the URL
// omits it. This file works out what a URL omits, and tells whoever opens that URL.

/** Something other than a known setting that a URL can omit, such as `comments`. URLs store these names. */
type PartName = (typeof omittablePartNames)[number]

/** Names what a URL omits. It contains no text of the user. */
export interface OmittedContent {
  /** The dotted paths of the settings whose value is omitted, entirely or partly. */
  readonly settings: readonly string[]
  readonly parts: readonly PartName[]
}

interface ConfigForUrl {
  /** The config without its free text. */
  readonly safeConfig: Config
  /** Null if the URL omits nothing. */
  readonly omittedContent: OmittedContent | null
}

const titlesByPart: Readonly<Record<PartName, () => string>> = {
  unknown: () => t`unknown settings`,
  running: () => t`a part of the running values`,
  release: () => t`a name or version of the cluster`,
  unread: () => t`text with errors`,
  mutes: () => t`reasons for silenced rules`,
  comments: () => t`comments`,
}

/**
 * This comment ends a values file that came from an incomplete URL. It stays with drafts, downloads and later
 * links.
 */
const incompleteFileComment =
  '# Incomplete: opened from an address without free text.\n# Ask for a link from Share.\n'

/** The same comment on one line and without `#` signs, to find it however its lines are wrapped. */
const unwrappedIncompleteFileComment = unwrapComments(`\n${incompleteFileComment}`).trim()

/**
 * The limit for the settings that get a to-do comment, or that a warning names. Each comment parses the text
 * again, and a longer list would not help the reader.
 */
const maxNamedSettings = 20

/** Returns the config as it may appear in the address bar, and what is omitted from it. */
export function omitFreeTextForUrl(config: Config): ConfigForUrl {
  const {
    safeConfig,
    possibleSecrets,
    omittedSettings: newlyOmittedSettings,
  } = separatePossibleSecrets(config)
  const earlierOmittedContent = findStillOmittedContent(config)
  if (possibleSecrets.length === 0) return { safeConfig, omittedContent: earlierOmittedContent }

  const newlyOmittedParts = new Set(possibleSecrets.map(({ path }) => findPartName(path)))
  const parts = omittablePartNames.filter(
    (part) => newlyOmittedParts.has(part) || earlierOmittedContent?.parts.includes(part),
  )
  const settings = [...newlyOmittedSettings, ...(earlierOmittedContent?.settings ?? [])]
  return { safeConfig, omittedContent: normalizeOmittedContent({ settings, parts }) }
}

/**
 * Returns the part to which free text belongs, from its path within the config: `mutes.some-rule` gives
 * `mutes`. Returns undefined for a path in the overrides, which is reported as a setting instead.
 */
function findPartName([configField, nestedField]: Path): PartName | undefined {
  // `cluster.previous` describes the running release.
  if (nestedField === 'previous') return 'running'
  // The part `release` also stands for the other facts about the cluster, such as its version.
  if (configField === 'cluster') return 'release'
  return omittablePartNames.find((part) => part === configField)
}

/**
 * For a config that was opened from an incomplete URL, returns what the user has not filled in yet. Returns
 * null if the config is complete.
 */
export function findStillOmittedContent({
  text,
  overrides,
  confirmedChecks,
  cluster,
}: Config): OmittedContent | null {
  const settings = listLeftOutSettings(text, overrides).map(({ path }) => path.join('.'))
  const hasRunningRelease = cluster.previous !== null
  // The marker is stored among the confirmed checks, although it is not a check, so that it outlasts edits of
  // the file.
  const areRunningValuesIncomplete =
    hasRunningRelease && confirmedChecks.includes(incompletePreviousValuesMarker)
  if (areRunningValuesIncomplete) return normalizeOmittedContent({ settings, parts: ['running'] })
  if (settings.length > 0) return normalizeOmittedContent({ settings, parts: [] })
  return null
}

/** Removes duplicates, and replaces the settings that no chart version has with the part `unknown`. */
export function normalizeOmittedContent({ settings, parts }: OmittedContent): OmittedContent {
  const hasUnknownSetting = !settings.every(isKnownSetting)
  return {
    settings: [...new Set(settings.filter(isKnownSetting))],
    parts: omittablePartNames.filter(
      (part) => parts.includes(part) || (part === 'unknown' && hasUnknownSetting),
    ),
  }
}

/** Names everything that a URL omits, separated by commas. */
export function formatOmittedContentList({ settings, parts }: OmittedContent): string {
  const names = settings.slice(0, maxNamedSettings)
  if (settings.length > maxNamedSettings) names.push(t`${settings.length - maxNamedSettings} more`)
  names.push(...parts.map((part) => titlesByPart[part]()))
  return names.join(', ')
}

/** Returns the warnings for whoever opens an incomplete URL, which may be their own or somebody else's. */
export function listIncompleteUrlWarnings(omitted: OmittedContent, { cluster }: Config): readonly string[] {
  const warnings = [
    t`This configuration is incomplete, because the address bar leaves out free text. Missing: ${formatOmittedContentList(omitted)}. If it is yours, open its draft or values file. Otherwise, ask the sender for a link from Share.`,
  ]
  const areValuesOmitted = omitted.settings.length > 0 || hasUnnamedValues(omitted.parts)
  if (cluster.previous && areValuesOmitted) warnings.push(t`The effect on the running cluster is unknown.`)
  return warnings
}

/** Checks whether omitted parts contain values whose settings the URL does not name. */
function hasUnnamedValues(parts: readonly PartName[]): boolean {
  return parts.includes('unknown') || parts.includes('running')
}

/**
 * Records in the config what its URL omitted. The omitted settings then count as still to fill in, and the
 * effect of a change as unknown.
 */
export function recordOmittedContent(config: Config, { settings, parts }: OmittedContent): Config {
  const isOnlyProseOmitted =
    settings.length === 0 && parts.every((part) => part === 'comments' || part === 'mutes')
  if (isOnlyProseOmitted) return config

  const { cluster, confirmedChecks } = config
  // An omitted setting is recorded as a comment in the values file. Omitted values without a setting's name
  // cannot be recorded in that way. So the running values as a whole are marked as incomplete, until the user
  // provides them again.
  const shouldMarkRunningValues = cluster.previous !== null && hasUnnamedValues(parts)
  return {
    ...config,
    text: addOmissionComments(config, settings),
    confirmedChecks: shouldMarkRunningValues
      ? [...confirmedChecks, incompletePreviousValuesMarker]
      : confirmedChecks,
  }
}

/**
 * Returns the values file with a comment for each omitted setting. A setting without any value gets a to-do
 * comment in its place, up to `maxNamedSettings`. Every remaining setting gets a comment at the end of the
 * file.
 */
function addOmissionComments({ text, overrides }: Config, omittedSettings: readonly string[]): string {
  // The comments go between the settings, so the overrides, if there are any, are written into the text
  // first.
  const hasOverrides = Object.keys(overrides).length > 0
  let valuesText = hasOverrides ? writeOverridesIntoText(text, overrides) : text

  const omittedPaths = listUncommentedPaths(omittedSettings, valuesText, overrides)
  const todoPaths = omittedPaths
    .filter((path) => getAtPath(overrides, path) === undefined)
    .slice(0, maxNamedSettings)
  for (const path of todoPaths) {
    valuesText = addTodoComment(valuesText, path, leftOutTodoText)
  }

  const endComments = omittedPaths
    .filter((path) => !todoPaths.includes(path))
    .map((path) => buildIncompleteSettingComment(path.join('.')))
  const hasFileComment = unwrapComments(valuesText).includes(unwrappedIncompleteFileComment)
  if (!hasFileComment) endComments.push(incompleteFileComment)
  return ensureFinalNewline(valuesText) + endComments.join('')
}

/** Returns the paths of the settings that no to-do comment and no comment about an omission names yet. */
function listUncommentedPaths(
  dottedPaths: readonly string[],
  valuesText: string,
  overrides: JsonObject,
): readonly Path[] {
  const comments = [...findTodoComments(valuesText), ...listLeftOutSettings(valuesText, overrides)]
  const commentedPaths = new Set(comments.map(({ path }) => path.join('.')))
  return dottedPaths
    .filter((dottedPath) => !commentedPaths.has(dottedPath))
    .map((dottedPath) => dottedPath.split('.'))
}

function ensureFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`
}
