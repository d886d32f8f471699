import { expect, test } from 'vitest'
import {
  app,
  appSet,
  chartFields,
  fluxEntryPoint,
  evaluate,
  fluxKustomization,
  holder,
  object,
  release,
  wrapper,
} from './find-clusters.fixture.ts'

const kustomization = (folder: string, text: string): string => `=== ${folder}/kustomization.yaml\n${text}`
const base = `${kustomization('base', 'resources: [r.yaml]')}\n=== base/r.yaml\n`
const overlay = (name: string): string => kustomization(name, `{resources: [../base], namePrefix: ${name}-}`)
const list = (name: string): string => `list: {elements: [{name: ${name}}]}`
const chartOf = (folder: string, template: string): string =>
  `=== ${folder}/Chart.yaml\n{apiVersion: v2, name: apps, version: 1.0.0}\n=== ${folder}/templates/a.yaml\n${template}`

test.each<[string, readonly string[], readonly string[], readonly string[]]>([
  [
    'Flux without an entry point',
    ['=== eu/a.yaml', fluxKustomization('a', 'one'), base + release('r'), overlay('one')],
    ['one-r'],
    [],
  ],
  [
    'a FluxInstance',
    [
      '=== eu/a.yaml',
      object('fluxcd.controlplane.io/v1', 'FluxInstance', 'flux', 'spec: {sync: {path: eu}}'),
      release('a'),
      '=== b.yaml',
      release('b'),
    ],
    ['a'],
    ['b.yaml'],
  ],
  [
    'the root of another repository',
    [
      fluxEntryPoint,
      fluxKustomization('a', './', 'sourceRef: {name: other}'),
      release('a'),
      '=== b.yaml',
      release('b'),
    ],
    ['a'],
    ['b.yaml', 'eu/sync.yaml'],
  ],
  [
    'a Kustomization in its own folder',
    [
      fluxEntryPoint,
      fluxKustomization('all', 'a'),
      '=== a/ks.yaml',
      fluxKustomization('a', 'a'),
      release('a'),
    ],
    ['a'],
    [],
  ],
  [
    'a folder that two Kustomizations apply',
    [fluxEntryPoint, fluxKustomization('a', 'eu/a'), '=== eu/a/r.yaml', release('a')],
    ['a'],
    [],
  ],
  [
    'a folder for two remote host clusters',
    [
      fluxEntryPoint,
      fluxKustomization('a', 'a', 'kubeConfig: {secretRef: {name: a}}'),
      fluxKustomization('b', 'a', 'kubeConfig: {secretRef: {name: b}}'),
      '=== a/r.yaml',
      release('a'),
    ],
    ['a', 'a'],
    [],
  ],
  [
    'an overlay that nothing installs',
    [fluxEntryPoint, fluxKustomization('a', 'one'), base + release('r'), overlay('one'), overlay('two')],
    ['one-r'],
    ['two/kustomization.yaml'],
  ],
  [
    'a file that its kustomization leaves out',
    ['=== a.yaml', app('a', 'path: base'), base + release('a'), '=== base/b.yaml', release('b')],
    ['a'],
    ['base/b.yaml'],
  ],
  ['Applications in overlays', [base + app('a'), overlay('one'), overlay('two')], ['one-a', 'two-a'], []],
  [
    'Applications in overlays, of which one is installed',
    ['=== a.yaml', app('root', 'path: one'), base + app('a'), overlay('one'), overlay('two')],
    ['one-a'],
    ['two/kustomization.yaml'],
  ],
  [
    'a patch for an ApplicationSet',
    [
      base + appSet(list('a')),
      kustomization('one', '{resources: [../base], patches: [{path: p.yaml}]}'),
      '=== one/p.yaml',
      appSet(list('b')),
    ],
    ['b'],
    [],
  ],
  [
    'an Application that installs its own folder',
    [base + app('root', 'path: base') + app('a'), '=== b.yaml', app('b')],
    ['a'],
    ['b.yaml'],
  ],
  [
    'Applications that install each other',
    ['=== a/a.yaml', app('a', 'path: b'), '=== b/b.yaml', app('b', 'path: a'), app('c')],
    ['c'],
    [],
  ],
  [
    'an Application that two others install',
    ['=== a.yaml', app('a', 'path: c'), '=== b.yaml', app('b', 'path: c'), '=== c/c.yaml', app('c')],
    ['c'],
    [],
  ],
  ['Applications that Flux installs', [fluxEntryPoint, app('a'), '=== b.yaml', app('b')], ['a'], ['b.yaml']],
  [
    'an ApplicationSet next to a root',
    ['=== a.yaml', app('root', 'path: a'), '=== a/a.yaml', app('a'), '=== b.yaml', appSet(list('b'))],
    ['a', 'b'],
    [],
  ],
  [
    'an ApplicationSet that a root leaves out',
    [
      '=== a.yaml',
      app('root', 'path: a'),
      '=== a/a.yaml',
      appSet(list('a')),
      '=== b.yaml',
      appSet(list('b')),
    ],
    ['a'],
    ['b.yaml'],
  ],
  [
    'an Application with other software',
    ['=== a.yaml', app('a', 'path: a'), '=== a/a.yaml', holder('Secret', 'a', '{}'), base + release('b')],
    ['b'],
    [],
  ],
  [
    'a chart for unknown Applications',
    ['=== a.yaml', appSet('clusters: {}', `path: 'charts/{{name}}'`), wrapper('charts/a')],
    [],
    ['a.yaml'],
  ],
  [
    'a chart whose Application fails',
    ['=== a.yaml', app('a', 'path: a, helm: {valueFiles: [x.yaml]}'), wrapper('a')],
    [],
    ['a.yaml'],
  ],
  [
    'a chart with empty settings for a folder',
    ['=== a.yaml', app('a', 'path: a, directory: {recurse: false}'), wrapper('a')],
    ['a'],
    [],
  ],
  [
    'two Applications with one name',
    ['=== a.yaml', appSet('list: {elements: [{name: a}, {name: a}]}')],
    ['a'],
    ['a.yaml'],
  ],
  [
    'an unreadable file of a generator',
    ['=== a.yaml', appSet(`git: {files: [{path: '*.json'}]}`), '=== b.json', '{'],
    [],
    ['a.yaml', 'b.json'],
  ],
  [
    'an unknown ref',
    ['=== a.yaml', app('a', `${chartFields}, helm: {valueFiles: [$x/a.yaml]}`)],
    [],
    ['a.yaml'],
  ],
  [
    'a chart of releases',
    [fluxEntryPoint, release('all', '', 'chart: {spec: {chart: ./c}}'), chartOf('c', release('a'))],
    ['a'],
    [],
  ],
  ['a chart of Applications that nothing installs', [chartOf('c', app('a'))], ['a'], []],
  [
    'a library chart in another folder',
    [
      '=== a.yaml',
      app('root', 'path: c'),
      chartOf('c', app('{{ include "name" . }} ')).replace(
        '}',
        `, dependencies: [{name: lib, version: 1.0.0, repository: 'file://../lib'}]}`,
      ),
      '=== lib/Chart.yaml\n{apiVersion: v2, name: lib, version: 1.0.0, type: library}',
      '=== lib/templates/_a.tpl\n{{ define "name" }}a{{ end }}',
    ],
    ['a'],
    [],
  ],
  [
    'a source that is absent',
    [fluxEntryPoint, release('a', '', 'chartRef: {kind: OCIRepository, name: x}')],
    [],
    ['eu/sync.yaml'],
  ],
  [
    'a wrapper chart elsewhere',
    [
      '=== a.yaml',
      app('a', 'chart: team, helm: {valuesObject: {vcluster: {}}}'),
      '=== b.yaml',
      app('b', 'chart: vcluster-platform'),
    ],
    [],
    ['a.yaml'],
  ],
  [
    'a wrapper chart in helmCharts',
    [kustomization('a', 'helmCharts: [{name: team, releaseName: a}]'), wrapper('a/charts/team')],
    ['a'],
    [],
  ],
  [
    'a patch for a rendered object',
    [
      kustomization(
        'a',
        `helmCharts: [{name: vcluster}]\npatches: [{path: p.yaml}, {target: {name: release-name}, patch: '- {op: remove, path: /x}'}]`,
      ),
      '=== a/p.yaml',
      object('apps/v1', 'StatefulSet', 'a', ''),
    ],
    ['release-name'],
    [],
  ],
  [
    'kustomizations in a circle',
    [kustomization('a', 'resources: [../b]'), kustomization('b', 'resources: [../a]')],
    [],
    ['a/kustomization.yaml'],
  ],
])('lists what runs, and reports the rest: %s', (_, parts, names, named) => {
  expect(evaluate(...parts)).toMatchObject({ names, named })
})

