import { t } from '../../../../i18n/index.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule } from '../../engine/rule.ts'
import { hasGeneratedFlags, readComponentFlags, readFlagValue } from './flags/extra-args.ts'

const destinationFlagNames = ['audit-log-path', 'audit-webhook-config-file']

export const auditPolicyRule: Rule = {
  id: 'audit-policy-missing',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  title: 'The audit log stays empty',
  why: 'The policy selects the requests that are recorded, and there is no default.',
  docs: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/'],
  check(context) {
    const flags = readComponentFlags(context, 'apiServer').filter((flag) => readFlagValue(flag) !== '')
    const destination = flags.find(({ name }) => destinationFlagNames.includes(name))
    const mayHavePolicy =
      !hasGeneratedFlags(context, 'apiServer') || flags.some(({ name }) => name === 'audit-policy-file')
    if (!destination || mayHavePolicy) return []
    return [
      {
        paths: [destination.path],
        message: t`--${destination.name} records nothing without a policy. Add --audit-policy-file.`,
      },
    ]
  },
  examples: {
    bad: [ruleExample.apiServerArgs('--audit-log-path=-')],
    good: [{}, ruleExample.apiServerArgs('--audit-log-path=-', '--audit-policy-file', '/data/policy.yaml')],
  },
}
