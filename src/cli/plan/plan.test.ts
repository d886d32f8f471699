import { describe, expect, it, test } from 'vitest'
import { fluxKustomization } from '../../repositories/trace/find-clusters.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'
import { newestOf, withNewest } from '../../testing/versions.fixture.ts'

const claim = (size: string): string =>
  `controlPlane: {statefulSet: {persistence: {volumeClaim: {size: ${size}}}}}`
const helmRelease = (version: string, values: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: tenants}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}}
  values: {${values}}
`

const database = (password: string): string =>
  `controlPlane: {backingStore: {database: {external: {enabled: true, dataSource: "postgres://u:${password}@db/a"}}}}`

const terraform = (file: string): string => `resource "helm_release" "blue" {
  chart = "vcluster"
  values = [file("${file}")]
}
`
const tagged = (tag: string): string => `controlPlane: {distro: {k8s: {image: {tag: ${tag}}}}}`

const priority = (name: string): string =>
  `controlPlane: {statefulSet: {scheduling: {priorityClassName: ${name}}}}`
const etcdClaim = (size: string): string =>
  `controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {persistence: {volumeClaim: {size: ${size}}}}}}}}`
const replicated = (count: number): string =>
  `controlPlane: {backingStore: {etcd: {deploy: {enabled: true}}}, statefulSet: {highAvailability: {replicas: ${count}}}}`

describe('plan', () => {
  test.each([
    ['a rejected change', claim('5Gi'), claim('9Gi'), 1],
    ['a change that only restarts pods', '', 'telemetry: {enabled: false}', 0],
    ['no change', claim('9Gi'), claim('9Gi'), 0],
  ])('%s', async (_, from, to, code) => {
    const outcome = await tryRun(['plan', '--from', 'a', '--to', 'b', '--chart', '0.36'], { a: from, b: to })
    expect(outcome).toMatchObject({ code, err: '' })
  })

  it('fails for a download whose second file, with the secrets, is missing on a side', async () => {
    const comment = '# Also needs these settings, kept in do-not-commit/\n# - controlPlane.statefulSet.env\n'
    const files = {
      a: `telemetry: {enabled: false}\n${comment}`,
      secret: 'controlPlane: {statefulSet: {env: [{name: TOKEN, value: s3cr3t-w0rd}]}}',
    }
    const plan = (...more: string[]) => tryRun(['plan', '--from', 'a', '--to', 'a', ...more], files)
    const { code, out } = await plan()
    expect(code).toBe(1)
    expect(out).toContain('--from: A comment in a says that a second file sets controlPlane.statefulSet.env.')
    expect((await plan('--from', 'secret')).out).toContain('Add it with another --to.')
    expect((await plan('--from', 'secret', '--to', 'secret')).code).toBe(0)
  })

  // Kubernetes 1.36.2 rejects this port, and Helm 4.1.4 applies the other objects all the same.
  it('reports new errors in the values, but not those that run already', async () => {
    const port = 'controlPlane: {service: {spec: {type: NodePort}, httpsNodePort: 443}}'
    const args = ['plan', '--from', 'a', '--to', 'b', '--chart', '0.36']
    const { code, out } = await tryRun(args, { a: '', b: port })
    expect(code).toBe(1)
    expect(out).toContain('1. Fix the errors in the new values\n')
    expect(await tryRun(args, { a: port, b: `${port}\ntelemetry: {enabled: false}` })).toMatchObject({
      code: 0,
    })
  })

  // Kubernetes 1.34.3, Helm 4.2.0, chart 0.36.1: the old pod is deleted, and the API server rejects the new
  // one.
  it('checks what only the new values need on the host cluster', async () => {
    const args = ['plan', '--from', 'a', '--to', 'b', '--chart', '0.36']
    const { out } = await tryRun(args, { a: '', b: priority('high') })
    expect(out).toContain('2. Check the host cluster\n')
    expect(out).toContain('kubectl get priorityclass/high\n')
    const same = await tryRun(args, {
      a: priority('high'),
      b: `${priority('high')}\ntelemetry: {enabled: false}`,
    })
    expect(same.out).not.toContain('Check the host cluster')
    const json = await tryRun([...args, '-o', 'json'], { a: '', b: priority('high') })
    expect(JSON.parse(json.out)).toMatchObject({
      conditions: [{ needs: { kind: 'PriorityClass', namespace: null, name: 'high' } }],
    })
  })

  // Kubernetes 1.34.3, Helm 4.2.0, charts 0.35.3 and 0.36.1: the etcd pods keep running.
  it('does not count a rejected volume size as a restart of etcd', async () => {
    const args = ['plan', '--from', 'a', '--to', 'b', '--from-chart', '0.35', '--chart', '0.36']
    const { out } = await tryRun(args, { a: etcdClaim('10Gi'), b: etcdClaim('20Gi') })
    expect(out).toContain('Only the control plane restarts.')
  })

  it('names what a change takes away before the restart', async () => {
    const args = ['plan', '--from', 'a', '--to', 'b', '--chart', '0.36']
    const { out } = await tryRun(args, { a: replicated(3), b: replicated(1) })
    expect(out.split('\n')[0]).toContain('a node failure makes the API unavailable')
    expect((await tryRun(args, { a: replicated(1), b: replicated(3) })).out).not.toContain('node failure')
  })

  it('knows the upgrade path of k3s to a chart that rejects it', async () => {
    const files = { a: 'controlPlane: {distro: {k3s: {enabled: true, image: {tag: v1.31.5-k3s1}}}}' }
    const args = ['plan', '--from', 'a', '--to', 'a', '--from-chart', '0.30', '--chart', '0.38']
    const { code, out } = await tryRun(args, files)
    expect(code).toBe(1)
    expect(out).toContain('k3s is converted to k8s')
    // Kubernetes follows by one version at a time.
    const after = await tryRun([...args, '--only-values', '0.34'], files)
    expect(after.out).toBe('controlPlane:\n  distro:\n    k8s:\n      image:\n        tag: v1.33.4\n')
    expect(out).toContain('at most: controlPlane.distro.k8s.image.tag: v1.35.')
    expect(out).not.toContain('Upgrade Kubernetes to')
  })

  it('upgrades Kubernetes at the end if the values keep a version that the chart is not tested with', async () => {
    const files = { a: 'controlPlane: {distro: {k8s: {image: {tag: v1.33.4}}}}' }
    const args = ['plan', '--from', 'a', '--to', 'a', '--from-chart', '0.34', '--chart']
    const { out } = await tryRun([...args, '0.37'], files)
    expect(out.match(/^ +Kubernetes 1\.\d+/gm)?.map((text) => text.slice(-4))).toEqual([
      '1.34',
      '1.35',
      '1.36',
    ])
    expect(out.split('\n')[0]).toBe(
      withNewest('my-vcluster, 0.34.x to 0.37.x: 3 upgrades, the API is unavailable during each'),
    )
    expect((await tryRun([...args, '0.36'], files)).out).not.toContain('Upgrade Kubernetes to')
  })

  it('removes settings that a chart on the way removed, but no typos', async () => {
    const files = {
      a: 'experimental: {reuseNamespace: true}\ntelemetry: {enabled: false}',
      b: 'experimental: {reuseNamespaces: true}',
    }
    const args = ['plan', '--from', 'a', '--from-chart', '0.24', '--chart', '0.36', '--to']
    const same = await tryRun([...args, 'a'], files)
    expect(same.out).toContain('values-0.25.yaml has them migrated')
    expect(same.out).toContain('- 0.25: experimental.reuseNamespace is removed, because 0.25 lacks it.')
    expect(same.out).toContain('VERSION=0.36')
    expect((await tryRun([...args, 'b'], files)).out).toContain('Fix the values that Helm rejects')
  })

  it('promises nothing about a chart before 0.20, and prints no command that returns to it', async () => {
    const args = ['plan', '--from', 'a', '--to', 'a', '--from-chart', '0.19.7', '--chart', '0.20']
    const { out } = await tryRun(args, { a: '{}' })
    expect(out).toContain('Upgrade to 0.20')
    expect(out).not.toMatch(/Nothing restarts|--values=values\.backup/)
  })

  it('does not plan the removal of k0s', async () => {
    const files = { a: 'controlPlane: {distro: {k0s: {enabled: true}}}', b: '' }
    const args = ['plan', '--from', 'a', '--to', 'b', '--from-chart', '0.24', '--chart', '0.36']
    const { code, out } = await tryRun(args, files)
    expect(code).toBe(1)
    expect(out).toMatch(/Plan\n\n1\. Do not make this change\n/)
    expect(out).not.toContain('\n2. ')
  })

  it('prints the values of a file alone', async () => {
    const files = { a: helmRelease('0.34.2', 'telemetry: {enabled: false}'), b: helmRelease('0.36.1', '') }
    const args = ['plan', '--from', 'a', '--to', 'b', '--only-values', '0.35.3']
    expect(await tryRun(args, files)).toMatchObject({ err: '', out: 'telemetry:\n  enabled: false\n' })
  })

  it('reads names, versions and the installer from the files', async () => {
    const files = { a: helmRelease('0.35.3', ''), b: helmRelease('0.36.1', claim('9Gi')) }
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b'], files)
    expect(out).toContain('team, 0.35.3 to 0.36.1: ')
    expect(out).toContain('flux suspend helmrelease team --namespace=tenants')
    expect(out).toContain('pvc/data-team-0')
  })

  it('keeps the running patch release', async () => {
    const files = { a: helmRelease('0.36.0', ''), b: claim('9Gi') }
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b'], files)
    expect(out).toContain('team, on 0.36.0')
    const args = ['plan', '--from', 'a', '--to', 'b', '--chart', '0.36.1']
    expect((await tryRun(args, files)).out).toContain('team, 0.36.0 to 0.36.1')
  })

  it('asks for the Kubernetes version of the host if the upgrade depends on it', async () => {
    const files = { a: claim('9Gi'), b: claim('9Gi') }
    const args = ['plan', '--from', 'a', '--to', 'b', '--from-chart', '0.24', '--chart', '0.27']
    expect((await tryRun(args, files)).out).toContain('--kube-version')
    expect((await tryRun([...args, '--kube-version', '1.31'], files)).out).not.toContain(
      'Set it with --kube-version',
    )
  })

  it('prints the values files for its commands', async () => {
    const files = { a: 'controlPlane: {distro: {k3s: {enabled: true}}}', b: '' }
    const args = ['plan', '--from', 'a', '--to', 'b', '--from-chart', '0.30.5', '--chart', '0.34']
    expect((await tryRun(args, files)).out).toMatch(/VERSION=0\.31\.3 FILE=a\n.*VERSION=0\.32\.3 FILE=b\n/)
    expect((await tryRun([...args, '--values', '0.31'], files)).out).toContain('k3s:')
    expect((await tryRun([...args, '--values', '0.33'], files)).out).not.toContain('k3s:')
    expect((await tryRun([...args, '--values', '0.20'], files)).err).toContain('0.31, 0.32, 0.33')
  })

  it('prints the whole file that Flux installs from, or says why not', async () => {
    const [a, b] = [helmRelease('0.34.2', 'telemetry: {enabled: false}'), helmRelease('0.36.1', '')]
    const args = ['plan', '--from', 'a', '--to', 'b', '--values', '0.35']
    expect(await tryRun(args, { a, b })).toMatchObject({
      err: '',
      out: a.replace('0.34.2', newestOf('0.35')),
    })
    const elsewhere = a.replace('version: 0.34.2', 'version: "${version}"')
    const { err, out } = await tryRun([...args, '--from-chart', '0.34'], { a: elsewhere, b })
    expect([err.includes(`Change it to ${newestOf('0.35')}`), out]).toEqual([true, elsewhere])
  })

  it('shows the changed lines of the file in Markdown', async () => {
    const [a, b] = [helmRelease('0.35.3', database('hunter2')), helmRelease('0.36.1', database('hunter3'))]
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b', '-o', 'markdown'], { a, b })
    expect(out).toContain('\n-  chart: {spec: {chart: vcluster, version: 0.35.3}}\n+')
    expect(out).not.toContain('hunter')
  })

  it('upgrades Kubernetes one minor version at a time', async () => {
    const files = { a: tagged('v1.31.2'), b: tagged('v1.34.1') }
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b', '--chart', '0.34'], files)
    expect(out.match(/^ +Kubernetes 1\.\d+/gm)?.map((text) => text.slice(-4))).toEqual([
      '1.32',
      '1.33',
      '1.34',
    ])
  })

  it('starts at 0.20 for older releases', async () => {
    const files = { a: helmRelease('0.19.5', 'sync: {ingresses: {enabled: true}}'), b: '' }
    const args = ['plan', '--from', 'a', '--to', 'b', '--chart', '0.22']
    expect((await tryRun(args, files)).out).toMatch(
      /Check what runs\n[^]*Back up\n[^]*\d\. Upgrade to 0\.20\b/,
    )
    expect((await tryRun([...args, '--values', '0.20'], files)).out).toContain('toHost:\n    ingresses:')
  })

  it('says that a file is not what runs if its chart rejects it', async () => {
    const files = { a: 'controlPlane: {distro: {k8s: {image: {tag: v1.31.2}}}}' }
    const args = ['plan', '--from', 'a', '--to', 'a', '--from-chart', '0.24', '--chart', '0.32']
    const { code, err } = await tryRun(args, files)
    expect(code).toBe(1)
    expect(err).toContain(
      'a is not what runs: chart 0.24.2 rejects it.\n  controlPlane.distro.k8s.image exists only in 0.25',
    )
  })

  it('does not show secrets in Markdown', async () => {
    const files = { a: database('hunter2'), b: database('hunter3') }
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b', '-o', 'markdown'], files)
    expect(out).toContain('dataSource')
    expect(out).not.toContain('hunter')
  })

  it('is not certain about values that the files only refer to', async () => {
    const files = { a: terraform('old.yaml'), b: terraform('new.yaml') }
    const { code, out } = await tryRun(['plan', '--from', 'a', '--to', 'b'], files)
    expect(code).toBe(1)
    expect(out.split('\n')[1]).toContain('old.yaml')
    expect(out).toContain('cannot be determined')
    expect(out).not.toContain('Nothing restarts')
  })

  it('keeps comments short enough for GitHub', async () => {
    const labels = Array.from({ length: 3000 }, (_, index) => `label-${index}: "a long value of this label"`)
    const files = { a: '', b: `controlPlane: {statefulSet: {labels: {${labels.join(', ')}}}}` }
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b', '-o', 'markdown'], files)
    expect(out.length).toBeLessThan(65_536)
    expect(out).toContain('2900 more settings change.')
  })

  it('escapes markup from values', async () => {
    const host = 'controlPlane: {ingress: {annotations: {"<img src=x>|`a`": b}}}'
    const { out } = await tryRun(['plan', '--from', 'a', '--to', 'b', '-o', 'markdown'], { a: '', b: host })
    expect(out).toContain(String.raw`\<img src=x\>\|\`a\``)
  })

  test.each([
    [['plan'], '--from is missing'],
    [['plan', '--from', 'a'], '--to is missing'],
    [['plan', '--from', 'a', '--to', 'a', '-o', 'xml'], '"xml"'],
    [['plan', '--from', 'a', '--to', 'a', '--chart', '0.1'], '0.20 to'],
    [['plan', '--batch', '--from', 'a'], '--batch takes no other option'],
  ])('%j is a usage error', async (args, text) => {
    const { code, err } = await tryRun(args, { a: '' })
    expect(code).toBe(2)
    expect(err).toContain(text)
  })
})

