import { expect, test } from 'vitest'
import { foldIfLong } from './fold-scripts.ts'

test.each([
  { line: "SIZE='20Gi'", isFolded: false },
  { line: 'kubectl config set-cluster a --server=https://ADDRESS', isFolded: false },
  { line: 'kubectl get pv "$VOLUME" --output=custom-columns=NAME:.metadata.name', isFolded: true },
])('a script is folded only without a placeholder: $line', ({ line, isFolded }) => {
  const text = 'true\n'.repeat(5) + line
  expect(foldIfLong({ kind: 'command', title: 'Resize', text, programCalls: [] }) !== null).toBe(isFolded)
})
