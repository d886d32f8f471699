import { gzipSync } from 'fflate'
import { encodeUtf8 } from '../../text/go/encodings.ts'
import type { ChartPackageFile } from './open-package.ts'

/** Files of a chart by path, as strings. */
export type ChartTexts = Readonly<Record<string, string>>

export const packedFiles = (texts: ChartTexts): ChartPackageFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, data: encodeUtf8(text) }))

/** A chart that is recognised as vCluster, in an unreleased version with a new setting. */
export const small = (more: ChartTexts = {}, version = '0.99.0'): ChartTexts => ({
  'Chart.yaml': `apiVersion: v2\nname: vcluster\nversion: ${version}\n`,
  'values.yaml': `# What runs the cluster.
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 1
sync:
  toHost:
    pods:
      enabled: true
# How brave the scheduler is.
courage:
  enabled: false
  level: 3
`,
  'values.schema.json': JSON.stringify({
    type: 'object',
    additionalProperties: false,
    properties: {
      global: { type: 'object' },
      controlPlane: { type: 'object' },
      sync: { type: 'object' },
      courage: { $ref: '#/$defs/Courage', description: 'How brave the scheduler is.' },
    },
    $defs: {
      Courage: {
        type: 'object',
        additionalProperties: false,
        properties: {
          enabled: { type: 'boolean' },
          level: { type: 'integer', minimum: 1, description: 'How much it dares, from 1 up.' },
          name: { type: 'string', pattern: '^[a-z]+$' },
        },
      },
    },
  }),
  'templates/_helpers.tpl': '{{- define "labels" -}}\napp: {{ .Release.Name | quote }}\n{{- end -}}',
  'templates/statefulset.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.controlPlane.statefulSet.highAvailability.replicas }}
{{- if .Values.courage.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: courage
data:
  level: {{ .Values.courage.level | quote }}
{{- end }}
`,
  ...more,
})

/** A company's chart that contains it, with its own defaults and object. */
export const around = (inner: ChartTexts = small()): ChartTexts => ({
  'Chart.yaml':
    'apiVersion: v2\nname: acme\nversion: 1.2.3\ndependencies:\n  - name: vcluster\n    alias: tenant\n    version: ">=0"\n    repository: file://x\n',
  'values.yaml': 'team: red\ntenant:\n  courage:\n    level: 5\n',
  'templates/team.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: team\ndata:\n  team: {{ required "name a team" .Values.team }}\n',
  ...Object.fromEntries(Object.entries(inner).map(([name, text]) => [`charts/vcluster/${name}`, text])),
})

/** The package that `helm package` would create. */
export function packed(texts: ChartTexts): Uint8Array {
  const blocks = Object.entries(texts).flatMap(([name, text]) => {
    const data = encodeUtf8(text)
    const header = new Uint8Array(512)
    header.set(encodeUtf8(`chart/${name}`))
    header.set(encodeUtf8(data.length.toString(8).padStart(11, '0')), 124)
    header[156] = 48
    const body = new Uint8Array(Math.ceil(data.length / 512) * 512)
    body.set(data)
    return [header, body]
  })
  const tar = new Uint8Array(blocks.reduce((size, part) => size + part.length, 1024))
  let at = 0
  for (const part of blocks) {
    tar.set(part, at)
    at += part.length
  }
  return gzipSync(tar)
}
