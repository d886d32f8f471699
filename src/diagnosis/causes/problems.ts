import { t } from '../../i18n/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import { symptoms } from '../symptoms/index.ts'
import type { VirtualCluster, VirtualClusters } from '../evidence/clusters.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { type SubjectOfLine, findObjectOfLine } from '../evidence/subject.ts'
import { getSymptomById } from './symptom-lookup.ts'
import { comparePrecedenceGroups } from '../symptoms/precedence-groups.ts'
import { findOldAddressCall } from './old-address-call.ts'
import type { SymptomMatch } from './match-collector.ts'
import { compareDistances, type Distance, findClosestOccurrence } from './closest-occurrence.ts'

// Turns the symptoms that were matched in the pasted text into problems (a symptom of one object), and sorts
// them so that the most likely root cause comes first.

/** A known symptom of one object. `logSources` are the programs that may have written its lines. */
export interface ObservedProblem extends Pick<SymptomMatch, 'symptom' | 'logSources'> {
  /** The line that shows the symptom for this object. */
  readonly lineIndex: number
  /** The last line that shows the symptom for any object. */
  readonly lastLineIndex: number
  /** The object that has the symptom. */
  readonly subject: SubjectOfLine
  /** A fact from elsewhere in the text that proves the problem. */
  readonly proofNote?: string
}

/** The pasted text, and the virtual clusters that it is about. */
export interface OutputWithClusters {
  /** The lines and objects of the pasted text. */
  readonly evidence: ParsedOutput
  /**
   * The virtual cluster that the user names with a values file or with options. Null if the user names none.
   */
  readonly requestedCluster: VirtualCluster | null
  /** The virtual clusters that the pasted text names. */
  readonly clustersNamedInText: VirtualClusters
  /**
   * All virtual clusters to which an object in the text may belong, whether the text or the user names them.
   * A cluster that the user names is left out if the text is only about other clusters.
   */
  readonly knownClusters: VirtualClusters
  /** Null if the control plane runs in a host cluster, or if that is unknown. */
  readonly deploymentMode: DeploymentMode | null
}

/** Creates a problem for a symptom that we have concluded ourselves, instead of matching its patterns. */
export const createProblem = (
  symptomId: string,
  lineIndex: number,
  subject: SubjectOfLine,
): ObservedProblem => ({
  symptom: getSymptomById(symptomId),
  logSources: new Set(),
  lineIndex,
  lastLineIndex: lineIndex,
  subject,
})

/** Works like `createProblem`, for the object that the line is about. */
export const createProblemAtLine = (
  symptomId: string,
  lineIndex: number,
  { evidence, knownClusters }: OutputWithClusters,
): ObservedProblem =>
  createProblem(symptomId, lineIndex, findObjectOfLine(lineIndex, evidence, knownClusters))

interface RankedProblem extends ObservedProblem {
  /** How far the object is from the virtual cluster. */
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
  outputWithClusters: OutputWithClusters,
): readonly ObservedProblem[] {
  const matchedProblems = symptomMatches
    .filter(({ symptom }) => symptom.rankedAs !== 'harmless')
    .map((symptomMatch) => toRankedProblem(symptomMatch, outputWithClusters))
  const rankedStateProblems = stateProblems.map((problem): RankedProblem => ({
    ...problem,
    distance: 'part-of-cluster',
    matchLength: 0,
  }))
  const latestRestartLineIndex = findLatestRestartLineIndex(outputWithClusters)
  const problems = [...matchedProblems, ...rankedStateProblems].toSorted((a, b) =>
    compareProblems(a, b, latestRestartLineIndex),
  )
  // A pod that calls an old address of the Kubernetes API is a proven cause, so that problem comes first.
  const oldAddressProblem = findOldAddressProblem(outputWithClusters)
  return oldAddressProblem ? [oldAddressProblem, ...problems] : problems
}

/**
 * Turns a matched symptom into a problem. If several objects show the symptom, the problem is about the
 * object that is closest to the virtual cluster.
 */
function toRankedProblem(symptomMatch: SymptomMatch, outputWithClusters: OutputWithClusters): RankedProblem {
  const { symptom, logSources, lastLineIndex, longestMatchLength } = symptomMatch
  const { lineIndex, subject, distance } = findClosestOccurrence(symptomMatch, outputWithClusters)
  return { symptom, logSources, lastLineIndex, matchLength: longestMatchLength, lineIndex, subject, distance }
}

/** Matches the lines that vCluster and etcd log when they start. */
const programStartPattern = /\tvCluster version\t|"msg":"starting an etcd server"/

/** Returns the index of the last line at which vCluster or etcd starts, or -1 if there is none. */
function findLatestRestartLineIndex({ evidence }: OutputWithClusters): number {
  // `messageLines` has one entry for each line of the pasted text.
  return evidence.messageLines.findLastIndex((text) => programStartPattern.test(text))
}

/** Puts the more likely root cause first. The first criterion in which the problems differ decides. */
function compareProblems(a: RankedProblem, b: RankedProblem, latestRestartLineIndex: number): number {
  if (belongsToVirtualCluster(a) !== belongsToVirtualCluster(b)) return belongsToVirtualCluster(a) ? -1 : 1

  // A problem that has not appeared since the latest restart of the program may be solved already.
  const appearsSinceRestart = ({ lastLineIndex }: RankedProblem) => lastLineIndex >= latestRestartLineIndex
  if (appearsSinceRestart(a) !== appearsSinceRestart(b)) return appearsSinceRestart(a) ? -1 : 1

  // `rankedAs` is the group of a symptom. The groups are ordered so that causes come before their
  // consequences: for example, a failed node comes before a failed request.
  const groupOrder = comparePrecedenceGroups(a.symptom.rankedAs, b.symptom.rankedAs)
  if (groupOrder !== 0) return groupOrder

  const closerFirst = compareDistances(a.distance, b.distance)
  const longerMatchFirst = b.matchLength - a.matchLength
  // Among equals, the order of the list of symptoms decides.
  return closerFirst || longerMatchFirst || symptoms.indexOf(a.symptom) - symptoms.indexOf(b.symptom)
}

function belongsToVirtualCluster({ distance }: RankedProblem): boolean {
  return distance === 'part-of-cluster' || distance === 'workload'
}

/** Finds a pod that calls the Kubernetes API at an address that the control plane's Service no longer has. */
function findOldAddressProblem(outputWithClusters: OutputWithClusters): ObservedProblem | null {
  const call = findOldAddressCall(outputWithClusters.evidence)
  if (!call) return null
  return {
    ...createProblemAtLine('old-service-address', call.lineIndex, outputWithClusters),
    proofNote: t`The Service ${call.serviceName} has the address ${call.currentAddress}.`,
  }
}
