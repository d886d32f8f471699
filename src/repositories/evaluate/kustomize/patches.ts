import { namePath, namespacePath } from '../read-folder.ts'
import { readTracedScalar } from '../read-traced.ts'
import { flagIn, getTraced, setInMap, textIn, type Traced, type TracedText } from '../traced.ts'
import { type KustomizationPlace, textOfFile } from './generators.ts'
import { applyJsonPatch, type PatchedCopies } from './json-patch.ts'
import { type Build, BuildError, changed, type Resource, sameAs, selector } from './resource.ts'
import { ResourceList } from './resource-list.ts'
import { strategicMerge } from './strategic-merge.ts'

/** Applies entries of `patches`, `patchesStrategicMerge` or `patchesJson6902`. */
export function applyPatches(site: KustomizationPlace, patches: readonly Traced[], build: Build): Build {
  if (patches.length === 0) return build
  const list = new ResourceList(site.repository, build.resources)
  const copies: PatchedCopies = new Map()
  for (const patch of patches)
    for (const document of documentsIn(site, patch)) {
      const { file, line } = document.at
      const target = getTraced(patch, ['target'])
      const wanted = target ? selector(target, 'patch') : document.kind === 'map' ? sameAs(document) : null
      if (!wanted || document.kind === 'scalar')
        throw new BuildError(`${file}:${line}: a JSON patch needs a target`)
      const found = list.select(wanted)
      if (found.length === 0 && !target && !build.isPartial)
        throw new BuildError(
          `${file}:${line}: there is no ${textIn(document, ['kind'])?.value} ${wanted.name} to patch`,
        )
      for (const [slot, resource] of found) list.set(slot, patchResource(resource, document, patch, copies))
    }
  return { ...build, resources: list.resources }
}

/** An entry of `patchesStrategicMerge` is a path, or the patch itself. */
function documentsIn(site: KustomizationPlace, patch: Traced): readonly Traced[] {
  const old = textIn(patch, [])
  if (old) return /\n|: |^\{/.test(old.value) ? documentsOf(old) : documentsOfFile(site, old)
  const [path, text] = [textIn(patch, ['path']), textIn(patch, ['patch'])]
  return path ? documentsOfFile(site, path) : text ? documentsOf(text) : []
}

function documentsOfFile(site: KustomizationPlace, name: TracedText): readonly Traced[] {
  const file = textOfFile(site, name)
  if (!file) return []
  const documents = site.repository.documents(file.at.file, 'kustomize')
  if (!site.repository.isReadable(file.at.file)) throw new BuildError(`${file.at.file} is not valid YAML`)
  return documents
}

function documentsOf(text: TracedText): readonly Traced[] {
  const read = readTracedScalar(text, 'kustomize')
  if (!read.ok) throw new BuildError(`line ${read.at.line}: ${read.message}`)
  return read.documents
}

/** Lists are JSON patches, and maps are merged. Null if the patch deletes the object. */
function patchResource(
  resource: Resource,
  patch: Exclude<Traced, { kind: 'scalar' }>,
  entry: Traced,
  copies: PatchedCopies,
): Resource | null {
  const { object } = resource
  if (patch.kind === 'list') return changed(resource, applyJsonPatch(object, patch.items, copies))
  // A merge can put a copy into two places.
  copies.clear()
  const merged = strategicMerge(object, patch)
  const kept = [
    ['apiVersion'],
    namespacePath,
    ...(flagIn(entry, ['options', 'allowKindChange']) ? [] : [['kind']]),
    ...(flagIn(entry, ['options', 'allowNameChange']) ? [] : [namePath]),
  ]
  return (
    merged &&
    changed(
      resource,
      kept.reduce((result, path) => setInMap(result, path, getTraced(object, path)), merged),
    )
  )
}
