// Entry point for sharing configurations in links: it encodes a config as a URL fragment, without its
// secrets. A link stores only what differs from a base config, under one-letter keys (see `toSparseConfig`).
import { t } from '../../../i18n/index.ts'
import { type Config, type RunningReleaseState } from '../../config.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { linkLimits, writeFragment, type LinkBase, type LinkPlace, type LinkContent } from './codecs.ts'
import { omitFreeTextForUrl, findStillOmittedContent } from './address.ts'
import { senderTextLimits, linkContentSchema } from './config-schema.ts'
import {
  redactTextAndCopies,
  redact,
  redactConfig,
  type RedactedSecret,
} from '../../cluster/secrets/redact.ts'
import { listValidNotSecretMarks, redactNotSecretMarks } from '../../cluster/secrets/marks.ts'
export { type DecodedLink, decodeLink, type LinkProblem } from './decode-link.ts'
export { senderTextLimits } from './config-schema.ts'
export {
  redactTextAndCopies,
  redact,
  type RedactedSecret,
  type RedactedValues,
  redactConfig,
  type RedactedConfig,
} from '../../cluster/secrets/redact.ts'
export { listValidNotSecretMarks, createNotSecretMark } from '../../cluster/secrets/marks.ts'
export { secretPlaceholder } from '../../text/values/placeholders.ts'

/** The result of hiding the secrets in a text that the user wrote. */
interface RedactedUserText {
  readonly text: string
  readonly replacedSecrets: readonly RedactedSecret[]
}

interface RedactedLinkConfig {
  readonly safeConfig: Config
  readonly replacedSecrets: readonly RedactedSecret[]
}

/** The extras that the sender adds to a link. */
export interface LinkExtras {
  /** Plain text, cut to the limit of a note. */
  readonly note?: string
  /** Adds the comments of the values file. */
  readonly withComments?: boolean
}

export interface EncodedLink {
  /** `<codec>.<payload>`, without the `#`. */
  readonly fragment: string
  /**
   * Secrets that were replaced by a placeholder. Paths outside the values begin with `cluster`, `mutes` or
   * `note`.
   */
  readonly replacedSecrets: readonly RedactedSecret[]
  readonly hasComments: boolean
  /** Why the link cannot be opened, if the configuration exceeds the limits of a link; else null. */
  readonly limitErrorMessage: string | null
}

/**
 * Returns the URL fragment that restores a config without its secrets: chart, release, host cluster, values,
 * accepted findings, and the place in the wizard.
 * @param base the configuration that an empty link represents
 */
export function encodeLink(
  config: Config,
  base: LinkBase,
  place: LinkPlace = {},
  { note: senderNote = '', withComments = false }: LinkExtras = {},
): EncodedLink {
  const { safeConfig, replacedSecrets } = redactConfigForLink(config)
  const redactedNote = redactUserText(senderNote.trim(), ['note'], config)
  const note = redactedNote.text.slice(0, senderTextLimits.note)
  const fileText = withComments ? buildSharedFile(config, safeConfig.overrides) : null
  // A config that was opened from an incomplete URL may still lack settings, and so does its link.
  const omittedContent = findStillOmittedContent(config)

  const senderTexts: Record<string, string> = {}
  if (note !== '') senderTexts['note'] = note
  if (fileText !== null) senderTexts['file'] = fileText
  const sparseConfig = toSparseConfig(safeConfig, base, place, senderTexts)
  // The key `x` tells the receiver what the link lacks.
  const linkContent = omittedContent ? { ...sparseConfig, x: { ...omittedContent } } : sparseConfig
  const fragment = writeFragment(linkContent)
  return {
    fragment,
    replacedSecrets: [...replacedSecrets, ...redactedNote.replacedSecrets],
    hasComments: fileText !== null,
    limitErrorMessage: describeExceededLimit(linkContent, fragment),
  }
}

/**
 * Returns the fragment for the address bar: the allow-listed settings, and a list of those left out. Returns
 * null if it exceeds the limits of a link.
 */
export function encodeAddressBarFragment(config: Config, base: LinkBase): string | null {
  const { safeConfig: configWithoutFreeText, omittedContent } = omitFreeTextForUrl(config)
  const { safeConfig } = redactConfigForLink(configWithoutFreeText)
  const sparseConfig = toSparseConfig(safeConfig, base, {})
  // The key `x` tells the receiver what the link lacks.
  const linkContent = omittedContent ? { ...sparseConfig, x: { ...omittedContent } } : sparseConfig
  const fragment = writeFragment(linkContent)
  return describeExceededLimit(linkContent, fragment) === null ? fragment : null
}

/**
 * Returns the content of a link for a config: the differences from the base, under one-letter keys.
 * @param senderTexts may have the sender's `note`, and the values `file` with its comments, which then
 *   replaces the overrides
 */
