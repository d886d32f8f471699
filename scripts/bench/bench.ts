import { parseArgs } from 'node:util'
import { benchClicks } from './clicks.ts'
import { benchCommands } from './commands.ts'
import { benchCore } from './core.ts'
import { benchFirstVisit } from './first-visit.ts'
import { benchGrowth } from './growth.ts'
import { benchKeystroke } from './keystroke.ts'
import { benchLighthouse } from './lighthouse.ts'
import { benchTyping } from './typing.ts'

/**
 * `npm run bench` prints times, and builds what it needs. `npm run bench -- keystroke lighthouse` runs only
 * these parts. Charts (`.tgz` or folder) may follow `core` and `origins`, and a `.tgz` may follow
 * `package`. Only `growth` can fail: if the time to read a text grows faster than its length.
 * `--site dist --site OTHER` measures built sites side by side.
 */

const isChart = (text: string): boolean => /[/\\]|\.tgz$/.test(text)
const { positionals: args, values } = parseArgs({
  allowPositionals: true,
  options: { site: { type: 'string', multiple: true } },
})
const sites = values.site ?? []
const charts = args.filter(isChart)
const names = args.filter((text) => !isChart(text))

const parts: Readonly<Record<string, () => Promise<unknown>>> = {
  core: () => benchCore(charts),
  commands: benchCommands,
  origins: async () => (await import('./origins.ts')).benchOrigins(charts),
  patch: async () => (await import('./patch.ts')).benchPatch(),
  growth: async () => {
    if (!(await benchGrowth())) process.exitCode = 1
  },
  keystroke: () => benchKeystroke(sites),
  package: async () => (await import('./package-key.ts')).benchPackageKey(sites, charts[0]),
  clicks: () => benchClicks(sites),
  typing: benchTyping,
  'first-visit': () => benchFirstVisit(sites),
  lighthouse: () => benchLighthouse(sites),
}

const unknown = names.filter((name) => !Object.hasOwn(parts, name))
if (unknown.length > 0)
  throw new Error(`unknown part ${unknown.join(', ')}; there are ${Object.keys(parts).join(', ')}`)
const chosen = Object.entries(parts).filter(([name]) => names.length === 0 || names.includes(name))
for (const [index, [name, measure]] of chosen.entries()) {
  console.log(`\n== ${name} (${index + 1} of ${chosen.length}, after ${Math.round(process.uptime())} s)`)
  await measure()
}
