import type { ParsedOutput } from '../evidence/evidence.ts'
import { identifyLogSource } from '../evidence/log-sources.ts'
import { kubectlDescribeReleaseTemplate } from './selectors.ts'
import type { LogSource } from '../symptoms/symptom.ts'
import { buildLogTemplate } from '../symptoms/commands.ts'

// Lists the commands whose output would show more about an error message, by its topic and by its log source
// (the program that wrote it). The commands are templates: `$VC` is the release name, `$NS` its namespace,
// `$POD` the faulty pod, `$NODE` its node, and `$ETCD` the StatefulSet of etcd.

interface MessageTopic {
  readonly messagePattern: RegExp
  readonly onlyFromSources?: readonly LogSource[]
  readonly template: string
}

export const followUpTemplates = {
  kubeconfig: 'kubectl config view --minify',
  services: 'kubectl get services,endpointslices --namespace=$NS',
  helmHistory: 'helm history $VC --namespace=$NS',
  events: 'kubectl get events --namespace=$NS',
  allPods: 'kubectl get pods --all-namespaces',
  podDescription: 'kubectl describe pod/$POD --namespace=$NS',
  volumeClaims: 'kubectl describe pvc --namespace=$NS',
  faultyNode: 'kubectl describe node $NODE',
  allNodes: 'kubectl describe nodes',
  podLog: buildLogTemplate('$POD'),
  previousPodLog: buildLogTemplate('$POD', { isPrevious: true }),
  controlPlaneLog: buildLogTemplate('$VC-0', { container: 'syncer', lineCount: 200 }),
  platformLog: buildLogTemplate('deployment/loft', { lineCount: 200, namespace: 'vcluster-platform' }),
  dnsLog: buildLogTemplate('--selector=k8s-app=vcluster-kube-dns'),
  kubeletLog: 'journalctl --unit=kubelet --lines=100 --no-pager',
} as const

/** These programs run on the user's computer, so their errors may come from its kubeconfig. */
const clientPrograms: readonly LogSource[] = ['kubectl', 'cli', 'helm', 'unknown']

const messageTopics: readonly MessageTopic[] = [
  // The values do not fit the schema of the chart.
  {
    messagePattern: /^\s*- at '\/|values don't meet/,
    onlyFromSources: ['helm'],
    template: 'vcluster-wizard lint --file=vcluster.yaml',
  },
  { messagePattern: /host not found in resolver/, template: followUpTemplates.dnsLog },
  // The DNS server does not answer.
  {
    messagePattern: /lookup \S+ on \S+:53: read udp /,
    template: 'kubectl get pods --all-namespaces --output=wide',
  },
  // A Helm hook has failed.
  {
    messagePattern: /failed p(?:re|ost)-(?:install|upgrade)/,
    template: 'kubectl describe jobs --namespace=$NS',
  },
  // The message is from the provider for Cluster API.
  {
    messagePattern: /"controllerKind": ?"VCluster"/,
    template: 'kubectl describe vclusters.infrastructure.cluster.x-k8s.io --all-namespaces',
  },
  // The values made an object that the API server rejects.
  {
    messagePattern: /(?:UPGRADE|INSTALLATION) FAILED: .{0,300} is invalid|\w "vc-[a-z\d-]+" is invalid/,
    template: 'helm get values $VC --namespace=$NS',
  },
  // An identity provider rejects a token.
  {
    messagePattern: /WebIdentity|IdentityToken|AADSTS|\bissuer\b|invalid_grant/i,
    template: 'kubectl get --raw=/.well-known/openid-configuration',
  },
  // A client has the wrong credentials or the wrong context.
  {
    messagePattern:
      /(?<!--)kubeconfig|Unauthorized|must be logged in|credentials|\btoken\b|x509:|\bcontext "|current-context/i,
    onlyFromSources: clientPrograms,
    template: followUpTemplates.kubeconfig,
  },
  // A client cannot reach its server.
  {
    messagePattern: /connect(?:ion)? to the server|(?:localhost|127\.0\.0\.1):\d/,
    onlyFromSources: clientPrograms,
    template: followUpTemplates.kubeconfig,
  },
  {
    messagePattern: /forbidden: User /,
    onlyFromSources: clientPrograms,
    template: 'kubectl auth can-i --list --namespace=$NS',
  },
  {
    messagePattern:
      /failed to discover server resources|unable to retrieve the complete list of server APIs|resource metrics API/,
    template: 'kubectl get apiservices',
  },
  {
    messagePattern: /priority admission controller|no PriorityClass with name/,
    template: 'kubectl get priorityclasses',
  },
  // A rejected pod does not exist, so it cannot be described.
  { messagePattern: /\bpods "[^"]+" is forbidden: (?!User )/, template: followUpTemplates.events },
  {
    messagePattern: /failed calling webhook|admission webhook/,
    template: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
  },
  {
    messagePattern:
      /connection refused|no route to host|i\/o timeout|no endpoints available|\b[Ss]ervices? "/,
    template: followUpTemplates.services,
  },
  {
    messagePattern: /persistentvolumeclaims? "|\bPVC\b|persistentvolume-controller/i,
    template: followUpTemplates.volumeClaims,
  },
]

