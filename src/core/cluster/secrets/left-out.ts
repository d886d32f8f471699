import type { Config } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { findTodoComments } from '../../text/values/comments/todo-comments.ts'
import { getAtPath } from '../../text/values/tree.ts'

// The URL of the page contains the configuration, but leaves out values that could be secrets. When somebody
// opens such a URL, the values file gets a to-do comment for each setting that was left out entirely, and an
// "Incomplete" comment for each that was left out in part. This file defines these comments, and finds them
// again. In the comments, the URL is called "the address".

/**
 * The text of the to-do comment for a setting that the URL left out. It must never change, because saved and
 * downloaded values files contain it.
 */
export const omittedSettingTodoText = 'a value that the address lacks'

/**
 * Marks that the URL left out some of the previous values, which belong to the release that runs now. The
 * marker is not a check, but it is stored in `Config.confirmedChecks`, because that list outlasts every edit
 * of the values file.
 */
export const unreliableComparisonMarker = 'running-values-partial'

export const hasIncompleteRunningValues = ({ cluster, confirmedChecks }: Config): boolean =>
  cluster.previous !== null && confirmedChecks.includes(unreliableComparisonMarker)

/** Matches the comment that `buildPartlyOmittedComment` writes, on one or two lines. */
const incompleteCommentPattern =
  /^# Incomplete: the address lacks a part of(?:\r?\n#)? (?<dottedPath>[\w.-]{1,200})\r?$/gm

interface LeftOutSetting {
  readonly path: Path
  /**
   * Whether the URL had a part of the value. Such a setting counts as complete only after the user deletes
   * its comment.
   */
  readonly isPartial: boolean
}

/**
 * Builds the comment for a setting of which the URL had only a part. It cannot be a to-do comment, because
 * the next edit removes the to-do comments of settings that have a value.
 */
export const buildPartlyOmittedComment = (dottedPath: string): string =>
  `# Incomplete: the address lacks a part of\n# ${dottedPath}\n`

/**
 * Lists the settings that the comments of a values file name as left out, and that are still not filled in.
 */
export function listOmittedSettings(valuesText: string, overrides: JsonObject): readonly LeftOutSetting[] {
  const settings: LeftOutSetting[] = []
  for (const { path, description } of findTodoComments(valuesText)) {
    const isStillLeftOut = description === omittedSettingTodoText && getAtPath(overrides, path) === undefined
    if (isStillLeftOut) settings.push({ path, isPartial: false })
  }
  for (const match of valuesText.matchAll(incompleteCommentPattern)) {
    const dottedPath = match.groups?.['dottedPath'] ?? ''
    settings.push({ path: dottedPath.split('.'), isPartial: true })
  }
  return settings
}

/**
 * Whether a change to a running virtual cluster cannot be judged, because the previous or the new values are
 * incomplete.
 */
export function isChangeImpactUnknown(config: Config): boolean {
  const { cluster, text: valuesText, overrides } = config
  const hasRunningRelease = cluster.previous !== null
  if (!hasRunningRelease) return false
  return hasIncompleteRunningValues(config) || listOmittedSettings(valuesText, overrides).length > 0
}

/**
 * This comment ends a values file that came from a URL with omissions. It stays with drafts, downloads and
 * later links.
 */
export const incompleteFileComment =
  '# Incomplete: opened from an address without free text.\n# Ask for a link from Share.\n'
