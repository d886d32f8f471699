import { t } from '../../i18n/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import { symptoms } from '../symptoms/index.ts'
import type { Symptom } from '../symptoms/symptom.ts'
import type { VirtualCluster, VirtualClusters } from '../evidence/clusters.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { listObjectsWithClusters } from '../evidence/object-membership.ts'
import { type ObjectOfLine, findObjectOfLine } from '../evidence/subject.ts'
import { getSymptomById } from './symptom-lookup.ts'
import { comparePrecedenceGroups } from '../symptoms/precedence-groups.ts'
import type { PastedObject } from '../evidence/seen-object.ts'
import type { SymptomMatch } from './match-collector.ts'

// Turns the symptoms that were matched in the pasted text into problems (a symptom of one object), and sorts
// them so that the most likely root cause comes first.

/** A known symptom of one object. `logSources` are the programs that may have written its lines. */
export interface ObservedProblem extends Pick<SymptomMatch, 'symptom' | 'logSources'> {
  /** The line that shows the symptom for this object. */
  readonly lineIndex: number
  /** The last line that shows the symptom for any object. */
  readonly lastLineIndex: number
  /** The object that has the symptom. */
  readonly subject: ObjectOfLine
  /** A fact from elsewhere in the text that proves the problem. */
  readonly proofNote?: string
}

/** The pasted text, and the virtual clusters that it is about. */
export interface OutputWithClusters {
  /** The lines and objects of the pasted text. */
  readonly evidence: ParsedOutput
  /** The virtual clusters whose names appear in the pasted text. */
  readonly clustersNamedInText: VirtualClusters
  /**
   * The virtual cluster that the user asks about, with a values file or with options. Null if there is none.
   */
  readonly requestedCluster: VirtualCluster | null
  /**
   * The virtual clusters to which an object in the text may belong:
   * - all of `clustersNamedInText`
   * - `requestedCluster`, if the text shows its objects or names no other cluster
   */
  readonly knownClusters: VirtualClusters
  /** Null if the control plane runs in a host cluster, or if that is unknown. */
  readonly deploymentMode: DeploymentMode | null
}

/** How close the object of a problem is to the virtual cluster, the closest first. */
const distances = [
  // The object is a part of the virtual cluster, or is taken for one.
  'own',
  // The object is a workload of the virtual cluster.
  'workload',
  // Nothing links the object to the virtual cluster.
  'unrelated',
  // The object is proven not to belong to vCluster.
  'foreign',
  // The object is ready again.
  'recovered',
] as const

type Distance = (typeof distances)[number]

/** One line that shows a symptom. */
interface Occurrence extends Pick<ObservedProblem, 'lineIndex' | 'subject'> {
  readonly distance: Distance
}

interface RankedProblem extends ObservedProblem {
  readonly distance: Distance
  /** The length of the matched text. A longer match is more specific. */
  readonly matchLength: number
}

/**
 * Lists all problems, with causes before their consequences.
 * @param stateProblems problems that were concluded from the state of objects instead of from a message
 */
export function findProblems(
  symptomMatches: readonly SymptomMatch[],
  stateProblems: readonly ObservedProblem[],
  output: OutputWithClusters,
): readonly ObservedProblem[] {
  const latestRestartLineIndex = findLatestRestartLineIndex(output.evidence)
  const matchedProblems = symptomMatches
    .filter(({ symptom }) => symptom.rankedAs !== 'harmless')
    .map((symptomMatch) => toRankedProblem(symptomMatch, output))
  const rankedStateProblems = stateProblems.map((problem): RankedProblem => ({
    ...problem,
    distance: 'own',
    matchLength: 0,
  }))
  const problems = [...matchedProblems, ...rankedStateProblems].toSorted((a, b) =>
    compareProblems(a, b, latestRestartLineIndex),
  )
  // A pod that calls an old address of the Kubernetes API is a proven cause, so that problem comes first.
  const oldAddressProblem = findOldAddressProblem(output)
  return oldAddressProblem ? [oldAddressProblem, ...problems] : problems
}

