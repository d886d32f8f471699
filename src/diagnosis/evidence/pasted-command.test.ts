import { expect, test } from 'vitest'
import { parsePastedOutput } from './evidence.ts'

test.each([
  '# ',
  'node:~ # ',
  '[prod]$ ',
  'ann@mac ~ % ',
  'ann@box ~/src (main)> ',
  String.raw`C:\Users\ann>`,
])('the prompt "%s" starts a command, also after the notes of Helm', (prompt) => {
  const { sections } = parsePastedOutput(['NOTES:', 'Thank you.', `${prompt}kubectl get pods -n shop`])
  expect(sections.at(-1)?.command).toMatchObject({ tool: 'kubectl', namespace: 'shop' })
})
