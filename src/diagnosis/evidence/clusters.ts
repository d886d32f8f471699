import { type ParsedOutput, kubeletPodPattern, type PastedObject } from './evidence.ts'

// Finds out which virtual clusters the pasted output mentions, from its objects, commands and messages.

/** A virtual cluster that is named in the pasted output, the user's file or a command-line option. */
export interface VirtualCluster {
  readonly name: string
  namespace: string | undefined
}

export type VirtualClusters = ReadonlyMap<string, VirtualCluster>

/** Records a cluster, or completes the namespace of a known one. An undefined name is ignored. */
type AddCluster = (name: string | undefined, namespace?: string) => void

/** Matches an image of vCluster, such as `ghcr.io/loft-sh/vcluster-pro:0.30.0`, also in a mirror. */
export const vclusterImagePattern =
  /(?:^|\/)(?:loft-sh\/)?vcluster(?:-pro|-oss|-cli)?(?:[:@]|$)|loft-sh\/kubernetes/

/** Matches the name that vCluster gives its copy of a tenant's object: NAME-x-NAMESPACE-x-VCLUSTER. */
export const syncedNamePattern =
  /-x-(?<namespace>[a-z0-9][a-z0-9-]*?)-x-(?<cluster>[a-z0-9][a-z0-9-]*[a-z0-9]|[a-z0-9])(?![a-z0-9])/

/** Matches the kubectl context that `vcluster connect` creates: vcluster_NAME_NAMESPACE_CONTEXT. */
export const vclusterConnectContextPattern = /^vcluster_(?<name>[a-z0-9-]+?)_(?<namespace>[a-z0-9-]+?)(?:_|$)/

/** A text with more lines than this is treated as a log, and only searched in part. */
const maxShortTextLines = 20_000

/**
 * Matches the lines of a long log that may name a cluster: by a ServiceAccount, a synced name or a Helm
 * release.
 */
const clusterMentionPattern = /serviceaccount:|-x-|with chart/

/** Words that a pattern can capture in place of a cluster's name, such as the placeholder `NAME`. */
const ignoredNames = ['', 'vcluster', 'pod', 'NAME']

/**
 * Returns the virtual clusters that the pasted output proves to exist. A name such as `web-0` is no proof:
 * any StatefulSet has such a pod.
 */
export function findClustersInOutput(output: ParsedOutput): VirtualClusters {
  const clusters = new Map<string, VirtualCluster>()
  const addCluster: AddCluster = (name, namespace) => {
    if (name === undefined || ignoredNames.includes(name)) return
    const knownCluster = clusters.get(name)
    if (knownCluster) knownCluster.namespace ??= namespace
    else clusters.set(name, { name, namespace })
  }

  for (const object of output.objects) {
    addCluster(object.installedRelease?.name, object.installedRelease?.namespace)
    addCluster(findClusterOfObject(object), object.namespace)
  }
  addByNamingConvention(output, addCluster)
  addFromCommands(output, addCluster)

  const lines = output.allLines
  if (lines.length > maxShortTextLines) {
    const linesWithMentions = lines.filter((line) => clusterMentionPattern.test(line))
    addFromMessages(linesWithMentions, addCluster)
    return clusters
  }
  addFromControlPlaneLines(output, addCluster)
  completeNamespacesFromKubelet(lines, clusters)
  addFromMessages(lines, addCluster)
  return clusters
}

/** Matches the label `vcluster.loft.sh/managed-by=dev` of a synced object. */
const managedByLabelPattern = /vcluster\.loft\.sh\/managed-by=(?<cluster>[a-z0-9-]+)/

/** Matches the labels `app=vcluster` and `app=vcluster-etcd`. */
const chartLabelPattern = /\bapp=vcluster(?:-etcd)?(?![\w-])/

/** Matches `vcluster-0.30.0` in the CHART column of `helm list`. */
const chartCellPattern = /^vcluster-v?\d/

/**
 * Matches `443/TCP,10250/TCP`. A control plane's Service has port 443 for the API, and 10250, where it stands
 * in for the kubelets.
 */
const controlPlanePortsPattern = /^443(?::\d+)?\/TCP,10250\b/

/** Returns the virtual cluster that an object's name, labels, images or table row identify, if any. */
function findClusterOfObject(object: PastedObject): string | undefined {
  const { name, labelsText, images, kind, cellsByColumn } = object
  const syncingCluster = findClusterOfSyncedName(name)
  if (syncingCluster !== undefined) return syncingCluster
  // A shortened name has lost the name of the cluster at its end, so only the label can tell the cluster.
  if (isShortenedSyncedName(name)) return managedByLabelPattern.exec(labelsText)?.groups?.['cluster']

  const hasChartLabel = chartLabelPattern.test(labelsText)
  if (hasChartLabel) return readReleaseLabel(labelsText) ?? podNameToClusterName(name)

  const hasVclusterImage = images.some((image) => vclusterImagePattern.test(image))
  const isWorkload = kind === 'statefulset' || kind === 'deployment'
  if (hasVclusterImage) return isWorkload ? name : stripPodSuffix(name)

  const isVclusterHelmRelease = kind === 'release' && chartCellPattern.test(cellsByColumn['CHART'] ?? '')
  const isControlPlaneService =
    kind === 'service' && controlPlanePortsPattern.test(cellsByColumn['PORT(S)'] ?? '')
  const isRowOfVclusterList = kind === 'vcluster'
  const isNamedLikeCluster = isVclusterHelmRelease || isControlPlaneService || isRowOfVclusterList
  return isNamedLikeCluster ? name : undefined
}

