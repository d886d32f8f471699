import { expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig as emptyConfig,
  getAtPath,
  type Json,
  emptyStartingPoint,
  readValues,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { acted } from '../../actions/wander.fixture.ts'
import { endDeadMemberProposal } from '../high-availability/dead-member-proposal.ts'
import { applyPatchAndAdapt } from './adapt-to-cluster.ts'
import { patchAndRegeneratePreset } from './regenerate-preset.ts'
import { allPresets, allPresetOptions } from './presets.ts'
import { withDetectedPreset } from './detect-preset.ts'
import { withPreset, withPresetOption } from './switch-preset.ts'

// `performAction` turns that switch on and off, and these tests call what lies below it.
const defaultConfig = endDeadMemberProposal(emptyConfig)

const at = (config: Config, path: string): Json | undefined => getAtPath(config.overrides, path.split('.'))
const edited = (config: Config, path: string, value: Json): Config =>
  applyPatch(config, { edits: [{ op: 'set', path: path.split('.'), value }] })
const onPreset = (config: Config, presetId: string): Config => withPreset(config, presetId)
const onPlatform = (config: Config, platform: Platform | null): Config =>
  applyPatchAndAdapt(config, { cluster: { platform } })
const withOption = (config: Config, option: string, isTicked = true): Config =>
  withPresetOption(config, option, isTicked)
const opened = (text: string): Config => {
  const read = readValues(text)
  return { ...defaultConfig, text, overrides: read.ok ? read.values : {}, start: emptyStartingPoint }
}

const ha = onPreset(defaultConfig, 'ha')
const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
const memory = 'controlPlane.statefulSet.resources.requests.memory'
const etcdClass = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass'
const registry = 'controlPlane.advanced.defaultImageRegistry'

test('a preset without values says what applies, and leaves nothing of the last one', () => {
  const { overrides, text } = onPreset(ha, 'try-out')
  expect(overrides).toEqual({})
  expect(text).toMatch(/^# Small, vCluster 0\.38\n# Chart defaults: 1 replica, SQLite/)
})

test('a preset wins over the settings that it writes', () => {
  const next = onPreset(
    edited(edited(ha, memory, '3Gi'), 'sync.toHost.ingresses.enabled', true),
    'ha-embedded',
  )
  expect([at(next, memory), at(next, 'sync.toHost.ingresses.enabled')]).toEqual(['1Gi', true])
  expect(at(next, 'controlPlane.backingStore')).toEqual({ etcd: { embedded: { enabled: true } } })
})

test('a preset keeps unrelated settings and comments', () => {
  const own = edited(
    edited(ha, 'controlPlane.statefulSet.resources.requests.cpu', '3'),
    'sync.toHost.ingresses.enabled',
    true,
  )
  const next = onPreset({ ...own, text: `${own.text}# mine\n` }, 'try-out')
  expect(next.overrides).toEqual({
    controlPlane: { statefulSet: { resources: { requests: { cpu: '3' } } } },
    sync: { toHost: { ingresses: { enabled: true } } },
  })
  expect(next.text).toContain('# mine')
})

test('a preset decides replicas and store, even if it writes none', () =>
  expect(onPreset(edited(ha, replicas, 5), 'try-out').overrides).toEqual({}))

test.each(['deploy', 'embedded'])('a preset has its own store after etcd.%s was switched on', (kind) =>
  expect(
    onPreset(edited(defaultConfig, `controlPlane.backingStore.etcd.${kind}.enabled`, true), 'ha'),
  ).toEqual(ha),
)

test('drafts and links with the comments of an earlier version follow a platform', () => {
  const now = onPlatform(onPreset(defaultConfig, 'ha-embedded'), 'eks')
  const text = now.text
    .replaceAll(/^ +# At most one.*\n/gm, '')
    .replace('  statefulSet:', '  # At most one of these pods per node\n$&')
    .replace('HA with fewer pods', 'Highly available with embedded etcd')
  const draft = { ...now, text, start: { ...now.start, text } }
  expect(onPlatform(draft, 'gke')).toEqual(onPlatform(now, 'gke'))
  const link = onPlatform(withDetectedPreset({ ...now, text, start: emptyStartingPoint }), 'gke')
  expect(link.overrides).toEqual(onPlatform(now, 'gke').overrides)
  expect(link.text).toMatch(/^# HA with fewer pods on Google GKE, /)
})

test('an opened file keeps its text, and follows no platform', () => {
  const file = opened('telemetry: # ours\n  enabled: false\n')
  const next = onPreset(file, 'ha')
  expect([at(next, 'telemetry.enabled'), at(next, replicas), next.text]).toEqual([false, 3, file.text])
  expect(onPlatform(file, 'openshift').overrides).toEqual(file.overrides)
})

test('clearing an option removes only unchanged settings', () => {
  const ticked = withOption(ha, 'offline')
  expect(ticked.text).toContain('# No internet access\n')
  expect(withOption(ticked, 'offline', false)).toEqual(ha)
  const named = edited(ticked, registry, 'harbor.example.com')
  expect(withOption(named, 'offline', false).overrides).toEqual(
    edited(ha, registry, 'harbor.example.com').overrides,
  )
})

test('an option wins over the settings that contradict it', () => {
  const path = 'controlPlane.statefulSet.security.containerSecurityContext.runAsUser'
  expect(at(withOption(edited(ha, path, 0), 'rootless'), path)).toBe(12345)
})

test('a platform sets its storage class unless the user chose one', () => {
  const eks = onPlatform(ha, 'eks')
  expect([at(eks, etcdClass), at(onPlatform(eks, 'gke'), etcdClass)]).toEqual(['gp3', 'dynamic-rwo'])
  expect(onPlatform(onPlatform(eks, 'openshift'), null)).toEqual(ha)
  expect(at(onPlatform(edited(eks, etcdClass, 'mine'), 'gke'), etcdClass)).toBe('mine')
})

test.each<readonly [zones: number | null, required: number]>([
  [null, 0],
  [2, 0],
  [3, 2],
  [4, 2],
])('with %s zones, the rules for %s workloads are strict', (zones, required) => {
  const { text } = applyPatchAndAdapt(ha, { cluster: { zones } })
  expect(text.match(/minDomains: 3/g) ?? []).toHaveLength(required)
  expect(text.match(/topology\.kubernetes\.io\/zone/g)).toHaveLength(3)
})

test('the first line is updated in an edited file', () => {
  const eks = onPlatform(ha, 'eks')
  const typed = { ...eks, text: `${eks.text}# mine\n` }
  const gke = onPlatform(typed, 'gke')
  expect(gke.text.split('\n')[0]).toBe('# Highly available on Google GKE, vCluster 0.38')
  expect(gke.text.endsWith('# mine\n')).toBe(true)
})

test('a section that the user removed stays removed', () => {
  const own = edited(ha, 'controlPlane.statefulSet.security', null)
  expect(at(onPlatform(own, 'openshift'), 'controlPlane.statefulSet.security')).toBeNull()
})

test('settings move to the keys of another chart version', () => {
  const old = patchAndRegeneratePreset(ha, { chart: '0.24' })
  expect(at(old, 'controlPlane.advanced')).toBeUndefined()
  expect(at(old, 'experimental.deploy.host.manifestsTemplate')).toContain('app: vcluster\n')
  expect(patchAndRegeneratePreset(old, { chart: ha.chart })).toEqual(ha)
})

test('another release name changes all selectors, including those of the user', () => {
  const term = { labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } } }
  const other = { matchLabels: { app: 'web', release: 'my-vcluster' } }
  const own = edited(edited(ha, 'controlPlane.coredns.deployment.affinity', [term]), 'x', [other])
  const renamed = acted(own, { type: 'name', name: 'blue' })
  expect(renamed.release).toMatchObject({ name: 'blue', namespace: 'vcluster-blue' })
  expect(JSON.stringify(renamed.overrides).match(/my-vcluster/g)).toHaveLength(1)
  expect(JSON.stringify(renamed.overrides)).toContain('"release":"blue"')
  const back = acted(renamed, { type: 'name', name: 'my-vcluster' })
  expect({ ...back, cluster: { ...back.cluster, confirmed: undefined } }).toEqual(own)
})

test('the starting point of a link is recognised', () => {
  for (const { id, deploymentMode } of allPresets)
    for (const some of deploymentMode
      ? [[]]
      : [[], ['offline'], allPresetOptions.map((option) => option.id)]) {
      const sent = some.reduce(
        (config, option) => withOption(config, option),
        onPlatform(onPreset(defaultConfig, id), 'aks'),
      )
      expect(withDetectedPreset({ ...sent, text: '', start: emptyStartingPoint })).toEqual(sent)
    }
  const changed = edited(ha, memory, '3Gi')
  expect(withDetectedPreset({ ...changed, text: '', start: emptyStartingPoint })).toEqual(changed)
  const file = { ...opened('a: 1\n'), text: '' }
  expect(withDetectedPreset(file)).toBe(file)
})
