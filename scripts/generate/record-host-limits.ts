import { writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import * as fc from 'fast-check'
import { loadChartOfMinor } from '../../src/core/chart/load-version.ts'
import { hostFactCommands, parseKubectlOutput } from '../../src/core/cluster/host/index.ts'
import { defaultConfig } from '../../src/core/config.ts'
import { derive } from '../../src/core/derive.ts'
import type { JsonObject } from '../../src/core/text/json.ts'
import { read } from '../../src/core/text/values/tree.ts'
import { readLab } from '../test/drills/kubeconfig.ts'
import { listInLab } from '../test/drills/lab-state.ts'
import { createLabHome, kubectlInLab, runInLab } from '../test/drills/programs.ts'

/**
 * `npx tsx scripts/generate/record-host-limits.ts --kubeconfig FILE [--seed N]`: gives 40 namespaces of a lab
 * random limits, installs the manifests there, and records which workloads get all their pods.
 */

const { values: options } = parseArgs({
  options: { kubeconfig: { type: 'string' }, seed: { type: 'string', default: '1' } },
})
const opened = readLab(options.kubeconfig)
if (!opened.ok) throw new Error(opened.reason)
const { lab } = opened
createLabHome(lab)
const chart = await loadChartOfMinor('0.36')
if (!chart) throw new Error('The chart is missing')

async function readHost() {
  const result = parseKubectlOutput((await runInLab(lab, hostFactCommands.describeHost.text)).stdout)
  if (!result.ok) throw new Error(result.message)
  return result.facts
}
const toList = (items: readonly unknown[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
const defaultClass = (await readHost()).storageClasses?.find(({ isDefault }) => isDefault)?.name

/** Most limits are missing, so that one rejection does not hide all others. */
const sometimes = (...amounts: string[]) =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(undefined) }, fc.constantFrom(...amounts))
const limits = fc.tuple(
  fc.record({
    type: fc.constant('Container'),
    min: fc.record({ cpu: sometimes('10m', '20m', '30m'), memory: sometimes('32Mi', '64Mi', '65Mi') }),
    max: fc.record({ cpu: sometimes('1', '4'), memory: sometimes('4095Mi', '4Gi', '8Gi') }),
    default: fc.record({
      cpu: fc.constantFrom(undefined, '150m', '200m', '500m', '1', '1'),
      memory: sometimes('128Mi', '1Gi'),
    }),
    maxLimitRequestRatio: fc.record({ memory: sometimes('15.9', '16', '60') }),
  }),
  fc.record({
    type: fc.constant('Pod'),
    min: fc.record({ memory: sometimes('64Mi', '100Mi') }),
    max: fc.record({ cpu: sometimes('1', '8'), memory: sometimes('4Gi', '16Gi') }),
    maxLimitRequestRatio: fc.record({ cpu: sometimes('10', '50', '200') }),
  }),
  fc.record({
    type: fc.constant('PersistentVolumeClaim'),
    min: fc.record({ storage: fc.constantFrom('1Gi', '1Gi', '1Gi', '1Gi', '4Gi') }),
    max: fc.record({ storage: sometimes('5G', '5Gi', '20Gi') }),
  }),
)
const hard = fc.record({
  pods: sometimes('2', '5', '6'),
  'limits.cpu': sometimes('2', '40'),
  'limits.memory': sometimes('5Gi', '60Gi'),
  memory: sometimes('320Mi', '20Gi'),
  'requests.storage': sometimes('5Gi', '15Gi'),
  [`${defaultClass}.storageclass.storage.k8s.io/persistentvolumeclaims`]: sometimes('0', '1', '3'),
})
const overrides = fc.constantFrom<JsonObject>(
  {},
  { controlPlane: { statefulSet: { resources: { limits: { cpu: '1', memory: '2Gi' } } } } },
  { controlPlane: { statefulSet: { sidecarContainers: [{ name: 'proxy', image: 'busybox:1.37' }] } } },
  {
    controlPlane: {
      statefulSet: { highAvailability: { replicas: 2 } },
      backingStore: {
        etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } },
      },
    },
  },
)
const samples = await fc.sample(fc.noBias(fc.record({ limits, hard, overrides })), {
  seed: Number(options.seed),
  numRuns: 40,
})
const cases = samples.map((sample, index) => ({ ...sample, namespace: `limits-${options.seed}-${index}` }))

const policies = cases.flatMap(({ namespace, ...sample }) => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  {
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'caps', namespace },
    spec: { limits: sample.limits },
  },
  {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'budget', namespace },
    spec: { hard: sample.hard },
  },
])
await kubectlInLab(lab, 'create -f -', toList(policies))
await sleep(10_000)
const host = await readHost()

for (const { namespace, ...sample } of cases) {
  const release = { name: 'shop', namespace, isUpgrade: false }
  const view = derive({ ...defaultConfig, chart: '0.36', release, overrides: sample.overrides }, chart)
  // No control plane runs in the lab, so a Deployment stands in for the pod that it syncs.
  const resources = read.object(view.effectiveValues, ['controlPlane', 'coredns', 'deployment', 'resources'])
  const labels = { app: 'coredns' }
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'coredns', image: 'coredns', resources }] },
  }
  const coredns = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'coredns', namespace },
    spec: { selector: { matchLabels: labels }, template },
  }
  const objects = view.manifests
    .map(({ object }) => object)
    .filter((object) => read.string(object, ['metadata', 'namespace']) === namespace)
  await kubectlInLab(lab, 'create -f -', toList([...objects, coredns]))
}
await sleep(45_000)

const workloads = await listInLab<{ spec: { replicas: number }; status: { replicas?: number } }>(
  lab,
  'statefulsets,deployments -A',
)
const lines = cases.map(({ namespace, ...sample }) => {
  const isHere = (object: { namespace?: string }) => object.namespace === namespace
  const incomplete = workloads
    .filter(({ metadata, spec, status }) => isHere(metadata) && spec.replicas !== status.replicas)
    .map(({ metadata }) => metadata.name)
  const facts = {
    limitRanges: host.limitRanges?.filter(isHere),
    quotas: host.quotas?.filter(isHere),
    storageClasses: host.storageClasses?.filter(({ isDefault }) => isDefault),
  }
  return JSON.stringify({ namespace, incomplete, overrides: sample.overrides, host: facts })
})
writeFileSync('src/core/checks/rules/host-cluster/recorded-limits.jsonl', `${lines.join('\n')}\n`)
await kubectlInLab(lab, `delete namespace --wait=false ${cases.map(({ namespace }) => namespace).join(' ')}`)
