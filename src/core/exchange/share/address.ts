import { t } from '../../../i18n/index.ts'
import { splitByPlace } from '../../cluster/secrets/by-place.ts'
import {
  leftOutSettings,
  leftOutWords,
  partialComment,
  partialRunningTick,
} from '../../cluster/secrets/left-out.ts'
import { isKnownSetting } from '../../cluster/secrets/places.ts'
import type { Config } from '../../config.ts'
import { reviseText } from '../../revise-text.ts'
import { addTodoComment, todoCommentsIn } from '../../text/values/todo-comments.ts'
import { get } from '../../text/values/tree.ts'
import { unwrapComments } from '../../text/values/wrap-comment.ts'
import { missingParts } from './config-schema.ts'

type MissingPart = (typeof missingParts)[number]

/** What an address from the address bar lacks. It contains no text of the user. */
export interface MissingContent {
  /** Dotted paths of the schema. A setting may lack only a part of its value. */
  readonly settings: readonly string[]
  readonly parts: readonly MissingPart[]
}

/** Ends the values file of an incomplete address. It stays with drafts, downloads and later links. */
const warning = '# Incomplete: opened from an address without free text.\n# Ask for a link from Share.\n'
/** Without the first `#`, which unwrapping removes if another comment comes before it. */
const warningWords = unwrapComments(`\n${warning}`).trim()

/** Adding a to-do comment parses the text again, and a longer list would not help the reader. */
const maxNamed = 20

/** What an earlier address lacked, and is still not filled in; null if nothing. */
export function stillMissing({ text, overrides, confirmedChecks, cluster }: Config): MissingContent | null {
  const settings = leftOutSettings(text, overrides).map(({ path }) => path.join('.'))
  const isPartial = cluster.previous !== null && confirmedChecks.includes(partialRunningTick)
  return isPartial || settings.length > 0
    ? knownMissing({ settings, parts: isPartial ? ['running'] : [] })
    : null
}

/** Keeps the settings that a chart version has; all others count as unknown. */
export function knownMissing({ settings, parts }: MissingContent): MissingContent {
  const hasUnknown = !settings.every(isKnownSetting)
  return {
    settings: [...new Set(settings.filter(isKnownSetting))],
    parts: missingParts.filter((part) => parts.includes(part) || (part === 'unknown' && hasUnknown)),
  }
}

/** The part of a config that the page may publish by itself, and what that lacks; null if it lacks nothing. */
export function reduceToAddress(config: Config): {
  readonly safe: Config
  readonly missing: MissingContent | null
} {
  const { safe, freeText, missing } = splitByPlace(config)
  const earlier = stillMissing(config)
  if (freeText.length === 0) return { safe, missing: earlier }
  const roots = new Set(freeText.map(({ path }) => (path[1] === 'previous' ? 'running' : path[0])))
  if (roots.has('cluster')) roots.add('release')
  const parts = missingParts.filter((part) => roots.has(part) || earlier?.parts.includes(part))
  return { safe, missing: knownMissing({ settings: [...missing, ...(earlier?.settings ?? [])], parts }) }
}

const partTitles: Readonly<Record<MissingPart, () => string>> = {
  unknown: () => t`unknown settings`,
  running: () => t`a part of the running values`,
  release: () => t`a name or version of the cluster`,
  unread: () => t`text with errors`,
  mutes: () => t`reasons for silenced rules`,
  comments: () => t`comments`,
}

/** The names of what an address lacks, as one list. */
export function listMissing({ settings, parts }: MissingContent): string {
  const more = settings.length > maxNamed ? [t`${settings.length - maxNamed} more`] : []
  return [...settings.slice(0, maxNamed), ...more, ...parts.map((part) => partTitles[part]())].join(', ')
}

const lacksValues = ({ settings, parts }: MissingContent): boolean =>
  settings.length > 0 || parts.includes('unknown') || parts.includes('running')

/** Tells whoever opens an address what it lacks. It may be a bookmark of the reader. */
export const describeMissing = (missing: MissingContent, { cluster }: Config): readonly string[] => [
  t`This configuration is incomplete, because the address bar leaves out free text. Missing: ${listMissing(missing)}. If it is yours, open its draft or values file. Otherwise, ask the sender for a link from Share.`,
  ...(cluster.previous && lacksValues(missing) ? [t`The effect on the running cluster is unknown.`] : []),
]

/** Records in the config what its address lacked. The settings then count as still to fill in, and the effect of a change as unknown. */
export function markMissing(config: Config, missing: MissingContent): Config {
  const { settings, parts } = missing
  if (settings.length === 0 && parts.every((part) => part === 'comments' || part === 'mutes')) return config
  const { overrides, cluster, confirmedChecks } = config
  const file = Object.keys(overrides).length > 0 ? reviseText(config.text, overrides, {}) : config.text
  const named = new Set(
    [...todoCommentsIn(file), ...leftOutSettings(file, overrides)].map(({ path }) => path.join('.')),
  )
  const paths = settings.filter((setting) => !named.has(setting)).map((setting) => setting.split('.'))
  const absent = paths.filter((path) => get(overrides, path) === undefined).slice(0, maxNamed)
  const marked = absent.reduce((all, path) => addTodoComment(all, path, leftOutWords), file)
  const partial = paths.filter((path) => !absent.includes(path)).map((path) => partialComment(path.join('.')))
  // Unknown settings have no name for a to-do comment, so only new running values can settle them, too.
  const isPartial = cluster.previous !== null && lacksValues({ settings: [], parts })
  return {
    ...config,
    text:
      marked.replace(/(?<=[^\n])$/, '\n') +
      partial.join('') +
      (unwrapComments(marked).includes(warningWords) ? '' : warning),
    confirmedChecks: isPartial ? [...confirmedChecks, partialRunningTick] : confirmedChecks,
  }
}
