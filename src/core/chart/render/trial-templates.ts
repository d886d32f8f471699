import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import type { ChartTemplates, Template, TemplateContext } from './context.ts'

// To find out which setting produces which field, we render the chart hundreds of times with one setting
// changed ("trials"). This file makes those renders cheaper.

/** Matches the ways in which a Go template reads values: `Values.a.b`, `include` and `template "`. */
const valuesReferencePattern = /\bValues(?:\.\w+)*|\binclude\b|\btemplate "/g

/**
 * Returns faster templates, which take a third of the usual time. They leave `config.yaml` and its hash
 * empty, and cache the host manifests.
 */
export const createTrialTemplates = memoizePerObject((chart: ChartTemplates): ChartTemplates => {
  const templates = { ...chart.templates }
  const { 'config-secret.yaml': configSecretTemplate, 'manifests.yaml': hostManifestsTemplate } = templates
  if (configSecretTemplate) {
    // This template writes all values into `config.yaml`, so it is given none.
    templates['config-secret.yaml'] = (context) => configSecretTemplate({ ...context, values: {} })
  }
  if (hostManifestsTemplate) templates['manifests.yaml'] = memoizeHostManifests(hostManifestsTemplate)
  return { ...chart, versionSpecific: { ...chart.versionSpecific, computeConfigHash: () => '' }, templates }
})

/**
 * Wraps the template of the host manifests (`experimental.deploy.host`) so that it runs again only if one of
 * its inputs has changed. Parsing those manifests takes longer than all other templates.
 */
function memoizeHostManifests(template: Template): Template {
  let lastRun: { readonly inputs: readonly unknown[]; readonly objects: ReturnType<Template> } | undefined
  return (context) => {
    const inputs = listHostManifestInputs(context)
    const areInputsUnchanged = lastRun?.inputs.every((lastInput, index) => lastInput === inputs[index])
    if (lastRun && areInputsUnchanged) return lastRun.objects
    lastRun = { inputs, objects: template(context) }
    return lastRun.objects
  }
}

function listHostManifestInputs(context: TemplateContext): readonly unknown[] {
  const hostSection = read.object(context.values, ['experimental', 'deploy', 'host'])
  const references = read.string(hostSection, ['manifestsTemplate']).match(valuesReferencePattern) ?? []
  const referencedValues = references.map((reference) => {
    const [keyword, ...path] = reference.split('.')
    // `include` and `template` call another template, which may read any value.
    return keyword === 'Values' ? getAtPath(context.values, path) : context.values
  })
  return [
    ...referencedValues,
    hostSection['manifests'],
    hostSection['manifestsTemplate'],
    context.release,
    context.kubeVersion.version,
    context.chart.version,
  ]
}
