import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { deniesLeadership, takesLease } from '../../../cluster/topology/leader-election.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames } from '../../../cluster/topology/stores.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the high availability ("ha") of the control plane: the number of its replicas, and what
// several replicas need in order to work.

const roleEnabledPath = splitDottedPath('rbac.role.enabled')
const overwriteRulesPath = splitDottedPath('rbac.role.overwriteRules')
const probesPath = [...valuePaths.controlPlaneStatefulSet, 'probes']
const probeNames = ['livenessProbe', 'readinessProbe', 'startupProbe']

const recommendedReplicas = 3
const maxUsefulReplicas = 5
/** Matches a count that the user has put in quotes, such as `"2"`. */
const singleDigitPattern = /^[1-9]$/
const maxShownValueLength = 40

const leaderElectionSource = 'loft-sh/vcluster pkg/leaderelection/leaderelection.go@v0.24.2'
const highAvailabilityGuide =
  'loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/high-availability.mdx'

const threeMemberEtcdSettings = {
  backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
}

export const haReplicaRules: readonly Rule[] = [
  {
    id: 'ha-cp-single-etcd-many',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Single control-plane pod for several etcd members',
    why: 'etcd survives the loss of a member, but the API is unavailable while the only control-plane pod restarts.',
    docs: [highAvailabilityGuide],
    check({ topology }) {
      const hasSeveralEtcdMembers = topology.store === 'deployed-etcd' && topology.etcdReplicas > 1
      if (!hasSeveralEtcdMembers || topology.controlPlaneReplicas !== 1) return []
      const finding = {
        paths: [valuePaths.etcdReplicas, valuePaths.controlPlaneReplicas],
        message: t`${topology.etcdReplicas} etcd members serve one control-plane pod.`,
      }
      if (hasSingleDataVolume(topology)) return [finding]
      return [{ ...finding, fix: buildReplicaCountFix(recommendedReplicas) }]
    },
    examples: {
      bad: [etcdExample({ replicas: 1 }), etcdExample({ replicas: 1, etcdMembers: 2 })],
      good: [etcdExample({ replicas: 3 }), etcdExample({ replicas: 1, etcdMembers: 1 })],
    },
  },
  {
    id: 'ha-even-is-fine',
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'An even number of replicas is fine here',
    why: 'These replicas need no quorum: one holds a lease, and any other can take over. Only etcd needs an odd number of members.',
    docs: [leaderElectionSource],
    check({ topology }) {
      const { store, controlPlaneReplicas } = topology
      const isStoreInControlPlanePods = store === 'sqlite' || store === 'embedded-etcd'
      const isEvenCount = controlPlaneReplicas >= 2 && controlPlaneReplicas % 2 === 0
      if (isStoreInControlPlanePods || !isEvenCount) return []
      const message = t`With ${storeDisplayNames[store]}, ${controlPlaneReplicas} replicas need no quorum.`
      return [{ paths: [valuePaths.controlPlaneReplicas], message }]
    },
    examples: { bad: [etcdExample({ replicas: 2 })], good: [etcdExample({ replicas: 3 })] },
  },
  {
    id: 'ha-host-outage',
    traits: { isOnlyFact: true },
    severity: 'info',
    title: 'Replicas do not survive a host cluster outage',
    why: 'Replicas help if a pod or node fails. If the host cluster is lost, only a snapshot stored elsewhere helps.',
    docs: [highAvailabilityGuide],
    check({ topology }) {
      if (topology.store === 'sqlite' || topology.controlPlaneReplicas <= 1) return []
      const message = t`All ${topology.controlPlaneReplicas} replicas stop if the host cluster fails.`
      return [{ paths: [valuePaths.controlPlaneReplicas], message }]
    },
    examples: {
      bad: [etcdExample({ replicas: 3 }), etcdExample({ replicas: 2 })],
      good: [{}, etcdExample({ replicas: 1 })],
    },
  },
  {
    id: 'ha-replicas-invalid',
    severity: 'error',
    stops: 'its-pod',
    title: 'Invalid number of replicas',
    why: 'It must be a whole number, 0 or more.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
    check({ values, topology }) {
      const value = getAtPath(values, valuePaths.controlPlaneReplicas)
      if (value === undefined || value === null) return []
      const isValidCount = typeof value === 'number' && Number.isInteger(value) && value >= 0
      if (isValidCount) return []
      const valueText = JSON.stringify(value).slice(0, maxShownValueLength)
      const message = t`${valueText} is not a valid number of replicas.`
      const suggestedCount = topology.store === 'sqlite' ? 1 : guessIntendedReplicas(value)
      return [
        { paths: [valuePaths.controlPlaneReplicas], message, fix: buildReplicaCountFix(suggestedCount) },
      ]
    },
    examples: {
      bad: [
        ruleExample.statefulSet({ highAvailability: { replicas: -1 } }),
        ruleExample.statefulSet({ highAvailability: { replicas: '3' } }),
        etcdExample({ replicas: -1 }),
      ],
      good: [etcdExample({ replicas: 3 }), etcdExample({ replicas: 0 })],
    },
  },
  {
    id: 'ha-replicas-many',
    severity: 'info',
    title: 'Extra replicas bring little benefit',
    why: 'All replicas serve the API, but only one runs the controllers and the syncer. Beyond three, they mainly use memory.',
    docs: [leaderElectionSource],
    check({ topology }) {
      if (topology.controlPlaneReplicas <= maxUsefulReplicas) return []
      const message = t`Only one of the ${topology.controlPlaneReplicas} replicas runs the controllers.`
      return [
        { paths: [valuePaths.controlPlaneReplicas], message, fix: buildReplicaCountFix(recommendedReplicas) },
      ]
    },
    examples: {
      bad: [etcdExample({ replicas: 7 }), etcdExample({ replicas: 6 })],
      good: [etcdExample({ replicas: 5 })],
    },
  },
  {
    id: 'ha-single-production',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Only one control-plane replica',
    why: 'If its node fails, the API is unavailable for minutes until the pod runs elsewhere. With 3 replicas on a shared store, another one takes over in about a minute.',
    docs: [highAvailabilityGuide],
    check: checkSingleReplica,
    examples: {
      bad: [
        { cluster: { intent: 'production' } },
        { ...etcdExample({ replicas: 1 }), cluster: { intent: 'production' } },
      ],
      good: [{}, { ...etcdExample({ replicas: 3 }), cluster: { intent: 'production' } }],
    },
  },
]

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
      const disabledProbes = probeNames.filter(
        (name) => read.switchAsString(values, [...probesPath, name, 'enabled']) === 'false',
      )
      if (disabledProbes.length === 0) return []
      const disabledPaths = disabledProbes.map((name) => [...probesPath, name, 'enabled'])
      const probeNameList = disabledProbes.join(', ')
      return [
        {
          paths: disabledPaths,
          message: t`Without ${probeNameList}, Kubernetes may not notice that one of the ${topology.controlPlaneReplicas} replicas hangs.`,
          fix: fix.safe(t`Enable the probes`, ...disabledPaths.map(editValue.unset)),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.controlPlane({
          ...threeMemberEtcdSettings,
          statefulSet: {
            highAvailability: { replicas: 3 },
            probes: { readinessProbe: { enabled: false } },
          },
        }),
        ruleExample.controlPlane({
          ...threeMemberEtcdSettings,
          statefulSet: {
            highAvailability: { replicas: 2 },
            probes: { livenessProbe: { enabled: false } },
          },
        }),
      ],
      good: [
        ruleExample.statefulSet({ probes: { readinessProbe: { enabled: false } } }),
        ruleExample.controlPlane({
          ...threeMemberEtcdSettings,
          statefulSet: { highAvailability: { replicas: 3 } },
        }),
      ],
    },
  },
  {
    id: 'ha-role-disabled',
    // Users who disable the Role usually create it elsewhere, so that is only a note.
    severity: ({ values }) => (isRoleDisabled(values) ? 'info' : 'warning'),
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Leader election fails, so nothing is synced',
    why: 'The replicas elect a leader through a Lease object, and only the chart’s Role grants access to it.',
    docs: ['loft-sh/vcluster chart/templates/role.yaml@v0.36.1'],
    check: checkLeaseAccess,
    examples: {
      bad: [
        {
          overrides: {
            controlPlane: { ...threeMemberEtcdSettings, statefulSet: { highAvailability: { replicas: 3 } } },
            rbac: { role: { enabled: false } },
          },
        },
        {
          overrides: {
            controlPlane: { ...threeMemberEtcdSettings, statefulSet: { highAvailability: { replicas: 3 } } },
            rbac: { role: { overwriteRules: [{ apiGroups: [''], resources: ['pods'], verbs: ['*'] }] } },
          },
        },
        { overrides: { ...etcdExample({ replicas: 2 }).overrides, rbac: { role: { enabled: false } } } },
      ],
      good: [{ overrides: { rbac: { role: { enabled: false } } } }],
    },
  },
]

