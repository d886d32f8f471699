import { applyEditToValues } from '../../apply.ts'
import { changesComponent } from '../../chart/catalog/moves.ts'
import { isInReleaseNamespace } from '../../cluster/topology/resources/quota-usage.ts'
import { matchesLabelSelector } from '../../cluster/topology/scheduling/selector.ts'
import { type Labels, readAsWorkload } from '../../cluster/topology/workloads.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { removePlaceholders } from '../../text/values/placeholders.ts'
import { diffValues, isSameJson, getAtPath, read, unsetAtPath } from '../../text/values/tree.ts'
import type { Finding, Fix, RuleContext } from './rule.ts'
import { removeSchemaViolations } from './schema-valid-edits.ts'

// A rule may call its fix `safe`, which lets `lint --fix` apply it without asking. But a rule sees only its
// own settings, so this file looks at the result of each such fix, and downgrades a harmful one to `confirm`,
// which needs the user's approval.

/** Fixes that can be applied together, because they edit different settings. */
interface FixBatch {
  readonly fixes: Fix[]
  readonly editedPaths: PathSet
}

/**
 * Returns the findings with each harmful `safe` fix changed to `confirm`. A fix is harmful if it moves a
 * setting to another component, may override values that we cannot read, removes a rendered object, or adds
 * one that exists already.
 */
export function downgradeHarmfulFixes(
  findings: readonly Finding[],
  context: RuleContext,
): readonly Finding[] {
  const safeFixes = listFixesToVerify(findings)
  const fixesThatHarmValues = safeFixes.filter(
    (fix) => movesToOtherComponent(fix, context) || mayOverrideUnreadableValue(fix, context),
  )
  const fixesThatHarmObjects = groupIndependentFixes(safeFixes).flatMap((batch) =>
    findFixesThatHarmObjects(batch.fixes, context),
  )
  const harmfulFixes = new Set([...fixesThatHarmValues, ...fixesThatHarmObjects])
  if (harmfulFixes.size === 0) return findings
  return findings.map((finding) => downgradeFixes(finding, harmfulFixes))
}

/** Lists the fixes that are called `safe` and edit values. */
function listFixesToVerify(findings: readonly Finding[]): readonly Fix[] {
  const allFixes: Fix[] = []
  for (const { fix, alternatives = [] } of findings) {
    if (fix) allFixes.push(fix, ...alternatives)
  }
  return allFixes.filter((fix) => fix.kind === 'safe' && listEdits(fix).length > 0)
}

function downgradeFixes(
  { fix, alternatives, ...otherFields }: Finding,
  harmfulFixes: ReadonlySet<Fix>,
): Finding {
  const downgradeIfHarmful = (candidate: Fix): Fix =>
    harmfulFixes.has(candidate) ? { ...candidate, kind: 'confirm' } : candidate
  let finding: Finding = otherFields
  if (fix) finding = { ...finding, fix: downgradeIfHarmful(fix) }
  if (alternatives) finding = { ...finding, alternatives: alternatives.map(downgradeIfHarmful) }
  return finding
}

function listEdits({ patch }: Fix): readonly Edit[] {
  return patch.edits ?? []
}

/**
 * Checks whether a fix removes a value and sets the same value for another component, such as etcd instead of
 * the control plane.
 */
function movesToOtherComponent(fix: Fix, { overrides }: RuleContext): boolean {
  const removals = listEdits(fix).filter((edit) => edit.op === 'unset')
  const additions = listEdits(fix).filter((edit) => edit.op === 'set')
  return removals.some((removal) => {
    const removedValue = getAtPath(overrides, removal.path)
    return additions.some(
      (addition) => isSameJson(addition.value, removedValue) && changesComponent(removal.path, addition.path),
    )
  })
}

/**
 * Checks whether a fix adds a setting that may already be set in a source that we cannot read, such as a
 * Secret. Changing a setting that the file already has overrides nothing new. Nor does a change inside a
 * list, because Helm replaces lists as a whole.
 */
function mayOverrideUnreadableValue(fix: Fix, context: RuleContext): boolean {
  const { unreadablePaths = [] } = context
  if (unreadablePaths.length === 0) return false
  const unreadablePathSet = new PathSet(unreadablePaths)
  // A setting that only repeats a chart default still counts as set in the file. `overridesAsWritten`
  // includes such settings, but not every caller provides it.
  const fileValues = context.overridesAsWritten ?? context.overrides
  const fixedFileValues = listEdits(fix).reduce(applyEditToValues, fileValues)
  const addedSettings = diffValues(fileValues, fixedFileValues).filter(({ before }) => before === undefined)
  return addedSettings.some(
    ({ path }) => !isInsideList(fileValues, path) && unreadablePathSet.hasPathAncestorOrDescendant(path),
  )
}

function isInsideList(values: JsonObject, path: Path): boolean {
  if (path.length === 0) return false
  const parentPath = path.slice(0, -1)
  return Array.isArray(getAtPath(values, parentPath)) || isInsideList(values, parentPath)
}

/**
 * Groups the fixes into batches in which no two fixes edit the same setting. Most batches are harmless, and a
 * single render then shows that for all their fixes.
 */
function groupIndependentFixes(fixes: readonly Fix[]): readonly FixBatch[] {
  const batches: FixBatch[] = []
  for (const fix of fixes) {
    const fixPaths = listEdits(fix).map(({ path }) => path)
    let batch = batches.find(
      ({ editedPaths }) => !fixPaths.some((path) => editedPaths.hasPathAncestorOrDescendant(path)),
    )
    if (!batch) {
      batch = { fixes: [], editedPaths: new PathSet() }
      batches.push(batch)
    }
    batch.fixes.push(fix)
    for (const path of fixPaths) {
      batch.editedPaths.add(path)
    }
  }
  return batches
}

