import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it, test } from 'vitest'
import { z } from 'zod'
import type { RecordedHelmCase } from '../core/chart/corpus/compare-case.ts'
import {
  defaultConfig,
  encodeAddressBarFragment,
  isSameJson,
  dumpManifests,
  readValues,
  renderValues,
} from '../core/index.ts'
import { loadChartOfMinor } from '../core/chart/load-version.ts'
import { tryRun } from './try-run.fixture.ts'
import { endsOf } from '../testing/test-depth.setup.ts'

const link = (args: readonly string[], input = '') => tryRun(['link', ...args], { '-': input })

const answer = z.union([
  z.strictObject({
    id: z.json(),
    fragment: z.string().regex(/^[28]\.[\w-]+$/),
    decoded: z.strictObject({
      chart: z.string(),
      version: z.optional(z.string()),
      release: z.strictObject({ name: z.string(), namespace: z.string(), isUpgrade: z.boolean() }),
      values: z.record(z.string(), z.json()),
    }),
    omitted: z.array(z.strictObject({ path: z.array(z.string()), reason: z.string() })),
  }),
  z.strictObject({
    id: z.json(),
    error: z.strictObject({
      kind: z.enum(['yaml', 'schema', 'template']),
      message: z.string().min(1),
      path: z.optional(z.array(z.string())),
    }),
  }),
])
type Answer = z.infer<typeof answer>

async function ask(lines: readonly unknown[]): Promise<readonly Answer[]> {
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)))
  const answers = (await link(['--batch'], texts.map((text) => `${text}\n`).join(''))).out.split('\n')
  expect(answers.pop()).toBe('')
  return answers.map((line) => answer.parse(JSON.parse(line)))
}

describe('link', () => {
  it('prints a fragment that decodes to the same configuration, and lists secrets', async () => {
    const made = await link(
      [
        '-f',
        '-',
        '--chart',
        '0.30.5',
        '--name',
        'a',
        '--namespace',
        'b',
        '--upgrade',
        '--platform',
        'eks',
        '--nodes',
        '3',
      ],
      'controlPlane: {distro: {k8s: {enabled: true}}}\nexperimental: {deploy: {vcluster: {manifests: "token: abc\\n"}}}\n',
    )
    expect(made).toMatchObject({
      code: 0,
      err: 'left out: experimental.deploy.vcluster.manifests (name says secret)\n',
    })
    expect(made.out).toMatch(/^8\.[\w-]+\n$/)
    const opened = await link(['--decode', made.out.trim()])
    expect(opened).toMatchObject({ code: 0, err: expect.stringContaining('vcluster.manifests') as unknown })
    expect(JSON.parse(opened.out)).toEqual({
      chart: '0.30',
      version: '0.30.5',
      release: { name: 'a', namespace: 'b', isUpgrade: true },
      cluster: expect.objectContaining({ platform: 'eks', nodes: 3, zones: null }) as unknown,
      values: {
        controlPlane: { distro: { k8s: { enabled: true } } },
        experimental: { deploy: { vcluster: { manifests: 'token: REPLACE-ME\n' } } },
      },
      mutes: {},
    })
  })

  test.each([
    [
      'a HelmRelease',
      'kind: HelmRelease\nspec: {chart: {spec: {chart: vcluster}}, values: {sync: {}}}\n',
      true,
    ],
    ['a values file', 'sync: {}\n', false],
  ])('a release from %s: running %s', async (_, text, isUpgrade) => {
    const { out } = await link(['-f', '-'], text)
    const opened = await link(['--decode', out.trim()])
    expect(JSON.parse(opened.out)).toMatchObject({ release: { isUpgrade } })
  })

  it('leaves out unknown text unless asked, names it without repeating it, and is silent about switches', async () => {
    const values = 'controlPlane: {service: {annotations: {door: Open Sesame now}}}\n'
    const [hidden, included] = [
      await link(['-f', '-'], values),
      await link(['-f', '-', '--include-text'], values),
    ]
    expect(hidden.err).toMatch(/^left out: controlPlane\.service\.annotations.*\n.*--include-text/)
    expect(included.err).toMatch(/^free text: controlPlane\.service\.annotations/)
    expect(hidden.err + included.err).not.toContain('Sesame')
    expect((await link(['--decode', hidden.out])).out).toContain('"door": "REPLACE-ME"')
    expect((await link(['--decode', included.out])).out).toContain('Sesame')
    const request = JSON.stringify({ chart: '0.36', values })
    expect((await link(['--batch'], request)).out).toMatch(/REPLACE-ME.*"reason":"unknown text"/)
    expect((await link(['--batch', '--include-text'], request)).out).toMatch(/Sesame.*"omitted":\[\]/)
    expect(await link(['-f', '-'], 'telemetry: {enabled: false}\n')).toMatchObject({ code: 0, err: '' })
  })

  it('says which settings an address lacks', async () => {
    const overrides = { controlPlane: { service: { annotations: { door: 'Open Sesame' } } } }
    const address = encodeAddressBarFragment({ ...defaultConfig, overrides }, defaultConfig) ?? ''
    const { code, out, err } = await link(['--decode', address])
    expect(code).toBe(0)
    expect(err).toContain('Missing: controlPlane.service.annotations')
    expect(JSON.parse(out)).toMatchObject({ missing: { settings: ['controlPlane.service.annotations'] } })
  })

  it('decodes a whole URL', async () => {
    const { out } = await link([])
    expect(await link(['--decode', `https://wizard.example/#${out}`])).toMatchObject({ code: 0, err: '' })
  })

  test.each<[string, readonly string[], string, number, RegExp]>([
    ['values that cannot be read', ['-f', '-'], 'a: [', 1, /^stdin:\d+:\d+: /],
    ['values that are too large for a link', ['-f', '-'], `a: ${'x'.repeat(200_000)}`, 1, /limit is 100000/],
    ['a damaged fragment', ['--decode', '2.AAAAAAAA'], '', 1, /damaged/],
    ['an unknown chart', ['--chart', '9.9'], '', 2, /"9\.9"/],
    ['an unknown platform', ['--platform', 'mars'], '', 2, /--platform/],
    ['options beside --decode', ['--decode', '2.A', '--chart', '0.36'], '', 2, /no other option/],
    ['options beside --batch', ['--batch', '--chart', '0.36'], '', 2, /no other option/],
  ])('rejects %s', async (_, args, input, code, message) => {
    expect(await link(args, input)).toMatchObject({
      code,
      out: '',
      err: expect.stringMatching(message) as unknown,
    })
  })
})

