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
 * Returns the namespace for the commands: the one inside the virtual cluster if they run there, and otherwise
 * the one on the host cluster.
 */
function chooseNamespace(investigation: ProblemInvestigation): string | undefined {
  const { problemDetails, diagnosedCluster } = investigation
  const shouldLookInsideVirtualCluster =
    isOutputOfVirtualCluster(diagnosedCluster) && !needsCommandsOnHostCluster(investigation)
  if (!shouldLookInsideVirtualCluster) return diagnosedCluster.namespace
  return problemDetails.problem.subject.virtualNamespace ?? diagnosedCluster.namespace
}

/**
 * Returns the kubectl context of the user's pasted command, unless that is a virtual cluster and our commands
 * must run on the host cluster.
 */
function chooseKubeContext(investigation: ProblemInvestigation): string | undefined {
  const { diagnosedCluster } = investigation
  const isWrongCluster =
    needsCommandsOnHostCluster(investigation) && isOutputOfVirtualCluster(diagnosedCluster)
  return isWrongCluster ? undefined : diagnosedCluster.kubeContext
}

/**
 * The commands for a symptom that names a fault run on the host cluster. A mere consequence, such as a crash
 * loop, is examined in the cluster from which the text was pasted.
 */
function needsCommandsOnHostCluster({ problemDetails }: ProblemInvestigation): boolean {
  return canShowRootCause(problemDetails.problem.symptom)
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
