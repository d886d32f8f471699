import type { LogSource } from '../symptoms/symptom.ts'
import type { OutputSection } from './evidence.ts'

// Recognises which program wrote a line of pasted output (its "log source"), such as etcd, Helm or the
// kubelet.

/** Matches etcd's log in JSON, by the packages that it names as the caller, or by its Raft messages. */
const etcdPattern =
  /"caller":"(?:rafthttp|etcdserver|embed|etcdmain|mvcc|wal|v3rpc|etcdhttp|membership|txn|snap|raft|fileutil|verify|flags|etcdutl|api|backend|storage|lease|auth)|"logger":"raft"|"msg":"[^"]*raft/

/** The typical format of each program's lines. The first match counts. */
const sourcePatterns: readonly (readonly [LogSource, RegExp])[] = [
  [
    'coredns',
    /"?component"?: "coredns"|^\[(?:ERROR|INFO|WARNING)\] (?:plugin\/|\S*Corefile)|plugin\/(?:errors|kubernetes|ready|loop)|^exec \/coredns/,
  ],
  [
    'platform',
    /"component": "loft"|project (?:virtualcluster|space|node)\w* limit of|quota\.loft\.sh|per-(?:user|team) \w+[.=\w]* limit of/,
  ],
  ['syncer', /"component": "vcluster".*"controller": "|\b\w+-syncer\b|Error syncing(?::| to )/],
  ['etcd', etcdPattern],
  ['control-plane', /"component": "vcluster"/],
  [
    'kubeadm',
    /^\[(?:preflight|discovery|kubelet-start|join|certs)\]|error execution phase|couldn't validate the identity of the API Server/,
  ],
  [
    'node',
    /^type=AVC |avc:\s+denied|^(?:\w+ \d+ [\d:]+ )?\S+ (?:kernel|systemd|kubelet|containerd|crio)(?:\[\d+\])?:/,
  ],
  [
    'flux',
    /Helm (?:upgrade|install|rollback|test) (?:failed|succeeded) for release|helm-controller|HelmChart '|retries exhausted/,
  ],
  [
    'argo-cd',
    /ComparisonError|Manifest generation error|failed to generate manifest for source|is not permitted in project|OutOfSync/,
  ],
  [
    'helm',
    /^Error: (?:UPGRADE|INSTALLATION|ROLLBACK|UNINSTALL)|^Error: (?:execution error at|values don't meet|chart |template: |release: |failed to (?:parse|download))|^\s*- (?:at '|\(root\)|[\w.]+: Additional)/,
  ],
  ['cli', /^(?:\[?\d\d:\d\d:\d\d\]? )?\[?(?:fatal|error|warn|info|done|debug)\]?\s+(?!:)/],
  [
    'kubectl',
    /^Error from server|^error: |^Unable to connect to the server|^The connection to the server|memcache\.go:\d+\]/,
  ],
  // Any other component of Kubernetes, in the format of klog: `E0102 15:04:05.000 1 file.go:12]`.
  ['component', /^[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ \S+\.go:\d+\]/],
]

/** Matches the column "From" of events. */
const reporterPattern =
  /^\s*(?:Warning|Normal)\s+\w+\s.*?\s(kubelet|default-scheduler|[a-z-]+-controller|[a-z-]+-syncer|cluster-autoscaler|karpenter)\b/

const sourcesByReporter: readonly (readonly [LogSource, RegExp])[] = [
  ['kubelet', /kubelet/],
  ['scheduler', /scheduler|autoscaler|karpenter/],
  ['syncer', /-syncer$/],
  ['controller', /-controller/],
]

/** Returns the program that wrote a line. The command above the line helps if its format does not tell. */
export function identifyLogSource(line: string, { command }: Pick<OutputSection, 'command'>): LogSource {
  const [, reporterName] = reporterPattern.exec(line) ?? []
  const match =
    reporterName === undefined
      ? sourcePatterns.find(([, pattern]) => pattern.test(line))
      : sourcesByReporter.find(([, pattern]) => pattern.test(reporterName))
  if (match) {
    const [logSource] = match
    return logSource
  }
  if (command?.verb === 'logs') return guessLogSourceFromPodName(command.namedObject.name ?? '')
  if (/nodes are available: /.test(line)) return 'scheduler'
  if (/MountVolume|Failed to pull image|Error syncing pod|probe failed|Back-off /.test(line)) return 'kubelet'
  return command?.tool === 'helm' && line.startsWith('Error: ') ? 'helm' : 'unknown'
}

function guessLogSourceFromPodName(pod: string): LogSource {
  if (/etcd-\d+$/.test(pod)) return 'etcd'
  return pod.startsWith('coredns') ? 'coredns' : 'unknown'
}
