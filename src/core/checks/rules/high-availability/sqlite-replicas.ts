import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { storeEnabledPaths } from '../../../cluster/topology/stores.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'

// This rule reports several control-plane replicas on SQLite, the default store, whose file they cannot
// share.
//
// A special case is an "undeclared" external store: `backingStore` selects SQLite, but a data source or a k3s
// flag points to an external store. Whether several replicas can use such a store depends on the chart:
// - Before 0.20, they can. We convert the values of such an old chart, and warn that an upgrade will fail.
// - In 0.20, they can, and there is no finding.
// - Since 0.21, they exit at startup, because the control plane looks only at `backingStore`.

/** Later charts exit at startup if there are several replicas and `backingStore` selects SQLite. */
const lastMinorWithoutReplicaCheck = 20

export const sqliteReplicasRule: Rule = {
  id: 'ha-sqlite-replicas',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: (context) => (hasUndeclaredStoreBefore020(context) ? 'warning' : 'error'),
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
    const canShareExternalStore =
      hasUndeclaredExternalStore(context) && chartMinor === lastMinorWithoutReplicaCheck
    if (canShareExternalStore) return []
    if (hasUndeclaredStoreBefore020(context)) return [reportUndeclaredStoreBefore020(controlPlaneReplicas)]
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

/**
 * Checks whether the store that is really used is not SQLite. Call this only if `backingStore` selects
 * SQLite.
 */
function hasUndeclaredExternalStore({ topology }: RuleContext): boolean {
  return topology.store !== 'sqlite'
}

/** Checks for an undeclared external store in values that were converted from a chart before 0.20. */
function hasUndeclaredStoreBefore020(context: RuleContext): boolean {
  return Boolean(context.convertedFromDistro) && hasUndeclaredExternalStore(context)
}

function reportUndeclaredStoreBefore020(replicas: number): RawFinding {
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
  if (hasUndeclaredExternalStore(context)) {
    return t`${replicas} replicas need a store in backingStore: every pod exits at startup.`
  }
  return t`${replicas} replicas cannot share one SQLite file: every pod exits at startup.`
}

/** Offers three fixes, the most likely one as the main fix: deployed etcd, embedded etcd, or one replica. */
function buildStoreOrReplicaFixes(context: RuleContext): Pick<RawFinding, 'fix' | 'alternatives'> {
  const { topology, runningCluster, values } = context
  // The rule has found SQLite as the store. So `enabledStores` is either empty, or has only SQLite.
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
  const isSqliteExplicit = topology.enabledStores.length > 0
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
