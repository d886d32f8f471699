import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import type { RecordedHelmCase } from '../core/chart/corpus/compare-case.ts'
import { runProgram, startProgram } from './built-program.fixture.ts'

const cases = join(import.meta.dirname, '../core/chart/corpus/cases')
const records = readdirSync(cases).flatMap((file) =>
  gunzipSync(readFileSync(join(cases, file)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as RecordedHelmCase),
)

const line = ({ id, chartVersion, chart, release, kubeVersion, values }: RecordedHelmCase): string =>
  JSON.stringify({
    id: `${chartVersion} ${id}`,
    chart: chartVersion,
    chartVersion: chart?.version,
    release,
    kubeVersion,
    values,
  })

const kinds = { values: 'yaml', schema: 'schema', fail: 'template', render: 'template', manifest: 'template' }

/** The expected answer, with the config text inserted. */
function expected({
  id,
  chartVersion,
  expect: { docs, config, configHash, errorKind },
}: RecordedHelmCase): unknown {
  if (errorKind) return { id: `${chartVersion} ${id}`, error: kinds[errorKind] }
  const encoded = JSON.stringify(Buffer.from(config ?? '').toString('base64'))
  return {
    id: `${chartVersion} ${id}`,
    docs: JSON.parse(JSON.stringify(docs).replace('"@config"', () => encoded)) as unknown,
    config,
    configHash,
  }
}

describe('as a process', { timeout: 60_000 }, () => {
  it('renders every recorded case as Helm does, in order', async () => {
    const { code, out, err } = await runProgram(
      ['render', '--batch'],
      records.map((record) => `${line(record)}\n`).join(''),
    )
    expect({ code, err }).toEqual({ code: 0, err: '' })
    const answers = out
      .trimEnd()
      .split('\n')
      .map((answer) => JSON.parse(answer) as { id: string; error?: { kind: string } })
    expect(answers.map(({ id }) => id)).toEqual(
      records.map(({ chartVersion, id }) => `${chartVersion} ${id}`),
    )
    for (const [index, record] of records.entries()) {
      const answer = answers[index]
      const result = answer?.error ? { id: answer.id, error: answer.error.kind } : answer
      expect(result).toEqual(expected(record))
    }
  })

  it('answers a line before the next one arrives', async () => {
    const child = startProgram('render', '--batch')
    const ids: unknown[] = []
    child.stdin.write('{"id":1,"chart":"0.36"}\n')
    let open = ''
    for await (const chunk of child.stdout) {
      open += String(chunk)
      if (!open.endsWith('\n')) continue
      ids.push((JSON.parse(open) as { id: unknown }).id)
      open = ''
      if (ids.length === 1) child.stdin.write('{"id":2,"chart":"0.20"}\n')
      else child.stdin.end()
    }
    expect(ids).toEqual([1, 2])
  })

  it('reads standard input and exits with 1 for rejected values', async () => {
    expect(await runProgram(['render', '-f', '-'], 'unheard: 1\n')).toEqual({
      code: 1,
      out: '',
      err: 'stdin:1:1: There is no setting "unheard" in this version.\n',
    })
  })

  it('exits without an error when the reader closes the pipe', async () => {
    const child = startProgram('render', '--batch')
    const code = new Promise((settle) => child.on('close', settle))
    const complaints = text(child.stderr)
    child.stdout.once('data', () => child.stdout.destroy())
    // The program may exit before it has read everything.
    child.stdin.on('error', () => undefined)
    child.stdin.end('{"chart":"0.36"}\n'.repeat(2000))
    expect(await code).toBe(0)
    expect(await complaints).toBe('')
  })
})
