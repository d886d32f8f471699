import { t } from '../../../../i18n/index.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { readQuotaInUserFile } from './quota-overhead.ts'
import {
  checkNodePortsForTenantBalancers,
  checkQuotaAllowsApiLoadBalancer,
  checkQuotaAllowsApiNodePorts,
} from './service-quota.ts'
import { checkMemoryHoldsQuota, checkQuotaCapacity } from './quota-capacity.ts'

// These rules check the ResourceQuota that the chart creates in the host cluster. It limits the tenants'
// workloads, but the control plane and its Service count against it too.
//
// The quota is a map from "keys" to amounts, such as `count/pods: 20`. A "user key" is a key that is written
// in the user's file, even with the default amount. Every other key is a "default key".

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const { resourceQuota: quotaEnabledPath, limitRange: limitRangeEnabledPath } = policyEnabledPaths
const quotaTemplateSource = 'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'
const limitRangeTemplateSource = 'loft-sh/vcluster chart/templates/limitrange.yaml@v0.36.1'

/** A quota that is raised for about 100 pods, but only in some of its keys. */
const partlyRaisedExampleQuota = {
  'count/pods': 100,
  'requests.ephemeral-storage': '400Gi',
  'limits.cpu': 100,
  'count/services': 100,
}

/** Returns the values that give the Service of the control plane this `spec`, for examples. */
function buildServiceOverrides(spec: JsonObject): JsonObject {
  return { controlPlane: { service: { spec } } }
}

export const tenantQuotaRules: readonly Rule[] = [
  {
    id: 'quota-autopair',
    severity: 'info',
    title: 'Quota and LimitRange are created together',
    why: 'If one is enabled and the other is "auto", the chart creates both.',
    docs: [quotaTemplateSource, limitRangeTemplateSource],
    check: checkImplicitlyCreatedPolicy,
    examples: {
      bad: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.policies({ limitRange: { enabled: true } }),
      ],
      good: [{}, ruleExample.policies({ resourceQuota: { enabled: true }, limitRange: { enabled: true } })],
    },
  },
  {
    id: 'quota-default-size',
    severity: 'info',
    title: 'The default quota allows few pods',
    why: 'The defaults for pods, ephemeral storage, CPU limits and Services each allow about 20, including the control plane, etcd and CoreDNS. Raising only one has little effect.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: checkQuotaCapacity,
    examples: {
      bad: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        // In these two, default keys such as `limits.memory` still allow fewer pods than the user wants.
        ruleExample.resourceQuota(partlyRaisedExampleQuota),
        ruleExample.resourceQuota({ ...partlyRaisedExampleQuota, 'limits.ephemeral-storage': '800Gi' }),
      ],
      good: [
        {},
        // Here, the other keys are raised far enough that `count/pods` sets the limit.
        ruleExample.resourceQuota({
          ...partlyRaisedExampleQuota,
          'limits.cpu': 110,
          'count/services': 110,
          'requests.cpu': 11,
          'limits.ephemeral-storage': '900Gi',
          'limits.memory': '60Gi',
        }),
        // Here, the user has chosen a limit below that of the defaults.
        ruleExample.resourceQuota({ 'count/pods': 10 }),
        ruleExample.resourceQuota({ pods: 10 }),
        ruleExample.resourceQuota({ 'limits.cpu': 8 }),
      ],
    },
  },
  {
    id: 'quota-exceeds-memory',
    severity: 'info',
    title: 'The quota allows more pods than the memory may hold',
    why: 'The control plane and etcd need memory for every pod, and are killed at their limits. The estimate comes from one run with ordinary pods; minimal pods need a fifth as much.',
    docs: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
    check: checkMemoryHoldsQuota,
    examples: {
      bad: [ruleExample.resourceQuota({ 'count/pods': 5000 })],
      good: [
        ruleExample.resourceQuota({ 'count/pods': 1000 }),
        ruleExample.resourceQuota({ 'count/pods': 5000, pods: 100 }),
        ruleExample.resourceQuota(
          { 'count/pods': 20_000 },
          { controlPlane: { statefulSet: { resources: { limits: { memory: '8Gi' } } } } },
        ),
      ],
    },
  },
  {
    id: 'quota-lb',
    severity: 'error',
    stops: 'api',
    title: 'The quota forbids the load balancer',
    why: 'The Service of the control plane counts against the quota, so Kubernetes rejects it during the installation.',
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go'],
    check: checkQuotaAllowsApiLoadBalancer,
    examples: {
      bad: [
        ruleExample.resourceQuota(
          { 'services.loadbalancers': 0 },
          buildServiceOverrides({ type: 'LoadBalancer' }),
        ),
      ],
      good: [
        ruleExample.policies(
          { resourceQuota: { enabled: true } },
          buildServiceOverrides({ type: 'LoadBalancer' }),
        ),
      ],
    },
  },
  {
    id: 'quota-lb-node-ports',
    severity: 'warning',
    title: 'Too few node ports for the load balancers',
    why: 'Each port of a LoadBalancer Service also takes a node port, unless the Service sets allocateLoadBalancerNodePorts to false. The default quota allows no node ports.',
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go', quotaTemplateSource],
    check: checkNodePortsForTenantBalancers,
    examples: {
      bad: [
        ruleExample.resourceQuota({ 'services.loadbalancers': 3 }),
        ruleExample.resourceQuota(
          { 'services.loadbalancers': 2, 'services.nodeports': 1 },
          buildServiceOverrides({ type: 'LoadBalancer' }),
        ),
        ruleExample.resourceQuota({ 'services.loadbalancers': 2, 'services.nodeports': 1 }),
      ],
      good: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.resourceQuota({ 'services.loadbalancers': 0 }),
        ruleExample.resourceQuota({ 'services.loadbalancers': 3, 'services.nodeports': 3 }),
      ],
    },
  },
  {
    id: 'quota-merge',
    severity: 'info',
    title: 'Default quotas still apply',
    why: 'Helm merges your quota with the defaults: a key that you omit keeps its default. Set it to null to remove it.',
    docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
    check: checkRemainingDefaultKeys,
    examples: {
      bad: [ruleExample.resourceQuota({ 'count/pods': 100 })],
      good: [ruleExample.policies({ resourceQuota: { enabled: true } }), {}],
    },
  },
  {
    id: 'quota-needs-requests',
    severity: 'info',
    title: 'Pods without requests and limits are rejected',
    why: 'A quota for CPU and memory requires them for every pod. The LimitRange sets defaults for them.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/'],
    check({ values }) {
      const isQuotaEnabled = read.switchAsString(values, quotaEnabledPath) === 'true'
      const isLimitRangeDisabled = read.switchAsString(values, limitRangeEnabledPath) === 'false'
      if (!isQuotaEnabled || !isLimitRangeDisabled) return []
      return [
        {
          paths: [limitRangeEnabledPath, quotaEnabledPath],
          message: t`All workloads need requests and limits, because no LimitRange sets defaults.`,
          fix: fix.safe(t`Enable the LimitRange`, editValue.set(limitRangeEnabledPath, true)),
        },
      ]
    },
    examples: {
      // The control plane sets its own requests and limits here. Otherwise `quota-own-pods` reports it
      // instead.
      bad: [
        {
          chart: '0.36',
          ...ruleExample.policies(
            { resourceQuota: { enabled: true }, limitRange: { enabled: false } },
            { controlPlane: { statefulSet: { resources: { limits: { cpu: '2' } } } } },
          ),
        },
      ],
      good: [ruleExample.policies({ resourceQuota: { enabled: true } })],
    },
  },
  {
    id: 'quota-nodeports',
    severity: 'error',
    stops: 'api',
    title: 'The quota forbids the node ports',
    why: 'A Service of type NodePort takes two (API and kubelet), a LoadBalancer one. The default quota allows none, so Kubernetes rejects the Service.',
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go', quotaTemplateSource],
    check: checkQuotaAllowsApiNodePorts,
    examples: {
      bad: [
        ruleExample.policies(
          { resourceQuota: { enabled: true } },
          buildServiceOverrides({ type: 'NodePort' }),
        ),
        ruleExample.policies(
          { resourceQuota: { enabled: true } },
          buildServiceOverrides({ type: 'LoadBalancer' }),
        ),
      ],
      good: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.policies(
          { resourceQuota: { enabled: true } },
          buildServiceOverrides({ type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }),
        ),
        { overrides: buildServiceOverrides({ type: 'NodePort' }) },
      ],
    },
  },
]

