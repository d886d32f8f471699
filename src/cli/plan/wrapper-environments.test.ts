import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

type Files = Readonly<Record<string, string>>

const etcd = (settings: string): string =>
  `tenant:\n  controlPlane:\n    backingStore: { etcd: { deploy: { ${settings} } } }\n`
const members = (count: number | null): string => `statefulSet: { highAvailability: { replicas: ${count} } }`
const base = 'team: b\n' + etcd(`enabled: true, ${members(3)}`)
const chart: Files = {
  'shop/Chart.yaml':
    'name: shop\nversion: 1.0.0\ndependencies: [{ name: vcluster, alias: tenant, version: 0.36.1 }]\n',
  'shop/values.yaml': base,
}
const dns = 'tenant:\n  controlPlane:\n    coredns: { deployment: { replicas: 2 } }\n'
const typo = '    statefulSet:\n      image:\n        tagg: 0.36.1\n'
const moveTo = (folder: string, files: Files): Files =>
  Object.fromEntries(
    Object.entries({ ...chart, ...files }).map(([path, text]) => [`${folder}/${path}`, text]),
  )
const plan = (before: Files, after: Files, from = 'old', to = 'new') =>
  tryRun(['plan', '--from', from, '--to', to], { ...moveTo('old', before), ...moveTo('new', after) })
const lostQuorum = { code: 1, out: expect.stringMatching(/quorum/i) }

test.each(['staging-values.yaml', 'values/prod.yaml', 'envs/prod/values.yaml', 'ci/a.yaml'])(
  '%s lies on top of values.yaml, in a folder and alone',
  async (name) => {
    const path = `shop/${name}`
    const sides = [{ [path]: 'team: a\n' }, { [path]: etcd(members(1)) }] as const
    expect(await plan(...sides)).toMatchObject(lostQuorum)
    expect(await plan(...sides, `old/${path}`, `new/${path}`)).toMatchObject(lostQuorum)
  },
)

test('a file beside the only wrapper can remove a key of its base', async () => {
  expect(await plan({ 'envs/a.yaml': dns }, { 'envs/a.yaml': etcd(members(null)) })).toMatchObject({
    code: 1,
    out: expect.stringMatching(/replicas.*3/),
  })
})

test('an old copy gets the base of the new file, unless it is a copy of that base', async () => {
  expect(
    await plan({ 'a.yaml': dns }, { 'shop/a.yaml': etcd(members(1)) }, 'old/a.yaml', 'new/shop/a.yaml'),
  ).toMatchObject(lostQuorum)
  expect((await plan({ 'a.yaml': dns }, {}, 'old/a.yaml', 'new/shop/values.yaml')).out).toContain(
    'deploy.enabled',
  )
})

test('a changed base affects each environment, and one environment never succeeds another', async () => {
  const files = { 'shop/a.yaml': dns, 'shop/b.yaml': dns }
  expect((await plan(files, { ...files, 'shop/values.yaml': base + typo })).out).toContain('3 of 3')
  expect(await plan({ 'shop/a.yaml': dns }, { 'shop/b.yaml': dns })).toMatchObject({
    code: 1,
    out: expect.stringContaining('Removed'),
  })
})

test("an installer's list of files wins", async () => {
  const files = {
    'up.sh': 'helm install shop ./shop -f shop/a.yaml -f shop/b.yaml\n',
    'shop/a.yaml': dns,
    'shop/b.yaml': etcd(members(3)),
    'shop/unused.yaml': dns,
  }
  expect(
    (await plan(files, { ...files, 'shop/a.yaml': dns + etcd(members(1)).split('\n')[2] })).out,
  ).toContain('0 of 1')
})

async function fix(path: string, files: Files) {
  const written: Record<string, string> = {}
  const writeFile = async (name: string, text: string) => void (written[name] = text)
  return {
    ...(await tryRun(['lint', '--fix', '--write', path], { ...chart, ...files }, { writeFile })),
    written,
  }
}

test.each(['shop', 'shop/a.yaml'])('fixing %s changes only the environment with the fault', async (path) => {
  const { written } = await fix(path, {
    'shop/values.yaml': etcd('enabled: true'),
    'shop/a.yaml': etcd(members(3)),
    'shop/b.yaml': dns,
  })
  expect(written).toEqual({ 'shop/a.yaml': expect.stringContaining('PodDisruptionBudget') })
  expect(written['shop/a.yaml']).not.toContain('enabled')
})

test.each(['shop/a.yaml', 'shop/values.yaml'])('fixing %s alone keeps the shared values', async (path) => {
  const { written, out } = await fix(path, { 'shop/values.yaml': base + typo, 'shop/a.yaml': dns })
  expect(written['shop/values.yaml']).toBeUndefined()
  expect(out).toMatch(/shop\/values\.yaml:7:/)
})

test.each([
  ['.Files.Get "a.crt"', 'a.crt', 1],
  ['.Files.Get "a.crt"', 'b.crt', 0],
  ['(.Files.Glob "files/**").AsConfig', 'files/a/b.bin', 1],
  ['range $p, $_ := .Files.Glob "files/*" }}{{ $.Files.Get $p }}{{ end', 'b.crt', 0],
  ['.Files.Get (printf "files/%s.md" .Release.Name)', 'files/README.md', 1],
  ['.Files.Get .Values.file', 'b.crt', 1],
  ['.Files.Get .Values.file', 'README.md', 0],
])('with %s, a changed, added or removed %s gives %i', async (action, name, code) => {
  const none = { 'shop/templates/a.yaml': `a: {{ ${action} }}` }
  const withFile = (end: string): Files => ({ ...none, [`shop/${name}`]: '\0'.repeat(1_100_000) + end })
  expect((await plan(withFile('a'), withFile('a'))).code).toBe(0)
  expect((await plan(withFile('a'), withFile('b'))).code).toBe(code)
  expect((await plan(none, withFile('a'))).code).toBe(code)
  expect((await plan(withFile('a'), none)).code).toBe(code)
})
