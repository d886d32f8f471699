import { t } from '../../i18n/index.ts'
import { getBackupCronJobName } from '../../core/chart/generators/backup-job.ts'
import { findAlertSettings, getBackupPeriodSeconds } from '../../core/cluster/needs/alert-rules.ts'
import { read } from '../../core/text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from './runbook-context.ts'
import { kubectl, type RunbookBlock, type RunbookSection, runbookBlock } from './write.ts'
import type { AlertName } from '../../core/chart/generators/alert-definitions.ts'
import { listLogOptions } from '../../core/text/shell/log-options.ts'

// The runbook's sections on Prometheus alerts. They tell the person on call what each alert means, and what
// to do.

/** For each alert, builds the blocks that say what it means and how to respond. */
const responseBuildersByAlert: Readonly<
  Record<AlertName, (context: RunbookContext) => readonly RunbookBlock[]>
> = {
  VClusterMetricsMissing: (context) => [
    runbookBlock.text(t`Prometheus has no metrics about the control plane, so the other alerts cannot fire.`),
    runbookBlock.command(
      kubectl(context, 'get', context.controlPlane.kindAndName),
      t`If it exists, check that kube-state-metrics runs and watches this namespace.`,
    ),
  ],
  VClusterControlPlaneDown: (context) => [
    runbookBlock.text(t`The API is unavailable, but workloads keep running. Check the backing store first.`),
    buildInspectPodsBlock(context, context.controlPlane),
  ],
  VClusterDNSDown: (context) => [
    runbookBlock.text(
      t`Workloads cannot resolve names. Only a running control plane can replace CoreDNS pods.`,
    ),
    runbookBlock.command(
      kubectl(context, 'get', 'pods,resourcequotas'),
      t`Read the events of the pods whose names start with coredns. If there are none, the quota may be used up.`,
    ),
  ],
  VClusterEtcdQuorumAtRisk: (context) => [
    runbookBlock.text(
      t`One more failure stops the API. Back up now, and drain no nodes until all members are ready.`,
    ),
    buildInspectPodsBlock(context, context.deployedEtcd ?? context.controlPlane),
  ],
  VClusterEtcdQuorumLost: (context) => [
    runbookBlock.text(
      t`etcd recovers once a majority of its members is back, so do not delete their volumes. Restore a backup only if their data is lost.`,
    ),
    buildInspectPodsBlock(context, context.deployedEtcd ?? context.controlPlane),
  ],
  VClusterVolumeFillingUp: () => [
    runbookBlock.text(
      t`The backing store will stop when its volume is full. To expand it, see "${t`Scale`}".`,
    ),
  ],
  VClusterVolumeUsageUnknown: () => [
    runbookBlock.text(
      t`Check that Prometheus scrapes the kubelets. If the volume's driver reports no usage, as with hostPath, watch the disk of the node and silence this alert.`,
    ),
  ],
  VClusterEtcdSizeUnknown: ({ config }) => [
    runbookBlock.text(
      t`Look for ${config.release.name}-etcd-size on the Targets page of Prometheus. If it is missing, Prometheus does not select this ServiceMonitor; if it is down, check the network policies. The metric needs Kubernetes 1.28 or later.`,
    ),
  ],
  VClusterEtcdNearSizeLimit: () => [
    runbookBlock.text(
      t`etcd will reject writes at its size limit. Back up, delete unused objects, and defragment one member at a time. If the volume has room, you can also raise --quota-backend-bytes.`,
    ),
  ],
  VClusterBackupOverdue: (context) => [
    runbookBlock.text(t`Scheduled backups fail or do not start. Back up manually now: see "${t`Back up`}".`),
    runbookBlock.command(
      kubectl(context, 'describe', `cronjob/${getBackupCronJobName(context.config.release.name)}`),
      t`Suspend must be False. After a long pause, the alert lasts until the next backup succeeds.`,
    ),
  ],
}

/** Returns an overview of the alerts, followed by one section for each alert that the values define. */
export function buildAlertSections(context: RunbookContext): readonly RunbookSection[] {
  const alertSettings = findAlertSettings(context.view.effectiveValues)
  if (!alertSettings) return []

  const renderedAlerts = listRenderedAlerts(context)
  const overviewBlocks = [
    ...describeAlertCoverage(renderedAlerts),
    ...buildBackupPeriodWarning(context, alertSettings.backupPeriod),
  ]
  const sections: RunbookSection[] = [{ id: 'alerts', title: t`Alerts`, blocks: overviewBlocks }]
  for (const [alertName, buildResponse] of Object.entries(responseBuildersByAlert)) {
    if (!renderedAlerts.has(alertName)) continue
    // The name of an alert is not translated.
    sections.push({ id: alertName.toLowerCase(), title: alertName, blocks: buildResponse(context) })
  }
  return sections
}

/** Returns the names of the alerts in all rendered PrometheusRules. */
function listRenderedAlerts({ rendered }: RunbookContext): ReadonlySet<unknown> {
  const rules = rendered
    .ofKind('PrometheusRule')
    .flatMap((object) => read.objectList(object, ['spec', 'groups']))
    .flatMap((group) => read.objectList(group, ['rules']))
  return new Set(rules.map((rule) => rule['alert']))
}

/** Says when the alerts cannot fire, and which of them are missing. */
function describeAlertCoverage(renderedAlerts: ReadonlySet<unknown>): readonly RunbookBlock[] {
  const blocks = [
    runbookBlock.text(
      t`Check that the Rules page of Prometheus lists the alerts below. None fires while the virtual cluster is paused, or after its namespace is deleted.`,
    ),
  ]
  const missingAlerts = Object.keys(responseBuildersByAlert).filter((name) => !renderedAlerts.has(name))
  if (missingAlerts.length > 0) {
    blocks.push(runbookBlock.text(t`Not available with these settings: ${missingAlerts.join(', ')}.`))
  }
  const isEtcdWatched = renderedAlerts.has('VClusterEtcdQuorumLost')
  const isEtcdSizeWatched = renderedAlerts.has('VClusterEtcdSizeUnknown')
  // The current PrometheusRule defines both alerts whenever there is etcd. If the size alert is missing, the
  // rule in the values is outdated or was edited.
  if (isEtcdWatched && !isEtcdSizeWatched) {
    blocks.push(
      runbookBlock.warning(
        t`These alerts may miss a full etcd. Delete the PrometheusRule in the editor, then switch the alerts on again.`,
      ),
    )
  }
  return blocks
}

/** Returns a warning if the alerts expect another time between two backups than the backup job has. */
function buildBackupPeriodWarning(
  { view }: RunbookContext,
  alertPeriodSeconds: number,
): readonly RunbookBlock[] {
  const jobPeriodSeconds = getBackupPeriodSeconds(view.effectiveValues)
  if (jobPeriodSeconds === alertPeriodSeconds) return []
  // `$backupPeriod` is a Go template variable in the user's PrometheusRule.
  return [
    runbookBlock.warning(
      t`The alerts do not match the backup schedule. Set $backupPeriod to ${jobPeriodSeconds}.`,
    ),
  ]
}

function buildInspectPodsBlock(
  context: RunbookContext,
  { selector, containerName }: NamedWorkload,
): RunbookBlock {
  return runbookBlock.command(
    [
      kubectl(context, 'describe', 'pods', ['--selector', selector]),
      kubectl(
        context,
        'logs',
        ['--selector', selector],
        ...listLogOptions({ container: containerName, lineCount: 100 }),
      ),
    ],
    t`Give the output to vcluster-wizard diagnose. If a node is down, see "${t`When something fails`}".`,
  )
}
