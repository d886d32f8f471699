import { applyEditToValues } from '../../apply.ts'
import { changesComponent } from '../../chart/catalog/moves.ts'
import { isInReleaseNamespace } from '../../cluster/topology/quota-share.ts'
import { matchesLabelSelector } from '../../cluster/topology/selector.ts'
import { type Labels, readAsWorkload } from '../../cluster/topology/workloads.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { removePlaceholders } from '../../text/values/placeholders.ts'
import { diffValues, isSameJson, getAtPath, read, unsetAtPath } from '../../text/values/tree.ts'
import type { Finding, Fix, RuleContext } from './rule.ts'
import { removeSchemaViolations } from './schema-valid-edits.ts'

/**
 * Verifies the fixes that rules call `safe` by looking at their result, because a rule sees only its own
 * settings. A fix is downgraded to `confirm`, which needs the user's approval, if it removes a rendered
 * object, adds one that exists already, moves a setting to another component, or may override values that we
 * cannot see.
 */
export function checkSafeFixes(findings: readonly Finding[], context: RuleContext): readonly Finding[] {
  const safeFixes = findings
    .flatMap(({ fix, alternatives = [] }) => (fix ? [fix, ...alternatives] : []))
    .filter((fix) => fix.kind === 'safe' && listEdits(fix).length > 0)
  const unsafeFixes = new Set([
    ...safeFixes.filter((fix) => movesToOtherComponent(fix, context) || mayOverrideUnseen(fix, context)),
    ...groupIndependentFixes(safeFixes).flatMap((batch) => findHarmfulFixes(batch, context)),
  ])
  if (unsafeFixes.size === 0) return findings
  const downgradeIfUnsafe = (fix: Fix): Fix => (unsafeFixes.has(fix) ? { ...fix, kind: 'confirm' } : fix)
  return findings.map(({ fix, alternatives, ...finding }) => ({
    ...finding,
    ...(fix && { fix: downgradeIfUnsafe(fix) }),
    ...(alternatives && { alternatives: alternatives.map(downgradeIfUnsafe) }),
  }))
}

const listEdits = ({ patch }: Fix): readonly Edit[] => patch.edits ?? []

/**
 * Checks whether a fix removes a value and sets the same value for another component, such as etcd instead of
 * the control plane.
 */
const movesToOtherComponent = (fix: Fix, { overrides }: RuleContext): boolean =>
  listEdits(fix).some(
    (removal) =>
      removal.op === 'unset' &&
      listEdits(fix).some(
        (addition) =>
          addition.op === 'set' &&
          isSameJson(addition.value, getAtPath(overrides, removal.path)) &&
          changesComponent(removal.path, addition.path),
      ),
  )

/**
 * Checks whether a fix adds a setting that may already be set in a source that we cannot read, such as a
 * Secret. Changing a setting that the file already has overrides nothing new. Nor does a change inside a
 * list, because Helm replaces lists as a whole.
 */
function mayOverrideUnseen(
  fix: Fix,
  { unreadablePaths = [], overrides, overridesAsWritten = overrides }: RuleContext,
): boolean {
  if (unreadablePaths.length === 0) return false
  const unseenPaths = new PathSet(unreadablePaths)
  const isInList = (path: Path): boolean =>
    path.some((_, end) => Array.isArray(getAtPath(overridesAsWritten, path.slice(0, end))))
  return diffValues(overridesAsWritten, listEdits(fix).reduce(applyEditToValues, overridesAsWritten)).some(
    ({ path, before }) => before === undefined && !isInList(path) && unseenPaths.overlaps(path),
  )
}

/**
 * Groups fixes that edit different settings. A batch is usually harmless, which one render can show, instead
 * of one render per fix.
 */