describe('plan with files and folders', () => {
  const files = {
    'fleet/a.yaml': helmRelease('0.35.3', 'deploy: {volumeSnapshotController: {enabled: true}}'),
    'fleet/b.yaml': helmRelease('0.34.1', '').replace('team', 'blue|x'),
    'fleet/c.yaml': 'kind: Deployment\n',
  }

  it('lists the next safe upgrade of each virtual cluster', async () => {
    const { code, out, err } = await tryRun(['plan', 'fleet'], files)
    expect([code, err]).toEqual([1, ''])
    expect(out).toMatch(new RegExp(withNewest('^team .* Removed setting .*0.36.x with 1 fix'), 'm'))
    expect(out).toMatch(new RegExp(withNewest('^blue.x .* 0.35.x then'), 'm'))
    expect(out).toContain('Files without vCluster: 1')
    expect((await tryRun(['plan', 'fleet/b.yaml'], files)).code).toBe(0)
  })

  it('prints the same as Markdown and JSON', async () => {
    expect((await tryRun(['plan', 'fleet', '-o', 'markdown'], files)).out).toContain(String.raw`| blue\|x |`)
    const { out } = await tryRun(['plan', 'fleet', '-o', 'json'], files)
    expect(JSON.parse(out)).toMatchObject({
      clusters: [
        {
          name: 'team',
          state: 'blocked',
          file: 'fleet/a.yaml',
          next: { version: newestOf('0.36'), fixes: 1 },
        },
        { name: 'blue|x', state: 'ready', blockers: [] },
      ],
      others: 1,
    })
  })

  test.each([
    [['plan', 'fleet', '--to', 'a'], '--to is about one change'],
    [['plan', 'fleet', '--from-chart', '0.1'], '0.20 to'],
    [['plan', 'fleet/c.yaml'], 'no vCluster configuration'],
  ])('%j is a usage error', async (args, text) => {
    const { code, err } = await tryRun(args, files)
    expect([code, err.includes(text)]).toEqual([2, true])
  })
})

