import { labelsLine } from './alert-rules.ts'

const nameLine = '  name: {{ .Release.Name }}-etcd-size'

/**
 * The ServiceMonitor that gives the alerts the size of etcd, which the API server reports since Kubernetes 1.28. It signs in like the
 * chart's own, which stores all metrics, and before 0.24 writes the label `release` twice if it is set.
 */
export const sizeMonitorManifest = (labels: string): string =>
  `{{ if or .Values.controlPlane.backingStore.etcd.deploy.enabled .Values.controlPlane.backingStore.etcd.embedded.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
${nameLine}
  namespace: {{ .Release.Namespace | quote }}
${labelsLine(labels)}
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

export const isSizeMonitor = (manifest: string): boolean =>
  /^kind: ServiceMonitor/m.test(manifest) && manifest.includes(nameLine)
