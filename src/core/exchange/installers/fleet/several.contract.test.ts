import { load, loadAll } from 'js-yaml'
import { describe, expect, test } from 'vitest'
import { runCommands } from '../../../text/shell/run-commands.setup.ts'
import { scratchMachine } from '../../../text/shell/scratch-machine.setup.ts'
import type { DownloadFormatId } from '../targets.ts'
import { previews, twoTeams, written } from './written.fixture.ts'

const members = (replicas: number, enabled = true) => ({
  'controlPlane.backingStore.etcd.embedded.enabled': enabled,
  'controlPlane.statefulSet.highAvailability.replicas': replicas,
})

describe('deleting the file of a virtual cluster keeps its data', () => {
  test('Terraform refuses to destroy it, and the note says how to forget it', () => {
    const { texts, notes } = written('terraform', twoTeams)
    expect(texts['vclusters/main.tf']).toMatch(
      /^resource "helm_release" "vcluster" \{[^]*^ +lifecycle \{\s+prevent_destroy = true\n/m,
    )
    expect(notes.join()).toContain(`terraform -chdir=vclusters state rm 'helm_release.vcluster["NAME"]'`)
  })

  test('Argo CD preserves its objects, adds no finalizer and prunes nothing', () => {
    const set = load(written('argo-cd', twoTeams).texts['vclusters/applicationset.yaml'] ?? '')
    expect(set).toHaveProperty('spec.syncPolicy.preserveResourcesOnDeletion', true)
    expect(set).not.toHaveProperty('spec.template.metadata.finalizers')
    expect(set).toHaveProperty('spec.template.spec.syncPolicy', { syncOptions: ['CreateNamespace=true'] })
  })

  test('Flux prunes neither the release nor its namespace', () => {
    const { texts } = written('flux', twoTeams)
    expect(load(texts['vclusters/base/kustomization.yaml'] ?? '')).toMatchObject({
      resources: ['release.yaml'],
      commonAnnotations: {
        'kustomize.toolkit.fluxcd.io/prune': 'disabled',
        'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
      },
    })
    expect(loadAll(texts['vclusters/base/release.yaml'] ?? '')).toMatchObject([
      { kind: 'Namespace' },
      { kind: 'HelmRepository', spec: { url: 'https://charts.loft.sh' } },
      { kind: 'HelmRelease', spec: { chart: { spec: { sourceRef: { kind: 'HelmRepository' } } } } },
    ])
  })
})

describe('the script', () => {
  /** `get` is the answer of `kubectl get`. */
  function run(target: DownloadFormatId, values = {}, get = ':', edited = {}) {
    const { texts, commands } = written(target, twoTeams, values)
    const machine = scratchMachine(
      { ...texts, ...edited },
      { helm: ':', vcluster: ':', kubectl: `[ "$1" != get ] || ${get}` },
    )
    const { ok, calls } = machine.run(commands)
    return [...calls.slice(1), ok ? 'done' : 'stopped']
  }

  test.each([
    ['helm', '--install --create-namespace --reset-values --version=0.35.0'],
    ['vcluster', '--upgrade --connect=false --chart-version=0.35.0'],
  ] as const)(
    'for %s installs or upgrades each with its own version, and its own values last',
    (target, options) => {
      const [blue, red = '', end] = run(target, {}, ':', {
        'vclusters/clusters/red.yaml': '# Chart version: 0.35.0\n',
      })
      expect(blue).toMatch(/ blue .*version=0.36.1/)
      expect(red).toMatch(
        / red .*--namespace=vcluster-red .*--values=values.yaml --values=clusters\/red.yaml/,
      )
      expect(red.split(' ')).toEqual(expect.arrayContaining(options.split(' ')))
      expect(end).toBe('done')
    },
  )

  const get = /get statefulset\/blue .*--ignore-not-found --output=jsonpath=\{.spec.replicas\}/
  const upgrade = /upgrade .*--reset-values$/
  const inTwoStages = [get, /upgrade .*replicas=1$/, /wait .*readyReplicas\}=1 --timeout=\d/, upgrade, /done/]

  test.each([
    ['starts a new virtual cluster with one etcd member', members(3), ':', inTwoStages],
    ['continues after the first member', members(3), 'echo 1', inTwoStages],
    ['keeps the members of a running virtual cluster', members(3), 'echo 3', [get, upgrade, /done/]],
    ['does not take an unreachable host cluster for an empty one', members(3), 'false', [get, /stopped/]],
    ['needs one stage for one member', members(1), ':', [upgrade, /done/]],
    ['needs one stage for another store', members(3, false), ':', [upgrade, /done/]],
  ])('%s', (_, values, answer, expected) => {
    const calls = run('helm', values, answer).filter((call) => !call.includes('vcluster-red'))
    expect(calls).toEqual(expected.map((pattern) => expect.stringMatching(pattern)))
  })

  test('stops at a file without a version', () => {
    expect(run('helm', {}, ':', { 'vclusters/clusters/blue.yaml': '' })).toEqual(['stopped'])
  })
})

test.each([
  ['argo-cd', twoTeams, /^kubectl apply --filename=\S+\nargocd app sync vcluster-blue vcluster-red$/],
  ['flux', twoTeams, /^kubectl apply --filename=\S+$/],
  ['terraform', twoTeams, /^terraform -chdir=vclusters init\nterraform -chdir=vclusters apply$/],
  [
    'argo-cd',
    previews,
    /secret generic github-token --namespace=argocd --from-literal=token=TOKEN\n.*apply.*\n.*connect pr-1 .*vcluster-pr-1/,
  ],
  ['helm', previews, /can-i create namespaces\n.*can-i create clusterroles\nvcluster list/],
] as const)(
  'the steps for %s use the files that we write, which have no empty field (%#)',
  (target, fleet, expected) => {
    const { commands, texts, files, steps } = written(target, fleet)
    const calls = runCommands([commands])
      .map(({ program, args }) => [program, ...args].join(' '))
      .join('\n')
    expect(calls).toMatch(expected)
    expect(Object.keys(texts)).toEqual(
      expect.arrayContaining([...(calls.match(/(?<=--filename=)\S+/g) ?? [])]),
    )
    for (const { name, language } of files) expect(language).toBe(name.endsWith('.tf') ? 'hcl' : 'yaml')
    expect(
      Object.values(texts)
        .join()
        .match(/.*(?<!permissions)[:-] (?:""|''|\{\}|\[\]|null)$/gm) ?? [],
    ).toEqual(target === 'argo-cd' && fleet === twoTeams ? ['overrides: {}', 'overrides: {}'] : [])
    expect(steps.filter(({ id, title }) => !id || !title)).toEqual([])
  },
)

test.each([
  ['argo-cd', twoTeams, /overrides\.controlPlane\S+replicas to 1/],
  ['flux', twoTeams, /spec\.values\.controlPlane\S+replicas to 1/],
  ['terraform', twoTeams, / controlPlane\S+replicas to 1/],
  ['argo-cd', previews, /use 1 replica/],
  ['helm', previews, /use 1 replica/],
] as const)('%s warns if it would start several etcd members at once (%#)', (target, fleet, advice) => {
  expect(JSON.stringify(written(target, fleet, members(3)))).toMatch(advice)
  expect(JSON.stringify(written(target, fleet, members(1)))).not.toMatch(advice)
})

test('Argo CD rejects a file without a version, instead of installing another one', () => {
  expect(load(written('argo-cd', twoTeams).files[0]?.text ?? '')).toMatchObject({
    spec: { goTemplate: true, goTemplateOptions: ['missingkey=error'] },
  })
})

test('a fleet needs a name, and pull requests need a tool that can follow them', () => {
  expect(() => written('helm', { ...twoTeams, names: [] })).toThrow('at least one name')
  expect(() => written('flux', previews)).toThrow('no files for pull requests')
})

test('the file of a virtual cluster without own values takes appended settings', () => {
  expect(load(`${written('helm', twoTeams).texts['vclusters/clusters/red.yaml']}a: 1`)).toEqual({ a: 1 })
})

test.each([
  ['argo-cd', twoTeams, /Automatic sync is off/],
  ['flux', twoTeams, /outside the path of that bootstrap/],
  ['helm', twoTeams, /first line of its file.$/],
  ['vcluster', twoTeams, /CLI version 0\.36,/],
  ['helm', previews, /runner must be able to reach/],
  ['argo-cd', { ...previews, repository: 'git@git.example:a/b' }, /GitHub Enterprise/],
] as const)('%s says what its files cannot do (%#)', (target, fleet, note) =>
  expect(written(target, fleet).notes.join()).toMatch(note),
)

test.each([
  ['argo-cd', /repoURL: corp.example/],
  ['flux', /type: oci\s+url: oci:..corp.example/],
  ['terraform', /repository += "oci:..corp.example/],
] as const)('%s gets the chart from a private registry', (target, source) => {
  const { texts } = written(target, twoTeams, {
    'controlPlane.advanced.defaultImageRegistry': 'corp.example',
    'telemetry.enabled': false,
  })
  expect(Object.values(texts).join()).toMatch(source)
})