function checkSingleReplica(context: RuleContext): readonly RawFinding[] {
  const { topology, cluster, isInWebPage } = context
  if (cluster.intent === 'development' || topology.controlPlaneReplicas !== 1) return []
  // The web page merges this warning with the one about a single etcd member, so it must cover both.
  const hasSingleEtcdMember = topology.store === 'deployed-etcd' && topology.etcdReplicas === 1
  if (isInWebPage && hasSingleEtcdMember) return [reportSingleReplicaAndMember(context)]

  const finding = {
    paths: [valuePaths.controlPlaneReplicas],
    message: t`If the only control-plane pod fails, no other pod can take over.`,
  }
  const canReplicasShareStore = topology.store !== 'sqlite' && !hasSingleDataVolume(topology)
  if (!canReplicasShareStore) return [finding]
  // Going from one replica to several changes the architecture, so the user must confirm the fix.
  const scaleUpFix: Fix = { ...buildReplicaCountFix(recommendedReplicas), kind: 'confirm' }
  return [{ ...finding, fix: scaleUpFix }]
}

function reportSingleReplicaAndMember({ topology, runningCluster }: RuleContext): RawFinding {
  const finding = {
    paths: [valuePaths.controlPlaneReplicas, valuePaths.etcdReplicas],
    title: t`No failover`,
    message: t`The API stops if the only control-plane pod or the only etcd member fails.`,
  }
  // Adding members to a running etcd takes more than a change of values, so only a new cluster gets the fix.
  const isNewCluster = runningCluster === null
  const canScaleBoth = isNewCluster && !hasSingleDataVolume(topology)
  if (!canScaleBoth) return finding
  const scaleBothFix = fix.toConfirm(
    t`Survive one failed node`,
    editValue.set(valuePaths.controlPlaneReplicas, recommendedReplicas),
    editValue.set(valuePaths.etcdReplicas, recommendedReplicas),
  )
  return { ...finding, fix: scaleBothFix }
}

