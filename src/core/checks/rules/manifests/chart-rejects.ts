import { t } from '../../../../i18n/index.ts'
import { explainTemplateError } from '../../../chart/catalog/template-errors.ts'
import { formatPath, getAtPath } from '../../../text/values/tree.ts'
import { listObjectsRenderedWithoutPlaceholders } from './rendered-objects.ts'
import type { Rule, RawFinding, RuleContext, TemplateRejection } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import { isBeyondOurEngine, needsLookupResult } from '../../../text/go/helm-error.ts'

// This rule reports that a template of the chart fails with the user's values. Its finding is hidden if a
// more specific rule explains the same error.

const manifestsTemplate = '# {{ (lookup "v1" "Namespace" "" .Release.Namespace).metadata.uid }}'
const lookupExample = { overrides: { experimental: { deploy: { host: { manifestsTemplate } } } } }

export const templateErrorRule: Rule = {
  id: 'chart-refuses',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  stops: 'api',
  title: 'Helm cannot render the chart with these values',
  why: 'If a template of the chart fails in Helm, nothing is installed.',
  docs: ['https://helm.sh/docs/chart_template_guide/debugging/', 'loft-sh/vcluster chart/templates@v0.36.1'],
  check(context) {
    const rejection = context.renderedChart?.rejection
    if (!rejection || isCausedByPlaceholder(context)) return []
    return [reportTemplateError(context, rejection)]
  },
  examples: {
    bad: [
      { overrides: { controlPlane: { ingress: null } } },
      { overrides: { rbac: null } },
      { overrides: { sync: null } },
      { overrides: { experimental: { deploy: { host: { manifestsTemplate: '{{ fail "no" }}' } } } } },
      lookupExample,
      { ...lookupExample, cluster: { tool: 'argo-cd' } },
    ],
    good: [{ overrides: { controlPlane: { ingress: { labels: null } } } }, {}],
  },
}

/**
 * A placeholder that another tool fills in before Helm runs can look like an invalid template. It is the
 * cause of the error if the chart renders without the placeholders.
 */
function isCausedByPlaceholder(context: RuleContext): boolean {
  if (context.placeholderPaths.length === 0) return false
  // The list is empty if the chart still fails.
  return listObjectsRenderedWithoutPlaceholders(context).length > 0
}

/** Explains the error. If exactly one setting of the user causes it, the fix removes that setting. */
function reportTemplateError(context: RuleContext, rejection: TemplateRejection): RawFinding {
  const { overrides } = context
  const finding = explainTemplateError(overrides, rejection)
  if (needsLookupResult(rejection)) return reportFailedLookup(context, finding)
  if (isBeyondOurEngine(rejection)) return { ...finding, title: t`The wizard cannot render this` }
  const onlyPath = finding.paths.length === 1 ? finding.paths[0] : undefined
  if (!onlyPath) return finding
  const userValue = getAtPath(overrides, onlyPath)
  if (userValue === undefined) return finding
  const removeSetting = editValue.unset(onlyPath)
  // Removing a null loses none of the user's input.
  if (userValue === null) {
    return { ...finding, fix: fix.safe(t`Use the default of ${formatPath(onlyPath)}`, removeSetting) }
  }
  return { ...finding, fix: fix.toConfirm(t`Remove it`, removeSetting) }
}

function reportFailedLookup({ cluster }: RuleContext, finding: RawFinding): RawFinding {
  const installer = cluster.previous?.installer
  const installerId = installer?.tool ?? cluster.tool
  if (installer?.isRendered || (installerId && installerTraitsById[installerId].onlyRenders))
    return {
      ...finding,
      message: t`A template needs the result of lookup, which is always empty with Argo CD and Kustomize.`,
    }
  return { ...finding, severity: 'warning', stops: 'nothing', title: t`The manifests are not checked` }
}
