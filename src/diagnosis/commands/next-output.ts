import { formatHostlessLogCommand } from '../../core/exchange/installers/shared/log-command.ts'
import type { OutputWithClusters } from '../causes/problems.ts'
import { fillCommandTemplate } from './command-context.ts'
import { vclusterConnectContextPattern, type VirtualCluster } from '../evidence/clusters.ts'
import type { ParsedOutput } from '../evidence/evidence.ts'
import { followUpTemplates, listTemplatesForMessage } from './follow-up-commands.ts'
import { listTemplatesForSubject } from './subject-templates.ts'
import { unknownNameWords } from './template-words.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import { findDockerClusterName } from '../evidence/deployment-mode.ts'
import { containsCommandOutput } from './known-output.ts'
import { type PlaceholderValues, resolvePlaceholderValues } from './command-placeholders.ts'
import { kubectlDescribeReleaseTemplate } from './selectors.ts'
import { isNamedPod } from '../without-host.ts'
import { keepIfValidWord } from './command-words.ts'

// If the pasted text does not prove a cause, the diagnosis asks for the output of one more command. This file
// chooses that command from templates, and fills in the names.
//
// The "subject" is the object that the error is about. Its `role` is the component to which it belongs, or
// `other` if it does not belong to vCluster. `evidence` is the pasted text after parsing.

const unknownSubject: SubjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false }

/**
 * Returns the most specific command whose output is not in the pasted text yet. `lineIndex` is the line with
 * the error, if there is one.
 */
export function suggestNextCommand(
  outputWithClusters: OutputWithClusters,
  subject: SubjectOfLine = unknownSubject,
  lineIndex?: number,
): string {
  const { evidence, deploymentMode } = outputWithClusters
  const cluster = subject.cluster ?? guessCluster(subject, outputWithClusters)
  // Standalone and Docker have pods only for workloads. Any other fault shows in the log of the control
  // plane.
  if (deploymentMode && !isNamedPod(subject)) {
    const clusterName = keepIfValidWord('name', cluster?.name ?? findDockerClusterName(evidence))
    return formatHostlessLogCommand(deploymentMode, clusterName ?? unknownNameWords.name)
  }
  const placeholderValues = resolveCommandPlaceholders(subject, cluster, evidence)
  const pastedKubeContext = findPastedKubeContext(evidence, lineIndex)
  const commands = listTemplates(subject, placeholderValues, outputWithClusters, lineIndex).map(
    (template) =>
      fillCommandTemplate(template, placeholderValues, chooseKubeContext(template, pastedKubeContext)).text,
  )
  const newCommand = commands.find((command) => !containsCommandOutput(command, evidence))
  return newCommand ?? fillCommandTemplate(followUpTemplates.events, placeholderValues).text
}

/** Returns the only virtual cluster in the pasted text, because the subject probably belongs to it. */
function guessCluster(subject: SubjectOfLine, { knownClusters }: OutputWithClusters): VirtualCluster | null {
  const isOutsideVcluster = subject.role === 'other'
  if (isOutsideVcluster || knownClusters.size !== 1) return null
  const [onlyCluster] = knownClusters.values()
  const isOtherRelease =
    subject.kind === 'release' && subject.name !== undefined && subject.name !== onlyCluster?.name
  return isOtherRelease ? null : (onlyCluster ?? null)
}

/** Works out the values of placeholders such as `$NS` and `$POD`. `cluster` may be a guess. */
function resolveCommandPlaceholders(
  subject: SubjectOfLine,
  cluster: VirtualCluster | null,
  evidence: ParsedOutput,
): PlaceholderValues {
  // A guess is too risky for a pod. If it is wrong, `kubectl describe pod` looks in the wrong namespace.
  const isClusterGuessed = cluster !== null && !subject.cluster
  const isGuessTooRisky = isClusterGuessed && canCommandsNameAsPod(subject, cluster)

  if (subject.isInsideVirtualCluster) {
    // The commands run on the host cluster. There, the subject is in the namespace of its virtual cluster. We
    // have no other source for that namespace, so even a risky guess has to do.
    const namespace = cluster?.namespace
    return resolvePlaceholderValues({ subject, cluster: isGuessTooRisky ? null : cluster, namespace })
  }
  if (isGuessTooRisky) {
    const namespace = subject.namespace ?? findOnlyNamespace(evidence)
    return resolvePlaceholderValues({ subject, cluster: null, namespace })
  }
  const namespace = subject.namespace ?? cluster?.namespace ?? findOnlyNamespace(evidence)
  return resolvePlaceholderValues({ subject, cluster, namespace })
}

/** Checks whether the subject is a pod, so that commands would have its name in place of `$POD`. */
function canCommandsNameAsPod(subject: SubjectOfLine, cluster: VirtualCluster): boolean {
  const { POD: podName } = resolvePlaceholderValues({ subject, cluster, namespace: undefined })
  return podName === subject.name
}

const emptyListPattern = /^No resources found in (?<namespace>\S+) namespace/

/** Returns the namespace that the commands in the pasted text have looked into, if it is only one. */
function findOnlyNamespace({ sections, allLines }: ParsedOutput): string | undefined {
  const namespacesInCommands = sections.map(({ command }) => command?.namespace)
  const emptyNamespaces = allLines.map((line) => emptyListPattern.exec(line)?.groups?.['namespace'])
  const namespaces = new Set([...namespacesInCommands, ...emptyNamespaces])
  namespaces.delete(undefined)
  return namespaces.size === 1 ? [...namespaces][0] : undefined
}

/**
 * Returns the kubectl context of the pasted command that has printed the error. Without an error, it returns
 * the context of the command with which the pasted text starts.
 */
function findPastedKubeContext(
  evidence: ParsedOutput,
  errorLineIndex: number | undefined,
): string | undefined {
  const firstLineIndex = 0
  // A "section" of the pasted text is one command with its output.
  const section = evidence.findSection(errorLineIndex ?? firstLineIndex)
  return section.command?.kubeContext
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

/** These commands help with any fault on a host cluster, when no more specific one is left. */
const lastResortTemplates = [
  followUpTemplates.events,
  kubectlDescribeReleaseTemplate,
  followUpTemplates.allNodes,
  followUpTemplates.helmHistory,
  followUpTemplates.allPods,
]

/** Lists the templates for the error message, then those for its subject, then general ones. */
function listTemplates(
  subject: SubjectOfLine,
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
