import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Catalog } from '../../../src/core/chart/catalog/catalog.ts'
import { compareMinors } from '../../../src/core/text/formats/minor.ts'
import { extendLifetimes, type Lifetimes } from './facts.ts'

/**
 * The settings whose lifetime differs from that of their section, grouped by lifetime: `0.20-0.25`, or
 * `0.26-` if it has not ended. A chart rejects only the topmost unknown key, so these few explain every such
 * error, and fit into the files that load with the rules.
 */
export function spansOf(lifetimes: Lifetimes): Readonly<Record<string, string>> {
  const spanOf = (path: string): string => {
    const [first, last = ''] = lifetimes[path] ?? ['0.20']
    return `${first}-${last}`
  }
  const spans: Record<string, string> = {}
  for (const path of Object.keys(lifetimes)) {
    const span = spanOf(path)
    const section = path.replace(/(?:\[\]|\.?[^.[\]]+)$/, '')
    if (span !== spanOf(section)) spans[span] = span in spans ? `${spans[span]} ${path}` : path
  }
  return spans
}

/** Writes `lifetimes.json` and its short form, `setting-spans.json`, from the stored catalogs. */
export function writeLifetimes(folder: string): void {
  const catalogs = readdirSync(join(folder, 'facts'))
    .toSorted(compareMinors)
    .map((name) => JSON.parse(readFileSync(join(folder, 'facts', name), 'utf8')) as Catalog)
  let lifetimes: Lifetimes = {}
  for (const [index, catalog] of catalogs.entries())
    lifetimes = extendLifetimes(lifetimes, catalog, catalogs[index - 1]?.minor ?? '')
  writeFileSync(join(folder, 'lifetimes.json'), `${JSON.stringify(lifetimes)}\n`)
  writeFileSync(join(folder, 'setting-spans.json'), `${JSON.stringify(spansOf(lifetimes), null, 1)}\n`)
}
