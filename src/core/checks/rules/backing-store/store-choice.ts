import { t } from '../../../../i18n/index.ts'
import { listEnabledDistros, type Distro } from '../../../cluster/topology/distro.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames, storeEnabledPaths } from '../../../cluster/topology/stores.ts'
import { read, splitDottedPath, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'

// These rules check the choice of the backing store (SQLite, etcd or an external database), and of the
// Kubernetes distribution (k8s, k3s or k0s). `topology.stores` lists the stores that the values enable, and
// `topology.store` is the one that takes effect. `minor` is the chart version: 25 for 0.25.

/** Choice of the backing store. */
export const storeChoiceRules: readonly Rule[] = [
  {
    id: 'store-default-sqlite',
    isSkippedIfStoreUnknown: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'SQLite allows one replica',
    why: 'By default, all data is in a SQLite file in the control-plane pod. That is fine for testing. More replicas need etcd or an external database.',
    docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.36.1'],
    check: ({ topology }) =>
      topology.enabledStores.length > 0 || topology.store !== 'sqlite'
        ? []
        : [{ paths: [], message: t`No store is chosen, so all data is in a SQLite file.` }],
    examples: {
      bad: [{}],
      good: [ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } })],
    },
  },
  {
    id: 'store-embedded-datasource-foreign',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'This database is treated as SQLite',
    why: 'The control plane passes the address to kine, so it may work. But vCluster treats it as SQLite, and rejects more than one replica.',
    docs: ['loft-sh/vcluster pkg/k8s/k8s.go@v0.24.2', 'loft-sh/vcluster issue 2475'],
    check({ values }) {
      const path = [...paths.embeddedDatabase, 'dataSource']
      const source = read.string(values, path)
      if (source === '' || source.startsWith('sqlite://')) return []
      const scheme = /^([a-z0-9+.-]+):\/\//i.exec(source)?.[1] ?? t`no scheme`
      const edits = [
        editValue.unset(paths.embeddedDatabase),
        editValue.set(paths.externalDataSource, source),
        editValue.set(paths.externalDatabaseEnabled, true),
      ]
      return [
        {
          paths: [path],
          message: t`The embedded database points to another store (${scheme}), but supports only one replica.`,
          fix: fix.toConfirm(t`Use it as an external database`, ...edits),
        },
      ]
    },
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
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    title: 'The external database is disabled',
    why: 'Unless it is enabled, the whole section is ignored, and the data is in SQLite in the pod.',
    docs: ['loft-sh/vcluster config/config.go@v0.24.2 (ValidateStoreChanges)'],
    check({ values, topology }) {
      if (topology.enabledStores.length > 0) return []
      const connectorPath = [...paths.externalDatabase, 'connector']
      const configuredPaths = [paths.externalDataSource, connectorPath].filter(
        (path) => read.string(values, path) !== '',
      )
      if (configuredPaths.length === 0) return []
      return [
        {
          paths: [...configuredPaths, paths.externalDatabaseEnabled],
          message: t`The external database has an address but is disabled, so SQLite is used.`,
          fix: fix.toConfirm(
            t`Enable the external database`,
            editValue.set(paths.externalDatabaseEnabled, true),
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
    isSkippedIfStoreUnknown: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Several stores are enabled',
    why: 'The chart rejects more than one store. If volumeClaim.enabled is set explicitly, it does not notice, and silently uses one of them.',
    docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.36.1'],
    check({ topology, values }) {
      const [firstStore, ...otherStores] = topology.enabledStores
      if (!firstStore || otherStores.length === 0) return []
      const buildKeepOnlyFix = (storeToKeep: typeof firstStore) =>
        fix.toConfirm(
          t`Keep ${storeDisplayNames[storeToKeep]}`,
          ...topology.enabledStores
            .filter((store) => store !== storeToKeep)
            .map((store) => editValue.set(storeEnabledPaths[store], false)),
          ...(storeToKeep === 'sqlite' && topology.controlPlaneReplicas > 1
            ? buildSingleReplicaEdits(values)
            : []),
        )
      return [
        {
          paths: topology.enabledStores.map((store) => storeEnabledPaths[store]),
          message: t`${joinNamesWithAnd(topology.enabledStores.map((store) => storeDisplayNames[store]))} are enabled at the same time.`,
          fix: buildKeepOnlyFix(firstStore),
          alternatives: otherStores.map(buildKeepOnlyFix),
        },
      ]
    },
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
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    skipIfAmbiguous: 'store',
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'SQLite has no failover',
    why: 'SQLite is one file on one volume in one pod: nothing takes over if it fails. For production, use etcd or an external database.',
    docs: [
      'loft-sh/vcluster-docs version-0.36.0/configure/vcluster-yaml/control-plane/components/backing-store/README.mdx',
    ],
    check({ topology, cluster, runningCluster }) {
      if (topology.store !== 'sqlite' || cluster.intent === 'development') return []
      const edits = [
        ...topology.enabledStores.map((store) => editValue.unset(storeEnabledPaths[store])),
        editValue.set(paths.deployedEtcdEnabled, true),
        editValue.set(paths.etcdReplicas, 3),
        editValue.set(paths.controlPlaneReplicas, 3),
      ]
      return [
        {
          paths: topology.enabledStores.map((store) => storeEnabledPaths[store]),
          message: t`It allows only one control-plane pod.`,
          ...(runningCluster
            ? {}
            : {
                fix: {
                  ...fix.toConfirm(t`Use deployed etcd with 3 members`, ...edits),
                  shortTitle: t`Use deployed etcd`,
                },
              }),
        },
      ]
    },
    examples: {
      bad: [{ cluster: { intent: 'production' } }],
      good: [
        {},
        {
          cluster: { intent: 'production' },
          ...ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } }),
        },
      ],
    },
  },
]

