import { wrapFileAsPseudoObject, parseKubernetesObjects, normalizeFilePath } from '../../import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import type { NamedFile } from '../trace/files/identify.ts'

// When a release is imported without evaluating its repository, it may still take values from other opened
// files. This module lists the candidates.

/** An object from which other files may take values, and the file with its content. */
export interface ValuesSource {
  readonly object: JsonObject
  readonly file: NamedFile
}

/** Kinds that a HelmRelease, a VirtualClusterInstance and others refer to. */
const sourceKinds = ['ConfigMap', 'Secret', 'OCIRepository', 'HelmChart', 'VirtualClusterTemplate']
/** Matches a line such as `kind: ConfigMap`, so that files without one need not be parsed. */
const sourceKindPattern = new RegExp(
  `^[ \\t]*["']?kind["']?:[ \\t]*["']?(?:${sourceKinds.join('|')})\\b`,
  'm',
)
const terraformFilePattern = /\.tf(?:vars)?$/

/**
 * Lists the ConfigMaps, Secrets and other objects that a release can refer to. A whole file that Argo CD or
 * Terraform may read is listed too, wrapped in an object.
 */
export function listValuesSources(files: readonly NamedFile[]): readonly ValuesSource[] {
  // With `valueFiles`, an Application can read any file.
  const isAnyFileReadable = files.some(({ text }) => /\bvalueFiles\b/.test(text))
  const sources: ValuesSource[] = []
  for (const file of files) {
    if (isAnyFileReadable || terraformFilePattern.test(file.name)) {
      sources.push({ object: wrapFileAsPseudoObject(normalizeFilePath(file.name), file.text), file })
    }
    if (!sourceKindPattern.test(file.text)) continue
    for (const object of parseKubernetesObjects(file.text)) {
      const { kind } = object
      if (typeof kind === 'string' && sourceKinds.includes(kind)) sources.push({ object, file })
    }
  }
  return sources
}

/** Returns the files that contain any of the used objects. */
export function listSourceFiles(
  usedObjects: readonly JsonObject[],
  sources: readonly ValuesSource[],
): ReadonlySet<NamedFile> {
  const usedObjectSet = new Set(usedObjects)
  return new Set(sources.filter(({ object }) => usedObjectSet.has(object)).map(({ file }) => file))
}
