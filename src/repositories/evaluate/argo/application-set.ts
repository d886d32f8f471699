import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { metadataNamePath, type Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedValue,
  walkTracedLeaves,
  getTracedMap,
  getTracedMaps,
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
import { openTemplates } from './parameter-templates.ts'

// Objects here are "traced": the `at` of each value is the file and line where it is written. `tryEvaluating`
// reports what cannot be evaluated, and carries on.

/** An ApplicationSet that creates more Applications is not evaluated. */
const maxApplications = 10_000

/**
 * Returns the Applications that an Argo CD ApplicationSet creates, and the problems that prevent some of
 * them. Each generator yields sets of parameters, and each set is filled into the template. Source:
 * argoproj/argo-cd, applicationset/controllers/template.
 */
export function generateApplications(
  applicationSet: TracedMap,
  repository: Repository,
): { readonly applications: readonly TracedMap[]; readonly problems: readonly NotEvaluatedError[] } {
  const templates = openTemplates(applicationSet)
  const baseTemplate =
    getTracedMap(applicationSet, ['spec', 'template']) ?? createTracedMap(applicationSet.location)
  const patch = getTracedValue(applicationSet, ['spec', 'templatePatch'])
  const applications = new Map<string, TracedMap>()
  const problems: NotEvaluatedError[] = []
  const report = (problem: NotEvaluatedError): void => void problems.push(problem)
  for (const generator of getTracedMaps(applicationSet, ['spec', 'generators']))
    tryEvaluating(report, () => {
      const template = mergeTraced(baseTemplate, findGeneratorTemplate(generator))
      const parameterSets = generateParameters(generator, { repository, templates })
      // An empty list really has no items, but another generator may read a repository that we do not have.
      if (parameterSets.length === 0 && !generator.entries.has('list'))
        throw new EvaluatorLimitationError(
          t`A generator finds nothing in this folder. It may read another one.`,
          generator.location,
        )
      if (parameterSets.length + applications.size > maxApplications)
        throw new EvaluatorLimitationError(
          t`It creates more than ${maxApplications} Applications.`,
          generator.location,
        )
      for (const parameters of parameterSets)
        tryEvaluating(report, () => {
          const filledTemplate = templates.fill(template, parameters)
          const changes = patch && readPatch(templates.fill(patch, parameters))
          const application = createApplication(
            changes ? mergePatch(filledTemplate, changes) : filledTemplate,
            applicationSet,
          )
          const name = getStringOrEmpty(application, metadataNamePath)
          if (applications.has(name))
            throw new NotEvaluatedError(
              t`Several Applications have the name ${name}. Only the first is created.`,
              generator.location,
            )
          applications.set(name, application)
        })
    })
  // Even without the parameters, we know the release if the template does not use them for it.
  const dependsOnExternalData =
    applications.size === 0 && problems.some((problem) => problem instanceof ExternalGeneratorError)
  return dependsOnExternalData && !patch && alwaysInstallsSameRelease(baseTemplate)
    ? { applications: [createApplication(baseTemplate, applicationSet)], problems }
    : { applications: [...applications.values()], problems }
}

/** Checks whether a value exists, and has no `{{…}}` in any of its keys and texts. */
const isFixedText = (node: TracedValue | null): boolean =>
  node !== null &&
  [...walkTracedLeaves(node)].every(
    ([path, leaf]) => !`${path} ${getTracedString(leaf, [])?.value}`.includes('{{'),
  )

/** Checks whether a source only supplies values files to other sources, and installs nothing itself. */
const isReferenceOnlySource = ({ entries }: TracedMap): boolean =>
  entries.has('ref') && !entries.has('chart') && !entries.has('path')

/**
 * Checks whether a template installs the same release whatever its parameters are, such as one on each host
 * cluster.
 */
const alwaysInstallsSameRelease = (template: TracedMap): boolean =>
  isFixedText(getTracedString(template, ['spec', 'destination', 'namespace'])) &&
  listApplicationSources(template).every((source) => {
    const name =
      getTracedString(source, ['helm', 'releaseName']) ?? getTracedString(template, metadataNamePath)
    return isFixedText(source) && (isReferenceOnlySource(source) || isFixedText(name))
  })

/** Returns the template with which a generator overrides parts of the common one, or an empty map. */
function findGeneratorTemplate(generator: TracedMap): TracedMap {
  for (const settings of generator.entries.values()) {
    const template = getTracedMap(settings, ['template'])
    if (template) return template
  }
  return createTracedMap(generator.location)
}

const createApplication = (filledTemplate: TracedMap, { location }: TracedMap): TracedMap => ({
  ...mergeTraced(
    traceJson({ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' }, location),
    filledTemplate,
  ),
  location,
})

function readPatch(patch: TracedValue): TracedMap | null {
  if (patch.kind !== 'scalar' || String(patch.value ?? '').trim() === '') return null
  const result = parseEmbeddedValues(patch)
  if (!result.ok)
    throw new NotEvaluatedError(t`templatePatch is not valid YAML: ${result.message}`, result.location)
  return result.values
}
