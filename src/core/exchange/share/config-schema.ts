import * as z from 'zod/mini'
import { ownerKinds, type Config } from '../../config.ts'
import { fleetNamePattern, fleetRepositoryPattern, maxFleetSize } from '../../cluster/assumptions/fleet.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { installerIds } from '../../tool-names.ts'
import { platformSchema, readStoredHost } from './host-schema.ts'
import { restoreMarks } from '../../cluster/secrets/stored-marks.ts'
import { fromStoredConfig } from './stored-keys.ts'

// Validates configurations that come from outside the program: shared links, and drafts in the browser's
// storage. All sizes are limited, because a link may come from a stranger.

/**
 * The limits of a values tree: its depth, its number of nodes, and the characters of a key and of a string.
 */
const linkLimits = { depth: 40, nodes: 20_000, key: 1000, text: 100_000 }
/** A draft may be as large as any file that the page can open. */
const draftLimits = { depth: 100, nodes: 200_000, key: 1_048_576, text: 1_048_576 }

/**
 * Checks whether a JSON tree is within the limits for external input, and has no key that could reach a
 * prototype.
 */
function isBounded(root: Json, limits: typeof linkLimits): boolean {
  let nodeCount = 0
  const visit = (value: Json, depth: number): boolean => {
    nodeCount++
    if (nodeCount > limits.nodes || depth > limits.depth) return false
    if (typeof value === 'string') return value.length <= limits.text
    if (typeof value === 'number') return Number.isFinite(value)
    if (typeof value !== 'object' || value === null) return true
    return Object.entries(value).every(
      ([key, child]) => key !== '__proto__' && key.length <= limits.key && visit(child, depth + 1),
    )
  }
  return visit(root, 0)
}

const createValuesSchema = (limits: typeof linkLimits) =>
  z.custom<JsonObject>(
    (value) =>
      typeof value === 'object' && value !== null && !Array.isArray(value) && isBounded(value, limits),
  )
const values = createValuesSchema(linkLimits)
const draftValues = createValuesSchema(draftLimits)
/**
 * A minor version (`0.36`), or the user's own chart package: its version, `@`, and 16 hex digits of its
 * digest.
 */
const chart = z.string().check(z.regex(/^\d{1,3}\.\d{1,4}(?:[\w.+-]{1,100}@[0-9a-f]{16})?$/))
const count = z.nullable(z.int().check(z.minimum(0), z.maximum(100_000)))

const name = z.string().check(z.maxLength(253))
const release = z.strictObject({ name, namespace: name, isUpgrade: z.boolean() })
const tool = z.enum(installerIds)
/** The release that already runs, for which the config is an upgrade. */
const runningReleaseFields = {
  chart,
  values,
  version: z.optional(z.string().check(z.regex(/^\d{1,3}\.\d{1,4}\.\d{1,4}[\w.+-]{0,64}$/))),
  isPatched: z.optional(z.boolean()),
  created: z.optional(chart),
  installer: z.optional(
    z.strictObject({
      tool,
      name,
      namespace: name,
      storageNamespace: z.optional(name),
      wrapper: z.optional(name),
      owners: z.optional(
        z
          .array(z.strictObject({ kind: z.enum(ownerKinds), name, namespace: name }))
          .check(z.minLength(1), z.maxLength(20)),
      ),
      isRendered: z.optional(z.literal(true)),
      isAutomatic: z.optional(z.literal(true)),
      areInputsKnown: z.optional(z.literal(false)),
      timeoutMinutes: z.optional(z.number()),
    }),
  ),
}
const cluster = z.strictObject({
  intent: z.enum(['development', 'staging', 'production']),
  platform: z.nullable(platformSchema),
  kubeVersion: z.nullable(z.string().check(z.maxLength(64))),
  nodes: count,
  zones: count,
  licence: z.nullable(z.enum(['none', 'free', 'paid'])),
  previous: z.nullable(z.strictObject(runningReleaseFields)),
  tool: z.optional(tool),
  fleet: z.optional(
    z.strictObject({
      kind: z.enum(['one', 'several', 'pull-requests']),
      names: z.array(z.string().check(z.regex(fleetNamePattern))).check(z.maxLength(maxFleetSize)),
      repository: z.string().check(z.regex(fleetRepositoryPattern)),
    }),
  ),
  confirmed: z.optional(
    z.array(z.enum(['name', 'state', 'purpose', 'installer', 'chart'])).check(z.maxLength(10)),
  ),
})

/**
 * Silenced rules: the user's reason by rule ID. IDs may come from any version of the wizard. `__proto__` is
 * rejected first, because `z.record` would silently skip it.
 */
