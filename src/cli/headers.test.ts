import { describe, expect, test } from 'vitest'
import { lint, render, whatif } from './library.ts'
import { tryRun } from './try-run.fixture.ts'
import { newestOf } from '../testing/versions.fixture.ts'

const coreDns = 'controlPlane: {coredns: {deployment: {replicas: 2}}}\n'
const ingresses = `${coreDns}sync: {toHost: {ingresses: {enabled: true}}}\n`
const addHeader = (version: string, values = coreDns): string =>
  `# For vCluster ${version}\n# Name shop, namespace team.\n${values}`
const helmCommand =
  'helm upgrade --install cart vcluster --repo https://charts.loft.sh --version 0.37.7 -n carts'

async function runJson(args: string, files: Readonly<Record<string, string>>): Promise<unknown> {
  return JSON.parse((await tryRun([...args.split(' '), '-o', 'json'], files)).out)
}

describe('a plan for one virtual cluster', () => {
  test.each([
    ['0.36.1', '0.36.1', ' --from-chart 0.37.7', '0.37.7', '0.37.7', undefined],
    ['0.37.7', '0.37.7', ' --from-chart 0.36.1', '0.36.1', '0.36.1', undefined],
    ['0.37.7', '0.37.2', '', '0.37.7', '0.37.7', { from: '0.37.7' }],
    [null, '0.36.1', ' --from-chart 0.37', newestOf('0.37'), newestOf('0.37'), undefined],
    ['0.36.1', '0.37.7', '', '0.36.1', '0.37.7', { from: '0.36.1', to: '0.37.7' }],
    ['0.36.1', '0.37.7', ' --chart 0.36.1', '0.36.1', '0.36.1', { from: '0.36.1' }],
  ])('with the headers %s and %s%s', async (before, after, flags, from, to, headerVersions) => {
    const files = { a: before ? addHeader(before) : coreDns, b: addHeader(after, ingresses) }
    const plan = await runJson(`plan --from a --to b${flags}`, files)
    expect({ headerVersions: undefined, ...(plan as object) }).toMatchObject({ from, to, headerVersions })
    for (const format of ['text', 'markdown']) {
      const { out } = await tryRun(`plan --from a --to b${flags} -o ${format}`.split(' '), files)
      expect(out.includes('header comment')).toBe(headerVersions !== undefined)
    }
  })

  test('takes the version and the names of an installer before those of a later values file', async () => {
    const files = { sh: helmCommand, a: addHeader('0.36.1'), b: addHeader('0.36.1', ingresses) }
    const plan = await runJson('plan --from sh --from a --to sh --to b', files)
    expect(plan).toMatchObject({ name: 'cart', from: '0.37.7', to: '0.37.7' })
  })

  test('sees no new identity if the options correct the names of the header', async () => {
    const files = { a: addHeader('0.37.7'), sh: helmCommand }
    expect(await runJson('plan --from a --to sh --name cart --namespace carts', files)).toMatchObject({
      identity: [],
    })
  })
})

describe('folders', () => {
  const files = { 'a/vcluster.yaml': addHeader('0.36.1'), 'b/vcluster.yaml': addHeader('0.35.3', ingresses) }

  test('the list of upgrades names a header, and --from-chart replaces it', async () => {
    expect((await tryRun(['plan', 'a'], files)).out).toContain(
      'shop: Chart 0.36.1 is taken from the header comment',
    )
    expect(await runJson('plan a', files)).toMatchObject({ clusters: [{ headerVersion: '0.36.1' }] })
    expect((await tryRun(['plan', 'a', '--from-chart', '0.37.7'], files)).out).not.toMatch(/0\.36\.1|header/)
  })

  test('a comparison does not downgrade, and --chart replaces both headers', async () => {
    expect(await runJson('plan --from a --to b', files)).toMatchObject({
      clusters: [{ from: '0.36.1', to: '0.36.1', notes: [expect.stringContaining('header comment')] }],
    })
    const { out } = await tryRun('plan --from a --to b --chart 0.37.7'.split(' '), files)
    expect(out).toContain('1 of 1')
    expect(out).not.toMatch(/0\.3[56]|header/)
  })

  test('lint names the header, unless --chart is given', async () => {
    expect((await tryRun(['lint', 'a'], files)).err).toContain(
      'a/vcluster.yaml: Chart 0.36.1 is taken from the header',
    )
    expect((await tryRun(['lint', 'a', '--chart', '0.36'], files)).err).toBe('')
  })
})

test('a header that is older than the settings is ignored', async () => {
  const files = { a: addHeader('0.33.4', 'sync: {toHost: {gatewayApi: {enabled: true}}}\n') }
  const { code, err } = await tryRun(['lint', 'a'], files)
  expect(code).toBe(0)
  expect(err).toContain('Chart 0.33.4 from the header comment is ignored')
  expect((await tryRun(['convert', 'a'], files)).out).toBe(files.a)
})

test('the library names the version of a header, unless it gets a chart', async () => {
  const values = addHeader('0.36.0')
  const [finding] = await lint(values)
  for (const result of [finding, await render(values), await whatif(values)])
    expect(result).toMatchObject({ headerVersion: '0.36.0' })
  expect(await render(values, { chart: '0.36' })).not.toHaveProperty('headerVersion')
})
