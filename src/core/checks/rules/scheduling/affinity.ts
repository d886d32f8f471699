import { t } from '../../../../i18n/index.ts'
import type { NodeFit } from '../../../cluster/needs/node-fit.ts'
import { affinityListKeys } from '../../../cluster/topology/anti-affinity.ts'
import { findPinnedNodeName } from '../../../cluster/topology/placement.ts'
import {
  type AffinityTerm,
  listAffinityTerms,
  listWorkloadsWithPaths,
  type WorkloadWithPaths,
} from '../../../cluster/topology/scheduling.ts'
import { matchesLabelSelector } from '../../../cluster/topology/selector.ts'
import { hasNodesOnDemand } from '../../../cluster/host/host-cluster.ts'
import type { Edit } from '../../../config.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import { read, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import {
  formatNodeNames,
  matchHostNodes,
  buildZonalExampleNodes,
  describeUnfitNodes,
  listFittingZones,
} from '../host-cluster/host-nodes.ts'
import type { Rule, RuleContext, Fix, RawFinding, RuleExample } from '../../engine/rule.ts'
import { editList, fix, editValue } from '../../engine/fixes.ts'
import { buildKeepApartFix, chooseFixSelector } from './keep-apart.ts'
import { formatSelectorForMessage } from '../../engine/wording.ts'
import {
  survivesNodeFailure,
  countFittingNodes,
  ratePendingPods,
  countFittingZones,
} from './worst-placement.ts'

// These rules report pod anti-affinity terms that have no effect, or that need more nodes or zones than the
// host cluster has. A "workload" is the control plane, etcd or CoreDNS here. In an `AffinityTerm`, `item` is
// the entry of the list of required or preferred terms. `term` is the same for a required one, and its
// `podAffinityTerm` for a preferred one.

const hostnameKey = 'kubernetes.io/hostname'
const schedulingDocs = 'https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/'

const selectsItself = ({ podAffinityTerm, workload }: AffinityTerm): boolean =>
  matchesLabelSelector(
    isObject(podAffinityTerm) ? podAffinityTerm['labelSelector'] : undefined,
    workload.podLabels,
  )

/** Returns the path from the list item to the affinity term itself. */
const getTermSubpath = ({ isRequired }: AffinityTerm): readonly string[] =>
  isRequired ? [] : ['podAffinityTerm']

/** Checks whether there would be enough nodes for the term once it selects the right pods. */
function isFeasible({ cluster }: RuleContext, { isRequired, topologyKey, workload }: AffinityTerm): boolean {
  return (
    !isRequired || topologyKey !== hostnameKey || cluster.nodes === null || workload.replicas <= cluster.nodes
  )
}

function buildSelectOwnPodsFix(context: RuleContext, term: AffinityTerm): Fix {
  const matchLabels = chooseFixSelector(context, term.workload)
  const { path, listEntry } = term
  const changedItem = isObject(listEntry)
    ? setAtPath(listEntry, [...getTermSubpath(term), 'labelSelector'], { matchLabels })
    : listEntry
  return fix.safe(
    t`Select ${formatSelectorForMessage(matchLabels)}`,
    editList.replace(context, path, changedItem),
  )
}

function formatPreferTitle({ name }: WorkloadWithPaths): string {
  if (name === 'etcd') return t`Prefer different nodes for etcd`
  return name === 'CoreDNS'
    ? t`Prefer different nodes for CoreDNS`
    : t`Prefer different nodes for the control plane`
}

function buildRemoveTermEdit(context: RuleContext, { path }: AffinityTerm): Edit {
  const listPath = path.slice(0, -1)
  return read.list(context.values, listPath).length > 1
    ? editList.remove(context, path)
    : editValue.unset(listPath)
}

/** Builds a fix that moves a required term to the preferred ones. */
function buildMakePreferredFix(context: RuleContext, term: AffinityTerm): Fix {
  const { path, listEntry, workload } = term
  // The path ends in the name of the list and an index.
  const preferredPath = [...path.slice(0, -2), affinityListKeys.preferred]
  return fix.toConfirm(
    formatPreferTitle(workload),
    buildRemoveTermEdit(context, term),
    editValue.set(preferredPath, [
      ...read.list(context.values, preferredPath),
      { weight: 100, podAffinityTerm: listEntry },
    ]),
  )
}