/** Reports a control plane that cannot run without a Lease, but whose Role gives no access to Leases. */
function checkLeaseAccess({ values, topology, catalog, renderedChart }: RuleContext): readonly RawFinding[] {
  const replicas = topology.controlPlaneReplicas
  const needsLease = replicas > 1 || topology.store === 'embedded-etcd'
  if (needsLease && isRoleDisabled(values)) {
    const message = t`The chart’s Role is disabled: your own Role must include leases, or no replica can acquire one.`
    const enableRoleFix = fix.toConfirm(t`Enable the Role`, editValue.unset(roleEnabledPath))
    return [{ paths: [roleEnabledPath], message, fix: enableRoleFix }]
  }

  const manifests = renderedChart?.manifests ?? []
  const waitsForLease = needsLease || takesLease(replicas, catalog.chartVersion, manifests)
  const hasOwnRules = read.list(values, overwriteRulesPath).length > 0
  if (!waitsForLease || !hasOwnRules || !deniesLeadership(manifests)) return []
  const message = t`Your rules for the Role do not include leases, so no replica can acquire one.`
  return [{ paths: [overwriteRulesPath], message, stops: 'workloads' }]
}

function isRoleDisabled(values: JsonObject): boolean {
  return read.switchAsString(values, roleEnabledPath) === 'false'
}

/**
 * Checks whether the setting `dataVolume` gives the control plane one specific volume, which several replicas
 * cannot share.
 */
function hasSingleDataVolume(topology: RuleContext['topology']): boolean {
  return topology.dataVolumeKind === 'volume'
}

function guessIntendedReplicas(invalidValue: Json): number {
  const isQuotedDigit = typeof invalidValue === 'string' && singleDigitPattern.test(invalidValue)
  return isQuotedDigit ? Number(invalidValue) : recommendedReplicas
}

function buildReplicaCountFix(replicas: number): Fix {
  return fix.safe(
    t`Use ${replicas} replica${pluralSuffix(replicas)}`,
    editValue.set(valuePaths.controlPlaneReplicas, replicas),
  )
}

/** Builds an example of a control plane with this number of replicas on deployed etcd. */
function etcdExample({ replicas, etcdMembers = 3 }: { replicas: number; etcdMembers?: number }) {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: etcdMembers } } }
  return ruleExample.storeAndStatefulSet({ etcd: { deploy } }, { highAvailability: { replicas } })
}