/**
 * Matches the kinds that may be named after a control plane. An event has the name of the object that it is
 * about.
 */
const controlPlaneKindPattern = /^(?:pod|statefulset|deployment|replicaset|persistentvolumeclaim|event)$/

/**
 * Adds the clusters that follow the naming convention of the vCluster CLI and most pipelines. For example,
 * the pod `dev-0` proves the cluster `dev` in two cases:
 * - The pod is in the namespace `vcluster-dev`.
 * - The output also shows an Argo CD Application named `vcluster-dev`.
 */
function addByNamingConvention(output: ParsedOutput, addCluster: AddCluster): void {
  // The table rows are added because they include events, which `output.objects` lacks.
  for (const object of [...output.objects, ...output.rowObjectsByLine.values()]) {
    // Images are better evidence than names, and `findClusterOfObject` has already judged them.
    if (object.images.length > 0) continue
    const isKindUnknown = object.kind === ''
    const mayBelongToControlPlane = isKindUnknown || controlPlaneKindPattern.test(object.kind)
    if (!mayBelongToControlPlane) continue

    const namespace = object.namespace ?? output.findSection(object.lineIndex).command?.namespace
    const clusterName = guessClusterName(object.name, namespace)
    const conventionalName = `vcluster-${clusterName}`
    const followsConvention =
      namespace === conventionalName ||
      output.findObjectsByName(conventionalName).some(({ kind }) => kind === 'application')
    if (followsConvention) addCluster(clusterName, namespace)
  }
}

/** Returns `dev` for the StatefulSet `dev`, the pod `dev-0` and the volume claim `data-dev-0`. */
function guessClusterName(objectName: string, namespace: string | undefined): string {
  // The StatefulSet `team-1` in the namespace `vcluster-team-1` must keep its `-1`, which only looks like the
  // suffix of a pod.
  const isNamedLikeNamespace = objectName === namespace?.replace(/^vcluster-/, '')
  if (isNamedLikeNamespace) return objectName
  const podName = objectName.replace(/^data-/, '')
  return podNameToClusterName(podName)
}

/** Matches the chart in a Helm command, such as `loft/vcluster` or `vcluster-0.30.0.tgz`. */
const chartArgumentPattern = /(?:^|\/)vcluster(?:$|-\d|:)/

function addFromCommands(output: ParsedOutput, addCluster: AddCluster): void {
  const searchedLogLineCount = 30
  for (const { command, start } of output.sections) {
    if (!command) continue
    const { tool, verb, namedObject, namespace, kubeContext = '', args } = command
    const connectedCluster = vclusterConnectContextPattern.exec(kubeContext)?.groups
    addCluster(connectedCluster?.['name'], connectedCluster?.['namespace'])
    if (tool === 'vcluster') addCluster(namedObject.name, namespace)

    // For example, `helm install NAME loft/vcluster`.
    const [releaseName, chart = ''] = args
    if (tool === 'helm' && chartArgumentPattern.test(chart)) addCluster(releaseName, namespace)

    if (tool === 'kubectl' && verb === 'logs' && namedObject.name !== undefined) {
      const firstLogLines = output.allLines.slice(start, start + searchedLogLineCount)
      const isControlPlaneLog = firstLogLines.some((line) => /"component": ?"vcluster"/.test(line))
      if (isControlPlaneLog) addCluster(stripPodSuffix(namedObject.name), namespace)
    }
  }
}

/** Match lines that can only be about a control-plane pod. */
const controlPlaneLinePatterns: readonly RegExp[] = [
  /pod\/(?<cluster>[a-z0-9-]+)-\d+\s+(?:Stopping|Created|Started) container:? "?(?:syncer|vcluster)\b/,
  // The vCluster CLI prints `12:00:00 warn Pod dev-0: ...` while it waits for the control plane.
  /^\[?\d\d:\d\d:\d\d\]? \[?(?:warn|info)\]?\s+Pod (?<cluster>[a-z0-9-]+)-\d+: /,
]

function addFromControlPlaneLines(output: ParsedOutput, addCluster: AddCluster): void {
  for (const [lineIndex, line] of output.allLines.entries()) {
    for (const pattern of controlPlaneLinePatterns) {
      const name = pattern.exec(line)?.groups?.['cluster']
      if (name !== undefined) addCluster(name, output.findSection(lineIndex).command?.namespace)
    }
  }
}

