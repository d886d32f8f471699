import { expect, test } from 'vitest'
import { buildAlertRulesManifest } from '../../../chart/generators/alert-rules.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../../chart/generators/backup-job.ts'
import { isWizardGeneratedText } from './wizard-texts.ts'

const job = (schedule = '0 3 * * *') => buildBackupJobManifest({ ...defaultBackupJob, schedule })
const alerts = (labels: string) => buildAlertRulesManifest({ labels, backupPeriod: 86_400 })

test.each([
  { content: 'a job and alerts', text: `${job()}---\n${alerts('team=my-token')}`, isSafe: true },
  { content: 'a manifest of the user', text: `${job()}---\na: hunter2\n`, isSafe: false },
  { content: 'a word as the schedule', text: job('hunter2'), isSafe: false },
  { content: 'a password as a label', text: alerts('team=a,pass=hunter2'), isSafe: false },
])('generated manifests with $content are safe: $isSafe', ({ text, isSafe }) => {
  expect(isWizardGeneratedText(text)).toBe(isSafe)
})
