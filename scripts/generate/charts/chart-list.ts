import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { type ListedChart, parseListedCharts } from '../../../src/core/chart/releases/listed-chart.ts'
import { compareVersions, parseVersion } from '../../../src/core/text/go/semver.ts'

/** An entry of `index.json`, with what the next run needs to skip it. */
export interface StoredChart extends ListedChart {
  /** The SHA-256 of the file, as repositories list it. */
  readonly digest?: string | undefined
  /** Identifies the sources of ours for which `verified`, `replacesBuiltIn` and `heldBack` hold. */
  readonly engine?: string | undefined
  /** For the daily pull request, because an earlier run may have checked the release. */
  readonly heldBackReason?: string | undefined
}

export const maxChartBytes = 5 * 1024 ** 2

export const computeDigest = (data: Uint8Array | string): string =>
  createHash('sha256').update(data).digest('hex')

const listSchema = z.array(
  z.looseObject({
    digest: z.string().optional(),
    engine: z.string().optional(),
    heldBackReason: z.string().optional(),
  }),
)

/** @throws for an invalid entry, because leaving it out would drop it for good */
export function parseList(text: string): readonly StoredChart[] {
  return listSchema.parse(JSON.parse(text)).map((entry) => {
    const [chart] = parseListedCharts([entry])
    if (!chart) throw new Error(`index.json has an invalid entry: ${JSON.stringify(entry)}`)
    return Object.assign(chart, {
      digest: entry.digest,
      engine: entry.engine,
      heldBackReason: entry.heldBackReason,
    })
  })
}

export function readList(folder: string): readonly StoredChart[] {
  const file = join(folder, 'index.json')
  return existsSync(file) ? parseList(readFileSync(file, 'utf8')) : []
}

export function writeList(folder: string, charts: readonly StoredChart[]): void {
  const sorted = charts.toSorted((a, b) => compareVersions(parseVersion(b.version), parseVersion(a.version)))
  replaceFile(folder, 'index.json', `${JSON.stringify(sorted)}\n`)
}

/** Stores a package and lists it at once. It never takes the file of a package with another ID. */
export function addChart(folder: string, chart: StoredChart, data: Uint8Array): void {
  const others = readList(folder).filter(({ id }) => id !== chart.id)
  const isTaken = others.some(({ file }) => file === chart.file)
  const file = isTaken ? `vcluster-${chart.id.replace('@', '-')}.tgz` : chart.file
  replaceFile(folder, file, data)
  writeList(folder, [{ ...chart, file }, ...others])
}

/** The folder is also published after a run that was killed, so no file may be half written. */
function replaceFile(folder: string, name: string, data: Uint8Array | string): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, '.partial'), data)
  renameSync(join(folder, '.partial'), join(folder, name))
}
