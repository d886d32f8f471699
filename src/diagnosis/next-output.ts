import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import { fillCommandTemplate } from './command-context.ts'
import { vclusterConnectContextPattern, type VirtualCluster } from './evidence/clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence/evidence.ts'
import { followUpTemplates, listTemplatesForMessage } from './follow-up-commands.ts'
import {
  hasKnownNamespace,
  hasKnownPodName,
  hasKnownReleaseName,
  unknownNameWords,
} from './template-words.ts'
import type { ObjectOfLine } from './evidence/subject.ts'
import { findDockerClusterName } from './evidence/deployment-mode.ts'
import { containsCommandOutput } from './known-output.ts'
import { type PlaceholderValues, resolvePlaceholderValues } from './command-placeholders.ts'
import { kubectlDescribeReleaseTemplate } from './selectors.ts'
import { isNamedPod } from './without-host.ts'
import { keepIfValidWord } from './command-words.ts'

// If the pasted text does not prove a cause, the diagnosis asks for the output of one more command. This file
// chooses that command from templates, and fills in the names.
//
// The "subject" is the object that the error is about. Its `role` is the component to which it belongs, or
// `other` if it does not belong to vCluster. `evidence` is the pasted text after parsing.

/**
 * Matches the status of a pod without a log to read, such as `Pending`, `ContainerCreating` or
 * `ImagePullBackOff`.
 */
const statusWithoutLogPattern = /Pending|Creat|Image|Terminating|Unknown/
/** Matches a status such as `CrashLoopBackOff` or `OOMKilled`. */
const crashedStatusPattern = /Crash|Error|OOM/
/** Matches a restart count above 0, such as `3 (2m ago)`. */
const positiveCountPattern = /^[1-9]/
const emptyListPattern = /^No resources found in (?<namespace>\S+) namespace/

const unknownSubject: ObjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false }

/** These commands help with any fault on a host cluster, when no more specific one is left. */
const lastResortTemplates = [
  followUpTemplates.events,
  kubectlDescribeReleaseTemplate,
  followUpTemplates.allNodes,
  followUpTemplates.helmHistory,
  followUpTemplates.allPods,
]

/**
 * Returns the most specific command whose output is not in the pasted text yet. `lineIndex` is the line with
 * the error, if there is one.
 */
export function suggestNextCommand(
  outputWithClusters: OutputWithClusters,
  subject: ObjectOfLine = unknownSubject,
  lineIndex?: number,
): string {
  const { evidence, deploymentMode } = outputWithClusters
  const cluster = findLikelyCluster(subject, outputWithClusters)
  // Standalone and Docker have pods only for workloads. Any other fault shows in the log of the control
  // plane.
  if (deploymentMode && !isNamedPod(subject)) {
    const clusterName = keepIfValidWord('name', cluster?.name ?? findDockerClusterName(evidence))
    return formatHostlessLogCommand(deploymentMode, clusterName ?? unknownNameWords.name)
  }
  const placeholderValues = resolveCommandPlaceholders(subject, cluster, evidence)
  const pastedKubeContext = evidence.findSection(lineIndex ?? 0).command?.kubeContext
  const commands = listTemplates(subject, placeholderValues, outputWithClusters, lineIndex).map(
    (template) =>
      fillCommandTemplate(template, placeholderValues, chooseKubeContext(template, pastedKubeContext)).text,
  )
  const newCommand = commands.find((command) => !containsCommandOutput(command, evidence))
  return newCommand ?? fillCommandTemplate(followUpTemplates.events, placeholderValues).text
}

/**
 * Returns the virtual cluster of the subject. If that is unknown and the pasted text has only one virtual
 * cluster, returns that cluster as a guess.
 */
function findLikelyCluster(
  subject: ObjectOfLine,
  { knownClusters }: OutputWithClusters,
): VirtualCluster | null {
  if (subject.cluster) return subject.cluster
  const isOutsideVcluster = subject.role === 'other'
  if (isOutsideVcluster || knownClusters.size !== 1) return null
  const [onlyCluster] = knownClusters.values()
  return onlyCluster ?? null
}

/** Works out the values of placeholders such as `$NS` and `$POD`. */
function resolveCommandPlaceholders(
  subject: ObjectOfLine,
  likelyCluster: VirtualCluster | null,
  evidence: ParsedOutput,
): PlaceholderValues {
  const cluster = findClusterForCommands(subject, likelyCluster)
  // The commands run on the host cluster. There, everything inside a virtual cluster is in the namespace of
  // that virtual cluster. Even a guess is better than the subject's own namespace, which exists only inside.
  const namespace = subject.isInsideVirtualCluster
    ? likelyCluster?.namespace
    : (subject.namespace ?? cluster?.namespace ?? findOnlyNamespace(evidence))
  return resolvePlaceholderValues({ subject, cluster, namespace })
}

/**
 * Returns the likely cluster, unless it is only a guess and the subject is a pod. A wrong guess would make
 * `kubectl describe pod` look in the wrong namespace.
 */
