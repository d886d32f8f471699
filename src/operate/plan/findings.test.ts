import { expect, test } from 'vitest'
import type { Finding } from '../../core/checks/engine/rule.ts'
import { findFindingsOnlyInRelease } from './findings.ts'
import { inputBetween } from './plan-between.fixture.ts'

test.each([
  { rule: 'team', severity: 'error', isNew: false },
  { rule: 'flag-unknown', severity: 'warning', isNew: false },
  { rule: 'flag-unknown', severity: 'error', isNew: true },
  { rule: 'version-defect', severity: 'warning', isNew: true },
] as const)(
  'another message makes the $severity $rule a new finding: $isNew',
  async ({ rule, severity, isNew }) => {
    const report = (message: string): Finding => ({
      rule,
      severity,
      message,
      title: '',
      why: '',
      docs: [],
      paths: [],
    })
    const input = await inputBetween(['0.35', {}], ['0.36', {}], 'helm', undefined, undefined, {
      getLintEnvironment: ({ catalog }) => ({
        rulesToRun: [],
        team: { rules: [], applyToFindings: () => ({ findings: [report(catalog.minor)], accepted: [] }) },
      }),
    })
    expect(findFindingsOnlyInRelease(input, input.newRelease, input.runningRelease)).toHaveLength(
      isNew ? 1 : 0,
    )
  },
)
