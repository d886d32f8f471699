// Entry point for sharing configurations in links: it encodes a config as a URL fragment, and decodes it
// again. A link stores only what differs from a base config, under one-letter keys (see `partNames`).
import type * as z from 'zod/mini'
import { t } from '../../../i18n/index.ts'
import { minors } from '../../chart/catalog/catalog.ts'
import { noPresetStart, type Cluster, type Config, type PreviousRelease, type Release } from '../../config.ts'
import { compareMinors, isPackageId } from '../../text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { reviseText } from '../../revise-text.ts'
import { formatPath, equals } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { findOmittedSecrets } from '../../text/values/placeholders.ts'
import {
  linkCodecs,
  linkLimits,
  writeFragment,
  type LinkBase,
  type LinkPlace,
  type SparseConfig,
} from './codecs.ts'
import {
  describeMissing,
  normalizeMissingContent,
  type MissingContent,
  reduceToAddress,
  findStillMissingContent,
} from './address.ts'
import { areValuesWithinLimits, noteLimits, sparseSchema } from './config-schema.ts'
import { hideSecrets, redact, redactConfig, type Omission } from '../../cluster/secrets/redact.ts'
import { listCurrentMarks, createNotSecretMark, redactMarks } from '../../cluster/secrets/marks.ts'
import { restoreMarks } from '../../cluster/secrets/stored-marks.ts'
export { noteLimits } from './config-schema.ts'
export {
  hideSecrets,
  redact,
  type Omission,
  type Redacted,
  redactConfig,
  type RedactedConfig,
} from '../../cluster/secrets/redact.ts'
export { listCurrentMarks, createNotSecretMark } from '../../cluster/secrets/marks.ts'
export { secretPlaceholder } from '../../text/values/placeholders.ts'

/**
 * Returns the chart minor version itself if it is offered, else the next later one, else the newest; null if
 * none is offered.
 */
function findNearestMinor(minor: string, offeredMinors: readonly string[]): string | null {
  // Packages are not offered by the wizard: the link's recipient has to provide them.
  if (offeredMinors.includes(minor) || isPackageId(minor)) return minor
  const sorted = offeredMinors.toSorted(compareMinors)
  return sorted.find((candidate) => compareMinors(candidate, minor) > 0) ?? sorted.at(-1) ?? null
}

/** Why a link cannot be opened. */
export type LinkProblem = 'not-a-link' | 'too-long' | 'unknown-codec' | 'damaged' | 'invalid'

export type DecodedLink =
  | {
      readonly ok: true
      readonly config: Config
      /** The place in the wizard that the link opens. */
      readonly place: LinkPlace
      /** The sender's note, which is untrusted plain text. Unset if there is none. */
      readonly note?: string
      /**
       * Set if the link was copied from the address bar, and lacks a part of the configuration. `notes` says
       * so, too.
       */
      readonly missing?: MissingContent
      /** One sentence for each difference from the original configuration. */
      readonly notes: readonly string[]
    }
  | { readonly ok: false; readonly problem: LinkProblem; readonly message: string }

/** Names of a link's parts in messages. */
const partNames: Readonly<Record<string, () => string>> = {
  c: () => t`chart version`,
  r: () => t`release`,
  k: () => t`host cluster`,
  v: () => t`values`,
  m: () => t`silenced rules`,
  p: () => t`step`,
  n: () => t`note`,
}
/** Number of secrets named in a note; others are counted. */
const maxNamedSecrets = 3

const createFailure = (problem: LinkProblem, message: string): DecodedLink => ({
  ok: false,
  problem,
  message,
})

/**
 * Returns the config of a link, written with any codec. A chart version that is not offered is replaced by
 * the next later one, which `notes` mentions. Length, decompressed size, depth and node count are limited,
 * and the schema is strict. Never throws.
 */
export function decodeLink(
  fragment: string,
  base: LinkBase,
  offeredMinors: readonly string[] = minors,
): DecodedLink {
  if (fragment.length > linkLimits.fragment)
    return createFailure(
      'too-long',
      t`The link is longer than ${linkLimits.fragment} characters, so it was not opened.`,
    )
  // A fragment has the form `VERSION.PAYLOAD`.
  const [, version, payload = ''] = /^(\d{1,9})\.(.*)$/s.exec(fragment) ?? []
  if (version === undefined) return createFailure('not-a-link', t`This address contains no configuration.`)
  const codec = linkCodecs.find((candidate) => candidate.version === version)
  if (!codec)
    return createFailure(
      'unknown-codec',
      t`The link has format ${version}, which this version of the wizard does not support. Reload the page to update it.`,
    )
  const json = codec.read(payload)
  if (json === undefined)
    return createFailure(
      'damaged',
      t`The link is damaged or incomplete. Copy it again, or ask the sender for a new one.`,
    )
  return restoreConfig(json, base, offeredMinors)
}

