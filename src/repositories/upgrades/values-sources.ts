import { fileObject, objectsOf, resolvePath } from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import type { NamedFile } from './identify.ts'

/** An object from which other files may take values, and the file with its content. */
export interface ValuesSource {
  readonly object: JsonObject
  readonly file: NamedFile
}

/** Kinds that a HelmRelease, a VirtualClusterInstance and others refer to. */
const kinds = ['ConfigMap', 'Secret', 'OCIRepository', 'HelmChart', 'VirtualClusterTemplate']
const mayHold = new RegExp(`^[ \\t]*["']?kind["']?:[ \\t]*["']?(?:${kinds.join('|')})\\b`, 'm')

/** The ConfigMaps and Secrets in files, and the files themselves if Argo CD or Terraform reads some. */
export function valuesSourcesIn(files: readonly NamedFile[]): readonly ValuesSource[] {
  const isRead = files.some(({ text }) => /\bvalueFiles\b/.test(text))
  return files.flatMap((file) => {
    const written = mayHold.test(file.text) ? objectsOf(file.text) : []
    return [
      ...(isRead || /\.tf(?:vars)?$/.test(file.name)
        ? [{ object: fileObject(resolvePath(file.name), file.text), file }]
        : []),
      ...written
        .filter(({ kind }) => typeof kind === 'string' && kinds.includes(kind))
        .map((object) => ({ object, file })),
    ]
  })
}

/** The files with the content of some of these objects. */
export function filesOfSources(
  taken: readonly JsonObject[],
  holders: readonly ValuesSource[],
): ReadonlySet<NamedFile> {
  const wanted = new Set(taken)
  return new Set(holders.filter(({ object }) => wanted.has(object)).map(({ file }) => file))
}
