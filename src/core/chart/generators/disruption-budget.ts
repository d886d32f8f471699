import { manifestIn } from '../../text/values/manifest-text.ts'
import { equals, get, pathOf } from '../../text/values/tree.ts'

/** A PodDisruptionBudget for the pods with this `app` label, as a chart template: Helm fills in the release. */
export function budgetManifest(app: 'vcluster' | 'vcluster-etcd'): string {
  const suffix = app === 'vcluster' ? '' : '-etcd'
  return `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}${suffix}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ${app}
      release: {{ .Release.Name | quote }}
`
}

/** Whether a document says what `budgetManifest` says, in any format. */
export function isBudgetManifest(manifest: string, app: 'vcluster' | 'vcluster-etcd'): boolean {
  const [given, ours] = [manifestIn(manifest).object, manifestIn(budgetManifest(app)).object]
  return ['kind', 'metadata', 'spec.maxUnavailable', 'spec.selector']
    .map(pathOf)
    .every((path) => equals(get(given, path), get(ours, path)))
}
