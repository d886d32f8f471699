import { parseLabelKey, parseLabelValue } from '../../text/formats/names.ts'
import {
  isManifestValueComputed,
  readEmbeddedManifest,
  setManifestValue,
} from '../../text/values/manifest-text.ts'
import { read } from '../../text/values/tree.ts'
import { type AlertDefinition, alertDefinitions } from './alert-definitions.ts'
import { alertVariableLines } from './alert-variables.ts'

// Generates a PrometheusRule with the alerts for one virtual cluster, and reads and edits its settings. The
// manifest is a Helm template, so that it adapts to the release name, the backing store and the replicas.

/**
 * The settings that are written into the PrometheusRule, because its template cannot derive them from the
 * values.
 */
export interface AlertSettings {
  /** The labels by which Prometheus selects rules: `prometheus=k8s,role=alert-rules`. */
  readonly labels: string
  /** The longest time between two scheduled backups, in seconds; 0 without them. */
  readonly backupPeriod: number
}

/** kube-prometheus-stack selects rules by the name of its own release. */
export const defaultAlertLabels = 'release=kube-prometheus-stack'

const labelsPath = ['metadata', 'labels']

/**
 * Matches `{{- $backupPeriod := 86400`. The period is a variable of the template, so it must be read from the
 * text of the manifest, and not from its parsed YAML.
 */
const periodPattern = /(?<assignment>\{\{-?\s*\$backupPeriod\s*:=\s*)(?<seconds>\d+)/

export function buildAlertRulesManifest({ labels, backupPeriod }: AlertSettings): string {
  const rules = Object.entries(alertDefinitions).map(([name, alert]) => formatAlertRule(name, alert))
  return `apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-alerts
  namespace: {{ .Release.Namespace | quote }}
  labels: ${formatLabelsAsFlowMap(labels)}
spec:
  {{- /* The longest gap between two backups
  in seconds. Change it with the schedule. */}}
  {{- $backupPeriod := ${backupPeriod} }}
  ${alertVariableLines.join('\n  ')}
  groups:
  - name: vcluster
    rules:
${rules.join('\n')}
`
}

/** Writes one item of the list `rules`, with its indentation in the manifest. */
function formatAlertRule(name: string, alert: AlertDefinition): string {
  const expressionLines = alert.expression.split('\n').map((line) => `        ${line}`)
  const rule = `    - alert: ${name}
      expr: |-
${expressionLines.join('\n')}
      for: ${alert.pendingDuration}
      labels: {severity: ${alert.severity}, namespace: {{ quote $ns }}, vcluster: {{ quote $name }}}
      annotations:
        summary: ${alert.summary}
        runbook: Section ${name} in the runbook of {{ $name }}`
  if (!alert.renderCondition) return rule
  return `    {{- if ${alert.renderCondition} }}\n${rule}\n    {{- end }}`
}

export function isAlertRulesManifest(manifest: string): boolean {
  return periodPattern.test(manifest) && readEmbeddedManifest(manifest).kind === 'PrometheusRule'
}

/** Reads the settings from a PrometheusRule, which the user may have edited. */
export function readAlertSettings(manifest: string): AlertSettings {
  const labels = read.object(readEmbeddedManifest(manifest).object, labelsPath)
  const labelTexts = Object.keys(labels).map((key) => `${key}=${read.scalarAsString(labels, [key])}`)
  const { seconds } = periodPattern.exec(manifest)?.groups ?? {}
  return { labels: labelTexts.join(','), backupPeriod: Number(seconds) }
}

/** Checks whether a template computes the labels, so that the form cannot edit them. */
export function areAlertLabelsLocked(manifest: string): boolean {
  return isManifestValueComputed(manifest, labelsPath)
}

export function replaceAlertLabels(manifest: string, labels: string): string {
  const valuesByKey = Object.fromEntries(splitLabels(labels).map(([key = '', value = '']) => [key, value]))
  const labelsYaml = formatLabelsAsFlowMap(labels)
  return setManifestValue(manifest, labelsPath, valuesByKey, labelsYaml)
}

export function replaceBackupPeriod(manifest: string, seconds: number): string {
  return manifest.replace(periodPattern, `$<assignment>${seconds}`)
}

/** Checks that each label is one valid `key=value`, and that no key occurs twice. */
export function areValidAlertLabels(labels: string): boolean {
  const seenKeys = new Set<string>()
  for (const [key = '', value = '', ...extraWords] of splitLabels(labels)) {
    const hasOneValue = value !== '' && extraWords.length === 0
    const isValidLabel = hasOneValue && parseLabelKey(key).ok && parseLabelValue(value).ok
    if (!isValidLabel || seenKeys.has(key)) return false
    seenKeys.add(key)
  }
  return true
}

/** Turns `a=1,b=2` into the YAML `{"a": "1", "b": "2"}`. */
export function formatLabelsAsFlowMap(labels: string): string {
  const entries = splitLabels(labels).map((words) => words.map((word) => JSON.stringify(word)).join(': '))
  return `{${entries.join(', ')}}`
}

/** Splits `a=1,b=2` into `[['a', '1'], ['b', '2']]`. An invalid label has fewer or more words than two. */
function splitLabels(labels: string): readonly (readonly string[])[] {
  return labels.split(',').map((label) => label.split('=').map((word) => word.trim()))
}
