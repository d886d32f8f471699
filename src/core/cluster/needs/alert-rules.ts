import { t } from '../../../i18n/index.ts'
import { type AlertSettings, isAlertRules, readAlertRules } from '../../chart/generators/alert-rules.ts'
import { getLongestCronGapSeconds } from '../../text/formats/cron-period.ts'
import type { JsonObject } from '../../text/json.ts'
import { findBackupJob, listHostManifestTexts, readKnownBackupSetting } from '../topology/host-manifests.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

// The wizard can add Prometheus alerts for a virtual cluster to the values. This file reads their settings,
// and lists what the host cluster must provide for them.

/** The settings of the wizard's PrometheusRule; null if the host manifests do not have it. */
export function findAlertSettings(values: JsonObject): AlertSettings | null {
  const manifest = listHostManifestTexts(values).find(isAlertRules)
  return manifest === undefined ? null : readAlertRules(manifest)
}

const secondsPerDay = 86_400

/**
 * Returns the time between two scheduled backups, or 0 if there are none. A schedule that never runs counts
 * as daily, so that the alert fires.
 */
export function getBackupPeriodSeconds(values: JsonObject): number {
  if (!findBackupJob(values)) return 0
  const schedule = readKnownBackupSetting(values, 'schedule')
  // `schedule` is null if a template computes it. Only the user knows its period then, and has stated it for
  // the alerts.
  const periodSeconds =
    schedule === null ? findAlertSettings(values)?.backupPeriod : getLongestCronGapSeconds(schedule)
  return periodSeconds || secondsPerDay
}

const selectorColumns =
  'custom-columns=NAME:.metadata.name,RULES:.spec.ruleSelector,MONITORS:.spec.serviceMonitorSelector,NAMESPACES:.spec.ruleNamespaceSelector'

/**
 * Lists the checks for the alerts, because Prometheus ignores a rule that it does not select, without an
 * error. The check for the CRD follows from the rendered object.
 */
export const listAlertChecks: ListFromValues<HostCheck> = (values, { release }) => {
  const settings = findAlertSettings(values)
  if (!settings) return []
  return [
    {
      ...buildKubectlGetCheck(
        'prometheus',
        t`Prometheus selects rules in ${release.namespace} with these labels: ${settings.labels || t`none`}`,
        'prometheuses.monitoring.coreos.com',
        ['--all-namespaces'],
        ['--output', selectorColumns],
      ),
      expectedOutput: t`RULES and MONITORS should match these labels, and NAMESPACES this namespace; “map[]” matches all. If not, change the labels of the alerts or the selectors of Prometheus.`,
    },
    {
      ...buildKubectlGetCheck(
        'kube-state-metrics',
        t`Prometheus scrapes kube-state-metrics and the kubelets`,
        'servicemonitors.monitoring.coreos.com',
        ['--all-namespaces'],
      ),
      expectedOutput: t`You should see a ServiceMonitor for each. The chart kube-prometheus-stack installs both.`,
    },
  ]
}