const buildDistroPath = (distro: Distro): readonly string[] =>
  splitDottedPath(`controlPlane.distro.${distro}`)
const buildDistroEnabledPath = (distro: Distro): readonly string[] => [...buildDistroPath(distro), 'enabled']
const migrationGuide = 'loft-sh/vcluster-docs version-0.36.0/manage/upgrade/distro-migration.mdx'

function describeRetirement(distro: Distro, minor: number, removedInMinor: number): string {
  if (minor >= removedInMinor) return t`${distro} was removed in 0.${removedInMinor}.`
  if (minor >= 25) return t`${distro} is deprecated, and charts from 0.${removedInMinor} no longer have it.`
  return t`${distro} is deprecated since 0.25, and charts from 0.${removedInMinor} no longer have it.`
}

/** Reports a deprecated distribution if it is enabled, and a removed one if any of its keys is set. */
function checkRetiredDistro(
  { values, chartMinor, runningCluster }: RuleContext,
  distro: Distro,
  removedInMinor: number,
): readonly RawFinding[] {
  const isRemoved = chartMinor >= removedInMinor
  const hasSettings = getAtPath(values, buildDistroPath(distro)) !== undefined
  const isAffected = isRemoved ? hasSettings : listEnabledDistros(values).includes(distro)
  if (!isAffected) return []
  const message = describeRetirement(distro, chartMinor, removedInMinor)
  const isUnused = isRemoved && !read.isTrue(values, buildDistroEnabledPath(distro))
  const removeFix = isUnused
    ? fix.safe(t`Remove the setting`, editValue.unset(buildDistroPath(distro)))
    : fix.toConfirm(t`Use k8s`, editValue.unset(buildDistroPath(distro)))
  const path = isRemoved ? buildDistroPath(distro) : buildDistroEnabledPath(distro)
  // A running cluster cannot simply switch, so it gets no fix while the chart still has its distribution.
  const isStillInUse = runningCluster && !isRemoved
  return [{ paths: [path], message, ...(isStillInUse ? {} : { fix: removeFix }) }]
}

