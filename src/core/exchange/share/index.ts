// Entry point for sharing a config. It encodes the config as a URL fragment, without its secrets. There are
// two kinds of URL:
// - A link, which the user asks for, has all settings.
// - The URL in the address bar has only allow-listed settings and no free text. It lists what it leaves out.
//
// Both store only what differs from a base config, under one-letter keys.
import { t } from '../../../i18n/index.ts'
import type { Config } from '../../config.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { linkLimits, writeFragment, type LinkBase, type LinkPlace, type LinkContent } from './codecs.ts'
import { omitPossibleSecretsForUrl, findStillOmittedContent } from './address.ts'
import { senderTextLimits, linkContentSchema } from './config-schema.ts'
import { redactConfigForLink, redactUserText } from './redact-for-link.ts'
import { redactConfig, type RedactedSecret } from '../../cluster/secrets/redact.ts'
import { listValidNotSecretMarks } from '../../cluster/secrets/marks.ts'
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
export { listValidNotSecretMarks } from '../../cluster/secrets/marks.ts'
export { secretPlaceholder } from '../../text/values/placeholders.ts'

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
   * Secrets that were replaced by a placeholder. A path starts in the overrides, unless its first key is
   * `cluster`, `mutes` or `note`.
   */
  readonly replacedSecrets: readonly RedactedSecret[]
  readonly hasComments: boolean
  /** Why the link cannot be opened, if the configuration exceeds the limits of a link; else null. */
  readonly limitErrorMessage: string | null
}

/**
 * Returns the URL fragment that restores a config without its secrets: chart, release, host cluster, values,
 * muted rules, and the place in the wizard.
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

  const senderTexts: Record<string, string> = {}
  if (note !== '') senderTexts['note'] = note
  if (fileText !== null) senderTexts['file'] = fileText
  // The user may have opened this config from an address-bar URL. The settings that this URL left out are
  // missing from the link too, unless the user has filled them in since.
  const linkContent = addOmittedContent(
    buildLinkContent(safeConfig, base, place, senderTexts),
    findStillOmittedContent(config),
  )
  const fragment = writeFragment(linkContent)
  return {
    fragment,
    replacedSecrets: [...replacedSecrets, ...redactedNote.replacedSecrets],
    hasComments: fileText !== null,
    limitErrorMessage: describeExceededLimit(linkContent, fragment),
  }
}

/** Returns the fragment for the address bar, or null if it exceeds the limits of a link. */
export function encodeAddressBarFragment(config: Config, base: LinkBase): string | null {
  const { safeConfig: configWithoutFreeText, omittedContent } = omitPossibleSecretsForUrl(config)
  const { safeConfig } = redactConfigForLink(configWithoutFreeText)
  const linkContent = addOmittedContent(buildLinkContent(safeConfig, base, {}), omittedContent)
  const fragment = writeFragment(linkContent)
  return describeExceededLimit(linkContent, fragment) === null ? fragment : null
}

/**
 * Returns the content of a link for a config: the differences from the base, under one-letter keys.
 * @param senderTexts may have the sender's `note`, and `file`, which is the values file with its comments. A
 *   link with `file` needs no separate overrides.
 */
export function buildLinkContent(
  config: Config,
  base: LinkBase,
  place: LinkPlace,
  senderTexts: JsonObject = {},
): LinkContent {
  // The user can mark a value, or a substring of it, as "Not a secret". The link stores only the path of each
  // mark. If two substrings of a value are marked, its path is listed twice.
  const notSecretPaths = listValidNotSecretMarks(config).map(({ path }) => path)
  const hasValuesFile = Object.hasOwn(senderTexts, 'file')
  const optionalParts = {
    r: pickChangedFields(config.release, base.release), // release
    k: pickChangedFields(config.cluster, base.cluster), // host cluster
    v: hasValuesFile ? undefined : omitIfEmpty(config.overrides), // values
    m: omitIfEmpty(config.mutes), // muted rules
    s: notSecretPaths.length > 0 ? notSecretPaths : undefined, // "Not a secret"
    p: pickChangedFields(place, {}), // place in the wizard
    n: omitIfEmpty(senderTexts), // note and file
  }
  const presentParts = Object.entries(optionalParts).filter(([, part]) => part !== undefined)
  // Every link has `c`, the chart version.
  return { c: config.chart, ...Object.fromEntries(presentParts) }
}

/** Adds the part `x`, which tells the receiver what the link lacks. */
function addOmittedContent(
  linkContent: LinkContent,
  omittedContent: ReturnType<typeof findStillOmittedContent>,
): LinkContent {
  return omittedContent ? { ...linkContent, x: { ...omittedContent } } : linkContent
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
 * Returns the values file with its comments and without secrets. Returns null if the file is empty or too
 * long, or if reading it would not give `redactedOverrides`.
 */
function buildSharedFile(config: Config, redactedOverrides: JsonObject): string | null {
  // So far, only the values are redacted. `redactConfig` also redacts `text`, the values file with its
  // comments.
  const { config: fullyRedactedConfig } = redactConfig(config)
  const text = writeOverridesIntoText(fullyRedactedConfig.text, redactedOverrides)
  if (text.trim() === '' || text.length > senderTextLimits.file) return null
  const parsed = readValues(text)
  return parsed.ok && isSameJson(parsed.values, redactedOverrides) ? text : null
}

function describeExceededLimit(linkContent: LinkContent, fragment: string): string | null {
  if (fragment.length > linkLimits.fragment)
    return t`The link has ${fragment.length} characters; the limit is ${linkLimits.fragment}.`
  return linkContentSchema.safeParse(linkContent).success
    ? null
    : t`The configuration is too large or too deeply nested, or contains names that links do not allow.`
}
