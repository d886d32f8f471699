import type { Catalog } from '../../chart/catalog/catalog.ts'
import { type Manifest, findRenderedObject } from '../../chart/render/chart.ts'
import { type Distro, resolveDistro } from '../../cluster/topology/distro.ts'
import type { Topology } from '../../cluster/topology/topology.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  type VolumeStorage,
  findVolumeStorage,
  type Workload,
} from '../../cluster/topology/workloads.ts'
import type { Config } from '../../config.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { sha256 } from '../../text/go/encodings.ts'
import { truncateBytes } from '../../text/go/print.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import type { DerivedView } from '../../derive-values.ts'
import { read } from '../../text/values/tree.ts'

// A runbook has the commands to install, back up, upgrade and repair one virtual cluster, with its real
// names. This file collects those names (`RunbookContext`) from the rendered manifests, and has the helpers
// that read them.

/** Input for the runbook. */
export interface RunbookInput {
  readonly config: Config
  /** The results of rendering and checking the config. */
  readonly view: Pick<
    DerivedView,
    'manualHostChecks' | 'effectiveValues' | 'findings' | 'manifests' | 'helmRejections'
  >
  /** The catalog of the chart; `chartVersion` is the version to install. */
  readonly catalog: Catalog
  readonly topology: Topology
  /** Flux or Argo CD undo nothing at the moment, so no procedure needs to pause them. */
  readonly isGitOpsPaused?: boolean
  /** The kubectl context of the host cluster, if it is not the current one. */
  readonly context?: string | undefined
}

/** Everything that the sections of a runbook need, with the names from the manifests. */
export interface RunbookContext extends RunbookInput {
  /** The second part of the chart minor: 36 for `0.36`. */
  readonly minor: number
  readonly distro: Distro
  readonly rendered: RenderedObjects
  /** The workload that serves the API. */
  readonly controlPlane: NamedWorkload
  /** Null unless etcd runs as a StatefulSet of its own. */
  readonly deployedEtcd: NamedWorkload | null
  /** The volume with the files of the store; null if the data is outside the control-plane pods. */
  readonly dataVolume: VolumeStorage | null
}

/** A workload with the names that commands use. */
export interface NamedWorkload extends Workload {
  /** In kubectl notation: `statefulset/my-vcluster`. */
  readonly kindAndName: string
  /** Selector of its pods: `app=vcluster,release=my-vcluster`. */
  readonly selector: string
  /** The main container; sidecars follow it. */
  readonly container: JsonObject
  readonly containerName: string
  /** Pod names of a StatefulSet, up to a limit; empty for a Deployment, whose pods have random names. */
  readonly pods: readonly string[]
  /** Claim names for each pod, in the order of `pods`. */
  readonly claimNamesPerPod: readonly (readonly string[])[]
}

/**
 * Returns the value of a `--name=value` argument in a container's command or arguments; the last one counts.
 * Returns an empty string if it is missing.
 */
export function readContainerArgument(container: JsonObject, name: string): string {
  const words = ['command', 'args'].flatMap((key) => read.list(container, [key]).map(String))
  const prefix = `--${name}=`
  return words.findLast((word) => word.startsWith(prefix))?.slice(prefix.length) ?? ''
}

/** Formats labels as a kubectl selector: `app=vcluster,release=my-vcluster`. */
export const formatKubectlSelector = (labels: JsonObject): string =>
  Object.keys(labels)
    .map((key) => `${key}=${read.scalarAsString(labels, [key])}`)
    .join(',')

export const readObjectName = (object: JsonObject): string =>
  read.scalarAsString(object, ['metadata', 'name'])

/**
 * Returns the client port of etcd, from the first headless Service that has one; by default, etcd's usual
 * 2379.
 */
export function findEtcdClientPort({ rendered }: RunbookContext): string {
  const services = ['etcd-headless-service.yaml', 'headless-service.yaml'].map((name) =>
    rendered.firstOfTemplate(name),
  )
  const ports = services.flatMap((service) => (service ? read.objectList(service, ['spec', 'ports']) : []))
  const port = ports.find(({ name }) => name === 'etcd')
  return (port && read.scalarAsString(port, ['targetPort'])) || '2379'
}

/** Checks whether a setting is `true`, as a boolean or a string. */
export const isEffectiveSettingTrue = ({ view }: RunbookContext, path: Path): boolean =>
  read.switchAsString(view.effectiveValues, path) === 'true'

export const syncsNamespaces = (facts: RunbookContext): boolean =>
  isEffectiveSettingTrue(facts, ['sync', 'toHost', 'namespaces', 'enabled'])

/**
 * Joins the parts of a name or label. If it has more than 63 characters, it is cut and ends with a part of
 * its hash. Source: loft-sh/vcluster `SafeConcatName` in pkg/util/translate/translate.go at v0.20.6 to
 * v0.36.1.
 */
export function joinAndShortenName(...parts: readonly string[]): string {
  const fullName = parts.join('-')
  // 52 characters, a hyphen and 10 of the hash make 63. A dot before that hyphen would not be a valid name.
  return fullName.length > 63
    ? `${truncateBytes(52, fullName)}-${sha256(fullName).slice(0, 10)}`.replaceAll('.-', '-')
    : fullName
}

/** Rendered objects by chart template and by kind. */
interface RenderedObjects {
  /** Returns the first object of a template (`etcd-service.yaml`); null if there is none. */
  firstOfTemplate(template: string): JsonObject | null
  /** Returns all objects of a kind, in the order of the chart. */
  ofKind(kind: string): readonly JsonObject[]
}

function indexManifests(manifests: readonly Manifest[]): RenderedObjects {
  return {
    firstOfTemplate: (template) => findRenderedObject(manifests, template),
    ofKind: (kind) => manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [object] : [])),
  }
}

