import { isObject, type JsonObject } from '../../text/json.ts'
import { parseYaml } from '../../text/values/yaml.ts'

/**
 * Builds a NetworkPolicy for charts that have no setting for egress rules. The label `release` also selects
 * the pods of etcd.
 */
export function buildEgressPolicyManifest(egressRule: JsonObject): string {
  return `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-egress
spec:
  podSelector:
    matchLabels:
      release: {{ .Release.Name | quote }}
  policyTypes:
    - Egress
  egress:
    - ${JSON.stringify(egressRule)}
`
}

/** Returns the rule of such a policy, or null if the manifest differs from ours in anything else. */
export function readEgressPolicyRule(manifest: string): JsonObject | null {
  const parsed = parseYaml(/^ {4}- (\{.*)$/m.exec(manifest)?.[1] ?? '')
  const rule = parsed.ok && isObject(parsed.value) ? parsed.value : null
  return rule && buildEgressPolicyManifest(rule) === manifest ? rule : null
}
