import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Config, applyPatch, assessReadiness, defaultConfig } from '../../../core/index.ts'
import { buildAddHostFactsPatch } from '../../actions/host-facts-patches.ts'
import { deriveManifests, derive } from '../../../core/derive.ts'
import {
  describeHostAssumptions,
  judgeWorstCaseSurvival,
  summariseResilience,
} from '../../../core/cluster/failures/index.ts'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import { parseKubectlOutput } from '../../../core/cluster/host/index.ts'
import { performAction } from '../../actions/perform.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'
import { zoneSwitch } from './zones.ts'

const chart = await loadChartOfMinor(defaultConfig.chart)
if (!chart) throw new Error('The chart is missing')
const environment = {
  getCatalog: () => chart.catalog,
  renderManifests: (config: Config) => deriveManifests(config, chart),
}

function chooseAnswers(failures: string, survivesZone: boolean): Config {
  const started = performAction(
    defaultConfig,
    { type: 'answer', question: 'preset', answer: 'ha' },
    environment,
  )
  const config = performAction(
    started,
    { type: 'answer', question: 'failures', answer: failures },
    environment,
  )
  const zoneAnswer = { type: 'answer', question: zoneSwitch, answer: 'on' } as const
  return survivesZone ? performAction(config, zoneAnswer, environment) : config
}
const zonalConfig = chooseAnswers('one', true)
const configs = [
  zonalConfig,
  chooseAnswers('none', false),
  chooseAnswers('one', false),
  chooseAnswers('two', false),
  chooseAnswers('two', true),
]

const worker = { role: '<none>', zone: 'a', taint: '', label: 'team', isReady: true }
type TestNode = typeof worker

function printJson(nodes: readonly TestNode[], version = 'v1.34.1'): string {
  const items = nodes.map(({ zone, taint, label, isReady }, index) => ({
    kind: 'Node',
    metadata: { name: `n${index}`, labels: { 'topology.kubernetes.io/zone': zone, [label]: 'a' } },
    spec: { taints: taint ? [{ key: taint, effect: 'NoSchedule' }] : [] },
    status: {
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      allocatable: { cpu: '4', memory: '16Gi' },
      nodeInfo: { kubeletVersion: version },
    },
  }))
  return JSON.stringify({ items, kind: 'List' })
}

function printTable(nodes: readonly TestNode[], version = 'v1.34.1', isWide = false): string {
  const rows = nodes.map(({ role, isReady }, index) => [
    `n${index}`,
    isReady ? 'Ready' : 'NotReady',
    role,
    '1d',
    version,
    '10.0.0.1',
    'Ubuntu 24.04',
  ])
  return [['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION', 'INTERNAL-IP', 'OS-IMAGE'], ...rows]
    .map((cells) => cells.slice(0, isWide ? 7 : 5).join('\t'))
    .join('\n')
}

function judge(base: Config, output: string) {
  const result = parseKubectlOutput(output)
  if (!result.ok || !result.facts.nodes || !chart) throw new Error('No nodes were read')
  const config = applyPatch(base, buildAddHostFactsPatch(base, result.facts, 0))
  const view = derive(config, chart, { isInWebPage: true })
  if (!view.installation) throw new Error('Nothing is rendered')
  const picture = judgeWorstCaseSurvival(view.installation).tone
  return {
    picture,
    isRed:
      [picture, assessReadiness(view, config).tone].includes('error') ||
      summariseResilience(view.installation).includes('will not start'),
    needsCause: picture === 'error' || picture === 'warning' || view.nodeShortage !== null,
    hasCause: view.findings.some(({ severity }) => severity !== 'info'),
    assumptions: describeHostAssumptions(view.installation),
  }
}

test('a table of nodes is never red if the full output is not, and red or amber has a finding', async () => {
  const node = fc.record({
    role: fc.constantFrom('<none>', '<none>', 'control-plane', 'control-plane', 'infra,worker'),
    zone: fc.constantFrom('a', 'b', 'c', 'd'),
    taint: fc.constantFrom('', '', '', '', 'node-role.kubernetes.io/control-plane'),
    label: fc.constant('team'),
    isReady: fc.constantFrom(true, true, true, true, true, false),
  })
  const host = fc.record({
    nodes: fc.array(node, { minLength: 1, maxLength: 7 }),
    version: fc.constantFrom('v1.34.1', 'v1.34.1+k3s1', 'v1.34.1-gke.100'),
    isWide: fc.boolean(),
  })
  await fc.assert(
    fc.property(fc.nat(configs.length - 1), host, (index, { nodes, version, isWide }) => {
      const config = configs[index] ?? zonalConfig
      const full = judge(config, printJson(nodes, version))
      const table = judge(config, printTable(nodes, version, isWide))
      expect({ full: full.isRed, table: table.isRed }).not.toEqual({ full: false, table: true })
      expect([full, table].filter(({ needsCause, hasCause }) => needsCause && !hasCause)).toEqual([])
    }),
    { numRuns: runsOf(500) },
  )
})

const threeOf = (fields: Partial<TestNode>) => Array.from({ length: 3 }, () => ({ ...worker, ...fields }))
const addsNodes = {
  picture: 'ok',
  isRed: false,
  assumptions: 'Assumes that nodes are added. Not checked: zones',
}

test.each([
  {
    host: 'unknown zones',
    output: printTable(threeOf({})),
    expected: { picture: 'ok', assumptions: 'Not checked: zones, node sizes' },
  },
  { host: 'one known zone', output: printJson(threeOf({})), expected: { picture: 'error' } },
  {
    host: 'guessed taints',
    output: printTable([...threeOf({ role: 'control-plane' }), worker]),
    expected: { picture: 'warning', isRed: false },
  },
  {
    host: 'a taint of Karpenter',
    output: printJson(threeOf({ taint: 'karpenter.sh/controller' })),
    expected: addsNodes,
  },
  {
    host: 'a label of Karpenter',
    output: printJson(threeOf({ label: 'karpenter.sh/nodepool' })),
    expected: addsNodes,
  },
  {
    host: 'another taint',
    output: printJson(threeOf({ taint: 'CriticalAddonsOnly' })),
    expected: { picture: 'error' },
  },
])(
  'surviving a zone on nodes with $host gives a picture that is $expected.picture',
  ({ output, expected }) => {
    expect(judge(zonalConfig, output)).toMatchObject(expected)
  },
)