function groupIndependentFixes(fixes: readonly Fix[]): readonly (readonly Fix[])[] {
  const batches: { readonly fixes: Fix[]; readonly places: PathSet }[] = []
  for (const fix of fixes) {
    const editedPaths = listEdits(fix).map(({ path }) => path)
    const fittingBatch = batches.find(({ places }) => !editedPaths.some((path) => places.overlaps(path)))
    const batch = fittingBatch ?? { fixes: [], places: new PathSet() }
    if (!fittingBatch) batches.push(batch)
    batch.fixes.push(fix)
    for (const path of editedPaths) batch.places.add(path)
  }
  return batches.map((batch) => batch.fixes)
}

/** Finds the fixes of a batch that remove a rendered object, or add a duplicate of one. */
function findHarmfulFixes(batch: readonly Fix[], context: RuleContext): readonly Fix[] {
  const objectsBefore = context.renderedChart?.objects ?? renderObjects(context, context.overrides)
  const isHarmful = (...fixes: readonly Fix[]): boolean => {
    const objectsAfter = renderObjects(
      context,
      fixes.flatMap(listEdits).reduce(applyEditToValues, context.overrides),
    )
    const beforeById = groupItems(objectsBefore, formatObjectId)
    const afterById = groupItems(objectsAfter, formatObjectId)
    // Several objects can have the same ID. Those beyond the earlier count are new.
    const addedObjects = [...afterById].flatMap(([id, objects]) =>
      objects.slice(beforeById.get(id)?.length ?? 0),
    )
    const removesObject = [...beforeById.keys()].some((id) => !afterById.has(id))
    return removesObject || addedObjects.some((object) => isDuplicate(object, objectsBefore, context))
  }
  if (objectsBefore.length === 0 || !isHarmful(...batch)) return []
  return batch.length === 1 ? batch : batch.filter((fix) => isHarmful(fix))
}

/**
 * Renders other overrides. The context has `renderObjects` only for valid values; otherwise the rejected
 * settings are removed first.
 */
function renderObjects(context: RuleContext, overrides: JsonObject): readonly JsonObject[] {
  if (context.renderObjectsForOverrides) return context.renderObjectsForOverrides(overrides)
  if (!context.renderRelease) return []
  const { manifests } = context.renderRelease(removeSchemaViolations(context, overrides))
  return manifests.flatMap(({ object }) => (object ? [object] : []))
}

const formatObjectId = (object: JsonObject): string =>
  `${read.string(object, ['kind'])}/${read.scalarAsString(object, ['metadata', 'name'])}`

/**
 * Checks whether an object has the name of another one, or is a second disruption budget for the same pods,
 * which would block every eviction.
 */
function isDuplicate(
  object: JsonObject,
  renderedObjects: readonly JsonObject[],
  { findObjectsInFolder, release, assumedInputs }: RuleContext,
): boolean {
  const kind = read.string(object, ['kind'])
  // `objectsBeside` finds the objects in other files of the user's folder.
  const sameKindObjects = [
    ...renderedObjects.filter((other) => other['kind'] === kind),
    ...(findObjectsInFolder?.(kind) ?? []),
  ]
  const podLabelSets = renderedObjects
    .map((other) => readAsWorkload(other).podLabels)
    .filter((labels) => Object.keys(labels).length > 0)
  // If the release name is only assumed, a selector with any `release` label may mean this release, so that
  // label is ignored.
  const isReleaseNameKnown = !assumedInputs?.includes('name')
  const selectsPods = (budget: JsonObject, labels: Labels): boolean => {
    const selector = removePlaceholders(read.object(budget, ['spec', 'selector']))
    return matchesLabelSelector(
      isReleaseNameKnown ? selector : unsetAtPath(selector, ['matchLabels', 'release']),
      labels,
    )
  }
  const hasSameName = (other: JsonObject): boolean =>
    formatObjectId(other) === formatObjectId(object) &&
    isInReleaseNamespace(removePlaceholders(other), release.namespace)
  const isBudgetForSamePods = (other: JsonObject): boolean =>
    kind === 'PodDisruptionBudget' &&
    podLabelSets.some((labels) => selectsPods(object, labels) && selectsPods(other, labels))
  return sameKindObjects.some((other) => hasSameName(other) || isBudgetForSamePods(other))
}