/** Matches the lines that vCluster and etcd log when they start. */
const programStartPattern = /\tvCluster version\t|"msg":"starting an etcd server"/

/** Returns the index of the last line at which vCluster or etcd starts, or -1 if there is none. */
function findLatestRestartLineIndex({ faultCandidateLines }: ParsedOutput): number {
  // `faultCandidateLines` is the whole text, in which lines such as outdated events are made empty.
  return faultCandidateLines.findLastIndex((text) => programStartPattern.test(text))
}

/** Puts the more likely root cause first. */
function compareProblems(a: RankedProblem, b: RankedProblem, latestRestartLineIndex: number): number {
  const relevantFirst = Number(isRelevant(b)) - Number(isRelevant(a))
  // A problem that has not appeared since the latest restart of the program may be solved already.
  const appearsSinceRestart = ({ lastLineIndex }: RankedProblem) => lastLineIndex >= latestRestartLineIndex
  const currentFirst = Number(appearsSinceRestart(b)) - Number(appearsSinceRestart(a))
  const earlierGroupFirst = comparePrecedenceGroups(a.symptom.rankedAs, b.symptom.rankedAs)
  const closerFirst = compareDistances(a.distance, b.distance)
  const longerMatchFirst = b.matchLength - a.matchLength
  const order = relevantFirst || currentFirst || earlierGroupFirst || closerFirst || longerMatchFirst
  // Among equals, the order of the list of symptoms decides.
  return order || symptoms.indexOf(a.symptom) - symptoms.indexOf(b.symptom)
}

function isRelevant({ distance }: RankedProblem): boolean {
  return distance === 'own' || distance === 'workload'
}

function compareDistances(a: Distance, b: Distance): number {
  return distances.indexOf(a) - distances.indexOf(b)
}

/** Only the last lines of a symptom are examined. */
const maxExaminedLines = 200

/**
 * Turns a matched symptom into a problem. Of the objects that show the symptom, it picks the one that is
 * closest to the virtual cluster; among equals, the last one in the text.
 */
function toRankedProblem(symptomMatch: SymptomMatch, output: OutputWithClusters): RankedProblem {
  const { symptom, logSources, lineIndices, lastLineIndex, longestMatchLength } = symptomMatch
  // A node that is not ready matters only if an affected pod runs on it. With null, every node matters.
  const relevantNodes = symptom.id === 'node-not-ready' ? findRelevantNodes(output) : null
  const examineLine = (lineIndex: number): Occurrence => {
    const subject = findObjectOfLine(lineIndex, output.evidence, output.knownClusters)
    const isOtherNode =
      relevantNodes !== null && subject.kind === 'node' && !relevantNodes.has(subject.name ?? '')
    const distance = isOtherNode ? 'unrelated' : measureDistance(subject, lineIndex, symptom, output)
    return { lineIndex, subject, distance }
  }
  const occurrences = lineIndices.slice(-maxExaminedLines).map(examineLine)
  const closestFirst = occurrences.toSorted(
    (a, b) => compareDistances(a.distance, b.distance) || b.lineIndex - a.lineIndex,
  )
  // A match has at least one line, so the fallback only satisfies the compiler.
  const closest = closestFirst[0] ?? examineLine(lastLineIndex)
  return { symptom, logSources, lastLineIndex, matchLength: longestMatchLength, ...closest }
}

/** Returns how close the object on a line is to the virtual cluster. */
function measureDistance(
  { role }: ObjectOfLine,
  lineIndex: number,
  symptom: Symptom,
  { evidence, clustersNamedInText }: OutputWithClusters,
): Distance {
  const objectOnLine = evidence.rowObjectsByLine.get(lineIndex)
  // An event proves no recovery, because Kubernetes reports some faults of volume claims as normal events.
  if (objectOnLine?.isReady === true && objectOnLine.kind !== 'event') return 'recovered'
  // The role `other` means that the object is proven not to belong to vCluster.
  if (role === 'other') return 'foreign'
  if (role === 'workload') return 'workload'
  // An object with an unknown role is taken for a part of the virtual cluster, with one exception: the text
  // names virtual clusters, nothing links the object to them, and the symptom could have any cause.
  const isLinkedToNoNamedCluster = role === 'unknown' && clustersNamedInText.size > 0
  return isLinkedToNoNamedCluster && isVagueSymptom(symptom) ? 'unrelated' : 'own'
}