/** The names of objects that the control plane creates when it runs, so that no manifest contains them. */
interface RuntimeNames {
  /** Secret with the certificates; deployed etcd mounts it. */
  readonly certificatesSecret: string
  /** Secret with the administrator's kubeconfig, in the key `config`. */
  readonly kubeConfigSecret: string
  readonly lease: string
  readonly leaseNamespace: string
  /** Suffix of the leader's pod name in the Lease. */
  readonly leaseHolderSuffix: string
}

/**
 * Sources: loft-sh/vcluster pkg/certs/ensure.go, pkg/util/kubeconfig/kubeconfig.go,
 * pkg/leaderelection/leaderelection.go at v0.20.6 to v0.36.1. Up to 0.28,
 * `experimental.syncSettings.targetNamespace` sets the namespace of the Lease.
 */
export function getSecretAndLeaseNames({ config, view, minor }: RunbookContext): RuntimeNames {
  const { name, namespace } = config.release
  const targetNamespace = read.scalarAsString(view.effectiveValues, [
    'experimental',
    'syncSettings',
    'targetNamespace',
  ])
  return {
    certificatesSecret: `${name}-certs`,
    kubeConfigSecret: `vc-${name}`,
    lease: joinAndShortenName('vcluster', name, 'controller'),
    leaseNamespace: minor <= 28 && targetNamespace !== '' ? targetNamespace : namespace,
    leaseHolderSuffix: '-external-vcluster-controller',
  }
}

/** A key of a Secret in the namespace of the release. */
export interface SecretKey {
  readonly secret: string
  readonly key: string
}

/**
 * Returns the key of a file in a Secret volume, which `items` may rename; empty if the volume does not have
 * it.
 */
function findSecretKey(volume: JsonObject, path: string): string {
  const items = read.objectList(volume, ['secret', 'items'])
  if (items.length === 0) return path
  return read.scalarAsString(items.find((item) => item['path'] === path) ?? {}, ['key'])
}

/**
 * Returns the Secret and key behind a file in a container; null if it does not come from a Secret. The
 * innermost mount counts.
 */
export function findSecretOfFile({ containers, podSpec }: Workload, file: string): SecretKey | null {
  const mounts = read
    .objectList(containers[0], ['volumeMounts'])
    .map((mount) => ({
      volume: read.scalarAsString(mount, ['name']),
      path: read.scalarAsString(mount, ['mountPath']).replace(/\/+$/, ''),
      subPath: read.scalarAsString(mount, ['subPath']),
    }))
    .filter(({ path }) => file === path || file.startsWith(`${path}/`))
    .toSorted((a, b) => b.path.length - a.path.length)
  const mount = mounts[0]
  if (!mount) return null
  const volume = read.objectList(podSpec, ['volumes']).find(({ name }) => name === mount.volume)
  const secret = volume ? read.scalarAsString(volume, ['secret', 'secretName']) : ''
  if (!volume || secret === '') return null
  const pathInVolume = [mount.subPath, file.slice(mount.path.length + 1)]
    .filter((part) => part !== '')
    .join('/')
  const key = findSecretKey(volume, pathInVolume)
  // The key of a Secret cannot contain a slash, so such a path is not one.
  return key === '' || key.includes('/') ? null : { secret, key }
}

export const listNamedWorkloads = ({
  controlPlane,
  deployedEtcd,
}: RunbookContext): readonly NamedWorkload[] => (deployedEtcd ? [controlPlane, deployedEtcd] : [controlPlane])

/** Lists the volume claims of a workload in kubectl notation. */
export const listVolumeClaimRefs = ({ claimNamesPerPod }: NamedWorkload): readonly string[] =>
  claimNamesPerPod.flat().map((claim) => `pvc/${claim}`)

/**
 * Commands that name more pods would be too long to be useful. The charts' certificates cover no more than 20
 * etcd members anyway.
 */
const maxListedPods = 20

/** Adds what commands need to address a workload, its pods and its claims; null without a container. */
function describeForKubectl(workload: Workload | null): NamedWorkload | null {
  const container = workload?.containers[0]
  if (!workload || !container) return null
  const { kind, name, replicas, matchLabels, claimTemplates } = workload
  const count = kind === 'StatefulSet' ? Math.min(Math.max(replicas, 0), maxListedPods) : 0
  const pods = Array.from({ length: count }, (_, index) => `${name}-${index}`)
  const templates = claimTemplates.map(readObjectName)
  return {
    ...workload,
    kindAndName: `${kind.toLowerCase()}/${name}`,
    selector: formatKubectlSelector(matchLabels),
    container,
    containerName: read.scalarAsString(container, ['name']),
    pods,
    claimNamesPerPod: pods.map((podName) => templates.map((template) => `${template}-${podName}`)),
  }
}

/** Collects what the sections need; null if the chart renders no control plane. */
export function collectRunbookContext(input: RunbookInput): RunbookContext | null {
  const { view, catalog, topology } = input
  const rendered = indexManifests(view.manifests)
  const minor = parseMinorNumber(catalog.minor) ?? 0
  const controlPlane = describeForKubectl(findControlPlaneWorkload(view.manifests))
  if (!controlPlane) return null
  const isStoreInControlPlane = topology.store === 'sqlite' || topology.store === 'embedded-etcd'
  return {
    ...input,
    minor,
    distro: resolveDistro(view.effectiveValues, minor),
    rendered,
    controlPlane,
    deployedEtcd: describeForKubectl(findEtcdWorkload(view.manifests)),
    dataVolume: isStoreInControlPlane ? findVolumeStorage(controlPlane, 'data') : null,
  }
}
