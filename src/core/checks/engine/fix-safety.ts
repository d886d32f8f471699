import { applyEditToValues } from '../../apply.ts'
import { findChartSetting, supportsSetting } from '../../chart/catalog/fields.ts'
import { migrateValues } from '../../chart/catalog/migrate.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../cluster/topology/resources/resources.ts'
import { defaultConfig, type Edit } from '../../config.ts'
import { quantityToNumber } from '../../text/formats/quantity.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { hasExternalPlaceholder } from '../../text/values/placeholders.ts'
import { isSameJson, getAtPath, isPathPrefix, read } from '../../text/values/tree.ts'
import { findUnmatchedValues, pickEditedBranches } from './edited-values.ts'
import type { RuleContext, Fix, Finding } from './rule.ts'
import { imagePaths, isUpstreamImage, resolveImageName } from '../../cluster/topology/images/images.ts'
import { valuePaths } from '../../cluster/topology/paths.ts'

// Checks that a fix which a rule offers as `safe` really is. A safe fix is applied with one click or by
// `lint --fix`, so it must not lose input, redirect working values, write an assumed name or tighten a limit.

/** A value that the overrides have only before the fix. */
interface Removal {
  readonly path: Path
  readonly value: Json
  /** What the fix writes at the same path instead, if anything. */
  readonly newValue: Json | undefined
}

/** A value that the overrides have only after the fix. */
interface Addition {
  readonly path: Path
  readonly value: Json
}

/** What a fix does to the overrides. For example, changing 1 to 2 is a removal of 1 and an addition of 2. */
interface FixDiff {
  /** The branches of the overrides that the fix edits, before the fix. */
  readonly oldOverrides: JsonObject
  readonly removals: readonly Removal[]
  readonly additions: readonly Addition[]
}

/** Changes the kind of a fix from `safe` to `confirm` unless it is safe to apply. */
export function requireConfirmationIfUnsafe(fix: Fix, finding: Finding, context: RuleContext): Fix {
  if (fix.kind === 'confirm' || isSafeToApply(fix, finding, context)) return fix
  return { ...fix, kind: 'confirm' }
}

function isSafeToApply({ patch }: Fix, finding: Finding, context: RuleContext): boolean {
  // The checks below examine single edits. They cannot judge a patch that selects another chart, changes the
  // facts about the cluster, or replaces all overrides at once.
  const hasUncheckableChange = patch.chart !== undefined || patch.cluster || patch.overrides
  if (hasUncheckableChange) return false
  // Only the fix of an error may change the release, such as its name or namespace.
  if (patch.release && finding.severity !== 'error') return false
  const { edits = [] } = patch
  const diff = computeFixDiff(edits, context)
  const keepsAllInput = diff.removals.every((removal) => isHarmlessRemoval(removal, diff, finding, context))
  if (!keepsAllInput || redirectsWorkingValues(diff, finding, context)) return false
  if (edits.some((edit) => scalesOrDisables(edit, context))) return false
  const hasRiskyAddition = diff.additions.some(
    (addition) => writesAssumedName(addition, diff, context) || tightensLimit(addition, diff, context),
  )
  return !hasRiskyAddition
}

/** Matches the keys of addresses, volumes and credentials. */
const targetKeyPattern = /^(server|endpoint|dataSource|\w+NodePort|persistentVolumeClaim|imagePullSecrets)$/

/**
 * Checks whether values that may work would get another image, address, volume or credential. An error alone
 * does not prove that they fail: the host cluster may allow other node ports, for example.
 */
function redirectsWorkingValues(diff: FixDiff, finding: Finding, { values }: RuleContext): boolean {
  // A team knows its own targets, and values that violate a schema work nowhere.
  if (finding.teamName !== undefined || finding.traits?.isSchemaViolation) return false
  const changedPaths = [...diff.removals, ...diff.additions].map(({ path }) => path)
  if (imagePaths.some((imagePath) => changesOtherImage(changedPaths, imagePath, values))) return true
  const mayWork = (finding.stops ?? 'nothing') === 'nothing'
  return mayWork && changedPaths.flat().some((key) => targetKeyPattern.test(key))
}

