import { describe, expect, test } from 'vitest'
import { summariseEffect } from '../../core/cluster/changes/effect.ts'
import type { ConfigPatch } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook, type RunbookBlock } from './runbook.ts'
import { sampleValues } from './sample-values.fixture.ts'

const of = (name: string): JsonObject => sampleValues[name]?.[0] ?? {}

/** The blocks of a section; empty if it is missing. */
async function blocksOf(
  id: string,
  chart: string,
  ...patches: readonly ConfigPatch[]
): Promise<readonly RunbookBlock[]> {
  const { sections } = buildRunbook(await runbookCase(chart, ...patches))
  return sections.find((section) => section.id === id)?.blocks ?? []
}

const commandsIn = (blocks: readonly RunbookBlock[]): readonly string[] =>
  blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : []))

describe('backup', () => {
  test.each([
    ['0.20', 'embedded SQLite', '"kind":"VolumeSnapshot"'],
    ['0.23', 'embedded etcd', '"kind":"VolumeSnapshot"'],
    ['0.24', 'k0s', '"kind":"VolumeSnapshot"'],
    ['0.24', 'embedded SQLite', 'vcluster snapshot my-vcluster'],
    ['0.30', 'embedded SQLite', 'vcluster snapshot create my-vcluster'],
    ['0.36', 'embedded etcd', 'vcluster snapshot get my-vcluster'],
    ['0.36', 'deployed etcd', '--endpoints=https://127.0.0.1:2379'],
    ['0.36', 'external etcd', '--endpoints=https://etcd.example:2379'],
    ['0.36', 'MySQL', 'mysqldump --host=db.example --port=3307'],
    ['0.36', 'PostgreSQL', 'pg_dump --host=db.example --port=5432'],
  ])('%s, %s: %s', async (chart, name, words) => {
    const commands = commandsIn(await blocksOf('back-up', chart, { overrides: of(name) }))
    expect(commands.join('\n')).toContain(words)
  })

  test.each([
    ['0.33', []],
    ['0.34', ['vcluster snapshot create', 'vcluster restore']],
  ])('snapshot commands of %s name the driver where they accept one', async (chart, verbs) => {
    const blocks = await Promise.all(['back-up', 'restore'].map((id) => blocksOf(id, chart)))
    const commands = commandsIn(blocks.flat())
      .flatMap((text) => text.split(/(?<!\\)\n/))
      .filter((text) => text.includes('--driver=helm'))
    expect(commands.flatMap((text) => /vcluster (?:snapshot \w+|restore)/.exec(text) ?? [])).toEqual(verbs)
  })

  test('unsupported stores have no vCluster snapshots', async () => {
    const all = await Promise.all(
      ['0.24', '0.36'].flatMap((chart) =>
        ['back-up', 'restore'].map((id) => blocksOf(id, chart, { overrides: of('deployed etcd') })),
      ),
    )
    expect(all.flatMap(commandsIn).filter((text) => /^ *vcluster /m.test(text))).toEqual([])
  })
})

const ids = async (chart: string, ...patches: readonly ConfigPatch[]): Promise<readonly string[]> =>
  buildRunbook(await runbookCase(chart, ...patches)).sections.map(({ id }) => id)

describe('sections', () => {
  const always = [
    'prerequisites',
    'install',
    'verify',
    'connect',
    'first-pod',
    'back-up',
    'restore',
    'damaged-database',
    'lost-namespace',
    'upgrade',
    'certificates',
    'failures',
    'scale',
    'stays',
    'remove',
  ]

  test('one replica has no failover', async () => expect(await ids('0.36')).toEqual(always))
  test('several replicas have a failover', async () =>
    expect(await ids('0.36', { overrides: of('deployed etcd') })).toContain('fail-over'))
  test('private nodes have instructions to join', async () =>
    expect(await ids('0.36', { overrides: of('private nodes') })).toContain('join-nodes'))
  test('an emptyDir cannot be restored', async () =>
    expect(await ids('0.36', { overrides: of('SQLite in an emptyDir') })).not.toContain('restore'))
  test('an upgrade has no installation', async () => {
    const sections = await ids('0.36', { release: { isUpgrade: true } })
    expect(sections).not.toContain('install')
  })
  test('rejected values have no runbook', async () => {
    const { sections } = buildRunbook(await runbookCase('0.36', { overrides: { nonsense: true } }))
    expect(sections).toMatchObject([{ id: 'missing', blocks: [{ kind: 'warning' }] }])
  })
  test('ids are unique', async () => {
    const found = await ids('0.36', { overrides: of('private nodes'), release: { isUpgrade: true } })
    expect(new Set(found).size).toBe(found.length)
  })
})

