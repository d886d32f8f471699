// Entry point for sharing configurations in links: it encodes a config as a URL fragment, without its
// secrets. A link stores only what differs from a base config, under one-letter keys (see `toSparseConfig`).
import { t } from '../../../i18n/index.ts'
import { type Config, type RunningReleaseState } from '../../config.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { linkLimits, writeFragment, type LinkBase, type LinkPlace, type LinkContent } from './codecs.ts'
import { omitFreeTextForUrl, findUnrestoredContent } from './address.ts'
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

const omitIfEmpty = (map: JsonObject): JsonObject | undefined =>
  Object.keys(map).length > 0 ? map : undefined

function findDifferences(value: object, base: object): JsonObject | undefined {
  const defaults = new Map<string, Json>(Object.entries(base))
  const entries = Object.entries(value) as [string, Json][]
  return omitIfEmpty(
    Object.fromEntries(entries.filter(([key, item]) => !isSameJson(item, defaults.get(key)))),
  )
}

/**
 * Returns the content of a link for a config: the differences from the base. `extras` can have the sender's
 * `note`, and the values `file` with its comments, which then replaces the values.
 */
export function toSparseConfig(
  config: Config,
  base: LinkBase,
  place: LinkPlace,
  extras: JsonObject = {},
): LinkContent {
  // The user can mark parts of a value as "Not a secret". Its path is listed once for each marked part,
  // because decoding counts them.
  const notSecretPaths = listValidNotSecretMarks(config).map(({ path }) => path)
  const parts = {
    r: findDifferences(config.release, base.release),
    k: findDifferences(config.cluster, base.cluster),
    v: Object.hasOwn(extras, 'file') ? undefined : omitIfEmpty(config.overrides),
    m: omitIfEmpty(config.mutes),
    s: notSecretPaths.length > 0 ? notSecretPaths : undefined,
    p: findDifferences(place, {}),
    n: omitIfEmpty(extras),
  }
  return { c: config.chart, ...Object.fromEntries(Object.entries(parts).filter(([, part]) => part)) }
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
 * Returns the running release without its label and the user's own file, which is long and may contain
 * anything.
 */
function removeFileAndLabel(previous: RunningReleaseState): RunningReleaseState {
  const { file: _, label: __, ...rest } = previous
  return rest
}

/** Returns the config with its secrets replaced by placeholders, and the list of those secrets. */
function redactLinkContent(config: Config): {
  readonly config: Config
  readonly omitted: readonly RedactedSecret[]
} {
  const { previous } = config.cluster
  const marks = listValidNotSecretMarks(config)
  const redactedOverrides = redact(config.overrides, config.notSecret)
  const redactedRunningValues = previous && redact(previous.values, marks)
  const reasons = Object.entries(config.mutes).map(([rule, reason]) => ({
    rule,
    ...redactProse(reason, ['mutes', rule], config),
  }))
  return {
    config: {
      ...config,
      overrides: redactedOverrides.values,
      notSecret: redactNotSecretMarks(marks, redactedOverrides.values),
      cluster: {
        ...config.cluster,
        previous:
          previous &&
          redactedRunningValues &&
          removeFileAndLabel({ ...previous, values: redactedRunningValues.values }),
      },
      mutes: Object.fromEntries(reasons.map(({ rule, text }) => [rule, text])),
    },
    omitted: [
      ...redactedOverrides.redactedSecrets,
      ...reasons.flatMap(({ omitted }) => omitted),
      ...(redactedRunningValues?.redactedSecrets ?? []).map(({ path, ...rest }) => ({
        ...rest,
        path: ['cluster', 'previous', 'values', ...path],
      })),
    ],
  }
}

/**
 * Hides secrets in a text that the user wrote about the values, such as the note. This includes a bare copy
 * of a password from the new or the running values, as in "we rotate hunter2x soon".
 */
function redactProse(
  input: string,
  path: Path,
  { overrides, cluster }: Config,
): { readonly text: string; readonly omitted: readonly RedactedSecret[] } {
  const text = redactTextAndCopies(input, [overrides, cluster.previous?.values ?? {}])
  // `hideSecrets` gives no reason, so the text is also redacted as if it were a value.
  const [omission] = redact({ note: input }).redactedSecrets
  if (text === input) return { text, omitted: [] }
  return { text, omitted: [{ path, reason: omission?.reason ?? 'name says secret' }] }
}

function describeExceededLimit(sparse: LinkContent, fragment: string): string | null {
  if (fragment.length > linkLimits.fragment)
    return t`The link has ${fragment.length} characters; the limit is ${linkLimits.fragment}.`
  return linkContentSchema.safeParse(sparse).success
    ? null
    : t`The configuration is too large or too deeply nested, or contains names that links do not allow.`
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

/**
 * Returns the URL fragment that restores a config without its secrets: chart, release, host cluster, values,
 * mutes, and the place in the wizard. `base`: the configuration that an empty link represents.
 */
export function encodeLink(
  config: Config,
  base: LinkBase,
  place: LinkPlace = {},
  { note: senderNote = '', withComments = false }: LinkExtras = {},
): EncodedLink {
  const { config: safeConfig, omitted } = redactLinkContent(config)
  const { text, omitted: omittedFromNote } = redactProse(senderNote.trim(), ['note'], config)
  const note = text.slice(0, senderTextLimits.note)
  const file = withComments ? buildSharedFile(config, safeConfig.overrides) : null
  const missing = findUnrestoredContent(config)
  const sparse = {
    ...toSparseConfig(safeConfig, base, place, { ...(note && { note }), ...(file !== null && { file }) }),
    // `x` lists what the link lacks.
    ...(missing && { x: { ...missing } }),
  }
  const fragment = writeFragment(sparse)
  return {
    fragment,
    replacedSecrets: [...omitted, ...omittedFromNote],
    hasComments: file !== null,
    limitErrorMessage: describeExceededLimit(sparse, fragment),
  }
}

/**
 * Returns the fragment for the address bar: the allow-listed settings, and a list of those left out. Returns
 * null if it exceeds the limits of a link.
 */
export function encodeAddressBarFragment(config: Config, base: LinkBase): string | null {
  const { safeConfig, omittedContent } = omitFreeTextForUrl(config)
  const sparse = {
    ...toSparseConfig(redactLinkContent(safeConfig).config, base, {}),
    ...(omittedContent && { x: { ...omittedContent } }),
  }
  const fragment = writeFragment(sparse)
  return describeExceededLimit(sparse, fragment) === null ? fragment : null
}
