import type { InstallerDetails } from '../core/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../core/text/values/tree.ts'
import type { ProblemDetails } from './causes/problem-details.ts'
import type { ObservedProblem, OutputWithClusters } from './causes/problems.ts'
import { vclusterConnectContextPattern, type VirtualCluster } from './evidence/clusters.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import type { SubjectOfLine } from './evidence/subject.ts'
import { identifyInstaller } from './commands/identify-installer.ts'
import type { DiagnosisInput } from './input.ts'
import { unknownNameWords } from './commands/template-words.ts'

// Works out which virtual cluster an error in pasted output belongs to, and compares it with the release that
// the user asks about. In this file, `cluster` always means a virtual cluster.
//
// The error is called a "problem". Its "subject" is the object that the line with the error is about, such as
// a pod. The "evidence" is the pasted output, parsed into lines and objects.

/** What is known about the virtual cluster that an error belongs to. */
export interface DiagnosedCluster {
  /** Null if the virtual cluster is unknown, or the subject belongs to none. */
  readonly cluster: VirtualCluster | null
  /** The namespace on the host cluster. */
  readonly namespace: string | undefined
  /** The subject is proven not to belong to any virtual cluster. */
  readonly isObjectOutsideVcluster: boolean
  /**
   * The pasted output is, or may be, about another cluster than the user's values file or command-line
   * options.
   */
  readonly mayDifferFromRequested: boolean
  /** Whether we can print commands without the risk that they act on the wrong cluster. */
  readonly areCommandsSafeFromMixUp: boolean
  readonly hasEmbeddedEtcd: boolean
  /** The kubectl context of the command whose output shows the error, if the pasted text has one. */
  readonly kubeContext: string | undefined
  readonly installer: InstallerDetails
}

/** The names from the user's values file or command-line options. Each may be missing. */
type RequestedRelease = NonNullable<DiagnosisInput['release']>

const embeddedEtcdPath = splitDottedPath('controlPlane.backingStore.etcd.embedded.enabled')

/** Finds the virtual cluster of one error, with its namespace and its installer. */
export function identifyDiagnosedCluster(
  { problem, searchText }: ProblemDetails,
  outputWithClusters: OutputWithClusters,
  input: DiagnosisInput,
): DiagnosedCluster {
  const { evidence } = outputWithClusters
  const { subject } = problem
  const requestedRelease = input.release ?? {}
  // The role `other` is proof that the subject is not part of vCluster. Without proof, the role is `unknown`.
  const isObjectOutsideVcluster = subject.role === 'other'
  const cluster = isObjectOutsideVcluster ? null : findClusterOfSubject(subject, outputWithClusters)
  const namespace =
    findNamespaceInOutput(problem, cluster, evidence) ?? findRequestedNamespace(cluster, requestedRelease)
  // If we have settled on a cluster, the commands name that cluster. Otherwise, the commands might take their
  // name from an unrelated object. They are then safe only if they have nothing but placeholders, such as
  // NAME.
  const areCommandsSafe =
    cluster !== null || wouldCommandsHaveOnlyPlaceholders(subject, requestedRelease, evidence)
  return {
    cluster,
    namespace,
    isObjectOutsideVcluster,
    mayDifferFromRequested:
      !isObjectOutsideVcluster && mayDifferFromRequestedRelease(cluster, subject, requestedRelease),
    areCommandsSafeFromMixUp: areCommandsSafe,
    hasEmbeddedEtcd: usesEmbeddedEtcd(problem, input.values),
    kubeContext: evidence.findSection(problem.lineIndex).command?.kubeContext,
    installer: identifyInstaller({
      statedInstaller: input.installer,
      pastedObjects: evidence.objects,
      textAroundError: searchText,
      // The placeholders NAME and NAMESPACE stand in for what is unknown.
      release: {
        name: cluster?.name ?? unknownNameWords.name,
        namespace: namespace ?? unknownNameWords.namespace,
      },
    }),
  }
}

