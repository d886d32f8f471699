import {
  type DeploymentMode,
  detectDeploymentModeFromValues,
} from '../../core/cluster/topology/without-host.ts'
import type { DiagnosisInput } from '../input.ts'
import { combineAlternatives } from '../regexp-parts.ts'
import type { VirtualClusters } from './clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence.ts'

// Recognises from pasted output that a virtual cluster has no host cluster, because its deployment mode is
// Standalone or the Docker driver.

const dockerDriverPattern = combineAlternatives([
  /vcluster\.cp\./, // the container `vcluster.cp.dev`
  /vcluster-docker_/, // the kubectl context `vcluster-docker_dev`
  /--driver[= ]docker/,
  // The Docker driver runs Standalone in its containers, and the CLI says so when it starts them.
  /(?:failed to start|info Starting) vCluster standalone/,
  /\.vcluster\/docker\//,
  /Created network vcluster\./,
])

const standalonePattern = combineAlternatives([
  /vcluster\.service\b/,
  /install-standalone\.sh/,
  /\/etc\/vcluster\/vcluster\.yaml/,
  / --standalone\b/,
])

/** Matches what follows `dev` in the pod names `dev-0`, `dev-etcd-0` and `dev-5d9c6b7f4d-x2k4q`. */
const podSuffixPattern = /(?:-etcd)?-\d+$|-\w+-\w{5}$/

/** Matches the text in front of the name of a cluster in Docker. */
const dockerNamePrefixPattern = combineAlternatives([
  /vcluster\.cp\./,
  /vcluster-docker_/,
  /Starting vCluster standalone /,
  /Created network vcluster\./,
  /vCluster (?=\S+ already exists)/,
])

const dockerNamePattern = new RegExp(`(?:${dockerNamePrefixPattern.source})(?<name>[a-z0-9][a-z0-9-]{0,62})`)

/**
 * Returns the deployment mode; null if there is a host cluster, or if neither the text nor the user tells.
 */
export function findDeploymentMode(
  { values, installer }: Pick<DiagnosisInput, 'values' | 'installer'>,
  output: ParsedOutput,
  clustersInText: VirtualClusters,
): DeploymentMode | null {
  // A control plane in a pod proves that there is a host cluster. Signs of Standalone may then come from that
  // host cluster, which can be a Standalone cluster itself.
  const hasHostCluster = output.objects.some((object) => isControlPlaneOnHost(object, clustersInText))
  if (hasHostCluster) return null

  // Docker comes first, because its containers run Standalone, and so show the signs of both modes.
  if (output.allLines.some((line) => dockerDriverPattern.test(line))) return 'docker'
  if (installer?.tool === 'docker' || installer?.tool === 'standalone') return installer.tool
  const modeInValues = detectDeploymentModeFromValues(values ?? {})
  if (modeInValues !== null) return modeInValues
  return output.allLines.some((line) => standalonePattern.test(line)) ? 'standalone' : null
}

/** Checks whether an object is the pod or workload of a control plane. Only a host cluster has those. */
function isControlPlaneOnHost({ kind, name }: PastedObject, clusters: VirtualClusters): boolean {
  if (!['pod', 'statefulset', 'deployment'].includes(kind)) return false
  const clusterName = name.replace(podSuffixPattern, '')
  return clusters.has(clusterName)
}

/** Returns the name of the first cluster in Docker that a text mentions, or null. */
export function findDockerClusterName({ allLines }: ParsedOutput): string | null {
  for (const line of allLines) {
    const name = dockerNamePattern.exec(line)?.groups?.['name']
    if (name !== undefined) return name
  }
  return null
}
