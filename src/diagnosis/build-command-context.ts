import type { RunbookBlock } from '../core/operate/runbook/runbook.ts'
import type { ProblemInvestigation } from './case.ts'
import { canShowRootCause } from './cause-proof.ts'
import type { CommandContext } from './command-context.ts'
import {
  type PlaceholderSources,
  type PlaceholderValues,
  resolvePlaceholderValues,
} from './command-placeholders.ts'
import { keepIfValidWord } from './command-words.ts'
import type { VirtualCluster } from './evidence/clusters.ts'
import { findDockerClusterName } from './evidence/deployment-mode.ts'
import { usesVclusterConnectContext } from './diagnosed-cluster.ts'

// The commands that confirm and repair the cause of a problem need details of the user's installation: names,
// the kubectl context and the values files. This file collects them from the pasted text and from what the
// user has stated.

const defaultValuesFileName = 'vcluster.yaml'

/**
 * Works out the names that replace placeholders such as `$NS` and `$POD` in the texts and commands of a
 * cause.
 */
export function resolveNamesForCause(
  investigation: ProblemInvestigation,
  causeDetails: Required<Pick<PlaceholderSources, 'settingValue' | 'isUnrelatedToVcluster'>>,
): PlaceholderValues {
  const { input, outputWithClusters, problemDetails, diagnosedCluster } = investigation
  const { problem, failedDnsLookup, settingPath } = problemDetails
  const hasSeveralClusters = outputWithClusters.knownClusters.size > 1
  return resolvePlaceholderValues({
    subject: problem.subject,
    cluster: diagnosedCluster.cluster ?? findDockerCluster(investigation),
    namespace: chooseNamespace(investigation),
    errorLine: outputWithClusters.evidence.faultCandidateLines[problem.lineIndex] ?? '',
    // With several clusters in the pasted text, a chart version found there could be that of the wrong
    // cluster.
    evidence: hasSeveralClusters ? undefined : outputWithClusters.evidence,
    values: input.values,
    chartVersion: input.chartVersion,
    setting: settingPath?.join('.'),
    settingValue: causeDetails.settingValue,
    unresolvedHostname: failedDnsLookup?.hostname,
    isUnrelatedToVcluster: causeDetails.isUnrelatedToVcluster,
    hasEmbeddedEtcd: diagnosedCluster.hasEmbeddedEtcd,
  })
}

/** Collects everything that is needed to turn the command templates of a cause into real commands. */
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
    kubeContext: chooseKubeContext(investigation),
    isCauseProven: isProven,
    getRunbookSection: (sectionId) => buildRunbookSection(sectionId, investigation),
  }
}

/** Returns the virtual cluster whose containers the pasted text names, if the Docker driver runs it. */
function findDockerCluster({ outputWithClusters }: ProblemInvestigation): VirtualCluster | null {
  if (outputWithClusters.deploymentMode !== 'docker') return null
  const name = findDockerClusterName(outputWithClusters.evidence)
  return name === null ? null : { name, namespace: undefined }
}

/**
 * Checks whether our commands must run on the host cluster, although the user ran the pasted command inside
 * the virtual cluster.
 *
 * That depends on the symptom. If it shows the root cause, our commands are for the host cluster. If it is
 * only the consequence of another fault, such as a crash loop, they run where the user saw it.
 */
function mustSwitchToHostCluster({ problemDetails, diagnosedCluster }: ProblemInvestigation): boolean {
  return usesVclusterConnectContext(diagnosedCluster) && canShowRootCause(problemDetails.problem.symptom)
}

/** Returns the namespace for our commands, in the cluster in which they run. */
function chooseNamespace(investigation: ProblemInvestigation): string | undefined {
  const { problemDetails, diagnosedCluster } = investigation
  const hostNamespace = diagnosedCluster.namespace
  const runsInsideVirtualCluster =
    usesVclusterConnectContext(diagnosedCluster) && !mustSwitchToHostCluster(investigation)
  if (!runsInsideVirtualCluster) return hostNamespace
  return problemDetails.problem.subject.virtualNamespace ?? hostNamespace
}

/** Returns the kubectl context of the user's pasted command, unless our commands need another cluster. */
function chooseKubeContext(investigation: ProblemInvestigation): string | undefined {
  return mustSwitchToHostCluster(investigation) ? undefined : investigation.diagnosedCluster.kubeContext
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
  const kubeContext = keepIfValidWord('context', chooseKubeContext(investigation))
  const runbook = input.buildRunbook?.({ name: cluster.name, namespace }, installer, kubeContext)
  return runbook?.sections.find((section) => section.id === sectionId)?.blocks ?? []
}
