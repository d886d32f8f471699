import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames, storeEnabledPaths } from '../../../cluster/topology/stores.ts'
import { read } from '../../../text/values/tree.ts'
import type { Store } from '../../../cluster/topology/topology.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, Rule, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'

// These rules check the choice of the backing store, in which the virtual cluster keeps its state: SQLite,
// etcd or an external database. The control plane reaches SQLite and external databases through kine, an
// adapter that makes a database look like etcd.
//
// `isSkippedIfPlatformChoosesStore` is for virtual clusters that get their store from a template of vCluster
// Platform, which we cannot see.

const embeddedDataSourcePath = [...valuePaths.embeddedDatabase, 'dataSource']
const productionReplicaCount = 3

/** Matches the start of a data source, such as `mysql://`. */
const schemePattern = /^(?<scheme>[a-z0-9+.-]+):\/\//i

export const storeChoiceRules: readonly Rule[] = [
  {
    id: 'store-default-sqlite',
    traits: { isOnlyFact: true },
    isSkippedIfPlatformChoosesStore: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'SQLite allows one replica',
    why: 'By default, all data is in a SQLite file in the control-plane pod. That is fine for testing. More replicas need etcd or an external database.',
    docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.36.1'],
    check({ topology }) {
      const usesSqliteByDefault = topology.enabledStores.length === 0 && topology.store === 'sqlite'
      if (!usesSqliteByDefault) return []
      return [{ paths: [], message: t`No store is chosen, so all data is in a SQLite file.` }]
    },
    examples: {
      bad: [{}],
      good: [ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } })],
    },
  },
  {
    id: 'store-embedded-datasource-foreign',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'info',
    title: 'This database is treated as SQLite',
    why: 'The control plane passes the address to kine, so it may work. But vCluster treats it as SQLite, and rejects more than one replica.',
    docs: ['loft-sh/vcluster pkg/k8s/k8s.go@v0.24.2', 'loft-sh/vcluster issue 2475'],
    check: checkEmbeddedDataSource,
    examples: {
      bad: [
        ruleExample.storeAndStatefulSet({
          database: { embedded: { enabled: true, dataSource: 'mysql://u:p@tcp(db:3306)/vc' } },
        }),
      ],
      good: [
        ruleExample.storeAndStatefulSet({
          database: { embedded: { dataSource: 'sqlite:///data/state.db' } },
        }),
      ],
    },
  },
  {
    id: 'store-external-values-without-switch',
    hidesSameSettingFindingsOf: ['options-without-switch'],
    isSkippedIfPlatformChoosesStore: true,
    severity: 'warning',
    title: 'The external database is disabled',
    why: 'Unless it is enabled, the whole section is ignored, and the data is in SQLite in the pod.',
    docs: ['loft-sh/vcluster config/config.go@v0.24.2 (ValidateStoreChanges)'],
    check({ values, topology }) {
      if (topology.enabledStores.length > 0) return []
      const connectorPath = [...valuePaths.externalDatabase, 'connector']
      const configuredPaths = [valuePaths.externalDataSource, connectorPath].filter(
        (path) => read.string(values, path) !== '',
      )
      if (configuredPaths.length === 0) return []
      return [
        {
          paths: [...configuredPaths, valuePaths.externalDatabaseEnabled],
          message: t`The external database has an address but is disabled, so SQLite is used.`,
          fix: fix.toConfirm(
            t`Enable the external database`,
            editValue.set(valuePaths.externalDatabaseEnabled, true),
          ),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.storeAndStatefulSet({
          database: { external: { dataSource: 'postgres://vc@db.example.com:5432/team' } },
        }),
      ],
      good: [ruleExample.externalDatabase({ dataSource: 'postgres://vc@db.example.com:5432/team' })],
    },
  },
  {
    id: 'store-multiple',
    isSkippedIfPlatformChoosesStore: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Several stores are enabled',
    why: 'The chart rejects more than one store. If volumeClaim.enabled is set explicitly, it does not notice, and silently uses one of them.',
    docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.36.1'],
    check: checkSeveralStores,
    examples: {
      bad: [
        ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true }, embedded: { enabled: true } } }),
        ruleExample.storeAndStatefulSet({
          database: { embedded: { enabled: true } },
          etcd: { deploy: { enabled: true } },
        }),
        ruleExample.storeAndStatefulSet(
          { database: { embedded: { enabled: true } }, etcd: { deploy: { enabled: true } } },
          { highAvailability: { replicas: 2 } },
        ),
      ],
      good: [ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } })],
    },
  },
  {
    id: 'store-sqlite-production',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'SQLite has no failover',
    why: 'SQLite is one file on one volume in one pod: nothing takes over if it fails. For production, use etcd or an external database.',
    docs: [
      'loft-sh/vcluster-docs version-0.36.0/configure/vcluster-yaml/control-plane/components/backing-store/README.mdx@0f45a068f4c6',
    ],
    check: checkSqliteOutsideDevelopment,
    examples: {
      bad: [{ cluster: { intent: 'production' } }],
      good: [
        // The default purpose is development.
        {},
        {
          cluster: { intent: 'production' },
          ...ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } }),
        },
      ],
    },
  },
]

