import { t } from '../../../i18n/index.ts'
import {
  type AlertSettings,
  isAlertRulesManifest,
  readAlertSettings,
} from '../../chart/generators/alert-rules.ts'
import { getLongestCronGapSeconds } from '../../text/formats/cron-period.ts'
import type { JsonObject } from '../../text/json.ts'
import {
  readBackupJobSettings,
  listHostManifestTexts,
  readLiteralBackupSetting,
} from '../topology/host-manifests.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

// The wizard can add Prometheus alerts for a virtual cluster to the values. This file reads their settings
// and the backup period that they watch, and lists what the host cluster must provide for them.

const secondsPerDay = 86_400

/** Makes kubectl print the selectors by which each Prometheus picks its rules and ServiceMonitors. */
const selectorColumns =
  'custom-columns=NAME:.metadata.name,RULES:.spec.ruleSelector,MONITORS:.spec.serviceMonitorSelector,NAMESPACES:.spec.ruleNamespaceSelector'

/** The settings of the wizard's PrometheusRule; null if the host manifests do not have it. */
export function findAlertSettings(values: JsonObject): AlertSettings | null {
  const prometheusRuleText = listHostManifestTexts(values).find(isAlertRulesManifest)
  return prometheusRuleText === undefined ? null : readAlertSettings(prometheusRuleText)
}

/** Returns the time between two scheduled backups, or 0 if there is no backup job. */
export function getBackupPeriodSeconds(values: JsonObject): number {
  if (!readBackupJobSettings(values)) return 0
  const schedule = readLiteralBackupSetting(values, 'schedule')
  const isComputedByTemplate = schedule === null
  if (isComputedByTemplate) {
    // Only the user knows the period then. Unless the alert settings state one, it counts as daily.
    return findAlertSettings(values)?.backupPeriod || secondsPerDay
  }
  // A schedule that is invalid or never runs has no period. It counts as daily, so that the alert fires.
  return getLongestCronGapSeconds(schedule) || secondsPerDay
}

/** Lists the checks that Prometheus evaluates the alerts, and collects the metrics that they use. */
export const listAlertChecks: ListFromValues<HostCheck> = (values, { release }) => {
  const settings = findAlertSettings(values)
  if (!settings) return []
  return [buildRuleSelectorCheck(settings, release.namespace), buildMetricsCheck()]
}

/** Prometheus ignores a rule that it does not select, without an error. */
function buildRuleSelectorCheck(settings: AlertSettings, namespace: string): HostCheck {
  const title = t`Prometheus selects rules in ${namespace} with these labels: ${settings.labels || t`none`}`
  const kubectlGetArguments = [
    'prometheuses.monitoring.coreos.com',
    ['--all-namespaces'],
    ['--output', selectorColumns],
  ] as const
  return {
    ...buildKubectlGetCheck('prometheus', title, ...kubectlGetArguments),
    expectedOutput: t`RULES and MONITORS should match these labels, and NAMESPACES this namespace; “map[]” matches all. If not, change the labels of the alerts or the selectors of Prometheus.`,
  }
}

function buildMetricsCheck(): HostCheck {
  const title = t`Prometheus scrapes kube-state-metrics and the kubelets`
  const kubectlGetArguments = ['servicemonitors.monitoring.coreos.com', ['--all-namespaces']] as const
  return {
    ...buildKubectlGetCheck('kube-state-metrics', title, ...kubectlGetArguments),
    expectedOutput: t`You should see a ServiceMonitor for each. The chart kube-prometheus-stack installs both.`,
  }
}
