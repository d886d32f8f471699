import { readWizardValues } from '../../cluster/secrets/safe-values/possible-secrets.ts'
import { hideUnknownTextInFile } from '../../cluster/secrets/unknown-text/in-files.ts'
import { hideUnknownText, type UnknownText } from '../../cluster/secrets/unknown-text/in-values.ts'
import type { Config } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { removeFileHeader } from '../../text/values/comments/file-header.ts'
import { findOmittedSecrets } from '../../text/values/placeholders.ts'
import { getAtPath, isSameJson } from '../../text/values/tree.ts'
import type { HeldBackPart } from './config-schema.ts'
import { createOwnCommentTest, listUserComments } from '../values-file/user-comments.ts'

// A link leaves out unknown text, unless its sender includes it. All configs here have no detected secrets,
// except where a name says so.

/** A text that a link has only on request. */
export interface OptionalText {
  /** Starts in the overrides, unless its first key is `cluster`, `comments` or `mutes`. */
  readonly path: Path
  readonly text: string
}

interface HeldBackConfig {
  readonly config: Config
  readonly optionalTexts: readonly OptionalText[]
  readonly parts: readonly HeldBackPart[]
}

export function holdBackUnknownText(config: Config): HeldBackConfig {
  const options = { publicValues: readWizardValues(config), marks: config.notSecret }
  const { previous } = config.cluster
  const overrides = hideUnknownText(config.overrides, options)
  const running = hideUnknownText(previous?.values ?? {}, options)
  const comments = listUserComments(config)
  const reasons = Object.entries(config.mutes).filter(([, reason]) => reason !== '')

  const parts: HeldBackPart[] = []
  if (comments.length > 0) parts.push('comments')
  if (reasons.length > 0) parts.push('reasons')
  if (previous && hasNewPart(overrides.unknownTexts, running.unknownTexts)) parts.push('change')
  // The sender reads a text once, although the running values have it too.
  const runningTexts = running.unknownTexts.filter(({ path }) => !isUnchanged(config, path))
  return {
    config: {
      ...config,
      overrides: overrides.values,
      cluster: { ...config.cluster, previous: previous && { ...previous, values: running.values } },
      mutes: Object.fromEntries(Object.keys(config.mutes).map((ruleId) => [ruleId, ''])),
    },
    optionalTexts: [
      ...overrides.unknownTexts.map(({ path, text }) => ({ path, text })),
      ...runningTexts.map(({ path, text }) => ({ path: ['cluster', 'previous', 'values', ...path], text })),
      ...comments.map(({ path, text }) => ({ path: ['comments', ...(path ?? [])], text })),
      ...reasons.map(([ruleId, text]) => ({ path: ['mutes', ruleId], text })),
    ],
    parts,
  }
}

function hasNewPart(texts: readonly UnknownText[], runningTexts: readonly UnknownText[]): boolean {
  const runningParts = new Set(runningTexts.flatMap(({ parts }) => parts))
  return texts.some(({ parts }) => parts.some((part) => !runningParts.has(part)))
}

const isUnchanged = ({ overrides, cluster }: Config, path: Path): boolean =>
  isSameJson(getAtPath(overrides, path), getAtPath(cluster.previous?.values ?? {}, path))

/** Whether two placeholders look alike, although the values behind them differ. */
export function isChangeHidden(configWithSecrets: Config, sharedConfig: Config): boolean {
  return findOmittedSecrets(sharedConfig.overrides).some(
    (path) => isUnchanged(sharedConfig, path) && !isUnchanged(configWithSecrets, path),
  )
}

/** A file can have more than its values and their comments, such as a key that a later one replaces. */
export function hasOnlyKnownText(file: string, sharedConfig: Config): boolean {
  const options = { publicValues: readWizardValues(sharedConfig), marks: sharedConfig.notSecret }
  const { hiddenParts } = hideUnknownTextInFile(removeFileHeader(file), [sharedConfig.overrides], options)
  const isOwnComment = createOwnCommentTest(sharedConfig)
  const sharedValues = JSON.stringify(sharedConfig.overrides)
  return hiddenParts.every(
    (part) => isOwnComment(part) || sharedValues.includes(JSON.stringify(part).slice(1, -1)),
  )
}
