import { t } from '../../../i18n/index.ts'
import { getBaseName, getFolderPath } from '../../../core/text/basics.ts'
import type { Repository } from '../repository.ts'
import {
  createTracedMap,
  getStringOrEmpty,
  getTracedItems,
  getTracedMap,
  isTracedMap,
  isTracedTrue,
  mergeTraced,
  type TracedMap,
  type TracedScalar,
  type TracedValue,
} from '../traced.ts'
import { normalizeArgoName } from './go-parameters.ts'
import { noFileLine } from './markers.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { type ArgoGeneratorContext, flattenUnlessGoTemplate } from './parameter-sets.ts'
import { listPathsMatchingGlob } from './glob-patterns.ts'

// Runs the git generator of an Argo CD ApplicationSet. It yields parameters for each folder that matches its
// `directories`, or for each file that matches its `files`. Parameters that no file contains have the
// location `noFileLine`.
//
// An ApplicationSet with Go templates gets nested parameters, such as `{ path: { basename } }`. Any other
// gets flat keys, such as `path.basename`.

/** A folder or file that the generator has found. */
interface MatchedPath {
  /** For a file, this is its folder, or `.` at the root. */
  readonly folder: string
  readonly fileName: string | null
}

/** Matches the `./` or `/` at the start of a pattern. */
const leadingSlashPattern = /^\.?\//

/**
 * Returns one set of parameters for each Application.
 * @param settings the map below the key `git`
 */
export function runArgoGitGenerator(
  settings: TracedMap,
  context: ArgoGeneratorContext,
): readonly TracedMap[] {
  const parameterSets = listParametersOfMatches(settings, context)
  const values = getTracedMap(settings, ['values'])
  if (!values) return parameterSets
  return parameterSets.map((parameters) => addGeneratorValues(parameters, values, context))
}

function listParametersOfMatches(settings: TracedMap, context: ArgoGeneratorContext): readonly TracedMap[] {
  const folderPatterns = getTracedItems(settings, ['directories'])
  if (folderPatterns.length > 0) {
    const folders = selectPaths(context.repository, folderPatterns, 'folders')
    return folders.map((folder) => createPathParameters({ folder, fileName: null }, settings, context))
  }

  const filePatterns = getTracedItems(settings, ['files'])
  if (filePatterns.length === 0) {
    throw new NotEvaluatedError(t`The generator has no directories and no files.`, settings.location)
  }
  return selectPaths(context.repository, filePatterns, 'files').flatMap((file) => {
    const match = { folder: getFolderPath(file) || '.', fileName: getBaseName(file) }
    const parameterSets = readParameterFile(file, context)
    return parameterSets.map((parameters) =>
      mergeTraced(parameters, createPathParameters(match, settings, context)),
    )
  })
}

/** Lists the paths that match the patterns, sorted. An exclusion always wins, wherever it is in the list. */
function selectPaths(
  repository: Repository,
  patterns: readonly TracedValue[],
  kind: 'folders' | 'files',
): readonly string[] {
  const listMatches = (pattern: TracedValue): readonly string[] => {
    const relativePattern = getStringOrEmpty(pattern, ['path']).replace(leadingSlashPattern, '')
    return listPathsMatchingGlob(repository, relativePattern, kind)
  }
  const excludedPaths = new Set(patterns.filter(isExclusion).flatMap(listMatches))
  const includedPaths = new Set(patterns.filter((pattern) => !isExclusion(pattern)).flatMap(listMatches))
  return [...includedPaths].filter((path) => !excludedPaths.has(path)).toSorted()
}

function isExclusion(pattern: TracedValue): boolean {
  return isTracedTrue(pattern, ['exclude'])
}

/** Reads a file that contains one map of parameters, or a list of them. */
function readParameterFile(file: string, context: ArgoGeneratorContext): readonly TracedMap[] {
  const { repository } = context
  const document = repository.readDocuments(file)[0] ?? createTracedMap({ file, line: 1 })
  const items = document.kind === 'list' ? document.items : [document]
  const parameterSets = items.filter(isTracedMap)
  const hasOnlyMaps = parameterSets.length === items.length
  if (!repository.isValidYaml(file) || !hasOnlyMaps) {
    throw new NotEvaluatedError(t`${file} is not a map of parameters.`, document.location)
  }
  return parameterSets.map((parameters) => flattenUnlessGoTemplate(parameters, context))
}

/** Creates the parameters that describe a matched path, such as `path.basename`. */
function createPathParameters(
  match: MatchedPath,
  settings: TracedMap,
  { renderer }: ArgoGeneratorContext,
): TracedMap {
  const prefix = getStringOrEmpty(settings, ['pathParamPrefix'])
  return renderer.usesGoTemplates
    ? createNestedPathParameters(match, prefix)
    : createFlatPathParameters(match, prefix)
}

/** Creates `{ path: { path, basename, …, segments } }`, below the key `prefix` if there is one. */
function createNestedPathParameters(match: MatchedPath, prefix: string): TracedMap {
  const segments = match.folder.split('/').map(createScalar)
  const pathFields = createTracedMap(noFileLine, [
    ['path', createScalar(match.folder)],
    ...createNameParameters(match),
    ['segments', { kind: 'list', items: segments, location: noFileLine }],
  ])
  const parameters = createTracedMap(noFileLine, [['path', pathFields]])
  return prefix ? createTracedMap(noFileLine, [[prefix, parameters]]) : parameters
}

/**
 * Creates the keys `path`, `path.basename`, …, `path[0]`, `path[1]`, after `PREFIX.` if there is a prefix.
 */
function createFlatPathParameters(match: MatchedPath, prefix: string): TracedMap {
  const pathKey = prefix ? `${prefix}.path` : 'path'
  const entries = new Map([[pathKey, createScalar(match.folder)]])
  for (const [key, value] of createNameParameters(match)) {
    entries.set(`${pathKey}.${key}`, value)
  }
  for (const [index, segment] of match.folder.split('/').entries()) {
    entries.set(`${pathKey}[${index}]`, createScalar(segment))
  }
  return createTracedMap(noFileLine, entries)
}

/**
 * Creates `basename` and, for a file, `filename`. Each also has a form such as `basenameNormalized`, which is
 * valid as a name in Kubernetes.
 */
function createNameParameters({ folder, fileName }: MatchedPath): ReadonlyMap<string, TracedScalar> {
  const parameters = new Map<string, TracedScalar>()
  const addName = (key: string, name: string): void => {
    parameters.set(key, createScalar(name))
    parameters.set(`${key}Normalized`, createScalar(normalizeArgoName(name)))
  }
  addName('basename', getBaseName(folder))
  if (fileName !== null) addName('filename', fileName)
  return parameters
}

function createScalar(value: string): TracedScalar {
  return { kind: 'scalar', value, location: noFileLine }
}

/**
 * Adds the generator's own `values`, whose templates can use the other parameters. Inside a matrix generator,
 * they can also use the parameters of the matrix's first generator, which win in a conflict.
 */
function addGeneratorValues(
  parameters: TracedMap,
  values: TracedMap,
  context: ArgoGeneratorContext,
): TracedMap {
  const { renderer, matrixParameters } = context
  const availableParameters = matrixParameters ? mergeTraced(parameters, matrixParameters) : parameters
  const filledValues = renderer.render(values, availableParameters)
  const addedParameters = createTracedMap(values.location, [['values', filledValues]])
  return mergeTraced(parameters, flattenUnlessGoTemplate(addedParameters, context))
}
