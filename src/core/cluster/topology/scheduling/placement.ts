import { matchesLabelSelector } from './selector.ts'
import { defaultTolerationSeconds } from '../../../chart/facts/failure-times.ts'
import { asMap, type Json, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { affinityListKeys } from './anti-affinity.ts'
import type { Workload } from '../workloads.ts'

// Reads from a pod spec what decides where its pods run: anti-affinity, topology spread constraints, node
// pinning and tolerations.

export type FailureDomainKind = 'node' | 'zone'

/** A placement rule for pods of one workload: anti-affinity (`apart`) or a topology spread constraint. */
export interface PlacementRule {
  readonly kind: 'apart' | 'spread'
  readonly domainKind: FailureDomainKind
  /** Pods that would violate it stay Pending. */
  readonly isRequired: boolean
  /** The `maxSkew` of a spread constraint. */
  readonly skew: number
  /** With fewer nodes or zones than this, a spread constraint assumes a further node or zone without pods. */
  readonly minDomains: number
  /** Weight of a preferred rule. */
  readonly weight: number
  /**
   * Whether a spread constraint leaves out tainted nodes, such as failed and drained ones. Otherwise it
   * counts them as empty nodes.
   */
  readonly honorsTaints?: boolean
}

/** Supported topology keys. Others, such as regions or racks, are not known for the nodes. */
const domainKindsByTopologyKey: Readonly<Record<string, FailureDomainKind>> = {
  'kubernetes.io/hostname': 'node',
  'topology.kubernetes.io/zone': 'zone',
}

/** The two lists of anti-affinity terms in a pod spec. `termPath` leads from a list item to its term. */
const antiAffinityLists = [
  { key: affinityListKeys.required, termPath: [], isRequired: true },
  { key: affinityListKeys.preferred, termPath: ['podAffinityTerm'], isRequired: false },
] as const

interface AntiAffinityTerm {
  /** The list item that contains the term. For a preferred term, it also has the weight. */
  readonly listItem: Json
  readonly term: JsonObject
  readonly isRequired: boolean
}

function listAntiAffinityTerms(podSpec: JsonObject): readonly AntiAffinityTerm[] {
  return antiAffinityLists.flatMap(({ key, termPath, isRequired }) => {
    const listItems = read.list(podSpec, ['affinity', 'podAntiAffinity', key])
    return listItems.map((listItem) => ({ listItem, term: read.object(listItem, termPath), isRequired }))
  })
}

const readSpreadConstraints = (podSpec: JsonObject): readonly Json[] =>
  read.list(podSpec, ['topologySpreadConstraints'])

/** Lists the node labels that the placement rules of a workload name as their `topologyKey`. */
export function listTopologyKeys({ podSpec }: Pick<Workload, 'podSpec'>): readonly string[] {
  const antiAffinityTerms = listAntiAffinityTerms(podSpec).map(({ term }) => term)
  const rules = [...antiAffinityTerms, ...readSpreadConstraints(podSpec)]
  return rules.map((rule) => read.string(rule, ['topologyKey']))
}

/**
 * Labels whose value differs for each pod. A rule with one of them in `matchLabelKeys` matches no other pod,
 * and so has no effect.
 */
const perPodLabels: ReadonlySet<Json> = new Set([
  'apps.kubernetes.io/pod-index',
  'statefulset.kubernetes.io/pod-name',
])

/** The label of the host cluster's control-plane nodes, which usually have a taint as well. */
export const controlPlaneNodeLabel = 'node-role.kubernetes.io/control-plane'

/** Reads the placement rules of a workload that apply to its own pods. Rules about other pods are ignored. */
export function readPlacementRules({
  podSpec,
  podLabels,
}: Pick<Workload, 'podSpec' | 'podLabels'>): readonly PlacementRule[] {
  const rules: PlacementRule[] = []
  for (const { listItem, term, isRequired } of listAntiAffinityTerms(podSpec)) {
    const domainKind = findDomainKindForOwnPods(term, podLabels)
    if (!domainKind) continue
    const weight = read.number(listItem, ['weight']) ?? 1
    rules.push({ domainKind, kind: 'apart', isRequired, skew: 1, minDomains: 1, weight })
  }
  for (const constraint of readSpreadConstraints(podSpec)) {
    const domainKind = findDomainKindForOwnPods(asMap(constraint), podLabels)
    if (!domainKind) continue
    rules.push({
      domainKind,
      kind: 'spread',
      isRequired: read.string(constraint, ['whenUnsatisfiable']) === 'DoNotSchedule',
      skew: Math.max(1, read.number(constraint, ['maxSkew']) ?? 1),
      minDomains: read.number(constraint, ['minDomains']) ?? 1,
      weight: 1,
      honorsTaints: read.string(constraint, ['nodeTaintsPolicy']) === 'Honor',
    })
  }
  return rules
}

/**
 * Returns the kind of domain (node or zone) by which an affinity term or a spread constraint separates pods
 * with these labels. Returns null if it separates them by neither.
 */
function findDomainKindForOwnPods(
  term: JsonObject,
  podLabels: Workload['podLabels'],
): FailureDomainKind | null {
  const matchesNoOtherPod = read.list(term, ['matchLabelKeys']).some((key) => perPodLabels.has(key))
  if (matchesNoOtherPod) return null
  const domainKind = domainKindsByTopologyKey[read.string(term, ['topologyKey'])]
  if (!domainKind) return null
  return matchesLabelSelector(term['labelSelector'], podLabels) ? domainKind : null
}

/** Whether the pods exclude the host's control-plane nodes, so that spread constraints do not count these. */
export function avoidsHostControlPlaneNodes({ podSpec }: Pick<Workload, 'podSpec'>): boolean {
  const terms = readRequiredNodeTerms(podSpec)
  return terms.length > 0 && terms.every(excludesControlPlaneNodes)
}

function excludesControlPlaneNodes(term: JsonObject): boolean {
  const expressions = read.objectList(term, ['matchExpressions'])
  return expressions.some(({ key, operator }) => key === controlPlaneNodeLabel && operator === 'DoesNotExist')
}

/** Names the only node that the pods can run on. Returns null if their spec names none, or several. */
export function findPinnedNodeName({ podSpec }: Pick<Workload, 'podSpec'>): string | null {
  const selectedHostname = read.scalarAsString(podSpec, ['nodeSelector', 'kubernetes.io/hostname'])
  if (selectedHostname !== '') return selectedHostname
  const nodeNames = new Set<Json>()
  for (const term of readRequiredNodeTerms(podSpec)) {
    const nameExpression = findNodeNameExpression(term)
    // The terms are alternatives, so one that names no nodes allows others too.
    if (!nameExpression) return null
    for (const name of read.list(nameExpression, ['values'])) nodeNames.add(name)
  }
  const [nodeName] = nodeNames
  return nodeNames.size === 1 && typeof nodeName === 'string' ? nodeName : null
}

function findNodeNameExpression(term: JsonObject): JsonObject | undefined {
  const expressions = [
    ...read.objectList(term, ['matchExpressions']),
    ...read.objectList(term, ['matchFields']),
  ]
  return expressions.find(
    ({ key, operator }) => operator === 'In' && (key === 'kubernetes.io/hostname' || key === 'metadata.name'),
  )
}

function readRequiredNodeTerms(podSpec: JsonObject): readonly JsonObject[] {
  return read.objectList(podSpec, [
    'affinity',
    'nodeAffinity',
    affinityListKeys.required,
    'nodeSelectorTerms',
  ])
}

/**
 * Returns the seconds until a pod is evicted from an unreachable node, which are infinite if it tolerates
 * everything. The shortest of several tolerations counts (kubernetes pkg/controller/tainteviction).
 */
export function readUnreachableTolerationSeconds({ podSpec }: Pick<Workload, 'podSpec'>): number {
  const tolerations = read.list(podSpec, ['tolerations']).filter(toleratesUnreachableNode)
  if (tolerations.length === 0) return defaultTolerationSeconds
  return Math.min(
    ...tolerations.map((toleration) => read.number(toleration, ['tolerationSeconds']) ?? Infinity),
  )
}

function toleratesUnreachableNode(toleration: Json): boolean {
  const key = read.string(toleration, ['key'])
  const effect = read.string(toleration, ['effect'])
  const matchesEveryKey = key === '' && read.string(toleration, ['operator']) === 'Exists'
  const matchesKey = matchesEveryKey || key === 'node.kubernetes.io/unreachable'
  const matchesEffect = effect === '' || effect === 'NoExecute'
  return matchesKey && matchesEffect
}
