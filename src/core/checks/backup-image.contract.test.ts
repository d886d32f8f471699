import { expect, test } from 'vitest'
import { buildBackupJobManifest, defaultBackupJob } from '../chart/generators/backup-job.ts'
import { isUneditedManifest } from '../chart/generators/unedited.ts'
import { runbookCase } from '../../operate/runbook/runbook-case.fixture.ts'

const current = buildBackupJobManifest({ ...defaultBackupJob, store: 'sqlite' })
const released = current.replace(/\{\{ \.Chart\.Version.*/, '{{ .Chart.Version }}')

async function findFault(manifestsTemplate: string, tracksDigest: boolean) {
  const overrides = { experimental: { deploy: { host: { manifestsTemplate } } } }
  const { view } = await runbookCase('0.36', { overrides, cluster: { tracksDigest } })
  return view.findings.find(({ rule }) => rule === 'backup-job-broken')
}

test('the job of 1.7.0 is still ours, and needs a fix only if Flux adds a digest', async () => {
  expect(isUneditedManifest(released)).toBe(true)
  expect(await findFault(released, false)).toBeUndefined()
  expect(await findFault(current, true)).toBeUndefined()
  expect((await findFault(released, true))?.fix?.patch.edits).toMatchObject([{ value: current }])
})
