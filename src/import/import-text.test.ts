import * as fc from 'fast-check'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, test } from 'vitest'
import { chartMinorsNewestFirst, getCatalogOfExactVersion } from '../core/chart/catalog/catalog.ts'
import { toMinor } from '../core/text/formats/minor.ts'
import { loadCatalog } from '../core/chart/catalog/load-catalog.ts'
import { encodeBase64 } from '../core/text/go/encodings.ts'
import type { JsonObject } from '../core/text/json.ts'
import { loadChartOfMinor } from '../core/chart/load-version.ts'
import { renderValues } from '../core/chart/render-values.ts'
import { computeEffectiveValues } from '../core/text/values/coalesce.ts'
import { isSameJson } from '../core/text/values/tree.ts'
import { dumpYaml, dumpManifests } from '../core/text/values/write-yaml.ts'
import { readValues } from '../core/text/values/yaml.ts'
import expectations from './cases/expected.json' with { type: 'json' }
import { importMergedValues, importText } from './import-text.ts'
import type { ImportOptions, ImportResult } from './result.ts'
import { summary } from './summary.fixture.ts'
import { endsOf, runsOf } from '../testing/test-depth.setup.ts'

const folder = join(import.meta.dirname, 'cases')
const read = (file: string): string => readFileSync(join(folder, file), 'utf8')
const files = readdirSync(folder).filter((file) => file !== 'expected.json')

describe('files of all kinds', () => {
  test.each(expectations.map(({ file, options, expect: wanted }) => [file, options, wanted] as const))(
    '%s %j',
    async (file, options, wanted) => {
      expect(summary(await importText(read(file), (options ?? {}) as ImportOptions))).toEqual(wanted)
    },
  )

  it('has an expected result for each', () => {
    expect(new Set(expectations.map(({ file }) => file))).toEqual(new Set(files))
  })
})

/** All messages of the result for a file, in one string. */
async function words(text: string, options?: ImportOptions): Promise<string> {
  const result = await importText(text, options)
  return result.ok ? result.notes.map(({ message }) => message).join('\n') : result.message
}

describe('notes', () => {
  test.each([
    ['values-typo.yaml', 'Did you mean "statefulSet"?'],
    ['values-duplicates.yaml', 'lines 4 and 5'],
    ['legacy-in-present.yaml', 'format before 0.20'],
    ['flux-v2.yaml', 'Namespace team-a, HelmRepository loft'],
    ['flux-v2.yaml', 'Secret vcluster-platform, key platform.yaml'],
    ['flux-legacy.yaml', '0.19.5'],
    ['argo-values-broken.yaml', 'Line 10, column 19: The text in helm.values: this bracket'],
    ['bad-deployment.yaml', 'This is a Deployment'],
    ['bad-bomb.yaml', 'more than 200000 values'],
    ['legacy-ambiguous.yaml', 'k3s, k8s, k0s, eks'],
  ])('%s: %s', async (file, part) => expect(await words(read(file))).toContain(part))

  it('reports a setting that was removed before this chart', async () => {
    expect(await words(read('values-removed-keys.yaml'), { chart: '0.36' })).toContain('0.31')
  })

  it('reports a setting that was added after this chart', async () => {
    expect(await words(read('values-newer-keys.yaml'), { chart: '0.30' })).toContain('0.32')
  })

  it('reports duplicate keys in values without lines of their own', async () => {
    const text = read('argo-values-text.yaml').replace(
      'enabled: true',
      'enabled: true\n              enabled: false',
    )
    expect(await words(text)).toContain('lines 5 and 6 of the values')
  })
})

describe('finds the chart version', () => {
  it('but not that of a parent chart', async () => {
    const text = read('flux-v2.yaml').replace('chart: vcluster\n', 'chart: umbrella\n')
    expect(await importText(text)).toMatchObject({ declaredChart: null })
  })

  it('but not a Git revision', async () => {
    const text = read('argo-values-text.yaml').replace('chart: vcluster', 'path: charts/vcluster')
    expect(await importText(text)).toMatchObject({ declaredChart: null })
  })
})

