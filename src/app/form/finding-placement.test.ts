import { expect, test } from 'vitest'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { defaultConfig, type Finding, type JsonObject, deriveValuesOnly } from '../../core/index.ts'
import type { WizardState } from '../base/state/store.ts'
import { listFieldFindings, placeFindings, endOfStepAnchor } from './finding-placement.ts'

const catalog = await loadCatalog(defaultConfig.chart)
const withEtcd: JsonObject = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } }

/** A state with one warning about some paths. */
function stateOf(paths: readonly string[], overrides = withEtcd): WizardState {
  if (!catalog) throw new Error('No catalog')
  const config = { ...defaultConfig, overrides }
  const finding: Finding = {
    rule: 'rule',
    severity: 'warning',
    title: 'Rule',
    why: 'Because.',
    docs: [],
    message: 'It is so',
    paths: paths.map((path) => path.split('.')),
  }
  const view: WizardState['view'] = { ...deriveValuesOnly(config, catalog), findings: [finding] }
  return { config, catalog, view } as WizardState
}

const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
const members = 'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'
const store = 'controlPlane.backingStore.etcd.deploy.enabled'

const anchors = (state: WizardState, step = 'high-availability'): readonly string[] =>
  placeFindings(state, step, null).map(({ anchor }) => anchor)

test('shows a finding at the field of its value and of its parent', () => {
  expect(anchors(stateOf([replicas]))).toEqual([replicas])
  expect(anchors(stateOf([`${replicas}.deeper`]))).toEqual([replicas])
})

test('shows a finding about several fields at the first one that is visible', () => {
  expect(anchors(stateOf([members, replicas]))).toEqual([members])
  expect(anchors(stateOf([members, replicas], {}))).toEqual([replicas])
})

test('shows a finding at the field in use, and keeps it there', () => {
  const state = stateOf([members, replicas])
  const first = placeFindings(state, 'high-availability', replicas)
  expect(first[0]?.anchor).toBe(replicas)
  expect(placeFindings(state, 'high-availability', members, first)).toEqual(first)
})

test('shows a finding whose field is hidden at the end of its step', () => {
  expect(anchors(stateOf([members], {}))).toEqual([endOfStepAnchor])
  expect(anchors(stateOf([members], {}), 'scheduling')).toEqual([])
})

test('shows a finding about several steps once in each', () => {
  const state = stateOf([store, replicas])
  expect([anchors(state, 'backing-store'), anchors(state)]).toEqual([['stores'], [replicas]])
})

test('shows a finding at every field under "All settings"', () => {
  const state = stateOf([members, replicas])
  expect([members, replicas].map((anchor) => listFieldFindings(state, [anchor], 'settings').length)).toEqual([
    1, 1,
  ])
})

test('shows a finding without a path at no field', () => {
  expect(anchors(stateOf([]))).toEqual([])
})
