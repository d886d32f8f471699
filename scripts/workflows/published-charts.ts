import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { compareVersions, parseVersion } from '../../src/core/text/go/semver.ts'
import { download } from '../generate/charts/download.ts'

const indexSchema = z.array(z.looseObject({ version: z.string(), file: z.string().regex(/^[\w.-]+\.tgz$/) }))

/**
 * Adds the charts that only the published site has to the folder of a new build, and returns their versions.
 * @throws if there may be charts that cannot be copied
 */
export async function copyPublishedCharts(site: string, folder: string): Promise<readonly string[]> {
  const address = `${site.replace(/\/$/, '')}/charts`
  const response = await fetch(`${address}/index.json`, { signal: AbortSignal.timeout(30_000) })
  // Before the first deployment.
  if (response.status === 404) return []
  if (!response.ok) throw new Error(`${response.url}: ${response.status} ${response.statusText}`)
  const indexFile = join(folder, 'index.json')
  const stored = indexSchema.parse(JSON.parse(readFileSync(indexFile, 'utf8')))
  const missing = indexSchema
    .parse(await response.json())
    .filter(({ version }) => !stored.some((chart) => chart.version === version))
  for (const { file } of missing)
    writeFileSync(join(folder, file), await download(`${address}/${file}`, 5 * 1024 ** 2))
  const charts = [...stored, ...missing].toSorted((a, b) =>
    compareVersions(parseVersion(b.version), parseVersion(a.version)),
  )
  writeFileSync(indexFile, `${JSON.stringify(charts)}\n`)
  return missing.map(({ version }) => version)
}
