import { describe, expect, it } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const release = (name: string, values: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: ${name}
spec:
  chart:
    spec: {chart: vcluster, version: 0.36.1}
  values:
${values.replaceAll(/^(?=.)/gm, '    ')}`
const misspelt = 'sync:\n  toHost:\n    ingreses: # for the shop\n      enabled: true\n'
const fine = 'telemetry:\n  enabled: false\n'
const overlays = (values: string, more = ''): Record<string, string> => ({
  'repo/base/release.yaml': release('team', values),
  'repo/base/kustomization.yaml': 'resources: [release.yaml]\n',
  'repo/dev/kustomization.yaml': 'namespace: dev\nresources: [../base]\n',
  'repo/prod/kustomization.yaml': `namespace: prod\nresources: [../base]\n${more}`,
})
const patch = (values: string): string =>
  `patches:\n  - patch: |\n${release('team', values)
    .replace(/ {2}chart:\n.*\n/, '')
    .replaceAll(/^(?=.)/gm, '      ')}`

async function fix(before: Readonly<Record<string, string>>, ...options: readonly string[]) {
  const files = { ...before }
  const writeFile = (name: string, text: unknown): Promise<void> => {
    files[name] = String(text)
    return Promise.resolve()
  }
  return { ...(await tryRun(['lint', 'repo', '--fix', '--write', ...options], files, { writeFile })), files }
}
const corrected = (files: Readonly<Record<string, string>>): object =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, text.replaceAll('ingreses', 'ingresses')]),
  )

const server = (host: string): string => `exportKubeConfig:\n  server: https://${host}\n`

const lint = async (values: string, ...options: readonly string[]): Promise<string> =>
  (await tryRun(['lint', 'a.yaml', ...options], { 'a.yaml': release('shop', values) })).out

const application = (line: string): Record<string, string> => ({
  'repo/app.yaml': `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: team}
spec:
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.36.1
    helm:
      values: |
        telemetry:
          enabled: false
          ${line}
        sync: {}
`,
})

describe('lint FOLDER', () => {
  it.each(['repo', 'repo/values.yaml'])('reports the old format in %s once', async (target) => {
    const text =
      'plugin: {}\nsyncer: {replicas: 1}\nenableHA: false\npreInstall: {}\nopenshift: {enable: false}\nsync: {ingresses: {enabled: true}}\n'
    const { out } = await tryRun(['lint', target], { 'repo/values.yaml': text })
    expect(out.match(/ error \S+/g)).toEqual([' error legacy-values-format'])
  })

  it('names a file with a line that is only a token as a template', async () => {
    const { out } = await tryRun(['lint', 'repo'], application('<MORE_SETTINGS>'))
    expect(out.match(/ error .*/g)).toEqual([
      ' error file-not-checked The virtual cluster in this template is not evaluated.',
    ])
    expect((await tryRun(['lint', 'repo'], application('more settings'))).out).toContain('values-unreadable')
  })

  it('prints an equal finding once, with its clusters, and counts the files', async () => {
    const { out } = await tryRun(['lint', 'repo'], overlays(misspelt))
    expect(out.match(/ error .*/g)).toEqual([expect.stringMatching(/\[.*dev.*, .*prod.*\]$/)])
    expect(out).toMatch(
      /files about vCluster: [1-9] checked as part .*, 0 checked alone, 0 not checked\n\n1 error/,
    )
  })

  it('does not pass if a build fails on the way to a release', async () => {
    const files = {
      'repo/release.yaml': release('team', fine),
      'repo/kustomization.yaml': 'resources: [release.yaml, quota.yaml]\n',
    }
    for (const output of ['text', 'json', 'sarif']) {
      const { code, out } = await tryRun(['lint', 'repo', '-o', output], files)
      expect(code).toBe(1)
      for (const word of ['file-not-checked', 'repo/kustomization.yaml', 'quota.yaml'])
        expect(out).toContain(word)
    }
  })

  it('finds a key that appears twice in a file with values', async () => {
    const { out } = await tryRun(['lint', 'repo'], {
      'repo/Chart.yaml':
        'apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies:\n  - {name: vcluster, version: 0.36.1, repository: "https://charts.loft.sh"}\n',
      'repo/values.yaml':
        'other: {a: 1, a: 2}\nvcluster:\n  telemetry: {enabled: true}\n  telemetry: {enabled: false}\n',
    })
    expect(out.match(/^\S+ warning value-key-twice/gm)).toEqual([
      'repo/values.yaml:4:1 warning value-key-twice',
    ])
  })
})

describe('lint FOLDER --fix --write', () => {
  const wrapped = {
    'repo/up.sh': 'helm install shop ./vcluster -f live.yaml -n shop\n',
    'repo/live.yaml':
      'vcluster:\n  controlPlane:\n    backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}\n',
  }

  it('writes below the key of the wrapper chart that a script installs', async () => {
    const chart = '{name: ours, version: 1.0.0, dependencies: [{name: vcluster, version: 0.36.1}]}'
    const { files } = await fix({ ...wrapped, 'repo/vcluster/Chart.yaml': chart })
    expect(files['repo/live.yaml']).toMatch(/^ {2}experimental:/m)
  })

  it('neither saves nor reports a fix that has no effect', async () => {
    const { files, err } = await fix(wrapped)
    expect(files).toEqual(wrapped)
    expect(err).toContain('was not changed')
    expect(err).not.toMatch(/^fixed/m)
  })

  it.each([
    ['the base of overlays', overlays(misspelt)],
    ['a patch in an overlay', overlays(fine, patch(misspelt))],
    [
      'several releases in a file',
      { 'repo/all.yaml': `${release('a', misspelt)}---\n${release('b', misspelt)}` },
    ],
  ])('repairs %s, and reports once', async (_, before) => {
    const { code, out, files } = await fix(before, '-o', 'json')
    expect(files).toEqual(corrected(before))
    expect(JSON.parse(out)).not.toContainEqual(expect.objectContaining({ severity: 'error' }))
    expect(code).toBe(0)
  })

  it('leaves a base alone if its fix would change another overlay', async () => {
    const before = overlays(server('a.example.org'), patch(server('localhost')))
    const { code, err, files } = await fix(before)
    expect(files).toEqual(before)
    expect(err).toContain('repo/base/release.yaml was not changed')
    expect(code).toBe(2)
  })
})

describe('an unknown namespace', () => {
  it('causes no finding that depends on it', async () => {
    const own = 'exportKubeConfig: {server: "https://shop.sales:443"}\n'
    expect(await lint(own)).not.toContain('export-server-san')
    expect(await lint(own, '--namespace', 'other')).toContain('export-server-san')
    expect(await lint(own.replace('sales', 'example.org'))).toContain('export-server-san')
  })

  it('is a placeholder in commands', async () => {
    const secret = 'controlPlane: {advanced: {serviceAccount: {imagePullSecrets: [{name: mirror}]}}}\n'
    expect(await lint(secret, '--verbose')).toMatch(/kubectl .*[= ]NAMESPACE\b/)
    expect(await lint(secret, '--verbose', '--namespace', 'sales')).toMatch(/kubectl .*[= ]sales\b/)
  })
})

it('skips an unreadable workflow in a hook', async () => {
  const files = { 'vcluster-e2e.yaml': 'name: vcluster\njobs:\n  test: {\n' }
  expect((await tryRun(['lint', '--skip-other-files', 'vcluster-e2e.yaml'], files)).code).toBe(0)
})

it.each([
  ['K3S_DATASTORE_ENDPOINT', /warning ha-sqlite-replicas Before an upgrade.*\n0 errors/s],
  ['OTHER', /error ha-sqlite-replicas/],
])('judges replicas of an old chart whose k3s has the variable %s', async (name, expected) => {
  const { out } = await tryRun(['lint', 'repo'], {
    'repo/up.sh': 'vcluster create old -f vcluster.yaml\n',
    'repo/vcluster.yaml': `enableHA: true\nreplicas: 2\nvcluster:\n  env: [{name: ${name}, value: 'postgres://db/vc'}]\n`,
  })
  expect(out).toMatch(expected)
})

describe('values for a chart before 0.20', () => {
  const old = release('a', 'multiNamespaceMode:\n  enabled: true\n').replace('0.36.1', '0.15.2')

  it('have no errors that only their conversion has, and one note', async () => {
    const { out, err } = await tryRun(['lint', 'repo'], { 'repo/a.yaml': old })
    expect(out).toContain('warning sync-namespaces After the conversion')
    expect(out).toContain('0 errors')
    expect(err.trim().split('\n')).toEqual([expect.stringContaining('"0.15.2" is not supported')])
  })
})

describe('an error of a file', () => {
  const files: Readonly<Record<string, string>> = {
    'repo/alone/vcluster.yaml': misspelt,
    'repo/script/values.yaml': `${misspelt}controlPlane: {distro: {}}\n`,
    'repo/flux/release.yaml': release('flux', misspelt),
  }
  const errors = async (path: string, all: typeof files): Promise<readonly string[]> =>
    (await tryRun(['lint', path], all)).out.match(/^\S+:\d+(?=:\d+ error value-key-unknown)/gm) ?? []

  it.each([
    {},
    { 'repo/script/up.sh': 'vcluster create a -f values.yaml' },
    { 'repo/flux/kustomization.yaml': 'resources: [release.yaml]' },
    { 'repo/flux/kustomization.yaml': 'resources: [release.yaml, gone.yaml]' },
    { 'repo/flux/kustomization.yaml': 'resources: [' },
    { 'repo/flux/kustomization.yaml': 'resources: []', 'repo/other.yaml': 'a: [' },
    { 'repo/kustomization.yaml': 'resources: [b.yaml]', 'repo/b.yaml': release('b', fine) },
  ])('is also one of its folder, with %j', async (others) => {
    const alone = await Promise.all(Object.keys(files).map((path) => errors(path, files)))
    expect(alone.flat()).toHaveLength(3)
    expect((await errors('repo', { ...files, ...others })).toSorted()).toEqual(alone.flat().toSorted())
  })
})
