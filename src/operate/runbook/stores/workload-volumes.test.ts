import { expect, test } from 'vitest'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf } from './stand-ins.fixture.ts'

const kubectl = `
  case "$*" in
    'get sts,'* | *claimRef.name*) echo team ;;
    'get pvc '*status.phase*) echo "\${CLAIM-}" ;;
    'get pv '*status.phase*) echo "\${PHASE-Released}" ;;
    'get pv '*labels*) echo "\${LABEL-team-x-shop}" ;;
  esac`

test.each<[title: string, Texts, ok: boolean, isPatched: boolean]>([
  ['Set a volume back', {}, true, true],
  ['Set a volume back', { CLAIM: 'Bound' }, true, true],
  ['Set a volume back', { CLAIM: 'Pending' }, false, false],
  ['Set a volume back', { LABEL: '' }, false, false],
  ['Reuse a volume', {}, true, true],
  ['Reuse a volume', { PHASE: 'Available' }, true, false],
])('"%s" with %j succeeds: %s, and changes the volume: %s', async (title, variables, ...expected) => {
  const { ok, calls } = scratchMachine({}, { kubectl }).run(
    (await chaptersOf({})).restore.scriptOf(title),
    variables,
  )
  expect([ok, calls.join().includes('kubectl patch')]).toEqual(expected)
})
