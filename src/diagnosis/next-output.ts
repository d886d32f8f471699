import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import { fillCommandTemplate } from './command-context.ts'
import { vclusterConnectContextPattern } from './evidence/clusters.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import { identifyLogSource } from './evidence/log-sources.ts'
import type { ObjectOfLine } from './evidence/subject.ts'
import { findDockerClusterName } from './evidence/deployment-mode.ts'
import { containsCommandOutput } from './known-output.ts'
import { type PlaceholderValues, resolvePlaceholderValues } from './command-placeholders.ts'
import { describeReleaseTemplate } from './selectors.ts'
import type { LogSource } from './symptoms/symptom.ts'
import { isHostlessWorkload } from './without-host.ts'
import { keepIfValidWord } from './command-words.ts'

// If the pasted text does not prove a cause, the diagnosis asks for the output of one more command. This file
// chooses that command. `$VC`, `$NS` and `$POD` are placeholders for the release, its namespace and a pod. A
// log source is the program that wrote a line. An unknown name has the value `NAME`, `NAMESPACE` or `POD`.

const showKubeconfig = 'kubectl config view --minify'
const listServices = 'kubectl get services,endpointslices --namespace=$NS'
const showHelmHistory = 'helm history $VC --namespace=$NS'
const listEvents = 'kubectl get events --namespace=$NS'
const describePod = 'kubectl describe pod/$POD --namespace=$NS'
const listAllPods = 'kubectl get pods --all-namespaces'
const controlPlaneLog = 'kubectl logs $VC-0 --container=syncer --tail=200 --namespace=$NS'
const platformLog = 'kubectl logs deployment/loft --tail=200 --namespace=vcluster-platform'
const dnsLog = 'kubectl logs --selector=k8s-app=vcluster-kube-dns --tail=50 --namespace=$NS'
const kubeletLog = 'journalctl --unit=kubelet --lines=100 --no-pager'

/** Programs on the reader's computer, whose kubeconfig matters. */
const clientPrograms: readonly LogSource[] = ['kubectl', 'cli', 'helm', 'unknown']

/**
 * If a message matches `seen`, and was written by one of `by` (if that is set), `check` shows more about it.
 */
const commandsByTopic: readonly {
  readonly seen: RegExp
  readonly by?: readonly LogSource[]
  readonly check: string
}[] = [
  {
    seen: /^\s*- at '\/|values don't meet/,
    by: ['helm'],
    check: 'vcluster-wizard lint --file=vcluster.yaml',
  },
  { seen: /host not found in resolver/, check: dnsLog },
  { seen: /lookup \S+ on \S+:53: read udp /, check: 'kubectl get pods --all-namespaces --output=wide' },
  { seen: /failed p(?:re|ost)-(?:install|upgrade)/, check: 'kubectl describe jobs --namespace=$NS' },
  {
    seen: /"controllerKind": ?"VCluster"/,
    check: 'kubectl describe vclusters.infrastructure.cluster.x-k8s.io --all-namespaces',
  },
  // The values made an object that the API server rejects.
  {
    seen: /(?:UPGRADE|INSTALLATION) FAILED: .{0,300} is invalid|\w "vc-[a-z\d-]+" is invalid/,
    check: 'helm get values $VC --namespace=$NS',
  },
  {
    seen: /WebIdentity|IdentityToken|AADSTS|\bissuer\b|invalid_grant/i,
    check: 'kubectl get --raw=/.well-known/openid-configuration',
  },
  {
    seen: /(?<!--)kubeconfig|Unauthorized|must be logged in|credentials|\btoken\b|x509:|\bcontext "|current-context/i,
    by: clientPrograms,
    check: showKubeconfig,
  },
  {
    seen: /connect(?:ion)? to the server|(?:localhost|127\.0\.0\.1):\d/,
    by: clientPrograms,
    check: showKubeconfig,
  },
  { seen: /forbidden: User /, by: clientPrograms, check: 'kubectl auth can-i --list --namespace=$NS' },
  {
    seen: /failed to discover server resources|unable to retrieve the complete list of server APIs|resource metrics API/,
    check: 'kubectl get apiservices',
  },
  { seen: /priority admission controller|no PriorityClass with name/, check: 'kubectl get priorityclasses' },
  // A rejected pod does not exist, so it cannot be described.
  { seen: /\bpods "[^"]+" is forbidden: (?!User )/, check: listEvents },
  {
    seen: /failed calling webhook|admission webhook/,
    check: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
  },
  {
    seen: /connection refused|no route to host|i\/o timeout|no endpoints available|\b[Ss]ervices? "/,
    check: listServices,
  },
  {
    seen: /persistentvolumeclaims? "|\bPVC\b|persistentvolume-controller/i,
    check: 'kubectl describe pvc --namespace=$NS',
  },
]

