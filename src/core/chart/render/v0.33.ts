import { type NetworkParts, type RbacParts, deriveOlderChart } from './context.ts'
import { chart as newer } from './v0.34.ts'
import { whenTruthy, whenAny, alwaysTrue } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.33, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.

// In the ServiceMonitor, paths start with the component, and there are no metrics of etcd.

const hasScheduler = whenAny(
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
)

const networkParts = {
  metricsEndpoints: {
    apiserver: { path: '/metrics', isServed: alwaysTrue },
    'controller-manager': { path: '/controller-manager/metrics', isServed: alwaysTrue },
    scheduler: { path: '/scheduler/metrics', isServed: hasScheduler },
  },
} satisfies Partial<NetworkParts>

// The Role has no rule for node monitors yet.
const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, { nodeMonitors: null }),
} satisfies Partial<RbacParts>

/** Chart 0.33, as changes to 0.34. */
export const chart = deriveOlderChart(newer, {
  templates: { 'tlsroute.yaml': null },
  versionSpecific: { ...networkParts, ...rbacParts },
})