/**
 * Builds the fixes for a term that needs more nodes than there are. Making it a preference causes another
 * warning, so that fix comes last.
 */
function buildFewNodesFixes(
  context: RuleContext,
  term: AffinityTerm,
  nodes: number,
): Pick<RawFinding, 'fix' | 'alternatives'> {
  const { workload } = term
  const makePreferredFix = buildMakePreferredFix(context, term)
  const { title, patch } = buildKeepApartFix(context, workload)
  // A patch with `cluster` is the fix "Plan for N nodes". It only changes the stated number, which does not
  // help if the real nodes were read from the host cluster.
  const isKeepApartFixUseful = nodes === context.cluster.nodes && !(patch.cluster && context.host?.nodes)
  if (!isKeepApartFixUseful) return { fix: makePreferredFix }
  const mainPatch = patch.cluster
    ? { cluster: patch.cluster }
    : { edits: [buildRemoveTermEdit(context, term), ...(patch.edits ?? [])] }
  return { fix: { kind: 'confirm', title, patch: mainPatch }, alternatives: [makePreferredFix] }
}

/**
 * Finds the required anti-affinity terms that keep a workload's pods apart from each other. By default, that
 * means on different nodes.
 */
const findRequiredAntiAffinity = (context: RuleContext, key = hostnameKey): readonly AffinityTerm[] =>
  listAffinityTerms(context).filter(
    (term) =>
      term.kind === 'podAntiAffinity' && term.isRequired && term.topologyKey === key && selectsItself(term),
  )

function describeNodeShortage(
  workload: WorkloadWithPaths,
  fit: NodeFit | null,
  nodes: number | null,
): string {
  const { replicas, podsDisplayName } = workload
  const pinnedNode = findPinnedNodeName(workload)
  if (pinnedNode !== null)
    return t`${replicas} ${podsDisplayName} need a node each, but are pinned to ${pinnedNode}.`
  if (fit?.unfitNodesByReason.size)
    return t`${replicas} ${podsDisplayName} need a node each, but only ${formatNodeNames(fit.fitting)} can run them (${describeUnfitNodes(fit)}).`
  return nodes === null
    ? t`${replicas} ${podsDisplayName} need ${replicas} nodes: with fewer, some stay Pending.`
    : t`${replicas} ${podsDisplayName} need a node each, but the host cluster has only ${nodes}.`
}

/**
 * Reports zone anti-affinity that needs more zones than the host cluster has. Skipped if a usable node has no
 * zone label, because the term does not limit the pods on such a node.
 */
const checkZoneCount = (context: RuleContext): readonly RawFinding[] =>
  findRequiredAntiAffinity(context, 'topology.kubernetes.io/zone').flatMap(({ workload, path }) => {
    const zoneNames = listFittingZones(context, workload)
    const zones = countFittingZones(context, workload)
    if (zones === 0 || zones >= workload.replicas) return []
    if (matchHostNodes(context, workload)?.fitting.some(({ zone }) => !zone)) return []
    const message = t`The ${workload.podsDisplayName} need ${workload.replicas} zones, but the host cluster has ${zoneNames ? `${zones} (${zoneNames.join(', ')})` : zones}.`
    return [{ paths: [path, workload.replicasPath], message }]
  })

const deploy = { enabled: true }
function buildControlPlaneOverrides(
  replicas: number,
  podAntiAffinity: JsonObject,
  isOnEtcd = true,
): JsonObject {
  const scheduling = { affinity: { podAntiAffinity } }
  return {
    controlPlane: {
      ...(isOnEtcd ? { backingStore: { etcd: { deploy } } } : {}),
      statefulSet: { highAvailability: { replicas }, scheduling },
    },
  }
}
const buildRequiredTerms = (labels: JsonObject, topologyKey: string = hostnameKey): JsonObject => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: { matchLabels: labels }, topologyKey }],
})
const buildPreferredTerms = (labels: JsonObject): JsonObject => ({
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 100, podAffinityTerm: { labelSelector: { matchLabels: labels }, topologyKey: hostnameKey } },
  ],
})
const controlPlaneLabels = { app: 'vcluster', release: 'my-vcluster' }
const etcdAffinityExample = (podAntiAffinity: JsonObject, replicas = 3): RuleExample =>
  ruleExample.etcdStatefulSet({
    highAvailability: { replicas },
    scheduling: { affinity: { podAntiAffinity } },
  })

