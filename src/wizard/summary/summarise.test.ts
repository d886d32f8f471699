import { expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig,
  diffValues,
  type Json,
  emptyStartingPoint,
  toSetOrUnsetEdit,
  type Config,
} from '../../core/index.ts'
import { isExhaustive, sampleOf } from '../../testing/test-depth.setup.ts'
import { environment, clicked, controlsOf, firstVisit, resultOf, typed } from '../actions/wander.fixture.ts'
import { getDottedValue } from '../form/conditions.ts'
import { zoneQuestionId } from '../steps/high-availability/zone-rules.ts'
import { compareSummaries } from './differences.ts'
import { formatSummaryMarkdown } from './markdown.ts'
import { summariseConfig } from './summarise.ts'

const manifests = 'experimental.deploy.host.manifestsTemplate'
const dataSource = 'controlPlane.backingStore.database.external.dataSource'
const backedUp = clicked(firstVisit(), 'platform: eks', 'etcd-backups: s3', 'alerts: on')
const template = getDottedValue(backedUp.overrides, manifests) as string

const summaryOf = (config: Config) => summariseConfig(config, environment)
const textOf = (config: Config): string => formatSummaryMarkdown(summaryOf(config))
const changes = (from: Config, to: Config): readonly string[] =>
  compareSummaries(summaryOf(from), summaryOf(to)).map(
    ({ before, after }) => `${after.title}: ${before.valueText} > ${after.valueText}`,
  )

test('says what was decided, also to a reader who has only the values', () => {
  const hourly = typed(backedUp, manifests, template.replace('0 3 * * *', '0 * * * *'))
  const fleet = { kind: 'several', names: ['payments', 'search'], repository: '' } as const
  expect(textOf(applyPatch(hourly, { start: emptyStartingPoint, cluster: { tool: 'flux', fleet } })))
    .toMatchInlineSnapshot(`
    "## payments, search

    ### Control plane

    - **Distro:** k8s 1.36, vCluster 0.38
    - **Backing store:** Deployed etcd
    - **High availability:** Tolerates one failed node (Control plane × 3, etcd × 3, CoreDNS × 2)
    - **Scheduling:** One replica per node
    - **Persistence:** 3 × 10 Gi, gp3

    ### Operation

    - **Memory:** Estimated for up to 250 pods
    - **Prometheus alerts:** On
    - **Scheduled backups:** Hourly to S3, 14 kept
    - **Access:** Internal only
    - **Workloads:** Pods and Services
    - **Isolation:** None

    ### Installation

    - **Names:** payments, search
    - **Host cluster:** EKS
    - **Install with:** Flux
    - **Closest starting point:** Highly available
    "
  `)
})

const statedIn = (config: Config): readonly string[] =>
  summaryOf(config).answers.flatMap(({ id, isImplied }) => (isImplied ? [] : id))

test('states alerts even if they are off, and the anti-affinity of all components or none', () => {
  const small = clicked(firstVisit(), 'preset: try-out')
  const usual = statedIn(small)
  expect(usual).toContain('alerts')
  const added = statedIn(clicked(small, 'nodes-control-plane: always')).filter((id) => !usual.includes(id))
  expect(added).toEqual(['nodes-control-plane', 'nodes-coredns'])
})

test("an answer that equals its step's line is stated once", () => {
  const { answers } = summaryOf(clicked(firstVisit(), 'store: external-etcd', 'api-access: node-port'))
  const stated = answers
    .filter(({ isImplied }) => !isImplied)
    .map(({ stepId, valueText }) => `${stepId}: ${valueText}`)
  expect(stated).toEqual([...new Set(stated)])
})

test.each(['docker', 'standalone'] as const)('with %s, steps about pods have no line', (tool) => {
  const hostless = applyPatch(defaultConfig, { cluster: { tool } })
  expect(statedIn(hostless).filter((id) => id.startsWith('step/'))).toEqual(
    ['distro', 'backing-store', 'workloads', 'isolation'].map((step) => `step/${step}`),
  )
})

test('a running virtual cluster has the summary of a new one', () => {
  const previous = { chart: '0.35', values: {} }
  const running = applyPatch(backedUp, { release: { isUpgrade: true }, cluster: { previous } })
  expect(summaryOf(running)).toEqual(summaryOf(backedUp))
})