test('a batch answers each line, even invalid ones', async () => {
  const lines = [
    { id: 1, from: { chart: '0.36', values: claim('5Gi') }, to: { chart: '0.36', values: {} } },
    { id: 2, from: { chart: '0.36' }, to: { values: {} } },
    { id: 3, from: { chart: '0.2' }, to: { chart: '0.36' } },
    { id: 4, from: { chart: '0.36', values: 'a: [' }, to: { chart: '0.36' } },
  ]
  const text = [...lines.map((line) => JSON.stringify(line)), '{'].join('\n')
  const { out } = await tryRun(['plan', '--batch'], { '-': text })
  const answers = out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as object)
  expect(answers).toEqual([
    { id: 1, effects: [{ effect: 'no-restart', severity: 'info', steps: [] }] },
    { id: 2, error: { kind: 'schema', message: expect.stringContaining('to.chart') as string } },
    {
      id: 3,
      error: { kind: 'schema', message: expect.stringContaining('"0.2"') as string },
    },
    { id: 4, error: { kind: 'schema', message: expect.stringContaining('from.values') as string } },
    { id: null, error: { kind: 'yaml', message: expect.any(String) as string } },
  ])
})

const fluxRelease = (name: string): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: ${name}, namespace: vc-${name} }
spec:
  chart: { spec: { chart: vcluster, version: 0.34.3 } }
  values: { controlPlane: { coredns: { enabled: true } } }
