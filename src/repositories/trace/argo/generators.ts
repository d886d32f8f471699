import { t } from '../../../i18n/index.ts'
import { parseTracedYaml } from '../read-traced.ts'
import {
  type FileLine,
  getTracedValue,
  getTracedMap,
  getTracedMapItems,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getPlainStringList,
  type TracedMap,
} from '../traced.ts'
import { runArgoGitGenerator } from './git-generator.ts'
import { ExternalGeneratorError, NotEvaluatedError } from './not-evaluated.ts'
import { type ArgoGeneratorContext, flattenParameterSet } from './parameter-sets.ts'
import { compileLabelSelector } from './selector.ts'

// Runs the generators of an Argo CD ApplicationSet: list, git, matrix and merge. A generator yields one
// parameter set for each Application. Each parameter knows the file and line that it comes from.

/** The work of evaluating a repository is limited. For comparison, one Kubernetes object costs 1. */
const workPerGenerator = 1
const workPerParameterSet = 5

/** The generators whose data is not in the repository, each with the explanation for the user. */
const externalGeneratorReasons: ReadonlyMap<string, () => string> = new Map([
  ['clusters', () => t`Its Applications depend on the clusters that Argo CD knows.`],
  ['pullRequest', () => t`Its Applications depend on open pull requests.`],
  ['scmProvider', () => t`Its Applications depend on the repositories of an organisation.`],
  ['plugin', () => t`Its Applications depend on a plugin.`],
  ['clusterDecisionResource', () => t`Its Applications depend on an object in the cluster.`],
])

/**
 * Runs a generator, and applies its selector. Without Go templates, each parameter set is a flat map of
 * strings.
 * @throws NotEvaluatedError
 */
export function generateParameters(
  generator: TracedMap,
  context: ArgoGeneratorContext,
): readonly TracedMap[] {
  const parameterSets = runGenerator(generator, context)
  context.repository.chargeWorkBudget(workPerGenerator + workPerParameterSet * parameterSets.length)
  const selector = getTracedMap(generator, ['selector'])
  if (!selector) return parameterSets
  const isSelected = compileLabelSelector(selector)
  return parameterSets.filter((parameters) => isSelected(flattenParameterSet(parameters)))
}

function runGenerator(generator: TracedMap, context: ArgoGeneratorContext): readonly TracedMap[] {
  for (const [kind, settings] of generator.entries) {
    const describeReason = externalGeneratorReasons.get(kind)
    if (describeReason) throw new ExternalGeneratorError(describeReason(), settings.location)
    if (settings.kind !== 'map') continue
    if (kind === 'list') return runListGenerator(settings, context)
    if (kind === 'git') return runArgoGitGenerator(settings, context)
    if (kind === 'matrix') return runMatrixGenerator(settings, context)
    if (kind === 'merge') return runMergeGenerator(settings, context)
  }
  throw new NotEvaluatedError(t`The generator is empty or unknown.`, generator.location)
}

function runListGenerator(settings: TracedMap, { renderer }: ArgoGeneratorContext): readonly TracedMap[] {
  const elements = getTracedMapItems(settings, ['elements'])
  const elementsFromYaml = parseElementsYaml(settings)
  const allElements = [...elements, ...elementsFromYaml]
  if (renderer.usesGoTemplates) return allElements
  // Only `elements` must consist of strings. The elements of `elementsYaml` may have values of any type.
  for (const element of elements) {
    requireStringParameters(element)
  }
  return allElements.map(flattenParameterSet)
}

/** Reads the elements that a list generator has as a YAML text. */
function parseElementsYaml(settings: TracedMap): readonly TracedMap[] {
  const field = getTracedValue(settings, ['elementsYaml'])
  if (field?.kind !== 'scalar') return []
  // Only a text that is written over several lines of a file has `locateLine`. For any other text, all
  // elements get the location of the field.
  const locateLine = field.locateLine ?? (() => field.location)
  const result = parseTracedYaml(String(field.value), locateLine)
  if (!result.ok)
    throw new NotEvaluatedError(t`elementsYaml is not valid YAML: ${result.message}`, result.location)
  return getTracedMapItems(result.documents[0], [])
}

/** Without Go templates, a list element may only have strings, and a map of strings called `values`. */
function requireStringParameters(element: TracedMap): void {
  for (const [key, value] of element.entries) {
    const isValuesMap = key === 'values' && value.kind === 'map'
    const parameters = isValuesMap ? [...value.entries.values()] : [value]
    const nonString = parameters.find(
      (parameter) => parameter.kind !== 'scalar' || typeof parameter.value !== 'string',
    )
    if (nonString)
      throw new NotEvaluatedError(t`Without goTemplate, ${key} must be a string.`, nonString.location)
  }
}