test('the first member of embedded etcd starts alone', async () => {
  const commands = commandsIn(await blocksOf('install', '0.36', { overrides: of('embedded etcd') }))
  expect(commands).toEqual([
    'kubectl create namespace vcluster-my-vcluster',
    expect.stringContaining('kubectl create secret generic vcluster-platform-api-key'),
    expect.stringMatching(/--set=\S+\.replicas=1\nkubectl wait [^]*readyReplicas}=1/),
    expect.stringMatching(/^helm upgrade [^]*--reuse-values[^]*replicas=3[^]*readyReplicas}=3/),
  ])
})

describe.each([
  ['flux', 'flux suspend helmrelease', 'flux resume helmrelease'],
  ['argo-cd', 'kubectl patch application.argoproj.io', 'kubectl apply'],
] as const)('with %s', (tool, pause, resume) => {
  const by: ConfigPatch = { cluster: { tool } }

  test.each([
    ['restore', 'deployed etcd'],
    ['restore', 'embedded SQLite'],
  ])('%s of %s pauses the tool before anything that it would undo', async (id, name) => {
    const commands = commandsIn(await blocksOf(id, '0.36', { overrides: of(name) }, by))
    const undone = commands.flatMap((text, index) =>
      /^ *(?:kubectl (?:scale|delete statefulset)|vcluster restore)/m.test(text) ? [index] : [],
    )
    const [paused, resumed] = [pause, resume].map((words) =>
      commands.findIndex((text) => text.startsWith(words)),
    )
    expect(undone.length).toBeGreaterThan(0)
    expect(paused).toBe(Math.min(...undone) - 1)
    expect(resumed).toBe(Math.max(...undone) + 1)
  })

  test('no section installs, upgrades or removes it with Helm', async () => {
    const { sections } = buildRunbook(await runbookCase('0.36', { overrides: of('deployed etcd') }, by))
    const commands = sections.flatMap(({ blocks }) => commandsIn(blocks)).join('\n')
    expect(commands).not.toMatch(/^(?:helm (?:upgrade|uninstall|rollback)|vcluster (?:create|delete))/m)
  })
})

test('one of several virtual clusters is paused through their ApplicationSet', async () => {
  const fleet = { kind: 'several', names: ['my-vcluster', 'b'], repository: '' } as const
  const blocks = await blocksOf('restore', '0.36', { cluster: { tool: 'argo-cd', fleet } })
  expect(commandsIn(blocks).join('\n')).toMatch(
    /application.argoproj.io\/vcluster-my-vcluster[^]*applicationset.argoproj.io\/vclusters /,
  )
})

test('only charts before 0.33 reject a different store', async () => {
  const [old, recent] = await Promise.all(
    ['0.32', '0.36'].map(async (chart) => JSON.stringify(await blocksOf('stays', chart))),
  )
  expect(old).toContain(summariseEffect('store-refused'))
  expect(recent).toContain(summariseEffect('store-unchecked'))
})

const certificates = async (chart: string): Promise<string> =>
  commandsIn(await blocksOf('certificates', chart)).join('\n')

test('certificate commands depend on the version', async () => {
  expect(await certificates('0.36')).toContain('vcluster certs check my-vcluster')
  expect(await certificates('0.27')).toContain('vcluster certs rotate my-vcluster')
  expect(await certificates('0.26')).toBe('')
  expect(await certificates('0.25')).toBe('')
  expect(JSON.stringify(await blocksOf('certificates', '0.30'))).toContain('does not renew')
})

test.each(['0.26', '0.29', '0.32'])('k3s on %s renews its certificates with a restart', async (chart) => {
  const blocks = await blocksOf('certificates', chart, { overrides: of('k3s') })
  expect(JSON.stringify(blocks)).toContain('only when its pod starts')
  expect(commandsIn(blocks)).toEqual([expect.stringContaining('rollout restart')])
})

