import { applyEdit } from '../../apply.ts'
import { describeField, supportsSetting } from '../../chart/catalog/fields.ts'
import { migrateValues } from '../../chart/catalog/migrate.ts'
import { validateValues } from '../../chart/catalog/validate.ts'
import { paths } from '../../cluster/topology/paths.ts'
import { isPolicyRendered, quotaSwitches } from '../../cluster/topology/resources.ts'
import { defaultConfig, type Edit } from '../../config.ts'
import { quantityToNumber } from '../../text/formats/quantity.ts'
import { put, type Json, type Path, type JsonArray, type JsonObject, isObject } from '../../text/json.ts'
import { coalesceValues } from '../../text/values/coalesce.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { equals, formatPath, get, isPathPrefix, read, unset } from '../../text/values/tree.ts'
import type { RuleContext, Fix, Finding } from './rule.ts'
import { updateManifests } from '../../text/values/manifest-text.ts'

// Helpers with which rules build their fixes, and the check that a `safe` fix loses no input. A `safe` fix is
// applied with one click or by `lint --fix`; a `confirm` fix needs the user's approval.

/**
 * The most findings of one rule that get a fix, because checking each fix takes time in proportion to the
 * size of its list or file. The remaining findings get their fixes once the first ones are resolved.
 */
export const maxFixes = 100

/** Builds edits that set or remove one value. */
export const editValue = {
  set: (path: Path, value: Json): Edit => ({ op: 'set', path, value }),
  unset: (path: Path): Edit => ({ op: 'unset', path }),
}

/**
 * Builds edits of lists. Helm replaces lists as a whole, so a single item can be edited only if the list is
 * in the overrides. A default list must be written out first.
 */
export const editList = {
  /** Replaces an item. `path` ends with its index. */
  replace(context: RuleContext, path: Path, item: Json): Edit {
    const list = path.slice(0, -1)
    if (Array.isArray(get(context.overrides, list))) return editValue.set(path, item)
    return editValue.set(list, read.list(context.values, list).with(Number(path.at(-1)), item))
  },
  /**
   * Removes `count` items, and inserts `replacements` in their place. `path` ends with the index of the first
   * item.
   */
  remove(context: RuleContext, path: Path, count = 1, replacements: JsonArray = []): Edit {
    const list = path.slice(0, -1)
    return {
      op: 'set',
      path: list,
      // Computed lazily: each of thousands of items may have such a fix, and only the first `maxFixes` are
      // read.
      get value() {
        return read.list(context.values, list).toSpliced(Number(path.at(-1)), count, ...replacements)
      },
    }
  },
  append(context: RuleContext, list: Path, ...items: JsonArray): Edit {
    return editValue.set(list, [...read.list(context.values, list), ...items])
  },
}

/** Builds a fix from its button label and its edits. */
export const fix = {
  safe: (title: string, ...edits: readonly Edit[]): Fix => ({ kind: 'safe', title, patch: { edits } }),
  confirm: (title: string, ...edits: readonly Edit[]): Fix => ({ kind: 'confirm', title, patch: { edits } }),
}

/** Adds a manifest to those that the chart deploys on the host cluster. */
export function addHostManifest(values: JsonObject, manifest: string): Edit {
  const currentManifests = read.text(values, paths.hostManifestsTemplate).replace(/\s+$/, '')
  return editValue.set(
    paths.hostManifestsTemplate,
    currentManifests === '' ? manifest : `${currentManifests}\n---\n${manifest}`,
  )
}

/**
 * Replaces one document of the multi-document string at `path`. By default, that string is the host
 * manifests.
 */
export function changeHostManifest(
  values: JsonObject,
  manifest: string,
  newManifest: string,
  path = paths.hostManifestsTemplate,
): Edit {
  const manifestsText = read.text(values, path)
  const isTargetManifest = (text: string): boolean => text.trim() === manifest.trim()
  return editValue.set(
    path,
    updateManifests(manifestsText, isTargetManifest, () => newManifest),
  )
}

/**
 * Scales the control plane to 1 replica, and removes its disruption budget, which would block node drains or
 * protect nothing.
 */