describe('link --batch', () => {
  it('answers each line in order, invalid ones with an error', async () => {
    const answers = await ask([
      { id: 1, chart: '0.36' },
      '{',
      { id: 'chart', chart: '9.99' },
      { id: 'types', chart: '0.36', values: 1 },
      { id: 'text', chart: '0.36', values: 'a: [' },
      { id: 'large', chart: '0.36', values: { a: 'x'.repeat(200_000) } },
      { id: 'object', chart: '0.20', values: { sync: { toHost: { pods: { enabled: true } } } } },
    ])
    expect(
      answers.map((candidate) => [
        candidate.id,
        'error' in candidate ? candidate.error.kind : candidate.decoded.chart,
      ]),
    ).toEqual([
      [1, '0.36'],
      [null, 'yaml'],
      ['chart', 'schema'],
      ['types', 'schema'],
      ['text', 'yaml'],
      ['large', 'schema'],
      ['object', '0.20'],
    ])
  })

  it('reads standard input', async () => {
    const { code, out } = await link(['--batch'], '{"id":1,"chart":"0.36"}\n{"id":2,"chart":"0.24"}\n')
    expect(code).toBe(0)
    expect(out.split('\n')).toHaveLength(3)
  })

  it('preserves every recorded case', { timeout: 60_000 }, async () => {
    const folder = join(import.meta.dirname, '../core/chart/corpus/cases')
    const records = endsOf(readdirSync(folder)).flatMap((file) =>
      gunzipSync(readFileSync(join(folder, file)))
        .toString('utf8')
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line) as RecordedHelmCase),
    )
    const answers = await ask(
      records.map(({ values, release, kubeVersion, chartVersion: chart }, id) => ({
        id,
        chart,
        release,
        kubeVersion,
        values,
      })),
    )
    const wrong = records.filter(({ values, release, chartVersion, expect: { errorKind } }, index) => {
      const read = readValues(values)
      const result = answers[index]
      if (!result || 'error' in result) return read.ok || errorKind !== 'values'
      const isSame = read.ok && isSameJson(result.decoded.values, read.values)
      if (result.decoded.version !== chartVersion) return true
      return !(isSame || result.omitted.length > 0) || !isSameJson(result.decoded.release, { ...release })
    })
    expect(wrong.map(({ chartVersion, id }) => `${chartVersion} ${id}`)).toEqual([])
  })
})

test('without options, the link has the defaults of render', async () => {
  const version = await loadChartOfMinor('0.36')
  const { out } = await link([])
  const { release } = JSON.parse((await link(['--decode', out])).out) as {
    release: RecordedHelmCase['release']
  }
  const result = version && renderValues(version, { textOrValues: '', release, kubeVersion: '1.35' })
  expect(result?.ok && dumpManifests(result.manifests)).toContain('namespace: default')
})
