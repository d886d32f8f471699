import type { Manifest } from '../../chart/render/chart.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { type DataLocation, findDataLocation } from './data-location.ts'
import { valuePaths } from './paths.ts'
import { type ValuesContext, deriveTopology } from './topology.ts'
import {
  findControlPlaneWorkload,
  findEtcdWorkload,
  hasSeparateCorednsPods,
  buildSyncedCoredns,
  type Workload,
  readAsWorkload,
} from './workloads.ts'

// Collects the workloads of a virtual cluster: its control plane, etcd and CoreDNS. The rules, the diagram,
// the "What if" view, the step list and the summary all read this one model.

export interface ClusterComponents {
  readonly controlPlane: Workload
  /** This is null without deployed etcd. */
  readonly etcd: Workload | null
  /**
   * This is null if CoreDNS has no pods of its own. With private nodes, CoreDNS does have pods, although they
   * run outside the host cluster.
   */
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

  // Nothing renders while Helm rejects the values, but findings and the step list still need the workloads.
  const controlPlaneValues = read.object(values, valuePaths.controlPlaneStatefulSet)
  return {
    controlPlane: approximateWorkload(controlPlaneValues, { hasClaim: topology.dataVolumeKind === 'claim' }),
    etcd: topology.hasEtcdStatefulSet ? approximateEtcdWorkload(values) : null,
    coredns,
  }
}

/**
 * Does the same as `findClusterComponents`, but derives the topology itself. `chartVersion` is a text such as
 * `0.36`.
 */
export function findClusterComponentsInView(
  chartVersion: string,
  {
    effectiveValues,
    manifests,
  }: { readonly effectiveValues: JsonObject; readonly manifests: readonly Manifest[] },
): ClusterComponents {
  const chartMinor = parseMinorNumber(chartVersion) ?? 0
  const topology = deriveTopology(effectiveValues, chartVersion)
  return findClusterComponents({ values: effectiveValues, chartMinor, topology }, manifests)
}

function approximateEtcdWorkload(values: JsonObject): Workload {
  const hasClaim = read.isTrue(values, valuePaths.etcdVolumeClaimEnabled)
  return approximateWorkload(read.object(values, valuePaths.etcdStatefulSet), { hasClaim })
}

/** Builds a workload from a `statefulSet` section of the values, without rendering the chart. */
function approximateWorkload(
  statefulSetValues: JsonObject,
  { hasClaim }: { readonly hasClaim: boolean },
): Workload {
  const customTemplates = read.list(statefulSetValues, ['persistence', 'volumeClaimTemplates'])
  const usesDefaultTemplate = hasClaim && customTemplates.length === 0
  return readAsWorkload({
    spec: {
      replicas: read.number(statefulSetValues, ['highAvailability', 'replicas']) ?? 1,
      template: {
        metadata: { labels: read.object(statefulSetValues, ['pods', 'labels']) },
        spec: {
          ...read.object(statefulSetValues, ['scheduling']),
          volumes: read.list(statefulSetValues, ['persistence', 'dataVolume']),
        },
      },
      volumeClaimTemplates: usesDefaultTemplate
        ? [buildDataClaimTemplate(statefulSetValues)]
        : customTemplates,
    },
  })
}

function buildDataClaimTemplate(statefulSetValues: JsonObject): JsonObject {
  const { size = null, storageClass = null } = read.object(statefulSetValues, ['persistence', 'volumeClaim'])
  return {
    metadata: { name: 'data' },
    spec: { storageClassName: storageClass, resources: { requests: { storage: size } } },
  }
}

/** The volumes that have the data of a virtual cluster: those of etcd, or else those of the control plane. */
export interface DataVolumes {
  readonly location: DataLocation
  readonly count: number
  /** The size is empty unless each pod claims a volume. */
  readonly size: string
  /**
   * The class is empty if no volume is claimed for each pod, or if the host cluster's default class applies.
   */
  readonly storageClass: string
}

export function readClusterDataVolumes({ controlPlane, etcd }: ClusterComponents): DataVolumes {
  const workload = etcd ?? controlPlane
  const location = findDataLocation(workload)
  const claim =
    location.kind === 'claims'
      ? workload.claimTemplates.find(
          (template) => read.scalarAsString(template, ['metadata', 'name']) === location.templateName,
        )
      : undefined
  return {
    location,
    count: workload.replicas,
    size: read.scalarAsString(claim, ['spec', 'resources', 'requests', 'storage']),
    storageClass: read.scalarAsString(claim, ['spec', 'storageClassName']),
  }
}
