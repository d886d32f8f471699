import { defaultConfig, type Config } from '../../src/core/config.ts'
import { linkCodecs } from '../../src/core/exchange/share/codecs.ts'
import { decodeLink, buildLinkContent } from '../../src/core/exchange/share/index.ts'
import { redact } from '../../src/core/cluster/secrets/redact.ts'
import { readValues } from '../../src/core/text/values/yaml.ts'
import { corpusFolder, findCorpusFiles, readCases } from '../test/read-cases.ts'

interface Recorded {
  /** Version and name of the case. */
  readonly id: string
  readonly config: Config
}

/** Recorded cases as configurations, without unreadable ones. */
function readRecorded(): readonly Recorded[] {
  return findCorpusFiles(corpusFolder).files.flatMap(({ minor, path }) =>
    readCases(path).flatMap(({ id, values, release }) => {
      const read = readValues(values)
      if (!read.ok) return []
      return [
        {
          id: `${minor} ${id}`,
          config: { ...defaultConfig, chart: minor, release, overrides: read.values },
        },
      ]
    }),
  )
}

const shares = [0.5, 0.95, 0.99, 1]

/** The quantiles of a list of numbers. */
function quantiles(numbers: readonly number[]): readonly number[] {
  const sorted = numbers.toSorted((a, b) => a - b)
  return shares.map((share) => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0)
}

/** Average milliseconds per item. */
function timed<T>(items: readonly T[], work: (item: T) => void): string {
  const start = performance.now()
  for (const item of items) work(item)
  return `${((performance.now() - start) / items.length).toFixed(3)} ms`
}

function show(what: string, recorded: readonly Recorded[]): void {
  console.log(`\n${recorded.length} ${what}: characters of payload, time for each`)
  console.log('  codec    p50    p95    p99    max   write      read')
  const sparse = recorded.map(({ config }) => {
    const { values } = redact(config.overrides)
    return buildLinkContent({ ...config, overrides: values }, defaultConfig, {})
  })
  for (const codec of linkCodecs) {
    const fragments: string[] = []
    const write = timed(sparse, (config) => fragments.push(`${codec.version}.${codec.write(config)}`))
    const lengths = fragments.map((fragment) => fragment.length - codec.version.length - 1)
    let unopened = 0
    const read = timed(fragments, (fragment) => {
      if (!decodeLink(fragment, defaultConfig).ok) unopened++
    })
    const cells = quantiles(lengths).map((length) => String(length).padStart(7))
    console.log(`  ${codec.version.padEnd(5)}${cells.join('')}   ${write}   ${read}`)
    if (unopened > 0) console.log(`  ${unopened} cannot be opened`)
    if (unopened > 0) process.exitCode = 1
  }
}

/** Prints the length of links and the time to write and read them, for each codec. */
function measureLinks(): void {
  show('recorded cases', readRecorded())
}

measureLinks()
