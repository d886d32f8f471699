import { readFileSync } from 'node:fs'
import { type Catalog, chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import type { ChartTexts } from '../../../src/core/chart/package/charts.fixture.ts'
import { setAtPath } from '../../../src/core/text/values/tree.ts'

// A made-up release of the minor version after the newest built-in one. It has the settings of that chart,
// the new `courage.enabled` and `courage.level`, and small templates of our own.

const [newestMinor = ''] = chartMinorsNewestFirst
export const nextMinor = newestMinor.replace(/\d+$/, (number) => String(Number(number) + 1))
export const nextVersion = `${nextMinor}.0`

const helpers = `{{- define "metadata" -}}
metadata:
  name: {{ printf .name .root.Release.Name | quote }}
  namespace: {{ .root.Release.Namespace | quote }}
{{- end }}

{{- define "workload" -}}
{{- $labels := dict "app" .app "release" .root.Release.Name }}
{{- $claim := .set.persistence.volumeClaim -}}
apiVersion: apps/v1
kind: {{ ternary "StatefulSet" "Deployment" .hasClaim }}
{{ include "metadata" . }}
  labels: {{ toJson $labels }}
spec:
  replicas: {{ .set.highAvailability.replicas }}
  selector:
    matchLabels: {{ toJson $labels }}
  {{- if .hasClaim }}
  serviceName: {{ printf .name .root.Release.Name }}-headless
  podManagementPolicy: {{ .set.scheduling.podManagementPolicy }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ $claim.retentionPolicy }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: {{ toJson $claim.accessModes }}
        {{- with $claim.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $claim.size }}
  {{- end }}
  template:
    metadata:
      labels: {{ toJson $labels }}
      annotations: {{ toJson (.annotations | default dict) }}
    spec:
      {{- range $key, $value := omit .set.scheduling "podManagementPolicy" }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      {{- if not .hasClaim }}
      volumes: [{name: data, emptyDir: {}}]
      {{- end }}
      containers:
        - name: {{ .container }}
          image: "{{ .set.image.registry }}/{{ .set.image.repository }}:{{ .set.image.tag | default .root.Chart.Version }}"
          resources: {{ toJson .set.resources }}
          volumeMounts:
            - {name: data, mountPath: {{ .path }} }
{{- end }}
`

const templates: ChartTexts = {
  'templates/_helpers.tpl': helpers,
  'templates/statefulset.yaml': `{{- $set := .Values.controlPlane.statefulSet }}
{{- $store := .Values.controlPlane.backingStore }}
{{- $wish := toString $set.persistence.volumeClaim.enabled }}
{{- $isRemote := or $store.etcd.deploy.enabled $store.etcd.external.enabled $store.database.external.enabled }}
{{- $hasClaim := or (eq $wish "true") (and (eq $wish "auto") (not $isRemote)) }}
{{- $annotations := dict "vClusterConfigHash" (toYaml .Values | sha256sum) }}
{{ include "workload" (dict "root" . "name" "%s" "app" "vcluster" "container" "syncer" "path" "/data" "set" $set "hasClaim" $hasClaim "annotations" $annotations) }}
`,
  'templates/etcd-statefulset.yaml': `{{- $etcd := .Values.controlPlane.backingStore.etcd.deploy }}
{{- if $etcd.enabled }}
{{ include "workload" (dict "root" . "name" "%s-etcd" "app" "vcluster-etcd" "container" "etcd" "path" "/var/lib/etcd" "set" $etcd.statefulSet "hasClaim" true) }}
{{- end }}
`,
  'templates/config-secret.yaml': `apiVersion: v1
kind: Secret
{{ include "metadata" (dict "root" . "name" "vc-config-%s") }}
type: Opaque
data:
  config.yaml: {{ toYaml .Values | b64enc }}
`,
  'templates/service.yaml': `apiVersion: v1
kind: Service
{{ include "metadata" (dict "root" . "name" "%s") }}
spec:
  type: ClusterIP
  ports: [{name: https, port: 443, targetPort: 8443}]
  selector: {{ toJson (dict "app" "vcluster" "release" .Release.Name) }}
`,
  'templates/pod-disruption-budget.yaml': `{{- $budget := .Values.controlPlane.advanced.podDisruptionBudget }}
{{- if $budget.enabled }}
{{- $selector := dict "matchLabels" (dict "app" "vcluster" "release" .Release.Name) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "metadata" (dict "root" . "name" "%s") }}
spec: {{ toJson (set (omit $budget "enabled") "selector" $selector) }}
{{- end }}
`,
  'templates/manifests.yaml': '{{ .Values.experimental.deploy.host.manifests }}\n',
  'templates/courage.yaml': `{{- if .Values.courage.enabled }}
apiVersion: v1
kind: ConfigMap
{{ include "metadata" (dict "root" . "name" "%s-courage") }}
data:
  level: {{ .Values.courage.level | quote }}
{{- end }}
`,
}

const courageSchema = {
  type: 'object',
  description: 'How brave the scheduler is.',
  additionalProperties: false,
  properties: {
    enabled: { type: 'boolean', description: 'Lets the scheduler take risks.' },
    level: { type: 'integer', minimum: 1, description: 'How much it dares, from 1 up.' },
  },
}

/** Moves a setting in the defaults, the schema and the templates, wherever it has this key. */
export const renameKey = (chart: ChartTexts, key: string): ChartTexts =>
  Object.fromEntries(Object.entries(chart).map(([name, text]) => [name, text.replaceAll(key, `${key}V2`)]))

export function buildNextChart(version = nextVersion): ChartTexts {
  // Playwright cannot import JSON the way `loadCatalog` does.
  const file = new URL(`../../../src/core/chart/catalog/facts/${newestMinor}.json`, import.meta.url)
  const { defaults, schema } = JSON.parse(readFileSync(file, 'utf8')) as Catalog
  return {
    'Chart.yaml': `apiVersion: v2\nname: vcluster\nversion: ${version}\n`,
    'values.yaml': JSON.stringify({ ...defaults, courage: { enabled: false, level: 3 } }, null, 2),
    'values.schema.json': JSON.stringify(setAtPath(schema, ['properties', 'courage'], courageSchema)),
    ...templates,
  }
}
