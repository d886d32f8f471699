import type { Path } from '../../../core/text/json.ts'
import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import { parseEmbeddedYaml } from '../read-traced.ts'
import {
  isTracedTrue,
  getTracedValue,
  setInTracedMap,
  getTracedString,
  type TracedList,
  type TracedMap,
  type TracedValue,
  type TracedString,
} from '../traced.ts'
import { type KustomizationContext, readFileNamedByKustomization } from './generators.ts'
import { applyJsonPatch, type EditableNodeCache } from './json-patch.ts'
import {
  type Build,
  BuildError,
  updateResource,
  type Resource,
  createIdentitySelector,
  parseKustomizeSelector,
  type Selector,
} from './resource.ts'
import { ResourceList } from './resource-list.ts'
import { applyStrategicMerge } from './strategic-merge.ts'

// Applies the patches of a kustomization to its objects. An entry of a kustomization contains or names one or
// more patches. A patch that is a list is a JSON patch, and one that is a map is a strategic merge patch.

/**
 * Matches a line break, a `key: value` or an opening brace, which inline YAML has and a file path has not.
 */
const inlineYamlPattern = /\n|: |^\{/

/** Kustomize reads YAML slightly differently from Helm. */
const yamlDialect = 'kustomize'

/** The state that all patches of one list work on. */
interface PatchRun {
  readonly resourceList: ResourceList
  /**
   * A JSON patch clones a map or list before it edits it. These are the clones so far, which later JSON
   * patches can edit in place.
   */
  readonly editableNodes: EditableNodeCache
  /** Whether the build has objects that we could not evaluate. */
  readonly hasUnknownObjects: boolean
}

/**
 * Applies the entries of a kustomization's `patches`, `patchesStrategicMerge` or `patchesJson6902`, in order.
 */
export function applyPatches(
  context: KustomizationContext,
  entries: readonly TracedValue[],
  build: Build,
): Build {
  if (entries.length === 0) return build
  const run: PatchRun = {
    resourceList: new ResourceList(context.repository, build.resources),
    editableNodes: new Map(),
    hasUnknownObjects: build.hasUnknownObjects,
  }
  for (const entry of entries) {
    for (const patch of readPatches(context, entry)) applyPatch(patch, entry, run)
  }
  return { ...build, resources: run.resourceList.resources }
}

/** Applies one patch to all objects that it selects. `entry` supplies its `target` and `options`. */
function applyPatch(patch: TracedValue, entry: TracedValue, run: PatchRun): void {
  const { file, line } = patch.location
  const target = getTracedValue(entry, ['target'])
  const selector = createPatchSelector(target, patch)
  // A scalar is no patch at all. It is rejected with the same message as a list without a target.
  if (!selector || patch.kind === 'scalar')
    throw new BuildError(`${file}:${line}: a JSON patch needs a target`)

  const matches = run.resourceList.select(selector)
  // Kustomize accepts a `target` that matches nothing. The patch may also be for an object that we do not
  // know.
  const mayMatchNothing = target !== undefined || run.hasUnknownObjects
  if (matches.length === 0 && !mayMatchNothing) {
    const kind = getTracedString(patch, ['kind'])?.value
    throw new BuildError(`${file}:${line}: there is no ${kind} ${selector.exactName} to patch`)
  }
  for (const { position, resource } of matches) {
    run.resourceList.set(position, patchResource(resource, patch, entry, run.editableNodes))
  }
}

/**
 * Returns the selector for the objects to patch. Without a `target`, a merge patch selects the object that
 * has its kind and name. A JSON patch needs a target, so the result is then null.
 */
function createPatchSelector(target: TracedValue | undefined, patch: TracedValue): Selector | null {
  if (target) return parseKustomizeSelector(target, 'patch')
  return patch.kind === 'map' ? createIdentitySelector(patch) : null
}

/** Returns the patches of an entry: one for each YAML document in its text or file. */
function readPatches(context: KustomizationContext, entry: TracedValue): readonly TracedValue[] {
  // An entry of `patchesStrategicMerge` is a string: a file path, or the patch itself.
  const entryAsString = getTracedString(entry, [])
  if (entryAsString) {
    const isInlinePatch = inlineYamlPattern.test(entryAsString.value)
    return isInlinePatch ? parsePatchText(entryAsString) : readPatchFile(context, entryAsString)
  }
  const filePath = getTracedString(entry, ['path'])
  if (filePath) return readPatchFile(context, filePath)
  const patchText = getTracedString(entry, ['patch'])
  return patchText ? parsePatchText(patchText) : []
}

function readPatchFile(context: KustomizationContext, relativePath: TracedString): readonly TracedValue[] {
  const fileContent = readFileNamedByKustomization(context, relativePath)
  if (!fileContent) return []
  const filePath = fileContent.location.file
  const patches = context.repository.readDocuments(filePath, yamlDialect)
  if (!context.repository.isValidYaml(filePath)) throw new BuildError(`${filePath} is not valid YAML`)
  return patches
}

function parsePatchText(patchText: TracedString): readonly TracedValue[] {
  const result = parseEmbeddedYaml(patchText, yamlDialect)
  if (!result.ok) throw new BuildError(`line ${result.location.line}: ${result.message}`)
  return result.documents
}

/** Returns the patched resource, or null if the patch deletes it. */
function patchResource(
  resource: Resource,
  patch: TracedList | TracedMap,
  entry: TracedValue,
  editableNodes: EditableNodeCache,
): Resource | null {
  const { object } = resource
  if (patch.kind === 'list')
    return updateResource(resource, applyJsonPatch(object, patch.items, editableNodes))

  // After a merge, one cloned map or list may occur in two places. Editing it in place would change both, so
  // later JSON patches must clone again.
  editableNodes.clear()
  let mergedObject = applyStrategicMerge(object, patch)
  if (!mergedObject) return null
  for (const path of listProtectedPaths(entry)) {
    mergedObject = setInTracedMap(mergedObject, path, getTracedValue(object, path))
  }
  return updateResource(resource, mergedObject)
}

/**
 * Lists the fields that identify an object, and that the entry's `options` do not allow a merge patch to
 * change.
 */
function listProtectedPaths(entry: TracedValue): readonly Path[] {
  const paths: Path[] = [['apiVersion'], metadataNamespacePath]
  if (!isTracedTrue(entry, ['options', 'allowKindChange'])) paths.push(['kind'])
  if (!isTracedTrue(entry, ['options', 'allowNameChange'])) paths.push(metadataNamePath)
  return paths
}
