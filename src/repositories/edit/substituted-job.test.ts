import { expect, test } from 'vitest'
import { restoreVariablesInBackupJob } from './substituted-job.ts'

const faulty = 'folder=${BUCKET:?}; folder=:s3:${folder#s3://}; folder=${folder%/}/{{ .Release.Namespace }}'
const job = { written: `${faulty}\n$A\n$A\nb`, before: 'broken\na\na\nb', after: 'fixed\na\na\nc' }

test('a repaired backup job gets the variables of the user back', () => {
  expect(restoreVariablesInBackupJob(job.written, { ...job, path: [] })).toBe('fixed\n$A\n$A\nc')
})

test.each([
  { ...job, reason: 'it lacks the faulty line', written: 'broken\n$A\n$A\nb' },
  { ...job, reason: 'two variables have the same value', written: `${faulty}\n$A\n$B\nb` },
  { ...job, reason: 'a variable adds lines', before: `${job.before}\nd` },
  { ...job, reason: 'a line with a variable changes', after: 'fixed\nz\nb' },
  { ...job, reason: 'it is removed', after: undefined },
  { ...job, reason: 'the file has no text', written: 1 },
  { ...job, reason: 'Helm gets no text', before: 1 },
])('a backup job is not written if $reason', ({ written, before, after }) => {
  expect(restoreVariablesInBackupJob(written, { path: [], before, after })).toBeNull()
})
