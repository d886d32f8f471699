import { expect, test } from 'vitest'
import { foldIfLong } from './fold-scripts.ts'

test.each([
  { line: 'kubectl config set-cluster a --server=https://ADDRESS', isFolded: false },
  { line: 'kubectl get pv "$VOLUME" --output=custom-columns=NAME:.metadata.name', isFolded: true },
])('a script is folded only without a placeholder: $line', ({ line, isFolded }) => {
  const text = 'true\n'.repeat(5) + line
  expect(foldIfLong({ kind: 'command', title: 'Resize', text, programCalls: [] }) !== null).toBe(isFolded)
})

test('a folded script still shows the variable that the user fills in', () => {
  const text = `SIZE='20Gi'${'\ntrue'.repeat(5)}`
  expect(foldIfLong({ kind: 'command', title: 'Resize', text, programCalls: [] })?.mutatingCommands).toEqual([
    "SIZE='20Gi'",
  ])
})
