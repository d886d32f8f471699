import type { JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import {
  checkDefaultMemoryRequest,
  checkGoMemoryLimit,
  checkLowControlPlaneLimits,
  checkMissingMemoryLimits,
  checkMissingRequests,
  checkProductionLimits,
  checkRequestsAboveLimits,
  checkRequestsBelowDefault,
} from './resource-sizes.ts'

// These rules report CPU and memory requests and limits of the control plane and etcd that are missing or
// have an unsuitable size. This file has their texts and examples, and `resource-sizes.ts` has their checks.

const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'
const sizingGuide = 'loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'
const forProduction = { cluster: { intent: 'production' } } as const

export const resourceRules: readonly Rule[] = [
  {
    id: 'resources-below-default',
    severity: 'info',
    title: 'Request is below the chart default',
    why: 'The node reserves only the request. If it runs short, pods that use more than they request are evicted first.',
    docs: [chartValuesSource],
    check: checkRequestsBelowDefault,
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
    check: checkLowControlPlaneLimits,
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
    why: 'In large containers, Go frees memory late. GOMEMLIMIT makes a process free it sooner. But the syncer, the API server and the controller manager each get the whole amount, so together they can still exceed the limit.',
    docs: [sizingGuide, 'loft-sh/vcluster pkg/util/command/command.go@v0.36.1'],
    check: checkGoMemoryLimit,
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
    check: checkDefaultMemoryRequest,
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
    check: checkMissingRequests,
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
    check: checkMissingMemoryLimits,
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
    traits: { isOnlyFact: true },
    severity: 'info',
    title: 'Below the recommended size for production',
    why: 'The vendor recommends for each replica: 1 CPU and 2Gi for sandboxes, 2 CPU and 4Gi for small teams, 4 CPU and 8Gi for production, more with many operators.',
    docs: [sizingGuide],
    check: checkProductionLimits,
    examples: {
      bad: [forProduction, { ...controlPlaneExample({ limits: { cpu: '2' } }), ...forProduction }],
      good: [{}, { ...controlPlaneExample({ limits: { cpu: '4', memory: '8Gi' } }), ...forProduction }],
    },
  },
  {
    id: 'resources-request-over-limit',
    severity: 'error',
    stops: 'its-pod',
    title: 'Resource request is above its limit',
    why: 'Kubernetes rejects this. Helm merges your values with the defaults, so a limit alone can already be below the default request.',
    docs: [chartValuesSource],
    check: checkRequestsAboveLimits,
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

function controlPlaneExample(resources: JsonObject, otherSettings: JsonObject = {}): RuleExample {
  return ruleExample.statefulSet({ resources, ...otherSettings })
}

function etcdExample(resources: JsonObject): RuleExample {
  return ruleExample.etcdStatefulSet({ resources })
}