function restoreConfig(json: Json, base: LinkBase, offeredMinors: readonly string[]): DecodedLink {
  const result = sparseSchema.safeParse(json)
  if (!result.success) return createFailure('invalid', describeSchemaIssue(result.error.issues[0]))
  const {
    c: linkChart,
    r: releaseFields,
    k: clusterFields,
    v: linkValues = {},
    m: mutes = {},
    s: notSecretPaths = [],
    p: place = {},
    n: { note = '', file = '' } = {},
    x: missingContent,
  } = result.data
  const chart = findNearestMinor(linkChart, offeredMinors)
  if (chart === null) return createFailure('invalid', t`No available chart version can open this link.`)
  // A link has either the values, or a whole values file with its comments.
  const parsed = file === '' ? { ok: true as const, values: linkValues } : readValues(file)
  if (!parsed.ok || !areValuesWithinLimits(parsed.values))
    return createFailure('invalid', describeInvalidValues())
  // The marks "Not a secret" are rebuilt from paths alone, so they can cover only values that the link
  // contains anyway.
  const notSecret = notSecretPaths.flatMap((path) => createNotSecretMark(parsed.values, path) ?? [])
  const config = restoreMarks({
    chart,
    release: { ...base.release, ...releaseFields } as Release,
    cluster: { ...base.cluster, ...clusterFields } as Cluster,
    host: null,
    overrides: parsed.values,
    text: file,
    invalidText: null,
    mutes,
    confirmedChecks: [],
    start: noPresetStart,
    aside: [],
    ...(notSecret.length > 0 && { notSecret }),
  })
  const missing = missingContent && normalizeMissingContent(missingContent)
  return {
    ok: true,
    config,
    place: place as LinkPlace,
    ...(note.trim() && { note: note.trim() }),
    ...(missing && { missing }),
    notes: [
      ...(missing ? describeMissing(missing, config) : []),
      ...explainChartChange(linkChart, chart),
      ...explainOmittedSecrets(config),
    ],
  }
}

const describeInvalidValues = (): string =>
  t`The link was not opened: its values are not a map, or are too large or too deeply nested.`

/** Names the invalid part. Keys of the values are not repeated, because they come from a stranger. */
function describeSchemaIssue(issue: z.core.$ZodIssue | undefined): string {
  const [part, ...innerPath] = issue?.path.map(String) ?? []
  const name = part === undefined || !Object.hasOwn(partNames, part) ? undefined : partNames[part]?.()
  if (name === undefined) return t`The link does not contain a valid configuration.`
  if (part === 'v') return describeInvalidValues()
  // The inner key of the silenced rules (`m`) is not named either, because the sender has chosen it.
  const where = part === 'm' || innerPath.length === 0 ? '' : ` (${innerPath[0] ?? ''})`
  return t`The link was not opened: invalid ${name}${where}.`
}

function explainChartChange(requestedChart: string, openedChart: string): readonly string[] {
  if (requestedChart === openedChart) return []
  return [
    t`The link is for chart ${requestedChart}, which is not available here. It was opened with ${openedChart}; findings list settings that this version lacks.`,
  ]
}

function explainOmittedSecrets({ overrides }: Config): readonly string[] {
  const paths = findOmittedSecrets(overrides)
  if (paths.length === 0) return []
  const list = paths.slice(0, maxNamedSecrets).map((path) => formatPath(path))
  if (paths.length > maxNamedSecrets) list.push(t`${paths.length - maxNamedSecrets} more`)
  return [t`Secrets were replaced in the link. Fill them in: ${list.join(', ')}.`]
}

const omitIfEmpty = (map: JsonObject): JsonObject | undefined =>
  Object.keys(map).length > 0 ? map : undefined

function findDifferences(value: object, base: object): JsonObject | undefined {
  const defaults = new Map<string, Json>(Object.entries(base))
  const entries = Object.entries(value) as [string, Json][]
  return omitIfEmpty(Object.fromEntries(entries.filter(([key, item]) => !equals(item, defaults.get(key)))))
}

/**
 * Returns the content of a link for a config: the differences from the base. `notes` has the note of the
 * sender and the file with comments.
 */
export function toSparseConfig(
  config: Config,
  base: LinkBase,
  place: LinkPlace,
  notes: JsonObject = {},
): SparseConfig {
  // A path is repeated for each marked part of its text, which `restoreMarks` counts.
  const notSecretPaths = listCurrentMarks(config).map(({ path }) => path)
  // The keys are r: release, k: host cluster, v: values, m: silenced rules, s: "Not a secret", p: place, n:
  // notes.
  const parts = {
    r: findDifferences(config.release, base.release),
    k: findDifferences(config.cluster, base.cluster),
    v: Object.hasOwn(notes, 'file') ? undefined : omitIfEmpty(config.overrides),
    m: omitIfEmpty(config.mutes),
    s: notSecretPaths.length > 0 ? notSecretPaths : undefined,
    p: findDifferences(place, {}),
    n: omitIfEmpty(notes),
  }
  return { c: config.chart, ...Object.fromEntries(Object.entries(parts).filter(([, part]) => part)) }
}