/** For each program, the command that shows more about its messages. */
const commandsByLogSource: Readonly<Partial<Record<LogSource, string>>> = {
  'argo-cd': 'kubectl describe applications.argoproj.io --all-namespaces',
  flux: 'kubectl describe helmreleases --all-namespaces',
  helm: showHelmHistory,
  cli: 'vcluster list',
  platform: platformLog,
  kubeadm: kubeletLog,
  node: kubeletLog,
  coredns: dnsLog,
  etcd: 'kubectl logs $ETCD-0 --tail=200 --namespace=$NS',
  'control-plane': controlPlaneLog,
  syncer: controlPlaneLog,
}

function suggestForMessage(line: number, evidence: ParsedOutput): readonly string[] {
  const text = evidence.faultCandidateLines[line] ?? ''
  const section = evidence.findSection(line)
  // An event or a status is explained by its object, which `suggestForObject` covers.
  if (section.object || evidence.rowObjectsByLine.has(line)) return []
  // The stack of a crash names the program.
  if (
    text.startsWith('panic: ') &&
    evidence.faultCandidateLines.some((otherLine) => otherLine.includes('github.com/loft-sh/loft/'))
  )
    return [platformLog]
  const logSource = identifyLogSource(text, section)
  const isWaiting =
    /timed out waiting|deadline exceeded|not ready|is waiting|[Ww]aiting for|critical status/.test(text)
  const sourceCommand = commandsByLogSource[logSource]
  return [
    ...commandsByTopic
      .filter(({ seen, by }) => (by?.includes(logSource) ?? true) && seen.test(text))
      .map(({ check }) => check),
    ...(isWaiting && (logSource === 'helm' || logSource === 'cli') ? [describeReleaseTemplate] : []),
    ...(text.includes('error executing helm') ? [showHelmHistory] : []),
    ...(sourceCommand === undefined ? [] : [sourceCommand]),
  ]
}

/**
 * Returns commands for the log of a pod, unless the text shows that it never ran. The previous log exists
 * only after a restart.
 */
function suggestLogCommands({ POD }: PlaceholderValues, { objects }: ParsedOutput): readonly string[] {
  const pods = objects.filter(({ kind, name }) => kind === 'pod' && (POD === 'POD' || name === POD))
  const isWaiting = ({ status = '' }: (typeof pods)[number]): boolean =>
    /Pending|Creat|Image|Terminating|Unknown/.test(status)
  if (pods.length > 0 && pods.every(isWaiting)) return []
  const currentLog = 'kubectl logs $POD --all-containers --tail=50 --namespace=$NS'
  const previousLog = 'kubectl logs $POD --all-containers --previous --tail=50 --namespace=$NS'
  const hasRestarted = pods.some(({ status = '', cellsByColumn: { RESTARTS: count } }) =>
    count === undefined ? /Crash|Error|OOM/.test(status) : /^[1-9]/.test(count),
  )
  return hasRestarted ? [previousLog, currentLog] : [currentLog]
}

