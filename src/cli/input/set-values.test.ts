import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const files = {
  base: 'controlPlane:\n  statefulSet:\n    labels: {team: x}\n    highAvailability: {replicas: 3}\n',
  size: '7Gi\n',
}

test.each([
  [['--set', 'controlPlane.statefulSet.labels.team=y'], "team: 'y'"],
  [['--set', 'sync.toHost.ingresses.enabled=true,telemetry.enabled=false'], 'telemetry:\n  enabled: false'],
  [['--set-string', 'controlPlane.statefulSet.labels.size=1'], "size: '1'"],
  [['--set-json', 'controlPlane.statefulSet.labels={"size":"s"}'], 'labels:\n      size: s\n'],
  [['--set-file', 'controlPlane.statefulSet.labels.size=size'], 'size: |\n'],
  [
    [
      '--set-string',
      'controlPlane.statefulSet.labels.a=later',
      '--set',
      'controlPlane.statefulSet.labels.a=b',
    ],
    'a: later',
  ],
])('%j changes the values of the files', async (args, text) => {
  const { out, err } = await tryRun(['values', '-f', 'base', ...args], files)
  expect(err).toBe('')
  expect(out).toContain(text)
})

test.each([
  [['--set', 'telemetry'], '--set "telemetry": '],
  [
    ['--set', 'controlPlane.statefulSet.labels.team.x=1'],
    'controlPlane.statefulSet.labels.team is not a map',
  ],
  [['--set-file', 'telemetry=none'], 'no such file'],
  [['--fix', '--set', 'telemetry.enabled=false'], '--fix changes the file'],
])('%j is a usage error', async (args, message) => {
  const { code, err } = await tryRun(['lint', '-f', 'base', ...args], files)
  expect(code).toBe(2)
  expect(err).toContain(message)
})

test('findings about such a value do not point to a file', async () => {
  const args = ['lint', '-f', 'base', '--set', 'controlPlane.coredns.enabled=maybe']
  expect((await tryRun(args, files)).out).toMatch(/^--set:1:1 error value-refused/m)
})

// The file is the same on both sides.
test('a plan uses them for the desired state', async () => {
  const args = [
    'plan',
    '--from',
    'base',
    '--to',
    'base',
    '--set',
    'controlPlane.statefulSet.highAvailability.replicas=1',
  ]
  expect((await tryRun(args, files)).out).toContain('highAvailability.replicas')
})

test('deeply nested JSON is a usage error', async () => {
  const { code, err } = await tryRun(['render', '--set-json', `a=${'['.repeat(20_000)}${']'.repeat(20_000)}`])
  expect(err).toContain('nested more than 100 levels')
  expect(code).toBe(2)
})
