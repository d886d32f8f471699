import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'
import { copyPublishedCharts } from './published-charts.ts'
import { serveFiles } from '../../workflows/rehearsal/serve-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-published-'))
const listCharts = (...versions: readonly string[]): string =>
  `${JSON.stringify(versions.map((version) => ({ version, id: `${version}@f00`, file: `${version}.tgz` })))}\n`
beforeEach(() => writeFileSync(join(folder, 'index.json'), listCharts('0.99.10', '0.98.0')))
afterAll(() => rmSync(folder, { recursive: true }))

test('a chart that only the published site has is kept, in the order of versions', async () => {
  const site = await serveFiles({
    '/charts/index.json': listCharts('0.99.9', '0.98.0'),
    '/charts/0.99.9.tgz': 'chart',
  })
  await copyPublishedCharts(`${site}/`, folder)
  expect(readFileSync(join(folder, '0.99.9.tgz'), 'utf8')).toBe('chart')
  expect(readFileSync(join(folder, 'index.json'), 'utf8')).toBe(listCharts('0.99.10', '0.99.9', '0.98.0'))
})

test('the first deployment has no charts to keep', async () => {
  expect(await copyPublishedCharts(await serveFiles({}), folder)).toBe(0)
})

test.each([
  { fault: 'is down', index: 503, message: '503' },
  { fault: 'lacks a listed chart', index: listCharts('0.97.0'), message: '404' },
  { fault: 'lists a file in another folder', index: listCharts('../0.97.0'), message: 'invalid entry' },
  {
    fault: 'has a damaged chart',
    index: listCharts('0.96.0').replace('{', '{"digest":"f00",'),
    message: 'digest',
  },
])('charts are not given up silently if the published site $fault', async ({ index, message }) => {
  const site = await serveFiles({ '/charts/index.json': index, '/charts/0.96.0.tgz': 'damaged' })
  await expect(copyPublishedCharts(site, folder)).rejects.toThrow(message)
})
