import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import type { RecordedHelmCase } from '../../core/chart/corpus/compare-case.ts'
import { runProgram } from '../built-program.fixture.ts'
import { oneIn } from '../../testing/test-depth.setup.ts'

const folder = mkdtempSync(join(tmpdir(), 'vcluster-wizard-lint-'))
afterAll(() => rmSync(folder, { recursive: true }))

const cases = join(import.meta.dirname, '../../core/chart/corpus/cases')
const records = readdirSync(cases).flatMap((file) =>
  gunzipSync(readFileSync(join(cases, file)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as RecordedHelmCase),
)
interface Answer {
  readonly id: string
  readonly findings: readonly { readonly rule: string; readonly severity: string }[]
}

describe('as a process', { timeout: 120_000 }, () => {
  it('answers recorded cases in order, with an error if Helm rejects them', async () => {
    const rejected = ['a: [', 'unheard: 1', 'rbac: null', 'telemetry: {enabled: 5}']
    const lines = [
      ...oneIn(records, 8).map((record) => {
        const { chartVersion: chart, release, kubeVersion, values } = record
        return { id: `${chart} ${record.id}`, chart, release, kubeVersion, values }
      }),
      ...rejected.map((values) => ({ id: 'refused', chart: '0.36', values })),
    ]
    const input = lines.map((line) => `${JSON.stringify(line)}\n`).join('')
    const { code, out, err } = await runProgram(['lint', '--batch'], input)
    expect({ code, err }).toEqual({ code: 0, err: '' })
    const answers = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Answer)
    expect(answers.map(({ id }) => id)).toEqual(lines.map(({ id }) => id))
    expect(answers.filter(({ findings }) => !Array.isArray(findings))).toEqual([])
    for (const { findings } of answers.slice(-rejected.length)) expect(findings[0]?.severity).toBe('error')
  })

  it('reads a file and sets the exit code', async () => {
    const file = join(folder, 'bad.yaml')
    writeFileSync(file, 'sync:\n  toHosts: {}\n')
    const { code, out } = await runProgram(['lint', '-f', file])
    expect(code).toBe(1)
    expect(out.startsWith(`${file}:2:3 error value-key-unknown sync has no setting "toHosts"`)).toBe(true)
    expect(await runProgram(['lint', '-f', join(folder, 'none.yaml')])).toMatchObject({ code: 2, out: '' })
  })

  it('writes a valid file', async () => {
    const file = join(folder, 'fixed.yaml')
    writeFileSync(file, 'sync:\n  # ours\n  toHosts:\n    ingresses: {enabled: true}\n')
    const { code, err } = await runProgram(['lint', '--fix', '--write', '-f', file])
    expect(code).toBe(0)
    expect(err).toContain('fixed value-key-unknown: Rename to toHost\n')
    expect(readFileSync(file, 'utf8')).toBe('sync:\n  # ours\n  toHost:\n    ingresses: {enabled: true}\n')
    expect((await runProgram(['lint', '-f', file])).code).toBe(0)
  })

  it('reads standard input and prints SARIF', async () => {
    const { code, out } = await runProgram(['lint', '-f', '-', '-o', 'sarif'], 'unheard: 1\n')
    expect(code).toBe(1)
    expect(JSON.parse(out)).toMatchObject({
      version: '2.1.0',
      runs: [{ tool: { driver: { name: 'vcluster-wizard' } } }],
    })
  })

  it('explains a rule', async () => {
    expect(await runProgram(['explain', 'pdb-missin'])).toMatchObject({ code: 2, out: '' })
    expect((await runProgram(['explain', 'pdb-missing'])).out).toContain('(pdb-missing)')
  })
})