export function toSparseConfig(
  config: Config,
  base: LinkBase,
  place: LinkPlace,
  senderTexts: JsonObject = {},
): LinkContent {
  // The user can mark a value, or several parts of it, as "Not a secret". The link has a path for each mark,
  // so a value with two marked parts is listed twice. The receiver rebuilds one mark from each path.
  const notSecretPaths = listValidNotSecretMarks(config).map(({ path }) => path)
  const hasValuesFile = Object.hasOwn(senderTexts, 'file')
  const parts = {
    r: pickChangedFields(config.release, base.release),
    k: pickChangedFields(config.cluster, base.cluster),
    v: hasValuesFile ? undefined : omitIfEmpty(config.overrides),
    m: omitIfEmpty(config.mutes),
    s: notSecretPaths.length > 0 ? notSecretPaths : undefined,
    p: pickChangedFields(place, {}),
    n: omitIfEmpty(senderTexts),
  }
  const nonEmptyParts = Object.entries(parts).filter(([, part]) => part !== undefined)
  return { c: config.chart, ...Object.fromEntries(nonEmptyParts) }
}

/** Returns the fields of an object that differ from those of the base, or undefined if none does. */
function pickChangedFields(object: object, base: object): JsonObject | undefined {
  const baseValuesByKey = new Map<string, Json>(Object.entries(base))
  const entries = Object.entries(object) as [string, Json][]
  const changedEntries = entries.filter(([key, value]) => !isSameJson(value, baseValuesByKey.get(key)))
  return omitIfEmpty(Object.fromEntries(changedEntries))
}

function omitIfEmpty(map: JsonObject): JsonObject | undefined {
  return Object.keys(map).length > 0 ? map : undefined
}

/**
 * Replaces the secrets by placeholders in three places: the overrides, the reasons for accepted findings
 * (`mutes`), and the values of the running release (`cluster.previous`).
 */
function redactConfigForLink(config: Config): RedactedLinkConfig {
  // A mark "Not a secret" is stale once its value has changed. It then holds the earlier value, which must
  // not get into the link.
  const validMarks = listValidNotSecretMarks(config)
  const redactedOverrides = redact(config.overrides, config.notSecret)
  const replacedSecrets = [...redactedOverrides.redactedSecrets]

  const redactedReasons = Object.entries(config.mutes).map(([ruleId, reason]) => ({
    ruleId,
    ...redactUserText(reason, ['mutes', ruleId], config),
  }))
  for (const reason of redactedReasons) replacedSecrets.push(...reason.replacedSecrets)

  let runningRelease = config.cluster.previous
  if (runningRelease) {
    const { values, redactedSecrets } = redact(runningRelease.values, validMarks)
    runningRelease = omitFileAndLabel({ ...runningRelease, values })
    for (const { path, ...details } of redactedSecrets) {
      replacedSecrets.push({ ...details, path: ['cluster', 'previous', 'values', ...path] })
    }
  }

  const safeConfig: Config = {
    ...config,
    overrides: redactedOverrides.values,
    notSecret: redactNotSecretMarks(validMarks, redactedOverrides.values),
    cluster: { ...config.cluster, previous: runningRelease },
    mutes: Object.fromEntries(redactedReasons.map(({ ruleId, text }) => [ruleId, text])),
  }
  return { safeConfig, replacedSecrets }
}

/**
 * Returns the running release without its label and the user's own file, which is long and may contain
 * anything.
 */
function omitFileAndLabel(runningRelease: RunningReleaseState): RunningReleaseState {
  const { file: _, label: __, ...otherFields } = runningRelease
  return otherFields
}

/**
 * Hides secrets in a text that the user wrote about the values, such as the note. This includes a bare copy
 * of a password from the new or the running values, as in "we rotate hunter2x soon".
 */
function redactUserText(originalText: string, path: Path, { overrides, cluster }: Config): RedactedUserText {
  const text = redactTextAndCopies(originalText, [overrides, cluster.previous?.values ?? {}])
  if (text === originalText) return { text, replacedSecrets: [] }
  // `redactTextAndCopies` does not say why it hid something. To get a reason, redact the text as a value too.
  const [firstSecret] = redact({ note: originalText }).redactedSecrets
  // A bare copy, such as `hunter2x`, does not look like a secret on its own, and so gets a general reason.
  const reason = firstSecret?.reason ?? 'name says secret'
  return { text, replacedSecrets: [{ path, reason }] }
}

/**
 * Returns the values file with its comments and without secrets; null if it is too long or would restore
 * other values.
 */
function buildSharedFile(config: Config, overrides: JsonObject): string | null {
  const text = writeOverridesIntoText(redactConfig(config).config.text, overrides)
  if (text.trim() === '' || text.length > senderTextLimits.file) return null
  const parsed = readValues(text)
  return parsed.ok && isSameJson(parsed.values, overrides) ? text : null
}

function describeExceededLimit(linkContent: LinkContent, fragment: string): string | null {
  if (fragment.length > linkLimits.fragment)
    return t`The link has ${fragment.length} characters; the limit is ${linkLimits.fragment}.`
  return linkContentSchema.safeParse(linkContent).success
    ? null
    : t`The configuration is too large or too deeply nested, or contains names that links do not allow.`
}
