import { expect, test } from 'vitest'
import { applyPatch } from '../apply.ts'
import { type Config, defaultConfig, type ConfigPatch } from '../config.ts'
import { derive } from '../derive.ts'
import type { JsonObject } from '../text/json.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { deriveValuesOnly } from '../derive-values.ts'
import type { HostFacts } from '../cluster/host/host-facts.ts'
import { parseKubectlOutput } from '../cluster/host/index.ts'
import { type Readiness, assessReadiness } from './readiness.ts'
import { getNotSureAnswerId } from './engine/questions.ts'
import { buildAcceptedShortageId } from '../cluster/assumptions/node-plan.ts'
import { buildExampleNode } from './rules/host-cluster/host-nodes.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')
const at = (patch: ConfigPatch): Config => applyPatch(defaultConfig, patch)
const stated = { platform: 'gke', nodes: 3, zones: 3, licence: 'paid' } as const
const stateOf = (config: Config) => assessReadiness(derive(config, version), config)

const controlPlane = (statefulSet: JsonObject): JsonObject => ({ controlPlane: { statefulSet } })
const apart = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      {
        labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
        topologyKey: 'kubernetes.io/hostname',
      },
    ],
  },
}
const three = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true } } },
    statefulSet: { highAvailability: { replicas: 3 }, scheduling: { affinity: apart } },
  },
}

function hostOf(...lines: readonly string[]): HostFacts {
  const read = parseKubectlOutput(lines.join('\n'))
  if (!read.ok) throw new Error(read.message)
  return read.facts
}
const nodes = 'NAME STATUS ROLES AGE VERSION\nworker-1 Ready <none> 5d v1.35.3\n'
const classes = 'NAME PROVISIONER RECLAIMPOLICY VOLUMEBINDINGMODE ALLOWVOLUMEEXPANSION AGE'
const fast = 'fast (default) example.com/ssd Delete WaitForFirstConsumer true 5d'
const withSecret = controlPlane({
  env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'a', key: 'a' } } }],
})
const unfilled = 'controlPlane:\n  advanced:\n    # defaultImageRegistry: TO FILL IN, your registry\n'
const twoNodes = { overrides: three, cluster: { ...stated, nodes: 2 } }

test.each<[string, ConfigPatch, Partial<Readiness>]>([
  ['an unknown key', { overrides: { controlPlan: {} } }, { state: 'refused', isInstallable: false }],
  ['unreadable text', { invalidText: 'a: [' }, { title: 'Helm rejects this file' }],
  [
    'SQLite with 3 replicas',
    { overrides: controlPlane({ highAvailability: { replicas: 3 } }) },
    { state: 'broken', title: 'It will not start', errorCount: 1 },
  ],
  ['more pods than nodes', twoNodes, { state: 'unplaced', title: '1 pod cannot run', isInstallable: false }],
  [
    'a decision about another number of nodes',
    { ...twoNodes, confirmedChecks: [buildAcceptedShortageId(2, 5)] },
    { state: 'unplaced' },
  ],
  [
    'a decision to start with fewer nodes',
    { ...twoNodes, confirmedChecks: [buildAcceptedShortageId(2, 3)] },
    { state: 'warnings', title: expect.stringContaining('1 pod waits for a node'), isInstallable: true },
  ],
  [
    'a value that only the user knows',
    { text: unfilled },
    { state: 'unfilled', title: '1 value to fill in' },
  ],
  [
    'warnings and an open question',
    { overrides: three },
    { state: 'warnings', title: expect.stringMatching(/^\d warnings?$/) },
  ],
  ['defaults', {}, { state: 'unchecked', title: 'No warnings', tone: 'plain' }],
  ['answers without a read', { cluster: stated, confirmedChecks: ['storageclass'] }, { state: 'unchecked' }],
  ['a read without storage classes', { host: hostOf(nodes) }, { state: 'unchecked', title: 'No warnings' }],
  [
    'a read without the namespace that Install creates',
    { host: { ...hostOf(nodes, classes, fast), namespaces: [{ name: 'default' }] }, overrides: withSecret },
    { state: 'unchecked', title: 'No warnings', tone: 'plain' },
  ],
  ['a read without node sizes', { host: hostOf(nodes, classes, fast) }, { state: 'unchecked' }],
  [
    'a read without quotas',
    { host: { ...hostOf(nodes, classes, fast), nodes: [buildExampleNode()] } },
    { state: 'unchecked' },
  ],
  [
    'a read with all that is needed',
    { host: { ...hostOf(nodes, classes, fast), nodes: [buildExampleNode()], quotas: [], limitRanges: [] } },
    { state: 'ready', tone: 'ok' },
  ],
])('the status of %s', (_, patch, expected) => {
  expect(stateOf(at(patch))).toMatchObject(expected)
})

const members = (replicas: number): JsonObject => ({
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas } } } } },
  },
})

test('shows what would break in a running virtual cluster', () => {
  const previous = { chart: '0.36', values: members(3) }
  const config = at({ cluster: { ...stated, previous }, overrides: members(5) })
  expect(stateOf(config)).toMatchObject({ state: 'broken', title: expect.stringContaining('etcd') })
  expect(stateOf(applyPatch(config, { overrides: members(3) })).state).not.toBe('broken')
})

test('shows nothing before the rules are loaded', () => {
  expect(assessReadiness(deriveValuesOnly(defaultConfig, version.catalog), defaultConfig).state).toBe(
    'loading',
  )
})

test('a required rule asks for the number of nodes, and the answer "not sure" adds a note', () => {
  const config = at({ overrides: three, cluster: { platform: 'gke' } })
  const open = derive(config, version)
  expect(open.openQuestions.map(({ fact }) => fact)).toEqual(['nodes'])
  expect(open.findings.map(({ rule }) => rule)).not.toContain('antiaffinity-needs-nodes')
  const answered = derive(applyPatch(config, { confirmedChecks: [getNotSureAnswerId('nodes')] }), version)
  expect(answered.openQuestions).toEqual([])
  const note = answered.findings.find(({ rule }) => rule === 'antiaffinity-needs-nodes')
  expect(note).toMatchObject({ severity: 'info' })
  expect(note?.fix).toBeUndefined()
  expect(derive(applyPatch(config, { cluster: { nodes: 3 } }), version).openQuestions).toEqual([])
})

const withTwoToCorrect = (overrides: Config['overrides']) => {
  const config = { ...defaultConfig, overrides }
  return assessReadiness(derive(config, version), config, 2).title
}

test('text that is not in the file counts in the status, unless there is an error', () => {
  expect(withTwoToCorrect({})).toBe('2 values to correct')
  expect(withTwoToCorrect({ controlPlane: { ingress: { enabled: true } } })).toBe(
    '1 value to fill in · 2 values to correct',
  )
  expect(withTwoToCorrect({ noSuchSetting: true })).toBe('Helm rejects this file')
})
