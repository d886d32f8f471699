import { t } from '../../../i18n/index.ts'
import { getBackupCronJobName } from '../../chart/generators/backup-job.ts'
import { findAlertSettings, getBackupPeriodSeconds } from '../../cluster/needs/alert-rules.ts'
import { read } from '../../text/values/tree.ts'
import type { NamedWorkload, RunbookContext } from './runbook-context.ts'
import { kubectl, type RunbookBlock, type RunbookSection, runbookBlock } from './write.ts'
import type { AlertName } from '../../chart/generators/alert-definitions.ts'

// The runbook's sections on Prometheus alerts. They tell the person on call what each alert means, and what
// to do.

const inspectPods = (facts: RunbookContext, { selector, containerName }: NamedWorkload): RunbookBlock =>
  runbookBlock.command(
    [
      kubectl(facts, 'describe', 'pods', ['--selector', selector]),
      kubectl(facts, 'logs', ['--selector', selector], ['--container', containerName], ['--tail', '100']),
    ],
    t`Give the output to vcluster-wizard diagnose. If a node is down, see "${t`When something fails`}".`,
  )

const responsesByAlert: Readonly<Record<AlertName, (facts: RunbookContext) => readonly RunbookBlock[]>> = {
  VClusterMetricsMissing: (facts) => [
    runbookBlock.text(t`Prometheus has no metrics about the control plane, so the other alerts cannot fire.`),
    runbookBlock.command(
      kubectl(facts, 'get', facts.controlPlane.kindAndName),
      t`If it exists, check that kube-state-metrics runs and watches this namespace.`,
    ),
  ],
  VClusterControlPlaneDown: (facts) => [
    runbookBlock.text(t`The API is unavailable, but workloads keep running. Check the backing store first.`),
    inspectPods(facts, facts.controlPlane),
  ],
  VClusterDNSDown: (facts) => [
    runbookBlock.text(
      t`Workloads cannot resolve names. Only a running control plane can replace CoreDNS pods.`,
    ),
    runbookBlock.command(
      kubectl(facts, 'get', 'pods,resourcequotas'),
      t`Read the events of the pods whose names start with coredns. If there are none, the quota may be used up.`,
    ),
  ],
  VClusterEtcdQuorumAtRisk: (facts) => [
    runbookBlock.text(
      t`One more failure stops the API. Back up now, and drain no nodes until all members are ready.`,
    ),
    inspectPods(facts, facts.deployedEtcd ?? facts.controlPlane),
  ],
  VClusterEtcdQuorumLost: (facts) => [
    runbookBlock.text(
      t`etcd recovers once a majority of its members is back, so do not delete their volumes. Restore a backup only if their data is lost.`,
    ),
    inspectPods(facts, facts.deployedEtcd ?? facts.controlPlane),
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
  VClusterBackupOverdue: (facts) => [
    runbookBlock.text(t`Scheduled backups fail or do not start. Back up manually now: see "${t`Back up`}".`),
    runbookBlock.command(
      kubectl(facts, 'describe', `cronjob/${getBackupCronJobName(facts.config.release.name)}`),
      t`Suspend must be False. After a long pause, the alert lasts until the next backup succeeds.`,
    ),
  ],
}

/**
 * Returns an overview of the alerts, and a section for each rendered one. Its title is the name of the alert
 * in every language.
 */
export function buildAlertSections(facts: RunbookContext): readonly RunbookSection[] {
  const settings = findAlertSettings(facts.view.effective)
  if (!settings) return []
  const renderedAlerts = new Set(
    facts.rendered
      .ofKind('PrometheusRule')
      .flatMap((object) => read.objectList(object, ['spec', 'groups']))
      .flatMap((group) => read.objectList(group, ['rules']))
      .map((rule) => rule['alert']),
  )
  const missingAlerts = Object.keys(responsesByAlert).filter((name) => !renderedAlerts.has(name))
  const period = getBackupPeriodSeconds(facts.view.effective)
  const blocks = [
    runbookBlock.text(
      t`Check that the Rules page of Prometheus lists the alerts below. None fires while the virtual cluster is paused, or after its namespace is deleted.`,
    ),
    ...(missingAlerts.length > 0
      ? [runbookBlock.text(t`Not available with these settings: ${missingAlerts.join(', ')}.`)]
      : []),
    // The first of these alerts shows that there is an etcd to watch, and the second that its size is
    // watched.
    ...(renderedAlerts.has('VClusterEtcdQuorumLost') && !renderedAlerts.has('VClusterEtcdSizeUnknown')
      ? [
          runbookBlock.warning(
            t`These alerts may miss a full etcd. Delete the PrometheusRule in the editor, then switch the alerts on again.`,
          ),
        ]
      : []),
    ...(period === settings.backupPeriod
      ? []
      : [
          runbookBlock.warning(
            t`The alerts do not match the backup schedule. Set $backupPeriod to ${period}.`,
          ),
        ]),
  ]
  return [
    { id: 'alerts', title: t`Alerts`, blocks },
    ...Object.entries(responsesByAlert)
      .filter(([name]) => renderedAlerts.has(name))
      .map(([name, respond]) => ({ id: name.toLowerCase(), title: name, blocks: respond(facts) })),
  ]
}
