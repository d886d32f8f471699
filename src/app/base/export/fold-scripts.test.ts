import { expect, test } from 'vitest'
import { defaultConfig } from '../../../core/index.ts'
import { buildShellCommand } from '../../../core/text/shell/command.ts'
import { chainCommands } from '../../../core/text/shell/compose.ts'
import { runbookCase } from '../../../operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../../operate/runbook/runbook.ts'
import { sampleValues } from '../../../operate/runbook/sample-values.fixture.ts'
import { foldIfLong, nameScriptsAfterIntros } from './fold-scripts.ts'

test.each([
  { line: 'kubectl config set-cluster a --server=https://ADDRESS', isFolded: false },
  { line: 'kubectl get pv "$VOLUME" --output=custom-columns=NAME:.metadata.name', isFolded: true },
])('a script is folded only without a placeholder: $line', ({ line, isFolded }) => {
  const text = 'true\n'.repeat(5) + line
  expect(foldIfLong({ kind: 'command', title: 'Resize', text, programCalls: [] }) !== null).toBe(isFolded)
})

test('a folded script still shows the variable that the user fills in, which changes nothing', () => {
  const text = `SIZE='20Gi'${'\ntrue'.repeat(5)}`
  expect(foldIfLong({ kind: 'command', title: 'Resize', text, programCalls: [] })).toMatchObject({
    declarations: ["SIZE='20Gi'"],
    mutatingCommands: [],
  })
})

test.each([
  [8, { mutatingCommands: { length: 8 } }],
  [9, { mutatingCommands: [], sentence: 'Deletes pods.' }],
])('%i lines that change something', (count, fold) => {
  const commands = Array.from({ length: count }, (_, index) =>
    buildShellCommand('kubectl delete', `pod/a${index}`),
  )
  const script = {
    kind: 'command',
    title: 'Delete',
    summary: 'Deletes pods.',
    ...chainCommands(...commands),
  } as const
  expect(foldIfLong(script)).toMatchObject(fold)
})

test.each(Object.entries(sampleValues))(
  'no excerpt in the runbook of %s is too long',
  async (_, [overrides, , to]) => {
    const runbook = buildRunbook(await runbookCase(to ?? defaultConfig.chart, { overrides }))
    const folds = runbook.sections
      .flatMap(({ blocks }) => nameScriptsAfterIntros(blocks))
      .flatMap((block) => (block.kind === 'command' ? (foldIfLong(block) ?? []) : []))
    expect(folds).not.toEqual([])
    expect(folds.filter(({ mutatingCommands }) => mutatingCommands.length > 8)).toEqual([])
  },
)