/** Checks whether a symptom names no cause, such as "the pod is waiting". */
function isVagueSymptom({ rankedAs }: Symptom): boolean {
  // Symptoms are ranked in groups, from the specific to the vague.
  const firstVagueGroup = 'effect-of-another-fault'
  return comparePrecedenceGroups(rankedAs, firstVagueGroup) >= 0
}

/**
 * Returns the nodes whose failure could explain a problem, or null if the text shows no such node. These are
 * the nodes of all unready pods. The nodes of the control plane and of etcd always count, because a pod on a
 * dead node can still look ready.
 */
function findRelevantNodes({ evidence, knownClusters }: OutputWithClusters): ReadonlySet<string> | null {
  const nodeNames = new Set<string>()
  for (const { object, role } of listObjectsWithClusters(evidence, knownClusters)) {
    if (object.kind !== 'pod' || !object.node) continue
    const isControlPlaneOrEtcd = role === 'control-plane' || role === 'etcd'
    if (!object.isReady || isControlPlaneOrEtcd) nodeNames.add(object.node)
  }
  return nodeNames.size > 0 ? nodeNames : null
}

/** Reports a symptom at a line that was found by other evidence, not by the patterns of the symptom. */
export const createProblem = (id: string, lineIndex: number, subject: ObjectOfLine): ObservedProblem => ({
  symptom: getSymptomById(id),
  logSources: new Set(),
  lineIndex,
  lastLineIndex: lineIndex,
  subject,
})

/** Works like `createProblem`, for the object that the line is about. */
export const createProblemAtLine = (
  id: string,
  lineIndex: number,
  output: OutputWithClusters,
): ObservedProblem =>
  createProblem(id, lineIndex, findObjectOfLine(lineIndex, output.evidence, output.knownClusters))

/**
 * Finds a pod that calls the Kubernetes API at an address that the Service of the control plane no longer
 * has.
 */
function findOldAddressProblem(output: OutputWithClusters): ObservedProblem | null {
  const { objects, faultCandidateLines } = output.evidence
  const services = objects.filter(isControlPlaneService)
  if (services.length === 0) return null
  const failedCalls = [...faultCandidateLines.entries()].filter(([, text]) => isFailedCallOfPod(text))
  for (const { name, cellsByColumn } of services) {
    const address = cellsByColumn['CLUSTER-IP'] ?? ''
    for (const [lineIndex, text] of failedCalls) {
      if (text.includes(address)) continue
      return {
        ...createProblemAtLine('old-service-address', lineIndex, output),
        proofNote: t`The Service ${name} has the address ${address}.`,
      }
    }
  }
  return null
}

const ipAddressStartPattern = /^\d+\./
/** Matches the names of the Services that the chart creates besides that of the control plane. */
const extraServicePattern = /-(?:headless|lb|etcd)$/

function isControlPlaneService({ kind, name, cellsByColumn }: PastedObject): boolean {
  if (kind !== 'service') return false
  const hasIpAddress = ipAddressStartPattern.test(cellsByColumn['CLUSTER-IP'] ?? '')
  return hasIpAddress && !extraServicePattern.test(name)
}

/** Matches a failed request to the Kubernetes API at an IP address. */
const failedApiCallPattern =
  /Get "https:\/\/\d+\.\d+\.\d+\.\d+:443\/api\/v1\/.*(?:no route to host|i\/o timeout|refused)/
/**
 * Matches a line of vCluster's own log, which has a `"component"`, or of its CLI, such as `12:00:00 fatal …`.
 */
const vclusterLogLinePattern = /"component"|^\S* ?\S* (?:fatal|debug)/

function isFailedCallOfPod(lineText: string): boolean {
  return !vclusterLogLinePattern.test(lineText) && failedApiCallPattern.test(lineText)
}
