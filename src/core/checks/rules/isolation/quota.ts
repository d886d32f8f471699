import { pluralSuffix, t } from '../../../../i18n/index.ts'
import {
  listApiNodePorts,
  countApiNodePorts,
  hasLoadBalancer,
  countNeededNodePorts,
} from '../../../cluster/topology/cloud-use.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { detectLoadBalancerPlatform } from '../access/load-balancer-settings.ts'
import { countFittingTenantPods, readWrittenQuota } from './quota-use.ts'

// These rules check the ResourceQuota that the chart creates in the host cluster. It limits the tenants'
// workloads, but the control plane and its Service count against it too.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

const { resourceQuota: quotaEnabledPath, limitRange: limitRangeEnabledPath } = policyEnabledPaths
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const allocateNodePortsPath = splitDottedPath('controlPlane.service.spec.allocateLoadBalancerNodePorts')
const nodePortsPath = [...quotaPath, 'services.nodeports']
const loadBalancersPath = [...quotaPath, 'services.loadbalancers']
const quotaTemplate = 'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'
const limitTemplate = 'loft-sh/vcluster chart/templates/limitrange.yaml@v0.36.1'

const readQuotaAmount = ({ values }: RuleContext, key: string): number | null =>
  quantityToNumber(getAtPath(values, [...quotaPath, key]) ?? undefined)

/**
 * For each quota key that the user left at its default, counts the tenant pods that fit. Each pod has one
 * container and one Service.
 */
function countPodsPerDefaultKey(
  context: RuleContext,
): readonly { readonly key: string; readonly pods: number }[] {
  const resourceKeys = ['ephemeral-storage', 'cpu', 'memory'].flatMap((resource) => [
    `requests.${resource}`,
    `limits.${resource}`,
  ])
  return ['count/pods', ...resourceKeys, 'count/services'].flatMap((key) => {
    const pods = key in readWrittenQuota(context) ? null : countFittingTenantPods(context, key)
    return pods === null ? [] : { key, pods }
  })
}

const buildServiceOverrides = (spec: JsonObject): JsonObject => ({ controlPlane: { service: { spec } } })

const raisedQuota = {
  'count/pods': 100,
  'requests.ephemeral-storage': '400Gi',
  'limits.cpu': 100,
  'count/services': 100,
}

