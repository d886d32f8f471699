import { t } from '../../../../i18n/index.ts'
import {
  isPolicyRendered,
  policyEnabledPaths,
  type ContainerWithResources,
  readResourceAmount,
  listContainersWithResources,
  computeResourceNames,
} from '../../../cluster/topology/resources.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, formatValueForMessage } from '../../engine/wording.ts'

// The chart can create a LimitRange and a ResourceQuota for tenants. Both also apply to the control plane,
// which runs in the same namespace. These rules check that they do not starve or reject its pods.
// `readResourceAmount` returns a quantity both as written (`configured`, undefined if it is not set) and as a
// number (`amount`).

const { limitRange: limitRangeEnabledPath, resourceQuota: quotaEnabledPath } = policyEnabledPaths
const limitDefaultsPath = splitDottedPath('policies.limitRange.default')
const limitTemplate = 'loft-sh/vcluster chart/templates/limitrange.yaml@v0.36.1'

/** These limits leave room for the usual load. */
export const recommendedLimits: Partial<
  Record<ContainerWithResources['componentName'], Readonly<Record<string, string>>>
> = {
  'control plane': { cpu: '2', memory: '2Gi' },
  etcd: { cpu: '1', memory: '2Gi' },
}

/**
 * Checks whether a limit is so low that the control plane restarts. With 500m CPU it has lost its lease, and
 * it uses about 560 MiB when idle.
 */
export const starvesControlPlane = (resource: string, amount: number): boolean =>
  resource === 'cpu' ? amount < 1 : resource === 'memory' && amount < bytesPerGibibyte

