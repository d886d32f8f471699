import type { Finding, Path } from '../../../core/index.ts'

// Budgets, alerts and the backup job share one setting, the host manifests. Its path therefore cannot tell
// which of their controls a finding is about, but the rule can.

const questionIdsByRule: ReadonlyMap<string, string> = new Map([['backup-job-broken', 'etcd-backups']])

/**
 * Returns the path under which the form finds the question that a finding is about. Returns undefined if the
 * finding's own paths lead to the right control, as that of the job's bucket does.
 */
export function findQuestionPath({ rule, paths: [path] }: Finding): Path | undefined {
  const questionId = questionIdsByRule.get(rule)
  return questionId && path?.at(-1) === 'manifestsTemplate' ? [...path, questionId] : undefined
}
