import { beforeVersion, sinceVersion } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import { networkPolicyPath } from './network.ts'
import { quotaAmountsPath } from './quota.ts'
import { hasLimits, hasNetworkIsolation, hasQuota, limitRangePath } from './policies.ts'
import type { FieldEntry, FormRow } from '../../form/step.ts'

// The collapsible sections ("folds") of the Isolation step, which show the quota, the LimitRange and the
// network rules in full.
//
// `defineField` takes the path, the title, the help, an example, and the condition under which the field is
// shown. `side` is the key of a rule's peers: `from` or `to`.

const defineEphemeralStorageField = (key: string, title: string): FieldEntry => ({
  ...defineField(`${limitRangePath}.${key}.ephemeral-storage`, title, '', undefined, hasLimits),
  format: 'quantity',
})

const buildExampleRule = (side: string): string =>
  `- ${side}:\n    - ipBlock:\n        cidr: 10.1.0.0/16\n  ports:\n    - port: 5432`

const defineRulesField = (key: string, title: string, help: string, side: string): FieldEntry =>
  defineField(`${networkPolicyPath}.${key}`, title, help, buildExampleRule(side))

const defineBlockedRangesField = (key: string, title: string): FieldEntry =>
  defineField(
    `${networkPolicyPath}.${key}.except`,
    title,
    'Workloads cannot reach these addresses.',
    '- 10.0.0.0/8',
  )

const ingressHelp = 'Includes the namespaces of "Allow from".'
const egressHelp = 'Includes the namespaces of "Allow to".'

export const isolationFolds: readonly FormRow[] = [
  {
    title: 'All quotas and limits',
    when: (config, view) => hasQuota(config, view) || hasLimits(config, view),
    entries: [
      defineField(
        quotaAmountsPath,
        'Quota amounts',
        'Merged with the default quota of the chart.',
        'count/secrets: 200',
        hasQuota,
      ),
      defineEphemeralStorageField('defaultRequest', 'Default ephemeral storage request'),
      defineEphemeralStorageField('default', 'Default ephemeral storage limit'),
      defineField(
        `${limitRangePath}.min`,
        'Minimum per container',
        'Also applies to the control plane.',
        'cpu: 10m',
        hasLimits,
      ),
      defineField(
        `${limitRangePath}.max`,
        'Maximum per container',
        'Also applies to the control plane.',
        'cpu: 8',
        hasLimits,
      ),
    ],
  },
  {
    title: 'All network rules',
    when: hasNetworkIsolation,
    entries: [
      defineRulesField('workload.ingress', 'Workload ingress rules', ingressHelp, 'from'),
      defineRulesField('workload.egress', 'Workload egress rules', egressHelp, 'to'),
      defineRulesField('extraWorkloadRules', 'Extra workload rules', egressHelp, 'to'),
      defineRulesField('controlPlane.ingress', 'Control-plane ingress rules', '', 'from'),
      defineRulesField('controlPlane.egress', 'Control-plane egress rules', '', 'to'),
      defineRulesField('extraControlPlaneRules', 'Extra control-plane rules', '', 'to'),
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
