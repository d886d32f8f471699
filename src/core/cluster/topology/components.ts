import type { Manifest } from '../../chart/render/chart.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { type DataLocation, findDataLocation } from './data-location.ts'
import { paths } from './paths.ts'
import { type ValuesContext, deriveTopology } from './topology.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  hasSeparateCorednsPods,
  buildSyncedCoredns,
  type Workload,
  readAsWorkload,
} from './workloads.ts'

/**
 * The workloads of a virtual cluster. The rules, diagram, "What if" view, step list and summary all read this
 * one model.
 */
export interface ClusterComponents {
  readonly controlPlane: Workload
  /** Null without deployed etcd. */
  readonly etcd: Workload | null
  /** Null if CoreDNS has no pods of its own. With private nodes, they do not run on the host cluster. */
  readonly coredns: Workload | null
}

/** Reads the components from the rendered objects, and adds CoreDNS as the syncer will create it. */
export function findClusterComponents(
  { values, chartMinor, topology }: Omit<ValuesContext, 'release'>,
  manifests: readonly Manifest[],
): ClusterComponents {
  const coredns = hasSeparateCorednsPods(values) ? buildSyncedCoredns(values, chartMinor) : null
  const controlPlane = findControlPlaneWorkload(manifests)
  if (controlPlane) return { controlPlane, etcd: findEtcdWorkload(manifests), coredns }
  // Nothing was rendered. `topology.data` says what holds the data, and `topology.etcd` whether etcd is
  // deployed.
  return {
    controlPlane: approximateWorkload(
      read.object(values, paths.controlPlaneStatefulSet),
      topology.dataVolumeKind === 'claim',
    ),
    etcd: topology.hasEtcdStatefulSet
      ? approximateWorkload(
          read.object(values, paths.etcdStatefulSet),
          read.isTrue(values, paths.etcdVolumeClaimEnabled),
        )
      : null,
    coredns,
  }
}

/**
 * Approximates a workload from its settings. Nothing renders while Helm rejects the values, but findings and
 * the step list still need one.
 */
function approximateWorkload(settings: JsonObject, hasClaim: boolean): Workload {
  const { size = null, storageClass = null } = read.object(settings, ['persistence', 'volumeClaim'])
  const claim = {
    metadata: { name: 'data' },
    spec: { storageClassName: storageClass, resources: { requests: { storage: size } } },
  }
  const templates = read.list(settings, ['persistence', 'volumeClaimTemplates'])
  return readAsWorkload({
    spec: {
      replicas: read.number(settings, ['highAvailability', 'replicas']) ?? 1,
      template: {
        metadata: { labels: read.object(settings, ['pods', 'labels']) },
        spec: {
          ...read.object(settings, ['scheduling']),
          volumes: read.list(settings, ['persistence', 'dataVolume']),
        },
      },
      volumeClaimTemplates: templates.length === 0 && hasClaim ? [claim] : templates,
    },
  })
}

/** Calls `findClusterComponents` for a derived `View`. `chart` is a minor version such as `0.36`. */
export const findViewComponents = (
  chart: string,
  { effective, manifests }: { readonly effective: JsonObject; readonly manifests: readonly Manifest[] },
): ClusterComponents =>
  findClusterComponents(
    {
      values: effective,
      chartMinor: parseMinorNumber(chart) ?? 0,
      topology: deriveTopology(effective, chart),
    },
    manifests,
  )

/** The volumes of etcd, or else those of the control plane. */
export interface DataVolumes {
  readonly location: DataLocation
  readonly count: number
  /** Empty unless each pod claims a volume. An empty class is the host's default. */
  readonly size: string
  readonly storageClass: string
}

export function describeDataVolumes({ controlPlane, etcd }: ClusterComponents): DataVolumes {
  const workload = etcd ?? controlPlane
  const location = findDataLocation(workload)
  const claim = workload.claimTemplates.find(
    (template) =>
      location.kind === 'claims' &&
      read.scalarAsString(template, ['metadata', 'name']) === location.templateName,
  )
  return {
    location,
    count: workload.replicas,
    size: read.scalarAsString(claim, ['spec', 'resources', 'requests', 'storage']),
    storageClass: read.scalarAsString(claim, ['spec', 'storageClassName']),
  }
}
