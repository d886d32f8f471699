import { expect, test } from 'vitest'
import { imported } from '../import/imported.fixture.ts'
import { groupImportNotes } from './note-groups.ts'

test('lists notes that need attention first and keeps all of them', async () => {
  const { notes } = await imported('legacy-k3s.yaml', { chart: '0.36' })
  const groups = groupImportNotes(notes, '0.36')
  expect(groups[0]).toMatchObject({ kind: 'unknown' })
  expect(groups.at(-1)?.kind).toBe('converted')
  const grouped = groups.flatMap((group) => group.notes)
  expect(grouped).toHaveLength(notes.length)
  expect(new Set(grouped)).toEqual(new Set(notes))
})

test('omits empty groups', () => expect(groupImportNotes([], '0.36')).toEqual([]))
