import type { RunbookBlock } from '../../operate/runbook/runbook.ts'
import type { ProblemInvestigation } from '../case.ts'
import { canShowRootCause } from '../cause-proof.ts'
import { identifyReleaseChart } from '../causes/release-chart.ts'
import type { CommandContext } from './command-context.ts'
import { type PlaceholderValues, resolvePlaceholderValues } from './command-placeholders.ts'
import { toContextWord } from './command-words.ts'
import type { VirtualCluster } from '../evidence/clusters.ts'
import { findDockerClusterName } from '../evidence/deployment-mode.ts'
import { usesVclusterConnectContext } from '../diagnosed-cluster.ts'

// The commands that confirm and repair the cause of a problem need details of the user's installation: names,
// the kubectl context and the values files. This file collects them from the pasted text and from what the
// user has stated.

/** Where our commands run. */
interface CommandTarget {
  readonly namespace: string | undefined
  readonly kubeContext: string | undefined
}

/**
 * Chooses the cluster in which our commands run. Normally, that is the host cluster, with the kubectl context
 * of the user's pasted command. But the user may have run that command inside the virtual cluster, after
 * `vcluster connect`. The symptom then decides:
 * - A specific error, which shows its root cause, is repaired on the host cluster. The user's context is of
 *   no use there.
 * - A vague symptom, such as a crash loop, is examined in the virtual cluster, where the user saw it.
 */
function chooseCommandTarget({ problemDetails, diagnosedCluster }: ProblemInvestigation): CommandTarget {
  const { namespace: hostNamespace, kubeContext } = diagnosedCluster
  const { symptom, subject } = problemDetails.problem
  const wasRunInVirtualCluster = usesVclusterConnectContext(diagnosedCluster)
  if (!wasRunInVirtualCluster) return { namespace: hostNamespace, kubeContext }
  if (canShowRootCause(symptom)) return { namespace: hostNamespace, kubeContext: undefined }
  return { namespace: subject.virtualNamespace ?? hostNamespace, kubeContext }
}

interface CauseDetails {
  /** The value of the setting that causes the problem; null if no such value is known. */
  readonly valueOfCausingSetting: string | null
  /**
   * Nothing in the pasted text belongs to a virtual cluster, so the text could be from any Kubernetes
   * cluster.
   */
  readonly isPossiblyUnrelatedToVcluster: boolean
}

/** Works out the values of placeholders such as `$NS` and `$POD` in the texts and commands of a cause. */
export function resolvePlaceholdersForCause(
  investigation: ProblemInvestigation,
  causeDetails: CauseDetails,
): PlaceholderValues {
  const { input, outputWithClusters, problemDetails, diagnosedCluster } = investigation
  const { problem, failedDnsLookup, settingPath } = problemDetails
  const { evidence: parsedText, knownClusters } = outputWithClusters
  const hasSeveralClusters = knownClusters.size > 1
  return resolvePlaceholderValues({
    subject: problem.subject,
    cluster: diagnosedCluster.cluster ?? findDockerCluster(investigation),
    namespace: chooseCommandTarget(investigation).namespace,
    errorLine: parsedText.messageLines[problem.lineIndex] ?? '',
    // The `evidence` is searched for further details, such as the chart version and the number of replicas.
    // If the text shows several clusters, those details could belong to the wrong cluster.
    evidence: hasSeveralClusters ? undefined : parsedText,
    values: input.values,
    areValuesOfOtherCluster: diagnosedCluster.mayDifferFromRequested,
    chartVersion: input.chartVersion,
    usesOtherChart: identifyReleaseChart(investigation) === 'other',
    settingPathInMessage: settingPath?.join('.'),
    valueOfCausingSetting: causeDetails.valueOfCausingSetting,
    unresolvedHostname: failedDnsLookup?.hostname,
    isPossiblyUnrelatedToVcluster: causeDetails.isPossiblyUnrelatedToVcluster,
    hasEmbeddedEtcd: diagnosedCluster.hasEmbeddedEtcd,
  })
}

/** Returns the virtual cluster whose containers the pasted text names, if the Docker driver runs it. */
function findDockerCluster({ outputWithClusters }: ProblemInvestigation): VirtualCluster | null {
  if (outputWithClusters.deploymentMode !== 'docker') return null
  const name = findDockerClusterName(outputWithClusters.evidence)
  return name === null ? null : { name, namespace: undefined }
}

const defaultValuesFileName = 'vcluster.yaml'

/**
 * Collects everything that is needed to turn the command templates of a cause into real commands. `names` has
 * the names of the namespace, the pod and so on, which replace the placeholders.
 */
export function buildCommandContext(
  investigation: ProblemInvestigation,
  { names, isProven }: { readonly names: PlaceholderValues; readonly isProven: boolean },
): CommandContext {
  const { input, diagnosedCluster, outputWithClusters } = investigation
  const [firstFileName, ...laterFileNames] = input.valuesFileNames ?? []
  return {
    installer: diagnosedCluster.installer,
    isInstallerStatedByUser: Boolean(input.installer),
    deploymentMode: outputWithClusters.deploymentMode,
    valuesFileNames: [firstFileName ?? defaultValuesFileName, ...laterFileNames],
    names,
    hasEmbeddedEtcd: diagnosedCluster.hasEmbeddedEtcd,
    kubeContext: chooseCommandTarget(investigation).kubeContext,
    isCauseProven: isProven,
    releaseChart: identifyReleaseChart(investigation),
    getRunbookSection: (sectionId) => buildRunbookSection(sectionId, investigation),
  }
}

/**
 * Returns a section of the virtual cluster's runbook, its manual for operations. The section is empty if the
 * release or its values are unknown, or if there is no host cluster.
 */
function buildRunbookSection(
  sectionId: string,
  investigation: ProblemInvestigation,
): readonly RunbookBlock[] {
  const { input, diagnosedCluster, outputWithClusters } = investigation
  const { cluster, namespace, installer } = diagnosedCluster
  const runsWithoutHost = Boolean(outputWithClusters.deploymentMode)
  if (!cluster || namespace === undefined || runsWithoutHost) return []
  // A malformed context name, such as `a; rm b`, is dropped, so that pasted text cannot inject a command. The
  // command templates make the same check when they are filled in, but the runbook does not use those
  // templates.
  const { kubeContext: pastedContext } = chooseCommandTarget(investigation)
  const wellFormedContext = toContextWord(pastedContext, { mayChangeCluster: true })
  const runbook = input.buildRunbook?.({ name: cluster.name, namespace }, installer, wellFormedContext)
  return runbook?.sections.find((section) => section.id === sectionId)?.blocks ?? []
}
