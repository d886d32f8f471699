import { expect, test } from 'vitest'
import { findPodSecurityFaults } from '../../../core/cluster/needs/pod-security.ts'
import { buildTrialManifests } from '../../../core/cluster/topology/trial/objects.ts'
import { listAllContainers, readAsWorkload } from '../../../core/cluster/topology/workloads.ts'
import {
  applyPatch,
  type Config,
  findChartSetting,
  getAtPath,
  isUneditedManifest,
  type Json,
  listHostManifestTexts,
} from '../../../core/index.ts'
import {
  acted,
  clicked,
  controlsOf,
  environment,
  faultsOf,
  firstVisit,
  inputOf,
  resultOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { buildFieldEdits } from '../../form/field-value.ts'
import type { FieldEntry } from '../../form/step.ts'
import { summariseConfig } from '../../summary/summarise.ts'
import { podLabelsRow } from './pod-labels.ts'
import { describeSideEffects } from '../../actions/side-effects.ts'

const level = 'policies.podSecurityStandard'
const etcdLabels = 'controlPlane.backingStore.etcd.deploy.statefulSet.pods.labels'
const labels = { team: 'shop', 'cost-centre': '42' }
const start = clicked(firstVisit(), 'platform: rke2')

function label(config: Config, value: Json | undefined): Config {
  const field = podLabelsRow.entries[0] as FieldEntry
  const setting = findChartSetting(inputOf(config).catalog, field.path.split('.'))
  if (!setting) throw new Error('No labels')
  return acted(config, { type: 'field', edits: (state) => buildFieldEdits(field, setting, state, value) })
}

const comply = (config: Config) => label(clicked(config, 'non-root: on', 'read-only-root: on'), labels)
const readAnswer = (config: Config, id: string) => controlsOf(config).find(({ name }) => name === id)?.chosen
const forgetAside = (config: Config): Config => ({ ...config, aside: [] })

/** Judges the pods of the trial and the rendered workloads, as the three policies would. */
function listViolations(config: Config): readonly string[] {
  const { catalog, view } = inputOf(config)
  const installation = {
    values: view.effectiveValues,
    manifests: view.manifests,
    catalog,
    cluster: config.cluster,
  }
  const workloads = [...buildTrialManifests(installation, config.release), ...view.manifests]
    .map(({ object }) => readAsWorkload(object ?? {}))
    .filter(({ containers }) => containers.length > 0)
  expect(workloads.length).toBeGreaterThan(1)
  return workloads.flatMap((workload) =>
    [
      ...findPodSecurityFaults('restricted', workload.podSpec),
      listAllContainers(workload).some(
        (item) => !getAtPath(item, ['securityContext', 'readOnlyRootFilesystem']),
      ) && 'root',
      getAtPath(workload.object, ['metadata', 'labels', 'cost-centre']) !== '42' && 'labels',
    ].flatMap((fault) => (fault ? `${workload.name}: ${fault}` : [])),
  )
}

test.each([
  [[], ['etcd-backups: volume']],
  [['etcd-backups: s3'], ['store: sqlite']],
  [['preset: try-out', 'etcd-backups: volume'], ['store: deployed-etcd']],
  [['preset: try-out'], ['preset: ha']],
  [[], ['distro: k3s']],
  [[], ['chart: 0.25']],
  [['chart: 0.20'], ['chart: 0.36']],
  [['chart: 0.25', 'pod-security: baseline'], ['pod-security: ']],
  [[], ['pod-security: baseline']],
  [['audit-log: metadata'], ['platform: openshift']],
  [['platform: openshift'], ['platform: eks']],
])('after %j, the three controls follow %j', (earlier, later) => {
  const config = forgetAside(clicked(start, ...earlier))
  const followed = clicked(comply(config), ...later)
  const plain = clicked(config, ...later)
  expect(listViolations(followed)).toEqual([])
  expect(faultsOf(followed)).toEqual(faultsOf(plain))
  expect(resultOf(followed)).toEqual(resultOf(comply(plain)))
  expect(listHostManifestTexts(followed.overrides).every(isUneditedManifest)).toBe(true)
  const turnedOff = label(clicked(forgetAside(followed), 'non-root: off', 'read-only-root: off'), undefined)
  expect(resultOf(turnedOff)).toEqual(resultOf(plain))
})

test.each(['0.25', '0.26'])('in %s, the edits of the fix alone give the values of the switch', (chart) => {
  const config = clicked(start, `chart: ${chart}`, 'audit-log: metadata')
  const patch =
    viewOf(config).findings.find(({ rule }) => rule === 'pod-security-restricted')?.fix?.patch ?? {}
  const fixed = applyPatch(config, patch)
  expect(resultOf(fixed)).toEqual(resultOf(clicked(config, 'non-root: on')))
  expect(getDottedValue(fixed.overrides, level)).toBe(chart === '0.25' ? 'privileged' : undefined)
  expect(JSON.stringify(fixed.overrides)).toContain('"--audit-log-path=-"]')
})

test.each(['privileged', 'baseline'])('the level %s of the user stays', (name) => {
  const on = clicked(typed(clicked(start, 'chart: 0.25'), level, name), 'non-root: on')
  const configs = [on, clicked(on, 'non-root: off'), clicked(on, 'chart: 0.36')]
  expect(configs.map(({ overrides }) => getDottedValue(overrides, level))).toEqual([name, name, name])
})

test('OpenShift gets no IDs', () => {
  const { overrides } = clicked(start, 'platform: openshift', 'non-root: on')
  expect(JSON.stringify(overrides).match(/"(?:runAsUser|runAsGroup|fsGroup)":\w+/g)).toEqual([
    '"runAsUser":null',
  ])
})

test('"Non-root pods only" reads as on, and Off clears it but keeps its level', () => {
  const on = clicked(start, 'option.rootless: on')
  const off = clicked(on, 'non-root: off')
  expect([readAnswer(on, 'non-root'), readAnswer(off, 'option.rootless')]).toEqual(['on', 'off'])
  expect(resultOf(off)).toEqual(resultOf(clicked(start, 'pod-security: restricted')))
  expect(resultOf(clicked(off, 'non-root: on'))).toEqual(resultOf(on))
})

test("the user's contexts for CoreDNS are completed, and come back", () => {
  const security = { podSecurityContext: { fsGroup: 7 }, containerSecurityContext: { runAsUser: 7 } }
  const config = typed(clicked(start, 'pod-security: baseline'), 'controlPlane.coredns.security', security)
  expect([listViolations(comply(config)), faultsOf(comply(config))]).toEqual([[], faultsOf(config)])
  expect(resultOf(clicked(config, 'non-root: on', 'non-root: off'))).toEqual(resultOf(config))
})

test('a label of one pod is neither spread nor lost', () => {
  const config = typed(typed(start, etcdLabels, { db: 'a' }), 'controlPlane.statefulSet.pods.labels', {
    api: 'b',
  })
  const relabelled = label(label(config, labels), { owner: 'c' })
  expect(getDottedValue(relabelled.overrides, etcdLabels)).toEqual({ db: 'a', owner: 'c' })
  expect(resultOf(label(relabelled, undefined))).toEqual(resultOf(config))
})

test('the summary explains all that the controls write', () => {
  const summary = summariseConfig(comply(clicked(start, 'etcd-backups: volume')), environment)
  expect(summary.unexplainedSettings).toEqual([])
  expect(summary.answers.filter((row) => row.stepId === 'pods-and-image' && !row.isImplied)).toHaveLength(3)
})

test('values that follow the distribution are not called an entry of the user', () => {
  const on = comply(clicked(start, 'chart: 0.32'))
  const stateAfter = inputOf(clicked(on, 'distro: k3s'))
  const states = { stateBefore: inputOf(on), stateAfter, currentState: stateAfter }
  expect(describeSideEffects({ questionId: 'distro', stepId: 'distro', ...states })).toBe('')
})

test('the labelled backup job still renders if the labels are emptied in the file', () => {
  const edit = { op: 'set', path: ['controlPlane', 'statefulSet', 'labels'], value: null } as const
  const config = applyPatch(label(clicked(start, 'etcd-backups: volume'), labels), { edits: [edit] })
  expect(viewOf(config).helmRejections).toEqual([])
})