test.each(['SQLite in an emptyDir', 'deployed etcd without claims'])(
  '%s gets no rotation, which would delete its data',
  async (name) => {
    const blocks = await blocksOf('certificates', '0.36', { overrides: of(name) })
    expect(commandsIn(blocks)).toEqual([expect.stringContaining('certs check')])
  },
)

test('an Ingress explains TLS passthrough', async () => {
  const ingress = { controlPlane: { ingress: { enabled: true, host: 'vc.example.com' } } }
  const output = JSON.stringify(await blocksOf('connect', '0.36', { overrides: ingress }))
  expect(output).toContain('--enable-ssl-passthrough')
  expect(output).toContain('Kubernetes Ingress Controller Fake Certificate')
})

test.each([
  { version: '0.37.6', seconds: 126 },
  { version: '0.37.7', seconds: 33 },
])('a deleted leader of $version is replaced within $seconds seconds', async ({ version, seconds }) => {
  const input = await runbookCase('0.37', { overrides: of('deployed etcd') })
  const { sections } = buildRunbook({ ...input, catalog: { ...input.catalog, chartVersion: version } })
  expect(JSON.stringify(sections.find(({ id }) => id === 'fail-over'))).toContain(
    `Within about ${seconds} seconds`,
  )
})

test('strict zone rules need zones', async () => {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'DoNotSchedule',
    minDomains: 3,
    labelSelector: { matchLabels: { app: 'vcluster' } },
  }
  const statefulSet = { scheduling: { topologySpreadConstraints: [constraint] } }
  const output = await blocksOf('prerequisites', '0.36', { overrides: { controlPlane: { statefulSet } } })
  expect(JSON.stringify(output)).toContain('in at least 3 zones')
})

const embeddedNamespaces = { sync: { toHost: { namespaces: { enabled: true } } } }

test.each([
  ['0.36', {}, 'helm uninstall'],
  // Helm leaves synced namespaces behind, and the CLI deletes more than the virtual cluster by default.
  ['0.36', embeddedNamespaces, 'vcluster delete my-vcluster --keep-pvc --auto-delete-namespace=false'],
])('removal with chart %s and %j: %s', async (chart, overrides, words) => {
  const removal = commandsIn(await blocksOf('remove', chart, { overrides })).join('\n')
  expect(removal).toContain(words)
})

test('a release of another tool is removed with that tool', async () => {
  const installer = { tool: 'argo-cd', name: 'a', namespace: 'argocd' } as const
  const cluster = { previous: { chart: '0.36', values: {}, installer } }
  const all = buildRunbook(await runbookCase('0.36', { cluster, release: { isUpgrade: true } }))
  expect(JSON.stringify(all)).not.toMatch(/helm (?:uninstall|status|get)/)
})

test.each([
  ['0.31.2', false],
  ['0.31.3', true],
  ['0.32.1', false],
  ['0.33.1', false],
  ['0.33.2', true],
  ['0.34.0', true],
])('certificates are renewed at run time in %s: %s', async (chartVersion, isRenewed) => {
  const input = await runbookCase(chartVersion.slice(0, 4))
  const { sections } = buildRunbook({ ...input, catalog: { ...input.catalog, chartVersion } })
  expect(JSON.stringify(sections.find(({ id }) => id === 'certificates')).includes('while it runs')).toBe(
    isRenewed,
  )
})

test('an upgrade takes the chart from the same registry as the installation', async () => {
  const overrides = {
    controlPlane: { advanced: { defaultImageRegistry: 'reg.example' } },
    telemetry: { enabled: false },
  }
  expect(commandsIn(await blocksOf('upgrade', '0.36', { overrides })).join()).toContain('oci://reg.example/')
})

test.each([
  ['terraform', 4],
  ['flux', 0],
] as const)('with %s, the runbook names a rebuild of etcd as a way out %i times', async (tool, count) => {
  const overrides = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } }
  const runbook = buildRunbook(await runbookCase('0.36', { overrides, cluster: { tool } }))
  expect(JSON.stringify(runbook).match(/a rebuild of etcd/gi) ?? []).toHaveLength(count)
})
