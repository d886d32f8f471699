import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import {
  buildNextChart,
  nextMinor,
  nextVersion,
} from '../../../scripts/generate/charts/next-minor.fixture.ts'
import { packed } from '../../core/chart/package/charts.fixture.ts'
import { chartMinorsNewestFirst } from '../../core/index.ts'
import { getNextMinor } from '../../core/text/formats/minor.ts'
import { tryRun } from '../try-run.fixture.ts'

const builtIn = `${chartMinorsNewestFirst[0]}.0`
const second = `${getNextMinor(nextMinor)}.0`
const secondPatch = `${getNextMinor(nextMinor)}.1`
const missingMinor = getNextMinor(second)
const afterGap = `${getNextMinor(missingMinor)}.0`

const charts = mkdtempSync(join(tmpdir(), 'charts-'))
for (const version of [nextVersion, second, secondPatch, afterGap])
  writeFileSync(join(charts, `vcluster-${version}.tgz`), packed(buildNextChart(version)))
afterAll(() => rmSync(charts, { recursive: true }))

const buildRelease = (version: string, values = '{}'): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: oak, namespace: oak}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}}
  values: ${values}
`

const files = ['--from', 'old/oak.yaml', '--to', 'new/oak.yaml']
const folders = ['--from', 'old', '--to', 'new']

const runPlan = (args: readonly string[], from: string, to: string, newValues?: string) =>
  tryRun(['plan', ...args, '--charts', charts], {
    'old/oak.yaml': buildRelease(from),
    'new/oak.yaml': buildRelease(to, newValues),
  })

test.each([
  { form: 'files', args: files },
  { form: 'a comment', args: [...files, '-o', 'markdown'] },
  { form: 'folders', args: folders },
  { form: 'next steps', args: ['old'] },
])('an upgrade between packages is never safe in $form', async ({ args }) => {
  const { code, out } = await runPlan(args, nextVersion, second)
  expect(out).toMatch(/Not fully checked.*upgrade notes end.*https:\/\/github/s)
  expect(out).not.toMatch(/@[\da-f]{16}/)
  expect(code).toBe(1)
})

test('a plan goes through a package, and prints the file for it', async () => {
  const { out } = await runPlan([...files, '-o', 'json'], builtIn, second)
  expect(out).toContain(`"to-${nextMinor}"`)
  const step = await runPlan([...files, '--values', nextMinor], builtIn, second)
  expect(step.out).toBe(buildRelease(nextVersion))
})

test('two packages of one minor version make a patch upgrade', async () => {
  const { out } = await runPlan(files, second, secondPatch)
  expect(out).toContain(`releases/tag/v${secondPatch}`)
  expect(out).not.toContain('does not support downgrades')
})

test('changed values on a package pass, with a note', async () => {
  const { code, out } = await runPlan(files, nextVersion, nextVersion, '{courage: {enabled: true}}')
  expect(out).toContain('Not checked\n')
  expect(code).toBe(0)
})

test.each([
  { place: 'on the way', args: files, to: afterGap },
  { place: 'in a file', args: files, to: `${missingMinor}.0` },
  { place: 'in a range in a folder', args: folders, to: `${missingMinor}.x` },
])('a missing package $place gives the command that fetches it, and no upgrade', async ({ args, to }) => {
  const { code, out, err } = await runPlan(args, second, to)
  expect(out + err).toMatch(new RegExp(`helm pull .*${missingMinor}`))
  expect(out).not.toContain('kubectl')
  expect(code).toBe(1)
})

test('the next step never skips a version whose package is missing', async () => {
  expect((await runPlan(['old'], second, second)).out).toContain(`Chart ${missingMinor} is not known here`)
})
