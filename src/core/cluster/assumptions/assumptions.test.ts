import { describe, expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { type Config, defaultConfig, type ConfigPatch } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { resolveInstaller, isReleaseNameAssumed, resolvePurpose, buildReleaseRenamePatch } from './assume.ts'
import { buildConfirmingPatch, buildInstallerPatch, isInstallerAssumed } from './confirm.ts'

const long = 'a'.repeat(63)
const after = (...patches: readonly ConfigPatch[]): Config => patches.reduce(applyPatch, defaultConfig)

const pods = (replicas: number, more: JsonObject = {}): JsonObject => ({
  controlPlane: { statefulSet: { highAvailability: { replicas }, ...more } },
})
const members = (replicas: number): JsonObject => ({
  controlPlane: {
    backingStore: {
      etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas } } } },
    },
  },
})
const publicly: JsonObject = {
  controlPlane: { ...(pods(3)['controlPlane'] as JsonObject), service: { spec: { type: 'LoadBalancer' } } },
}

describe('the purpose', () => {
  test.each([
    ['a single replica', {}, 'development'],
    ['several replicas', pods(3), 'production'],
    ['several members', members(3), 'production'],
    ['a public address', publicly, 'production'],
  ])('follows from %s', (_, overrides, value) => expect(resolvePurpose(after({ overrides }))).toBe(value))

  test('stays as confirmed, whatever the values suggest', () => {
    const config = after({ overrides: pods(3) })
    const stated = applyPatch(
      config,
      buildConfirmingPatch(config, ['purpose'], { cluster: { intent: 'development' } }),
    )
    expect(resolvePurpose(stated)).toBe('development')
  })

  test('of older drafts and links counts if it was changed, because development was the silent default', () => {
    const { cluster } = defaultConfig
    const stated = { ...cluster, intent: 'production' } as const
    expect(resolvePurpose({ cluster: stated, overrides: pods(1) })).toBe('production')
    expect(resolvePurpose({ cluster, overrides: pods(3) })).toBe('production')
  })
})

const selecting = (release: string): JsonObject => ({
  controlPlane: {
    statefulSet: {
      scheduling: {
        topologySpreadConstraints: [{ labelSelector: { matchLabels: { app: 'vcluster', release } } }],
      },
    },
  },
})

describe('the name', () => {
  test('follows the selectors while it is only assumed, with its namespace', () => {
    const typed = after({ overrides: selecting('t') }, { overrides: selecting('team-a') })
    expect(typed.release).toMatchObject({ name: 'team-a', namespace: 'vcluster-team-a' })
    expect(isReleaseNameAssumed(typed)).toBe(true)
  })

  test('stays once somebody gave it', () => {
    const named = after({ release: { name: 'mine' } }, { overrides: selecting('team-a') })
    expect(named.release.name).toBe('mine')
    const confirmed = after(buildConfirmingPatch(defaultConfig, ['name']), { overrides: selecting('team-a') })
    expect(confirmed.release.name).toBe('my-vcluster')
  })
})

test.each<readonly [string, string, string, string, ConfigPatch['release']]>([
  ['follows the release name', 'a', 'vcluster-a', 'b', { name: 'b', namespace: 'vcluster-b' }],
  ['stays if the user chose it', 'a', 'team', 'b', { name: 'b' }],
  [
    'is cut to 63 characters',
    'a',
    'vcluster-a',
    long,
    { name: long, namespace: `vcluster-${'a'.repeat(54)}` },
  ],
  [
    'follows the release name after it was cut',
    long,
    `vcluster-${'a'.repeat(54)}`,
    'b',
    { name: 'b', namespace: 'vcluster-b' },
  ],
  [
    'never ends with a hyphen',
    'a',
    'vcluster-a',
    `${'a'.repeat(53)}-b`,
    { name: `${'a'.repeat(53)}-b`, namespace: `vcluster-${'a'.repeat(53)}` },
  ],
])('the namespace %s', (_, name, namespace, next, expected) =>
  expect(buildReleaseRenamePatch({ name, namespace }, next)).toEqual(expected),
)

test('a tool installs new and running clusters from its usual object', () => {
  const argo = { tool: 'argo-cd', name: 'my-vcluster', namespace: 'argocd' }
  const running = after({
    release: { isUpgrade: true },
    cluster: { previous: { chart: '0.36', values: {} } },
  })
  for (const config of [defaultConfig, running]) {
    const changed = applyPatch(config, buildInstallerPatch(config, 'argo-cd'))
    expect(resolveInstaller(changed)).toEqual(argo)
    expect([config, changed].map(isInstallerAssumed)).toEqual([true, false])
  }
})
