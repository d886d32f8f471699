import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import { makeDefault, markCandidate, register } from './register.ts'

test('a new minor version is added to the sources', () => {
  const core = mkdtempSync(join(tmpdir(), 'core-'))
  const read = (file: string): string => readFileSync(join(core, file), 'utf8')
  const [newest = '', second = ''] = chartMinorsNewestFirst
  try {
    for (const file of [
      'chart/catalog/catalog.ts',
      'chart/load-version.ts',
      'config.ts',
      `chart/render/v${second}.ts`,
    ])
      cpSync(join(import.meta.dirname, '../../../src/core', file), join(core, file))
    register('0.99', newest, core)
    markCandidate('0.99', true, core)
    makeDefault('0.99', core)
    expect(read('chart/catalog/catalog.ts')).toContain("'0.99': () => import('./facts/0.99.json')")
    expect(read('chart/catalog/catalog.ts')).toContain("releaseCandidateMinors: readonly string[] = ['0.99'")
    expect(read('chart/load-version.ts')).toContain("'0.99': () => import('./render/templates/index.ts')")
    expect(read('chart/load-version.ts')).toContain(`'${newest}': () => import('./render/v${newest}.ts')`)
    expect(read(`chart/render/v${newest}.ts`)).toContain("from './templates/index.ts'")
    expect(read(`chart/render/v${second}.ts`)).toContain(`chart as newerChart } from './v${newest}.ts'`)
    expect(read('config.ts')).toContain("chart: '0.99'")
  } finally {
    rmSync(core, { recursive: true })
  }
})
