// Defines the Prometheus alerts for one virtual cluster. They become part of a Helm template
// (`alert-rules.ts`), so their PromQL expressions and texts can use these template variables:
//
//   $name, $ns       the name and namespace of the release
//   $cp              the section `controlPlane` of the values
//   $hasEtcd         whether the backing store is deployed or embedded etcd
//   $deployed        whether etcd is deployed as a StatefulSet of its own
//   $members         the number of etcd members, of which $quorum are a majority
//   $sizeLimit       the size limit of etcd in bytes
//   $claims          a pattern for the names of the backing store's volume claims, or empty without any
//   $dnsElsewhere    whether CoreDNS does not run as the usual pods in the host namespace
//   $backupPeriod    the longest time between two backups in seconds, or 0 without backups

export interface AlertDefinition {
  /** The alert is rendered only if this condition of the Helm template holds. */
  readonly renderCondition?: string
  readonly expression: string
  /**
   * How long the expression must hold (`for` in Prometheus). It is long enough to stay quiet during an
   * upgrade.
   */
  readonly pendingDuration: string
  readonly severity: 'info' | 'warning' | 'critical'
  readonly summary: string
}

const desiredReplicas = selectControlPlaneSeries({
  statefulSetMetric: 'replicas',
  deploymentMetric: 'spec_replicas',
})
const readyReplicaSeries = selectControlPlaneSeries({
  statefulSetMetric: 'status_replicas_ready',
  deploymentMetric: 'status_replicas_available',
})
const readyReplicas = `max(${readyReplicaSeries})`

/** Embedded etcd runs in the StatefulSet of the control plane. */
const etcdStatefulSetName = '{{ $name }}{{ if $deployed }}-etcd{{ end }}'
const readyEtcdMemberSeries = selectSeries(
  'kube_statefulset_status_replicas_ready',
  `statefulset="${etcdStatefulSetName}"`,
)
const readyEtcdMembers = `max(${readyEtcdMemberSeries})`
const etcdSize = selectServiceMetric('apiserver_storage_size_bytes')

const lastBackupTime = selectBackupMetric('status_last_successful_time')
const backupJobCreationTime = selectBackupMetric('created')

const dnsNamespace = '{{ (.Values.experimental.syncSettings).targetNamespace | default $ns }}'
/**
 * The name of a synced pod ends with the release name. If it is too long, vCluster cuts it and adds a hash.
 * At least 11 characters of the release name then remain.
 */
const shortenedReleaseName = '{{ trunc 11 $name }}.*-[0-9a-f]{10}'
const dnsPodNamePattern = `coredns-.+-x-kube-system-x-({{ $name }}|${shortenedReleaseName})`
const dnsPodReadiness = `kube_pod_status_ready{namespace="${dnsNamespace}",condition="true",pod=~"${dnsPodNamePattern}"}`

/**
 * Helm prints the quoted text unchanged. Prometheus then replaces it with the value of the alert's
 * expression.
 */
const valueAsPercentage = '{{ "{{ $value | humanizePercentage }}" }}'

/**
 * Sources of the metrics: kubernetes/kube-state-metrics internal/store, the metrics packages of the kubelet
 * and of the API server's etcd3 storage, and those of etcd's server and mvcc. `npm run test:alerts` runs the
 * rules.
 * @checked 2026-12-28
 */
