import { type End, inputBetween } from '../../../operate/plan/plan-between.fixture.ts'
import { buildPlan } from '../../../operate/plan/plan.ts'
import { emptyInstallerReport, type InstallerReport } from '../../fields/installer-report.ts'
import type { PlannedChange } from './describe-change.ts'

export async function planChange(from: End, to: End): Promise<PlannedChange> {
  const input = await inputBetween(from, to)
  const plan = buildPlan(input)
  return {
    name: 'red',
    from: input.runningRelease,
    to: input.newRelease,
    effects: plan.effects,
    plan,
    unreadableValuesNotes: [],
    installerReport: emptyInstallerReport,
  }
}

const location = { file: 'a.yaml', line: 1, object: 'HelmRelease red', explanation: '' }

export const unknownFieldsReport: InstallerReport = {
  changes: [{ ...location, field: 'changedField', before: 'a', after: 'b', effect: null, isUnknown: true }],
  uncheckedFields: [{ ...location, field: 'keptField', value: null }],
}
