import { listMatchingFilesOrFolders } from '../referenced-paths.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import {
  getTracedItems,
  walkTracedLeaves,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  getPlainStringList,
  type TracedMap,
} from '../traced.ts'
import { listApplicationSources } from './application.ts'
import { isLeafChart, listLocalSubchartFolders } from './repository-chart.ts'

// Guesses which files an Argo CD Application or ApplicationSet uses when we cannot evaluate it. Each template
// parameter in its paths is treated as a wildcard.

/** Matches a template parameter, such as `{{ .name }}`. */
const templateParameterPattern = /\{\{[^{}]*\}\}/g
/** Matches the brackets, braces and backslashes that have a meaning in a glob. */
const globSyntaxPattern = /[[\]{}\\]/g

/**
 * Turns `teams/{{ .name }}.yaml` into `teams/*.yaml`. A parameter may stand for several folders. In a search
 * for files, one `*` covers that, because it also matches slashes.
 *
 * All other braces, as well as brackets and backslashes, become `?`, which matches any one character.
 */
function toGlob(pathTemplate: string): string {
  return pathTemplate.replaceAll(templateParameterPattern, '*').replaceAll(globSyntaxPattern, '?')
}

/** Matches any character except a star, a dot and a slash. */
const specificCharacterPattern = /[^*./]/

/** A glob of only stars, dots and slashes would match everything, so it is no use as a guess. */
function isSpecificGlob(glob: string): boolean {
  return specificCharacterPattern.test(glob)
}

/** Lists the folders that an ApplicationSet might install, and the paths directly in them. */
export function guessInstalledPaths(applicationSet: TracedMap, repository: Repository): readonly string[] {
  return listSources(applicationSet).flatMap((source) => {
    const isPathKnown = !getStringOrEmpty(source, ['path']).includes('{{')
    return guessSourceFolders(source, repository).flatMap((folder) => {
      // A wrapper chart that is certainly installed is still evaluated on its own, to find its version.
      const isEvaluatedAlone = isPathKnown && isLeafChart(repository, folder)
      return [...(isEvaluatedAlone ? [] : [folder]), ...repository.listFolder(folder)]
    })
  })
}

/** For the limit on the work for a repository, this many files count as one step. */
const filesPerWorkStep = 10

/**
 * Lists the files that an Application or ApplicationSet might read: its own, those of its generators, its
 * values files and those in its source folders.
 */
export function guessApplicationFiles(argoObject: TracedMap, repository: Repository): readonly string[] {
  const sources = listSources(argoObject)
  const sourceFolders = sources.flatMap((source) => guessSourceFolders(source, repository))
  const generatorFolders = listGitGeneratorGlobs(argoObject, 'directories').flatMap((glob) =>
    listMatchingFilesOrFolders(repository, glob, 'folders'),
  )
  const folders = addSubchartFolders([...sourceFolders, ...generatorFolders], repository)
  const filePaths = [
    argoObject.location.file,
    ...listGitGeneratorGlobs(argoObject, 'files').flatMap((glob) =>
      listMatchingFilesOrFolders(repository, glob, 'files'),
    ),
    ...sources.flatMap((source) => guessValuesFiles(source, repository)),
    ...folders.flatMap((folder) => listFilesRecursively(repository, folder)),
  ]
  repository.chargeWorkBudget(Math.ceil(filePaths.length / filesPerWorkStep))
  return [...new Set(filePaths)]
}

/** Lists the sources of an Application, or of the template in an ApplicationSet. */
function listSources(argoObject: TracedMap): readonly TracedMap[] {
  return listApplicationSources(getTracedMap(argoObject, ['spec', 'template']) ?? argoObject)
}

function guessSourceFolders(source: TracedMap, repository: Repository): readonly string[] {
  const glob = toGlob(getStringOrEmpty(source, ['path']))
  return isSpecificGlob(glob) ? listMatchingFilesOrFolders(repository, toNormalizedPath(glob), 'folders') : []
}

/** Matches the `[0].path` at the end of a field such as `git.files[0].path`. */
const itemPathSuffixPattern = /\[\d+\]\.path$/

/** Lists the globs in one list of all git generators, including those inside a `matrix` or `merge`. */
function listGitGeneratorGlobs(argoObject: TracedMap, listName: 'directories' | 'files'): readonly string[] {
  const globs: string[] = []
  for (const generator of getTracedItems(argoObject, ['spec', 'generators'])) {
    for (const [dottedField, leaf] of walkTracedLeaves(generator)) {
      // The field `matrix.generators[0].git.files[2].path` belongs to the list
      // `matrix.generators[0].git.files`.
      const dottedList = dottedField.replace(itemPathSuffixPattern, '')
      if (!dottedList.endsWith(`git.${listName}`)) continue
      const pathTemplate = leaf.kind === 'scalar' ? String(leaf.value ?? '') : ''
      globs.push(toNormalizedPath(toGlob(pathTemplate)))
    }
  }
  return globs
}

/** Returns the folders together with those of their subcharts, at any depth. */
function addSubchartFolders(folders: readonly string[], repository: Repository): readonly string[] {
  const allFolders = new Set(folders)
  // The loop also visits the folders that it adds.
  for (const folder of allFolders) {
    for (const subchartFolder of listLocalSubchartFolders(repository, folder)) allFolders.add(subchartFolder)
  }
  return [...allFolders]
}

/**
 * Matches the `$values/` in `$values/team.yaml`, also after a plugin's scheme such as `secrets://`. A name
 * that starts with `ARGOCD_` is a variable instead.
 */
const sourceRefPrefixPattern = /^(?:[\w+-]+:\/\/)?\$(?!ARGOCD_)[\w-]+\//

/**
 * Matches a variable of Argo CD in a glob. The user writes `$ARGOCD_APP_NAME` or `${ARGOCD_APP_NAME}`. Since
 * `toGlob` turns each brace into `?`, the second form arrives as `$?ARGOCD_APP_NAME?`.
 */
const argoVariableInGlobPattern = /\$\??ARGOCD_\w+\??/g

function guessValuesFiles(source: TracedMap, repository: Repository): readonly string[] {
  const chartFolder = getTracedString(source, ['path'])?.value
  return getPlainStringList(source, ['helm', 'valueFiles']).flatMap((entry) => {
    // `$values/team.yaml` starts at the root of another source, so it becomes `/team.yaml`.
    const filePath = entry.replace(sourceRefPrefixPattern, '/')
    const isRelative = !filePath.startsWith('/')
    if (isRelative && chartFolder === undefined) return []
    const fullPath = isRelative ? `${chartFolder}/${filePath}` : filePath
    const glob = toGlob(fullPath).replaceAll(argoVariableInGlobPattern, '*')
    return isSpecificGlob(glob) ? listMatchingFilesOrFolders(repository, toNormalizedPath(glob), 'files') : []
  })
}