/** Choice of the Kubernetes distribution. */
export const distroRules: readonly Rule[] = [
  {
    id: 'distro-k0s',
    alsoInDeploymentModes: ['standalone', 'docker'],
    // A release from before 0.20 has to be upgraded, but there is no upgrade path from k0s to a supported
    // chart.
    severity({ chartMinor, convertedFromDistro }) {
      if (chartMinor >= 26 || convertedFromDistro === 'k0s') return 'error'
      return chartMinor === 25 ? 'warning' : 'info'
    },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    title: 'k0s is not supported after vCluster 0.25',
    why: 'Data cannot be migrated from k0s to k8s, so the virtual cluster must be recreated.',
    docs: [migrationGuide],
    check: (context) => checkRetiredDistro(context, 'k0s', 26),
    examples: {
      bad: [
        ruleExample.distro({ k0s: { enabled: true } }),
        ...['0.24', '0.25', '0.26'].map((chart) => ({
          chart,
          ...ruleExample.distro({ k0s: { enabled: true } }),
        })),
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } })],
    },
  },
  {
    id: 'distro-k3s',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity({ chartMinor }) {
      if (chartMinor >= 33) return 'error'
      return chartMinor >= 25 ? 'warning' : 'info'
    },
    hidesSameSettingFindingsOf: ['value-key-removed-on-upgrade', 'value-key-unknown'],
    title: 'k3s is not supported after vCluster 0.32',
    why: 'Upgrades to 0.25 through 0.32 convert k3s to k8s, which cannot be undone.',
    docs: [migrationGuide, 'loft-sh/vcluster pkg/k8s/migrate.go@v0.25.2'],
    check: (context) => checkRetiredDistro(context, 'k3s', 33),
    examples: {
      bad: [
        ruleExample.distro({ k3s: { enabled: true } }),
        ...['0.24', '0.25', '0.32', '0.33'].map((chart) => ({
          chart,
          ...ruleExample.distro({ k3s: { enabled: true } }),
        })),
        { chart: '0.33', overrides: { controlPlane: { distro: { k3s: { enabled: false } } } } },
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } })],
    },
  },
  {
    id: 'distro-multiple',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { to: '0.32' },
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Several distributions are enabled',
    why: 'Both the chart and the control plane accept only one.',
    docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
    check({ values }) {
      const distros = listEnabledDistros(values)
      if (distros.length < 2) return []
      const [distroToKeep = 'k8s', ...otherDistros] = distros
      const edits = otherDistros.map((other) => editValue.set(buildDistroEnabledPath(other), false))
      const message = t`${joinNamesWithAnd(distros)} are enabled at the same time.`
      return [
        {
          paths: distros.map(buildDistroEnabledPath),
          message,
          fix: fix.toConfirm(t`Keep ${distroToKeep}`, ...edits),
        },
      ]
    },
    examples: {
      bad: [ruleExample.distro({ k8s: { enabled: true }, k3s: { enabled: true } })],
      good: [ruleExample.distro({ k3s: { enabled: true } })],
    },
  },
  {
    id: 'distro-none-enabled',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { to: '0.32' },
    onlyIfSetByUser: [splitDottedPath('controlPlane.distro')],
    title: 'Default distribution: k8s',
    why: 'You do not need to enable k8s explicitly.',
    docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
    check({ values, overrides }) {
      if (listEnabledDistros(values).length > 0) return []
      const path = buildDistroEnabledPath('k8s')
      const message = t`No distribution is enabled, so the control plane runs standard Kubernetes (k8s).`
      return getAtPath(overrides, path) === undefined
        ? [{ paths: [path], message }]
        : [{ paths: [path], message, fix: fix.safe(t`Remove the setting`, editValue.unset(path)) }]
    },
    examples: {
      bad: [
        ruleExample.distro({ k8s: { apiServer: { extraArgs: ['--v=2'] } } }),
        ruleExample.distro({ k8s: { enabled: false } }),
        ruleExample.distro({ k8s: { enabled: null } }),
      ],
      good: [ruleExample.distro({ k8s: { enabled: true } }), {}],
    },
  },
]
