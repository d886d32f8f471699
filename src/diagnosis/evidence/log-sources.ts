import { combineAlternatives } from '../regexp-parts.ts'
import type { LogSource } from '../symptoms/symptom.ts'
import type { OutputSection } from './evidence.ts'

// Recognises which program wrote a line of pasted output (its "log source"), such as etcd, Helm or the
// kubelet.

interface SourcePattern {
  readonly logSource: LogSource
  readonly pattern: RegExp
}

/** The typical format of each program's lines. The first match counts. */
const lineFormats: readonly SourcePattern[] = [
  {
    logSource: 'coredns',
    pattern: combineAlternatives([
      /"?component"?: "coredns"/,
      /^\[(?:ERROR|INFO|WARNING)\] (?:plugin\/|\S*Corefile)/, // `[ERROR] plugin/errors: …`
      /plugin\/(?:errors|kubernetes|ready|loop)/,
      /^exec \/coredns/,
    ]),
  },
  {
    logSource: 'platform',
    pattern: combineAlternatives([
      /"component": ?"loft"/,
      // These are messages about the quotas of vCluster Platform.
      /project (?:virtualcluster|space|node)\w* limit of/,
      /quota\.loft\.sh/,
      /per-(?:user|team) \w+[.=\w]* limit of/,
    ]),
  },
  {
    logSource: 'syncer',
    pattern: /"component": ?"vcluster".*"controller": ?"|\b\w+-syncer\b|Error syncing(?::| to )/,
  },
  {
    logSource: 'etcd',
    pattern: combineAlternatives([
      // etcd logs in JSON, and names one of its packages as the caller.
      /"caller":"(?:rafthttp|etcdserver|embed|etcdmain|mvcc|wal|v3rpc|etcdhttp|membership|txn)/,
      /"caller":"(?:snap|raft|fileutil|verify|flags|etcdutl|api|backend|storage|lease|auth)/,
      /"logger":"raft"/,
      /"msg":"[^"]*raft/,
    ]),
  },
  { logSource: 'control-plane', pattern: /"component": ?"vcluster"/ },
  {
    logSource: 'kubeadm',
    pattern: combineAlternatives([
      /^\[(?:preflight|discovery|kubelet-start|join|certs)\]/,
      /error execution phase/,
      /couldn't validate the identity of the API Server/,
    ]),
  },
  {
    logSource: 'node',
    pattern: combineAlternatives([
      /^type=AVC |avc:\s+denied/, // SELinux
      // This is the system log: `Dec 21 06:11:09 worker-3 kubelet[1822]: …`.
      /^(?:\w+ \d+ [\d:]+ )?\S+ (?:kernel|systemd|kubelet|containerd|crio)(?:\[\d+\])?:/,
    ]),
  },
  {
    logSource: 'flux',
    pattern: combineAlternatives([
      /Helm (?:upgrade|install|rollback|test) (?:failed|succeeded) for release/,
      /helm-controller|HelmChart '|retries exhausted/,
    ]),
  },
  {
    logSource: 'argo-cd',
    pattern: combineAlternatives([
      /ComparisonError|Manifest generation error|failed to generate manifest for source/,
      /is not permitted in project|OutOfSync/,
    ]),
  },
  {
    logSource: 'helm',
    pattern: combineAlternatives([
      /^Error: (?:UPGRADE|INSTALLATION|ROLLBACK|UNINSTALL)/,
      /^Error: (?:execution error at|values don't meet|chart |template: |release: |failed to (?:parse|download))/,
      // These are violations of the schema: `- at '/sync': …` and `- sync: Additional property …`.
      /^\s*- (?:at '|\(root\)|[\w.]+: Additional)/,
    ]),
  },
  // The vCluster CLI writes `09:00:00 fatal …` or `[info] …`.
  {
    logSource: 'cli',
    pattern: /^(?:\[?\d\d:\d\d:\d\d\]? )?\[?(?:fatal|error|warn|info|done|debug)\]?\s+(?!:)/,
  },
  {
    logSource: 'kubectl',
    pattern: combineAlternatives([
      /^Error from server|^error: /,
      /^Unable to connect to the server|^The connection to the server/,
      /memcache\.go:\d+\]/, // kubectl's cache of the server's API groups
    ]),
  },
  // The source `component` is any other program with the log format of Kubernetes:
  // `E0102 15:04:05.000 1 file.go:12]`.
  { logSource: 'component', pattern: /^[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ \S+\.go:\d+\]/ },
]

/** Matches an event up to the program that reported it: `Warning  BackOff  3m  kubelet`. */
const eventReporterPattern =
  /^\s*(?:Warning|Normal)\s+\w+\s.*?\s(?<reporter>kubelet|default-scheduler|[a-z-]+-controller|[a-z-]+-syncer|cluster-autoscaler|karpenter)\b/

const eventReporters: readonly SourcePattern[] = [
  { logSource: 'kubelet', pattern: /kubelet/ },
  { logSource: 'scheduler', pattern: /scheduler|autoscaler|karpenter/ },
  { logSource: 'syncer', pattern: /-syncer$/ },
  { logSource: 'controller', pattern: /-controller/ },
]

/** Well-known messages that reveal their program by their words, and not by their format. */
const typicalMessages: readonly SourcePattern[] = [
  { logSource: 'scheduler', pattern: /nodes are available: / },
  {
    logSource: 'kubelet',
    pattern: /MountVolume|Failed to pull image|Error syncing pod|probe failed|Back-off /,
  },
]

/**
 * Returns the program that wrote a line. If the line has no known format, the command that printed it may
 * tell.
 */
export function identifyLogSource(line: string, { command }: Pick<OutputSection, 'command'>): LogSource {
  const sourceByFormat = identifyByFormat(line)
  if (sourceByFormat) return sourceByFormat
  // The log of a pod comes from that pod, even if a line sounds like the kubelet or the scheduler.
  if (command?.verb === 'logs') return guessLogSourceFromPodName(command.namedObject.name ?? '')
  const sourceByMessage = findFirstSource(typicalMessages, line)
  if (sourceByMessage) return sourceByMessage
  const isHelmError = command?.tool === 'helm' && line.startsWith('Error: ')
  return isHelmError ? 'helm' : 'unknown'
}

function identifyByFormat(line: string): LogSource | undefined {
  const reporter = eventReporterPattern.exec(line)?.groups?.['reporter']
  if (reporter !== undefined) return findFirstSource(eventReporters, reporter)
  return findFirstSource(lineFormats, line)
}

function findFirstSource(sourcePatterns: readonly SourcePattern[], text: string): LogSource | undefined {
  return sourcePatterns.find(({ pattern }) => pattern.test(text))?.logSource
}

function guessLogSourceFromPodName(podName: string): LogSource {
  if (/etcd-\d+$/.test(podName)) return 'etcd'
  return podName.startsWith('coredns') ? 'coredns' : 'unknown'
}