describe('rendered manifests', () => {
  const text = `
controlPlane:
  statefulSet: {highAvailability: {replicas: 2}}
  coredns: null
sync: {toHost: {ingresses: {enabled: true}}}
`
  test.each(endsOf(chartMinorsNewestFirst))('of chart %s are read back', async (minor) => {
    const version = await loadChartOfMinor(minor)
    const release = { name: 'a', namespace: 'b', isUpgrade: false }
    const usable = text.replace('coredns: null', 'coredns: {embedded: true}')
    const rendered = version && renderValues(version, { textOrValues: usable, release, kubeVersion: '1.35' })
    if (!version || !rendered?.ok) throw new Error('the chart rejects the values')
    const wanted = readValues(rendered.config)
    const results = await Promise.all(
      [dumpManifests(rendered.manifests), encodeBase64(rendered.config)].map((item) => importText(item)),
    )
    for (const result of results) {
      if (!result.ok || !wanted.ok) throw new Error('not recognised')
      const defaults = (await loadCatalog(result.targetMinor))?.defaults ?? {}
      // 0.37 and 0.38 have the same defaults.
      expect(defaults).toEqual(version.catalog.defaults)
      expect(computeEffectiveValues(version.catalog.defaults, result.values)).toEqual(wanted.values)
    }
    expect(results[0]).toMatchObject({ declaredChart: { minor }, release: { name: 'a', namespace: 'b' } })
  })

  test.each(['0.26.0', '0.34.7', '0.36.1', '0.37.3', '0.37.7', '0.38.0'])(
    'of the earlier patch release %s pin none of its defaults, with or without a version or an end',
    async (version) => {
      const own = { controlPlane: { statefulSet: { highAvailability: { replicas: 2 } } } }
      const loaded = await loadChartOfMinor(toMinor(version))
      if (!loaded) throw new Error(`no chart ${version}`)
      const chart = { ...loaded, catalog: getCatalogOfExactVersion(loaded.catalog, version) }
      const release = { name: 'a', namespace: 'b', isUpgrade: false }
      const rendered = renderValues(chart, { textOrValues: own, release, kubeVersion: '1.35' })
      if (!rendered.ok) throw new Error(rendered.message)
      const computed = `COMPUTED VALUES:\n${rendered.config}`
      // Values that are cut off are taken for the newest minor version that has their keys.
      const cutOff = version.startsWith('0.38') ? computed.split(/^sync:/m, 1) : []
      for (const input of [dumpManifests(rendered.manifests), computed, ...cutOff]) {
        const result = await importText(input)
        expect(result.ok && result.values).toEqual(own)
      }
    },
  )

  it('keep defaults that were removed', async () => {
    const catalog = await loadCatalog('0.36')
    const values = valuesOf(text)
    if (!catalog || !values) throw new Error('no chart 0.36')
    const whole = computeEffectiveValues(catalog.defaults, values)
    const result = await importText(`COMPUTED VALUES:\n${dumpYaml(whole)}`)
    expect(result).toMatchObject({
      ok: true,
      targetMinor: '0.36',
      values: { controlPlane: { coredns: null } },
    })
  })
})

/** The requirements that a result does not meet. */
function problemsOf(result: ImportResult, text: string): readonly string[] {
  const demands: Readonly<Record<string, boolean>> = result.ok
    ? {
        target: chartMinorsNewestFirst.includes(result.targetMinor),
        notes: result.notes.length < 700,
        text: result.valuesFileText === null || isSameJson(valuesOf(result.valuesFileText), result.values),
      }
    : {
        message: result.message !== '',
        line: result.line > 0 && result.line <= text.split(/\r\n?|\n/).length + 1,
        column: result.column > 0,
      }
  return Object.keys(demands).filter((name) => !demands[name])
}

function valuesOf(text: string): JsonObject | undefined {
  const values = readValues(text)
  return values.ok ? values.values : undefined
}

describe('for any text', () => {
  const damaged = fc
    .record({
      file: fc.constantFrom(...files),
      at: fc.nat(3000),
      cut: fc.nat(40),
      put: fc.oneof(
        fc.string({ maxLength: 8 }),
        fc.constantFrom(
          '\n---\n',
          '\t',
          '{',
          '- ',
          ': ',
          '&a ',
          '*a',
          '__proto__: ',
          '\n',
          'null',
          '"',
          '\ufeff',
          '\u00a0',
        ),
      ),
    })
    .map(({ file, at, cut, put }) => {
      const text = read(file)
      const start = at % (text.length + 1)
      return text.slice(0, start) + put + text.slice(start + cut)
    })
  const options = fc.record(
    {
      chart: fc.constantFrom('0.20', '0.25', '0.36', 'no chart'),
      distro: fc.constantFrom('k3s' as const, 'k8s' as const, 'k0s' as const, 'eks' as const),
    },
    { requiredKeys: [] },
  )

  it('returns a bounded and consistent result', async () =>
    await fc.assert(
      fc.property(fc.oneof(damaged, fc.string()), options, async (text, given) => {
        const result = await importText(text, given)
        expect(problemsOf(result, text)).toEqual([])
      }),
      { numRuns: runsOf(300) },
    ))

  it('pollutes no prototype', async () => {
    await importText(read('values-proto.yaml'))
    expect(Reflect.get({}, 'polluted')).toBeUndefined()
  })

  it('rejects more than 1 MiB', async () => {
    expect(await words(`a: ${'x'.repeat(2 ** 20)}`)).toContain('it has 1048579 characters')
  })
})

test.each([
  [
    'labels: {helm.toolkit.fluxcd.io/name: one, helm.toolkit.fluxcd.io/namespace: git}',
    { tool: 'flux', name: 'one', namespace: 'git' },
  ],
  [
    'annotations: {argocd.argoproj.io/tracking-id: "two:/Secret:tenants/vc-config-team"}',
    { tool: 'argo-cd', name: 'two', namespace: 'argocd' },
  ],
  ['labels: {}', null],
])('finds the installing tool of a config Secret with %s', async (marks, installer) => {
  const text = `{apiVersion: v1, kind: Secret, metadata: {name: vc-config-team, ${marks}}, stringData: {config.yaml: 'telemetry: {enabled: true}'}}`
  expect(await importText(text)).toMatchObject({ installer })
})