const mutes = z.pipe(
  z.custom<Record<string, unknown>>(
    (value) => typeof value === 'object' && value !== null && !Object.hasOwn(value, '__proto__'),
  ),
  z
    .record(z.string().check(z.regex(/^[a-z0-9][a-z0-9-]{0,63}$/)), z.string().check(z.maxLength(500)))
    .check(z.refine((reasons) => Object.keys(reasons).length <= 400)),
)
/** The IDs of the checks and questions that the user has confirmed, from any version of the wizard. */
const confirmedCheckIds = z.array(z.string().check(z.maxLength(400))).check(z.maxLength(200))
const text = z.string().check(z.maxLength(draftLimits.text))

const id = z.string().check(z.regex(/^[a-z][a-z0-9-]{0,63}$/))
/**
 * The chosen starting point: `card` is its ID, `boxes` has the IDs of its options, and `text` is its values
 * file.
 */
const startingPoint = z.strictObject({
  card: z.nullable(id),
  boxes: z.array(id).check(z.maxLength(20)),
  text,
  isGiven: z.optional(z.boolean()),
})

/**
 * The values that were put aside when the user changed an answer, so that they can be restored. `plain` has
 * the values that the answer writes by itself, and `wanted` those that the user had.
 */
const setAsideAnswer = z.strictObject({
  choice: z.string().check(z.maxLength(200)),
  answer: z.string().check(z.maxLength(200)),
  plain: draftValues,
  wanted: draftValues,
  facts: z.optional(z.pick(cluster, { nodes: true, zones: true, tool: true })),
  isVerbatim: z.optional(z.literal(true)),
})

const path = z.array(z.string().check(z.maxLength(linkLimits.key))).check(z.maxLength(linkLimits.depth))
const notSecretMark = z.strictObject({ path, value: z.union([text, z.number()]), part: z.optional(text) })

/**
 * Drafts include the user's own installation file; links never do, because their recipients do not own it.
 */
const clusterWithFile = z.extend(cluster, {
  previous: z.nullable(
    z.strictObject({
      ...runningReleaseFields,
      values: draftValues,
      file: z.optional(text),
      label: z.optional(text),
    }),
  ),
})

/** A draft: strict and bounded, with typed fields. Fields that the first drafts did not have are optional. */
const configSchema = z.strictObject({
  chart,
  release,
  cluster: clusterWithFile,
  host: z.optional(z.unknown()),
  overrides: draftValues,
  text: z.prefault(text, ''),
  // The editor's text while it is not valid.
  unread: z.prefault(z.nullable(text), null),
  mutes: z.prefault(mutes, {}),
  ticks: z.prefault(confirmedCheckIds, []),
  start: z.prefault(startingPoint, { card: null, boxes: [], text: '' }),
  aside: z.prefault(z.array(setAsideAnswer).check(z.maxLength(1000)), []),
  notSecret: z.optional(z.array(notSecretMark).check(z.maxLength(1000))),
})

/** A step or tab of any version of the wizard. */
const place = z.optional(id)

/** Limits of the notes in a link, in characters. */
export const noteLimits = { note: 500, file: 131_072 } as const

/** The parts of a configuration, other than known settings, that the URL in the address bar may leave out. */
export const missingParts = ['unknown', 'running', 'release', 'unread', 'mutes', 'comments'] as const

/**
 * The content of a link: `c` chart, `r` release, `k` host cluster, `v` values, `m` silenced rules, `s` paths
 * marked "Not a secret", `p` the step and tab to open, `n` the sender's note and values file, `x` what the
 * link leaves out.
 */
export const sparseSchema = z.strictObject({
  c: chart,
  r: z.optional(z.partial(release)),
  k: z.optional(z.partial(cluster)),
  v: z.optional(values),
  m: z.optional(mutes),
  s: z.optional(z.array(path).check(z.maxLength(1000))),
  p: z.optional(z.strictObject({ step: place, tab: place })),
  n: z.optional(
    z.strictObject({
      note: z.optional(z.string().check(z.maxLength(noteLimits.note))),
      file: z.optional(z.string().check(z.maxLength(noteLimits.file))),
    }),
  ),
  x: z.optional(
    z.strictObject({
      settings: z.array(z.string().check(z.maxLength(200))).check(z.maxLength(2000)),
      parts: z.array(z.enum(missingParts)).check(z.maxLength(missingParts.length)),
    }),
  ),
})

/** Checks whether values from an external source are within the limits. */
export const areValuesWithinLimits = (candidate: JsonObject): boolean => values.safeParse(candidate).success

/** Validates a stored config, which may come from anywhere; null if it is invalid. */
export function readConfig(value: unknown): Config | null {
  const result = configSchema.safeParse(value)
  if (!result.success) return null
  return restoreMarks(fromStoredConfig({ ...result.data, host: readStoredHost(result.data.host) }))
}
