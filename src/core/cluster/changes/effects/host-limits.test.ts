import { expect, test } from 'vitest'
import { emptyHostFacts } from '../../../checks/engine/example-config.ts'
import { defaultConfig } from '../../../config.ts'
import { listChangeEffects } from '../effects.ts'
import { nestedValues, renderedState } from '../rendered-release.fixture.ts'
import { explainEffect } from '../effect.ts'

const names = { namespace: defaultConfig.release.namespace, name: 'team' }
const cap = (type: string, max: Record<string, string>) => ({
  limitRanges: [{ ...names, limits: [{ type, max }] }],
})
const quota = (key: string, used: string, hard: string) => ({
  quotas: [{ ...names, hard: { [key]: hard }, used: { [key]: used } }],
})

const memory = (amount: string) => ({ 'controlPlane.statefulSet.resources.limits.memory': amount })
const replicas = (count: number) => ({ 'controlPlane.statefulSet.highAvailability.replicas': count })
const restart = { 'telemetry.enabled': false }
const deployment = { 'controlPlane.backingStore.etcd.deploy.enabled': true }
const ha = { ...deployment, ...replicas(3) }

const level = (enforce: string) => ({ namespaces: [{ name: names.namespace, enforce }] })
const privilegedDns = { 'controlPlane.coredns.security.containerSecurityContext.privileged': true }

test.each([
  ['a restart as root under "restricted"', {}, restart, level('restricted'), 'api-down host-rejects-pods'],
  [
    'a new context of CoreDNS above the level',
    {},
    privilegedDns,
    level('baseline'),
    'api-away host-rejects-pods',
  ],
  ['an unchanged CoreDNS above the level', privilegedDns, restart, level('baseline'), 'api-away'],
  [
    'a restart above a newer maximum',
    {},
    restart,
    cap('Container', { memory: '2Gi' }),
    'api-down host-rejects-pods',
  ],
  ['no change above a newer maximum', {}, {}, cap('Container', { memory: '2Gi' }), ''],
  ['a change to the maximum', {}, memory('2Gi'), cap('Container', { memory: '2Gi' }), 'api-away'],
  [
    'a rollout above the maximum',
    ha,
    memory('8Gi'),
    cap('Container', { memory: '4Gi' }),
    'host-rejects-pods',
  ],
  [
    'a restart with a claim above the maximum',
    {},
    restart,
    cap('PersistentVolumeClaim', { storage: '1Gi' }),
    'api-away',
  ],
  [
    'growth beyond the quota',
    {},
    memory('6Gi'),
    quota('limits.memory', '4Gi', '5Gi'),
    'api-down host-rejects-pods',
  ],
  ['growth that fills the quota', {}, memory('5Gi'), quota('limits.memory', '4Gi', '5Gi'), 'api-away'],
  [
    'a restart in an exceeded quota',
    {},
    restart,
    quota('limits.memory', '4Gi', '3Gi'),
    'api-down host-rejects-pods',
  ],
  ['the extra pod of a rollout', deployment, restart, quota('pods', '3', '3'), 'host-rejects-pods'],
  ['a rollout that stops a pod first', ha, restart, quota('pods', '5', '5'), 'rolling'],
  ['more replicas', ha, replicas(5), quota('pods', '5', '5'), 'host-rejects-addition rolling'],
])('%s', async (_, running, change, limits, expected) => {
  const from = await renderedState('0.36', nestedValues(running))
  const to = await renderedState('0.36', nestedValues({ ...running, ...change }))
  const host = { ...emptyHostFacts, limitRanges: [], quotas: [], ...limits }
  const effects = listChangeEffects(from, { ...to, host }).map(({ name }) => name)
  expect(
    effects
      .filter((name) => /^(host-|api-|rolling)/.test(name))
      .toSorted()
      .join(' '),
  ).toBe(expected)
})

const allowPods = (count: number) => ({
  'policies.resourceQuota': { enabled: true, quota: { 'count/pods': count } },
})

test.each([
  {
    about: 'comes with the LimitRange',
    running: {},
    next: { 'policies.limitRange.enabled': true },
    warns: true,
  },
  { about: 'is lowered', running: allowPods(30), next: allowPods(20), warns: true },
  { about: 'is raised', running: allowPods(10), next: allowPods(20), warns: false },
  {
    about: 'counts only jobs',
    running: {},
    next: { 'policies.resourceQuota': { enabled: true, scopes: ['Terminating'] } },
    warns: false,
  },
])('a quota that $about gets a warning instead of a duration: $warns', async ({ running, next, warns }) => {
  const from = await renderedState('0.36', nestedValues(running))
  const text = listChangeEffects(from, await renderedState('0.36', nestedValues(next)))
    .map(explainEffect)
    .join(' ')
  expect([text.includes('count/pods 20'), text.includes('2 minutes')]).toEqual([warns, !warns])
})
