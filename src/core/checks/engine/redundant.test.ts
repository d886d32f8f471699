import { expect, test } from 'vitest'
import { removeRedundantFindings } from './redundant.ts'
import type { Finding } from './rule.ts'

test.each([
  ['info', 2],
  ['warning', 1],
])('a hiding finding of severity %s leaves %i findings', (severity, count) => {
  const findings = [
    { rule: 'etcd-size-small', severity, paths: [['size']] },
    { rule: 'etcd-quota-over-volume', severity: 'warning', paths: [['size']] },
  ]
  expect(removeRedundantFindings(findings as unknown as Finding[], {})).toHaveLength(count)
})