export function buildSingleReplicaEdits(values: JsonObject): readonly Edit[] {
  const hasBudget = read.flag(values, [...paths.podDisruptionBudget, 'enabled'])
  return [
    editValue.set(paths.replicas, 1),
    ...(hasBudget ? [editValue.unset(paths.podDisruptionBudget)] : []),
  ]
}

/**
 * Converts a text to a valid Service name: lowercase letters, digits and dashes. Adds `prefix` if it would
 * not start with a letter.
 */
export function toServiceName(name: string, prefix = 'vc-'): string {
  const cleanName = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
  return /^[a-z]/.test(cleanName) ? cleanName : `${prefix}${cleanName}`.replace(/-+$/, '')
}

/**
 * A value that differs between two versions of the overrides. It describes a loss, or, if the versions are
 * compared in reverse, a gain: `before` is then the added value.
 */
interface ValueChange {
  readonly path: Path
  readonly before: Json
  readonly after: Json | undefined
}

/**
 * Changes a fix from `safe` to `confirm` if it would lose input, write an assumed name or tighten a limit. A
 * safe fix may only replace an invalid value, correct its spelling, or move it from a removed key.
 */
export function downgradeUnsoundFix(offeredFix: Fix, finding: Finding, context: RuleContext): Fix {
  const keepsKind = offeredFix.kind === 'confirm' || isSafeToApply(offeredFix, finding, context)
  return keepsKind ? offeredFix : { ...offeredFix, kind: 'confirm' }
}

function isSafeToApply({ patch }: Fix, finding: Finding, context: RuleContext): boolean {
  // A fix that does more than edit single values is not safe. Only for an error may it change the release.
  if (patch.chart !== undefined || patch.cluster || patch.overrides) return false
  if (patch.release && finding.severity !== 'error') return false
  const { edits = [] } = patch
  const allOverrides = pickEditedBranches(context.allOverrides ?? context.overrides, edits)
  const after = edits.reduce(applyEdit, allOverrides)
  const losses = findLostValues(allOverrides, after)
  const gains = findLostValues(after, allOverrides)
  const isAllowed = (loss: ValueChange): boolean =>
    !isPlaceholder(loss.before) &&
    (isRespelt(loss) ||
      isQuoted(loss, context) ||
      isMoved(loss, losses, gains, context) ||
      isInvalidValue(loss, finding) ||
      isSwitchedOff(loss, allOverrides, context))
  return (
    losses.every(isAllowed) &&
    !needsConsent(edits, context) &&
    !gains.some((gain) => hasAssumedName(gain, losses, context) || tightensLimit(gain, losses, context))
  )
}

/**
 * Checks whether the release name is only the default, so that a fix must not write it into the values. A new
 * virtual cluster in the web page is the exception: it will be installed under the name that the page shows.
 */
export const isNameUnknown = ({ assumedFacts, isPage, release, deployed }: RuleContext): boolean =>
  assumedFacts?.includes('name') === true &&
  release.name === defaultConfig.release.name &&
  (isPage !== true || release.isUpgrade || deployed !== null)

function hasAssumedName(
  { before: added }: ValueChange,
  losses: readonly ValueChange[],
  context: RuleContext,
): boolean {
  const hasName = (value: Json): boolean => JSON.stringify(value).includes(context.release.name)
  return isNameUnknown(context) && hasName(added) && !losses.some(({ before }) => hasName(before))
}

/**
 * Checks whether a fix lowers a container's resource limit, or sets the first one. That is unsafe, because
 * the real usage is unknown.
 */
function tightensLimit(
  { path, before: added }: ValueChange,
  losses: readonly ValueChange[],
  context: RuleContext,
): boolean {
  const amount = path.at(-3) === 'resources' && path.at(-2) === 'limits' ? quantityToNumber(added) : null
  if (amount === null) return false
  const limitRangeDefault = isPolicyRendered(context, quotaSwitches.limits)
    ? get(context.values, ['policies', 'limitRange', 'default', ...path.slice(-1)])
    : undefined
  const currentLimit = get(context.values, path) ?? limitRangeDefault
  const wasSetByUser = losses.some(({ before }) => equals(before, added))
  if (wasSetByUser) return false
  const currentAmount = currentLimit === undefined ? Infinity : (quantityToNumber(currentLimit) ?? 0)
  return amount < currentAmount
}

