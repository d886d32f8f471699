import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames, storeEnabledPaths } from '../../../cluster/topology/stores.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule } from '../../engine/rule.ts'
import { editValue, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'

// These rules check the high availability ("ha") of the control plane: the number of its replicas, and what
// several replicas need in order to work. `topology.data` is `volume` if the data is on a single volume,
// which replicas cannot share. `deployed` is the virtual cluster that already runs, or null for a new one.

const replicasPath = paths.controlPlaneReplicas
const maxShownValueLength = 40
const docs = ['loft-sh/vcluster pkg/leaderelection/leaderelection.go@v0.24.2']
const highAvailabilityGuide =
  'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/high-availability.mdx'

const buildReplicaCountFix = (replicas: number) =>
  fix.safe(t`Use ${replicas} replica${pluralSuffix(replicas)}`, editValue.set(replicasPath, replicas))

/**
 * The web page shows this one warning for a single replica and a single etcd member (see `same-cause.ts`).
 */
function describeSinglePods(canScaleBoth: boolean): RawFinding {
  const edits = [editValue.set(replicasPath, 3), editValue.set(paths.etcdReplicas, 3)]
  return {
    paths: [replicasPath, paths.etcdReplicas],
    title: t`No failover`,
    message: t`The API stops if the only control-plane pod or the only etcd member fails.`,
    ...(canScaleBoth && { fix: fix.toConfirm(t`Survive one failed node`, ...edits) }),
  }
}

function buildEtcdOverrides(replicas: number, members = 3): NonNullable<RuleExample['overrides']> {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: members } } }
  return {
    controlPlane: { backingStore: { etcd: { deploy } }, statefulSet: { highAvailability: { replicas } } },
  }
}