const folder = (name: string): string =>
  `=== ${name}/r.yaml\n${release('r', 'valuesFrom: [{kind: ConfigMap, name: v}]')}=== ${name}/v.yaml\n${holder('ConfigMap', 'v', `{values.yaml: 'at: ${name}'}`)}`

test('keeps the objects of host clusters apart', () => {
  const set = appSet('list: {elements: [{name: eu}, {name: us}]}', `path: '{{name}}'`, `name: '{{name}}'`)
  for (const start of ['', `=== a.yaml\n${set}`])
    expect(evaluate(start, folder('eu'), folder('us')).values).toEqual([{ at: 'eu' }, { at: 'us' }])
})

test('renders helmCharts in the nearest namespace, without the nulls of valuesInline', () => {
  const charts =
    'helmCharts: [{name: vcluster, releaseName: a, namespace: own, valuesInline: {a: null}}, {name: vcluster, releaseName: b}]'
  const found = evaluate(
    kustomization('base', charts),
    kustomization('a', '{resources: [../base], namespace: near}'),
    kustomization('b', '{resources: [../a], namespace: far}'),
  )
  expect(found).toMatchObject({ titles: ['own/a -', 'near/b -'] })
  expect(found.values).toEqual([{}, {}])
})

const outer = (dependency: string): string => `=== a/Chart.yaml\n{name: a, dependencies: [${dependency}]}`