/** Reports a LimitRange that the chart creates only because the quota is enabled, or the other way round. */
function checkImplicitlyCreatedPolicy({ values }: RuleContext): readonly RawFinding[] {
  const quotaSwitch = read.switchAsString(values, quotaEnabledPath)
  const limitRangeSwitch = read.switchAsString(values, limitRangeEnabledPath)
  if (quotaSwitch === 'true' && limitRangeSwitch === 'auto') {
    // Disabling the LimitRange is not offered, because the quota would then reject the control plane.
    return [reportImplicitPolicy('LimitRange')]
  }
  if (limitRangeSwitch === 'true' && quotaSwitch === 'auto') {
    const kind = 'ResourceQuota'
    const disableFix = fix.safe(t`Disable the ${kind}`, editValue.set(quotaEnabledPath, false))
    return [{ ...reportImplicitPolicy(kind), alternatives: [disableFix] }]
  }
  return []
}

function reportImplicitPolicy(kind: 'LimitRange' | 'ResourceQuota'): RawFinding {
  const implicitPath = kind === 'LimitRange' ? limitRangeEnabledPath : quotaEnabledPath
  const explicitPath = kind === 'LimitRange' ? quotaEnabledPath : limitRangeEnabledPath
  return {
    paths: [implicitPath, explicitPath],
    message: t`The chart also creates a ${kind}, because it is set to auto.`,
    fix: fix.safe(t`Enable the ${kind}`, editValue.set(implicitPath, true)),
  }
}

const maxListedKeys = 3

/** Reminds a user who has changed an amount of the quota that the default keys still apply. */
function checkRemainingDefaultKeys(context: RuleContext): readonly RawFinding[] {
  // The overrides have only the amounts that differ from the defaults.
  const hasChangedAmount = Object.keys(read.object(context.overrides, quotaPath)).length > 0
  if (!isPolicyRendered(context, quotaEnabledPath) || !hasChangedAmount) return []
  const allKeys = Object.keys(read.object(context.values, quotaPath))
  const userKeys = new Set(Object.keys(readQuotaInUserFile(context)))
  const defaultKeys = allKeys.filter((key) => !userKeys.has(key))
  if (defaultKeys.length === 0) return []

  const listedKeys = defaultKeys.slice(0, maxListedKeys).join(', ')
  const unlistedCount = defaultKeys.length - maxListedKeys
  const keysText = unlistedCount > 0 ? t`${listedKeys} and ${unlistedCount} more` : listedKeys
  return [{ paths: [quotaPath], message: t`Default limits still apply to ${keysText}.` }]
}
