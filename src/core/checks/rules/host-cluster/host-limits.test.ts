import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { derivedFindings } from '../examples.fixture.ts'
import { rules } from '../index.ts'
import type { HostFacts } from '../../../cluster/host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildExampleNode } from './host-nodes.ts'
import { defaultConfig } from '../../../config.ts'
import { emptyHostFacts } from '../../engine/example-config.ts'

function listFaults(overrides: JsonObject, host: Partial<HostFacts>, namespace = 'shop') {
  const release = { name: 'shop', namespace, isUpgrade: false }
  const config = { ...defaultConfig, chart: '0.36', release, overrides, host: { ...emptyHostFacts, ...host } }
  return derivedFindings(config, rules).filter(({ severity }) => severity === 'error')
}

// Written by scripts/generate/record-host-limits.ts, with the API server and controllers of Kubernetes 1.34.
const recorded = readFileSync(new URL('recorded-limits.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

test.each(recorded)(
  'the findings name the workloads that lacked pods in $namespace',
  ({ namespace, incomplete, overrides, host }) => {
    const faults = listFaults(overrides, host, namespace)
    const workloadsBySection: Record<string, string> = {
      statefulSet: 'shop',
      distro: 'shop',
      backingStore: 'shop-etcd',
      coredns: 'coredns',
    }
    const named = [
      ...new Set(faults.flatMap(({ paths }) => paths.map((path) => workloadsBySection[String(path[1])]))),
    ]
    // Which pods a full quota rejects depends on their order.
    const isQuotaFull = faults.some(({ rule }) => rule === 'namespace-quota-exceeded')
    expect(faults.length > 0).toBe(incomplete.length > 0)
    expect(new Set(named)).toEqual(
      new Set(incomplete.filter((name: string) => !isQuotaFull || named.includes(name))),
    )
  },
)

const rangeOf = (name: string, item: object) => ({
  namespace: 'shop',
  name,
  limits: [{ type: 'Container', ...item }],
})
const podQuota = (name: string, pods: string) => ({ namespace: 'shop', name, hard: { pods }, used: {} })

test.each([
  {
    title: 'the rendered policies replace their pasted copies',
    overrides: { policies: { resourceQuota: { enabled: true } } },
    host: {
      limitRanges: [rangeOf('vc-shop', { max: { memory: '1Gi' } })],
      quotas: [podQuota('vc-shop', '0')],
    },
    expected: [],
  },
  {
    title: 'a default of the host satisfies the quota of the chart',
    overrides: { policies: { resourceQuota: { enabled: true }, limitRange: { enabled: false } } },
    host: { limitRanges: [rangeOf('team', { default: { cpu: '2' } })] },
    expected: [],
  },
  {
    title: 'a quota without room for CoreDNS stops only DNS',
    host: { quotas: [podQuota('team', '1')] },
    expected: ['namespace-quota-exceeded dns'],
  },
  {
    title: 'a quota without room for any pod stops the API',
    host: { quotas: [podQuota('team', '0')] },
    expected: ['namespace-quota-exceeded api'],
  },
  {
    title: 'a default request counts on the node',
    overrides: {
      controlPlane: { statefulSet: { sidecarContainers: [{ name: 'proxy', image: 'busybox:1.37' }] } },
    },
    host: {
      limitRanges: [rangeOf('team', { defaultRequest: { cpu: '1' } })],
      nodes: [buildExampleNode({ cpu: '1' })],
    },
    expected: ['no-node-fits api'],
  },
])('$title', ({ overrides = {}, host, expected }) => {
  expect(listFaults(overrides, host).map(({ rule, stops }) => `${rule} ${stops}`)).toEqual(expected)
})
