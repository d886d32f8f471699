import { type NetworkParts, type RbacParts, overlay } from './context.ts'
import { chart as newer } from './v0.34.ts'
import { whenEnabled, whenAny, unconditional } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.33, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.

// In the ServiceMonitor, paths start with the component, and there are no metrics of etcd.

const hasScheduler = whenAny(
  whenEnabled('controlPlane.distro.k8s.scheduler.enabled'),
  whenEnabled('controlPlane.advanced.virtualScheduler.enabled'),
)

const networkParts = {
  metricsEndpoints: {
    apiserver: { path: '/metrics', when: unconditional },
    'controller-manager': { path: '/controller-manager/metrics', when: unconditional },
    scheduler: { path: '/scheduler/metrics', when: hasScheduler },
  },
} satisfies Partial<NetworkParts>

// The Role has no rule for node monitors yet.
const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, { nodeMonitors: null }),
} satisfies Partial<RbacParts>

/** Chart 0.33, as changes to 0.34. */
export const chart = overlay(newer, {
  templates: { 'tlsroute.yaml': null },
  parts: { ...networkParts, ...rbacParts },
})
