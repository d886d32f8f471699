import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const sources = join(import.meta.dirname, '../../../src/core')

const entry = (minor: string, file: string): string => `  '${minor}': () => import('${file}'),\n`

/**
 * Registers the facts and templates of the newest minor version, and creates an overlay without changes for
 * the previous one.
 */
export function register(minor: string, before: string, core = sources): void {
  const facts = entry(before, `./facts/${before}.json`)
  replace(join(core, 'chart/catalog/catalog.ts'), facts, entry(minor, `./facts/${minor}.json`) + facts)
  const newest = './render/templates/index.ts'
  const charts = join(core, 'chart/load-version.ts')
  replace(charts, entry(before, newest), entry(minor, newest) + entry(before, `./render/v${before}.ts`))
  addOverlay(minor, before, core)
}

/**
 * A release candidate is offered, but neither the default nor suggested until its final package was compared.
 */
export function markCandidate(minor: string, isCandidate: boolean, core = sources): void {
  const catalog = join(core, 'chart/catalog/catalog.ts')
  const text = readFileSync(catalog, 'utf8')
  const [line = '', listed = ''] = /releaseCandidateMinors: readonly string\[\] = \[(.*)\]/.exec(text) ?? []
  const others = [...listed.matchAll(/'([^']+)'/g)]
    .map(([, item = '']) => item)
    .filter((item) => item !== minor)
  const list = isCandidate ? [minor, ...others] : others
  replace(
    catalog,
    line,
    `releaseCandidateMinors: readonly string[] = [${list.map((item) => `'${item}'`).join(', ')}]`,
  )
}

/** Sets the default version of the command line and the prerendered page. */
export function makeDefault(minor: string, core = sources): void {
  const file = join(core, 'config.ts')
  const [line = ''] = /chart: '([\d.]+)'/.exec(readFileSync(file, 'utf8')) ?? []
  replace(file, line, `chart: '${minor}'`)
}

function addOverlay(minor: string, before: string, core: string): void {
  const file = join(core, `chart/render/v${before}.ts`)
  if (existsSync(file)) throw new Error(`${file} exists`)
  writeFileSync(
    file,
    `import { deriveOlderChart } from './context.ts'
import { chart as newerChart } from './templates/index.ts'

/** Chart ${before}, as changes to ${minor}. */
export const chart = deriveOlderChart(newerChart, {})
`,
  )
  const [, next] = [
    ...readFileSync(join(core, 'chart/load-version.ts'), 'utf8').matchAll(/'\.\/render\/(v[\d.]+)\.ts'/g),
  ]
  if (next)
    replace(
      join(core, `chart/render/${next[1]}.ts`),
      `chart as newerChart } from './templates/index.ts'`,
      `chart as newerChart } from './v${before}.ts'`,
    )
}

function replace(file: string, from: string, to: string): void {
  const text = readFileSync(file, 'utf8')
  if (!text.includes(from)) throw new Error(`${file} has no ${JSON.stringify(from)}`)
  writeFileSync(
    file,
    text.replace(from, () => to),
  )
}
