import { t } from '../../../../i18n/index.ts'
import { formatPath, read } from '../../../text/values/tree.ts'
import { findOmittedSecrets, secretPlaceholder } from '../../../text/values/placeholders.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import type { Path } from '../../../text/json.ts'
import { placeholderPoolLabel, poolLabels } from '../../../chart/facts/node-labels.ts'
import {
  poolLabelPlaceholderPath,
  poolNamePlaceholderPath,
} from '../../../cluster/topology/missing-values.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'

// These rules report values that are not final yet: placeholders that another tool fills in, "TO FILL IN"
// comments, and secrets that were left out of a shared file.

/** Matches the start of an action such as `{{ .Release.Name }}`. */
const releaseActionPattern = /\{\{-? *\.Release\./
/**
 * Helm itself does not evaluate templates in values, but a chart can do so with `tpl`. A template below one
 * of these keys, at any depth, may be evaluated by the vCluster chart or by another chart.
 */
const templatedKeys = ['experimental', 'global', 'persistence', 'service']

export const toolPlaceholderRule: Rule = {
  id: 'value-filled-later',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'info',
  title: 'Some values are filled in later',
  why: 'Flux, Argo CD or another tool replaces them before Helm reads the file. Until then, they are treated as unset.',
  docs: ['https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution'],
  check: checkPlaceholders,
  examples: {
    bad: [
      ruleExample.statefulSet({ image: { tag: '${TAG}' } }),
      ruleExample.statefulSet({ image: { registry: '${REGISTRY}', tag: '{{ .Release.Name }}' } }),
      ruleExample.statefulSet({ image: { tag: '{{ .Release.Name }}' } }),
    ],
    good: [{}, ruleExample.statefulSet({ image: { tag: '0.36.0' } })],
  },
}

/**
 * Reports a missing value that only a comment asks for. Values that other settings require have their own
 * rules.
 */
export const valueToFillInRule: Rule = {
  id: 'value-to-fill-in',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  title: 'A value must be filled in',
  why: 'Only you know it, so the file has a comment in its place. Without the value, the chart default applies.',
  docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
  check: ({ valuesMarkedToFill = [] }) =>
    valuesMarkedToFill.map(({ path, title }) => ({
      paths: [path],
      message: t`${title} is still to fill in (${formatPath(path)}).`,
    })),
  examples: {
    bad: [
      {
        overrides: { telemetry: { enabled: false } },
        text: '# controlPlane.advanced.defaultImageRegistry: TO FILL IN, your registry\ntelemetry:\n  enabled: false\n',
      },
    ],
    good: [{}],
  },
}

export const unnamedPoolRule: Rule = {
  id: 'node-pool-unnamed',
  severity: 'warning',
  title: 'The node pool is still a placeholder',
  why: 'The wizard writes it until you enter the label and the name of your pool. No node matches it.',
  docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/'],
  check: checkPoolPlaceholder,
  examples: {
    bad: [
      ruleExample.statefulSet({ scheduling: { nodeSelector: { [placeholderPoolLabel]: 'system' } } }),
      ruleExample.statefulSet({ scheduling: { nodeSelector: { 'cloud.google.com/gke-nodepool': '' } } }),
    ],
    good: [
      ruleExample.statefulSet({ scheduling: { nodeSelector: { 'node-role.kubernetes.io/infra': '' } } }),
    ],
  },
}

export const secretPlaceholderRule: Rule = {
  id: 'secret-placeholder-left',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'A value was left out',
  why: 'Links and exported files omit secrets, and links also text that could be secret. Add it here, or in a separate values file that you pass last.',
  docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
  check: ({ overrides }) =>
    findOmittedSecrets(overrides).map((path) => ({
      paths: [path],
      message: t`${formatPath(path)} contains the placeholder ${secretPlaceholder} instead of its value.`,
    })),
  examples: {
    bad: [
      databaseExample(`postgres://vc:${secretPlaceholder}@db.example.com:5432/team_a`),
      passwordVariableExample(secretPlaceholder),
    ],
    good: [
      databaseExample('postgres://vc:s3cret@db.example.com:5432/team_a'),
      passwordVariableExample('s3cret'),
      {},
    ],
  },
}

/** One answer writes the placeholder for all components, so only the first is reported. */
function checkPoolPlaceholder(context: RuleContext): readonly RawFinding[] {
  for (const { name, schedulingPath, podsDisplayName } of listWorkloadsWithPaths(context)) {
    const selectorPath = [...schedulingPath, 'nodeSelector']
    const selector = read.object(context.values, selectorPath)
    const label = poolLabels.find(
      (key) => selector[key] === '' || (key === placeholderPoolLabel && key in selector),
    )
    if (label === undefined) continue
    // With this path, the page counts the finding as a value to fill in.
    const pathToFill = selector[label] === '' ? poolNamePlaceholderPath : poolLabelPlaceholderPath
    return [
      {
        paths: [name === 'control plane' ? pathToFill : selectorPath],
        message: t`The node selector ${label} is not filled in, so the ${podsDisplayName} will stay Pending. Enter the label and name of your pool.`,
      },
    ]
  }
  return []
}

function checkPlaceholders(context: RuleContext): readonly RawFinding[] {
  const { placeholderPaths } = context
  const [firstPath] = placeholderPaths
  if (!firstPath) return []
  const hasOnePlaceholder = placeholderPaths.length === 1
  const message = hasOnePlaceholder
    ? t`${formatPath(firstPath)} is not checked.`
    : t`${formatPath(firstPath)} and ${placeholderPaths.length - 1} more are not checked.`
  const uncheckedFinding = { paths: placeholderPaths, message }

  const releaseReferencePath = placeholderPaths.find((path) => hasUnevaluatedReleaseReference(context, path))
  if (!releaseReferencePath) return [uncheckedFinding]
  const releaseFinding: RawFinding = {
    paths: [releaseReferencePath],
    severity: 'warning',
    message: t`The chart does not evaluate .Release in ${formatPath(releaseReferencePath)}: unless Helmfile does, the braces stay.`,
  }
  return hasOnePlaceholder ? [releaseFinding] : [releaseFinding, uncheckedFinding]
}

/** Checks whether a value refers to `.Release` in a place where no chart evaluates that. */
function hasUnevaluatedReleaseReference({ overridesAsWritten }: RuleContext, path: Path): boolean {
  const mayBeEvaluated = path.some((key) => templatedKeys.includes(key))
  return !mayBeEvaluated && releaseActionPattern.test(read.string(overridesAsWritten, path))
}

// Builders for the examples of the rules.

function databaseExample(dataSource: string): RuleExample {
  return ruleExample.externalDatabase({ dataSource })
}

function passwordVariableExample(value: string): RuleExample {
  return ruleExample.env({ name: 'DB_PASSWORD', value })
}