const templatesByLogSource: Readonly<Partial<Record<LogSource, string>>> = {
  'argo-cd': 'kubectl describe applications.argoproj.io --all-namespaces',
  flux: 'kubectl describe helmreleases --all-namespaces',
  helm: followUpTemplates.helmHistory,
  cli: 'vcluster list',
  platform: followUpTemplates.platformLog,
  kubeadm: followUpTemplates.kubeletLog,
  node: followUpTemplates.kubeletLog,
  coredns: followUpTemplates.dnsLog,
  etcd: buildLogTemplate('$ETCD-0', { lineCount: 200 }),
  'control-plane': followUpTemplates.controlPlaneLog,
  syncer: followUpTemplates.controlPlaneLog,
}

const waitingMessagePattern =
  /timed out waiting|deadline exceeded|not ready|is waiting|[Ww]aiting for|critical status/

/** Lists the command templates for the message in one line of the pasted text, the most specific first. */
export function listTemplatesForMessage(lineIndex: number, parsedOutput: ParsedOutput): readonly string[] {
  // `messageLines` has an entry for each pasted line. The entry is empty if the line cannot report a
  // fault.
  const message = parsedOutput.messageLines[lineIndex] ?? ''
  const section = parsedOutput.findSection(lineIndex)
  // A line of `kubectl describe` or a table row is better explained by commands about its object.
  const isStateOfObject = section.describedObject !== null || parsedOutput.rowObjectsByLine.has(lineIndex)
  if (isStateOfObject) return []
  if (isCrashOfPlatform(message, parsedOutput)) return [followUpTemplates.platformLog]

  const logSource = identifyLogSource(message, section)
  const topics = messageTopics.filter((topic) => fitsTopic(topic, message, logSource))
  const templates = topics.map((topic) => topic.template)
  const isFromInstaller = logSource === 'helm' || logSource === 'cli'
  if (isFromInstaller && waitingMessagePattern.test(message)) templates.push(kubectlDescribeReleaseTemplate)
  if (message.includes('error executing helm')) templates.push(followUpTemplates.helmHistory)
  const templateForSource = templatesByLogSource[logSource]
  if (templateForSource !== undefined) templates.push(templateForSource)
  return templates
}

/** Checks whether a message is a Go panic whose stack trace has the source files of vCluster Platform. */
function isCrashOfPlatform(message: string, { messageLines }: ParsedOutput): boolean {
  if (!message.startsWith('panic: ')) return false
  return messageLines.some((line) => line.includes('github.com/loft-sh/loft/'))
}

function fitsTopic(
  { messagePattern, onlyFromSources }: MessageTopic,
  message: string,
  logSource: LogSource,
): boolean {
  if (onlyFromSources && !onlyFromSources.includes(logSource)) return false
  return messagePattern.test(message)
}