function findClusterForCommands(
  subject: ObjectOfLine,
  likelyCluster: VirtualCluster | null,
): VirtualCluster | null {
  const isGuess = !subject.cluster
  if (!isGuess) return likelyCluster
  // The `kind` of a pod can be unknown. `$POD` is reliable, because it also recognises a pod by its name.
  const { POD } = resolvePlaceholderValues({ subject, cluster: likelyCluster, namespace: undefined })
  const isSubjectPod = subject.name === POD
  return isSubjectPod ? null : likelyCluster
}

/** Returns the namespace that the commands in the pasted text have looked into, if it is only one. */
function findOnlyNamespace({ sections, allLines }: ParsedOutput): string | undefined {
  const namespacesInCommands = sections.map(({ command }) => command?.namespace)
  const emptyNamespaces = allLines.map((line) => emptyListPattern.exec(line)?.groups?.['namespace'])
  const namespaces = new Set([...namespacesInCommands, ...emptyNamespaces])
  namespaces.delete(undefined)
  return namespaces.size === 1 ? [...namespaces][0] : undefined
}

/**
 * Returns the kubectl context of the pasted command, so that the next command uses it too. Returns undefined
 * if that context leads into a virtual cluster, but the next command is for the host cluster.
 */
function chooseKubeContext(template: string, pastedKubeContext: string | undefined): string | undefined {
  // Every template is for the host cluster, except `kubectl config view`, which reads the local kubeconfig.
  const isForHostCluster = template !== followUpTemplates.kubeconfig
  const isContextOfVirtualCluster = vclusterConnectContextPattern.test(pastedKubeContext ?? '')
  return isForHostCluster && isContextOfVirtualCluster ? undefined : pastedKubeContext
}

/** Lists the templates for the error message, then those for its subject, then general ones. */
function listTemplates(
  subject: ObjectOfLine,
  placeholderValues: PlaceholderValues,
  { evidence, deploymentMode }: OutputWithClusters,
  lineIndex: number | undefined,
): readonly string[] {
  const subjectTemplates = listTemplatesForSubject(subject, placeholderValues, evidence)
  // The other templates ask about a host cluster or a Helm release, which Standalone and Docker do not have.
  if (deploymentMode) return [...subjectTemplates, followUpTemplates.events]
  const messageTemplates = lineIndex === undefined ? [] : listTemplatesForMessage(lineIndex, evidence)
  return [...messageTemplates, ...subjectTemplates, ...lastResortTemplates]
}

/**
 * Chooses the templates that look at the subject as closely as the known names allow: one object, the whole
 * release, or all pods.
 */
function listTemplatesForSubject(
  subject: ObjectOfLine,
  placeholderValues: PlaceholderValues,
  evidence: ParsedOutput,
): readonly string[] {
  const { kind, role } = subject
  if (kind === 'node') return [followUpTemplates.faultyNode]
  if (kind === 'release') return [followUpTemplates.helmHistory, kubectlDescribeReleaseTemplate]
  if (subject.isInsideVirtualCluster) return [followUpTemplates.events, followUpTemplates.controlPlaneLog]
  if (kind === 'service') return [followUpTemplates.services]

  const isReleaseKnown = hasKnownReleaseName(placeholderValues)
  // The description of the release includes the pods of the control plane and etcd, so only another pod is
  // described by itself.
  const isPartOfRelease = isReleaseKnown && (role === 'control-plane' || role === 'etcd')
  if (hasKnownPodName(placeholderValues) && !isPartOfRelease) {
    return [
      followUpTemplates.podDescription,
      ...listPodLogTemplates(placeholderValues, evidence),
      followUpTemplates.events,
    ]
  }
  // Usually, we describe the whole release, including its volume claims. Without its name, we list the
  // claims.
  if (kind === 'persistentvolumeclaim' && !isReleaseKnown) return [followUpTemplates.volumeClaims]
  const isOutsideVcluster = role === 'other'
  if (isOutsideVcluster) return [followUpTemplates.events]
  const canSelectRelease = isReleaseKnown || hasKnownNamespace(placeholderValues)
  if (canSelectRelease)
    return [kubectlDescribeReleaseTemplate, ...listPodLogTemplates(placeholderValues, evidence)]
  return [followUpTemplates.allPods]
}

/**
 * Lists the templates for the log of the faulty pod, unless the pasted text shows that it has none. The
 * previous log exists only after a restart.
 */
function listPodLogTemplates(
  placeholderValues: PlaceholderValues,
  { objects }: ParsedOutput,
): readonly string[] {
  const allPods = objects.filter(({ kind }) => kind === 'pod')
  const pods = hasKnownPodName(placeholderValues)
    ? allPods.filter(({ name }) => name === placeholderValues.POD)
    : allPods
  const areAllWithoutLog =
    pods.length > 0 && pods.every(({ status = '' }) => statusWithoutLogPattern.test(status))
  if (areAllWithoutLog) return []
  if (pods.some(hasRestarted)) return [followUpTemplates.previousPodLog, followUpTemplates.podLog]
  return [followUpTemplates.podLog]
}

function hasRestarted({ status = '', cellsByColumn }: PastedObject): boolean {
  const restartCount = cellsByColumn['RESTARTS']
  return restartCount === undefined
    ? crashedStatusPattern.test(status)
    : positiveCountPattern.test(restartCount)
}