function completeNamespacesFromKubelet(lines: readonly string[], clusters: VirtualClusters): void {
  for (const line of lines) {
    const { pod = '', namespace } = kubeletPodPattern.exec(line)?.groups ?? {}
    const cluster = clusters.get(podNameToClusterName(pod))
    if (cluster) cluster.namespace ??= namespace
  }
}

/** Match messages that name a virtual cluster. */
const clusterMessagePatterns: readonly RegExp[] = [
  /system:serviceaccount:(?<namespace>[a-z0-9-]+):vc-(?:workload-)?(?<name>[a-z0-9-]+)/g,
  /release (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9-]+?)(?:\.v\d+)? with chart vcluster@/g,
  // The Service of a control plane, as the vCluster CLI and Helm name it: dev.vcluster-dev.svc
  /(?<![a-z0-9-])(?<name>[a-z0-9][a-z0-9-]*)\.(?<namespace>vcluster-\k<name>)(?=[.,:/"' ]|$)/gm,
  /(?:control plane|vCluster) (?<namespace>[a-z0-9-]+)\/(?<name>[a-z0-9-]+)(?= |$)/gm,
  /(?:virtual cluster|[Vv]cluster) "?(?<name>[a-z0-9-]+)"? (?:already exists in|in) namespace (?<namespace>[a-z0-9-]+)/g,
  /virtual cluster "(?<name>[a-z0-9-]+)" has status/g,
  // An object that a policy denies, as Kyverno and Helm name it: StatefulSet/vcluster-dev/dev
  /(?:resource \w+\/|object )(?<namespace>vcluster-(?<name>[a-z0-9-]{1,54}))\/\k<name>\b.{0,400}(?:was blocked|denied (?:the )?request)/g,
  /"vc-config-(?<name>[a-z0-9-]+)"/g,
  /quota: vc-(?<name>[a-z0-9-]+),/g,
  /pods? "(?<name>[a-z0-9-]+)-\d+" is forbidden.*\b(?:syncer|loft-sh\/vcluster)\b/g,
]

function addFromMessages(lines: readonly string[], addCluster: AddCluster): void {
  const text = lines.join('\n')
  for (const pattern of clusterMessagePatterns) {
    for (const { groups } of text.matchAll(pattern)) addCluster(groups?.['name'], groups?.['namespace'])
  }
  const words = text.match(/[a-z0-9][a-z0-9-]*/g) ?? []
  const syncedNames = new Set(words.filter((word) => word.includes('-x-')))
  for (const syncedName of syncedNames) addCluster(findClusterOfSyncedName(syncedName))
}

/** Returns `dev` for `web-x-shop-x-dev`, and undefined for a name that is shortened or not synced. */
function findClusterOfSyncedName(name: string): string | undefined {
  if (isShortenedSyncedName(name)) return undefined
  const maxSearchedLength = 200
  return syncedNamePattern.exec(name.slice(-maxSearchedLength))?.groups?.['cluster']
}

/**
 * Checks whether vCluster has truncated a synced name to the 63 characters that Kubernetes allows, and
 * appended a hash. The cluster name at its end is then incomplete.
 */
export function isShortenedSyncedName(name: string): boolean {
  // The name is one character shorter if the cut ends in a separator, which merges with the hyphen before the
  // hash.
  const isAtLengthLimit = name.length >= 62 && name.length <= 63
  return isAtLengthLimit && /-[0-9a-f]{10}$/.test(name)
}

/** Returns `dev` for the control-plane pod `dev-0` and for the etcd pod `dev-etcd-0`. */
function podNameToClusterName(podName: string): string {
  return stripPodSuffix(podName).replace(/-etcd$/, '')
}

/**
 * Matches the suffix of a Deployment's pod (`-7d9f8b6c5d-x2k4p`), a ReplicaSet (`-7d9f8b6c5d`) or a
 * StatefulSet's pod (`-0`).
 */
const podSuffixPattern = /-[0-9a-f]{6,10}-[a-z0-9]{5}$|-[0-9a-f]{8,10}$|-\d+$/

/**
 * Removes the ordinal or random suffix from the name of a pod or ReplicaSet, which leaves its workload's
 * name.
 */
function stripPodSuffix(name: string): string {
  return name.replace(podSuffixPattern, '')
}

/** Returns `dev` for the labels `app=vcluster,release=dev`. */
export function readReleaseLabel(labelsText: string): string | undefined {
  return /(?<![\w./-])release=([a-z0-9-]+)/.exec(labelsText)?.[1]
}

/** Returns true unless both namespaces are known and differ. */
export function mayBeInNamespace(object: Pick<VirtualCluster, 'namespace'>, namespace?: string): boolean {
  return object.namespace === undefined || namespace === undefined || object.namespace === namespace
}
