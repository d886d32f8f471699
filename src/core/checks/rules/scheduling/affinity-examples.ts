import type { JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample } from '../../engine/rule.ts'

// Each rule has example configurations, on which it is tested. This file builds those of the rules about pod
// anti-affinity.

const hostnameKey = 'kubernetes.io/hostname'

/** The labels that the chart gives to the control-plane pods of an example. */
export const controlPlaneExampleLabels = { app: 'vcluster', release: 'my-vcluster' }

/** Builds an example in which the control plane has this anti-affinity, and uses deployed etcd. */
export function controlPlaneAffinityExample(podAntiAffinity: JsonObject, { replicas = 3 } = {}): RuleExample {
  const backingStore = { etcd: { deploy: { enabled: true } } }
  const statefulSet = buildStatefulSetSettings(podAntiAffinity, replicas)
  return ruleExample.controlPlane({ backingStore, statefulSet })
}

/** Builds an example in which a single control-plane pod has this anti-affinity, and uses SQLite. */
export function sqliteAffinityExample(podAntiAffinity: JsonObject): RuleExample {
  return ruleExample.statefulSet(buildStatefulSetSettings(podAntiAffinity, 1))
}

/** Builds an example in which deployed etcd has this anti-affinity. */
export function etcdAntiAffinityExample(podAntiAffinity: JsonObject, { replicas = 3 } = {}): RuleExample {
  return ruleExample.etcdStatefulSet(buildStatefulSetSettings(podAntiAffinity, replicas))
}

/** Builds a `podAntiAffinity` with one required term. */
export function buildRequiredAntiAffinity(
  matchLabels: JsonObject,
  topologyKey: string = hostnameKey,
): JsonObject {
  return { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: { matchLabels }, topologyKey }] }
}

/** Builds a `podAntiAffinity` with one preferred term. */
export function buildPreferredAntiAffinity(matchLabels: JsonObject): JsonObject {
  const podAffinityTerm = { labelSelector: { matchLabels }, topologyKey: hostnameKey }
  return { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] }
}

function buildStatefulSetSettings(podAntiAffinity: JsonObject, replicas: number): JsonObject {
  return { highAvailability: { replicas }, scheduling: { affinity: { podAntiAffinity } } }
}