/** The extras that the sender adds to a link. */
export interface SenderNotes {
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
  readonly omitted: readonly Omission[]
  readonly hasComments: boolean
  /** Why the link cannot be opened, if the configuration exceeds the limits of a link; else null. */
  readonly obstacle: string | null
}

/** Returns the installed release without the user's own file, which is long and may contain anything. */
function removeUserFile(previous: PreviousRelease): PreviousRelease {
  const { file: _, label: __, ...rest } = previous
  return rest
}

/** Returns the config with its secrets replaced by placeholders, and the list of those secrets. */
function removeSecrets(config: Config): { readonly config: Config; readonly omitted: readonly Omission[] } {
  const { previous } = config.cluster
  const marks = listCurrentMarks(config)
  const redactedOverrides = redact(config.overrides, config.notSecret)
  const redactedRunningValues = previous && redact(previous.values, marks)
  const reasons = Object.entries(config.mutes).map(([rule, reason]) => ({
    rule,
    ...hideInProse(reason, ['mutes', rule], config),
  }))
  return {
    config: {
      ...config,
      overrides: redactedOverrides.values,
      notSecret: redactMarks(marks, redactedOverrides.values),
      cluster: {
        ...config.cluster,
        previous:
          previous &&
          redactedRunningValues &&
          removeUserFile({ ...previous, values: redactedRunningValues.values }),
      },
      mutes: Object.fromEntries(reasons.map(({ rule, text }) => [rule, text])),
    },
    omitted: [
      ...redactedOverrides.omitted,
      ...reasons.flatMap(({ omitted }) => omitted),
      ...(redactedRunningValues?.omitted ?? []).map(({ path, ...rest }) => ({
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
function hideInProse(
  input: string,
  path: Path,
  { overrides, cluster }: Config,
): { readonly text: string; readonly omitted: readonly Omission[] } {
  const text = hideSecrets(input, [overrides, cluster.previous?.values ?? {}])
  const [omission] = redact({ note: input }).omitted
  return { text, omitted: text === input ? [] : [{ path, reason: omission?.reason ?? 'name says secret' }] }
}

function findObstacle(sparse: SparseConfig, fragment: string): string | null {
  if (fragment.length > linkLimits.fragment)
    return t`The link has ${fragment.length} characters; the limit is ${linkLimits.fragment}.`
  return sparseSchema.safeParse(sparse).success
    ? null
    : t`The configuration is too large or too deeply nested, or contains names that links do not allow.`
}

/**
 * Returns the values file with its comments and without secrets; null if it is too long or would restore
 * other values.
 */
function buildSharedFile(config: Config, overrides: JsonObject): string | null {
  const text = reviseText(redactConfig(config).config.text, overrides)
  if (text.trim() === '' || text.length > noteLimits.file) return null
  const parsed = readValues(text)
  return parsed.ok && equals(parsed.values, overrides) ? text : null
}

/**
 * Returns the URL fragment that restores a config without its secrets: chart, release, host cluster, values,
 * mutes, and the place in the wizard. `base`: the configuration that an empty link represents.
 */
export function encodeLink(
  config: Config,
  base: LinkBase,
  place: LinkPlace = {},
  { note: senderNote = '', withComments = false }: SenderNotes = {},
): EncodedLink {
  const { config: safeConfig, omitted } = removeSecrets(config)
  const { text, omitted: omittedFromNote } = hideInProse(senderNote.trim(), ['note'], config)
  const note = text.slice(0, noteLimits.note)
  const file = withComments ? buildSharedFile(config, safeConfig.overrides) : null
  const missing = findStillMissingContent(config)
  const sparse = {
    ...toSparseConfig(safeConfig, base, place, { ...(note && { note }), ...(file !== null && { file }) }),
    // `x` lists what the link lacks.
    ...(missing && { x: { ...missing } }),
  }
  const fragment = writeFragment(sparse)
  return {
    fragment,
    omitted: [...omitted, ...omittedFromNote],
    hasComments: file !== null,
    obstacle: findObstacle(sparse, fragment),
  }
}

/**
 * Returns the fragment for the address bar: the allow-listed settings, and a list of those left out. Returns
 * null if it exceeds the limits of a link.
 */
export function encodeAddress(config: Config, base: LinkBase): string | null {
  const { safe, missing } = reduceToAddress(config)
  const sparse = {
    ...toSparseConfig(removeSecrets(safe).config, base, {}),
    ...(missing && { x: { ...missing } }),
  }
  const fragment = writeFragment(sparse)
  return findObstacle(sparse, fragment) === null ? fragment : null
}
