import { expect, test } from 'vitest'
import { runJsonPlan, runPlan, writeHelmRelease } from './installers.fixture.ts'

const file = 'shop.yaml'
const writeFiles = (version: string, controlPlane = '') => ({
  [file]: writeHelmRelease(`values: {controlPlane: {${controlPlane}}}`, version),
})

test('a skipped Kubernetes version fails only for folders, and is no unknown effect', async () => {
  const sides = [writeFiles('0.25.0'), writeFiles('0.36.1')] as const
  expect(await runJsonPlan(...sides)).toMatchObject({ code: 1, plan: { isUnknown: false } })
  expect((await runPlan(...sides)).out).toMatch(/^shop +shop .*Kubernetes skips a minor version/m)
  expect((await runPlan(...sides, { file })).code).toBe(0)
})

test('a jump over chart versions passes, and the headline names it', async () => {
  const { code, out } = await runPlan(writeFiles('0.33.1'), writeFiles('0.35.1'))
  expect(out).toMatch(/^shop +shop .*skips chart versions/m)
  expect(code).toBe(0)
})

test.each(['', file])(
  'a conversion from k3s in "%s" passes, and is named beside other warnings',
  async (path) => {
    const etcd = 'backingStore: {etcd: {deploy: {enabled: true}}}'
    const old = writeFiles('0.32.1', `${etcd}, distro: {k3s: {enabled: true}}`)
    const { code, out } = await runPlan(old, writeFiles('0.32.1', etcd), { file: path })
    expect(out).toContain('which cannot be undone. All workload pods are recreated')
    expect(out).toContain('This cannot be undone.')
    expect(code).toBe(0)
  },
)

test('a version that becomes an open range is an upgrade', async () => {
  const { out } = await runPlan(writeFiles('0.36.1'), writeFiles("'*'"), { file })
  expect(out).toMatch(/^shop, 0\.36\.1 to 0\.\d+/)
})
