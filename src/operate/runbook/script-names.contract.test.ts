import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook, formatRunbookMarkdown } from './runbook.ts'
import { sampleValues } from './sample-values.fixture.ts'
import { withBackupJob } from './stores/stand-ins.fixture.ts'

const runbooks = await Promise.all(
  [withBackupJob({ store: 'sqlite' }), withBackupJob({}, sampleValues['deployed etcd']?.[0])].map(
    async (overrides) => buildRunbook(await runbookCase('0.36', { overrides })),
  ),
)

test('the runbook shows each name that the manual has in bold', () => {
  const manual = readFileSync(new URL('../../../docs/backups.md', import.meta.url), 'utf8')
  // Bold text that ends with punctuation is a warning.
  const names = [...manual.matchAll(/\*\*(.+?)\*\*/gs)]
    .map(([, name = '']) => name.replaceAll(/\s+/g, ' '))
    .filter((name) => /^[A-Z].*\w$/.test(name))
  const markdown = runbooks.map((runbook) => formatRunbookMarkdown(runbook)).join('')
  const shown = [...markdown.matchAll(/^(?:#+ (?:\d\. )?|\*\*)([^*\n]+)/gm)].map(([, name]) => name)
  const pages = ['Runbook', 'Persistence']
  expect(names).toContain('Put the certificates back')
  expect(names.filter((name) => !shown.includes(name) && !pages.includes(name))).toEqual([])
})

test('each script of more than five lines has a name or an introduction', () => {
  const blocks = runbooks.flatMap(({ sections }) => sections.flatMap((section) => section.blocks))
  const unnamed = blocks.filter(
    (block, index) =>
      block.kind === 'command' &&
      block.text.split('\n').length > 5 &&
      !block.title &&
      !('introducesNextBlock' in (blocks[index - 1] ?? {})),
  )
  expect(unnamed).toEqual([])
})
