import { parseLabelKey, parseLabelValue } from '../../text/formats/names.ts'
import {
  isManifestValueComputed,
  readEmbeddedManifest,
  setManifestValue,
} from '../../text/values/manifest-text.ts'
import { read } from '../../text/values/tree.ts'

// Generates a PrometheusRule with alerts for one virtual cluster, and reads and edits its settings. The rule
// is a Helm template, so its PromQL expressions contain variables such as `{{ $name }}`, which are defined at
// the top of the manifest.

/** What the PrometheusRule cannot read from the values. */
export interface AlertSettings {
  /** The labels by which Prometheus selects rules: `prometheus=k8s,role=alert-rules`. */
  readonly labels: string
  /** The longest time between two scheduled backups, in seconds; 0 without them. */
  readonly backupPeriod: number
}

/** kube-prometheus-stack selects rules by the name of its own release. */
export const defaultAlertLabels = 'release=kube-prometheus-stack'

interface Alert {
  /** A Helm template condition. The alert is rendered only if it holds. */
  readonly when?: string
  readonly expr: string
  /** How long the expression must hold. It is longer than the same state lasts during an upgrade. */
  readonly wait: string
  readonly severity: 'info' | 'warning' | 'critical'
  readonly summary: string
}

const selectSeries = (metric: string, labels: string): string => `${metric}{namespace="{{ $ns }}",${labels}}`

/** The control plane is a StatefulSet or a Deployment, depending on its storage. */
const selectControlPlaneSeries = (statefulSetMetric: string, deploymentMetric: string): string =>
  `${selectSeries(`kube_statefulset_${statefulSetMetric}`, 'statefulset="{{ $name }}"')} or ${selectSeries(`kube_deployment_${deploymentMetric}`, 'deployment="{{ $name }}"')}`
const desiredReplicas = selectControlPlaneSeries('replicas', 'spec_replicas')
const readyReplicas = `max(${selectControlPlaneSeries('status_replicas_ready', 'status_replicas_available')})`

// In PromQL, `a and on() b` keeps the result of `a` only while `b` holds.

/**
 * `vcluster pause` always scales the control plane to 0, but etcd only beside a Deployment
 * (pkg/lifecycle/lifecycle.go@v0.36.1).
 */
const excludePausedCluster = (expr: string): string => `${expr}\n        and on() max(${desiredReplicas}) > 0`

const readyEtcdMembers = `max(${selectSeries('kube_statefulset_status_replicas_ready', 'statefulset="{{ $name }}{{ if $deployed }}-etcd{{ end }}"')})`
/** The name of the CronJob has at most 45 characters of the release name. */
const selectBackupSeries = (metric: string): string =>
  `max(${selectSeries(`kube_cronjob_${metric}`, 'cronjob="{{ trunc 45 $name }}-backup"')})`
const selectVolumeSeries = (metric: string): string =>
  `max by (persistentvolumeclaim) (${selectSeries(`kubelet_volume_stats_${metric}_bytes`, 'persistentvolumeclaim=~"{{ $claims }}"')})`
const selectScrapedSeries = (metric: string): string =>
  `max(${selectSeries(metric, 'service="{{ $name }}"')})`
const etcdSize = selectScrapedSeries('apiserver_storage_size_bytes')

const detectMissingMetric = (expr: string): string => `absent(${expr})\n        and on() ${readyReplicas} > 0`

/** vCluster cuts a long pod name after at least 11 characters of the release, and adds a hash. */
const dnsPods =
  'kube_pod_status_ready{namespace="{{ (.Values.experimental.syncSettings).targetNamespace | default $ns }}",condition="true",pod=~"coredns-.+-x-kube-system-x-({{ $name }}|{{ trunc 11 $name }}.*-[0-9a-f]{10})"}'

/** Helm prints the quoted text unchanged, and Prometheus then evaluates it. */
const percentage = '{{ "{{ $value | humanizePercentage }}" }}'

/**
 * Sources of the metrics: kubernetes/kube-state-metrics internal/store, the metrics packages of the kubelet
 * and of the API server's etcd3 storage, and those of etcd's server and mvcc. `npm run test:alerts` runs the
 * rules.
 * @checked 2026-12-28
 */
