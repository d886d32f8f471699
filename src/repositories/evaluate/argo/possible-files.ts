import { pathsMatching } from '../named-paths.ts'
import { filesBelowFolder, joinPath, type Repository } from '../read-folder.ts'
import { itemsIn, leavesOf, mapIn, stringIn, textIn, textsIn, type TracedMap } from '../traced.ts'
import { sourcesOf } from './application.ts'
import { localCharts } from './repository-chart.ts'

const sourcesIn = (object: TracedMap): readonly TracedMap[] =>
  sourcesOf(mapIn(object, ['spec', 'template']) ?? object)

/** A path in which each parameter can be anything. */
const asPattern = (path: string): string =>
  path.replaceAll(/\{\{[^{}]*\}\}/g, '*').replaceAll(/[[\]{}\\]/g, '?')

/** What a pattern matches, unless it has only wildcards. */
const matches = (repository: Repository, pattern: string, style: 'files' | 'folders'): readonly string[] =>
  /[^*./]/.test(pattern) ? pathsMatching(repository, joinPath(pattern), style) : []

const sourceFolders = (source: TracedMap, repository: Repository): readonly string[] =>
  matches(repository, asPattern(stringIn(source, ['path'])), 'folders')

/** What an ApplicationSet may install whose Applications are unknown. These files are no virtual clusters of their own. */
export const possiblePaths = (applicationSet: TracedMap, repository: Repository): readonly string[] =>
  sourcesIn(applicationSet)
    .flatMap((source) => sourceFolders(source, repository))
    .flatMap((folder) => [folder, ...repository.entries(folder)])

/** The files that an Application or ApplicationSet may use, as far as that shows without evaluating it. */
export function possibleFiles(object: TracedMap, repository: Repository): readonly string[] {
  const generated = (list: 'directories' | 'files'): readonly string[] =>
    itemsIn(object, ['spec', 'generators'])
      .flatMap((generator) => [...leavesOf(generator)])
      .filter(([path]) => path.replace(/\[\d+\]\.path$/, '').endsWith(`git.${list}`))
      .map(([, leaf]) => joinPath(asPattern(stringIn(leaf, []))))
      .flatMap((pattern) => pathsMatching(repository, pattern, list === 'files' ? 'files' : 'folders'))
  const sources = sourcesIn(object)
  const folders = new Set([
    ...sources.flatMap((source) => sourceFolders(source, repository)),
    ...generated('directories'),
  ])
  for (const folder of folders) for (const chart of localCharts(repository, folder)) folders.add(chart)
  const files = [
    object.at.file,
    ...generated('files'),
    ...sources.flatMap((source) => possibleValueFiles(source, repository)),
    ...[...folders].flatMap((folder) => filesBelowFolder(repository, folder)),
  ]
  repository.spend(Math.ceil(files.length / 10))
  return [...new Set(files)]
}

function possibleValueFiles(source: TracedMap, repository: Repository): readonly string[] {
  const folder = textIn(source, ['path'])?.value
  return textsIn(source, ['helm', 'valueFiles']).flatMap((written) => {
    const path = written.replace(/^(?:[\w+-]+:\/\/)?\$(?!ARGOCD_)[\w-]+\//, '/')
    if (!path.startsWith('/') && folder === undefined) return []
    const pattern = asPattern(path.startsWith('/') ? path : `${folder}/${path}`)
    // A parameter can contain slashes.
    return matches(repository, pattern.replaceAll(/\$\??ARGOCD_\w+\??/g, '*'), 'files')
  })
}
