import {
  wrapFileAsPseudoObject,
  parseKubernetesObjects,
  normalizeFilePath,
} from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import type { NamedFile } from './identify.ts'

// When a release is imported without evaluating its repository, it may still take values from other opened
// files. This module lists the candidates.

/** An object from which other files may take values, and the file with its content. */
export interface ValuesSource {
  readonly object: JsonObject
  readonly file: NamedFile
}

/** Kinds that a HelmRelease, a VirtualClusterInstance and others refer to. */
const sourceKinds = ['ConfigMap', 'Secret', 'OCIRepository', 'HelmChart', 'VirtualClusterTemplate']
const sourceKindPattern = new RegExp(
  `^[ \\t]*["']?kind["']?:[ \\t]*["']?(?:${sourceKinds.join('|')})\\b`,
  'm',
)

/**
 * Lists the objects of those kinds. Whole files count too if Argo CD (`valueFiles`) or Terraform may read
 * them.
 */
export function listValuesSources(files: readonly NamedFile[]): readonly ValuesSource[] {
  const hasValueFiles = files.some(({ text }) => /\bvalueFiles\b/.test(text))
  return files.flatMap((file) => {
    const objects = sourceKindPattern.test(file.text) ? parseKubernetesObjects(file.text) : []
    return [
      ...(hasValueFiles || /\.tf(?:vars)?$/.test(file.name)
        ? [{ object: wrapFileAsPseudoObject(normalizeFilePath(file.name), file.text), file }]
        : []),
      ...objects
        .filter(({ kind }) => typeof kind === 'string' && sourceKinds.includes(kind))
        .map((object) => ({ object, file })),
    ]
  })
}

/** Returns the files that contain any of the used objects. */
export function listSourceFiles(
  usedObjects: readonly JsonObject[],
  sources: readonly ValuesSource[],
): ReadonlySet<NamedFile> {
  const usedObjectSet = new Set(usedObjects)
  return new Set(sources.filter(({ object }) => usedObjectSet.has(object)).map(({ file }) => file))
}
