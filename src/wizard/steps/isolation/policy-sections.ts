import { beforeVersion, sinceVersion } from '../../form/conditions.ts'
import { networkPolicyPath } from './network.ts'
import { quotaAmountsPath } from './quota.ts'
import { hasLimitRangePolicy, hasNetworkIsolation, hasQuota, limitRangePath } from './policies.ts'
import type { FieldEntry, FormRow } from '../../form/step.ts'

// The collapsible sections of the Isolation step, which show the quota, the LimitRange and the network rules
// in full.

const defineEphemeralStorageField = (key: string, title: string): FieldEntry => ({
  path: `${limitRangePath}.${key}.ephemeral-storage`,
  title,
  help: '',
  when: hasLimitRangePolicy,
  format: 'quantity',
})

const buildExampleRule = (peersKey: 'from' | 'to'): string =>
  `- ${peersKey}:\n    - ipBlock:\n        cidr: 10.1.0.0/16\n  ports:\n    - port: 5432`

const defineIngressRulesField = (key: string, title: string, help = ''): FieldEntry => ({
  path: `${networkPolicyPath}.${key}`,
  title,
  help,
  example: buildExampleRule('from'),
})

const defineEgressRulesField = (key: string, title: string, help = ''): FieldEntry => ({
  path: `${networkPolicyPath}.${key}`,
  title,
  help,
  example: buildExampleRule('to'),
})

const defineBlockedRangesField = (key: string, title: string): FieldEntry => ({
  path: `${networkPolicyPath}.${key}.except`,
  title,
  help: 'Workloads cannot reach these addresses.',
  example: '- 10.0.0.0/8',
})

// "Allow from" and "Allow to" are other fields of the Isolation step.
const ingressHelp = 'Includes the namespaces of "Allow from".'
const egressHelp = 'Includes the namespaces of "Allow to".'

export const isolationPolicySections: readonly FormRow[] = [
  {
    title: 'All quotas and limits',
    when: (config, view) => hasQuota(config, view) || hasLimitRangePolicy(config, view),
    entries: [
      {
        path: quotaAmountsPath,
        title: 'Quota amounts',
        help: 'Merged with the default quota of the chart.',
        example: 'count/secrets: 200',
        when: hasQuota,
      },
      defineEphemeralStorageField('defaultRequest', 'Default ephemeral storage request'),
      defineEphemeralStorageField('default', 'Default ephemeral storage limit'),
      {
        path: `${limitRangePath}.min`,
        title: 'Minimum per container',
        help: 'Also applies to the control plane.',
        example: 'cpu: 10m',
        when: hasLimitRangePolicy,
      },
      {
        path: `${limitRangePath}.max`,
        title: 'Maximum per container',
        help: 'Also applies to the control plane.',
        example: 'cpu: 8',
        when: hasLimitRangePolicy,
      },
    ],
  },
  {
    title: 'All network rules',
    when: hasNetworkIsolation,
    entries: [
      // The two `extra…Rules` are the egress rules of charts 0.25 to 0.30. The form hides a field whose
      // setting the chart lacks.
      defineIngressRulesField('workload.ingress', 'Workload ingress rules', ingressHelp),
      defineEgressRulesField('workload.egress', 'Workload egress rules', egressHelp),
      defineEgressRulesField('extraWorkloadRules', 'Extra workload rules', egressHelp),
      defineIngressRulesField('controlPlane.ingress', 'Control-plane ingress rules'),
      defineEgressRulesField('controlPlane.egress', 'Control-plane egress rules'),
      defineEgressRulesField('extraControlPlaneRules', 'Extra control-plane rules'),
      {
        ...defineBlockedRangesField('workload.publicEgress', 'Blocked address ranges'),
        when: sinceVersion('0.31'),
      },
      {
        ...defineBlockedRangesField('outgoingConnections.ipBlock', 'Blocked address ranges'),
        when: beforeVersion('0.31'),
      },
    ],
  },
]