const alerts = {
  VClusterMetricsMissing: {
    expr: `absent(${desiredReplicas})`,
    wait: '15m',
    severity: 'warning',
    summary: 'kube-state-metrics reports no control plane, so the other alerts cannot fire.',
  },
  VClusterControlPlaneDown: {
    expr: excludePausedCluster(`${readyReplicas} == 0`),
    wait: '5m',
    severity: 'critical',
    summary: 'No control-plane pod is ready.',
  },
  VClusterDNSDown: {
    when: 'and $cp.coredns.enabled (int $cp.coredns.deployment.replicas) (not $dnsElsewhere)',
    expr: excludePausedCluster(`absent(${dnsPods} == 1)`),
    wait: '10m',
    severity: 'critical',
    summary: 'No CoreDNS pod is ready.',
  },
  VClusterEtcdQuorumAtRisk: {
    when: 'and $hasEtcd (gt $members 2)',
    expr: excludePausedCluster(`${readyEtcdMembers} == {{ $quorum }}`),
    wait: '15m',
    severity: 'warning',
    summary:
      'Only {{ $quorum }} of {{ $members }} etcd members are ready. One more failure loses the quorum.',
  },
  VClusterEtcdQuorumLost: {
    when: '$hasEtcd',
    expr: excludePausedCluster(`(${readyEtcdMembers} or vector(0)) < {{ $quorum }}`),
    wait: '5m',
    severity: 'critical',
    summary: 'Fewer than {{ $quorum }} of {{ $members }} etcd members are ready.',
  },
  VClusterVolumeFillingUp: {
    when: '$claims',
    expr: excludePausedCluster(
      `1 - ${selectVolumeSeries('available')} / ${selectVolumeSeries('capacity')} > 0.8`,
    ),
    wait: '15m',
    severity: 'warning',
    summary: `A volume of the backing store is ${percentage} full.`,
  },
  VClusterVolumeUsageUnknown: {
    when: '$claims',
    expr: detectMissingMetric(selectVolumeSeries('capacity')),
    wait: '30m',
    severity: 'info',
    summary: 'No kubelet reports the usage of the volumes, so a full one goes unnoticed.',
  },
  VClusterEtcdSizeUnknown: {
    when: '$hasEtcd',
    expr: detectMissingMetric(etcdSize),
    wait: '30m',
    severity: 'warning',
    summary: 'Prometheus does not get the size of etcd, so a full etcd goes unnoticed.',
  },
  // Only embedded etcd reports its limit, through the chart's ServiceMonitor since 0.34.
  VClusterEtcdNearSizeLimit: {
    when: '$hasEtcd',
    expr: excludePausedCluster(
      `${etcdSize} / (${selectScrapedSeries('etcd_server_quota_backend_bytes')} or vector({{ $sizeLimit }})) > 0.8`,
    ),
    wait: '15m',
    severity: 'warning',
    summary: `etcd has reached ${percentage} of its size limit.`,
  },
  VClusterBackupOverdue: {
    when: '$backupPeriod',
    expr: excludePausedCluster(
      `time() - (${selectBackupSeries('status_last_successful_time')} or ${selectBackupSeries('created')} or vector(0)) > 2 * {{ $backupPeriod }}`,
    ),
    wait: '30m',
    severity: 'critical',
    summary: 'No backup has succeeded for two periods of its schedule.',
  },
} satisfies Record<string, Alert>

export type AlertName = keyof typeof alerts

function formatAlertRule([name, { when, expr, wait, severity, summary }]: readonly [string, Alert]): string {
  const rule = `
    - alert: ${name}
      expr: |-
        ${expr}
      for: ${wait}
      labels: {severity: ${severity}, namespace: {{ quote $ns }}, vcluster: {{ quote $name }}}
      annotations:
        summary: ${summary}
        runbook: Section ${name} in the runbook of {{ $name }}`
  return when ? `\n    {{- if ${when} }}${rule}\n    {{- end }}` : rule
}

/** Splits `a=1,b=2` into `[['a', '1'], ['b', '2']]`. */
const parseLabelPairs = (labels: string): readonly (readonly string[])[] =>
  labels.split(',').map((pair) => pair.split('=').map((word) => word.trim()))

/** Checks that each label is one valid `key=value`, and that no key occurs twice. */
export const areValidAlertLabels = (labels: string): boolean =>
  parseLabelPairs(labels).every(
    ([key = '', value = '', ...rest], index, pairs) =>
      rest.length === 0 &&
      value !== '' &&
      parseLabelKey(key).ok &&
      parseLabelValue(value).ok &&
      pairs.findIndex(([other]) => other === key) === index,
  )

