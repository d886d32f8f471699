import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { storeEnabledPaths } from '../../../cluster/topology/stores.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'

// This rule reports several control-plane replicas on SQLite, the default store, whose file they cannot
// share.
//
// The rule looks at the store that `backingStore` declares. The real store can differ: `backingStore` may
// declare SQLite, while a data source or a k3s flag points to an external store.

/** Later charts exit at startup if there are several replicas and `backingStore` selects SQLite. */
const lastMinorWithoutReplicaCheck = 20

function isRealStoreSqlite({ topology }: RuleContext): boolean {
  const realStore = topology.store
  return realStore === 'sqlite'
}

/**
 * Checks for a release with a chart before 0.20 whose replicas share a store other than SQLite. That works
 * today, and fails only after an upgrade.
 */
function failsOnlyAfterUpgrade(context: RuleContext): boolean {
  // We check the values of such an old chart in a converted form, and record the chart's distribution.
  const hasChartBefore020 = Boolean(context.convertedFromDistro)
  return hasChartBefore020 && !isRealStoreSqlite(context)
}

export const sqliteReplicasRule: Rule = {
  id: 'ha-sqlite-replicas',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: (context) => (failsOnlyAfterUpgrade(context) ? 'warning' : 'error'),
  // If several backing stores are enabled, it is unclear which is used, so the rule does not apply.
  hiddenIfSeveralEnabled: 'backing-stores',
  hidesAllFindingsOf: [
    'coredns-single',
    'cp-antiaffinity-missing',
    'ha-lease-order',
    'ha-lease-positive',
    'ha-lease-slow',
    'ha-lease-tight',
    'ha-lease-unused',
    'ha-renew-retry',
    'pdb-missing',
  ],
  title: 'SQLite allows one replica',
  why: 'SQLite is a file in one pod, which other pods cannot share. Since 0.21, every pod exits at startup. In 0.20, each replica has different data.',
  docs: [
    'loft-sh/vcluster pkg/config/validation.go@v0.36.1',
    'loft-sh/vcluster pkg/cli/create_helm.go@v0.36.1',
  ],
  check(context) {
    const { topology, chartMinor, deploymentMode } = context
    const { declaredStore, controlPlaneReplicas } = topology
    if (declaredStore !== 'sqlite' || controlPlaneReplicas <= 1) return []
    // Chart 0.20 does not check the declared store, so its replicas can share an external one.
    if (chartMinor === lastMinorWithoutReplicaCheck && !isRealStoreSqlite(context)) return []
    if (failsOnlyAfterUpgrade(context)) return [reportFailureAfterUpgrade(controlPlaneReplicas)]
    const isHostless = Boolean(deploymentMode)
    if (isHostless) return [reportReplicasWithoutPods(controlPlaneReplicas)]
    const message = describeSqliteReplicas(context)
    return [{ paths: [valuePaths.controlPlaneReplicas], message, ...buildStoreOrReplicaFixes(context) }]
  },
  examples: {
    bad: [
      ruleExample.statefulSet({ highAvailability: { replicas: 3 } }),
      ruleExample.storeAndStatefulSet(
        { database: { embedded: { enabled: true } } },
        { highAvailability: { replicas: 2 } },
      ),
      ...['0.20', '0.21'].map((chart) => ({
        chart,
        ...ruleExample.statefulSet({ highAvailability: { replicas: 2 } }),
      })),
      {
        chart: '0.36',
        ...ruleExample.controlPlane({
          standalone: { enabled: true },
          statefulSet: { highAvailability: { replicas: 2 } },
        }),
      },
    ],
    good: [
      {},
      ruleExample.storeAndStatefulSet(
        { etcd: { deploy: { enabled: true } } },
        { highAvailability: { replicas: 3 } },
      ),
    ],
  },
}

function reportFailureAfterUpgrade(replicas: number): RawFinding {
  return {
    paths: [valuePaths.controlPlaneReplicas],
    message: t`Before an upgrade to 0.21, the store of k3s must be in backingStore. Otherwise, all ${replicas} replicas exit at startup.`,
  }
}

/** Reports replicas with Standalone or the Docker driver, where the control plane does not run as pods. */
function reportReplicasWithoutPods(replicas: number): RawFinding {
  return {
    paths: [valuePaths.controlPlaneReplicas],
    message: t`With SQLite and ${replicas} replicas, the control plane exits at startup, although this number adds no machines.`,
    fix: fix.toConfirm(t`Remove it`, editValue.unset(valuePaths.controlPlaneReplicas)),
  }
}

function describeSqliteReplicas(context: RuleContext): string {
  const replicas = context.topology.controlPlaneReplicas
  if (context.chartMinor === lastMinorWithoutReplicaCheck) {
    return t`Each of the ${replicas} replicas would have its own SQLite file with different data.`
  }
  if (!isRealStoreSqlite(context)) {
    return t`${replicas} replicas need a store in backingStore: every pod exits at startup.`
  }
  return t`${replicas} replicas cannot share one SQLite file: every pod exits at startup.`
}

/** Offers three fixes, the most likely one as the main fix: deployed etcd, embedded etcd, or one replica. */
function buildStoreOrReplicaFixes(context: RuleContext): Pick<RawFinding, 'fix' | 'alternatives'> {
  const { topology, runningCluster, values } = context
  // SQLite is the declared store either by default, or because the user has turned on its `enabled` switch.
  // `enabledStores` lists the stores whose switch is on, so here it is empty or has only SQLite.
  const isSqliteExplicit = topology.enabledStores.length > 0
  const unsetExplicitSqliteEdits = topology.enabledStores.map((store) =>
    editValue.unset(storeEnabledPaths[store]),
  )
  const deployedEtcdFix = fix.toConfirm(
    chooseDeployedEtcdFixTitle(context),
    ...unsetExplicitSqliteEdits,
    editValue.set(valuePaths.deployedEtcdEnabled, true),
    editValue.set(valuePaths.etcdReplicas, 3),
    editValue.set(valuePaths.controlPlaneReplicas, 3),
  )
  const embeddedEtcdFix = fix.toConfirm(
    t`Use embedded etcd with 3 replicas`,
    ...unsetExplicitSqliteEdits,
    editValue.set(valuePaths.embeddedEtcdEnabled, true),
    editValue.set(valuePaths.controlPlaneReplicas, 3),
  )
  const oneReplicaFix = fix.toConfirm(t`Use 1 replica`, ...buildSingleReplicaEdits(values))

  // A running virtual cluster has its data in SQLite, and a user who has enabled SQLite has chosen it on
  // purpose.
  const shouldKeepSqlite = runningCluster !== null || isSqliteExplicit
  if (shouldKeepSqlite) return { fix: oneReplicaFix, alternatives: [embeddedEtcdFix, deployedEtcdFix] }
  return { fix: deployedEtcdFix, alternatives: [embeddedEtcdFix, oneReplicaFix] }
}

/**
 * When the web page applies the fix to a new virtual cluster, it adds edits of its own that spread the pods
 * and create disruption budgets. The title then promises more.
 */
function chooseDeployedEtcdFixTitle({ isInWebPage, runningCluster }: RuleContext): string {
  const doesPageExtendFix = isInWebPage && !runningCluster
  return doesPageExtendFix ? t`Make it highly available` : t`Use deployed etcd with 3 members`
}
