import { t } from '../../i18n/index.ts'
import { summariseEffect } from '../../core/cluster/changes/effect.ts'
import { storeDisplayNames } from '../../core/cluster/topology/stores.ts'
import type { Json, Path } from '../../core/text/json.ts'
import { formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { isEtcdRebuildPossible, type RunbookContext } from './runbook-context.ts'
import { type RunbookSection, runbookBlock } from './write.ts'
import { hasPrivateNodes } from '../../core/cluster/topology/paths.ts'

// The runbook's section on the settings that are hard to change later. Its table has their current values,
// and describes the effect of a change in the same words as the check of an upgrade.

interface SettingRow {
  readonly setting: string
  readonly currentValue: string
  readonly effectOfChange: string
}

// These are minor versions of the chart, like `minor` in the runbook context: 24 stands for vCluster 0.24.
const firstMinorWithEtcdMigration = 24
const firstMinorWithNamespaceSync = 26
const firstMinorWithVpn = 30
/** Older versions refuse a change of the backing store or the distribution. */
const firstMinorWithoutStoreCheck = 33

const controlPlanePath = ['controlPlane', 'statefulSet']
const deployedEtcdPath = ['controlPlane', 'backingStore', 'etcd', 'deploy', 'statefulSet']

export function buildImmutableSettingsSection(context: RunbookContext): RunbookSection {
  const rows = [...listIdentityRows(context), ...listWorkloadRows(context), ...listFeatureRows(context)]
  const cells = rows.map(({ setting, currentValue, effectOfChange }) => [
    setting,
    currentValue,
    effectOfChange,
  ])
  const canMigrateData =
    context.topology.store === 'deployed-etcd' && context.minor >= firstMinorWithEtcdMigration
  return {
    // The ID does not match the title, but must stay: the IDs of sections are permanent.
    id: 'stays',
    title: t`Settings that are hard to change later`,
    blocks: [
      runbookBlock.text(
        t`Decide on these settings before you store data. Most later changes require a new virtual cluster and a migration.`,
      ),
      runbookBlock.table([t`Setting`, t`Now`, t`Details`], cells),
      runbookBlock.text(
        canMigrateData
          ? t`The data can be migrated only to embedded etcd, with migrateFromDeployedEtcd.`
          : t`vCluster cannot migrate the data to another store.`,
      ),
    ],
  }
}

/**
 * Lists the name and the backing store. For versions that refuse a change of the distribution, it also lists
 * the distribution.
 */
function listIdentityRows({ config, topology, distro, minor }: RunbookContext): readonly SettingRow[] {
  const { name, namespace } = config.release
  const refusesStoreChange = minor < firstMinorWithoutStoreCheck
  const rows = [
    {
      setting: t`Name and namespace`,
      currentValue: t`${name} in ${namespace}`,
      effectOfChange: t`Objects and certificates are named after them.`,
    },
    {
      setting: t`Backing store`,
      currentValue: storeDisplayNames[topology.store],
      effectOfChange: summariseEffect(refusesStoreChange ? 'store-refused' : 'store-unchecked'),
    },
  ]
  if (refusesStoreChange) {
    rows.push({
      setting: t`Distribution`,
      currentValue: distro,
      effectOfChange: summariseEffect('distro-refused'),
    })
  }
  return rows
}

/** Lists the settings of the control plane's StatefulSet and of deployed etcd. */
function listWorkloadRows(context: RunbookContext): readonly SettingRow[] {
  const rows: SettingRow[] = []
  if (context.controlPlane.kind === 'StatefulSet')
    rows.push(...listStatefulSetRows(context, controlPlanePath))
  if (context.deployedEtcd) {
    const replicasPath = [...deployedEtcdPath, 'highAvailability', 'replicas']
    rows.push(
      buildSettingRow(
        context,
        replicasPath,
        isEtcdRebuildPossible(context)
          ? t`A different number takes a rebuild of etcd: a plain upgrade breaks it.`
          : t`A different number takes a second virtual cluster: an upgrade breaks etcd.`,
      ),
      ...listStatefulSetRows(context, deployedEtcdPath),
    )
  }
  return rows
}

export const describeEtcdClassChange = (context: RunbookContext): string =>
  isEtcdRebuildPossible(context)
    ? `${summariseEffect('claim-class-fixed')} ${t`A rebuild of etcd can move the data instead.`}`
    : summariseEffect('claim-class-fixed')

/** Lists the settings that become immutable fields of a StatefulSet. */
function listStatefulSetRows(context: RunbookContext, statefulSetPath: Path): readonly SettingRow[] {
  const policyPath = [...statefulSetPath, 'scheduling', 'podManagementPolicy']
  const claimPath = [...statefulSetPath, 'persistence', 'volumeClaim']
  const classChange =
    statefulSetPath === deployedEtcdPath
      ? describeEtcdClassChange(context)
      : summariseEffect('claim-class-fixed')
  return [
    buildSettingRow(context, policyPath, summariseEffect('pod-management-fixed')),
    buildSettingRow(
      context,
      [...claimPath, 'size'],
      t`Can be expanded manually, see "Scale". Volumes cannot shrink.`,
    ),
    buildSettingRow(context, [...claimPath, 'storageClass'], classChange),
    buildSettingRow(context, [...claimPath, 'accessModes'], summariseEffect('field-fixed')),
  ]
}

/** Lists the features that cannot be switched on or off later. */
function listFeatureRows(context: RunbookContext): readonly SettingRow[] {
  const rows: SettingRow[] = []
  const canUseVpn = context.minor >= firstMinorWithVpn && hasPrivateNodes(context.view.effectiveValues)
  if (canUseVpn) {
    rows.push(buildSettingRow(context, ['privateNodes', 'vpn', 'enabled'], summariseEffect('vpn-fixed')))
  }
  if (context.minor >= firstMinorWithNamespaceSync) {
    const namespaceSyncPath = ['sync', 'toHost', 'namespaces', 'enabled']
    rows.push(buildSettingRow(context, namespaceSyncPath, summariseEffect('namespaces-fixed')))
  }
  return rows
}

function buildSettingRow({ view }: RunbookContext, path: Path, effectOfChange: string): SettingRow {
  return {
    setting: formatPath(path),
    currentValue: formatValue(getAtPath(view.effectiveValues, path)),
    effectOfChange,
  }
}

function formatValue(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return t`not set`
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
