import { deriveOlderChart } from './context.ts'
import { whenTruthy, whenAny, alwaysTrue } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { chart as newerChart } from './v0.34.ts'

// The Helm templates of vCluster chart 0.33, written as their differences from chart 0.34.

const whenSchedulerEnabled = whenAny(
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
)

/**
 * The ServiceMonitor reads these endpoints. Chart 0.34 has paths such as `/metrics/scheduler` instead, and
 * also an endpoint for etcd.
 */
const metricsEndpoints = {
  apiserver: { path: '/metrics', isServed: alwaysTrue },
  'controller-manager': { path: '/controller-manager/metrics', isServed: alwaysTrue },
  scheduler: { path: '/scheduler/metrics', isServed: whenSchedulerEnabled },
}

// Chart 0.33 has no node monitors, so `null` removes their rule from the Role.
const roleRules = replaceRemoveOrInsertEntries(newerChart.versionSpecific.roleRules, { nodeMonitors: null })

export const chart = deriveOlderChart(newerChart, {
  // Chart 0.33 lacks this template.
  templates: { 'tlsroute.yaml': null },
  versionSpecific: { metricsEndpoints, roleRules },
})
