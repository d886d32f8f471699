import { memoizePerObject } from '../../text/once-for.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import type { ChartTemplates, Template } from './context.ts'

// To find out which setting produces which field, we render the chart hundreds of times with one setting
// changed ("trials"). This file makes those renders cheaper.

/**
 * Wraps the template of the user's extra manifests (`experimental.deploy.host`) so that it runs again only if
 * one of its inputs has changed. Parsing those manifests takes longer than all other templates.
 */
function memoiseHostManifests(template: Template): Template {
  let lastRun: { readonly inputs: readonly unknown[]; readonly objects: ReturnType<Template> } | undefined
  return (context) => {
    const host = read.object(context.values, ['experimental', 'deploy', 'host'])
    // Find what the user's template reads. `.Values.a.b` gives the path `a.b`. `include` and `template` may
    // read any value, so they give the empty path, which stands for all values.
    const references =
      read.string(host, ['manifestsTemplate']).match(/\bValues(?:\.\w+)*|\binclude\b|\btemplate "/g) ?? []
    const inputs = [
      ...references.map((reference) => getAtPath(context.values, reference.split('.').slice(1))),
      host['manifests'],
      host['manifestsTemplate'],
      context.release,
      context.kubeVersion.version,
      context.chart.version,
    ]
    if (!lastRun?.inputs.every((input, index) => input === inputs[index]))
      lastRun = { inputs, objects: template(context) }
    return lastRun.objects
  }
}

/**
 * Returns templates that leave `config.yaml` and its hash empty, and cache the host manifests. They take a
 * third of the usual time.
 */
export const createTrialTemplates = memoizePerObject((chart: ChartTemplates): ChartTemplates => {
  const { 'config-secret.yaml': secret, 'manifests.yaml': manifests } = chart.templates
  return {
    ...chart,
    versionSpecific: { ...chart.versionSpecific, computeConfigHash: () => '' },
    templates: {
      ...chart.templates,
      ...(secret && { 'config-secret.yaml': (context) => secret({ ...context, values: {} }) }),
      ...(manifests && { 'manifests.yaml': memoiseHostManifests(manifests) }),
    },
  }
})
