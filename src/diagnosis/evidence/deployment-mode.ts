import { type DeploymentMode, detectDeploymentMode } from '../../core/cluster/topology/without-host.ts'
import type { JsonObject } from '../../core/text/json.ts'
import type { VirtualClusters } from './clusters.ts'
import type { ParsedOutput } from './evidence.ts'

// Recognises from pasted output that a virtual cluster has no host cluster, because its deployment mode is
// Standalone or the Docker driver.

/** Names that only one deployment mode has. Docker is first, because its containers run Standalone. */
const patterns: readonly (readonly [DeploymentMode, RegExp])[] = [
  [
    'docker',
    /vcluster\.cp\.|vcluster-docker_|--driver[= ]docker|(?:failed to start|info Starting) vCluster standalone|\.vcluster\/docker\/|Created network vcluster\./,
  ],
  [
    'standalone',
    /vcluster\.service\b|install-standalone\.sh|\/etc\/vcluster\/vcluster\.yaml| --standalone\b/,
  ],
]

/**
 * Returns the deployment mode; null if there is a host cluster, or if neither the text nor the values tell.
 */
export function findDeploymentMode(
  values: JsonObject | null,
  evidence: ParsedOutput,
  clustersInText: VirtualClusters,
): DeploymentMode | null {
  // A Standalone cluster is often the host of others, which the text may be about. So the pod or workload of
  // a control plane (`NAME-0`, `NAME-etcd-0`, `NAME-5d9c6b7f4d-x2k4q`) proves a host cluster.
  const isHosted = ({ kind, name }: ParsedOutput['objects'][number]): boolean =>
    /^(?:pod|statefulset|deployment)$/.test(kind) &&
    clustersInText.has(name.replace(/(?:-etcd)?-\d+$|-\w+-\w{5}$/, ''))
  if (evidence.objects.some(isHosted)) return null
  const modeInText =
    patterns.find(([, pattern]) => evidence.allLines.some((line) => pattern.test(line)))?.[0] ?? null
  return modeInText === 'docker' ? modeInText : (detectDeploymentMode(values ?? {}) ?? modeInText)
}

/**
 * Matches the name of a cluster in those of its container, kubectl context and network, and in messages of
 * the CLI.
 */
const dockerNamePattern =
  /(?:vcluster\.cp\.|vcluster-docker_|Starting vCluster standalone |Created network vcluster\.|vCluster (?=\S+ already exists))([a-z0-9][a-z0-9-]{0,62})/

/** Returns the name of the cluster in Docker that a text is about; null if it has none. */
export function findDockerClusterName({ allLines }: ParsedOutput): string | null {
  const line = allLines.find((text) => dockerNamePattern.test(text))
  return dockerNamePattern.exec(line ?? '')?.[1] ?? null
}
