import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { type Path, type JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules report labels and environment variables that make Kubernetes reject the pods of the chart:
// values that are not strings, and pod labels that replace those of the chart.

/** A StatefulSet of the chart, which finds its pods by the labels `app` and `release`. */
interface LabelledWorkload {
  readonly settingsPath: Path
  readonly appLabel: string
  readonly podsDisplayName: string
}

export const labelAndEnvValueRules: readonly Rule[] = [
  {
    id: 'label-values-string',
    severity: 'error',
    stops: 'its-pod',
    title: 'Value must be a string',
    why: 'Node selectors and environment variables must be strings, but the chart passes numbers and booleans on unchanged.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check(context) {
      const stringPaths = [...listNodeSelectorValuePaths(context), ...listEnvValuePaths(context)]
      return stringPaths.flatMap((path) => checkStringValue(context, path))
    },
    examples: {
      bad: [nodeSelectorExample({ dedicated: true }), ruleExample.env({ name: 'GOGC', value: 200 })],
      good: [nodeSelectorExample({ dedicated: 'true' }), ruleExample.env({ name: 'GOGC', value: '200' })],
    },
  },
  {
    id: 'pod-labels-reserved',
    hidesSameSettingFindingsOf: ['flux-key-twice'],
    severity: 'error',
    stops: 'its-pod',
    title: 'Reserved pod label',
    why: 'The labels app and release connect the pods to their StatefulSet and Services. If you override one, Kubernetes rejects the pods.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check: (context) =>
      listLabelledWorkloads(context).flatMap((workload) => checkReservedLabels(context, workload)),
    examples: { bad: [podLabelsExample({ app: 'mine' })], good: [podLabelsExample({ team: 'mine' })] },
  },
]

function listNodeSelectorValuePaths(context: RuleContext): readonly Path[] {
  return listWorkloadsWithPaths(context).flatMap((workload) => {
    const selectorPath = [...workload.schedulingPath, 'nodeSelector']
    const labelKeys = Object.keys(read.object(context.values, selectorPath))
    return labelKeys.map((labelKey) => [...selectorPath, labelKey])
  })
}

function listEnvValuePaths({ values }: RuleContext): readonly Path[] {
  return [valuePaths.controlPlaneStatefulSet, valuePaths.etcdStatefulSet].flatMap((statefulSetPath) => {
    const envPath = [...statefulSetPath, 'env']
    return read.list(values, envPath).map((_, index) => [...envPath, String(index), 'value'])
  })
}

function checkStringValue(context: RuleContext, path: Path): readonly RawFinding[] {
  const value = getAtPath(context.values, path)
  if (typeof value !== 'number' && typeof value !== 'boolean') return []
  // Parsing turns `1.10` into `1.1`, so the spelling is taken from the file if possible.
  const valueText = context.findScalarSpelling?.(path, value) ?? JSON.stringify(value)
  // The message does not repeat the `value` of an environment variable, which may be a password.
  const mayBePassword = path.at(-1) === 'value'
  const message = mayBePassword
    ? t`Kubernetes accepts only strings here: put the value in quotes.`
    : t`Kubernetes accepts only strings here: put ${valueText} in quotes.`
  return [{ paths: [path], message, fix: fix.safe(t`Add quotes`, editValue.set(path, valueText)) }]
}

function listLabelledWorkloads({ topology }: RuleContext): readonly LabelledWorkload[] {
  const controlPlane = {
    settingsPath: valuePaths.controlPlaneStatefulSet,
    appLabel: 'vcluster',
    podsDisplayName: t`control-plane pods`,
  }
  if (!topology.hasEtcdStatefulSet) return [controlPlane]
  const etcd = {
    settingsPath: valuePaths.etcdStatefulSet,
    appLabel: 'vcluster-etcd',
    podsDisplayName: t`etcd members`,
  }
  return [controlPlane, etcd]
}

function checkReservedLabels(
  { values, release }: RuleContext,
  workload: LabelledWorkload,
): readonly RawFinding[] {
  const chartLabels = { app: workload.appLabel, release: release.name }
  const findings: RawFinding[] = []
  for (const [labelKey, chartValue] of Object.entries(chartLabels)) {
    const path = [...workload.settingsPath, 'pods', 'labels', labelKey]
    const value = getAtPath(values, path)
    if (value === undefined || value === chartValue) continue
    findings.push({
      paths: [path],
      message: t`The chart selects the ${workload.podsDisplayName} by the label "${labelKey}", so you cannot override it.`,
      fix: fix.safe(t`Remove the label`, editValue.unset(path)),
    })
  }
  return findings
}

// Builders for the examples of the rules.

function nodeSelectorExample(nodeSelector: JsonObject): RuleExample {
  return { ...ruleExample.statefulSet({ scheduling: { nodeSelector } }), release: {} }
}

function podLabelsExample(labels: JsonObject): RuleExample {
  return ruleExample.statefulSet({ pods: { labels } })
}