export const affinityRules: readonly Rule[] = [
  {
    id: 'affinity-selector-mismatch',
    severity: 'warning',
    title: 'Anti-affinity rule does not match its own pods',
    why: 'The selector must match the labels of the pods. Labels under "labels" go on the workload object; only "pods.labels" reach the pods.',
    docs: [
      'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
    ],
    check(context) {
      const spreadWorkloadNames = listWorkloadsWithPaths(context)
        .filter((workload) => survivesNodeFailure(context, workload))
        .map(({ name }) => name)
      return listAffinityTerms(context)
        .filter(
          (term) => term.kind === 'podAntiAffinity' && isObject(term.podAffinityTerm) && !selectsItself(term),
        )
        .map((term) => {
          const { workload, path } = term
          const matchLabels = read.object(term.podAffinityTerm, ['labelSelector', 'matchLabels'])
          const text =
            Object.keys(matchLabels).length > 0 ? formatSelectorForMessage(matchLabels) : t`other labels`
          return {
            paths: [[...path, ...getTermSubpath(term), 'labelSelector']],
            message: t`The rule selects ${text}, but the ${workload.podsDisplayName} have ${formatSelectorForMessage(workload.chartPodLabels)}, so it has no effect.`,
            // If other rules already keep the pods apart, the term may be meant to keep other pods away.
            ...(spreadWorkloadNames.includes(workload.name) && { severity: 'info' }),
            ...(isFeasible(context, term) ? { fix: buildSelectOwnPodsFix(context, term) } : {}),
          }
        })
    },
    examples: {
      bad: [
        {
          overrides: buildControlPlaneOverrides(3, buildRequiredTerms({ app: 'vcluster', release: 'other' })),
        },
        {
          overrides: buildControlPlaneOverrides(
            3,
            buildPreferredTerms({ 'app.kubernetes.io/name': 'vcluster' }),
          ),
        },
        etcdAffinityExample(buildRequiredTerms({ app: 'vcluster' })),
        { overrides: buildControlPlaneOverrides(1, buildRequiredTerms({ app: 'other' })) },
        ...[1, 2].map((nodes) => ({
          overrides: buildControlPlaneOverrides(2, buildRequiredTerms({ app: 'other' })),
          cluster: { nodes },
        })),
      ],
      good: [
        { overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)) },
        { overrides: buildControlPlaneOverrides(3, buildPreferredTerms({ app: 'vcluster' })) },
        etcdAffinityExample(buildRequiredTerms({ app: 'vcluster-etcd', release: 'my-vcluster' })),
      ],
    },
  },
  {
    id: 'antiaffinity-needs-nodes',
    severity: ratePendingPods,
    title: 'Too few nodes for required anti-affinity',
    why: 'A pod without a node of its own stays Pending. An etcd cluster that lacks a member may not survive another failure.',
    docs: [schedulingDocs],
    check(context) {
      const nodeProblems = findRequiredAntiAffinity(context).flatMap((term): RawFinding[] => {
        const { workload, path } = term
        // Null means that the number of nodes is unknown, so only one is certain.
        const nodes = countFittingNodes(context, workload)
        if (nodes === null && hasNodesOnDemand(context.host)) return []
        // If no node fits at all, another rule reports that.
        if (nodes === 0) return []
        const needsMoreNodes = workload.replicas > (nodes ?? 1)
        if (!needsMoreNodes) return []
        return [
          {
            paths: [path, workload.replicasPath],
            message: describeNodeShortage(workload, matchHostNodes(context, workload), nodes),
            ...(nodes === null ? { missingFact: 'nodes' } : buildFewNodesFixes(context, term, nodes)),
          },
        ]
      })
      return [...nodeProblems, ...checkZoneCount(context)]
    },
    examples: {
      bad: [
        {
          overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 2 },
        },
        { overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)) },
        { ...etcdAffinityExample(buildRequiredTerms({ app: 'vcluster-etcd' })), cluster: { nodes: 1 } },
        { overrides: buildControlPlaneOverrides(2, buildRequiredTerms(controlPlaneLabels)) },
        { ...etcdAffinityExample(buildRequiredTerms({ app: 'vcluster-etcd' })), cluster: { nodes: 2 } },
        { ...etcdAffinityExample(buildRequiredTerms({ app: 'vcluster-etcd' }), 4), cluster: { nodes: 2 } },
        {
          overrides: buildControlPlaneOverrides(3, {
            requiredDuringSchedulingIgnoredDuringExecution: ['vcluster', 'other'].map((app) => ({
              labelSelector: { matchLabels: { app } },
              topologyKey: hostnameKey,
            })),
          }),
          cluster: { nodes: 2 },
        },
        {
          overrides: buildControlPlaneOverrides(
            3,
            buildRequiredTerms(controlPlaneLabels, 'topology.kubernetes.io/zone'),
          ),
          host: { nodes: buildZonalExampleNodes('a', 'b', 'b') },
        },
      ],
      good: [
        {
          overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 3 },
        },
        {
          overrides: buildControlPlaneOverrides(3, buildPreferredTerms(controlPlaneLabels)),
          cluster: { nodes: 1 },
        },
        { overrides: buildControlPlaneOverrides(1, buildRequiredTerms(controlPlaneLabels)) },
        {
          overrides: buildControlPlaneOverrides(
            3,
            buildRequiredTerms(controlPlaneLabels, 'topology.kubernetes.io/zone'),
          ),
          host: { nodes: buildZonalExampleNodes('a', 'b', 'c') },
        },
      ],
    },
  },
  {
    id: 'antiaffinity-surge-deadlock',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Rolling updates cannot finish on a single node',
    why: 'The new pod starts before the old one stops, but this rule does not let them share a node.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1 (strategy)'],
    check(context) {
      const { topology, cluster } = context
      if (
        topology.controlPlaneKind !== 'Deployment' ||
        topology.controlPlaneReplicas !== 1 ||
        cluster.nodes !== 1
      )
        return []
      return findRequiredAntiAffinity(context)
        .filter(({ workload }) => workload.name === 'control plane')
        .map((term) => ({
          paths: [term.path],
          message: t`With a single node, the new pod of an upgrade stays Pending while the old one runs.`,
          fix: buildMakePreferredFix(context, term),
        }))
    },
    examples: {
      bad: [
        {
          overrides: buildControlPlaneOverrides(1, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 1 },
        },
      ],
      good: [
        {
          overrides: buildControlPlaneOverrides(1, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 2 },
        },
        {
          overrides: buildControlPlaneOverrides(1, buildRequiredTerms(controlPlaneLabels), false),
          cluster: { nodes: 1 },
        },
      ],
    },
  },
  {
    id: 'nodes-no-spare',
    severity: 'info',
    title: 'No spare node for an evicted pod',
    why: 'There are as many nodes as replicas, and replicas cannot share a node. With one more node, an evicted pod can be rescheduled.',
    docs: [schedulingDocs],
    check(context) {
      if (hasNodesOnDemand(context.host)) return []
      return findRequiredAntiAffinity(context)
        .filter(
          ({ workload }) =>
            workload.replicas > 1 &&
            workload.replicas ===
              (matchHostNodes(context, workload)?.fitting.length ?? context.cluster.nodes),
        )
        .map(({ workload, path }) => ({
          paths: [path, workload.replicasPath],
          message: t`${workload.replicas} ${workload.podsDisplayName} on ${workload.replicas} nodes: draining a node leaves one of them Pending.`,
        }))
    },
    examples: {
      bad: [
        {
          overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 3 },
        },
        {
          overrides: buildControlPlaneOverrides(2, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 2 },
        },
      ],
      good: [
        {
          overrides: buildControlPlaneOverrides(3, buildRequiredTerms(controlPlaneLabels)),
          cluster: { nodes: 4 },
        },
        {
          overrides: buildControlPlaneOverrides(1, buildRequiredTerms(controlPlaneLabels), false),
          cluster: { nodes: 1 },
        },
      ],
    },
  },
]
