import { expect, test } from 'vitest'
import { derive } from '../../core/derive.ts'
import { defaultConfig, type JsonObject } from '../../core/index.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { buildRunbookFiles } from './runbook-files.ts'

async function filesOf(overrides: JsonObject): Promise<ReturnType<typeof buildRunbookFiles>> {
  const version = await loadChartOfMinor(defaultConfig.chart)
  if (!version) throw new Error('the default chart is missing')
  const release = { ...defaultConfig.release, name: 'team-a', namespace: 'tenants' }
  const config = { ...defaultConfig, release, overrides }
  return buildRunbookFiles({ config, catalog: version.catalog, view: derive(config, version) })
}

test('adds one Markdown file with the names of the release', async () => {
  const [file, ...rest] = await filesOf({})
  expect(rest).toEqual([])
  expect(file).toMatchObject({ name: 'RUNBOOK.md', language: 'markdown' })
  expect(file?.text).toMatch(/^# Runbook: team-a in tenants/)
  expect(file?.text).toContain('helm status team-a --namespace=tenants')
})

test('adds no file if the chart rejects the values', async () => {
  expect(await filesOf({ noSuchSetting: true })).toEqual([])
})