export const tenantQuotaRules: readonly Rule[] = [
  {
    id: 'quota-autopair',
    severity: 'info',
    title: 'Quota and LimitRange are created together',
    why: 'If one is enabled and the other is "auto", the chart creates both.',
    docs: [quotaTemplate, limitTemplate],
    check({ values }) {
      const quotaSetting = read.switchAsString(values, quotaEnabledPath)
      const limitRangeSetting = read.switchAsString(values, limitRangeEnabledPath)
      const isQuotaExplicit = quotaSetting === 'true' && limitRangeSetting === 'auto'
      const isLimitRangeExplicit = limitRangeSetting === 'true' && quotaSetting === 'auto'
      if (!isQuotaExplicit && !isLimitRangeExplicit) return []
      const autoPath = isQuotaExplicit ? limitRangeEnabledPath : quotaEnabledPath
      const name = isQuotaExplicit ? 'LimitRange' : 'ResourceQuota'
      const message = t`The chart also creates a ${name}, because it is set to auto.`
      return [
        {
          paths: [autoPath, isQuotaExplicit ? quotaEnabledPath : limitRangeEnabledPath],
          message,
          fix: fix.safe(t`Enable the ${name}`, editValue.set(autoPath, true)),
          // Without a LimitRange, the quota would also reject the control plane.
          ...(!isQuotaExplicit && {
            alternatives: [fix.safe(t`Disable the ${name}`, editValue.set(autoPath, false))],
          }),
        },
      ]
    },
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
    check(context) {
      if (!isPolicyRendered(context, quotaEnabledPath)) return []
      // A default matters only if it runs out before the user's own amounts.
      const podsByUserKeys = Math.min(
        ...Object.keys(readWrittenQuota(context)).map(
          (key) => countFittingTenantPods(context, key) ?? Infinity,
        ),
      )
      const tighterDefaults = countPodsPerDefaultKey(context).filter(({ pods }) => pods < podsByUserKeys)
      if (tighterDefaults.length === 0 || tighterDefaults.some(({ pods }) => pods <= 0)) return []
      const fewestPods = Math.min(...tighterDefaults.map(({ pods }) => pods))
      const limitingKeys = tighterDefaults.filter(({ pods }) => pods === fewestPods).map(({ key }) => key)
      return [
        {
          paths: limitingKeys.map((key) => [...quotaPath, key]),
          message: t`About ${fewestPods} pods of tenants fit into the default quota (${limitingKeys.join(', ')}).`,
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.policies({ resourceQuota: { enabled: true } }),
        ruleExample.resourceQuota(raisedQuota),
        ruleExample.resourceQuota({ ...raisedQuota, 'limits.ephemeral-storage': '800Gi' }),
      ],
      good: [
        {},
        ruleExample.resourceQuota({
          ...raisedQuota,
          'limits.cpu': 110,
          'count/services': 110,
          'requests.cpu': 11,
          'limits.ephemeral-storage': '900Gi',
          'limits.memory': '60Gi',
        }),
        ruleExample.resourceQuota({ 'count/pods': 10 }),
        ruleExample.resourceQuota({ pods: 10 }),
        ruleExample.resourceQuota({ 'limits.cpu': 8 }),
      ],
    },
  },
  {
    id: 'quota-lb',
    severity: 'error',
    title: 'The quota forbids the load balancer',
    why: 'The Service of the control plane counts against the quota, so Kubernetes rejects it during the installation.',
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go'],
    check(context) {
      const allowedCount = quantityToNumber(getAtPath(context.values, loadBalancersPath) ?? undefined)
      if (
        !isPolicyRendered(context, quotaEnabledPath) ||
        read.string(context.values, serviceTypePath) !== 'LoadBalancer'
      )
        return []
      if (allowedCount === null || allowedCount >= 1) return []
      const message = t`The control plane needs a load balancer, and the quota allows none.`
      return [
        {
          paths: [loadBalancersPath, serviceTypePath],
          message,
          fix: fix.toConfirm(t`Allow 2 load balancers`, editValue.set(loadBalancersPath, '2')),
        },
      ]
    },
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
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go', quotaTemplate],
    check(context) {
      const { values } = context
      const balancers = readQuotaAmount(context, 'services.loadbalancers')
      const ports = readQuotaAmount(context, 'services.nodeports')
      const setsLoadBalancers = 'services.loadbalancers' in readWrittenQuota(context)
      if (!setsLoadBalancers || !isPolicyRendered(context, quotaEnabledPath)) return []
      if (balancers === null || ports === null) return []
      const portsForTenants = ports - countApiNodePorts(values)
      const balancersForTenants = hasLoadBalancer(values) ? balancers - 1 : balancers
      // `quota-nodeports` reports a quota that is too small for the API itself.
      if (
        portsForTenants < 0 ||
        portsForTenants >= balancersForTenants ||
        read.isTrue(values, splitDottedPath('privateNodes.enabled'))
      )
        return []
      const suggestedPorts = countNeededNodePorts(values, balancers)
      // Both numbers together are usually a copy of the chart defaults.
      const isCopyOfDefaults = balancers === 1 && 'services.nodeports' in readWrittenQuota(context)
      return [
        {
          paths: [loadBalancersPath, nodePortsPath],
          ...((isCopyOfDefaults || portsForTenants > 0) && { severity: 'info' }),
          message: t`Kubernetes rejects a tenant's LoadBalancer Service once the node ports are used up, and services.nodeports leaves ${portsForTenants} for tenants.`,
          fix: fix.toConfirm(
            t`Set services.nodeports to ${suggestedPorts}`,
            editValue.set(nodePortsPath, suggestedPorts),
          ),
        },
      ]
    },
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
    check(context) {
      const overriddenKeys = Object.keys(read.object(context.overrides, quotaPath))
      const allKeys = Object.keys(read.object(context.values, quotaPath))
      const writtenKeys = new Set(Object.keys(readWrittenQuota(context)))
      const defaultKeys = allKeys.filter((key) => !writtenKeys.has(key))
      if (
        !isPolicyRendered(context, quotaEnabledPath) ||
        overriddenKeys.length === 0 ||
        defaultKeys.length === 0
      )
        return []
      const shownKeys =
        defaultKeys.length > 3
          ? t`${defaultKeys.slice(0, 3).join(', ')} and ${defaultKeys.length - 3} more`
          : defaultKeys.join(', ')
      return [{ paths: [quotaPath], message: t`Default limits still apply to ${shownKeys}.` }]
    },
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
    check: ({ values }) =>
      read.switchAsString(values, quotaEnabledPath) === 'true' &&
      read.switchAsString(values, limitRangeEnabledPath) === 'false'
        ? [
            {
              paths: [limitRangeEnabledPath, quotaEnabledPath],
              message: t`All workloads need requests and limits, because no LimitRange sets defaults.`,
              fix: fix.safe(t`Enable the LimitRange`, editValue.set(limitRangeEnabledPath, true)),
            },
          ]
        : [],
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
    title: 'The quota forbids the node ports',
    why: 'A Service of type NodePort takes two (API and kubelet), a LoadBalancer one. The default quota allows none, so Kubernetes rejects the Service.',
    docs: ['kubernetes/kubernetes pkg/quota/v1/evaluator/core/services.go', quotaTemplate],
    check(context) {
      const type = read.string(context.values, serviceTypePath)
      const neededPorts = countApiNodePorts(context.values)
      const allowedCount = quantityToNumber(getAtPath(context.values, nodePortsPath) ?? undefined)
      if (
        !isPolicyRendered(context, quotaEnabledPath) ||
        allowedCount === null ||
        allowedCount >= neededPorts
      )
        return []
      const suggestedPorts = countNeededNodePorts(
        context.values,
        quantityToNumber(readWrittenQuota(context)['services.loadbalancers']) ?? 0,
      )
      const raiseQuotaFix = fix.toConfirm(
        t`Set services.nodeports to ${suggestedPorts}`,
        editValue.set(nodePortsPath, suggestedPorts),
      )
      const noNodePortsFix = fix.toConfirm(
        t`Allocate no node ports (not on EKS or AKS)`,
        editValue.set(allocateNodePortsPath, false),
      )
      // A node port of 0 means that the values set none.
      const worksWithoutNodePorts =
        type === 'LoadBalancer' &&
        listApiNodePorts(context.values).every((port) => port === 0) &&
        !['eks', 'aks'].includes(detectLoadBalancerPlatform(context) ?? '')
      const message = t`A Service of type ${type} needs ${neededPorts} node port${pluralSuffix(neededPorts)}, and the quota allows ${allowedCount}.`
      return [
        {
          paths: [nodePortsPath, serviceTypePath],
          message,
          fix: raiseQuotaFix,
          ...(worksWithoutNodePorts && { alternatives: [noNodePortsFix] }),
        },
      ]
    },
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
