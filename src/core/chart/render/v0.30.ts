import type { ServicePort } from 'kubernetes-types/core/v1'
import { type TemplateContext, deriveOlderChart } from './context.ts'
import { whenTruthy, whenAll } from './templates/conditions.ts'
import { createEgressPolicyTemplate } from './templates/egress-policies.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { chart as newerChart } from './v0.31.ts'

// The Helm templates of vCluster chart 0.30, written as their differences from chart 0.31.

const runsKonnectivityServer = whenAll(
  whenTruthy('privateNodes.enabled'),
  whenTruthy('controlPlane.advanced.konnectivity.server.enabled'),
)

export const chart = deriveOlderChart(newerChart, {
  templates: {
    // Unlike in chart 0.31, the network policies restrict only outgoing traffic.
    'networkpolicy.yaml': createEgressPolicyTemplate({ hasUserRules: true }),
    // Chart 0.30 lacks this template.
    'pod-disruption-budget.yaml': null,
  },
  versionSpecific: {
    // Unlike in chart 0.31, the Service has a port for konnectivity.
    buildExtraServicePorts: (context) => [
      ...buildKonnectivityPorts(context, { konnectivity: 8132 }),
      ...buildSleepModeWakePorts(context),
    ],
  },
})

/**
 * Builds the Service ports of the konnectivity server for private nodes, or none if that server does not run.
 * Chart 0.26 uses this too, with other ports.
 */
export function buildKonnectivityPorts(
  context: TemplateContext,
  portsByName: Readonly<Record<string, number>>,
): readonly ServicePort[] {
  if (!runsKonnectivityServer(context)) return []
  return Object.entries(portsByName).map(([name, port]) => ({ name, port, protocol: 'TCP' }))
}