/** These rules check the default limits that the LimitRange gives to containers without their own. */
export const limitRangeRules: readonly Rule[] = [
  {
    id: 'limitrange-below-request',
    severity: 'error',
    title: 'Default limit is below the request',
    why: 'The LimitRange sets its default limit on every container without one, including the control plane. Kubernetes rejects limits below the request.',
    docs: [limitTemplate, 'https://kubernetes.io/docs/concepts/policy/limit-range/'],
    check(context) {
      if (!isPolicyRendered(context, limitRangeEnabledPath)) return []
      return listContainersWithResources(context)
        .filter(({ componentName }) => componentName !== 'CoreDNS')
        .flatMap((container) =>
          computeResourceNames.flatMap((resource) => {
            const request = readResourceAmount(context, container, 'requests', resource)
            const limit = readResourceAmount(context, container, 'limits', resource)
            const defaultLimit = getAtPath(context.values, [...limitDefaultsPath, resource])
            const defaultAmount = quantityToNumber(defaultLimit)
            const hasOwnLimit = limit.rawValue !== undefined
            if (hasOwnLimit || request.amount === null || defaultAmount === null) return []
            if (request.amount <= defaultAmount) return []
            const componentName = formatComponentName(container)
            const message = t`The LimitRange limits ${componentName} to ${formatValueForMessage(defaultLimit)} ${resource}, below its request of ${formatValueForMessage(request.rawValue)}.`
            const suggestedFix = fix.safe(
              t`Set the limit to ${formatValueForMessage(request.rawValue)}`,
              editValue.set(limit.path, request.rawValue ?? ''),
            )
            return [{ paths: [limit.path, request.path], message, fix: suggestedFix }]
          }),
        )
    },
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
    docs: [limitTemplate],
    check(context) {
      if (!isPolicyRendered(context, limitRangeEnabledPath)) return []
      return listContainersWithResources(context).flatMap((container) =>
        Object.entries(recommendedLimits[container.componentName] ?? {}).flatMap(
          ([resource, recommendedLimit]): readonly RawFinding[] => {
            const { path, rawValue } = readResourceAmount(context, container, 'limits', resource)
            const defaultLimit = getAtPath(context.values, [...limitDefaultsPath, resource])
            const amount = quantityToNumber(defaultLimit)
            const recommendedAmount = quantityToNumber(recommendedLimit) ?? 0
            if (rawValue !== undefined || amount === null || amount >= recommendedAmount) return []
            const request = readResourceAmount(context, container, 'requests', resource).amount ?? 0
            const isEtcd = container.componentName === 'etcd'
            return [
              {
                paths: [path, limitRangeEnabledPath],
                message: isEtcd
                  ? t`etcd gets the default limit of ${formatValueForMessage(defaultLimit)} ${resource}.`
                  : t`The control plane gets the default limit of ${formatValueForMessage(defaultLimit)} ${resource}.`,
                ...(!isEtcd && starvesControlPlane(resource, amount) && { severity: 'warning' }),
                ...(request <= recommendedAmount && {
                  fix: fix.safe(
                    t`Set the limit to ${recommendedLimit} ${resource}`,
                    editValue.set(path, recommendedLimit),
                  ),
                }),
              },
            ]
          },
        ),
      )
    },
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

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const limitRangePath = splitDottedPath('policies.limitRange')

/**
 * If the quota has one of the keys in the third column, every container must set that request or limit.
 * Source: kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go@v1.34.3.
 */
const quotaRequirements = [
  ['limits', 'cpu', ['limits.cpu']],
  ['limits', 'memory', ['limits.memory']],
  ['requests', 'cpu', ['requests.cpu', 'cpu']],
  ['requests', 'memory', ['requests.memory', 'memory']],
] as const

/** Reports the requests and limits that the quota requires and a container of the chart lacks. */
function reportMissingAmounts(context: RuleContext): readonly RawFinding[] {
  const quota = read.object(context.values, quotaPath)
  return listContainersWithResources(context).flatMap((container) => {
    const missingAmounts = quotaRequirements.flatMap(([kind, resource, keys]) => {
      const isRequired = keys.some((key) => quota[key] !== undefined && quota[key] !== null)
      if (!isRequired) return []
      const quantity = readResourceAmount(context, container, kind, resource)
      // Kubernetes uses the limit as the request if only the limit is set.
      const hasLimit = readResourceAmount(context, container, 'limits', resource).rawValue !== undefined
      const isSet = quantity.rawValue !== undefined || (kind === 'requests' && hasLimit)
      return isSet ? [] : [{ name: `${kind}.${resource}`, path: quantity.path }]
    })
    const [firstMissing] = missingAmounts
    if (!firstMissing) return []
    const names = missingAmounts.map(({ name }) => name).join(', ')
    return [
      {
        paths: [firstMissing.path, limitRangeEnabledPath],
        message: t`No pod is created: ${formatComponentName(container)} has no ${names}, which the quota requires.`,
        fix: fix.toConfirm(t`Enable the LimitRange`, editValue.set(limitRangeEnabledPath, true)),
      },
    ]
  })
}

/** Reports the containers of the chart that are outside the bounds of the LimitRange. */
function reportAmountsOutOfRange(context: RuleContext): readonly RawFinding[] {
  return listContainersWithResources(context).flatMap((container) =>
    computeResourceNames.flatMap((resource) => {
      const readRangeSetting = (key: string) =>
        read.object(context.values, [...limitRangePath, key])[resource]
      const min = readRangeSetting('min') ?? undefined
      const max = readRangeSetting('max') ?? undefined
      const request = readResourceAmount(context, container, 'requests', resource)
      const limit = readResourceAmount(context, container, 'limits', resource)
      const effectiveRequest =
        request.amount ?? limit.amount ?? quantityToNumber(readRangeSetting('defaultRequest'))
      const effectiveLimit = limit.amount ?? quantityToNumber(readRangeSetting('default'))
      const [minAmount, maxAmount] = [quantityToNumber(min), quantityToNumber(max)]
      const componentName = formatComponentName(container)
      if (minAmount !== null && effectiveRequest !== null && effectiveRequest < minAmount)
        return [
          {
            paths: [request.path, [...limitRangePath, 'min', resource]],
            message: t`The LimitRange rejects the pod: ${componentName} requests less ${resource} than ${formatValueForMessage(min)}.`,
            fix: fix.toConfirm(
              t`Request ${formatValueForMessage(min)}`,
              editValue.set(request.path, min ?? ''),
            ),
          },
        ]
      if (maxAmount !== null && effectiveLimit !== null && effectiveLimit > maxAmount)
        return [
          {
            paths: [limit.path, [...limitRangePath, 'max', resource]],
            message: t`The LimitRange rejects the pod: ${componentName} has a higher ${resource} limit than ${formatValueForMessage(max)}.`,
          },
        ]
      return []
    }),
  )
}

export const controlPlaneQuotaRules: readonly Rule[] = [
  {
    id: 'quota-own-pods',
    severity: 'error',
    hidesAllFindingsOf: ['quota-needs-requests'],
    title: 'The quota rejects the control plane',
    why: 'A quota for CPU or memory requires every pod to set its own, including the control plane and CoreDNS. A LimitRange sets defaults for them.',
    docs: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/', 'loft-sh/vcluster issue 1746'],
    check: (context) =>
      isPolicyRendered(context, quotaEnabledPath) && !isPolicyRendered(context, limitRangeEnabledPath)
        ? reportMissingAmounts(context)
        : [],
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
    title: 'The LimitRange rejects the control plane',
    why: 'Its bounds apply to every container in the namespace, including the control plane, init containers, etcd and CoreDNS.',
    docs: ['https://kubernetes.io/docs/concepts/policy/limit-range/', 'loft-sh/vcluster issue 1678'],
    check: (context) =>
      isPolicyRendered(context, limitRangeEnabledPath) ? reportAmountsOutOfRange(context) : [],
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
