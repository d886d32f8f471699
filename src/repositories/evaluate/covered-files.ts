import { isKustomizationFile, pathsMatching } from './named-paths.ts'
import { isTemplate, joinPath, type Repository } from './read-folder.ts'
import { patchesOf } from './starts.ts'
import { baseName, folderOf } from '../../core/text/basics.ts'

/** What the evaluation did with the files. */
interface FileUse {
  /** Virtual clusters take something from these. */
  readonly used: ReadonlySet<string>
  /** The releases and Applications in these were followed. */
  readonly applied: ReadonlySet<string>
  /** These belong to a part that is not evaluated. */
  readonly open: ReadonlySet<string>
}

/** Kinds that install virtual clusters, and that are only read file by file. */
export const otherKinds =
  /^kind:[ \t]*["']?(?:VirtualCluster\w*|VCluster|Release|HelmChartProxy)\b|\bhelm\.cattle\.io\//m

/**
 * Tells whether the evaluation has dealt with a file. All others are checked by themselves. Read alone, a patch or the parameters of a
 * generator would look like a virtual cluster.
 */
export function coveredFiles(
  repository: Repository,
  { used, applied, open }: FileUse,
): (path: string) => boolean {
  const { files } = repository
  const parameters = new Set([...files.values()].flatMap((text) => parameterFiles(text, repository)))
  const patches = new Set(
    [...files.keys()].filter(isKustomizationFile).flatMap((file) => patchesOf(repository, file)),
  )
  const names = new Set([...used].flatMap((path) => files.get(path)?.match(/[\w.-]+/g) ?? []))
  /** A values file that leaves no trace, because later ones replace all of its values. */
  const isOverridden = (path: string): boolean =>
    repository.wasRead(path) &&
    !/\bkind["']?\s*:/.test(files.get(path) ?? '') &&
    (names.has(baseName(path)) || used.has(joinPath(folderOf(path), 'Chart.yaml')))
  return (path) => {
    const text = files.get(path) ?? ''
    if (used.has(path) || isTemplate(repository, path)) return true
    if (/(?:^|\/)Chart\.yaml$/.test(path)) return repository.isReadable(path)
    if (parameters.has(path) && !/^(?:controlPlane|sync|kind):/m.test(text)) return true
    if (open.has(path) || otherKinds.test(text)) return false
    return (
      (applied.has(path) || patches.has(path) || isKustomizationFile(path) || isOverridden(path)) &&
      repository.isReadable(path)
    )
  }
}

/** The files that the git generators in a text match, also those that they exclude. The text may be a template. */
function parameterFiles(text: string, repository: Repository): readonly string[] {
  if (!text.includes('ApplicationSet')) return []
  const patterns = text
    .replaceAll(/\{\{[^{}]*\}\}/g, '*')
    .matchAll(/\bpath["']?:[ \t]*["']?([\w*?./ -]*(?:\.ya?ml|\.json))/g)
  return [...patterns].flatMap(([, pattern = '']) => pathsMatching(repository, joinPath(pattern), 'files'))
}
