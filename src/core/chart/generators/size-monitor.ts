import { formatLabelsAsFlowMap } from './alert-rules.ts'
import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'

const monitorName = '{{ .Release.Name }}-etcd-size'

/**
 * Builds the Helm template of the ServiceMonitor that scrapes the size of etcd for the alerts. The API server
 * reports that size since Kubernetes 1.28.
 *
 * The chart has a ServiceMonitor too, and ours authenticates in the same way. We do not use the chart's
 * monitor, because it stores all metrics. Also, charts before 0.24 write the label `release` twice if the
 * user sets that label too.
 * @param labels the labels by which Prometheus selects our monitor, in the form `key=value,key=value`
 */
export const buildEtcdSizeServiceMonitor = (labels: string): string =>
  `{{ if or .Values.controlPlane.backingStore.etcd.deploy.enabled .Values.controlPlane.backingStore.etcd.embedded.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: ${monitorName}
  namespace: {{ .Release.Namespace | quote }}
  labels: ${formatLabelsAsFlowMap(labels)}
spec:
  selector:
    matchLabels: {app: vcluster, release: {{ quote .Release.Name }}}
  endpoints:
  - port: https
    scheme: https
    interval: 1m
    tlsConfig:
      serverName: localhost
      ca:
        secret:
          name: vc-{{ .Release.Name }}
          key: certificate-authority
      cert:
        secret:
          name: vc-{{ .Release.Name }}
          key: client-certificate
      keySecret:
        name: vc-{{ .Release.Name }}
        key: client-key
    relabelings:
    - {action: replace, targetLabel: endpoint, replacement: etcd-size}
    metricRelabelings:
    - {action: keep, sourceLabels: [__name__], regex: apiserver_storage_size_bytes}
{{- end }}
`

export function isEtcdSizeServiceMonitor(manifest: string): boolean {
  const { kind, name } = readEmbeddedManifest(manifest)
  return kind === 'ServiceMonitor' && name === monitorName
}
