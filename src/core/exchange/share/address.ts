import { t } from '../../../i18n/index.ts'
import { splitOffFreeText } from '../../cluster/secrets/by-place.ts'
import {
  listSettingsMissingFromUrl,
  leftOutTodoText,
  buildIncompleteSettingComment,
  incompletePreviousValuesMarker,
} from '../../cluster/secrets/left-out.ts'
import { isKnownSetting } from '../../cluster/secrets/places.ts'
import type { Config } from '../../config.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { addTodoComment, findTodoComments } from '../../text/values/todo-comments.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { unwrapComments } from '../../text/values/wrap-comment.ts'
import { missingParts } from './config-schema.ts'

// The page keeps the configuration in the URL of the address bar (the "address"). Free text could be a
// secret, so the address leaves it out. This file records what an address lacks, and tells whoever opens it.

/**
 * A piece of a config other than a known setting, such as `comments` or `release`. `partTitles` explains
 * each.
 */
type MissingPart = (typeof missingParts)[number]

/** The content that an address lacks. It contains no text of the user. */
export interface MissingContent {
  /** Dotted paths of the schema. A setting may lack only a part of its value. */
  readonly settings: readonly string[]
  readonly parts: readonly MissingPart[]
}

/**
 * This comment ends the values file of an incomplete address. It stays with drafts, downloads and later
 * links.
 */
const incompleteComment =
  '# Incomplete: opened from an address without free text.\n# Ask for a link from Share.\n'
/**
 * The text to search for. It lacks the first `#`, which unwrapping removes if another comment comes before
 * it.
 */
const incompleteCommentText = unwrapComments(`\n${incompleteComment}`).trim()

/** Adding a to-do comment parses the text again, and a longer list would not help the reader. */
const maxNamedSettings = 20

/**
 * If the config was opened from an incomplete address, returns what the user has still not filled in; null if
 * nothing is missing.
 */
export function findStillMissingContent({
  text,
  overrides,
  confirmedChecks,
  cluster,
}: Config): MissingContent | null {
  const settings = listSettingsMissingFromUrl(text, overrides).map(({ path }) => path.join('.'))
  // `cluster.previous` is the running release. The mark in `confirmedChecks` says that its values are
  // incomplete.
  const isPartial = cluster.previous !== null && confirmedChecks.includes(incompletePreviousValuesMarker)
  return isPartial || settings.length > 0
    ? normalizeMissingContent({ settings, parts: isPartial ? ['running'] : [] })
    : null
}

/**
 * Keeps the names of the settings that a chart version has, and replaces all others with the part `unknown`.
 */
export function normalizeMissingContent({ settings, parts }: MissingContent): MissingContent {
  const hasUnknown = !settings.every(isKnownSetting)
  return {
    settings: [...new Set(settings.filter(isKnownSetting))],
    parts: missingParts.filter((part) => parts.includes(part) || (part === 'unknown' && hasUnknown)),
  }
}

/**
 * Returns the part of a config that may appear in the address bar, and what that part lacks (null if it is
 * complete).
 */
export function reduceToAddress(config: Config): {
  readonly safe: Config
  readonly missing: MissingContent | null
} {
  const { safe, freeText, missing } = splitOffFreeText(config)
  const missingEarlier = findStillMissingContent(config)
  if (freeText.length === 0) return { safe, missing: missingEarlier }
  // The first key of a path in the config names the part. `cluster.previous` has the running values.
  const affectedParts = new Set(
    freeText.map(({ path: [section, field] }) => (field === 'previous' ? 'running' : section)),
  )
  // The part `release` also stands for the other facts about the cluster.
  if (affectedParts.has('cluster')) affectedParts.add('release')
  const parts = missingParts.filter((part) => affectedParts.has(part) || missingEarlier?.parts.includes(part))
  return {
    safe,
    missing: normalizeMissingContent({ settings: [...missing, ...(missingEarlier?.settings ?? [])], parts }),
  }
}

const partTitles: Readonly<Record<MissingPart, () => string>> = {
  unknown: () => t`unknown settings`,
  running: () => t`a part of the running values`,
  release: () => t`a name or version of the cluster`,
  unread: () => t`text with errors`,
  mutes: () => t`reasons for silenced rules`,
  comments: () => t`comments`,
}

/** Names everything that an address lacks, as one list. */
export function formatMissingContent({ settings, parts }: MissingContent): string {
  const overflow = settings.length > maxNamedSettings ? [t`${settings.length - maxNamedSettings} more`] : []
  return [
    ...settings.slice(0, maxNamedSettings),
    ...overflow,
    ...parts.map((part) => partTitles[part]()),
  ].join(', ')
}

const lacksValues = ({ settings, parts }: MissingContent): boolean =>
  settings.length > 0 || parts.includes('unknown') || parts.includes('running')

/** Tells whoever opens an address what it lacks. It may be a bookmark of the reader. */
export const describeMissing = (missing: MissingContent, { cluster }: Config): readonly string[] => [
  t`This configuration is incomplete, because the address bar leaves out free text. Missing: ${formatMissingContent(missing)}. If it is yours, open its draft or values file. Otherwise, ask the sender for a link from Share.`,
  ...(cluster.previous && lacksValues(missing) ? [t`The effect on the running cluster is unknown.`] : []),
]

/**
 * Records in the config what its address lacked. The settings then count as still to fill in, and the effect
 * of a change as unknown.
 */
export function markMissing(config: Config, missing: MissingContent): Config {
  const { settings, parts } = missing
  if (settings.length === 0 && parts.every((part) => part === 'comments' || part === 'mutes')) return config
  const { overrides, cluster, confirmedChecks } = config
  const file =
    Object.keys(overrides).length > 0 ? writeOverridesIntoText(config.text, overrides) : config.text
  const markedSettings = new Set(
    [...findTodoComments(file), ...listSettingsMissingFromUrl(file, overrides)].map(({ path }) =>
      path.join('.'),
    ),
  )
  const paths = settings
    .filter((setting) => !markedSettings.has(setting))
    .map((setting) => setting.split('.'))
  // A setting that is absent gets a to-do comment in its place. The others get a comment at the end of the
  // file.
  const absentPaths = paths
    .filter((path) => getAtPath(overrides, path) === undefined)
    .slice(0, maxNamedSettings)
  const markedText = absentPaths.reduce((text, path) => addTodoComment(text, path, leftOutTodoText), file)
  const partialComments = paths
    .filter((path) => !absentPaths.includes(path))
    .map((path) => buildIncompleteSettingComment(path.join('.')))
  // Unknown settings have no name for a to-do comment, so only new running values can settle them, too.
  const isPartial = cluster.previous !== null && lacksValues({ settings: [], parts })
  const textWithFinalNewline = markedText.replace(/(?<=[^\n])$/, '\n')
  return {
    ...config,
    text:
      textWithFinalNewline +
      partialComments.join('') +
      (unwrapComments(markedText).includes(incompleteCommentText) ? '' : incompleteComment),
    confirmedChecks: isPartial ? [...confirmedChecks, incompletePreviousValuesMarker] : confirmedChecks,
  }
}
