import { tryMatchPaths } from '../named-paths.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import {
  getTracedItems,
  walkTracedLeaves,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  getStringList,
  type TracedMap,
} from '../traced.ts'
import { listApplicationSources } from './application.ts'
import { listLocalSubcharts } from './repository-chart.ts'

// Guesses which files an Argo CD Application or ApplicationSet uses when we cannot evaluate it. Each template
// parameter in its paths is treated as a wildcard.

const listSources = (object: TracedMap): readonly TracedMap[] =>
  listApplicationSources(getTracedMap(object, ['spec', 'template']) ?? object)

/**
 * Each `{{…}}` becomes `*`. Other characters with a meaning in patterns become `?`, which matches any
 * character.
 */
const replaceParametersWithWildcards = (path: string): string =>
  path.replaceAll(/\{\{[^{}]*\}\}/g, '*').replaceAll(/[[\]{}\\]/g, '?')

/**
 * Lists the paths that a pattern matches. A pattern of only wildcards would match everything, so it is
 * ignored.
 */
const matchSpecificPattern = (
  repository: Repository,
  pattern: string,
  style: 'files' | 'folders',
): readonly string[] =>
  /[^*./]/.test(pattern) ? tryMatchPaths(repository, toNormalizedPath(pattern), style) : []

const listSourceFolders = (source: TracedMap, repository: Repository): readonly string[] =>
  matchSpecificPattern(
    repository,
    replaceParametersWithWildcards(getStringOrEmpty(source, ['path'])),
    'folders',
  )

/**
 * Lists the paths that an ApplicationSet might install when we cannot evaluate its generators. These must not
 * be reported as separate virtual clusters.
 */
export const guessInstalledPaths = (applicationSet: TracedMap, repository: Repository): readonly string[] =>
  listSources(applicationSet)
    .flatMap((source) => listSourceFolders(source, repository))
    .flatMap((folder) => [folder, ...repository.listFolder(folder)])

/**
 * Lists the files that an Application or ApplicationSet might read: its own, those of its generators, its
 * values files and its source folders.
 */
export function guessApplicationFiles(object: TracedMap, repository: Repository): readonly string[] {
  const listGeneratorPaths = (field: 'directories' | 'files'): readonly string[] =>
    getTracedItems(object, ['spec', 'generators'])
      .flatMap((generator) => [...walkTracedLeaves(generator)])
      // Keep leaves such as `git.files[0].path`, also inside a matrix or merge.
      .filter(([path]) => path.replace(/\[\d+\]\.path$/, '').endsWith(`git.${field}`))
      .map(([, leaf]) => toNormalizedPath(replaceParametersWithWildcards(getStringOrEmpty(leaf, []))))
      .flatMap((pattern) => tryMatchPaths(repository, pattern, field === 'files' ? 'files' : 'folders'))
  const sources = listSources(object)
  const folders = new Set([
    ...sources.flatMap((source) => listSourceFolders(source, repository)),
    ...listGeneratorPaths('directories'),
  ])
  for (const folder of folders) for (const chart of listLocalSubcharts(repository, folder)) folders.add(chart)
  const files = [
    object.location.file,
    ...listGeneratorPaths('files'),
    ...sources.flatMap((source) => guessValueFiles(source, repository)),
    ...[...folders].flatMap((folder) => listFilesRecursively(repository, folder)),
  ]
  // This counts towards the limit on the work for a repository: ten files as much as one object.
  repository.chargeWorkBudget(Math.ceil(files.length / 10))
  return [...new Set(files)]
}

function guessValueFiles(source: TracedMap, repository: Repository): readonly string[] {
  const folder = getTracedString(source, ['path'])?.value
  return getStringList(source, ['helm', 'valueFiles']).flatMap((entry) => {
    // `$values/team.yaml` starts at the root of another source, so it becomes `/team.yaml`.
    const path = entry.replace(/^(?:[\w+-]+:\/\/)?\$(?!ARGOCD_)[\w-]+\//, '/')
    if (!path.startsWith('/') && folder === undefined) return []
    const pattern = replaceParametersWithWildcards(path.startsWith('/') ? path : `${folder}/${path}`)
    // A variable such as `${ARGOCD_APP_NAME}`, whose braces are `?` by now, is a wildcard too. In the style
    // `files`, wildcards also match slashes, which a parameter can contain.
    return matchSpecificPattern(repository, pattern.replaceAll(/\$\??ARGOCD_\w+\??/g, '*'), 'files')
  })
}
