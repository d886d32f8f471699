import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { hostileText } from '../../core/exchange/installers/shared/hostile-text.arbitrary.ts'
import { formatRunbookMarkdown } from './runbook.ts'
import type { RunbookBlock } from './write.ts'

/** The code blocks of a Markdown text, as CommonMark reads them; null if one is not closed. */
function codeOf(markdown: string): readonly string[] | null {
  const found: string[] = []
  let open: { fence: string; lines: string[] } | null = null
  for (const line of markdown.split('\n')) {
    const fence = /^`{3,}/.exec(line)?.[0]
    if (open && line === open.fence) {
      found.push(open.lines.join('\n'))
      open = null
    } else if (open) open.lines.push(line)
    else if (fence !== undefined) open = { fence, lines: [] }
  }
  return open ? null : found
}

const command = (text: string): RunbookBlock => ({ kind: 'command', programCalls: [], text })

test('keeps code unchanged', async () => {
  await fc.assert(
    fc.property(fc.array(hostileText, { maxLength: 4 }), hostileText, (texts, name) => {
      const blocks: readonly RunbookBlock[] = [
        ...texts.map(command),
        { kind: 'text', text: name },
        { kind: 'list', items: [name] },
      ]
      const markdown = formatRunbookMarkdown({ title: name, sections: [{ id: 'a', title: name, blocks }] })
      expect(codeOf(markdown)).toEqual(texts)
    }),
  )
})

test('uses longer fences for code that contains fences', () =>
  expect(
    codeOf(
      formatRunbookMarkdown({
        title: '',
        sections: [{ id: 'a', title: '', blocks: [command('a\n```\nb')] }],
      }),
    ),
  ).toEqual(['a\n```\nb']))

test('escapes markup in texts', () => {
  const text = '<script>alert(1)</script> [x](javascript:y) **b** `c` | d'
  const blocks: readonly RunbookBlock[] = [
    { kind: 'warning', text },
    { kind: 'table', head: ['a', 'b'], rows: [[text, '0.36']] },
    { kind: 'text', text: '1. one\n# two' },
  ]
  const markdown = formatRunbookMarkdown({ title: 'T', sections: [{ id: 'a', title: 'A', blocks }] })
  const inert = String.raw`\<script\>alert(1)\</script\> \[x\](javascript:y) \*\*b\*\* \`c\` \| d`
  expect(markdown).toBe(`# T

## A

> **Warning:** ${inert}

| a | b |
|---|---|
| ${inert} | 0.36 |

1\\. one \\# two
`)
})