/**
 * Checks whether the pasted command used a kubectl context that `vcluster connect` creates. Commands for the
 * host cluster then need another context.
 */
export function usesVclusterConnectContext(diagnosedCluster: DiagnosedCluster): boolean {
  return vclusterConnectContextPattern.test(diagnosedCluster.kubeContext ?? '')
}

/**
 * Returns the cluster that the subject belongs to or is named after. Failing that, it returns the only known
 * cluster, where it is safe to assume that the subject belongs to that cluster.
 */
function findClusterOfSubject(
  subject: SubjectOfLine,
  { knownClusters, clustersNamedInText }: OutputWithClusters,
): VirtualCluster | null {
  const provenCluster = subject.cluster ?? clustersNamedInText.get(subject.name ?? '')
  if (provenCluster) return provenCluster
  // A named object on the host cluster may belong to any other application there, so we assume nothing. Nodes
  // are the exception, because all pods share them.
  const isNamedHostObject =
    subject.name !== undefined && !subject.isInsideVirtualCluster && subject.kind !== 'node'
  if (isNamedHostObject || knownClusters.size !== 1) return null
  const [onlyCluster] = knownClusters.values()
  return onlyCluster ?? null
}

/** Matches `applying object team-a/`, with which Helm 4 names the namespace of a rejected object. */
const rejectedObjectPattern = /(?:for|applying) object (?<namespace>[a-z\d-]+)\//

/** Returns the namespace on the host cluster, as far as the pasted output shows it. */
function findNamespaceInOutput(
  { subject, lineIndex }: ObservedProblem,
  cluster: VirtualCluster | null,
  evidence: ParsedOutput,
): string | undefined {
  // A message from inside a virtual cluster names a namespace of the virtual cluster, which the host cluster
  // does not have.
  if (subject.isInsideVirtualCluster) return cluster?.namespace
  const errorLine = evidence.messageLines[lineIndex] ?? ''
  return (
    subject.namespace ?? rejectedObjectPattern.exec(errorLine)?.groups?.['namespace'] ?? cluster?.namespace
  )
}

/**
 * Returns the namespace that the user has stated, unless the user has stated it for a release of another
 * name.
 */
function findRequestedNamespace(
  cluster: VirtualCluster | null,
  requestedRelease: RequestedRelease,
): string | undefined {
  const isForThisCluster = requestedRelease.name === undefined || requestedRelease.name === cluster?.name
  return isForThisCluster ? requestedRelease.namespace : undefined
}

function mayDifferFromRequestedRelease(
  cluster: VirtualCluster | null,
  subject: SubjectOfLine,
  requestedRelease: RequestedRelease,
): boolean {
  if (requestedRelease.name === undefined) return false
  if (cluster === null) {
    // An object such as the pod `web-0` may belong to any application, so it may not be part of the requested
    // release.
    return subject.name !== undefined && subject.role === 'unknown'
  }
  if (cluster.name !== requestedRelease.name) return true
  const areBothNamespacesKnown = cluster.namespace !== undefined && requestedRelease.namespace !== undefined
  return areBothNamespacesKnown && cluster.namespace !== requestedRelease.namespace
}

/**
 * Checks that there is no name to fill into the printed commands. A name could come from the subject, from
 * the user's request, or from any pod in the pasted output.
 */
function wouldCommandsHaveOnlyPlaceholders(
  subject: SubjectOfLine,
  requestedRelease: RequestedRelease,
  { objects }: ParsedOutput,
): boolean {
  if (subject.name !== undefined || requestedRelease.name !== undefined) return false
  return !objects.some(({ kind }) => kind === 'pod')
}

/** Without values, a message of etcd in the log of the control plane shows that etcd is embedded. */
function usesEmbeddedEtcd({ subject, logSources }: ObservedProblem, values: JsonObject | null): boolean {
  if (values) return getAtPath(values, embeddedEtcdPath) === true
  return subject.role === 'control-plane' && logSources.has('etcd')
}
