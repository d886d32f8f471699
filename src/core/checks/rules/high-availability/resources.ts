import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import {
  listContainersWithResources,
  readResourceAmount,
  computeResourceNames,
} from '../../../cluster/topology/resources.ts'
import { controlPlaneMemory } from '../../../chart/facts/control-plane-memory.ts'
import { bytesPerGibibyte, bytesPerMebibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { starvesControlPlane, recommendedLimits } from '../isolation/limits.ts'
import type { RuleExample, Rule, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { formatComponentName, joinNamesWithAnd, formatValueForMessage } from '../../engine/wording.ts'

// These rules check whether the CPU and memory requests and limits of the control plane and etcd have
// sensible sizes. `readResourceAmount` returns a quantity both as written (`configured`, undefined if it is
// not set) and as a number (`amount`). The first of `listContainersWithResources` is the control plane.

const guaranteedResources: JsonObject = {
  requests: { cpu: '2', memory: '4Gi' },
  limits: { cpu: '2', memory: '4Gi' },
}
const qosExample = (resources: JsonObject, initResources: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ statefulSet: { resources }, distro: { k8s: { resources: initResources } } })

export const burstablePodRule: Rule = {
  id: 'resources-qos-note',
  severity: 'info',
  title: 'The pod is Burstable, not Guaranteed',
  why: 'Init containers count too, and the one that unpacks Kubernetes requests less than its limit.',
  docs: [
    'https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/',
    'loft-sh/vcluster chart/templates/_init-containers.tpl@v0.36.1',
  ],
  check(context) {
    const hasEqualRequestsAndLimits = (name: string): boolean =>
      listContainersWithResources(context)
        .filter((container) => container.componentName === name)
        .every((container) =>
          ['cpu', 'memory'].every((resource) => {
            const request = readResourceAmount(context, container, 'requests', resource).amount
            return (
              request !== null &&
              request === readResourceAmount(context, container, 'limits', resource).amount
            )
          }),
        )
    if (!hasEqualRequestsAndLimits('control plane') || hasEqualRequestsAndLimits('init container')) return []
    const initResourcesPath = [...paths.k8sDistro, 'resources']
    if (Object.keys(read.object(context.values, initResourcesPath)).length === 0) return []
    return [
      {
        paths: [[...paths.controlPlaneStatefulSet, 'resources'], initResourcesPath],
        message: t`Requests and limits of its init container differ, so the pod is Burstable.`,
      },
    ]
  },
  examples: {
    bad: [qosExample(guaranteedResources)],
    good: [
      {},
      qosExample(guaranteedResources, {
        requests: { cpu: '100m', memory: '256Mi' },
        limits: { cpu: '100m', memory: '256Mi' },
      }),
    ],
  },
}

const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'
const sizingGuide = 'loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'
const resourcesPath = [...paths.controlPlaneStatefulSet, 'resources']
const memoryLimitPath = [...resourcesPath, 'limits', 'memory']
const envPath = [...paths.controlPlaneStatefulSet, 'env']
const forProduction = { cluster: { intent: 'production' } } as const

const controlPlaneExample = (resources: JsonObject, otherSettings: JsonObject = {}): RuleExample =>
  ruleExample.statefulSet({ resources, ...otherSettings })
const etcdExample = (resources: JsonObject): RuleExample => ruleExample.etcdStatefulSet({ resources })

export const resourceRules: readonly Rule[] = [
  {
    id: 'resources-below-default',
    severity: 'info',
    title: 'Request is below the chart default',
    why: 'The node reserves only the request. If it runs short, pods that use more than they request are evicted first.',
    docs: [chartValuesSource],
    check(context) {
      const [container] = listContainersWithResources(context)
      if (!container) return []
      return ['memory', 'ephemeral-storage'].flatMap((resource) => {
        const { path, rawValue, amount } = readResourceAmount(context, container, 'requests', resource)
        const defaultRequest = getAtPath(context.catalog.defaults, path)
        if (amount === null || amount >= (quantityToNumber(defaultRequest) ?? 0)) return []
        const message = t`The control plane requests ${formatValueForMessage(rawValue)} of ${resource} instead of ${formatValueForMessage(defaultRequest)}.`
        return [{ paths: [path], message, fix: fix.toConfirm(t`Use the default`, editValue.unset(path)) }]
      })
    },
    examples: {
      bad: [controlPlaneExample({ requests: { memory: '128Mi' } })],
      good: [{}, controlPlaneExample({ requests: { memory: '1Gi' } })],
    },
  },
  {
    id: 'resources-limit-low',
    severity: 'warning',
    hidesSameSettingFindingsOf: ['resources-profile'],
    title: 'Limit is too low for the control plane',
    why: 'The API server, controllers and syncer share one container. With less than 1 CPU or 1Gi of memory, it usually restarts under load.',
    docs: [sizingGuide],
    check(context) {
      const [container] = listContainersWithResources(context)
      if (!container) return []
      return Object.entries(recommendedLimits[container.componentName] ?? {}).flatMap(
        ([resource, recommendedLimit]) => {
          const { path, rawValue, amount } = readResourceAmount(context, container, 'limits', resource)
          // Kubernetes treats 0 as no limit.
          if (amount === null || amount <= 0 || !starvesControlPlane(resource, amount)) return []
          const message =
            resource === 'cpu'
              ? t`A CPU limit of ${formatValueForMessage(rawValue)} throttles the API server, so the control plane starts slowly and may restart under load.`
              : t`With a memory limit of ${formatValueForMessage(rawValue)}, the control plane may be killed: it uses about 560 MiB when idle.`
          const suggestedFix = fix.toConfirm(
            t`Raise the limit to ${recommendedLimit}`,
            editValue.set(path, recommendedLimit),
          )
          // Users have reported restarts only with half a CPU or less.
          const isMild = resource === 'cpu' && amount > 0.5
          return [{ paths: [path], message, fix: suggestedFix, ...(isMild && { severity: 'info' as const }) }]
        },
      )
    },
    examples: {
      bad: [
        controlPlaneExample({ limits: { cpu: '500m' } }),
        controlPlaneExample({ limits: { memory: '512Mi' } }),
        ...['501m', '999m'].map((cpu) => controlPlaneExample({ limits: { cpu } })),
        controlPlaneExample({ limits: { memory: '1023Mi' } }),
      ],
      good: [
        {},
        controlPlaneExample({ limits: { cpu: '1', memory: '1Gi' } }),
        controlPlaneExample({ limits: { cpu: 0 } }),
      ],
    },
  },
  {
    id: 'resources-gomemlimit',
    severity: 'info',
    title: 'The control plane may hit its memory limit',
    why: 'In large containers, Go frees memory late. Setting GOMEMLIMIT to about three quarters of the limit prevents this.',
    docs: [sizingGuide],
    check(context) {
      const limit = quantityToNumber(getAtPath(context.values, memoryLimitPath) ?? undefined)
      if (limit === null || limit < 8 * bytesPerGibibyte) return []
      if (
        read
          .list(context.values, envPath)
          .some((variable) => read.string(variable, ['name']) === 'GOMEMLIMIT')
      )
        return []
      const value = `${Math.floor((0.75 * limit) / bytesPerMebibyte)}MiB`
      const message = t`The memory limit is ${formatValueForMessage(getAtPath(context.values, memoryLimitPath))}, but GOMEMLIMIT is not set.`
      const fixEdit = editList.append(context, envPath, { name: 'GOMEMLIMIT', value })
      return [
        { paths: [memoryLimitPath, envPath], message, fix: fix.safe(t`Set GOMEMLIMIT to ${value}`, fixEdit) },
      ]
    },
    examples: {
      bad: [controlPlaneExample({ limits: { memory: '8Gi' } })],
      good: [
        {},
        controlPlaneExample({ limits: { memory: '8Gi' } }, { env: [{ name: 'GOMEMLIMIT', value: '6GiB' }] }),
      ],
    },
  },
  {
    id: 'resources-memory-request',
    severity: 'info',
    title: 'The default memory request is too low',
    why: 'An idle control plane uses about 560 MiB, a busy one more, but the node reserves only the request. If the node runs short, the pod is among the first to be evicted.',
    docs: [
      chartValuesSource,
      'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/',
    ],
    check(context) {
      const [container] = listContainersWithResources(context)
      const isSmallDevCluster =
        context.cluster.intent === 'development' && context.topology.controlPlaneReplicas < 2
      if (!container || isSmallDevCluster) return []
      const request = readResourceAmount(context, container, 'requests', 'memory')
      const defaultRequest = quantityToNumber(getAtPath(context.catalog.defaults, request.path))
      if (request.amount === null || request.amount !== defaultRequest) return []
      const limit = readResourceAmount(context, container, 'limits', 'memory').amount
      const fitsBelowLimit = limit === null || limit >= (quantityToNumber(controlPlaneMemory) ?? 0)
      return [
        {
          paths: [request.path],
          message: t`The control plane uses more memory than the ${formatValueForMessage(request.rawValue)} that it requests.`,
          ...(fitsBelowLimit && {
            fix: fix.safe(t`Request ${controlPlaneMemory}`, editValue.set(request.path, controlPlaneMemory)),
          }),
        },
      ]
    },
    examples: {
      bad: [
        forProduction,
        ruleExample.statefulSet({ highAvailability: { replicas: 3 } }),
        controlPlaneExample({}, { highAvailability: { replicas: 2 } }),
        ...['1023Mi', '1Gi'].map((memory) => ({
          ...controlPlaneExample({ limits: { memory } }),
          ...forProduction,
        })),
      ],
      good: [{}, { ...controlPlaneExample({ requests: { memory: '1Gi' } }), ...forProduction }],
    },
  },
  {
    id: 'resources-missing',
    severity: 'info',
    title: 'No resource requests',
    why: 'The node reserves nothing for this pod. If the node runs short, the pod is slow and among the first to be evicted.',
    docs: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
    check: (context) =>
      listContainersWithResources(context)
        .filter(({ componentName }) => componentName === 'control plane' || componentName === 'etcd')
        .flatMap((container) =>
          ['cpu', 'memory'].flatMap((resource): readonly RawFinding[] => {
            const { path, rawValue: text } = readResourceAmount(context, container, 'requests', resource)
            if (text !== undefined) return []
            const message =
              container.componentName === 'etcd'
                ? t`etcd has no ${resource} request.`
                : t`The control plane has no ${resource} request.`
            return [
              {
                paths: [path],
                message,
                fix: fix.safe(
                  t`Use the default ${resource} request`,
                  ...buildRestoreDefaultEdits(context, path),
                ),
              },
            ]
          }),
        ),
    examples: {
      bad: [controlPlaneExample({ requests: { memory: null } }), etcdExample({ requests: { cpu: null } })],
      good: [{}, etcdExample({})],
    },
  },
  {
    id: 'resources-no-memory-limit',
    severity: 'info',
    title: 'No memory limit',
    why: 'A memory leak could use up the memory of the node and take down other pods.',
    docs: [chartValuesSource, sizingGuide],
    check(context) {
      if (context.cluster.intent === 'development') return []
      return listContainersWithResources(context)
        .filter(({ componentName }) => componentName === 'control plane' || componentName === 'etcd')
        .flatMap((container) => {
          const { path, rawValue: text } = readResourceAmount(context, container, 'limits', 'memory')
          if (text !== undefined) return []
          const isEtcd = container.componentName === 'etcd'
          const suggestedLimit = isEtcd ? '2Gi' : '4Gi'
          const request = readResourceAmount(context, container, 'requests', 'memory').amount ?? 0
          const fixPart =
            request > (quantityToNumber(suggestedLimit) ?? 0)
              ? {}
              : {
                  fix: fix.toConfirm(
                    t`Set the limit to ${suggestedLimit}`,
                    editValue.set(path, suggestedLimit),
                  ),
                }
          return [
            {
              paths: [path],
              message: isEtcd
                ? t`etcd may use all the memory of its node.`
                : t`The control plane may use all the memory of its node.`,
              ...fixPart,
            },
          ]
        })
    },
    examples: {
      bad: [
        { ...etcdExample({}), ...forProduction },
        { ...controlPlaneExample({ limits: { memory: null } }), ...forProduction },
        ...['2Gi', '2049Mi'].map((memory) => ({
          ...etcdExample({ requests: { memory } }),
          ...forProduction,
        })),
      ],
      good: [etcdExample({}), { ...etcdExample({ limits: { memory: '2Gi' } }), ...forProduction }],
    },
  },
  {
    id: 'resources-profile',
    severity: 'info',
    title: 'Below the recommended size for production',
    why: 'The vendor recommends for each replica: 1 CPU and 2Gi for sandboxes, 2 CPU and 4Gi for small teams, 4 CPU and 8Gi for production, more with many operators.',
    docs: [sizingGuide],
    check(context) {
      const [container] = listContainersWithResources(context)
      if (context.cluster.intent === 'development' || !container) return []
      const cpu = readResourceAmount(context, container, 'limits', 'cpu')
      const memory = readResourceAmount(context, container, 'limits', 'memory')
      const lowLimits = [
        ...(cpu.amount !== null && cpu.amount < 4 ? [cpu] : []),
        ...(memory.amount !== null && memory.amount < 8 * bytesPerGibibyte ? [memory] : []),
      ]
      if (lowLimits.length === 0) return []
      const amounts = joinNamesWithAnd(
        lowLimits.map(({ rawValue: text, path }) => `${formatValueForMessage(text)} ${path.at(-1) ?? ''}`),
      )
      return [
        {
          paths: lowLimits.map(({ path }) => path),
          message: t`A limit of ${amounts} is below the recommendation for production: 4 CPU and 8Gi.`,
        },
      ]
    },
    examples: {
      bad: [forProduction, { ...controlPlaneExample({ limits: { cpu: '2' } }), ...forProduction }],
      good: [{}, { ...controlPlaneExample({ limits: { cpu: '4', memory: '8Gi' } }), ...forProduction }],
    },
  },
  {
    id: 'resources-request-over-limit',
    severity: 'error',
    title: 'Resource request is above its limit',
    why: 'Kubernetes rejects this. Helm merges your values with the defaults, so a limit alone can already be below the default request.',
    docs: [chartValuesSource],
    check: (context) =>
      listContainersWithResources(context).flatMap((container) =>
        computeResourceNames.flatMap((resource) => {
          const request = readResourceAmount(context, container, 'requests', resource)
          const limit = readResourceAmount(context, container, 'limits', resource)
          if (request.amount === null || limit.amount === null || request.amount <= limit.amount) return []
          const message = t`The ${resource} request of ${formatComponentName(container)} (${formatValueForMessage(request.rawValue)}) is above its limit (${formatValueForMessage(limit.rawValue)}).`
          const value = request.rawValue ?? ''
          const isTooLow =
            container.componentName === 'control plane' && starvesControlPlane(resource, request.amount)
          const recommendedLimit = isTooLow
            ? recommendedLimits[container.componentName]?.[resource]
            : undefined
          const suggestedFix =
            recommendedLimit === undefined
              ? fix.safe(
                  t`Raise the limit to ${formatValueForMessage(value)}`,
                  editValue.set(request.path, value),
                  editValue.set(limit.path, value),
                )
              : fix.toConfirm(
                  t`Raise the limit to ${recommendedLimit}`,
                  editValue.set(limit.path, recommendedLimit),
                )
          return [{ paths: [limit.path, request.path], message, fix: suggestedFix }]
        }),
      ),
    examples: {
      bad: [
        controlPlaneExample({ limits: { cpu: '100m' } }),
        controlPlaneExample({ requests: { memory: '8Gi' } }),
        etcdExample({ requests: { memory: '1Gi' }, limits: { memory: '512Mi' } }),
      ],
      good: [{}, controlPlaneExample({ limits: { cpu: '200m' } })],
    },
  },
]

/**
 * Returns the edits that restore a chart default. If the whole parent map is null, the default must be
 * written out.
 */
function buildRestoreDefaultEdits({ overrides, catalog }: RuleContext, path: Path) {
  if (getAtPath(overrides, path) === null) return [editValue.unset(path)]
  return [editValue.set(path, getAtPath(catalog.defaults, path) ?? '')]
}
