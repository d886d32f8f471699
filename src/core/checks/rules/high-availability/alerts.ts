import { t } from '../../../../i18n/index.ts'
import {
  buildAlertRulesManifest,
  areValidAlertLabels,
  isAlertRules,
  readAlertRules,
  defaultAlertLabels,
  setBackupPeriod,
} from '../../../chart/generators/alert-rules.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../../chart/generators/backup-job.ts'
import { isSizeMonitor, buildSizeMonitorManifest } from '../../../chart/generators/size-monitor.ts'
import { getBackupPeriodSeconds } from '../../../cluster/needs/alert-rules.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitManifestTexts } from '../../../text/values/manifest-text.ts'
import { formatPath, read } from '../../../text/values/tree.ts'
import { buildManifestReplacementEdit, editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// This tool can add Prometheus alerts to the "host manifests": extra objects in the values that the chart
// creates in the host cluster. These rules check that such alerts still fit the rest of the configuration.

function checkAlertsAreCurrent({ values, topology }: RuleContext): readonly RawFinding[] {
  const documents = splitManifestTexts(read.string(values, paths.hostManifestsTemplate))
  const manifest = documents.find(isAlertRules)
  if (!manifest) return []
  // The alerts contain the seconds between two backups, which must match the schedule in the values.
  const { labels, backupPeriod } = readAlertRules(manifest)
  const schedulePeriod = getBackupPeriodSeconds(values)
  const problems: RawFinding[] = []
  if (schedulePeriod !== backupPeriod) {
    const edit = buildManifestReplacementEdit(values, manifest, setBackupPeriod(manifest, schedulePeriod))
    problems.push({
      paths: [paths.hostManifestsTemplate],
      message: t`The alerts do not match the backup schedule. Set $backupPeriod to ${schedulePeriod}.`,
      fix: fix.toConfirm(t`Match the backup schedule`, edit),
    })
  }
  // The alerts that version 1.2.0 of this tool wrote have no ServiceMonitor for etcd's size, and no alert for
  // the missing metric.
  const watchesSize = documents.some(isSizeMonitor) || manifest.includes('VClusterEtcdSizeUnknown')
  if (!watchesSize && (topology.store === 'deployed-etcd' || topology.store === 'embedded-etcd')) {
    const currentManifests = [
      buildAlertRulesManifest({ labels, backupPeriod: schedulePeriod }),
      buildSizeMonitorManifest(labels),
    ]
    const edit = buildManifestReplacementEdit(values, manifest, currentManifests.join('---\n'))
    problems.push({
      paths: [paths.hostManifestsTemplate],
      message: t`These alerts have no ServiceMonitor for the size of etcd, so they may miss a full etcd.`,
      ...(areValidAlertLabels(labels) && { fix: fix.toConfirm(t`Replace the alerts`, edit) }),
    })
  }
  return problems
}

const secondsPerDay = 86_400
const dailyAlerts = buildAlertRulesManifest({ labels: defaultAlertLabels, backupPeriod: secondsPerDay })

function backupScheduleExample(schedule: string, alerts = dailyAlerts): RuleExample {
  const manifestsTemplate = `${buildBackupJobManifest({ ...defaultBackupJob, schedule })}---\n${alerts}`
  return {
    overrides: {
      controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } },
      experimental: { deploy: { host: { manifestsTemplate } } },
    },
  }
}

export const alertsOutdatedRule: Rule = {
  id: 'alerts-outdated',
  severity: 'warning',
  title: 'The alerts are out of date',
  why: 'The PrometheusRule among the host manifests needs the period of the backups and the size of etcd. Otherwise it fires without a reason, or too late.',
  docs: ['https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/'],
  check: checkAlertsAreCurrent,
  examples: {
    bad: [
      backupScheduleExample('0 3 * * 0'),
      backupScheduleExample('@daily', dailyAlerts.replaceAll('EtcdSizeUnknown', 'Other')),
    ],
    good: [backupScheduleExample('0 5 * * *'), backupScheduleExample('{{ print `@weekly` }}'), {}],
  },
}

const sizeMonitorExample = (exportKubeConfig: JsonObject): RuleExample => ({
  overrides: {
    ...backupScheduleExample('@daily', `${dailyAlerts}---\n${buildSizeMonitorManifest(defaultAlertLabels)}`)
      .overrides,
    exportKubeConfig,
  },
})

export const alertsWithoutCertificatesRule: Rule = {
  id: 'alerts-without-certificates',
  severity: 'warning',
  title: 'Prometheus cannot read the size of etcd',
  why: 'The ServiceMonitor of the alerts signs in with the certificates in the Secret of the exported kubeconfig.',
  docs: ['loft-sh/vcluster pkg/setup/controllers.go@v0.36.1'],
  check({ values, topology: { store } }) {
    // Each of these two settings removes a certificate from the exported kubeconfig.
    const settingPaths: (readonly string[])[] = []
    if (read.string(values, ['exportKubeConfig', 'serviceAccount', 'name']) !== '')
      settingPaths.push(['exportKubeConfig', 'serviceAccount'])
    if (read.isTrue(values, ['exportKubeConfig', 'insecure']))
      settingPaths.push(['exportKubeConfig', 'insecure'])
    if (settingPaths.length === 0 || (store !== 'deployed-etcd' && store !== 'embedded-etcd')) return []
    if (!splitManifestTexts(read.string(values, paths.hostManifestsTemplate)).some(isSizeMonitor)) return []
    return [
      {
        paths: [...settingPaths, paths.hostManifestsTemplate],
        message: t`With ${settingPaths.map(formatPath).join(', ')}, the Secret lacks a certificate that the alerts need. Export such a kubeconfig as an additional Secret.`,
        fix: fix.toConfirm(t`Keep the certificates`, ...settingPaths.map((path) => editValue.unset(path))),
      },
    ]
  },
  examples: {
    bad: [
      sizeMonitorExample({ insecure: true }),
      sizeMonitorExample({ serviceAccount: { name: 'ci', clusterRole: 'view' } }),
    ],
    good: [sizeMonitorExample({ context: 'shop' }), { overrides: { exportKubeConfig: { insecure: true } } }],
  },
}
