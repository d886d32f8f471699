import { t } from '../../../../i18n/index.ts'
import {
  buildAlertRulesManifest,
  areValidAlertLabels,
  isAlertRulesManifest,
  readAlertSettings,
  defaultAlertLabels,
  replaceBackupPeriod,
} from '../../../chart/generators/alert-rules.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../../chart/generators/backup-job.ts'
import {
  isEtcdSizeServiceMonitor,
  buildEtcdSizeServiceMonitor,
} from '../../../chart/generators/size-monitor.ts'
import { getBackupPeriodSeconds } from '../../../cluster/needs/alert-rules.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { Path, JsonObject } from '../../../text/json.ts'
import { splitManifestTexts } from '../../../text/values/manifest-text.ts'
import { formatPath, read } from '../../../text/values/tree.ts'
import { buildManifestReplacementEdit, editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// This tool can add Prometheus alerts to the "host manifests": extra objects in the values that the chart
// creates in the host cluster. These rules check that such alerts still fit the rest of the configuration.

/** The alert that fires if Prometheus has no metric for the size of etcd. */
const sizeUnknownAlertName = 'VClusterEtcdSizeUnknown'

const secondsPerDay = 86_400
const dailyAlerts = buildAlertRulesManifest({ labels: defaultAlertLabels, backupPeriod: secondsPerDay })

export const alertsOutdatedRule: Rule = {
  id: 'alerts-outdated',
  severity: 'warning',
  title: 'The alerts are out of date',
  why: 'The PrometheusRule among the host manifests needs the period of the backups and the size of etcd. Otherwise it fires without a reason, or too late.',
  docs: ['https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/'],
  check(context) {
    const alertsManifest = listTemplateManifests(context.values).find(isAlertRulesManifest)
    if (!alertsManifest) return []
    return [...checkBackupPeriod(context, alertsManifest), ...checkEtcdSizeIsWatched(context, alertsManifest)]
  },
  examples: {
    bad: [
      backupScheduleExample('0 3 * * 0'),
      // Version 1.2.0 of this tool wrote no alert for an unknown size of etcd. Renaming that alert imitates
      // this.
      backupScheduleExample('@daily', dailyAlerts.replaceAll('EtcdSizeUnknown', 'Other')),
    ],
    good: [backupScheduleExample('0 5 * * *'), backupScheduleExample('{{ print `@weekly` }}'), {}],
  },
}

export const alertsWithoutCertificatesRule: Rule = {
  id: 'alerts-without-certificates',
  severity: 'warning',
  title: 'Prometheus cannot read the size of etcd',
  why: 'The ServiceMonitor of the alerts signs in with the certificates in the Secret of the exported kubeconfig.',
  docs: ['loft-sh/vcluster pkg/setup/controllers.go@v0.36.1'],
  check: checkCertificatesAreExported,
  examples: {
    bad: [
      sizeMonitorExample({ insecure: true }),
      sizeMonitorExample({ serviceAccount: { name: 'ci', clusterRole: 'view' } }),
    ],
    good: [sizeMonitorExample({ context: 'shop' }), { overrides: { exportKubeConfig: { insecure: true } } }],
  },
}

/** Splits the host manifests in `manifestsTemplate` into one text for each object. */
function listTemplateManifests(values: JsonObject): readonly string[] {
  return splitManifestTexts(read.string(values, valuePaths.hostManifestsTemplate))
}

/** Checks whether the store is an etcd that the chart runs, as opposed to an external etcd or a database. */
function usesOwnEtcd({ topology }: RuleContext): boolean {
  return topology.store === 'deployed-etcd' || topology.store === 'embedded-etcd'
}

/** The alerts contain the seconds between two backups, which must match the backup schedule in the values. */
function checkBackupPeriod({ values }: RuleContext, alertsManifest: string): readonly RawFinding[] {
  const secondsInAlerts = readAlertSettings(alertsManifest).backupPeriod
  const secondsInSchedule = getBackupPeriodSeconds(values)
  if (secondsInAlerts === secondsInSchedule) return []
  const updatedManifest = replaceBackupPeriod(alertsManifest, secondsInSchedule)
  const edit = buildManifestReplacementEdit(values, alertsManifest, updatedManifest)
  return [
    {
      paths: [valuePaths.hostManifestsTemplate],
      message: t`The alerts do not match the backup schedule. Set $backupPeriod to ${secondsInSchedule}.`,
      fix: fix.toConfirm(t`Match the backup schedule`, edit),
    },
  ]
}

/**
 * Reports the alerts that version 1.2.0 of this tool wrote. Later versions add a ServiceMonitor for the size
 * of etcd, and an alert in case that size is unknown.
 */
function checkEtcdSizeIsWatched(context: RuleContext, alertsManifest: string): readonly RawFinding[] {
  if (!usesOwnEtcd(context)) return []
  const { values } = context
  const hasSizeUnknownAlert = alertsManifest.includes(sizeUnknownAlertName)
  if (hasSizeUnknownAlert || hasSizeMonitor(values)) return []
  const finding = {
    paths: [valuePaths.hostManifestsTemplate],
    message: t`These alerts have no ServiceMonitor for the size of etcd, so they may miss a full etcd.`,
  }
  const { labels } = readAlertSettings(alertsManifest)
  if (!areValidAlertLabels(labels)) return [finding]

  const newManifests = [
    buildAlertRulesManifest({ labels, backupPeriod: getBackupPeriodSeconds(values) }),
    buildEtcdSizeServiceMonitor(labels),
  ]
  const edit = buildManifestReplacementEdit(values, alertsManifest, newManifests.join('---\n'))
  return [{ ...finding, fix: fix.toConfirm(t`Replace the alerts`, edit) }]
}

function hasSizeMonitor(values: JsonObject): boolean {
  return listTemplateManifests(values).some(isEtcdSizeServiceMonitor)
}

function checkCertificatesAreExported(context: RuleContext): readonly RawFinding[] {
  const causePaths = listSettingsThatRemoveCertificates(context.values)
  if (causePaths.length === 0 || !usesOwnEtcd(context) || !hasSizeMonitor(context.values)) return []
  return [
    {
      paths: [...causePaths, valuePaths.hostManifestsTemplate],
      message: t`With ${causePaths.map(formatPath).join(', ')}, the Secret lacks a certificate that the alerts need. Export such a kubeconfig as an additional Secret.`,
      fix: fix.toConfirm(t`Keep the certificates`, ...causePaths.map(editValue.unset)),
    },
  ]
}

/** `serviceAccount` and `insecure` each remove a certificate from the exported kubeconfig. */
function listSettingsThatRemoveCertificates(values: JsonObject): readonly Path[] {
  const serviceAccountPath = ['exportKubeConfig', 'serviceAccount']
  const insecurePath = ['exportKubeConfig', 'insecure']
  const settingPaths: Path[] = []
  if (read.string(values, [...serviceAccountPath, 'name']) !== '') settingPaths.push(serviceAccountPath)
  if (read.isTrue(values, insecurePath)) settingPaths.push(insecurePath)
  return settingPaths
}

function backupScheduleExample(schedule: string, alerts = dailyAlerts): RuleExample {
  const manifestsTemplate = `${buildBackupJobManifest({ ...defaultBackupJob, schedule })}---\n${alerts}`
  return {
    overrides: {
      controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } },
      experimental: { deploy: { host: { manifestsTemplate } } },
    },
  }
}

function sizeMonitorExample(exportKubeConfig: JsonObject): RuleExample {
  const alertsWithMonitor = `${dailyAlerts}---\n${buildEtcdSizeServiceMonitor(defaultAlertLabels)}`
  const { overrides } = backupScheduleExample('@daily', alertsWithMonitor)
  return { overrides: { ...overrides, exportKubeConfig } }
}
