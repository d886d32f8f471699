import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../../src/core/chart/catalog/load-catalog.ts'
import type { ChartTexts } from '../../../src/core/chart/package/charts.fixture.ts'
import { toMinor } from '../../../src/core/text/formats/minor.ts'
import { execFileSync } from '../../../src/testing/child-process.setup.ts'
import { renderHere } from '../../test/helm-check/renderings.ts'
import { type Files, serveFiles } from '../../workflows/rehearsal/serve-files.ts'
import { computeDigest } from './chart-list.ts'
import type { Job } from './job.ts'
import { storeCharts } from './store-charts.ts'

export const supportTablePath = '/sources/vcluster-docs/main/docs/_partials/vcluster_supported_versions.mdx'

/** The files of a Helm repository at `/repository`, and of the images and support dates at `/sources`. */
export async function buildRepository(
  chartsByVersion: Readonly<Record<string, ChartTexts>>,
  released: string,
): Promise<Files> {
  const images = (await loadCatalog(chartMinorsNewestFirst[0] ?? ''))?.kubernetesVersionSupport
  const formatMap = (name: string, component: string): string =>
    `var ${name} = map[string]string${JSON.stringify(Object.fromEntries(Object.entries(images?.[component] ?? {}).slice(0, 3)))}\n`
  const dates = [0, 90, 180].map((days) => {
    const [, day, month, year] = new Date(Date.parse(released) + days * 86_400_000).toUTCString().split(' ')
    return `<td>${year} ${month} ${day}</td>`
  })
  const files: Files = {}
  const releases = Object.entries(chartsByVersion).map(([version, texts]) => {
    const data = packForHelm(texts)
    files[`/repository/${version}.tgz`] = data
    files[`/sources/vcluster/v${version}/config/default_extra_values.go`] =
      formatMap('K8SVersionMap', 'k8s') + formatMap('K8SEtcdVersionMap', 'etcd')
    return { version, digest: computeDigest(data), urls: [`${version}.tgz`] }
  })
  return {
    ...files,
    '/repository/index.yaml': JSON.stringify({ entries: { vcluster: releases } }),
    [supportTablePath]: releases
      .map(({ version }) => `<tr><td>v${toMinor(version)}</td>${dates.join('')}</tr>`)
      .join('\n'),
  }
}

/** Helm refuses the archives of `packed`, which have no checksums. */
function packForHelm(texts: ChartTexts): Uint8Array {
  const cwd = mkdtempSync(join(tmpdir(), 'chart-'))
  for (const [name, text] of Object.entries(texts)) {
    const file = join(cwd, 'vcluster', name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  // Otherwise macOS adds files with metadata.
  execFileSync('tar', ['-czf', 'chart.tgz', 'vcluster'], {
    cwd,
    env: { ...process.env, COPYFILE_DISABLE: '1' },
  })
  const data = readFileSync(join(cwd, 'chart.tgz'))
  rmSync(cwd, { recursive: true })
  return data
}

/**
 * Serves the files on loopback, and runs the job. Our engine stands in for Helm, which `npm test` does not
 * need.
 */
export async function runDailyJob(files: Files, options: Pick<Job, 'folder' | 'today'> & Partial<Job>) {
  const address = await serveFiles(files)
  const warnings: string[] = []
  const result = await storeCharts({
    repo: `${address}/repository`,
    sources: `${address}/sources`,
    hasTime: () => true,
    renderWithHelm: (_file, opened, input) => renderHere(opened, input),
    log: () => {},
    warn: (text) => warnings.push(text),
    ...options,
  })
  return { ...result, warnings }
}