function suggestForObject(
  { kind, role, isInsideVirtualCluster }: ObjectOfLine,
  names: PlaceholderValues,
  evidence: ParsedOutput,
): readonly string[] {
  const hasPod = names.POD !== 'POD'
  const isOfCluster = names.VC !== 'NAME'
  if (kind === 'node') return ['kubectl describe node $NODE']
  if (kind === 'release') return [showHelmHistory, describeReleaseTemplate]
  if (isInsideVirtualCluster) return [listEvents, controlPlaneLog]
  if (kind === 'service') return [listServices]
  if (hasPod && (!isOfCluster || (role !== 'control-plane' && role !== 'etcd')))
    return [describePod, ...suggestLogCommands(names, evidence), listEvents]
  if (kind === 'persistentvolumeclaim' && !isOfCluster) return ['kubectl describe pvc --namespace=$NS']
  if (role === 'other') return [listEvents]
  return isOfCluster || names.NS !== 'NAMESPACE'
    ? [describeReleaseTemplate, ...suggestLogCommands(names, evidence)]
    : [listAllPods]
}

/** Returns the namespace that the commands in the text have looked into, if it is only one. */
function findOnlyNamespace({ sections, allLines }: ParsedOutput): string | undefined {
  const namespaces = new Set([
    ...sections.flatMap(({ command }) => command?.namespace ?? []),
    ...allLines.flatMap((line) => /^No resources found in (\S+) namespace/.exec(line)?.[1] ?? []),
  ])
  return namespaces.size === 1 ? [...namespaces][0] : undefined
}

/** These commands help with any fault, when no more specific one is left. */
const lastResorts = [
  listEvents,
  describeReleaseTemplate,
  'kubectl describe nodes',
  showHelmHistory,
  listAllPods,
]

/**
 * Returns the command that would show more about a line. Candidates come from its message, then its object;
 * the first one whose output is not in the text yet wins.
 */
export function suggestNextCommand(
  { evidence, knownClusters, deploymentMode }: OutputWithClusters,
  knownSubject: Partial<ObjectOfLine> = {},
  line?: number,
): string {
  const subject: ObjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false, ...knownSubject }
  const { name, role, isInsideVirtualCluster } = subject
  // If the text has only one virtual cluster, a subject without one is taken to belong to it.
  const mayBeOnly = knownClusters.size === 1 && role !== 'other'
  const cluster = subject.cluster ?? (mayBeOnly ? [...knownClusters.values()][0] : undefined) ?? null
  if (deploymentMode && !isHostlessWorkload(subject))
    return formatHostlessLogCommand(
      deploymentMode,
      keepIfValidWord('name', cluster?.name ?? findDockerClusterName(evidence)) ?? 'NAME',
    )
  const namespace = isInsideVirtualCluster ? cluster?.namespace : subject.namespace
  const subjectNames = resolvePlaceholderValues({ subject, cluster, namespace })
  // A pod of unknown origin need not be in the namespace of the cluster.
  const isUnknownPod = name === subjectNames.POD && !subject.cluster
  const owningCluster = isUnknownPod ? null : cluster
  const guessedNamespace =
    namespace ??
    (isInsideVirtualCluster ? undefined : (owningCluster?.namespace ?? findOnlyNamespace(evidence)))
  const names = resolvePlaceholderValues({ subject, cluster: owningCluster, namespace: guessedNamespace })
  // The command keeps the kubectl context of the pasted one, unless that is a virtual cluster and the check
  // is for the host.
  const { kubeContext } = evidence.findSection(line ?? 0).command ?? {}
  const isForHost = (check: string): boolean =>
    check !== showKubeconfig && vclusterConnectContextPattern.test(kubeContext ?? '')
  const commands = [
    ...(line === undefined || deploymentMode ? [] : suggestForMessage(line, evidence)),
    ...suggestForObject(subject, names, evidence),
    ...(deploymentMode ? [listEvents] : lastResorts),
  ].map((check) => fillCommandTemplate(check, names, isForHost(check) ? undefined : kubeContext).text)
  return (
    commands.find((command) => !containsCommandOutput(command, evidence)) ??
    fillCommandTemplate(listEvents, names).text
  )
}
