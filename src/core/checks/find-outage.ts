import { t } from '../../i18n/index.ts'
import type { Outage } from '../cluster/failures/outage.ts'
import type { Finding } from './engine/rule.ts'

const titlesByScope = {
  api: () => t`The API is down`,
  workloads: () => t`No workload starts`,
  dns: () => t`DNS is down`,
}

/**
 * Returns the most serious outage that the findings are certain of. A finding that depends on an unknown fact
 * is only a note, and so does not count. An error that stops nothing certain makes the rest unknown.
 * @param findings without the accepted ones
 * @param isChange whether a running virtual cluster is changed. An error may then be about the change alone.
 */
export function findOutage(findings: readonly Finding[], { isChange = false } = {}): Outage | null {
  const faults = findings.filter(({ severity, isValueToFill }) => severity !== 'info' && !isValueToFill)
  const errors = faults.filter(({ severity, teamName }) => severity === 'error' && teamName === undefined)
  const otherError = isChange ? undefined : errors.find(({ stops = 'nothing' }) => stops === 'nothing')
  const isRestUnknown = otherError !== undefined
  for (const scope of ['api', 'workloads', 'dns'] as const) {
    const finding = faults.find(({ stops }) => stops === scope)
    if (!finding) continue
    const title =
      scope === 'api' && finding.severity === 'error' ? t`It will not start` : titlesByScope[scope]()
    return { scope, tone: 'error', title, detail: finding.message, isRestUnknown }
  }
  if (otherError)
    return {
      scope: null,
      tone: 'error',
      title: t`The file has errors`,
      detail: otherError.message,
      isRestUnknown,
    }
  const finding = faults.find(({ stops }) => stops === 'pods')
  if (!finding) return null
  return { scope: 'pods', tone: 'warning', title: finding.title, detail: finding.message, isRestUnknown }
}