/** Correcting the spelling of a registry leaves the image the same. */
function changesOtherImage(changedPaths: readonly Path[], imagePath: Path, values: JsonObject): boolean {
  // The setting `version` is another way to set the tags of Kubernetes.
  const setsTag = (path: Path): boolean =>
    isSameJson(path, [...valuePaths.k8sDistro, 'version']) && isPathPrefix(valuePaths.k8sDistro, imagePath)
  const isChanged = changedPaths.some(
    (path) => setsTag(path) || (isPathPrefix(imagePath, path) && path.at(-1) !== 'registry'),
  )
  const repository = read.string(values, [...imagePath, 'repository'])
  if (!isChanged || repository === '') return false
  const imageName = resolveImageName(values, imagePath)
  // People repeat upstream's registry in the repository.
  return !isUpstreamImage(imageName.replace(/^([^/]+\/)\1/, '$1'))
}

function computeFixDiff(edits: readonly Edit[], context: RuleContext): FixDiff {
  // `overridesAsWritten` also has the values that only repeat a chart default. They are the user's input too.
  const oldOverrides = pickEditedBranches(context.overridesAsWritten ?? context.overrides, edits)
  const newOverrides = edits.reduce(applyEditToValues, oldOverrides)
  return {
    oldOverrides,
    removals: findUnmatchedValues(oldOverrides, newOverrides).map(({ path, value, otherValue }) => ({
      path,
      value,
      newValue: otherValue,
    })),
    additions: findUnmatchedValues(newOverrides, oldOverrides),
  }
}

function isHarmlessRemoval(removal: Removal, diff: FixDiff, finding: Finding, context: RuleContext): boolean {
  // The real value behind a placeholder is filled in elsewhere, so we cannot tell what would be lost.
  if (hasExternalPlaceholder(removal.value)) return false
  return (
    changesOnlySpelling(removal) ||
    addsOnlyQuotes(removal, context) ||
    isMovedFromObsoleteKey(removal, diff, context) ||
    isCauseOfError(removal, finding) ||
    isObsoleteWithoutEffect(removal, diff, context)
  )
}

/** Examples: `1 Gi` becomes `1Gi`, `v0.36.1` becomes `0.36.1`, or 30 becomes `"30"`. */
function changesOnlySpelling({ value, newValue }: Removal): boolean {
  return newValue !== undefined && differOnlyInSpelling(value, newValue)
}

function differOnlyInSpelling(a: Json, b: Json): boolean {
  const isMapListOrNull = typeof a === 'object' || typeof b === 'object'
  if (isMapListOrNull) return false
  const significantText = normaliseSpelling(a)
  // Texts such as `-` and `*` have no significant characters, but do not mean the same.
  const hasSignificantText = significantText !== ''
  return hasSignificantText && significantText === normaliseSpelling(b)
}

/** Matches the `v` of a version such as `v0.36.1`, and everything but letters, digits and dots. */
const insignificantCharacterPattern = /^v(?=\d)|[^a-z0-9.]/g

function normaliseSpelling(value: string | number | boolean): string {
  return String(value).toLowerCase().replace(insignificantCharacterPattern, '')
}

/** Checks whether the fix quotes a value as it is spelt in the file: `1.10` becomes `"1.10"`. */
function addsOnlyQuotes({ path, value, newValue }: Removal, context: RuleContext): boolean {
  return typeof newValue === 'string' && context.findScalarSpelling?.(path, value) === newValue
}

/**
 * Checks whether a removed value reappears under another key, and its old key was unknown or deprecated.
 * Equal values are counted, so that one added `true` cannot account for two removed ones.
 */
function isMovedFromObsoleteKey(
  removal: Removal,
  { removals, additions }: FixDiff,
  { catalog }: RuleContext,
): boolean {
  const isCurrentKey =
    supportsSetting(catalog, removal.path) && !findChartSetting(catalog, removal.path)?.isDeprecated
  if (isCurrentKey) return false
  const hasSameValue = ({ value }: Removal | Addition): boolean =>
    isSameJson(value, removal.value) || differOnlyInSpelling(value, removal.value)
  const additionCount = additions.filter(hasSameValue).length
  return additionCount > 0 && additionCount >= removals.filter(hasSameValue).length
}

/** Matches the keys of settings that reflect a deliberate choice: scheduling, numbers of pods, versions. */
const deliberateKeyPattern =
  /^(replicas|tag|digest|version|affinity|nodeSelector|tolerations|topologySpreadConstraints)$/

/**
 * Checks whether the finding reports the removed value as an error. Such a value does not work, so nothing is
 * lost with it.
 *
 * The result is false for a boolean or another deliberate choice. For example, if 3 replicas conflict with
 * SQLite, only the user knows whether to give up the replicas or SQLite.
 */
