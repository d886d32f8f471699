import { t } from '../../../i18n/index.ts'
import { effectSummary } from '../../cluster/changes/effect.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { storeName } from '../../cluster/topology/stores.ts'
import { failureTable, installationOf, verdictOf } from '../../cluster/failures/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { command, type Command, expanded } from '../../text/shell/command.ts'
import { fillIn } from '../../text/shell/compose.ts'
import { formatPath, get } from '../../text/values/tree.ts'
import { type RunbookFacts, flagAt } from './runbook-context.ts'
import { type RunbookBlock, kubectl, type SectionWriter, write } from './write.ts'

type Row = readonly [setting: string, now: string, why: string]

const shown = (value: Json | undefined): string =>
  value === undefined || value === null || value === ''
    ? t`not set`
    : typeof value === 'object'
      ? JSON.stringify(value)
      : String(value)

const fixedRow = ({ view }: RunbookFacts, path: Path, why: string): Row => [
  formatPath(path),
  shown(get(view.effective, path)),
  why,
]

const summaryOf = (...effects: readonly EffectName[]): string => effects.map(effectSummary).join(' ')

/** Immutable fields of a StatefulSet. */
function statefulSetRows(facts: RunbookFacts, section: Path): readonly Row[] {
  const claim = [...section, 'persistence', 'volumeClaim']
  return [
    fixedRow(facts, [...section, 'scheduling', 'podManagementPolicy'], summaryOf('pod-management-fixed')),
    fixedRow(facts, [...claim, 'size'], t`Can be expanded manually, see "Scale". Volumes cannot shrink.`),
    fixedRow(facts, [...claim, 'storageClass'], summaryOf('claim-class-fixed')),
    fixedRow(facts, [...claim, 'accessModes'], summaryOf('field-fixed')),
  ]
}

/** Settings fixed at installation, and the effects of a later change, in the same words as when changes are checked. */
function fixedRows(facts: RunbookFacts): readonly Row[] {
  const { config, topology, distro, controlPlane, etcd, minor } = facts
  const etcdSection = ['controlPlane', 'backingStore', 'etcd', 'deploy', 'statefulSet']
  const { name, namespace } = config.release
  const isRecorded = minor < 33
  return [
    [t`Name and namespace`, t`${name} in ${namespace}`, t`Objects and certificates are named after them.`],
    [
      t`Backing store`,
      storeName[topology.store],
      summaryOf(isRecorded ? 'store-refused' : 'store-unchecked'),
    ],
    ...(isRecorded ? [[t`Distribution`, distro, summaryOf('distro-refused')] as const] : []),
    ...(controlPlane.kind === 'StatefulSet' ? statefulSetRows(facts, ['controlPlane', 'statefulSet']) : []),
    ...(etcd
      ? [
          fixedRow(
            facts,
            [...etcdSection, 'highAvailability', 'replicas'],
            t`A different number breaks the etcd cluster.`,
          ),
          ...statefulSetRows(facts, etcdSection),
        ]
      : []),
    ...(minor >= 30 && flagAt(facts, ['privateNodes', 'enabled'])
      ? [fixedRow(facts, ['privateNodes', 'vpn', 'enabled'], summaryOf('vpn-fixed'))]
      : []),
    ...(minor >= 26
      ? [fixedRow(facts, ['sync', 'toHost', 'namespaces', 'enabled'], summaryOf('namespaces-fixed'))]
      : []),
  ]
}

/** Settings that are hard to change later, with their current values. */
export const immutableSettings: SectionWriter = (facts) => ({
  id: 'stays',
  title: t`Settings that are hard to change later`,
  blocks: [
    write.text(
      t`Decide on these settings before you store data. Most later changes require a new virtual cluster and a migration.`,
    ),
    write.table([t`Setting`, t`Now`, t`Details`], fixedRows(facts)),
    write.text(
      facts.topology.store === 'deployed-etcd' && facts.minor >= 24
        ? t`The data can be migrated only to embedded etcd, with migrateFromDeployedEtcd.`
        : t`vCluster cannot migrate the data to another store.`,
    ),
  ],
})

const certs = ({ config }: RunbookFacts, verb: string): Command =>
  command(`vcluster certs ${verb}`, config.release.name, ['--namespace', config.release.namespace])

/** The first patch releases of older minor versions that renew certificates while they run; all of 0.34 and later do. */
const renewsSince: Readonly<Record<number, number>> = { 31: 3, 32: 2, 33: 2 }

const renewsCertificates = ({ minor, catalog }: RunbookFacts): boolean =>
  minor >= 34 || Number(catalog.chartVersion.split('.')[2]?.split('-')[0]) >= (renewsSince[minor] ?? Infinity)

/**
 * How to check and renew the certificates of the control plane. Sources: loft-sh/vcluster cmd/vclusterctl/cmd/certs since 0.27,
 * pkg/certs/watcher.go.
 */
export const certificates: SectionWriter = (facts) => ({
  id: 'certificates',
  title: t`Certificates`,
  blocks: [
    write.text(
      renewsCertificates(facts)
        ? t`The certificates of the control plane are valid for one year. It renews them automatically while it runs.`
        : t`The certificates of the control plane are valid for one year and renewed only when its pod starts. Restart it before they expire, or the API rejects all clients.`,
    ),
    ...(facts.minor >= 27
      ? [
          write.command(certs(facts, 'check'), t`Each certificate with its expiry date.`),
          write.command(
            certs(facts, 'rotate'),
            t`The control plane restarts with new certificates. Kubeconfigs with client certificates must be fetched again.`,
          ),
        ]
      : [
          write.command(
            kubectl(facts, 'rollout restart', facts.controlPlane.ref),
            t`Certificates close to expiry are renewed when the control plane starts.`,
          ),
        ]),
  ],
})

const taint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/** A StatefulSet does not replace a pod that may still run, so someone must confirm that its node is down. */
const deadNode = (): readonly RunbookBlock[] => [
  write.text(
    t`When a node fails, pods with their own volume stay "Terminating" until the node is back or you take it out of service. Do that only if its machine is powered off: a pod that still writes would damage its data.`,
  ),
  write.command(
    [
      fillIn('NODE', 'name-of-the-dead-node'),
      command('kubectl get', 'nodes'),
      command('kubectl taint', 'node', expanded('$NODE'), taint),
    ],
    t`The node is NotReady. Its pods are deleted within 20 seconds and start elsewhere, if a node matches their volume.`,
  ),
  write.command(
    command('kubectl taint', 'node', expanded('$NODE'), `${taint}-`),
    t`Run this once the node is back: until then, it accepts no pods.`,
  ),
]

/** Failures and their effects, with the same answers as in the diagram. */
export const failures: SectionWriter = ({ config, view }) => {
  const installation = installationOf(config, view)
  if (!installation) return null
  const rows = failureTable(installation)
  const titles = rows[0]?.answers.map(({ title }) => title) ?? []
  return {
    id: 'failures',
    title: t`When something fails`,
    blocks: [
      write.text(
        t`${verdictOf(installation)}. Times were measured with Kubernetes 1.36 and its default settings.`,
      ),
      write.table(
        [t`What fails`, ...titles],
        rows.map((row) => [row.title, ...row.answers.map(({ short }) => short)]),
      ),
      // Workloads with a volume wait on a failed node as well, unless they run on private nodes.
      ...(installation.workloads.some(({ isStateful }) => isStateful) || !installation.hasOwnNodes
        ? deadNode()
        : []),
    ],
  }
}
