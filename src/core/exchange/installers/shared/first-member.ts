import { type Manifest, findRenderedObject } from '../../../chart/render/chart.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { findControlPlaneWorkload } from '../../../cluster/topology/workloads.ts'
import type { Release } from '../../../config.ts'
import type { Path } from '../../../text/json.ts'
import { formatCommandText, type ShellOption, type ShellWord } from '../../../text/shell/command.ts'
import { read } from '../../../text/values/tree.ts'
import type { ChartVersionOrDetails } from './commands.ts'

// With embedded etcd, each replica of the control plane is an etcd member. A new control plane is then
// installed in two stages: first with 1 replica, then with all. This file decides when that is needed, and
// has the commands for the first stage.

/** The members of embedded etcd: the pods of the control plane. */
interface EtcdMembers {
  /** The StatefulSet as kubectl names it: `statefulset/NAME`. */
  readonly statefulSetRef: string
  readonly count: number
}

/**
 * Checks whether a new control plane must start with one replica. If several members of embedded etcd start
 * together, each could form its own cluster. No version is known to be safe, because the code is not public.
 *
 * Sources: loft-sh/vcluster-docs sizing-and-performance.mdx, "Bootstrap replica order"; loft-sh/vcluster
 * pkg/pro/embedded_etcd.go@v0.36.1.
 */
export const mustStartWithOneMember = (hasEmbeddedEtcd: boolean, replicas: number): boolean =>
  hasEmbeddedEtcd && replicas > 1

/**
 * Returns the members of embedded etcd that must not start together. Returns null for an upgrade, another
 * backing store, or a single replica.
 */
export function findNewEtcdMembers(
  manifests: readonly Manifest[],
  { isUpgrade }: Pick<Release, 'isUpgrade'>,
): EtcdMembers | null {
  const service = findRenderedObject(manifests, 'headless-service.yaml')
  const controlPlane = findControlPlaneWorkload(manifests)
  // The chart adds the port `peer` to the headless Service only for embedded etcd.
  const hasEmbeddedEtcd =
    service !== null && read.objectList(service, ['spec', 'ports']).some(({ name }) => name === 'peer')
  if (isUpgrade || !controlPlane) return null
  if (!mustStartWithOneMember(hasEmbeddedEtcd, controlPlane.replicas)) return null
  return { statefulSetRef: `statefulset/${controlPlane.name}`, count: controlPlane.replicas }
}

/** Returns the command that waits until a StatefulSet has that many ready replicas. */
export const formatWaitForReadyReplicas = (
  statefulSetRef: ShellWord,
  readyReplicas: number,
  namespace: ShellWord,
): string =>
  formatCommandText(
    'kubectl wait',
    statefulSetRef,
    ['--for', `jsonpath={.status.readyReplicas}=${readyReplicas}`],
    ['--timeout', '10m'],
    ['--namespace', namespace],
  )

/**
 * Formats a path as a key for Helm's `--set`. Dots within a key are escaped, because a dot separates keys
 * there.
 */
const formatSetKey = (path: Path): string => path.map((key) => key.replaceAll('.', String.raw`\.`)).join('.')

/**
 * Returns the path of the control plane's replicas. A company's wrapper chart may nest all values below extra
 * keys.
 */
export function getChartReplicasPath(chart: ChartVersionOrDetails): Path {
  // A string is only a version, such as `0.36.1`, and means the public chart.
  const isPublicChartVersion = typeof chart === 'string'
  const wrapperKeys = isPublicChartVersion ? [] : (chart.userChart?.valuesPrefix ?? [])
  return [...wrapperKeys, ...valuePaths.controlPlaneReplicas]
}

/** Returns the `--set` option for the number of replicas, which overrides the values files. */
export const buildReplicasOption = (chart: ChartVersionOrDetails, count: number): ShellOption => [
  '--set',
  `${formatSetKey(getChartReplicasPath(chart))}=${count}`,
]

/**
 * Returns a sed command that prints files with Helm values, changed to 1 replica of the control plane. It
 * relies on the layout of the files that we generate.
 */
export const formatOneReplicaValuesFilter = (...fileNames: readonly string[]): string =>
  formatCommandText('sed', '/highAvailability:/,/replicas:/s/replicas: .*/replicas: 1/', ...fileNames)

/**
 * Returns a sed command that prints rendered manifests, changed to 1 replica of the StatefulSet. Without
 * files, it reads standard input.
 */
export const formatOneReplicaManifestsFilter = (...fileNames: readonly string[]): string =>
  formatCommandText('sed', '/^kind: StatefulSet/,/replicas:/s/replicas: .*/replicas: 1/', ...fileNames)

/** Joins commands with pipes, such as one of the sed commands above and `kubectl apply`. */
export const formatPipeline = (...commands: readonly string[]): string => commands.join(' |\n  ')
