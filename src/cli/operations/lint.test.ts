import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'
import { listRedactedFindings, formatLintText, runLint } from './lint.ts'

const text = 'controlPlane:\n  statefulSet:\n    highAvailabilty: {replicas: 3}\n'
const file = [{ name: 'values', text }]

const command = (...more: string[]) =>
  tryRun(['lint', '-f', 'values', '--chart=0.30.9', ...more], { values: text })

test('gives the results of the command for a text, with its notes', async () => {
  const result = await runLint({ file, chart: '0.30.9' })
  expect(await command()).toEqual({
    code: result.exitCode,
    out: formatLintText(result),
    err: result.stderrLines.join(''),
  })
  expect(result).toMatchObject({
    exitCode: 1,
    stderrLines: [expect.stringContaining('not seen chart 0.30.9')],
  })
  expect(listRedactedFindings(result)).toEqual(JSON.parse((await command('--output=json')).out))
})

test('reads no file unless it gets the means', async () => {
  await expect(runLint({ paths: ['package.json'] })).rejects.toThrow('only texts')
  await expect(runLint({ file, chart: '.' })).rejects.toThrow('not a file')
})

test('prints the notes on which the team fails', async () => {
  const config = { name: 'team', text: 'lint: {failOn: info}\n' }
  const result = await runLint({
    paths: [{ name: 'vcluster.yaml', text: 'telemetry: {enabled: false}\n' }],
    config,
  })
  expect(result.exitCode).toBe(1)
  expect(formatLintText(result)).toContain('info store-default-sqlite')
})

test('has no secret in either format', async () => {
  const secret = 'Zx81kQ0pLm3vB7'
  const result = await runLint({ file: [{ name: 'values', text: `${text}platform: {apiKey: ${secret}}\n` }] })
  for (const report of [formatLintText(result), JSON.stringify(listRedactedFindings(result))]) {
    expect(report).toContain('platform.apiKey')
    expect(report).not.toContain(secret)
  }
})