function checkEmbeddedDataSource({ values }: RuleContext): readonly RawFinding[] {
  const dataSource = read.string(values, embeddedDataSourcePath)
  if (dataSource === '' || dataSource.startsWith('sqlite://')) return []
  const scheme = schemePattern.exec(dataSource)?.groups?.['scheme'] ?? t`no scheme`
  const edits = [
    editValue.unset(valuePaths.embeddedDatabase),
    editValue.set(valuePaths.externalDataSource, dataSource),
    editValue.set(valuePaths.externalDatabaseEnabled, true),
  ]
  return [
    {
      paths: [embeddedDataSourcePath],
      message: t`The embedded database points to another store (${scheme}), but supports only one replica.`,
      fix: fix.toConfirm(t`Use it as an external database`, ...edits),
    },
  ]
}

function checkSeveralStores(context: RuleContext): readonly RawFinding[] {
  const { enabledStores } = context.topology
  const [firstStore, ...otherStores] = enabledStores
  if (!firstStore || otherStores.length === 0) return []
  const storeNames = joinNamesWithAnd(enabledStores.map((store) => storeDisplayNames[store]))
  return [
    {
      paths: enabledStores.map((store) => storeEnabledPaths[store]),
      message: t`${storeNames} are enabled at the same time.`,
      fix: buildKeepOneStoreFix(context, firstStore),
      alternatives: otherStores.map((store) => buildKeepOneStoreFix(context, store)),
    },
  ]
}

function buildKeepOneStoreFix({ topology, values }: RuleContext, storeToKeep: Store): Fix {
  const otherStores = topology.enabledStores.filter((store) => store !== storeToKeep)
  const edits = otherStores.map((store) => editValue.set(storeEnabledPaths[store], false))
  const hasTooManyReplicas = storeToKeep === 'sqlite' && topology.controlPlaneReplicas > 1
  if (hasTooManyReplicas) edits.push(...buildSingleReplicaEdits(values))
  return fix.toConfirm(t`Keep ${storeDisplayNames[storeToKeep]}`, ...edits)
}

function checkSqliteOutsideDevelopment({
  topology,
  cluster,
  runningCluster,
}: RuleContext): readonly RawFinding[] {
  if (topology.store !== 'sqlite' || cluster.intent === 'development') return []
  const enabledPaths = topology.enabledStores.map((store) => storeEnabledPaths[store])
  const finding = { paths: enabledPaths, message: t`It allows only one control-plane pod.` }
  // Switching the store is offered only before the first installation.
  if (runningCluster) return [finding]

  const useEtcdFix = fix.toConfirm(
    t`Use deployed etcd with 3 members`,
    ...enabledPaths.map(editValue.unset),
    editValue.set(valuePaths.deployedEtcdEnabled, true),
    editValue.set(valuePaths.etcdReplicas, productionReplicaCount),
    editValue.set(valuePaths.controlPlaneReplicas, productionReplicaCount),
  )
  return [{ ...finding, fix: { ...useEtcdFix, shortTitle: t`Use deployed etcd` } }]
}