test('the answers explain all that a click writes', () => {
  const unexplained = sampleOf(controlsOf(backedUp), 3)
    .filter(({ name }) => name !== 'chart' && !name.startsWith('synced/'))
    .flatMap(({ name, answers, chosen, click }) =>
      answers
        // One replica is closest to a starting point with fewer resources, so those are listed.
        .filter((answer) => answer !== chosen && `${name}: ${answer}` !== 'failures: none')
        .flatMap((answer) =>
          summaryOf(click(backedUp, answer)).unexplainedSettings.map(({ id }) => `${name}: ${answer}: ${id}`),
        ),
    )
  expect(unexplained).toEqual([])
}, 60_000)

function otherThan(value: Json | undefined): Json {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number') return value + 1
  return typeof value === 'string' ? `${value}x` : [value ?? [], 'x'].flat()
}

test('different values never have the same summary, and a comparison lists the change', () => {
  const config = clicked(backedUp, 'quota: on', 'api-access: load-balancer')
  const original = summaryOf(config)
  const seen = new Map([[formatSummaryMarkdown(original), resultOf(config)]])
  for (const { path, after: value } of sampleOf(diffValues({}, config.overrides), 4))
    for (const after of [otherThan(value), undefined]) {
      const changed = applyPatch(config, { edits: [toSetOrUnsetEdit({ path, after })] })
      const summary = summaryOf(changed)
      const text = formatSummaryMarkdown(summary)
      expect(seen.get(text) ?? resultOf(changed)).toEqual(resultOf(changed))
      expect(compareSummaries(original, summary).length > 0).toBe(text !== formatSummaryMarkdown(original))
      seen.set(text, resultOf(changed))
    }
  expect(seen.size).toBeGreaterThan(isExhaustive ? 30 : 7)
}, 60_000)

test('an edited backup job is not called ours, and nothing hides between manifests', () => {
  const edited = summaryOf(typed(backedUp, manifests, template.replace('Forbid', 'Allow')))
  expect(edited.answers.filter(({ valueText }) => valueText.startsWith('Your own manifest'))).toMatchObject([
    { id: 'etcd-backups', secondaryText: 'Daily at 03:00 to S3, 14 kept', isImplied: false },
  ])
  expect(edited.unexplainedSettings.map(({ title }) => title)).toEqual(['Extra host manifests: CronJob'])
  const hidden = template.replace('\n---\n', '\n--- {kind: Hidden}\n').replace('Forbid', 'Allow')
  const { unexplainedSettings } = summaryOf(typed(backedUp, manifests, hidden))
  expect(unexplainedSettings.map(({ valueText }) => valueText).join()).toContain('kind: Hidden')
})

test("a manifest of the user beside ours does not make ours the user's own", () => {
  const own = `${template}---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ours\n`
  const { answers, unexplainedSettings } = summaryOf(
    typed(typed(backedUp, manifests, own), 'plugin.ours.config.copy', template.replace('Forbid', 'Allow')),
  )
  expect(answers).toEqual(summaryOf(backedUp).answers)
  expect(unexplainedSettings.map(({ title }) => title)).toEqual([
    'Extra host manifests: ConfigMap',
    expect.stringContaining('copy'),
  ])
})

test('differences are answers, and the settings that those do not explain', () => {
  expect(changes(backedUp, clicked(backedUp, 'nodes-etcd: if-possible'))).toContain(
    'etcd: Anti-affinity: Required > Preferred',
  )
  const changed = typed(clicked(backedUp, 'failures: two', 'zones-etcd: always'), 'telemetry.enabled', false)
  expect(
    changes(
      applyPatch(backedUp, { cluster: { tool: 'argo-cd' } }),
      applyPatch(changed, { cluster: { tool: 'flux' } }),
    ),
  ).toMatchInlineSnapshot(`
    [
      "High availability: Tolerates one failed node > Tolerates two failed nodes",
      "etcd: Topology spread: Preferred > Required",
      "Persistence: 3 × 10 Gi, gp3 > 5 × 10 Gi, gp3",
      "Install with: Argo CD > Flux",
      "Send usage data: On (chart default) > Off",
    ]
  `)
})

test('Markdown has no secrets and no active text', () => {
  const config = typed(
    clicked(firstVisit(), 'store: external-database'),
    dataSource,
    'mysql://u:hunter2@db/d',
  )
  const text = textOf(typed(typed(config, '<img>', '[x](y) @all'), 'lines', 'a\n```\nb'))
  expect(text).not.toMatch(/hunter2|<img>|\[x\]|@all/)
  expect(text.match(/`+/g)).toEqual(['```', '```'])
})

test('the failures that are tolerated are said once', () => {
  const text = textOf(clicked(firstVisit(), 'platform: eks', 'failures: two', `${zoneQuestionId}: on`))
  expect(text).toContain('Tolerates two failed nodes, or a zone')
  expect(text).not.toMatch(/Nodes that may fail|Also survive/)
})