/**
 * Combines every parameter set of the first generator with every one of the second. If both set a parameter,
 * the first wins.
 */
function runMatrixGenerator(settings: TracedMap, context: ArgoGeneratorContext): readonly TracedMap[] {
  const [firstGenerator, secondGenerator, ...extraGenerators] = getTracedMapItems(settings, ['generators'])
  if (!firstGenerator || !secondGenerator || extraGenerators.length > 0) {
    throw new NotEvaluatedError(t`A matrix must have 2 generators.`, settings.location)
  }
  const usesGoTemplates = context.renderer.usesGoTemplates
  const combinations: TracedMap[] = []
  for (const firstParameters of generateParameters(firstGenerator, context)) {
    const filledGenerator = fillSecondGenerator(secondGenerator, firstParameters, context)
    const secondParameterSets = generateParameters(filledGenerator, {
      ...context,
      matrixParameters: firstParameters,
    })
    for (const secondParameters of secondParameterSets) {
      if (!usesGoTemplates) requireNoConflict(firstParameters, secondParameters, settings.location)
      combinations.push(mergeTraced(secondParameters, firstParameters))
    }
  }
  return combinations
}

/**
 * Fills the parameters of a matrix's first generator into the second. The `values` of a git generator are
 * left out, because it fills them itself.
 */
function fillSecondGenerator(
  generator: TracedMap,
  firstParameters: TracedMap,
  { renderer }: ArgoGeneratorContext,
): TracedMap {
  const gitValuesPath = ['git', 'values']
  const values = getTracedMap(generator, gitValuesPath)
  if (!values) return renderer.render(generator, firstParameters)
  const generatorWithoutValues = setInTracedMap(generator, gitValuesPath, undefined)
  const filledGenerator = renderer.render(generatorWithoutValues, firstParameters)
  return setInTracedMap(filledGenerator, gitValuesPath, values)
}

/** Without Go templates, both generators of a matrix may only repeat a parameter with the same value. */
function requireNoConflict(
  firstParameters: TracedMap,
  secondParameters: TracedMap,
  location: FileLine,
): void {
  for (const [key, firstValue] of firstParameters.entries) {
    const secondValue = secondParameters.entries.get(key)
    const isConflict =
      firstValue.kind === 'scalar' && secondValue?.kind === 'scalar' && secondValue.value !== firstValue.value
    if (isConflict) throw new NotEvaluatedError(t`Both generators of the matrix set ${key}.`, location)
  }
}

/**
 * Returns the parameter sets of the first generator. Each is merged with the sets of later generators that
 * have the same values for `mergeKeys`, and later generators win.
 */
function runMergeGenerator(settings: TracedMap, context: ArgoGeneratorContext): readonly TracedMap[] {
  const mergeKeys = getPlainStringList(settings, ['mergeKeys'])
  const generators = getTracedMapItems(settings, ['generators'])
  const [baseSetsById, ...laterSetsOfEachGenerator] = generators.map((generator) =>
    runAndIndexGenerator(generator, mergeKeys, context),
  )
  if (!baseSetsById || laterSetsOfEachGenerator.length === 0 || mergeKeys.length === 0) {
    throw new NotEvaluatedError(t`A merge must have mergeKeys and several generators.`, settings.location)
  }
  return [...baseSetsById].map(([mergeId, baseParameters]) => {
    let mergedParameters = baseParameters
    for (const laterSetsById of laterSetsOfEachGenerator) {
      const laterParameters = laterSetsById.get(mergeId)
      if (laterParameters) mergedParameters = mergeTraced(mergedParameters, laterParameters)
    }
    return mergedParameters
  })
}

/** Returns the parameter sets of a generator by their merge ID, which must be unique. */
function runAndIndexGenerator(
  generator: TracedMap,
  mergeKeys: readonly string[],
  context: ArgoGeneratorContext,
): ReadonlyMap<string, TracedMap> {
  const parameterSets = generateParameters(generator, context)
  const parametersByMergeId = new Map(
    parameterSets.map((parameters) => [formatMergeId(parameters, mergeKeys), parameters]),
  )
  if (parametersByMergeId.size < parameterSets.length) {
    throw new NotEvaluatedError(t`Several results have the same ${mergeKeys.join(', ')}.`, generator.location)
  }
  return parametersByMergeId
}

/**
 * Returns a text that is equal for sets with the same values for all `mergeKeys`. A missing parameter counts
 * as an empty map.
 */
function formatMergeId(parameters: TracedMap, mergeKeys: readonly string[]): string {
  const values = mergeKeys.map((key) => {
    const value = parameters.entries.get(key)
    return value ? toPlainJson(value) : {}
  })
  return JSON.stringify(values)
}
