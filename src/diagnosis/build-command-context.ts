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
import { isOutputOfVirtualCluster } from './diagnosed-cluster.ts'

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
  const { input, parsedOutput, problemDetails, diagnosedCluster } = investigation
  const { problem, failedDnsLookup, settingPath } = problemDetails
  const hasSeveralClusters = parsedOutput.knownClusters.size > 1
  return resolvePlaceholderValues({
    subject: problem.subject,
    cluster: diagnosedCluster.cluster ?? findDockerCluster(investigation),
    namespace: chooseNamespace(investigation),
    errorLine: parsedOutput.evidence.faultCandidateLines[problem.lineIndex] ?? '',
    // With several clusters in the pasted text, a chart version found there could be that of the wrong
    // cluster.
    evidence: hasSeveralClusters ? undefined : parsedOutput.evidence,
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
  const { input, diagnosedCluster, parsedOutput } = investigation
  const [firstFileName, ...laterFileNames] = input.valuesFileNames ?? []
  return {
    installer: diagnosedCluster.installer,
    isInstallerStatedByUser: Boolean(input.installer),
    deploymentMode: parsedOutput.deploymentMode,
    valuesFileNames: [firstFileName ?? defaultValuesFileName, ...laterFileNames],
    names,
    hasEmbeddedEtcd: diagnosedCluster.hasEmbeddedEtcd,
    kubeContext: chooseKubeContext(investigation),
    isCauseProven: isProven,
    getRunbookSection: (sectionId) => buildRunbookSection(sectionId, investigation),
  }
}

/** Returns the virtual cluster whose containers the pasted text names, if the Docker driver runs it. */
function findDockerCluster({ parsedOutput }: ProblemInvestigation): VirtualCluster | null {
  if (parsedOutput.deploymentMode !== 'docker') return null
  const name = findDockerClusterName(parsedOutput.evidence)
  return name === null ? null : { name, namespace: undefined }
}

/**
 * Returns the namespace for the commands, which is usually that on the host cluster. If the pasted text comes
 * from inside the virtual cluster and its symptom cannot show the root cause, the namespace in there is
 * preferred.
 */
function chooseNamespace({ problemDetails, diagnosedCluster }: ProblemInvestigation): string | undefined {
  const { subject, symptom } = problemDetails.problem
  const shouldLookInsideVirtualCluster =
    isOutputOfVirtualCluster(diagnosedCluster) && !canShowRootCause(symptom)
  if (shouldLookInsideVirtualCluster) return subject.virtualNamespace ?? diagnosedCluster.namespace
  return diagnosedCluster.namespace
}

/**
 * Returns the kubectl context that the user's pasted command used, unless our commands must run on a
 * different cluster.
 */
function chooseKubeContext({ problemDetails, diagnosedCluster }: ProblemInvestigation): string | undefined {
  // The commands for a root cause run on the host cluster, so the context of a virtual cluster would be
  // wrong.
  const areCommandsForHostCluster = canShowRootCause(problemDetails.problem.symptom)
  if (areCommandsForHostCluster && isOutputOfVirtualCluster(diagnosedCluster)) return undefined
  return diagnosedCluster.kubeContext
}

/**
 * Returns a section of the virtual cluster's runbook, its manual for operations. The section is empty if the
 * release or its values are unknown, or if there is no host cluster.
 */
function buildRunbookSection(
  sectionId: string,
  investigation: ProblemInvestigation,
): readonly RunbookBlock[] {
  const { input, diagnosedCluster, parsedOutput } = investigation
  const { cluster, namespace, installer } = diagnosedCluster
  const runsWithoutHost = Boolean(parsedOutput.deploymentMode)
  if (!cluster || namespace === undefined || runsWithoutHost) return []
  const kubeContext = keepIfValidWord('context', chooseKubeContext(investigation))
  const runbook = input.buildRunbook?.({ name: cluster.name, namespace }, installer, kubeContext)
  return runbook?.sections.find((section) => section.id === sectionId)?.blocks ?? []
}