export function formatLabelsAsFlowMap(labels: string): string {
  const pairs = parseLabelPairs(labels).map((pair) => pair.map((word) => JSON.stringify(word)).join(': '))
  return `{${pairs.join(', ')}}`
}

/**
 * Builds the PrometheusRule as a chart template, so that it adapts to the release name, the backing store and
 * the replicas.
 */
export const buildAlertRulesManifest = ({ labels, backupPeriod }: AlertSettings): string =>
  `apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-alerts
  namespace: {{ .Release.Namespace | quote }}
  labels: ${formatLabelsAsFlowMap(labels)}
spec:
  {{- /* The longest gap between two backups
  in seconds. Change it with the schedule. */}}
  {{- $backupPeriod := ${backupPeriod} }}
  {{- $name := .Release.Name }}
  {{- $ns := .Release.Namespace }}
  {{- $cp := .Values.controlPlane }}
  {{- $store := $cp.backingStore }}
  {{- $deployed := $store.etcd.deploy.enabled }}
  {{- $pods := $cp.statefulSet }}
  {{- if $deployed }}{{ $pods = $store.etcd.deploy.statefulSet }}{{ end }}
  {{- $hasEtcd := or (and $deployed $pods.enabled) $store.etcd.embedded.enabled }}
  {{- $members := int $pods.highAvailability.replicas }}
  {{- $quorum := add1 (div $members 2) }}
  {{- $sizeLimit := list $pods.env $pods.extraArgs (or $deployed $store.etcd.embedded.extraArgs) | toJson | lower | regexFind ".*quota.backend.bytes[^0-9]{1,11}[0-9]+" | regexFind "[1-9][0-9]*$" | default "2147483648" }}
  {{- $claims := print "data-" $name "(-etcd)?-[0-9]+" }}
  {{- if and (eq (toString $pods.persistence.volumeClaim.enabled) "false") (not $pods.persistence.volumeClaimTemplates) }}{{ $claims = "" }}{{ end }}
  {{- range $pods.persistence.dataVolume }}{{ $claims = (.persistentVolumeClaim).claimName }}{{ end }}
  {{- if or $store.database.external.enabled ($store.etcd.external).enabled }}{{ $claims = "" }}{{ end }}
  {{- $dnsElsewhere := or $cp.coredns.embedded $cp.coredns.overwriteManifests (.Values.privateNodes).enabled (.Values.sync.toHost.namespaces).enabled (.Values.experimental.multiNamespaceMode).enabled }}
  groups:
  - name: vcluster
    rules:${Object.entries(alerts).map(formatAlertRule).join('')}
`

const labelsPath = ['metadata', 'labels']

/**
 * Matches the line `{{- $backupPeriod := 86400 }}`. The period is a variable of the template, so the parsed
 * object lacks it.
 */
const periodPattern = /(\{\{-?\s*\$backupPeriod\s*:=\s*)(\d+)/

export const isAlertRules = (manifest: string): boolean =>
  periodPattern.test(manifest) && readEmbeddedManifest(manifest).kind === 'PrometheusRule'

/** Reads the settings from a PrometheusRule, which the user may have edited. */
export function readAlertRules(manifest: string): AlertSettings {
  const labels = read.object(readEmbeddedManifest(manifest).object, labelsPath)
  const pairs = Object.keys(labels).map((key) => `${key}=${read.scalarAsString(labels, [key])}`)
  return { labels: pairs.join(','), backupPeriod: Number(periodPattern.exec(manifest)?.[2]) }
}

/** Checks whether a template computes the labels, so that the form cannot edit them. */
export const areAlertLabelsLocked = (manifest: string): boolean =>
  isManifestValueComputed(manifest, labelsPath)

export function setAlertLabels(manifest: string, labels: string): string {
  const map = Object.fromEntries(parseLabelPairs(labels).map(([key = '', value = '']) => [key, value]))
  return setManifestValue(manifest, labelsPath, map, formatLabelsAsFlowMap(labels))
}

export const setBackupPeriod = (manifest: string, seconds: number): string =>
  manifest.replace(periodPattern, (_, start: string) => `${start}${seconds}`)