export const haReplicaRules: readonly Rule[] = [
  {
    id: 'ha-cp-single-etcd-many',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Single control-plane pod for several etcd members',
    why: 'etcd survives the loss of a member, but the API is unavailable while the only control-plane pod restarts.',
    docs: [highAvailabilityGuide],
    check: ({ topology }) =>
      topology.store === 'deployed-etcd' && topology.etcdReplicas > 1 && topology.controlPlaneReplicas === 1
        ? [
            {
              paths: [paths.etcdReplicas, replicasPath],
              message: t`${topology.etcdReplicas} etcd members serve one control-plane pod.`,
              ...(topology.dataVolumeKind === 'volume' ? {} : { fix: buildReplicaCountFix(3) }),
            },
          ]
        : [],
    examples: {
      bad: [{ overrides: buildEtcdOverrides(1) }, { overrides: buildEtcdOverrides(1, 2) }],
      good: [{ overrides: buildEtcdOverrides(3) }, { overrides: buildEtcdOverrides(1, 1) }],
    },
  },
  {
    id: 'ha-even-is-fine',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'An even number of replicas is fine here',
    why: 'These replicas need no quorum: one holds a lease, and any other can take over. Only etcd needs an odd number of members.',
    docs,
    check({ topology }) {
      const { store, controlPlaneReplicas } = topology
      if (
        store === 'sqlite' ||
        store === 'embedded-etcd' ||
        controlPlaneReplicas < 2 ||
        controlPlaneReplicas % 2 !== 0
      )
        return []
      const message = t`With ${storeDisplayNames[store]}, ${controlPlaneReplicas} replicas need no quorum.`
      return [{ paths: [replicasPath], message }]
    },
    examples: { bad: [{ overrides: buildEtcdOverrides(2) }], good: [{ overrides: buildEtcdOverrides(3) }] },
  },
  {
    id: 'ha-host-outage',
    severity: 'info',
    title: 'Replicas do not survive a host cluster outage',
    why: 'Replicas help if a pod or node fails. If the host cluster is lost, only a snapshot stored elsewhere helps.',
    docs: [highAvailabilityGuide],
    check: ({ topology }) =>
      topology.store !== 'sqlite' && topology.controlPlaneReplicas > 1
        ? [
            {
              paths: [replicasPath],
              message: t`All ${topology.controlPlaneReplicas} replicas stop if the host cluster fails.`,
            },
          ]
        : [],
    examples: {
      bad: [{ overrides: buildEtcdOverrides(3) }, { overrides: buildEtcdOverrides(2) }],
      good: [{}, { overrides: buildEtcdOverrides(1) }],
    },
  },
  {
    id: 'ha-replicas-invalid',
    severity: 'error',
    title: 'Invalid number of replicas',
    why: 'It must be a whole number, 0 or more.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
    check({ values, topology }) {
      const value = getAtPath(values, replicasPath)
      if (value === undefined || value === null) return []
      if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return []
      const valueText = JSON.stringify(value).slice(0, maxShownValueLength)
      // The fix keeps a digit in quotes, such as "2", and otherwise suggests 3.
      const count = typeof value === 'string' && /^[1-9]$/.test(value) ? Number(value) : 3
      const message = t`${valueText} is not a valid number of replicas.`
      return [
        {
          paths: [replicasPath],
          message,
          fix: buildReplicaCountFix(topology.store === 'sqlite' ? 1 : count),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.statefulSet({ highAvailability: { replicas: -1 } }),
        ruleExample.statefulSet({ highAvailability: { replicas: '3' } }),
        { overrides: buildEtcdOverrides(-1) },
      ],
      good: [{ overrides: buildEtcdOverrides(3) }, { overrides: buildEtcdOverrides(0) }],
    },
  },
  {
    id: 'ha-replicas-many',
    severity: 'info',
    title: 'Extra replicas bring little benefit',
    why: 'All replicas serve the API, but only one runs the controllers and the syncer. Beyond three, they mainly use memory.',
    docs,
    check: ({ topology }) =>
      topology.controlPlaneReplicas > 5
        ? [
            {
              paths: [replicasPath],
              message: t`Only one of the ${topology.controlPlaneReplicas} replicas runs the controllers.`,
              fix: buildReplicaCountFix(3),
            },
          ]
        : [],
    examples: {
      bad: [{ overrides: buildEtcdOverrides(7) }, { overrides: buildEtcdOverrides(6) }],
      good: [{ overrides: buildEtcdOverrides(5) }],
    },
  },
  {
    id: 'ha-single-production',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Only one control-plane replica',
    why: 'If its node fails, the API is unavailable for minutes until the pod runs elsewhere. With 3 replicas on a shared store, another one takes over in about a minute.',
    docs: [highAvailabilityGuide],
    check({ topology, cluster, isInWebPage, runningCluster }) {
      if (cluster.intent === 'development' || topology.controlPlaneReplicas !== 1) return []
      if (isInWebPage && topology.store === 'deployed-etcd' && topology.etcdReplicas === 1) {
        const canScaleBoth = runningCluster === null && topology.dataVolumeKind !== 'volume'
        return [describeSinglePods(canScaleBoth)]
      }
      const threeReplicasFix = { ...buildReplicaCountFix(3), kind: 'confirm' as const }
      // Replicas cannot share a SQLite file or a single data volume.
      const canShareStore = topology.store !== 'sqlite' && topology.dataVolumeKind !== 'volume'
      const message = t`If the only control-plane pod fails, no other pod can take over.`
      return [{ paths: [replicasPath], message, ...(canShareStore ? { fix: threeReplicasFix } : {}) }]
    },
    examples: {
      bad: [
        { cluster: { intent: 'production' } },
        { overrides: buildEtcdOverrides(1), cluster: { intent: 'production' } },
      ],
      good: [{}, { overrides: buildEtcdOverrides(3), cluster: { intent: 'production' } }],
    },
  },
]

const roleEnabledPath = splitDottedPath('rbac.role.enabled')
const overwriteRulesPath = splitDottedPath('rbac.role.overwriteRules')
const probesPath = [...paths.controlPlaneStatefulSet, 'probes']
const probeNames = ['livenessProbe', 'readinessProbe', 'startupProbe']
const threeMemberEtcd = {
  backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
}

/** Besides replicas, high availability needs probes and access to the Lease object. */
export const haRequirementRules: readonly Rule[] = [
  {
    id: 'ha-probes-off',
    severity: 'warning',
    title: 'Unresponsive replicas keep receiving requests',
    why: 'Without probes, Kubernetes does not notice them, and a rolling update continues before the new pod works.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check({ values, topology }) {
      if (topology.controlPlaneReplicas <= 1) return []
      const disabledPaths = probeNames
        .map((name) => [...probesPath, name, 'enabled'])
        .filter((path) => read.switchAsString(values, path) === 'false')
      if (disabledPaths.length === 0) return []
      const names = disabledPaths.map((path) => path.at(-2)).join(', ')
      return [
        {
          paths: disabledPaths,
          message: t`Without ${names}, Kubernetes may not notice that one of the ${topology.controlPlaneReplicas} replicas hangs.`,
          fix: fix.safe(t`Enable the probes`, ...disabledPaths.map(editValue.unset)),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.controlPlane({
          ...threeMemberEtcd,
          statefulSet: {
            highAvailability: { replicas: 3 },
            probes: { readinessProbe: { enabled: false } },
          },
        }),
        ruleExample.controlPlane({
          ...threeMemberEtcd,
          statefulSet: {
            highAvailability: { replicas: 2 },
            probes: { livenessProbe: { enabled: false } },
          },
        }),
      ],
      good: [
        ruleExample.statefulSet({ probes: { readinessProbe: { enabled: false } } }),
        ruleExample.controlPlane({ ...threeMemberEtcd, statefulSet: { highAvailability: { replicas: 3 } } }),
      ],
    },
  },
  {
    id: 'ha-role-disabled',
    // Users who disable the Role usually create it elsewhere, so that is only a note.
    severity: ({ values }) => (read.switchAsString(values, roleEnabledPath) === 'false' ? 'info' : 'warning'),
    skipIfAmbiguous: 'store',
    title: 'Leader election fails, so nothing is synced',
    why: 'The replicas elect a leader through a Lease object, and only the chart’s Role grants access to it.',
    docs: ['loft-sh/vcluster chart/templates/role.yaml@v0.36.1'],
    check({ values, topology }) {
      const { store, controlPlaneReplicas } = topology
      if (controlPlaneReplicas <= 1 && store !== 'embedded-etcd') return []
      const rules = read.list(values, overwriteRulesPath)
      const isRoleDisabled = read.switchAsString(values, roleEnabledPath) === 'false'
      const lacksLeases =
        rules.length > 0 && !rules.some((rule) => read.list(rule, ['resources']).includes('leases'))
      if (!isRoleDisabled && !lacksLeases) return []
      const message = isRoleDisabled
        ? t`The chart’s Role is disabled: your own Role must include leases, or no replica can acquire one.`
        : t`Your rules for the Role do not include leases, so no replica can acquire one.`
      if (!isRoleDisabled) return [{ paths: [overwriteRulesPath], message }]
      return [
        {
          paths: [roleEnabledPath],
          message,
          fix: fix.toConfirm(t`Enable the Role`, editValue.unset(roleEnabledPath)),
        },
      ]
    },
    examples: {
      bad: [
        {
          overrides: {
            controlPlane: { ...threeMemberEtcd, statefulSet: { highAvailability: { replicas: 3 } } },
            rbac: { role: { enabled: false } },
          },
        },
        {
          overrides: {
            controlPlane: { ...threeMemberEtcd, statefulSet: { highAvailability: { replicas: 3 } } },
            rbac: { role: { overwriteRules: [{ apiGroups: [''], resources: ['pods'], verbs: ['*'] }] } },
          },
        },
        { overrides: { ...buildEtcdOverrides(2), rbac: { role: { enabled: false } } } },
      ],
      good: [{ overrides: { rbac: { role: { enabled: false } } } }],
    },
  },
]

function describeSqliteReplicas(replicas: number, store: string, minor: number): string {
  if (minor === 20)
    return t`Each of the ${replicas} replicas would have its own SQLite file with different data.`
  if (store === 'sqlite')
    return t`${replicas} replicas cannot share one SQLite file: every pod exits at startup.`
  return t`${replicas} replicas need a store in backingStore: every pod exits at startup.`
}

export const sqliteReplicasRule: Rule = {
  id: 'ha-sqlite-replicas',
  alsoInDeploymentModes: ['standalone', 'docker'],
  // Charts before 0.20 accept replicas with a store that only k3s knows.
  severity: ({ convertedFromDistro, topology }) =>
    convertedFromDistro && topology.store !== 'sqlite' ? 'warning' : 'error',
  skipIfAmbiguous: 'store',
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
  check({ topology, runningCluster, chartMinor, deploymentMode, convertedFromDistro, isInWebPage, values }) {
    // `declaredStore` is the store according to `backingStore`. The effective `store` differs if a data
    // source or a k3s flag points elsewhere, which only chart 0.20 accepts with several replicas.
    const { store, declaredStore, enabledStores, controlPlaneReplicas } = topology
    if (declaredStore !== 'sqlite' || controlPlaneReplicas <= 1) return []
    if (store !== 'sqlite' && chartMinor === 20) return []
    // `convertedFrom` is set if the values come from a chart before 0.20.
    if (convertedFromDistro && store !== 'sqlite')
      return [
        {
          paths: [paths.controlPlaneReplicas],
          message: t`Before an upgrade to 0.21, the store of k3s must be in backingStore. Otherwise, all ${controlPlaneReplicas} replicas exit at startup.`,
        },
      ]
    // Standalone and the Docker driver have no pods.
    if (deploymentMode)
      return [
        {
          paths: [paths.controlPlaneReplicas],
          message: t`With SQLite and ${controlPlaneReplicas} replicas, the control plane exits at startup, although this number adds no machines.`,
          fix: fix.toConfirm(t`Remove it`, editValue.unset(paths.controlPlaneReplicas)),
        },
      ]
    const disableStoreEdits = enabledStores.map((name) => editValue.unset(storeEnabledPaths[name]))
    const deployedEtcdFix = fix.toConfirm(
      // In the web page, this fix also spreads the pods and adds disruption budgets, so it has another title.
      isInWebPage && !runningCluster ? t`Make it highly available` : t`Use deployed etcd with 3 members`,
      ...disableStoreEdits,
      editValue.set(paths.deployedEtcdEnabled, true),
      editValue.set(paths.etcdReplicas, 3),
      editValue.set(paths.controlPlaneReplicas, 3),
    )
    const embeddedEtcdFix = fix.toConfirm(
      t`Use embedded etcd with 3 replicas`,
      ...disableStoreEdits,
      editValue.set(paths.embeddedEtcdEnabled, true),
      editValue.set(paths.controlPlaneReplicas, 3),
    )
    const oneReplicaFix = fix.toConfirm(t`Use 1 replica`, ...buildSingleReplicaEdits(values))
    // A user who already runs SQLite, or has chosen it, most likely wants to keep it.
    const isSqliteChosen = runningCluster !== null || enabledStores.length > 0
    const [mainFix, ...otherFixes] = isSqliteChosen
      ? [oneReplicaFix, embeddedEtcdFix, deployedEtcdFix]
      : [deployedEtcdFix, embeddedEtcdFix, oneReplicaFix]
    return [
      {
        paths: [paths.controlPlaneReplicas],
        message: describeSqliteReplicas(controlPlaneReplicas, store, chartMinor),
        ...(mainFix ? { fix: mainFix } : {}),
        alternatives: otherFixes,
      },
    ]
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
