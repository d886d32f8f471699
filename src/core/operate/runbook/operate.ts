import { t } from '../../../i18n/index.ts'
import { hasDefect } from '../../chart/facts/defects.ts'
import { findVolumeStorage } from '../../cluster/topology/workloads.ts'
import { summariseEffect } from '../../cluster/changes/effect.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { storeDisplayNames } from '../../cluster/topology/stores.ts'
import { buildFailureTable, modelInstallation, summariseResilience } from '../../cluster/failures/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { buildShellCommand, type PrintedCommand, wordWithShellVariables } from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { buildDeleteLeaderCommands } from './fail-over.ts'
import { type RunbookContext, isEffectiveSettingTrue } from './runbook-context.ts'
import { type RunbookBlock, kubectl, type SectionWriter, runbookBlock } from './write.ts'

// Three sections of the runbook: the settings that are hard to change later, the certificates, and what
// happens when something fails. `minor` is the second number of the chart version: 33 means vCluster 0.33.

type Row = readonly [setting: string, currentValue: string, explanation: string]

function formatValue(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return t`not set`
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

const buildSettingRow = ({ view }: RunbookContext, path: Path, explanation: string): Row => [
  formatPath(path),
  formatValue(getAtPath(view.effective, path)),
  explanation,
]

const summariseEffects = (...effects: readonly EffectName[]): string => effects.map(summariseEffect).join(' ')

/** Lists the settings that become immutable fields of a StatefulSet. */
function listStatefulSetRows(facts: RunbookContext, section: Path): readonly Row[] {
  const claim = [...section, 'persistence', 'volumeClaim']
  return [
    buildSettingRow(
      facts,
      [...section, 'scheduling', 'podManagementPolicy'],
      summariseEffects('pod-management-fixed'),
    ),
    buildSettingRow(
      facts,
      [...claim, 'size'],
      t`Can be expanded manually, see "Scale". Volumes cannot shrink.`,
    ),
    buildSettingRow(facts, [...claim, 'storageClass'], summariseEffects('claim-class-fixed')),
    buildSettingRow(facts, [...claim, 'accessModes'], summariseEffects('field-fixed')),
  ]
}

/**
 * Lists the settings that are fixed at installation, and the effects of a later change, in the same words as
 * when changes are checked.
 */
function listImmutableRows(facts: RunbookContext): readonly Row[] {
  const { config, topology, distro, controlPlane, deployedEtcd, minor } = facts
  const etcdSection = ['controlPlane', 'backingStore', 'etcd', 'deploy', 'statefulSet']
  const { name, namespace } = config.release
  const rejectsStoreChange = minor < 33
  return [
    [t`Name and namespace`, t`${name} in ${namespace}`, t`Objects and certificates are named after them.`],
    [
      t`Backing store`,
      storeDisplayNames[topology.store],
      summariseEffects(rejectsStoreChange ? 'store-refused' : 'store-unchecked'),
    ],
    ...(rejectsStoreChange ? [[t`Distribution`, distro, summariseEffects('distro-refused')] as const] : []),
    ...(controlPlane.kind === 'StatefulSet'
      ? listStatefulSetRows(facts, ['controlPlane', 'statefulSet'])
      : []),
    ...(deployedEtcd
      ? [
          buildSettingRow(
            facts,
            [...etcdSection, 'highAvailability', 'replicas'],
            t`A different number breaks the etcd cluster.`,
          ),
          ...listStatefulSetRows(facts, etcdSection),
        ]
      : []),
    ...(minor >= 30 && isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])
      ? [buildSettingRow(facts, ['privateNodes', 'vpn', 'enabled'], summariseEffects('vpn-fixed'))]
      : []),
    ...(minor >= 26
      ? [
          buildSettingRow(
            facts,
            ['sync', 'toHost', 'namespaces', 'enabled'],
            summariseEffects('namespaces-fixed'),
          ),
        ]
      : []),
  ]
}

/** Lists the settings that are hard to change later, with their current values. */
export const writeImmutableSettingsSection: SectionWriter = (facts) => ({
  id: 'stays',
  title: t`Settings that are hard to change later`,
  blocks: [
    runbookBlock.text(
      t`Decide on these settings before you store data. Most later changes require a new virtual cluster and a migration.`,
    ),
    runbookBlock.table([t`Setting`, t`Now`, t`Details`], listImmutableRows(facts)),
    runbookBlock.text(
      facts.topology.store === 'deployed-etcd' && facts.minor >= 24
        ? t`The data can be migrated only to embedded etcd, with migrateFromDeployedEtcd.`
        : t`vCluster cannot migrate the data to another store.`,
    ),
  ],
})

const buildCertsCommand = ({ config }: RunbookContext, verb: string): PrintedCommand =>
  buildShellCommand(`vcluster certs ${verb}`, config.release.name, ['--namespace', config.release.namespace])

/**
 * The first patch releases of older minor versions that renew certificates while they run; all of 0.34 and
 * later do.
 */
const firstRenewingPatch: Readonly<Record<number, number>> = { 31: 3, 32: 2, 33: 2 }

function isRenewedWhileRunning({ minor, catalog }: RunbookContext): boolean {
  if (minor >= 34) return true
  // `0.33.2-rc.1` has the patch number 2.
  const patch = Number(catalog.chartVersion.split('.')[2]?.split('-')[0])
  return patch >= (firstRenewingPatch[minor] ?? Infinity)
}

