import { onceFor } from '../../text/once-for.ts'
import { get, read } from '../../text/values/tree.ts'
import type { ChartTemplates, Template } from './context.ts'

/**
 * Wraps the template of the host manifests so that it runs again only if one of its inputs has changed. Parsing those manifests takes
 * longer than all other templates.
 */
function unlessUnchanged(template: Template): Template {
  let last: { readonly inputs: readonly unknown[]; readonly objects: ReturnType<Template> } | undefined
  return (context) => {
    const host = read.map(context.values, ['experimental', 'deploy', 'host'])
    // `.Values.a.b` depends on that value only. `include` and `template` may read any value, so they depend on all of them.
    const references =
      read.text(host, ['manifestsTemplate']).match(/\bValues(?:\.\w+)*|\binclude\b|\btemplate "/g) ?? []
    const inputs = [
      ...references.map((reference) => get(context.values, reference.split('.').slice(1))),
      host['manifests'],
      host['manifestsTemplate'],
      context.release,
      context.kubeVersion.version,
      context.chart.version,
    ]
    if (!last?.inputs.every((input, index) => input === inputs[index]))
      last = { inputs, objects: template(context) }
    return last.objects
  }
}

/** Cheaper templates for `RenderInput.isTrial`, because tracing origins needs hundreds of renders. They take a third of the usual time. */
export const trialTemplates = onceFor((chart: ChartTemplates): ChartTemplates => {
  const { 'config-secret.yaml': secret, 'manifests.yaml': manifests } = chart.templates
  return {
    ...chart,
    parts: { ...chart.parts, configHash: () => '' },
    templates: {
      ...chart.templates,
      ...(secret && { 'config-secret.yaml': (context) => secret({ ...context, values: {} }) }),
      ...(manifests && { 'manifests.yaml': unlessUnchanged(manifests) }),
    },
  }
})
