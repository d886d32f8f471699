import type { JsonArray, JsonObject } from '../../text/json.ts'
import type { RuleExample } from './rule.ts'

/**
 * Builders for the examples of rules. Each puts settings into one section of the values, and enables that
 * section if needed. For example, `volumeClaim({ size: '1Gi' })` sets
 * `controlPlane.statefulSet.persistence.volumeClaim.size`. `otherSections` are added at the top level.
 */
export const ruleExample = {
  controlPlane: (controlPlane: JsonObject, otherSections?: JsonObject): RuleExample => ({
    overrides: { controlPlane, ...otherSections },
  }),
  statefulSet: (statefulSet: JsonObject): RuleExample => ruleExample.controlPlane({ statefulSet }),
  volumeClaim: (volumeClaim: JsonObject): RuleExample =>
    ruleExample.statefulSet({ persistence: { volumeClaim } }),
  env: (...env: JsonArray): RuleExample => ruleExample.statefulSet({ env }),

  distro: (distro: JsonObject): RuleExample => ruleExample.controlPlane({ distro }),
  k8s: (k8s: JsonObject): RuleExample => ruleExample.distro({ k8s }),
  apiServerArgs: (...extraArgs: JsonArray): RuleExample => ruleExample.k8s({ apiServer: { extraArgs } }),

  storeAndStatefulSet(backingStore: JsonObject, controlPlaneStatefulSet?: JsonObject): RuleExample {
    if (!controlPlaneStatefulSet) return ruleExample.controlPlane({ backingStore })
    return ruleExample.controlPlane({ backingStore, statefulSet: controlPlaneStatefulSet })
  },
  externalDatabase: (settings: JsonObject, controlPlaneStatefulSet?: JsonObject): RuleExample =>
    ruleExample.storeAndStatefulSet(
      { database: { external: { enabled: true, ...settings } } },
      controlPlaneStatefulSet,
    ),
  etcdStatefulSet: (statefulSet: JsonObject): RuleExample =>
    ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true, statefulSet } } }),
  etcdVolumeClaim: (volumeClaim: JsonObject): RuleExample =>
    ruleExample.etcdStatefulSet({ persistence: { volumeClaim } }),

  policies: (policies: JsonObject, otherSections?: JsonObject): RuleExample => ({
    overrides: { policies, ...otherSections },
  }),
  networkPolicy: (settings: JsonObject, otherSections?: JsonObject): RuleExample =>
    ruleExample.policies({ networkPolicy: { enabled: true, ...settings } }, otherSections),
  resourceQuota: (quota: JsonObject, otherSections?: JsonObject): RuleExample =>
    ruleExample.policies({ resourceQuota: { enabled: true, quota } }, otherSections),

  syncToHost: (toHost: JsonObject, otherSections?: JsonObject): RuleExample => ({
    overrides: { sync: { toHost }, ...otherSections },
  }),
  syncFromHost: (fromHost: JsonObject, otherSections?: JsonObject): RuleExample => ({
    overrides: { sync: { fromHost }, ...otherSections },
  }),
  exportKubeConfig: (exportKubeConfig: JsonObject): RuleExample => ({ overrides: { exportKubeConfig } }),
}