`

test('running virtual clusters are listed, and compared with their files', async () => {
  const list = `NAME   NAMESPACE   REVISION   UPDATED                                   STATUS     CHART            APP VERSION
crm    vc-crm      1          2026-12-01 10:00:00.000000 +0000 UTC      deployed   vcluster-0.33.1  0.33.1
test   vc-test     1          2026-12-01 10:00:00.000000 +0000 UTC      deployed   vcluster-0.36.1  0.36.1
`
  const files = { 'facts.txt': list, 'crm.yaml': fluxRelease('crm'), 'gone.yaml': fluxRelease('gone') }
  const alone = await tryRun(['plan', '--cluster', 'facts.txt'], files)
  expect(alone.out).toMatch(/^crm .*0\.33\.1/m)
  const both = await tryRun(['plan', 'crm.yaml', 'gone.yaml', '--cluster', 'facts.txt'], files)
  expect(both.out).toMatch(/^crm .*runs instead.*runs 0\.33\.1, Git says 0\.34\.3$/m)
  expect(both.out).toMatch(/^gone .*in Git, but does not run$/m)
  expect(both.out).toMatch(/^test .*runs, but is not in Git$/m)
})

test('a release without a visible installer fails the plan only if it is the one that runs', async () => {
  const list = `NAME   NAMESPACE   REVISION   UPDATED                                   STATUS     CHART            APP VERSION