test('follows wrapper charts that are called vcluster, undeclared, or off by default', () => {
  expect(
    evaluate(outer(`{name: vcluster, version: 1.0.0, repository: 'file://../b'}`), wrapper('b', 'vcluster'))
      .titles,
  ).toEqual(['-/a 0.34.2'])
  expect(evaluate(outer(''), wrapper('a/charts/b')).titles).toEqual(['-/a 0.34.2'])
  expect(
    evaluate(
      outer('{name: team, condition: team.enabled}'),
      wrapper('a/charts/team'),
      '=== a/charts/team/values.yaml\nenabled: false',
    ).titles,
  ).toEqual([])
})

test('passes parameters and repeated files as Argo CD does', () => {
  const helm = `helm: {valueFiles: [/x.yaml, /z.yaml, /x.yaml], parameters: [{name: b, value: '$$a$b'}]}`
  expect(
    evaluate('=== a.yaml', app('a', `${chartFields}, ${helm}`), '=== x.yaml\na: 1', '=== z.yaml\na: 2')
      .values,
  ).toEqual([{ a: 1, b: '$a' }])
})

test('fills the values of a second generator with parameters of the first', () => {
  const matrix = `matrix: {generators: [{list: {elements: [{name: a}]}}, {git: {directories: [{path: d}], values: {v: '{{name}}-{{path}}'}}}]}`
  expect(
    evaluate('=== a.yaml', appSet(matrix, chartFields, `namespace: '{{values.v}}'`), '=== d/a.json').titles,
  ).toEqual(['a-d/a 0.34.2'])
})

const levels = (count: number, level: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => level(index))

test.each<[string, readonly string[]]>([
  [
    'components that double',
    [
      kustomization('a', 'components: [../0]'),
      ...levels(41, (n) =>
        kustomization(`${n}`, `{kind: Component, components: [${n < 40 ? `../${n + 1}, ../${n + 1}` : ''}]}`),
      ),
    ],
  ],
  ['a long chain of folders', levels(5000, (n) => kustomization(`${n}`, `resources: [../${n + 1}]`))],
  [
    'a patch that doubles an object',
    [
      base + release('a'),
      kustomization(
        'a',
        `resources: [../base]\npatches:\n- target: {}\n  patch: |\n${levels(60, (n) => `    - {op: copy, from: /spec, path: /spec/c${n}}`).join('\n')}`,
      ),
    ],
  ],
  [
    'a Kustomization that renames itself',
    [
      fluxEntryPoint,
      fluxKustomization('a', 'a', 'postBuild: {substitute: {x: a}}'),
      '=== a/a.yaml',
      fluxKustomization('"${x}a"', 'a', 'postBuild: {substitute: {x: "${x}a"}}'),
      fluxKustomization('"${x}b"', 'a', 'postBuild: {substitute: {x: "${x}b"}}'),
    ],
  ],
  [
    'a chart that renames itself',
    [
      '=== a.yaml',
      app('a', 'path: c'),
      chartOf('c', `{{ range until 3 }}\n${app('{{ $.Release.Name }}{{ . }} ', 'path: c')}{{ end }}`),
    ],
  ],
  [
    'a chart that contains itself',
    [
      fluxEntryPoint,
      release('a', '', 'chart: {spec: {chart: ./c}}'),
      `=== c/Chart.yaml\n{name: c, dependencies: [{name: c, repository: 'file://.'}]}`,
    ],
  ],
  [
    'a huge matrix',
    [
      '=== a.yaml',
      appSet(
        `matrix: {generators: [${levels(2, (n) => `{list: {elements: [${levels(3000, (m) => `{k${n}: a${m}}`).join(',')}]}}`).join(',')}]}`,
      ),
    ],
  ],
])('ends, and reports %s', (_, parts) => {
  const { names, named } = evaluate(...parts)
  expect(names).toEqual([])
  expect(named).not.toEqual([])
})
