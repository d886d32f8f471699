import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'
import { isSameJson, getAtPath, splitDottedPath } from '../../text/values/tree.ts'

// Generates the PodDisruptionBudgets that we add to the values as extra manifests, and recognises them later.

/** The components whose pods can get a budget. `vcluster` is the control plane. */
export const disruptionBudgetComponents = ['vcluster', 'vcluster-etcd', 'coredns'] as const
export type DisruptionBudgetComponent = (typeof disruptionBudgetComponents)[number]

/**
 * The budget for CoreDNS. It cannot use `maxUnavailable`, which needs the replica count of the pods' owner:
 * on the host cluster, that owner is a Service, so every eviction would be blocked. With only one replica,
 * `minAvailable` is 0, so that the pod can still be evicted. Source: loft-sh/vcluster pkg/util/translate.
 */
const coreDnsBudgetManifest = `apiVersion: policy/v1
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
export function buildDisruptionBudgetManifest(component: DisruptionBudgetComponent): string {
  if (component === 'coredns') return coreDnsBudgetManifest
  const suffix = component === 'vcluster' ? '' : '-etcd'
  return `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}${suffix}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ${component}
      release: {{ .Release.Name | quote }}
`
}

/** Checks whether a manifest is equivalent to the generated budget, however it is formatted. */
export function isBudgetManifest(manifest: string, component: DisruptionBudgetComponent): boolean {
  const userBudget = readEmbeddedManifest(manifest).object
  const generatedBudget = readEmbeddedManifest(buildDisruptionBudgetManifest(component)).object
  const limitField = component === 'coredns' ? 'spec.minAvailable' : 'spec.maxUnavailable'
  const comparedPaths = ['kind', 'metadata', limitField, 'spec.selector'].map(splitDottedPath)
  return comparedPaths.every((path) =>
    isSameJson(getAtPath(userBudget, path), getAtPath(generatedBudget, path)),
  )
}
