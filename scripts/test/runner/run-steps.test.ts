import { expect, test, vi } from 'vitest'
import { runSteps } from './run-steps.ts'

const step = (name: string, code: string, more = {}) => ({ name, command: ['-e', code], ...more })
const count = () => ({ passed: 7, failed: 0 })

async function failures(steps: Parameters<typeof runSteps>[0], timeout: number) {
  using _ = vi.spyOn(console, 'log').mockReturnValue()
  return Object.fromEntries([...(await runSteps(steps, timeout))].map(([name, { failed }]) => [name, failed]))
}

test('a step fails with its exit code, even if its report has no failure', async () => {
  const steps = [
    step('good', ''),
    step('bad', 'process.exit(1)'),
    step('crash', 'process.exit(1)', { count }),
  ]
  expect(await failures(steps, 50_000)).toEqual({ good: 0, bad: 1, crash: 1 })
})

test('a step that exits with 77 is skipped, and neither passes nor fails', async () => {
  using _ = vi.spyOn(console, 'log').mockReturnValue()
  const tallies = await runSteps([step('absent', 'process.exit(77)')], 50_000)
  expect(tallies.get('absent')).toEqual({ passed: 0, failed: 0, skipped: 1 })
})

test('an endless loop is stopped, and fails', async () =>
  expect(await failures([step('loop', 'for (;;);', { count })], 100)).toEqual({ loop: 1 }))

test('the output names the steps that are still running', async () => {
  using log = vi.spyOn(console, 'log').mockReturnValue()
  await runSteps([step('build', ''), step('journeys', '', { after: ['build'] })], 50_000)
  expect(log.mock.calls.flat().filter((line) => line.startsWith('Waiting'))).toEqual([
    expect.stringMatching(/^Waiting for build \(\d+ s\); 0 of 2 steps/),
    expect.stringMatching(/^Waiting for journeys \(\d+ s\); 1 of 2 steps/),
  ])
})
