import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import {
  reportAmountsOutsideLimitRange,
  reportAmountsRequiredByQuota,
  reportDefaultLimitsBelowRequests,
  reportLowDefaultLimits,
} from './limit-checks.ts'

// The chart can create a LimitRange and a ResourceQuota for tenants. Both also apply to the control plane,
// which runs in the same namespace. These rules check that they do not starve or reject its pods.
//
// Enabling the quota also turns on the LimitRange, unless the LimitRange is explicitly disabled.

const limitRangeTemplateSource = 'loft-sh/vcluster chart/templates/limitrange.yaml@v0.36.1'

/** These rules check the default limits that the LimitRange gives to containers without their own. */
export const limitRangeRules: readonly Rule[] = [
  {
    id: 'limitrange-below-request',
    severity: 'error',
    stops: 'its-pod',
    title: 'Default limit is below the request',
    why: 'The LimitRange sets its default limit on every container without one, including the control plane. Kubernetes rejects limits below the request.',
    docs: [limitRangeTemplateSource, 'https://kubernetes.io/docs/concepts/policy/limit-range/'],
    check: (context) => (hasLimitRange(context) ? reportDefaultLimitsBelowRequests(context) : []),
    examples: {
      bad: [
        ruleExample.policies(
          { limitRange: { enabled: true } },
          { controlPlane: { statefulSet: { resources: { requests: { cpu: '2' } } } } },
        ),
        ruleExample.policies(
          { limitRange: { enabled: true } },
          { controlPlane: { statefulSet: { resources: { requests: { cpu: '1001m' } } } } },
        ),
      ],
      good: [
        ruleExample.policies({ limitRange: { enabled: true } }),
        ruleExample.statefulSet({ resources: { requests: { cpu: '2' } } }),
        ruleExample.policies(
          { limitRange: { enabled: true } },
          { controlPlane: { statefulSet: { resources: { requests: { cpu: '1' } } } } },
        ),
      ],
    },
  },
  {
    id: 'limitrange-caps',
    severity: ({ cluster }) => (cluster.intent === 'development' ? 'info' : 'warning'),
    title: 'The LimitRange also limits the control plane',
    why: 'Containers without a limit get its defaults: 1 CPU and 512Mi, unless you change them. That is little for an API server or etcd.',
    docs: [limitRangeTemplateSource],
    check: (context) => (hasLimitRange(context) ? reportLowDefaultLimits(context) : []),
    examples: {
      bad: [
        ruleExample.policies({ limitRange: { enabled: true } }),
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.policies({ limitRange: { enabled: true, default: { cpu: '1999m' } } }),
      ],
      good: [
        {},
        ruleExample.policies({ limitRange: { enabled: true, default: { cpu: '4' } } }),
        ruleExample.policies(
          { limitRange: { enabled: true } },
          { controlPlane: { statefulSet: { resources: { limits: { cpu: '2' } } } } },
        ),
        ruleExample.policies({ limitRange: { enabled: true, default: { cpu: '2' } } }),
      ],
    },
  },
]

/**
 * These rules check that the quota and the bounds of the LimitRange admit the pods of the virtual cluster
 * itself.
 */
export const controlPlaneQuotaRules: readonly Rule[] = [
  {
    id: 'quota-own-pods',
    severity: 'error',
    hidesAllFindingsOf: ['quota-needs-requests'],
    stops: 'its-pod',
    title: 'The quota rejects the control plane',
    why: 'A quota for CPU or memory requires every pod to set its own, including the control plane and CoreDNS. A LimitRange sets defaults for them.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/', 'loft-sh/vcluster issue 1746'],
    check(context) {
      const hasQuota = isPolicyRendered(context, policyEnabledPaths.resourceQuota)
      return hasQuota && !hasLimitRange(context) ? reportAmountsRequiredByQuota(context) : []
    },
    examples: {
      bad: [ruleExample.policies({ resourceQuota: { enabled: true }, limitRange: { enabled: false } })],
      good: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.policies(
          { resourceQuota: { enabled: true }, limitRange: { enabled: false } },
          { controlPlane: { statefulSet: { resources: { limits: { cpu: '2' } } } } },
        ),
        {},
      ],
    },
  },
  {
    id: 'limitrange-own-pods',
    severity: 'error',
    stops: 'its-pod',
    title: 'The LimitRange rejects the control plane',
    why: 'Its bounds apply to every container in the namespace, including the control plane, init containers, etcd and CoreDNS.',
    docs: ['https://kubernetes.io/docs/concepts/policy/limit-range/', 'loft-sh/vcluster issue 1678'],
    check: (context) => (hasLimitRange(context) ? reportAmountsOutsideLimitRange(context) : []),
    examples: {
      bad: [
        { chart: '0.36', ...ruleExample.policies({ limitRange: { enabled: true, min: { cpu: '50m' } } }) },
        {
          chart: '0.36',
          ...ruleExample.policies({ limitRange: { enabled: true, max: { memory: '4095Mi' } } }),
        },
      ],
      good: [
        ruleExample.policies({ limitRange: { enabled: true, min: { cpu: '10m' } } }),
        ruleExample.policies({ limitRange: { enabled: true } }),
        {
          chart: '0.36',
          ...ruleExample.policies({
            limitRange: { enabled: true, min: { cpu: '20m' }, max: { memory: '4Gi' } },
          }),
        },
      ],
    },
  },
]

function hasLimitRange(context: RuleContext): boolean {
  return isPolicyRendered(context, policyEnabledPaths.limitRange)
}