const isRenewedAtStart = ({ catalog }: RunbookContext): boolean =>
  !hasDefect(catalog.chartVersion, 'certificates-not-renewed')

const lastsTenYears = ({ minor, distro }: RunbookContext): boolean => minor < 26 && distro === 'k8s'

function describeValidity(facts: RunbookContext): string {
  if (lastsTenYears(facts)) return t`The certificates that this version creates are valid for ten years.`
  if (isRenewedWhileRunning(facts))
    return t`The certificates of the control plane are valid for one year. It renews them automatically while it runs.`
  return isRenewedAtStart(facts)
    ? t`The certificates of the control plane are valid for one year and renewed only when its pod starts. Restart it before they expire, or the API rejects all clients.`
    : t`The certificates of the control plane are valid for one year, and a restart of this version does not renew them. Rotate them before they expire, or the API rejects all clients.`
}

/** The effects of a rotation were measured with 0.36.1. */
function explainRenewal(facts: RunbookContext): RunbookBlock {
  const { deployedEtcd, dataVolume, minor, controlPlane } = facts
  const storage = dataVolume ?? (deployedEtcd && findVolumeStorage(deployedEtcd, 'data'))
  if (storage?.kind === 'emptyDir')
    return runbookBlock.warning(
      t`The data is in an emptyDir: a restart or a rotation of the certificates deletes all workloads and their volume claims.`,
    )
  if (minor >= 27)
    return runbookBlock.command(
      buildCertsCommand(facts, 'rotate'),
      t`All pods of the control plane and its etcd restart together, so the API is briefly unavailable. Existing kubeconfigs work until their own certificate expires.`,
    )
  return isRenewedAtStart(facts)
    ? runbookBlock.command(
        kubectl(facts, 'rollout restart', controlPlane.kindAndName),
        t`Certificates close to expiry are renewed when the control plane starts.`,
      )
    : runbookBlock.warning(t`Upgrade first: rotating certificates needs vCluster 0.27 or later.`)
}

/**
 * Explains how to check and renew the certificates of the control plane. Sources: loft-sh/vcluster
 * cmd/vclusterctl/cmd/certs since 0.27, pkg/certs/watcher.go.
 */
export const writeCertificatesSection: SectionWriter = (facts) => ({
  id: 'certificates',
  title: t`Certificates`,
  blocks: [
    runbookBlock.text(describeValidity(facts)),
    ...(facts.minor >= 27
      ? [
          runbookBlock.command(
            buildCertsCommand(facts, 'check'),
            t`You should see each certificate with its expiry date.`,
          ),
        ]
      : []),
    ...(lastsTenYears(facts) ? [] : [explainRenewal(facts)]),
  ],
})

const outOfServiceTaint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/** A StatefulSet does not replace a pod that may still run, so someone must confirm that its node is down. */
const explainDeadNode = (): readonly RunbookBlock[] => [
  runbookBlock.text(
    t`When a node fails, pods with their own volume stay "Terminating" until the node is back or you take it out of service. Do that only if its machine is powered off: a pod that still writes would damage its data.`,
  ),
  runbookBlock.command(
    [
      declarePlaceholderVariable('NODE', 'name-of-the-dead-node'),
      buildShellCommand('kubectl get', 'nodes'),
      buildShellCommand('kubectl taint', 'node', wordWithShellVariables('$NODE'), outOfServiceTaint),
    ],
    t`The node is NotReady. Its pods are deleted within 20 seconds and start elsewhere, if a node matches their volume.`,
  ),
  runbookBlock.command(
    buildShellCommand('kubectl taint', 'node', wordWithShellVariables('$NODE'), `${outOfServiceTaint}-`),
    t`Run this once the node is back: until then, it accepts no pods.`,
  ),
]

/**
 * The leader's etcd client has no keepalive, so it waits for a dead member until TCP gives up. Measured with
 * 0.36.1, in 2 of 5 runs.
 */
function explainHangingLeader(facts: RunbookContext): readonly RunbookBlock[] {
  const { deployedEtcd, controlPlane } = facts
  if (!deployedEtcd || deployedEtcd.replicas < 3) return []
  return [
    runbookBlock.introduction(
      t`The leader can hang on an etcd member of a dead node for about 16 minutes, and stay Ready. If the API responds but new pods do not reach the host cluster after 2 minutes, restart the leader:`,
    ),
    runbookBlock.command(
      controlPlane.replicas > 1
        ? buildDeleteLeaderCommands(facts)
        : kubectl(facts, 'rollout restart', controlPlane.kindAndName),
    ),
  ]
}

/** Lists failures and their effects, with the same answers as in the diagram. */
export const writeFailuresSection: SectionWriter = (facts) => {
  const installation = modelInstallation(facts.config, facts.view)
  if (!installation) return null
  const rows = buildFailureTable(installation)
  const titles = rows[0]?.answers.map(({ title }) => title) ?? []
  return {
    id: 'failures',
    title: t`When something fails`,
    blocks: [
      runbookBlock.text(
        t`${summariseResilience(installation)}. Times were measured with Kubernetes 1.36 and its default settings.`,
      ),
      runbookBlock.table(
        [t`What fails`, ...titles],
        rows.map((row) => [row.title, ...row.answers.map(({ cell }) => cell)]),
      ),
      // Workloads with a volume wait on a failed node as well, unless they run on private nodes.
      ...(installation.workloads.some(({ isStateful }) => isStateful) || !installation.hasPrivateNodes
        ? explainDeadNode()
        : []),
      ...explainHangingLeader(facts),
    ],
  }
}