/**
 * Finds the fixes of a batch that remove a rendered object or add a duplicate. The whole batch is rendered
 * first, and the single fixes only if the batch is harmful.
 */
function findFixesThatHarmObjects(batch: readonly Fix[], context: RuleContext): readonly Fix[] {
  const objectsBefore = context.renderedChart?.objects ?? renderWithFixes([], context)
  const canRender = objectsBefore.length > 0
  if (!canRender) return []
  const harmsObjects = (fixes: readonly Fix[]): boolean =>
    removesOrDuplicatesObject(objectsBefore, renderWithFixes(fixes, context), context)
  if (!harmsObjects(batch)) return []
  if (batch.length === 1) return batch
  return batch.filter((fix) => harmsObjects([fix]))
}

/**
 * Returns the objects that the chart renders after the fixes, or none if the context offers no way to render.
 */
function renderWithFixes(fixes: readonly Fix[], context: RuleContext): readonly JsonObject[] {
  const fixedOverrides = fixes.flatMap(listEdits).reduce(applyEditToValues, context.overrides)
  if (context.renderObjectsForOverrides) return context.renderObjectsForOverrides(fixedOverrides)

  // The context lacks `renderObjectsForOverrides` if the values are invalid, for example with an unknown key.
  // We then remove the settings that the schema rejects, and render with `renderRelease`, if the context has
  // it.
  if (!context.renderRelease) return []
  const { manifests } = context.renderRelease(removeSchemaViolations(context, fixedOverrides))
  const objects: JsonObject[] = []
  for (const { object } of manifests) {
    if (object) objects.push(object)
  }
  return objects
}

function removesOrDuplicatesObject(
  objectsBefore: readonly JsonObject[],
  objectsAfter: readonly JsonObject[],
  context: RuleContext,
): boolean {
  const objectsBeforeById = groupItems(objectsBefore, formatObjectId)
  const objectsAfterById = groupItems(objectsAfter, formatObjectId)
  const removesObject = [...objectsBeforeById.keys()].some((id) => !objectsAfterById.has(id))
  if (removesObject) return true
  for (const [id, objectsWithId] of objectsAfterById) {
    // Several objects can have the same ID. Those beyond the earlier count are new.
    const countBefore = objectsBeforeById.get(id)?.length ?? 0
    const addedObjects = objectsWithId.slice(countBefore)
    if (addedObjects.some((object) => isDuplicate(object, objectsBefore, context))) return true
  }
  return false
}

function formatObjectId(object: JsonObject): string {
  return `${read.string(object, ['kind'])}/${read.scalarAsString(object, ['metadata', 'name'])}`
}

/**
 * Checks whether a new object duplicates one that the chart renders, or one that another file in the user's
 * folder defines.
 */
function isDuplicate(
  newObject: JsonObject,
  renderedObjects: readonly JsonObject[],
  context: RuleContext,
): boolean {
  const kind = read.string(newObject, ['kind'])
  const objectsOfSameKind = [
    ...renderedObjects.filter((object) => object['kind'] === kind),
    ...(context.findObjectsInFolder?.(kind) ?? []),
  ]
  if (
    objectsOfSameKind.some((object) => hasSameNameAndNamespace(newObject, object, context.release.namespace))
  )
    return true
  if (kind !== 'PodDisruptionBudget') return false
  // A second disruption budget for the same pods would block every eviction.
  return listPodLabels(renderedObjects)
    .filter((podLabels) => selectsPods(newObject, podLabels, context))
    .some((podLabels) =>
      objectsOfSameKind.some((otherBudget) => selectsPods(otherBudget, podLabels, context)),
    )
}

/**
 * Checks whether two objects have the same kind, name and namespace. The chart renders `newObject`, so it is
 * taken to be in the namespace of the release.
 *
 * The namespace of `existingObject` may be a placeholder that another tool fills in, such as `${NAMESPACE}`.
 * That field is then removed, and an object without a namespace counts as being in the namespace of the
 * release.
 */
function hasSameNameAndNamespace(
  newObject: JsonObject,
  existingObject: JsonObject,
  releaseNamespace: string,
): boolean {
  return (
    formatObjectId(existingObject) === formatObjectId(newObject) &&
    isInReleaseNamespace(removePlaceholders(existingObject), releaseNamespace)
  )
}

/** Lists the labels of the pods of each workload among the objects. */
function listPodLabels(objects: readonly JsonObject[]): readonly Labels[] {
  return objects
    .map((object) => readAsWorkload(object).podLabels)
    .filter((labels) => Object.keys(labels).length > 0)
}

function selectsPods(budget: JsonObject, podLabels: Labels, { assumedInputs }: RuleContext): boolean {
  // A placeholder such as `${APP}` may stand for any value, so a label with a placeholder is ignored.
  const selector = removePlaceholders(read.object(budget, ['spec', 'selector']))
  const isReleaseNameKnown = !assumedInputs?.includes('name')
  if (isReleaseNameKnown) return matchesLabelSelector(selector, podLabels)
  // The release name is unknown, so any value of the label `release` may mean this release. That label is
  // therefore ignored.
  return matchesLabelSelector(unsetAtPath(selector, ['matchLabels', 'release']), podLabels)
}
