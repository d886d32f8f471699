import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'
import { isSameJson, getAtPath, splitDottedPath } from '../../text/values/tree.ts'

// Generates the PodDisruptionBudgets that we add to the values as extra manifests, and recognises them later.

/** The pods that can get a budget. The first two are values of the label `app`. */
export const budgetedApps = ['vcluster', 'vcluster-etcd', 'coredns'] as const
export type BudgetedApp = (typeof budgetedApps)[number]

/**
 * On the host, a Service owns the synced pods. It has no replica count, so `maxUnavailable` would block every
 * eviction. A single pod must stay evictable. Source: loft-sh/vcluster pkg/util/translate.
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

/** Builds a PodDisruptionBudget as a chart template, in which Helm fills in the release name. */
export function buildDisruptionBudgetManifest(app: BudgetedApp): string {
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

/** Checks whether a manifest is equivalent to the generated budget, however it is formatted. */
export function isBudgetManifest(manifest: string, app: BudgetedApp): boolean {
  const userBudget = readEmbeddedManifest(manifest).object
  const generatedBudget = readEmbeddedManifest(buildDisruptionBudgetManifest(app)).object
  const limitField = app === 'coredns' ? 'spec.minAvailable' : 'spec.maxUnavailable'
  const comparedPaths = ['kind', 'metadata', limitField, 'spec.selector'].map(splitDottedPath)
  return comparedPaths.every((path) =>
    isSameJson(getAtPath(userBudget, path), getAtPath(generatedBudget, path)),
  )
}