/**
 * Finds the values of `before` that are missing or different in `after`. A list item that has only changed
 * its position does not count.
 */
function findLostValues(before: Json, after: Json | undefined, path: Path = []): readonly ValueChange[] {
  if (Object.is(before, after)) return []
  if (isObject(before) && (isObject(after) || after === undefined))
    return Object.entries(before).flatMap(([key, value]) =>
      findLostValues(value, after && get(after, [key]), [...path, key]),
    )
  if (Array.isArray(before) && Array.isArray(after)) return findLostListItems(before, after, path)
  return equals(before, after) ? [] : [{ path, before, after }]
}

/** Writes JSON with sorted keys, so that equal values give the same string. */
const toCanonicalJson = (value: Json): string =>
  JSON.stringify(value, (_, child: Json) =>
    isObject(child)
      ? Object.fromEntries(Object.entries(child).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : child,
  )

function findLostListItems(before: JsonArray, after: JsonArray, path: Path): readonly ValueChange[] {
  // A list may have thousands of items with a finding each, and a fix changes few of them.
  const changedIndexes: number[] = []
  for (let index = 0; index < before.length; index++)
    if (before[index] !== after[index]) changedIndexes.push(index)
  const isOneItemReplaced = before.length === after.length && changedIndexes.length === 1
  // If only one item changed, no item can have moved, so these three sets for finding moved items stay empty.
  const itemsAfter = new Set(isOneItemReplaced ? [] : after)
  const itemsBefore = new Set(isOneItemReplaced ? [] : before)
  const addedItemTexts = new Set(
    (isOneItemReplaced ? [] : after).filter((item) => !itemsBefore.has(item)).map(toCanonicalJson),
  )
  return changedIndexes.flatMap((index) => {
    const value = before[index] ?? null
    const hasMoved =
      itemsAfter.has(value) || (addedItemTexts.size > 0 && addedItemTexts.has(toCanonicalJson(value)))
    return hasMoved ? [] : findLostValues(value, after[index], [...path, String(index)])
  })
}

/** Checks whether only the spelling changes: `1 Gi` and `1Gi`, `v0.36.1` and `0.36.1`, 30 and `"30"`. */
const isRespelt = ({ before, after }: ValueChange): boolean =>
  after !== undefined &&
  normaliseSpelling(before) !== '' &&
  normaliseSpelling(before) === normaliseSpelling(after)

/** Checks whether the fix only quotes a value as it is spelt in the file: `1.10` becomes `"1.10"`. */
const isQuoted = ({ path, before, after }: ValueChange, { written: findSpelling }: RuleContext): boolean =>
  typeof after === 'string' && findSpelling?.(path, before) === after

/**
 * Keeps only letters, digits and dots, in lower case and without the `v` of a version. Returns '' for maps,
 * lists and null.
 */
const normaliseSpelling = (value: Json): string =>
  typeof value === 'object'
    ? ''
    : String(value)
        .toLowerCase()
        .replace(/^v(?=\d)|[^a-z0-9.]/g, '')

/**
 * Checks whether a removed value reappears under another key, and its old key was unknown or deprecated.
 * Equal values are counted, so that one added `true` cannot account for two removed ones.
 */
function isMoved(
  { path, before }: ValueChange,
  losses: readonly ValueChange[],
  gains: readonly ValueChange[],
  { catalog }: RuleContext,
): boolean {
  if (supportsSetting(catalog, path) && !describeField(catalog, path)?.deprecated) return false
  const hasSameValue = ({ before: value }: ValueChange): boolean =>
    equals(value, before) ||
    (normaliseSpelling(value) !== '' && normaliseSpelling(value) === normaliseSpelling(before))
  const gainCount = gains.filter(hasSameValue).length
  return gainCount > 0 && gainCount >= losses.filter(hasSameValue).length
}

/** Checks whether the value was part of a removed setting that had no effect. */
const isSwitchedOff = ({ path }: ValueChange, allOverrides: JsonObject, { catalog }: RuleContext): boolean =>
  !supportsSetting(catalog, path) &&
  migrateValues(allOverrides, catalog).moves.some(
    ({ to, edits }) => to.length === 0 && edits.some((edit) => isPathPrefix(edit.path, path)),
  )

/** Settings that reflect a deliberate choice: scheduling, numbers of pods, versions. */
const deliberateSettings =
  /^(replicas|tag|digest|version|affinity|nodeSelector|tolerations|topologySpreadConstraints)$/

/** Checks whether the value causes an error and does not reflect a deliberate choice. */
const isInvalidValue = ({ path, before }: ValueChange, { severity, paths: errorPaths }: Finding): boolean =>
  severity === 'error' &&
  typeof before !== 'boolean' &&
  !path.some((key) => deliberateSettings.test(key)) &&
  errorPaths.some((errorPath) => isPathPrefix(errorPath, path))

/**
 * Checks whether the edits change the number of pods or disable something, which needs the user's consent.
 */
const needsConsent = (edits: readonly Edit[], { values }: RuleContext): boolean =>
  edits.some((change) => {
    if (change.op === 'unset') return false
    const currentValue = get(values, change.path)
    return (
      !equals(change.value, currentValue) &&
      (change.path.at(-1) === 'replicas' || (change.value === false && currentValue === true))
    )
  })

/**
 * Adapts edits that move a value, by removing keys that are unknown at the new path. Null if the schema would
 * still reject the result, because a fix must not cause another error.
 * @param validOverrides the overrides without unknown keys
 */
export function fitEditsToSchema(
  { catalog, rejections }: RuleContext,
  validOverrides: JsonObject,
  edits: readonly Edit[],
): readonly Edit[] | null {
  // The schema checks each place on its own, so there is no need to check a long file again for each edit.
  const affectedValues = pickEditedBranches(validOverrides, edits)
  const rejectedBefore = new Set(rejections.map(({ path = [] }) => formatPath(path)))
  const findNewRejections = (candidateEdits: readonly Edit[]): readonly Path[] =>
    validateValues(
      catalog,
      coalesceValues(catalog.defaults, candidateEdits.reduce(applyEdit, affectedValues)),
    )
      .map(({ path = [] }) => path)
      .filter((path) => !rejectedBefore.has(formatPath(path)))
  const rejectedPaths = findNewRejections(edits)
  if (rejectedPaths.length === 0) return edits
  const removals = rejectedPaths
    .filter((path) => !supportsSetting(catalog, path))
    .map((path) => editValue.unset(path))
  const adjustedEdits = [...edits, ...removals]
  return removals.length > 0 && findNewRejections(adjustedEdits).length === 0 ? adjustedEdits : null
}

/** Reduces `values` to the branches that `edits` touch. Sibling keys are dropped; lists are kept whole. */
const pickEditedBranches = (values: JsonObject, edits: readonly Edit[]): JsonObject =>
  pickBranches(
    values,
    edits.map(({ path }) => path),
  )

function pickBranches(values: JsonObject, branchPaths: readonly Path[]): JsonObject {
  const part: Record<string, Json> = {}
  for (const key of new Set(branchPaths.map(([first]) => first))) {
    // An empty path selects everything.
    if (key === undefined) return values
    const value = Object.hasOwn(values, key) ? values[key] : undefined
    const childPaths = branchPaths.filter(([first]) => first === key).map((path) => path.slice(1))
    if (value !== undefined) put(part, key, isObject(value) ? pickBranches(value, childPaths) : value)
  }
  return part
}

/**
 * Removes the settings that the schema rejects. Otherwise nothing would render, and the results of fixes
 * could not be compared.
 */
export const removeRejectedSettings = ({ rejections }: RuleContext, values: JsonObject): JsonObject =>
  rejections
    .toReversed()
    .reduce((result, { path = [] }) => (path.length > 0 ? unset(result, path) : result), values)