crm    vc-crm      1          2026-12-01 10:00:00.000000 +0000 UTC      deployed   vcluster-0.34.3  0.34.3
`
  const files = {
    'facts.txt': list,
    'repo/west/sync.yaml': fluxKustomization('flux-system', 'west'),
    'repo/east/crm.yaml': fluxRelease('crm').replace('0.34.3', '0.15.0'),
  }
  const withoutFacts = await tryRun(['plan', 'repo'], files)
  expect(withoutFacts.out).toContain('crm: We did not find what installs it.')
  expect(withoutFacts.out).toMatch(/^crm .*Unknown version/m)
  expect(withoutFacts.code).toBe(0)
  const args = ['plan', 'repo', '--cluster', 'facts.txt']
  expect((await tryRun(args, files)).code).toBe(1)
  expect((await tryRun(args, { ...files, 'repo/west/crm.yaml': fluxRelease('crm') })).code).toBe(0)
})

const workers = (...nodes: readonly string[]): string =>
  `experimental: {docker: {nodes: [${nodes.join(', ')}]}}`
const planned = (a: string, b: string, ...args: readonly string[]) =>
  tryRun(['plan', '--from', 'a', '--to', 'b', '--chart', '0.38', ...args], { a, b })

describe('without a host cluster', () => {
  const standalone = 'controlPlane: {standalone: {enabled: true}}'

  test('new settings of Standalone need a restart, and a new version the install script', async () => {
    const { out } = await planned(standalone, `${standalone}\nlogging: {encoding: json}`)
    expect(out).toContain('/etc/vcluster/vcluster.yaml &&\n     systemctl restart vcluster.service')
    expect(out).not.toMatch(/helm|install-standalone/)
    const upgrade = await planned(standalone, standalone, '--from-chart', '0.36')
    expect(upgrade.out).toMatch(/v0\.37\.\d+\/install-standalone[^]*v0\.38\.\d+\/install-standalone/)
    expect(upgrade.out).toContain('these commands are inferred')
  })

  test('a version without backups is not told to restore one', async () => {
    const { out } = await planned(standalone, standalone, '--from-chart', '0.31', '--chart', '0.32')
    expect(out).toContain('has no backup that can be')
    expect(out).not.toContain('Then restore that backup')
  })

  test.each([
    [workers('{name: a}'), '0.38', /--values=b\s+(?:\\\s+)?--values=do-not-commit\/s/],
    [standalone, '0.38', /Merge b, do-not-commit\/s into merged.yaml/],
    [standalone, '0.37', /Merge b, do-not-commit\/s into merged.yaml[^]*merged.yaml[^]*install-standalone/],
  ])('the file with the secrets is applied too: %s from %s', async (a, chart, expected) => {
    const files = { a, b: `${a}\nlogging: {encoding: json}`, 'do-not-commit/s': 'platform: {project: p}' }
    const { out } = await tryRun(
      `plan --from a --to b --to do-not-commit/s --from-chart ${chart} --chart 0.38`.split(' '),
      files,
    )
    expect(out).toMatch(expected)
  })

  test.each([
    [
      'a removed worker',
      workers('{name: a}', '{name: b}'),
      workers('{name: a}'),
      'are deleted, with their volumes',
    ],
    ['an empty file', workers('{name: a}'), '', 'are deleted, with their volumes'],
    [
      'a changed worker',
      workers('{name: a}'),
      workers('{name: a, env: [A=1]}'),
      'An existing worker ignores this',
    ],
    ['a first worker', '', workers('{name: a}'), 'this plan is for the Docker driver'],
  ])('Docker: %s', async (_, from, to, expected) => {
    const { out } = await planned(from, to)
    expect(out).toContain(expected)
    expect(out).toContain('vcluster create NAME --values=b --upgrade')
  })

  test('pods cannot become Standalone, but a file need not show it', async () => {
    const { code, out } = await planned('', standalone)
    expect([code, out]).toEqual([1, expect.stringContaining('cannot become Standalone')])
    const stated = await planned('', 'logging: {encoding: json}', '--installer', 'standalone')
    expect(stated.out).toContain('systemctl restart')
  })
})
