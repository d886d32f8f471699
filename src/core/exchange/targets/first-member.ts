import { type Manifest, renderedBy } from '../../chart/render/chart.ts'
import { paths } from '../../cluster/topology/paths.ts'
import { controlPlaneIn } from '../../cluster/topology/workloads.ts'
import type { Release } from '../../config.ts'
import type { Path } from '../../text/json.ts'
import { commandText, type Option, type Word } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import type { InstalledChart } from './commands.ts'

/** The members of embedded etcd: the pods of the control plane. */
interface EtcdMembers {
  readonly ref: string
  readonly count: number
}

/**
 * Whether a new control plane must start with one replica: each member of embedded etcd could form its own cluster. No version is known to
 * be safe, because the code is not public (loft-sh/vcluster-docs sizing-and-performance.mdx, "Bootstrap replica order"; loft-sh/vcluster
 * pkg/pro/embedded_etcd.go@v0.36.1).
 */
export const startsWithOneMember = (isEmbedded: boolean, replicas: number): boolean =>
  isEmbedded && replicas > 1

/** The members of embedded etcd that must not start together. Null if the release exists, or has fewer. */
export function newMembers(
  manifests: readonly Manifest[],
  { isUpgrade }: Pick<Release, 'isUpgrade'>,
): EtcdMembers | null {
  const service = renderedBy(manifests, 'headless-service.yaml')
  const controlPlane = controlPlaneIn(manifests)
  const isEmbedded =
    service !== null && read.maps(service, ['spec', 'ports']).some(({ name }) => name === 'peer')
  return !isUpgrade && controlPlane && startsWithOneMember(isEmbedded, controlPlane.replicas)
    ? { ref: `statefulset/${controlPlane.name}`, count: controlPlane.replicas }
    : null
}

/** Waits until so many members are ready. */
export const waitForMembers = (ref: Word, ready: number, namespace: Word): string =>
  commandText(
    'kubectl wait',
    ref,
    ['--for', `jsonpath={.status.readyReplicas}=${ready}`],
    ['--timeout', '10m'],
    ['--namespace', namespace],
  )

/** Keys of Helm's `--set`, in which a dot separates keys. */
const setKey = (path: Path): string => path.map((key) => key.replaceAll('.', String.raw`\.`)).join('.')

/** Where the values have the number of replicas; a company's chart may have all values below some keys. */
export const replicasPathOf = (chart: InstalledChart): Path => [
  ...(typeof chart === 'string' ? [] : (chart.own?.below ?? [])),
  ...paths.replicas,
]

/** The option that sets the number of replicas, whatever the values files say. */
export const replicasOption = (chart: InstalledChart, count: number): Option => [
  '--set',
  `${setKey(replicasPathOf(chart))}=${count}`,
]

/** Prints our files with one replica. Only the files that we write have this form. */
const edits = {
  values: '/highAvailability:/,/replicas:/s/replicas: .*/replicas: 1/',
  manifests: '/^kind: StatefulSet/,/replicas:/s/replicas: .*/replicas: 1/',
} as const

export const printOneReplica = (content: keyof typeof edits, ...files: readonly string[]): string =>
  commandText('sed', edits[content], ...files)

/** Commands that pass their output to the next one. */
export const pipedText = (...commands: readonly string[]): string => commands.join(' |\n  ')