test('returns a template as readable YAML, so that it can be edited', async () => {
  const text = 'controlPlane:\n  statefulSet:\n    image:\n      tag: {{ tag }} # mine\n'
  const result = await importText(text)
  expect(result).toMatchObject({
    ok: true,
    valuesFileText: text.replace('{{ tag }}', "'{{ tag }}'"),
    notes: [{ kind: 'changed', path: [] }, { kind: 'changed' }],
  })
})

test('reads a flow map that continues at the left margin', async () => {
  const text =
    'kind: App\napiVersion: catalog.cattle.io/v1\nspec:\n  chart: {metadata: {name: vcluster}}\n  values:\n    controlPlane: {coredns: {embedded:\ntrue}}\n'
  expect(await importText(text)).toMatchObject({
    ok: true,
    values: { controlPlane: { coredns: { embedded: true } } },
  })
})

test.each(['\u00a0', '\u2003'])('keeps special spaces in quotes: %j', async (blank) => {
  const text = `# Guide\nCreate \`vcluster.yaml\`:\n\n\`\`\`yaml\ncontrolPlane:\n  serviceAccount:\n    name: "me${blank}"\n\`\`\`\n`
  const result = await importText(text)
  expect(result).toMatchObject({
    ok: true,
    values: { controlPlane: { serviceAccount: { name: `me${blank}` } } },
  })
  expect(result.ok && result.valuesFileText).toContain(`me${blank}"\n`)
})

test('reads text copied from a chat or a web page', async () => {
  const text = '```yaml\nsync:\n\u00a0\u00a0toHost:\n    ingresses:\u00a0{enabled: true}\u00a0\n```\n'
  const result = await importText(text)
  expect(result).toMatchObject({ ok: true, values: { sync: { toHost: { ingresses: { enabled: true } } } } })
})

test.each([
  ['0.36.99', true],
  ['0.36.0', false],
  ['0.36.x', false],
])('reports chart versions that are newer than the latest one known here: %s', async (version, isNewer) => {
  const text = `releases: [{name: a, chart: loft/vcluster, version: ${version}, values: [{telemetry: {enabled: false}}]}]`
  const result = await importText(text)
  const messages = result.ok ? result.notes.map(({ message }) => message) : []
  expect(messages.some((message) => message.startsWith(`Chart ${version} is newer than 0.36.`))).toBe(isNewer)
})

test('asks which of several releases to use, even if a script next to them installs another', async () => {
  const releases = ['a', 'b'].map(
    (name) =>
      `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: ${name}}, spec: {chart: {spec: {chart: vcluster}}, values: {telemetry: {enabled: false}}}}\n`,
  )
  const script = 'data:\n  run.sh: |\n    helm upgrade c vcluster --set sync.toHost.pods.enabled=false\n'
  expect(await importText([...releases, script].join('---\n'))).toMatchObject({
    reason: 'several',
    options: ['a', 'b'],
  })
})

test.each(['loft-team-v-blue/blue', 'blue', 'VirtualClusterInstance blue'])(
  'chooses an instance of the platform by %s',
  async (release) => {
    const instances = ['blue', 'red'].map(
      (name) =>
        `{kind: VirtualClusterInstance, metadata: {name: ${name}, namespace: p-team}, spec: {template: {helmRelease: {values: 'sync: {}'}}}}\n`,
    )
    expect(await importText(instances.join('---\n'), { release })).toMatchObject({
      ok: true,
      release: { name: 'blue' },
    })
  },
)

test('does not call other virtual clusters of the text unused', async () => {
  expect(await words(read('flux-two-clusters.yaml'), { release: 'blue' })).toBe('')
})

test('finds the lines of values that are written in HCL', async () => {
  const result = await importText(`resource "helm_release" "a" {
  chart = "vcluster"
  values = [yamlencode({
    controlPlane = {
      coredns = { enabled = false }
    }
    telemetry = { enabled = true }
  })]
  set {
    name  = "telemetry.enabled"
    value = false
  }
}`)
  const lineOf = (path: string) => result.ok && result.locateValue(path.split('.'))?.startLine
  expect(
    ['controlPlane.coredns.enabled', 'controlPlane.proxy', 'telemetry.enabled', 'sync'].map(lineOf),
  ).toEqual([5, 4, 10, undefined])
})

test.each([
  { limit: '1 MiB', json: JSON.stringify({ a: 'x'.repeat(2 ** 20) }) },
  { limit: '100 levels', json: `${'{"a":'.repeat(101)}{}${'}'.repeat(101)}` },
])('values that are merged from several files have the limit of $limit too', async ({ limit, json }) => {
  const chart = { name: 'vcluster', version: '0.36.1', versionSource: '' }
  const values = JSON.parse(json) as JsonObject
  const result = await importMergedValues({ kind: 'flux', title: 'a', values, chart, release: {}, notes: [] })
  expect(result.ok || result.message).toContain(limit)
})
