import type { Symptom } from '../symptoms/symptom.ts'
import { comparePrecedenceGroups } from '../symptoms/precedence-groups.ts'
import type { VirtualClusters } from '../evidence/clusters.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { listObjectsWithClusters } from '../evidence/object-membership.ts'
import { type SubjectOfLine, findObjectOfLine } from '../evidence/subject.ts'
import type { SymptomMatch } from './match-collector.ts'

// A pasted text can show the same symptom for several objects. For example, both the control plane and a pod
// of an unrelated application may crash. This file picks the object that is closest to the virtual cluster.

/** How far an object is from the virtual cluster, the closest first. */
const distances = [
  'part-of-cluster',
  'workload',
  'probably-unrelated',
  'not-vcluster',
  'ready-again',
] as const

export type Distance = (typeof distances)[number]

/** Returns a negative number if `a` is closer than `b`, and 0 if they are the same. */
export function compareDistances(a: Distance, b: Distance): number {
  return distances.indexOf(a) - distances.indexOf(b)
}

interface PastedText {
  /** The lines and objects of the text. */
  readonly evidence: ParsedOutput
  /** The virtual clusters whose names appear in the text. */
  readonly clustersNamedInText: VirtualClusters
  /**
   * The virtual clusters to which an object may belong. They may include a cluster that only the user named.
   */
  readonly knownClusters: VirtualClusters
}

/** One line that shows a symptom. */
interface Occurrence {
  readonly lineIndex: number
  /** The object that the line is about. */
  readonly subject: SubjectOfLine
  readonly distance: Distance
}

/** Only the last lines of a symptom are examined. */
const maxExaminedLines = 200

/**
 * Returns the occurrence whose object is closest to the virtual cluster. Among equals, the last line wins.
 */
export function findClosestOccurrence(
  { symptom, lineIndices, lastLineIndex }: SymptomMatch,
  text: PastedText,
): Occurrence {
  const isUnrelatedNode = createUnrelatedNodeTest(symptom, text)
  const examineLine = (lineIndex: number): Occurrence => {
    const subject = findObjectOfLine(lineIndex, text.evidence, text.knownClusters)
    if (isUnrelatedNode(subject)) return { lineIndex, subject, distance: 'probably-unrelated' }
    if (showsReadyObject(lineIndex, text)) return { lineIndex, subject, distance: 'ready-again' }
    return { lineIndex, subject, distance: measureDistanceByRole(subject, symptom, text) }
  }
  const occurrences = lineIndices.slice(-maxExaminedLines).map(examineLine)
  const closestFirst = occurrences.toSorted(
    (a, b) => compareDistances(a.distance, b.distance) || b.lineIndex - a.lineIndex,
  )
  // A match has at least one line, so the fallback only satisfies the compiler.
  return closestFirst[0] ?? examineLine(lastLineIndex)
}

/** Returns a test for whether an object is a failed node that runs none of the pods that matter. */
function createUnrelatedNodeTest(symptom: Symptom, text: PastedText): (subject: SubjectOfLine) => boolean {
  if (symptom.id !== 'node-not-ready') return () => false
  const relevantNodeNames = findRelevantNodeNames(text)
  // If the text shows no pod that matters, we cannot rule out any node.
  if (relevantNodeNames.size === 0) return () => false
  return ({ kind, name }) => kind === 'node' && !relevantNodeNames.has(name ?? '')
}

/**
 * Returns the nodes of the pods that matter. Every unready pod matters. The pods of the control plane and of
 * etcd matter even if they look ready, because Kubernetes may still report a pod as ready after its node has
 * died.
 */
function findRelevantNodeNames({ evidence, knownClusters }: PastedText): ReadonlySet<string> {
  const nodeNames = new Set<string>()
  for (const { object, role } of listObjectsWithClusters(evidence, knownClusters)) {
    if (object.kind !== 'pod' || !object.node) continue
    const isControlPlaneOrEtcd = role === 'control-plane' || role === 'etcd'
    if (!object.isReady || isControlPlaneOrEtcd) nodeNames.add(object.node)
  }
  return nodeNames
}

/** Checks whether a line is the table row of an object that is ready. */
function showsReadyObject(lineIndex: number, { evidence }: PastedText): boolean {
  const rowObject = evidence.rowObjectsByLine.get(lineIndex)
  // An event does not count, because Kubernetes reports some faults of volume claims as normal events.
  return rowObject?.isReady === true && rowObject.kind !== 'event'
}

function measureDistanceByRole({ role }: SubjectOfLine, symptom: Symptom, text: PastedText): Distance {
  switch (role) {
    case 'control-plane':
    case 'etcd':
    case 'coredns':
      return 'part-of-cluster'
    case 'workload':
      return 'workload'
    case 'other':
      return 'not-vcluster'
    case 'unknown':
      return guessDistance(symptom, text)
  }
}

/** Guesses the distance of an object whose role the text does not show. */
function guessDistance(symptom: Symptom, { clustersNamedInText }: PastedText): Distance {
  // If the text names no virtual cluster, we trust that the user has pasted the output of a virtual cluster.
  if (clustersNamedInText.size === 0) return 'part-of-cluster'
  // A vague symptom, such as "the pod is waiting", can come from any application. The groups of symptoms are
  // ordered from the specific to the vague.
  const firstVagueGroup = 'effect-of-another-fault'
  const isVague = comparePrecedenceGroups(symptom.rankedAs, firstVagueGroup) >= 0
  return isVague ? 'probably-unrelated' : 'part-of-cluster'
}