export const alertDefinitions = {
  VClusterMetricsMissing: {
    expression: `absent(${desiredReplicas})`,
    pendingDuration: '15m',
    severity: 'warning',
    summary: 'kube-state-metrics reports no control plane, so the other alerts cannot fire.',
  },
  VClusterControlPlaneDown: {
    expression: excludePausedCluster(`${readyReplicas} == 0`),
    pendingDuration: '5m',
    severity: 'critical',
    summary: 'No control-plane pod is ready.',
  },
  VClusterDNSDown: {
    renderCondition: 'and $cp.coredns.enabled (int $cp.coredns.deployment.replicas) (not $dnsElsewhere)',
    expression: excludePausedCluster(`absent(${dnsPodReadiness} == 1)`),
    pendingDuration: '10m',
    severity: 'critical',
    summary: 'No CoreDNS pod is ready.',
  },
  VClusterEtcdQuorumAtRisk: {
    renderCondition: 'and $hasEtcd (gt $members 2)',
    expression: excludePausedCluster(`${readyEtcdMembers} == {{ $quorum }}`),
    pendingDuration: '15m',
    severity: 'warning',
    summary:
      'Only {{ $quorum }} of {{ $members }} etcd members are ready. One more failure loses the quorum.',
  },
  VClusterEtcdQuorumLost: {
    renderCondition: '$hasEtcd',
    expression: excludePausedCluster(`(${readyEtcdMembers} or vector(0)) < {{ $quorum }}`),
    pendingDuration: '5m',
    severity: 'critical',
    summary: 'Fewer than {{ $quorum }} of {{ $members }} etcd members are ready.',
  },
  VClusterVolumeFillingUp: {
    renderCondition: '$claims',
    expression: excludePausedCluster(
      `1 - ${selectVolumeBytes('available')} / ${selectVolumeBytes('capacity')} > 0.8`,
    ),
    pendingDuration: '15m',
    severity: 'warning',
    summary: `A volume of the backing store is ${valueAsPercentage} full.`,
  },
  VClusterVolumeUsageUnknown: {
    renderCondition: '$claims',
    expression: detectMissingMetric(selectVolumeBytes('capacity')),
    pendingDuration: '30m',
    severity: 'info',
    summary: 'No kubelet reports the usage of the volumes, so a full one goes unnoticed.',
  },
  VClusterEtcdSizeUnknown: {
    renderCondition: '$hasEtcd',
    expression: detectMissingMetric(etcdSize),
    pendingDuration: '30m',
    severity: 'warning',
    summary: 'Prometheus does not get the size of etcd, so a full etcd goes unnoticed.',
  },
  // Only embedded etcd reports its limit, through the chart's ServiceMonitor since 0.34. Without that metric,
  // `$sizeLimit` is used.
  VClusterEtcdNearSizeLimit: {
    renderCondition: '$hasEtcd',
    expression: excludePausedCluster(
      `${etcdSize} / (${selectServiceMetric('etcd_server_quota_backend_bytes')} or vector({{ $sizeLimit }})) > 0.8`,
    ),
    pendingDuration: '15m',
    severity: 'warning',
    summary: `etcd has reached ${valueAsPercentage} of its size limit.`,
  },
  // Before the first backup, the time counts from the creation of the CronJob. Without a CronJob, it counts
  // from 0, so the alert fires.
  VClusterBackupOverdue: {
    renderCondition: '$backupPeriod',
    expression: excludePausedCluster(
      `time() - (${lastBackupTime} or ${backupJobCreationTime} or vector(0)) > 2 * {{ $backupPeriod }}`,
    ),
    pendingDuration: '30m',
    severity: 'critical',
    summary: 'No backup has succeeded for two periods of its schedule.',
  },
} satisfies Record<string, AlertDefinition>

export type AlertName = keyof typeof alertDefinitions

/**
 * Silences an alert while the control plane is scaled to 0, which is what `vcluster pause` does. The replicas
 * of etcd are no sign of a pause, because the command scales etcd down only if the control plane is a
 * Deployment (pkg/lifecycle/lifecycle.go@v0.36.1).
 */
function excludePausedCluster(expression: string): string {
  return addCondition(expression, `max(${desiredReplicas}) > 0`)
}

/** Fires if a metric is missing although the control plane is running. */
function detectMissingMetric(expression: string): string {
  return addCondition(`absent(${expression})`, `${readyReplicas} > 0`)
}

/** In PromQL, `a and on() b` keeps the result of `a` only while `b` holds. */
function addCondition(expression: string, condition: string): string {
  return `${expression}\nand on() ${condition}`
}

/** The control plane is a StatefulSet or a Deployment, depending on its storage. */
function selectControlPlaneSeries(metrics: { statefulSetMetric: string; deploymentMetric: string }): string {
  const statefulSetSeries = selectSeries(
    `kube_statefulset_${metrics.statefulSetMetric}`,
    'statefulset="{{ $name }}"',
  )
  const deploymentSeries = selectSeries(
    `kube_deployment_${metrics.deploymentMetric}`,
    'deployment="{{ $name }}"',
  )
  return `${statefulSetSeries} or ${deploymentSeries}`
}

function selectBackupMetric(metric: string): string {
  // The name of the CronJob has at most 45 characters of the release name.
  const series = selectSeries(`kube_cronjob_${metric}`, 'cronjob="{{ trunc 45 $name }}-backup"')
  return `max(${series})`
}

function selectVolumeBytes(measure: 'available' | 'capacity'): string {
  const series = selectSeries(
    `kubelet_volume_stats_${measure}_bytes`,
    'persistentvolumeclaim=~"{{ $claims }}"',
  )
  return `max by (persistentvolumeclaim) (${series})`
}

/** Selects a metric that Prometheus reads through the Service of the control plane. */
function selectServiceMetric(metric: string): string {
  const series = selectSeries(metric, 'service="{{ $name }}"')
  return `max(${series})`
}

function selectSeries(metric: string, labelMatcher: string): string {
  return `${metric}{namespace="{{ $ns }}",${labelMatcher}}`
}
