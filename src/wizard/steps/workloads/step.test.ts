import { describe, expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import { derive } from '../../../core/derive.ts'
import {
  defaultConfig,
  isMinorAtLeast,
  type JsonObject,
  chartMinorsNewestFirst,
} from '../../../core/index.ts'
import { buildQuestionFromEntry } from '../../actions/question-input.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { changeAnswer as give } from '../../actions/change-answer.ts'
import { environment } from '../../actions/wander.fixture.ts'
import type { QuestionEntry, FormState } from '../../form/step.ts'
import {
  metricsSwitch,
  syncRealNodesSwitch,
  storageClassSwitch,
  visibleNodesQuestion,
  tenantPersistentVolumesSwitch,
} from './features.ts'
import { workloadsStep, summariseWorkloads } from './step.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

const switches = workloadsStep.groups
  .flatMap(({ rows = [], collapsibleSections = [] }) => [...rows, ...collapsibleSections])
  .flatMap(({ entries }) => entries)
  .filter((entry): entry is QuestionEntry => 'questionId' in entry)

async function open(chart: string, overrides: JsonObject = {}) {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`No chart ${chart}`)
  const inputOf = (config: FormState['config']) => ({
    config,
    view: derive(config, version),
    catalog: version.catalog,
  })
  return {
    start: inputOf({ ...defaultConfig, chart, overrides }),
    choose: (input: FormState, entry: QuestionEntry, answer: string) =>
      inputOf({ ...give(input.config, buildQuestionFromEntry(entry), answer, environment), aside: [] }),
  }
}

const isOffered = (entry: QuestionEntry, input: FormState): boolean =>
  entry.when?.(input.config, input.view) !== false && entry.answers(input).length > 0

/** A licence is not something that a switch can write. */
const faultsOf = ({ view }: { view: ReturnType<typeof derive> }): readonly string[] =>
  view.findings
    .filter(({ severity, rule }) => severity !== 'info' && !/^pro-|licen[cs]e/.test(rule))
    .map(({ rule }) => rule)

const firstCharts = {
  ingresses: '0.20',
  'storage-classes': '0.20',
  'real-nodes': '0.20',
  metrics: '0.20',
  'cloud-identity': '0.20',
  'own-volumes': '0.20',
  'external-secrets': '0.21',
  kubevirt: '0.21',
  'volume-snapshots': '0.21',
  'cert-manager': '0.22',
  sleep: '0.22',
  istio: '0.25',
  'device-claims': '0.32',
  'gateway-api': '0.35',
}

describe.each(endsOf(chartMinorsNewestFirst))('chart %s', (minor) => {
  test('offers the switches that it has', async () => {
    const { start } = await open(minor)
    const offered = switches.filter((entry) => isOffered(entry, start))
    const expected = Object.entries(firstCharts)
      .filter(
        ([name, first]) => isMinorAtLeast(minor, first) && !(name === 'volume-snapshots' && minor === '0.36'),
      )
      .map(([name]) => name)
    expect(offered.map(({ questionId }) => questionId.replace(/-in-.*/, '')).toSorted()).toEqual(
      expected.toSorted(),
    )
  })

  test('accepts each switch without a new warning, and switching off leaves nothing', async () => {
    const { start, choose } = await open(minor)
    for (const entry of switches.filter((questionEntry) => isOffered(questionEntry, start))) {
      const on = choose(start, entry, 'on')
      const off = choose(on, entry, 'off')
      expect({
        choice: entry.questionId,
        answers: [start, on, off].map(entry.read),
        rejections: on.view.helmRejections,
        isRendered: on.view.manifests.length > 0,
        faults: faultsOf(on).filter((rule) => !faultsOf(start).includes(rule)),
        left: off.config.overrides,
      }).toEqual({
        choice: entry.questionId,
        answers: ['off', 'on', 'off'],
        rejections: [],
        isRendered: true,
        faults: [],
        left: {},
      })
    }
  })
})

const classesOf = ({ view }: FormState) =>
  ['toHost', 'fromHost'].filter(
    (side) => getDottedValue(view.effectiveValues, `sync.${side}.storageClasses.enabled`) === true,
  )

test('own volumes always have storage classes, in one direction', async () => {
  const { start, choose } = await open('0.36')
  const own = choose(start, tenantPersistentVolumesSwitch, 'on')
  const ofHost = choose(own, storageClassSwitch, 'on')
  const inputs = [
    own,
    ofHost,
    choose(ofHost, storageClassSwitch, 'off'),
    choose(ofHost, tenantPersistentVolumesSwitch, 'off'),
  ]
  expect(inputs.map(classesOf)).toEqual([['toHost'], ['fromHost'], ['toHost'], ['fromHost']])
})

test('storage classes that a scheduler switches on can be switched off', async () => {
  const { start, choose } = await open('0.36', {
    controlPlane: { distro: { k8s: { scheduler: { enabled: true } } } },
  })
  expect([start, choose(start, storageClassSwitch, 'off')].map(storageClassSwitch.read)).toEqual([
    'on',
    'off',
  ])
})

test('real nodes keep a node pool, and do not offer to overrule it', async () => {
  const pool = { sync: { fromHost: { nodes: { selector: { labels: { pool: 'a' } } } } } }
  const { start, choose } = await open('0.36', pool)
  const on = choose(start, syncRealNodesSwitch, 'on')
  expect(isOffered(visibleNodesQuestion, on)).toBe(false)
  expect(choose(on, syncRealNodesSwitch, 'off').config.overrides).toEqual(pool)
})

const on = { enabled: true }

test.each(['0.25', '0.38'])('metrics open the network policy of %s, and close it again', async (minor) => {
  const isolated = { policies: { networkPolicy: on } }
  const { start, choose } = await open(minor, isolated)
  const withMetrics = choose(start, metricsSwitch, 'on')
  expect(withMetrics.config.overrides['policies']).not.toEqual(isolated.policies)
  expect(faultsOf(withMetrics)).toEqual(faultsOf(start))
  expect(choose(withMetrics, metricsSwitch, 'off').config.overrides).toEqual(isolated)
})

test.each<[JsonObject, string]>([
  [{}, 'Pods and Services'],
  // High availability writes its disruption budgets there.
  [{ experimental: { deploy: { host: { manifestsTemplate: '# none' } } } }, 'Pods and Services'],
  [{ sync: { fromHost: { nodes: on } } }, 'Nodes'],
  [{ sync: { toHost: { networkPolicies: on } } }, 'Pods and Services, 1 more'],
  [
    {
      sync: { toHost: { ingresses: on }, fromHost: { nodes: on, storageClasses: on } },
      networking: { replicateServices: { fromHost: [{ from: 'a/b', to: 'c/d' }] } },
    },
    'Ingresses, nodes, 2 more',
  ],
  [{ privateNodes: on }, 'Nothing is synced'],
])('summarises %j as "%s"', async (overrides, summary) => {
  const { view, config } = (await open('0.36', overrides)).start
  expect(summariseWorkloads(view, config)).toBe(summary)
})