function isCauseOfError({ path, value }: Removal, finding: Finding): boolean {
  if (finding.severity !== 'error') return false
  const isDeliberateChoice = typeof value === 'boolean' || path.some((key) => deliberateKeyPattern.test(key))
  return !isDeliberateChoice && finding.paths.some((errorPath) => isPathPrefix(errorPath, path))
}

/** Checks whether the value belongs to a setting that the chart no longer has, and that had no effect. */
function isObsoleteWithoutEffect(
  { path }: Removal,
  { oldOverrides }: FixDiff,
  { catalog }: RuleContext,
): boolean {
  if (supportsSetting(catalog, path)) return false
  // A migration to the current chart has one "move" for each obsolete setting. The move's `edits` remove the
  // old setting, and its `newPaths` name the settings that take over. Nothing takes over from a setting that
  // was switched off or had no effect.
  const { moves } = migrateValues(oldOverrides, catalog)
  const movesWithoutSuccessor = moves.filter(({ newPaths }) => newPaths.length === 0)
  return movesWithoutSuccessor.some(({ edits }) => edits.some((edit) => isPathPrefix(edit.path, path)))
}

/**
 * Checks whether an edit changes the number of pods or disables something, which needs the user's consent.
 */
function scalesOrDisables(edit: Edit, { values }: RuleContext): boolean {
  if (edit.op === 'unset') return false
  const currentValue = getAtPath(values, edit.path)
  if (isSameJson(edit.value, currentValue)) return false
  const isScaling = edit.path.at(-1) === 'replicas'
  const isDisabling = edit.value === false && currentValue === true
  return isScaling || isDisabling
}

/** Checks whether a fix newly writes the release name into the values, although that name is only assumed. */
function writesAssumedName(addition: Addition, { removals }: FixDiff, context: RuleContext): boolean {
  if (!isReleaseNameOnlyDefault(context)) return false
  const containsName = ({ value }: Removal | Addition): boolean =>
    JSON.stringify(value).includes(context.release.name)
  return containsName(addition) && !removals.some(containsName)
}

/** Checks whether the release name is only the default, so that a fix must not write it into the values. */
export function isReleaseNameOnlyDefault({
  assumedInputs,
  isInWebPage,
  release,
  runningCluster,
}: RuleContext): boolean {
  const isDefaultName =
    assumedInputs?.includes('name') === true && release.name === defaultConfig.release.name
  // A new virtual cluster in the web page will be installed under the name that the page shows.
  const isNewInWebPage = isInWebPage === true && !release.isUpgrade && runningCluster === null
  return isDefaultName && !isNewInWebPage
}

/**
 * Checks whether a fix lowers a container's resource limit, or sets the first one. That is unsafe, because
 * the real usage is unknown.
 */
function tightensLimit({ path, value }: Addition, { removals }: FixDiff, context: RuleContext): boolean {
  const newAmount = isResourceLimitPath(path) ? quantityToNumber(value) : null
  if (newAmount === null) return false
  const isMovedFromOtherPath = removals.some((removal) => isSameJson(removal.value, value))
  if (isMovedFromOtherPath) return false
  return newAmount < readCurrentLimitAmount(path, context)
}

/** Returns the limit that applies before the fix, or Infinity if there is no limit. */
function readCurrentLimitAmount(limitPath: Path, context: RuleContext): number {
  const limit = getAtPath(context.values, limitPath) ?? findLimitRangeDefault(limitPath, context)
  if (limit === undefined) return Infinity
  // A limit that is not a valid quantity counts as 0, so a fix may replace it.
  return quantityToNumber(limit) ?? 0
}

/** Checks for a path that ends like `resources.limits.memory`. */
function isResourceLimitPath(path: Path): boolean {
  const parentPath = path.slice(0, -1)
  return isSameJson(parentPath.slice(-2), ['resources', 'limits'])
}

/** Returns the limit that the chart's LimitRange gives to a container that sets none for this resource. */
function findLimitRangeDefault(limitPath: Path, context: RuleContext): Json | undefined {
  const hasLimitRange = isPolicyRendered(context, policyEnabledPaths.limitRange)
  if (!hasLimitRange) return undefined
  return getAtPath(context.values, ['policies', 'limitRange', 'default', ...limitPath.slice(-1)])
}
