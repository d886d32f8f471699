import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import { emptyHostFacts } from '../../../core/checks/engine/example-config.ts'
import { buildExampleNode } from '../../../core/checks/rules/host-cluster/host-nodes.ts'
import {
  describeFailureEffects,
  judgeWorstCaseSurvival,
  placePods,
  summariseResilience,
  switchToWorstPlacement,
} from '../../../core/cluster/failures/index.ts'
import { parseKubectlOutput } from '../../../core/cluster/host/index.ts'
import { derive } from '../../../core/derive.ts'
import { applyPatch, assessReadiness, type ConfigPatch, defaultConfig } from '../../../core/index.ts'
import { generateStartingPointValues } from '../start/write.ts'
import { describeAvailability } from './node-failures-question.ts'

const chart = await loadChartOfMinor(defaultConfig.chart)
const onGke = applyPatch(defaultConfig, { cluster: { platform: 'gke' } })
const overrides = generateStartingPointValues({ presetId: 'ha', presetOptions: [] }, onGke)

function judge(patch: ConfigPatch) {
  const config = applyPatch(onGke, { overrides, ...patch })
  const view = chart && derive(config, chart)
  const model = view?.installation
  if (!view || !model) throw new Error('Nothing is rendered')
  const drawnPods = placePods(model.nodes, switchToWorstPlacement(model).workloads)
  return {
    picture: judgeWorstCaseSurvival(model).tone,
    headline: judgeWorstCaseSurvival(model).title,
    pending: drawnPods.filter(({ node }) => !node).length,
    whatIf: summariseResilience(model),
    stopped: describeFailureEffects(model, null)
      .filter(({ tone }) => tone === 'error')
      .map(({ subject }) => subject),
    step: describeAvailability({ config, view }),
    status: assessReadiness(view, config).tone,
    statusTitle: assessReadiness(view, config).title,
    promised: describeFailureEffects(model, null).filter(({ tone }) => tone === 'ok'),
    hasRoom: view.hostCheckResults.find(({ id }) => id.startsWith('workers/'))?.isMet,
    reason: view.outage?.detail,
  }
}

const nodesOf = (length: number, cpu: string | null, prefix = 'n') => ({
  host: {
    ...emptyHostFacts,
    nodes: Array.from({ length }, (_, index) => buildExampleNode({ name: `${prefix}${index}`, cpu })),
  },
})
const set = (path: string, value: string | boolean | string[]): ConfigPatch => ({
  edits: [{ op: 'set', path: path.split('.'), value }],
})
const dnsOff = set('controlPlane.coredns.enabled', false)
const green = { picture: 'ok', pending: 0, step: 'Tolerates one failed node', stopped: [] }

test.each<[string, ConfigPatch, object]>([
  [
    '3 small nodes',
    nodesOf(3, '940m'),
    {
      picture: 'warning',
      status: 'warning',
      pending: 3,
      hasRoom: false,
      whatIf: '3 pods do not fit the nodes',
      step: 'Pods without a node',
      reason: expect.stringMatching(/^Each node needs 1 CPU, but has 0.94\./),
    },
  ],
  [
    '2 small nodes, where some pods also lack a node of their own',
    nodesOf(2, '940m'),
    { statusTitle: '4 pods cannot run', headline: '4 pods do not fit the nodes', pending: 4 },
  ],
  ['5 small nodes', nodesOf(5, '940m'), { picture: 'warning', pending: 1 }],
  ['6 small nodes, which system pods may fill', nodesOf(6, '940m'), { ...green, hasRoom: null }],
  ['3 large nodes', nodesOf(3, '1930m'), { ...green, hasRoom: true }],
  ['unknown sizes', nodesOf(3, null), { ...green, hasRoom: null }],
  ['Autopilot', nodesOf(3, '940m', 'gk3-'), { ...green, hasRoom: undefined }],
  ['AKS Automatic', nodesOf(3, '940m', 'aks-hostedpool-'), green],
  [
    'CoreDNS off',
    dnsOff,
    { picture: 'error', whatIf: 'No workload starts', step: 'No workload starts', stopped: ['sync'] },
  ],
  ['CoreDNS off, accepted', { ...dnsOff, mutes: { 'coredns-disabled': 'We run our own' } }, green],
  [
    'an unknown class for CoreDNS',
    set('controlPlane.coredns.priorityClassName', 'dns'),
    { step: 'DNS is down', stopped: ['dns'] },
  ],
  [
    'a value that the control plane rejects',
    set('policies.podSecurityStandard', 'strict'),
    { picture: 'error', step: 'It will not start' },
  ],
  [
    'an error that stops nothing certain',
    { release: { name: 'loft' } },
    {
      step: 'The file has errors',
      whatIf: 'The file has errors',
      statusTitle: '1 error',
      stopped: [],
      promised: [],
    },
  ],
  [
    'an error at CoreDNS',
    set('controlPlane.coredns.deployment.resources.requests.memory', '1Gi'),
    { whatIf: 'DNS is down', statusTitle: '1 error', stopped: ['dns'] },
  ],
  [
    'an error at a component that is off',
    set('controlPlane.distro.k8s.scheduler.extraArgs', ['v=4']),
    { whatIf: 'The file has errors' },
  ],
  [
    'the same error at a component that runs',
    set('controlPlane.distro.k8s.apiServer.extraArgs', ['v=4']),
    { whatIf: 'It will not start', statusTitle: 'It will not start' },
  ],
  [
    'an error that explains a rejection of the Service',
    set('controlPlane.service.spec.type', 'Loadbalancer'),
    { whatIf: 'It will not start' },
  ],
])('all views agree on Highly available with %s', (_, patch, expected) => {
  expect(judge(patch)).toMatchObject(expected)
})

test.each([
  { roles: 'control-plane <none> <none>', suffix: '', platform: 'bare-metal', pending: 2 },
  { roles: 'control-plane <none> <none>', suffix: '+k3s1', platform: 'k3s', pending: 0 },
  { roles: 'control-plane,etcd <none> <none>', suffix: '+rke2r1', platform: 'rke2', pending: 0 },
  { roles: 'control-plane,master infra,worker worker worker', suffix: '', platform: 'openshift', pending: 2 },
])('the roles of nodes on $platform leave $pending pods Pending', ({ roles, suffix, platform, pending }) => {
  const rows = roles.split(' ').map((role, index) => `n${index}\tReady\t${role}\t1d\tv1.34.1${suffix}`)
  const result = parseKubectlOutput(['NAME\tSTATUS\tROLES\tAGE\tVERSION', ...rows].join('\n'))
  const host = result.ok ? result.facts : null
  expect([host?.platform, judge({ host }).pending]).toEqual([platform, pending])
})
