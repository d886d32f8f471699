import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { around, packed, small, type ChartTexts } from '../../core/chart/package/charts.fixture.ts'
import { run } from '../main.ts'
import { readChartFolderOrArchive } from './open-chart.ts'
import { saveFile } from './save-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'charts-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, content: string | Uint8Array): string {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}

function writeFolder(name: string, texts: ChartTexts): string {
  for (const [file, text] of Object.entries(texts)) write(`${name}/${file}`, text)
  return join(folder, name)
}

const chart = write('vcluster-0.99.0.tgz', packed(small()))
const company = writeFolder('acme', around())
const values = write('values.yaml', 'courage:\n  enabled: true\n  level: 3\n')
const whole = write('acme.yaml', '# Ours\nteam: blue\ntenant:\n  courage:\n    levle: 1\n    level: 5\n')

async function runCli(...args: string[]): Promise<{ code: number; out: string; err: string }> {
  let [out, err] = ['', '']
  const code = await run(args, {
    stdin: (async function* () {})(),
    readFile,
    readChart: readChartFolderOrArchive,
    writeFile: saveFile,
    out: async (text) => void (out += String(text)),
    err: (text) => void (err += text),
  })
  return { code, out, err }
}

test('render, values and lint accept a chart package', async () => {
  const rendered = await runCli('render', '--chart', chart, '-f', values)
  expect(rendered).toMatchObject({ code: 0, err: '' })
  expect(rendered.out).toContain("level: '3'")
  expect((await runCli('values', '--chart', chart, '-f', values)).out).toBe('courage:\n  enabled: true\n')
  expect((await runCli('lint', '--chart', chart, '-f', values)).out).not.toContain('courage')
})

test('the values file of a wrapper chart keeps its structure', async () => {
  const rejected = await runCli('render', '--chart', company, '-f', whole)
  expect(rejected).toMatchObject({ code: 1, out: '' })
  expect(rejected.err).toMatch(/acme\.yaml:5:\d+: .*Did you mean "level"/)
  writeFileSync(whole, readFileSync(whole, 'utf8').replace('levle: 1', 'enabled: true'))
  expect((await runCli('render', '--chart', company, '-f', whole)).out).toContain('team: blue')
  expect((await runCli('values', '--chart', company, '-f', whole)).out).toBe(
    '# Ours\nteam: blue\ntenant:\n  courage:\n    enabled: true\n',
  )
})

test.each([
  [join(folder, 'none.tgz'), 'ENOENT'],
  [whole, 'gzip'],
  ['0.19', '"0.19"'],
])('%s is not a chart', async (path, message) => {
  const { code, err } = await runCli('render', '--chart', path)
  expect(code).toBe(2)
  expect(err).toContain(message)
})
