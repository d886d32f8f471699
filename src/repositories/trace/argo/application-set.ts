import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { metadataNamePath, type Repository, toNormalizedPath } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedValue,
  walkTracedLeaves,
  getTracedMap,
  getTracedMapItems,
  mergeTraced,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  createTracedMap,
  type TracedMap,
  traceJson,
} from '../traced.ts'
import { listApplicationSources } from './application.ts'
import { generateParameters } from './generators.ts'
import {
  ExternalGeneratorError,
  NotEvaluatedError,
  EvaluatorLimitationError,
  tryEvaluating,
} from './not-evaluated.ts'
import { createParameterRenderer, type ParameterRenderer } from './parameter-templates.ts'
import { isLeafChart } from './repository-chart.ts'

// Expands an Argo CD ApplicationSet into its Applications. Each generator yields sets of parameters, and each
// set is filled into the template. Source: argoproj/argo-cd, applicationset/controllers/template.

interface GeneratedApplications {
  readonly applications: readonly TracedMap[]
  /** The reasons why some Applications could not be created. */
  readonly problems: readonly NotEvaluatedError[]
}

/** The state while one ApplicationSet is expanded. */
interface Expansion {
  readonly applicationSet: TracedMap
  readonly repository: Repository
  readonly renderer: ParameterRenderer
  readonly applicationByName: Map<string, TracedMap>
  readonly reportProblem: (problem: NotEvaluatedError) => void
}

/**
 * The most Applications that one ApplicationSet may create. A generator that exceeds it is reported and
 * skipped.
 */
const maxApplications = 10_000

/**
 * Returns the Applications that an ApplicationSet creates. A problem with one generator or one Application
 * does not stop the others.
 */
export function generateApplications(
  applicationSet: TracedMap,
  repository: Repository,
): GeneratedApplications {
  const problems: NotEvaluatedError[] = []
  const expansion: Expansion = {
    applicationSet,
    repository,
    renderer: createParameterRenderer(applicationSet),
    applicationByName: new Map(),
    reportProblem: (problem) => void problems.push(problem),
  }
  for (const generator of getTracedMapItems(applicationSet, ['spec', 'generators'])) {
    tryEvaluating(expansion.reportProblem, () => addGeneratorApplications(generator, expansion))
  }

  const applications = [...expansion.applicationByName.values()]
  const needsExternalData =
    applications.length === 0 && problems.some((problem) => problem instanceof ExternalGeneratorError)
  // A generator may need data that we do not have, such as the list of host clusters. If the release does not
  // depend on that data, the unfilled template stands for all Applications.
  if (
    needsExternalData &&
    (alwaysInstallsSameRelease(applicationSet) || alwaysInstallsSameWrapper(applicationSet, repository))
  ) {
    return { applications: [createApplication(getCommonTemplate(applicationSet), applicationSet)], problems }
  }
  return { applications, problems }
}

/** Adds one Application for each set of parameters that a generator yields. */
function addGeneratorApplications(generator: TracedMap, expansion: Expansion): void {
  const { applicationSet, applicationByName, reportProblem } = expansion
  const template = mergeTraced(getCommonTemplate(applicationSet), findGeneratorTemplate(generator))
  for (const parameters of listParameterSets(generator, expansion)) {
    tryEvaluating(reportProblem, () => {
      const application = renderApplication(template, parameters, expansion)
      const name = getStringOrEmpty(application, metadataNamePath)
      if (applicationByName.has(name)) {
        throw new NotEvaluatedError(
          t`Several Applications have the name ${name}. Only the first is created.`,
          generator.location,
        )
      }
      applicationByName.set(name, application)
    })
  }
}

/** Runs a generator, and throws if it yields nothing or too much. */
function listParameterSets(
  generator: TracedMap,
  { repository, renderer, applicationByName }: Expansion,
): readonly TracedMap[] {
  const parameterSets = generateParameters(generator, { repository, renderer })
  // A list generator has its items in the file. Any other may be empty because it reads a repository that we
  // do not have.
  const isListGenerator = generator.entries.has('list')
  if (parameterSets.length === 0 && !isListGenerator) {
    throw new EvaluatorLimitationError(
      t`A generator finds nothing in this folder. It may read another one.`,
      generator.location,
    )
  }
  if (parameterSets.length + applicationByName.size > maxApplications) {
    throw new EvaluatorLimitationError(
      t`It creates more than ${maxApplications} Applications.`,
      generator.location,
    )
  }
  return parameterSets
}

