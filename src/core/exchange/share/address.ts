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

// The page keeps the config in the URL of the address bar. Free text could be a secret, so the URL omits it.
// This file works out what a URL omits, and tells whoever opens that URL.
//
// The URL names each omitted setting by its path. For anything else, it only names the affected "part" of the
// config, such as the comments.
//
// A config that is opened from such a URL remembers what it lacks, so that later URLs report it too.
// `recordOmittedContent` writes two kinds of records, and `findStillOmittedContent` reads them:
// - Each omitted setting gets a comment in the values file.
// - If values of the running release are omitted, a marker is added to the list `config.confirmedChecks`.
//   That list is used only because editing the values file does not reset it.

/** The ID of a part. URLs store these IDs; `titlesByPart` says what each means. */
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
 * At most this many settings are named in a warning, because a longer list would not help. The same limit
 * applies to to-do comments, because adding one means parsing the whole file again.
 */
const maxNamedSettings = 20

/** Returns the config as it may appear in the address bar, and what is omitted from it. */
export function omitFreeTextForUrl(config: Config): ConfigForUrl {
  const {
    safeConfig,
    possibleSecrets: freeTexts,
    omittedSettings: newlyOmittedSettings,
  } = separatePossibleSecrets(config)
  const earlierOmittedContent = findStillOmittedContent(config)
  if (freeTexts.length === 0) return { safeConfig, omittedContent: earlierOmittedContent }

  const newlyOmittedParts = new Set(freeTexts.map(({ path }) => findPartOfFreeText(path)))
  const parts = omittablePartNames.filter(
    (part) => newlyOmittedParts.has(part) || earlierOmittedContent?.parts.includes(part),
  )
  const settings = [...newlyOmittedSettings, ...(earlierOmittedContent?.settings ?? [])]
  return { safeConfig, omittedContent: normalizeOmittedContent({ settings, parts }) }
}

/**
 * Returns the part to which a free text belongs, or undefined if it belongs to a setting. Outside the
 * settings, the path of a free text starts with `cluster` or with the ID of its part, as in
 * `mutes.some-rule`.
 */
function findPartOfFreeText([firstKey, secondKey]: Path): PartName | undefined {
  // `cluster.previous` describes the running release.
  if (secondKey === 'previous') return 'running'
  // The other facts about the cluster, such as its version, count as the part `release`.
  if (firstKey === 'cluster') return 'release'
  return omittablePartNames.find((part) => part === firstKey)
}

/**
 * Reads what `recordOmittedContent` has recorded in a config, except for the settings that the user has
 * filled in since. Returns null if nothing is missing.
 */
export function findStillOmittedContent({
  text,
  overrides,
  confirmedChecks,
  cluster,
}: Config): OmittedContent | null {
  const settings = listLeftOutSettings(text, overrides).map(({ path }) => path.join('.'))
  const hasRunningRelease = cluster.previous !== null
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
  const areValuesOmitted = omitted.settings.length > 0 || includesPartWithValues(omitted.parts)
  if (cluster.previous && areValuesOmitted) warnings.push(t`The effect on the running cluster is unknown.`)
  return warnings
}

/**
 * Checks whether any of the parts consists of Helm values. Only unknown settings and the running values do.
 */
function includesPartWithValues(parts: readonly PartName[]): boolean {
  return parts.includes('unknown') || parts.includes('running')
}

/**
 * Records in the config what its URL omitted. The page then asks for the omitted settings, and shows the
 * effect on a running release as unknown.
 */
export function recordOmittedContent(config: Config, { settings, parts }: OmittedContent): Config {
  const areOnlyCommentsOrReasonsOmitted =
    settings.length === 0 && parts.every((part) => part === 'comments' || part === 'mutes')
  if (areOnlyCommentsOrReasonsOmitted) return config

  const { cluster, confirmedChecks } = config
  // The URL does not name the single values of a part, so they cannot get comments. Instead, the running
  // values as a whole count as incomplete until the user provides them again.
  const shouldMarkRunningValues = cluster.previous !== null && includesPartWithValues(parts)
  return {
    ...config,
    text: addOmissionComments(config, settings),
    confirmedChecks: shouldMarkRunningValues
      ? [...confirmedChecks, incompletePreviousValuesMarker]
      : confirmedChecks,
  }
}

/**
 * Returns the values file with a comment for each omitted setting. A setting that is missing entirely gets a
 * to-do comment in its place. A setting that is missing partly gets a comment at the end of the file, and so
 * does each setting beyond `maxNamedSettings`.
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
