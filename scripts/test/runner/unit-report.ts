import { relative } from 'node:path'
import type { JsonTestResults } from 'vitest/node'
import type { Tally } from './run-steps.ts'

const maxReasonLength = 200

export function tallyUnitReport(report: Partial<JsonTestResults>): Tally {
  const { numPassedTests = 0, numFailedTests = 0, testResults: files = [] } = report
  // Tests of another tier are skipped too, but do not count.
  const skippedTests = files
    .flatMap((file) => file.assertionResults)
    .filter(({ meta }) => 'missingTool' in meta)
  const failures = files.flatMap(({ name, message, assertionResults }) => {
    const path = relative('.', name)
    const testFailures = assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => formatFailure(`${path} > ${fullName}`, failureMessages?.[0]))
    // A file has a message of its own if it does not load, or if one of its hooks throws.
    return message ? [formatFailure(path, message), ...testFailures] : testFailures
  })
  return { passed: numPassedTests, failed: numFailedTests, skipped: skippedTests.length, failures }
}

function formatFailure(name: string, message = ''): string {
  const [reason = ''] = message.split('\n')
  return `${name}: ${reason.slice(0, maxReasonLength)}`
}