/**
 * Fills the parameters into the template and into `templatePatch`, and applies that patch to the template.
 */
function renderApplication(
  template: TracedMap,
  parameters: TracedMap,
  { applicationSet, renderer }: Expansion,
): TracedMap {
  const filledTemplate = renderer.render(template, parameters)
  const patchText = findTemplatePatch(applicationSet)
  const patch = patchText && parseTemplatePatch(renderer.render(patchText, parameters))
  const patchedTemplate = patch ? mergePatch(filledTemplate, patch) : filledTemplate
  return createApplication(patchedTemplate, applicationSet)
}

function getCommonTemplate(applicationSet: TracedMap): TracedMap {
  return getTracedMap(applicationSet, ['spec', 'template']) ?? createTracedMap(applicationSet.location)
}

/** Returns the template with which a generator overrides parts of the common one, or an empty map. */
function findGeneratorTemplate(generator: TracedMap): TracedMap {
  for (const settings of generator.entries.values()) {
    const template = getTracedMap(settings, ['template'])
    if (template) return template
  }
  return createTracedMap(generator.location)
}

function findTemplatePatch(applicationSet: TracedMap): TracedValue | undefined {
  return getTracedValue(applicationSet, ['spec', 'templatePatch'])
}

/** Returns null if the patch is empty or not a text. */
function parseTemplatePatch(patchText: TracedValue): TracedMap | null {
  if (patchText.kind !== 'scalar' || String(patchText.value ?? '').trim() === '') return null
  const result = parseEmbeddedValues(patchText)
  if (!result.ok)
    throw new NotEvaluatedError(t`templatePatch is not valid YAML: ${result.message}`, result.location)
  return result.values
}

/**
 * Adds the API version and kind to a template. The Application gets the file and line of its ApplicationSet.
 */
function createApplication(template: TracedMap, applicationSet: TracedMap): TracedMap {
  const { location } = applicationSet
  const typeFields = traceJson({ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' }, location)
  return { ...mergeTraced(typeFields, template), location }
}

/**
 * Checks whether an ApplicationSet installs the same release whatever its parameters are, such as one on each
 * host cluster.
 */
function alwaysInstallsSameRelease(applicationSet: TracedMap): boolean {
  if (findTemplatePatch(applicationSet)) return false
  const template = getCommonTemplate(applicationSet)
  const namespace = getTracedString(template, ['spec', 'destination', 'namespace'])
  if (!isConstant(namespace)) return false
  return listApplicationSources(template).every((source) => {
    if (!isConstant(source)) return false
    if (isReferenceOnlySource(source)) return true
    const releaseName =
      getTracedString(source, ['helm', 'releaseName']) ?? getTracedString(template, metadataNamePath)
    return isConstant(releaseName)
  })
}

/**
 * Checks whether all Applications install one chart of the repository with the same values. Their names and
 * namespaces may differ. Read on its own, the ApplicationSet would show neither the version nor the values.
 */
function alwaysInstallsSameWrapper(applicationSet: TracedMap, repository: Repository): boolean {
  if (findTemplatePatch(applicationSet)) return false
  return listApplicationSources(getCommonTemplate(applicationSet)).every((source) => {
    if (isReferenceOnlySource(source)) return true
    const path = getTracedString(source, ['path'])
    if (!path || !isLeafChart(repository, toNormalizedPath(path.value))) return false
    const helmFields = [...(getTracedMap(source, ['helm'])?.entries ?? [])]
    return helmFields.every(([field, value]) => field === 'releaseName' || isConstant(value))
  })
}

/** Checks whether a value exists, and has no `{{…}}` in any of its keys and texts. */
function isConstant(value: TracedValue | null): boolean {
  if (value === null) return false
  for (const [dottedPath, leaf] of walkTracedLeaves(value)) {
    // The empty path stands for the leaf itself.
    const leafText = getTracedString(leaf, [])?.value ?? ''
    if (dottedPath.includes('{{') || leafText.includes('{{')) return false
  }
  return true
}

/** Checks whether a source only supplies values files to other sources, and installs nothing itself. */
function isReferenceOnlySource({ entries }: TracedMap): boolean {
  return entries.has('ref') && !entries.has('chart') && !entries.has('path')
}
