import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import { parseEmbeddedYaml } from '../read-traced.ts'
import {
  isTracedTrue,
  getTracedValue,
  setInTracedMap,
  getTracedString,
  type TracedValue,
  type TracedString,
} from '../traced.ts'
import { type KustomizationPlace, readKustomizationFile } from './generators.ts'
import { applyJsonPatch, type PatchedCopies } from './json-patch.ts'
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

/**
 * Applies the entries of a kustomization's `patches`, `patchesStrategicMerge` or `patchesJson6902` to its
 * objects.
 */
export function applyPatches(site: KustomizationPlace, patches: readonly TracedValue[], build: Build): Build {
  if (patches.length === 0) return build
  const list = new ResourceList(site.repository, build.resources)
  const copies: PatchedCopies = new Map()
  for (const patch of patches)
    for (const document of readPatchDocuments(site, patch)) {
      const { file, line } = document.location
      const target = getTracedValue(patch, ['target'])
      const patchSelector = createPatchSelector(target, document)
      if (!patchSelector || document.kind === 'scalar')
        throw new BuildError(`${file}:${line}: a JSON patch needs a target`)
      const matches = list.select(patchSelector)
      // A `target` may match nothing. So may any patch if some objects are unknown (`isPartial`).
      if (matches.length === 0 && !target && !build.hasUnknownObjects)
        throw new BuildError(
          `${file}:${line}: there is no ${getTracedString(document, ['kind'])?.value} ${patchSelector.name} to patch`,
        )
      for (const [slot, resource] of matches) list.set(slot, patchResource(resource, document, patch, copies))
    }
  return { ...build, resources: list.resources }
}

/** Without a `target`, a merge patch applies to the object that has its kind and name. */
function createPatchSelector(target: TracedValue | undefined, document: TracedValue): Selector | null {
  if (target) return parseKustomizeSelector(target, 'patch')
  return document.kind === 'map' ? createIdentitySelector(document) : null
}

/** An entry of `patchesStrategicMerge` is a path, or the patch itself. */
function readPatchDocuments(site: KustomizationPlace, patch: TracedValue): readonly TracedValue[] {
  const plainEntry = getTracedString(patch, [])
  if (plainEntry) {
    // Unlike a path, YAML has a line break, a `key: value` or an opening brace.
    const isInlinePatch = /\n|: |^\{/.test(plainEntry.value)
    return isInlinePatch ? parsePatchText(plainEntry) : readPatchFile(site, plainEntry)
  }
  const path = getTracedString(patch, ['path'])
  if (path) return readPatchFile(site, path)
  const text = getTracedString(patch, ['patch'])
  return text ? parsePatchText(text) : []
}

function readPatchFile(site: KustomizationPlace, name: TracedString): readonly TracedValue[] {
  const file = readKustomizationFile(site, name)
  if (!file) return []
  const documents = site.repository.readDocuments(file.location.file, 'kustomize')
  if (!site.repository.isValidYaml(file.location.file))
    throw new BuildError(`${file.location.file} is not valid YAML`)
  return documents
}

function parsePatchText(text: TracedString): readonly TracedValue[] {
  const result = parseEmbeddedYaml(text, 'kustomize')
  if (!result.ok) throw new BuildError(`line ${result.location.line}: ${result.message}`)
  return result.documents
}

/**
 * Applies a list as a JSON patch, and a map as a strategic merge patch. Returns null if the patch deletes the
 * object.
 */
function patchResource(
  resource: Resource,
  patch: Exclude<TracedValue, { kind: 'scalar' }>,
  entry: TracedValue,
  copies: PatchedCopies,
): Resource | null {
  const { object } = resource
  if (patch.kind === 'list') return updateResource(resource, applyJsonPatch(object, patch.items, copies))
  // A merge can put a copy into two places, after which it must not be edited in place.
  copies.clear()
  const merged = applyStrategicMerge(object, patch)
  if (!merged) return null
  // A merge patch cannot change the identity of an object, unless its options allow that.
  const protectedPaths = [
    ['apiVersion'],
    metadataNamespacePath,
    ...(isTracedTrue(entry, ['options', 'allowKindChange']) ? [] : [['kind']]),
    ...(isTracedTrue(entry, ['options', 'allowNameChange']) ? [] : [metadataNamePath]),
  ]
  const restored = protectedPaths.reduce(
    (result, path) => setInTracedMap(result, path, getTracedValue(object, path)),
    merged,
  )
  return updateResource(resource, restored)
}
