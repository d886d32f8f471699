import { t } from '../../../../i18n/index.ts'
import { explainTemplateError } from '../../../chart/catalog/template-errors.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isObject } from '../../../text/json.ts'
import { read, formatPath, getAtPath } from '../../../text/values/tree.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import { listRenderedObjects } from './rendered-objects.ts'
import type { RuleExample, Rule, RawFinding, RuleContext, TemplateRejection } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules report values that Helm cannot render. The first checks the "host manifests", which are extra
// objects that the chart creates in the host cluster. The second covers all other template errors.

/** Describes the error in the first invalid manifest. Returns null if all are valid. */
function describeFirstFault(text: string): string | null {
  for (const [index, document] of text.split(/^---.*$/m).entries()) {
    const parsed = parseYaml(document)
    if (!parsed.ok) {
      // The message becomes part of a sentence, so it loses its capital letter and its full stop.
      const reason = parsed.message.replace(/^Line/, 'line').replace(/\.$/, '')
      return index === 0 ? reason : t`manifest ${index + 1}, ${reason}`
    }
    if (parsed.value !== null && !isObject(parsed.value))
      return t`a manifest must be a map with apiVersion and kind`
    if ((document.match(/^kind:/gm) ?? []).length > 1) return t`two manifests need a --- line between them`
  }
  return null
}

const hostManifestExample = (key: string, text: string): RuleExample => ({
  overrides: { experimental: { deploy: { host: { [key]: text } } } },
})
const configMapManifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'

export const hostManifestsRule: Rule = {
  id: 'host-manifests-yaml',
  severity: 'error',
  hidesSameSettingFindingsOf: ['chart-refuses'],
  title: 'Invalid host manifests',
  why: 'They must be valid YAML, with a --- line between objects. Otherwise Helm rejects them.',
  docs: ['loft-sh/vcluster chart/templates/manifests.yaml@v0.36.1'],
  check: ({ values }) =>
    [paths.hostManifests, paths.hostManifestsTemplate].flatMap((path) => {
      const text = read.string(values, path)
      // Text with braces is a template, so only its rendered form can be checked.
      const fault =
        path === paths.hostManifestsTemplate && text.includes('{{') ? null : describeFirstFault(text)
      if (fault === null) return []
      const message = `${formatPath(path)}: ${fault}.`
      return [{ paths: [path], message, fix: fix.toConfirm(t`Remove it`, editValue.unset(path)) }]
    }),
  examples: {
    bad: [
      hostManifestExample('manifests', 'a: b: c'),
      hostManifestExample('manifests', `${configMapManifest}${configMapManifest}`),
      hostManifestExample('manifestsTemplate', 'just a word'),
    ],
    good: [
      hostManifestExample('manifests', `${configMapManifest}---\n${configMapManifest}`),
      hostManifestExample('manifestsTemplate', 'metadata: {name: {{ .Release.Name }}}'),
      {},
    ],
  },
}

/** Explains the error. If exactly one setting of the user causes it, the fix removes that setting. */
function reportTemplateError({ overrides }: RuleContext, rejection: TemplateRejection): RawFinding {
  const problem = explainTemplateError(overrides, rejection)
  const [path, secondPath] = problem.paths
  if (!path || secondPath || getAtPath(overrides, path) === undefined) return problem
  return getAtPath(overrides, path) === null
    ? { ...problem, fix: fix.safe(t`Use the default of ${formatPath(path)}`, editValue.unset(path)) }
    : { ...problem, fix: fix.toConfirm(t`Remove it`, editValue.unset(path)) }
}

/** Reports errors of the chart templates that no other rule explains. */
export const chartRejectsRule: Rule = {
  id: 'chart-refuses',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'Helm cannot render the chart with these values',
  why: 'A template of the chart fails, so nothing is installed.',
  docs: ['https://helm.sh/docs/chart_template_guide/debugging/', 'loft-sh/vcluster chart/templates@v0.36.1'],
  check(context) {
    const rejection = context.renderedChart?.rejection
    // A placeholder of another tool can look like an invalid template. It is the cause if the chart renders
    // without the placeholders.
    const isCausedByPlaceholder =
      context.placeholderPaths.length > 0 && listRenderedObjects(context).length > 0
    return rejection && !isCausedByPlaceholder ? [reportTemplateError(context, rejection)] : []
  },
  examples: {
    bad: [
      { overrides: { controlPlane: { ingress: null } } },
      { overrides: { rbac: null } },
      { overrides: { sync: null } },
      { overrides: { experimental: { deploy: { host: { manifestsTemplate: '{{ fail "no" }}' } } } } },
    ],
    good: [{ overrides: { controlPlane: { ingress: { labels: null } } } }, {}],
  },
}
