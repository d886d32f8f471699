import { manifestIn } from '../../text/values/manifest-text.ts'
import { equals, get, pathOf } from '../../text/values/tree.ts'

/** The pods that can get a budget: by their `app` label, and CoreDNS. */
export const budgetedApps = ['vcluster', 'vcluster-etcd', 'coredns'] as const
export type BudgetedApp = (typeof budgetedApps)[number]

/**
 * On the host, a Service owns the synced pods. It has no replica count, so `maxUnavailable` would block every eviction. A single pod must
 * stay evictable. Source: loft-sh/vcluster pkg/util/translate.
 */
const dnsBudget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-coredns
spec:
  minAvailable: {{ gt (int .Values.controlPlane.coredns.deployment.replicas) 1 | ternary 1 0 }}
  selector:
    matchLabels:
      k8s-app: vcluster-kube-dns
      vcluster.loft.sh/managed-by: {{ .Release.Name | quote }}
`

/** A PodDisruptionBudget as a chart template: Helm fills in the release. */
export function budgetManifest(app: BudgetedApp): string {
  if (app === 'coredns') return dnsBudget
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
export function isBudgetManifest(manifest: string, app: BudgetedApp): boolean {
  const [given, ours] = [manifestIn(manifest).object, manifestIn(budgetManifest(app)).object]
  return [
    'kind',
    'metadata',
    app === 'coredns' ? 'spec.minAvailable' : 'spec.maxUnavailable',
    'spec.selector',
  ]
    .map(pathOf)
    .every((path) => equals(get(given, path), get(ours, path)))
}
