import { t } from '../../../i18n/index.ts'
import { formatGoValue } from '../../../core/text/go/template/value.ts'
import type { Repository } from '../repository.ts'
import { parseTracedYaml } from '../read-traced.ts'
import {
  type FileLine,
  isTracedTrue,
  getTracedValue,
  isTracedMap,
  getTracedItems,
  getTracedMap,
  getTracedMaps,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  getStringList,
  type TracedValue,
  listTracedChildren,
  createTracedMap,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { ExternalGeneratorError, NotEvaluatedError } from './not-evaluated.ts'
import { normalizeArgoName } from './go-parameters.ts'
import { noFileLine } from './markers.ts'
import type { ParameterTemplates } from './parameter-templates.ts'
import { listMatchingPaths } from './path-pattern.ts'
import { compileLabelSelector } from './selector.ts'
import { getBaseName } from '../../../core/text/basics.ts'

// Runs the generators of an Argo CD ApplicationSet: list, git, matrix and merge. A generator yields one map
// of parameters for each Application. Values are "traced": the `at` of each is its file and line, or
// `noFileLine` if no file contains it. `templates.isGo` tells whether the ApplicationSet has
// `goTemplate: true`.

/** Each set of parameters counts this much towards the limit on the work for a repository. */
const workPerParameterSet = 5

interface GeneratorContext {
  readonly repository: Repository
  readonly templates: ParameterTemplates
  /** The parameters of the first generator of a matrix, for the second. */
  readonly outer?: TracedMap
}

/** The generators whose results are not in the repository, each with the explanation for the user. */
const externalGeneratorReasons: Readonly<Record<string, () => string>> = {
  clusters: () => t`Its Applications depend on the clusters that Argo CD knows.`,
  pullRequest: () => t`Its Applications depend on open pull requests.`,
  scmProvider: () => t`Its Applications depend on the repositories of an organisation.`,
  plugin: () => t`Its Applications depend on a plugin.`,
  clusterDecisionResource: () => t`Its Applications depend on an object in the cluster.`,
}

/**
 * Runs a generator, and applies its selector. Without Go templates, each result is a flat map of strings.
 * @throws NotEvaluatedError
 */
export function generateParameters(generator: TracedMap, context: GeneratorContext): readonly TracedMap[] {
  const parameterSets = runGenerator(generator, context)
  context.repository.chargeWorkBudget(1 + workPerParameterSet * parameterSets.length)
  const selector = getTracedMap(generator, ['selector'])
  if (!selector) return parameterSets
  const isSelected = compileLabelSelector(selector)
  return parameterSets.filter((parameters) => isSelected(flatten(parameters)))
}

function runGenerator(generator: TracedMap, context: GeneratorContext): readonly TracedMap[] {
  for (const [kind, settings] of generator.entries) {
    const reason = Object.hasOwn(externalGeneratorReasons, kind) ? externalGeneratorReasons[kind] : undefined
    if (reason) throw new ExternalGeneratorError(reason(), settings.location)
    if (settings.kind !== 'map') continue
    if (kind === 'list') return runListGenerator(settings, context)
    if (kind === 'git') return runGitGenerator(settings, context)
    if (kind === 'matrix') return runMatrixGenerator(settings, context)
    if (kind === 'merge') return runMergeGenerator(settings, context)
  }
  throw new NotEvaluatedError(t`The generator is empty or unknown.`, generator.location)
}

function runListGenerator(settings: TracedMap, { templates }: GeneratorContext): readonly TracedMap[] {
  const elements = getTracedMaps(settings, ['elements'])
  const text = getTracedValue(settings, ['elementsYaml'])
  const parsedYaml =
    text?.kind === 'scalar'
      ? parseTracedYaml(String(text.value), text.locateLine ?? (() => text.location))
      : null
  if (parsedYaml && !parsedYaml.ok)
    throw new NotEvaluatedError(t`elementsYaml is not valid YAML: ${parsedYaml.message}`, parsedYaml.location)
  const elementsFromYaml = getTracedMaps(parsedYaml?.documents[0], [])
  if (templates.isGo) return [...elements, ...elementsFromYaml]
  return [...elements.map(toStringParameters), ...elementsFromYaml.map(flatten)]
}

/**
 * Converts a list element for use without Go templates, which allows only strings, and a map of strings
 * called `values`.
 */
function toStringParameters(element: TracedMap): TracedMap {
  for (const [key, value] of element.entries) {
    const texts = key === 'values' && value.kind === 'map' ? [...value.entries.values()] : [value]
    const nonString = texts.find((text) => text.kind !== 'scalar' || typeof text.value !== 'string')
    if (nonString)
      throw new NotEvaluatedError(t`Without goTemplate, ${key} must be a string.`, nonString.location)
  }
  return flatten(element)
}

/** Converts a tree to a flat map from dotted paths to strings. */
function flatten(parameters: TracedMap): TracedMap {
  const flatEntries = new Map<string, TracedValue>()
  const add = (node: TracedValue, path: string): void => {
    for (const [key, value] of listTracedChildren(node)) add(value, path ? `${path}.${key}` : key)
    if (node.kind === 'scalar') flatEntries.set(path, { ...node, value: formatGoValue(node.value) })
  }
  add(parameters, '')
  return { ...parameters, entries: flatEntries }
}

function runGitGenerator(settings: TracedMap, context: GeneratorContext): readonly TracedMap[] {
  const { repository, templates } = context
  const folders = getTracedItems(settings, ['directories'])
  const patterns = folders.length > 0 ? folders : getTracedItems(settings, ['files'])
  if (patterns.length === 0)
    throw new NotEvaluatedError(t`The generator has no directories and no files.`, settings.location)
  const isFolder = folders.length > 0
  const paths = selectPaths(repository, patterns, isFolder ? 'folders' : 'files')
  const prefix = getStringOrEmpty(settings, ['pathParamPrefix'])
  const results = paths.flatMap((path) =>
    (isFolder ? [createTracedMap(noFileLine)] : readParameterFile(path, context)).map((content) =>
      mergeTraced(content, createPathParameters(path, isFolder, prefix, templates.isGo)),
    ),
  )
  const values = getTracedMap(settings, ['values'])
  return values ? results.map((parameters) => addGeneratorValues(parameters, values, context)) : results
}

/** Lists the paths that match the patterns. An exclusion always wins, wherever it is in the list. */
function selectPaths(
  repository: Repository,
  patterns: readonly TracedValue[],
  style: 'folders' | 'files',
): readonly string[] {
  const matchPatterns = (isExcluded: boolean): readonly string[] =>
    patterns
      .filter((pattern) => isTracedTrue(pattern, ['exclude']) === isExcluded)
      .flatMap((pattern) =>
        listMatchingPaths(repository, getStringOrEmpty(pattern, ['path']).replace(/^\.?\//, ''), style),
      )
  const excluded = new Set(matchPatterns(true))
  return [...new Set(matchPatterns(false))].filter((path) => !excluded.has(path)).toSorted()
}

/** Reads a file that contains one map of parameters, or a list of them. */
function readParameterFile(path: string, { repository, templates }: GeneratorContext): readonly TracedMap[] {
  const [document = createTracedMap({ file: path, line: 1 })] = repository.readDocuments(path)
  const items = document.kind === 'list' ? document.items : [document]
  const maps = items.filter(isTracedMap)
  if (!repository.isValidYaml(path) || maps.length < items.length)
    throw new NotEvaluatedError(t`${path} is not a map of parameters.`, document.location)
  return templates.isGo ? maps : maps.map(flatten)
}

/** Creates a parameter that is not written in any file. */
const createScalar = (value: string): TracedScalar => ({ kind: 'scalar', value, location: noFileLine })

/** Creates the parameters that describe a matched path, such as `path.basename`. */
function createPathParameters(path: string, isFolder: boolean, prefix: string, isGo: boolean): TracedMap {
  // For a file, this is its folder, or `.` at the root.
  const folder = isFolder ? path : path.replace(/\/?[^/]*$/, '') || '.'
  const names = { basename: getBaseName(folder), ...(!isFolder && { filename: getBaseName(path) }) }
  const nameEntries = Object.entries(names).flatMap(([key, value]) => [
    [key, createScalar(value)] as const,
    [`${key}Normalized`, createScalar(normalizeArgoName(value))] as const,
  ])
  const segments = folder.split('/').map(createScalar)
  if (isGo) {
    const parameters = createTracedMap(noFileLine, [
      ['path', createScalar(folder)],
      ...nameEntries,
      ['segments', { kind: 'list', items: segments, location: noFileLine }],
    ])
    const pathMap = createTracedMap(noFileLine, [['path', parameters]])
    return prefix ? createTracedMap(noFileLine, [[prefix, pathMap]]) : pathMap
  }
  const name = prefix ? `${prefix}.path` : 'path'
  return createTracedMap(noFileLine, [
    [name, createScalar(folder)],
    ...nameEntries.map(([key, value]) => [`${name}.${key}`, value] as const),
    ...segments.map((segment, index) => [`${name}[${index}]`, segment] as const),
  ])
}

/** Adds the generator's own `values`, which can use the other parameters. */
function addGeneratorValues(
  parameters: TracedMap,
  values: TracedMap,
  { templates, outer }: GeneratorContext,
): TracedMap {
  const availableParameters = outer ? mergeTraced(parameters, outer) : parameters
  const filledValues = createTracedMap(values.location, [
    ['values', templates.fill(values, availableParameters)],
  ])
  return mergeTraced(parameters, templates.isGo ? filledValues : flatten(filledValues))
}

/** Combines every result of the first generator with every result of the second. */
function runMatrixGenerator(settings: TracedMap, context: GeneratorContext): readonly TracedMap[] {
  const [first, second, ...extraGenerators] = getTracedMaps(settings, ['generators'])
  if (!first || !second || extraGenerators.length > 0)
    throw new NotEvaluatedError(t`A matrix must have 2 generators.`, settings.location)
  return generateParameters(first, context).flatMap((firstParameters) =>
    generateParameters(fillOuterParameters(second, firstParameters, context.templates), {
      ...context,
      outer: firstParameters,
    }).map((secondParameters) => {
      if (!context.templates.isGo) requireNoConflict(firstParameters, secondParameters, settings.location)
      return mergeTraced(secondParameters, firstParameters)
    }),
  )
}

/**
 * Fills the parameters of a matrix's first generator into the second. The `values` of the second are filled
 * in later.
 */
function fillOuterParameters(
  generator: TracedMap,
  outer: TracedMap,
  templates: ParameterTemplates,
): TracedMap {
  const values = getTracedMap(generator, ['git', 'values'])
  if (!values) return templates.fill(generator, outer)
  const withoutValues = setInTracedMap(generator, ['git', 'values'], undefined)
  return setInTracedMap(templates.fill(withoutValues, outer), ['git', 'values'], values)
}

/** Without Go templates, both generators of a matrix may only repeat a parameter with the same value. */
function requireNoConflict(firstParameters: TracedMap, secondParameters: TracedMap, at: FileLine): void {
  for (const [key, value] of firstParameters.entries) {
    const secondValue = secondParameters.entries.get(key)
    if (secondValue?.kind === 'scalar' && value.kind === 'scalar' && secondValue.value !== value.value)
      throw new NotEvaluatedError(t`Both generators of the matrix set ${key}.`, at)
  }
}

/**
 * Returns the results of the first generator, each merged with the results of the others that have the same
 * `mergeKeys`.
 */
function runMergeGenerator(settings: TracedMap, context: GeneratorContext): readonly TracedMap[] {
  const keys = getStringList(settings, ['mergeKeys'])
  const formatMergeKey = (parameters: TracedMap): string =>
    JSON.stringify(keys.map((key) => toPlainJson(parameters.entries.get(key) ?? createTracedMap(noFileLine))))
  const [base, ...overridingResults] = getTracedMaps(settings, ['generators']).map((generator) => {
    const results = generateParameters(generator, context)
    const byKey = new Map(results.map((parameters) => [formatMergeKey(parameters), parameters]))
    if (byKey.size < results.length)
      throw new NotEvaluatedError(t`Several results have the same ${keys.join(', ')}.`, generator.location)
    return byKey
  })
  if (!base || overridingResults.length === 0 || keys.length === 0)
    throw new NotEvaluatedError(t`A merge must have mergeKeys and several generators.`, settings.location)
  return [...base].map(([key, parameters]) =>
    overridingResults.reduce(
      (merged, overrides) => mergeTraced(merged, overrides.get(key) ?? createTracedMap(noFileLine)),
      parameters,
    ),
  )
}
