import { t } from '../../../../i18n/index.ts'
import type { Json, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { affinityListKeys } from './anti-affinity.ts'
import { findClusterComponents } from '../components.ts'
import { valuePaths } from '../paths.ts'
import type { ValuesContext } from '../topology.ts'
import { getCorednsLabels, type Labels, type Workload } from '../workloads.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'

// Lists the scheduling settings of the control plane, etcd and CoreDNS with their paths in the values, so
// that rules can report and fix them.

/** A workload with the paths of its settings in the values, for findings and fixes. */
export interface WorkloadWithPaths extends Workload {
  readonly name: 'control plane' | 'etcd' | 'CoreDNS'
  /** What messages call its pods, translated, such as `control-plane pods`. */
  readonly podsDisplayName: string
  readonly schedulingPath: Path
  /** Labels that the chart sets on these pods. Fixes use them in selectors. */
  readonly chartPodLabels: Labels
  readonly replicasPath: Path
}

/**
 * Lists the control plane, etcd if the chart renders it, and CoreDNS if it runs in its own pods. The result
 * is cached for each context.
 */
export const listWorkloadsWithPaths = memoizePerObject(buildWorkloadsWithPaths)

function buildWorkloadsWithPaths(context: ValuesContext): readonly WorkloadWithPaths[] {
  const { release, chartMinor, renderedChart } = context
  const { controlPlane, etcd, coredns } = findClusterComponents(context, renderedChart?.manifests ?? [])
  const workloads = [
    toWorkloadWithPaths(controlPlane, {
      name: 'control plane',
      podsDisplayName: t`control-plane pods`,
      schedulingPath: [...valuePaths.controlPlaneStatefulSet, 'scheduling'],
      chartPodLabels: { app: 'vcluster', release: release.name },
      replicasPath: valuePaths.controlPlaneReplicas,
    }),
    toWorkloadWithPaths(etcd, {
      name: 'etcd',
      podsDisplayName: t`etcd members`,
      schedulingPath: [...valuePaths.etcdStatefulSet, 'scheduling'],
      chartPodLabels: { app: 'vcluster-etcd', release: release.name },
      replicasPath: valuePaths.etcdReplicas,
    }),
    toWorkloadWithPaths(coredns, {
      name: 'CoreDNS',
      podsDisplayName: t`CoreDNS pods`,
      schedulingPath: [...valuePaths.coredns, 'deployment'],
      chartPodLabels: getCorednsLabels(chartMinor),
      replicasPath: valuePaths.corednsReplicas,
    }),
  ]
  return workloads.filter((workload) => workload !== null)
}

/** Returns null if the workload does not exist. */
function toWorkloadWithPaths(
  workload: Workload | null,
  namesAndPaths: Pick<
    WorkloadWithPaths,
    'name' | 'podsDisplayName' | 'schedulingPath' | 'chartPodLabels' | 'replicasPath'
  >,
): WorkloadWithPaths | null {
  if (!workload) return null
  const podLabels = { ...namesAndPaths.chartPodLabels, ...workload.podLabels }
  return { ...workload, ...namesAndPaths, podLabels }
}

/** A pod affinity or anti-affinity term of a workload. */
export interface AffinityTerm {
  readonly workload: WorkloadWithPaths
  readonly kind: 'podAffinity' | 'podAntiAffinity'
  readonly isRequired: boolean
  /** The path of `listEntry` in the values. */
  readonly path: Path
  /** A required entry is the term itself. A preferred entry is `{ weight, podAffinityTerm }`. */
  readonly listEntry: Json
  readonly podAffinityTerm: Json | undefined
  readonly topologyKey: string
}

/** All pod affinity and anti-affinity terms of all workloads. */
export function listAffinityTerms(context: ValuesContext): readonly AffinityTerm[] {
  return listWorkloadsWithPaths(context).flatMap((workload) => listWorkloadTerms(context, workload))
}

function listWorkloadTerms(context: ValuesContext, workload: WorkloadWithPaths): readonly AffinityTerm[] {
  const terms: AffinityTerm[] = []
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    for (const listKey of [affinityListKeys.required, affinityListKeys.preferred]) {
      const listPath = [...workload.schedulingPath, 'affinity', kind, listKey]
      const isRequired = listKey === affinityListKeys.required
      for (const [index, listEntry] of read.list(context.values, listPath).entries()) {
        const podAffinityTerm = isRequired ? listEntry : read.object(listEntry, ['podAffinityTerm'])
        const topologyKey = read.string(podAffinityTerm, ['topologyKey'])
        terms.push({
          workload,
          kind,
          isRequired,
          path: [...listPath, String(index)],
          listEntry,
          podAffinityTerm,
          topologyKey,
        })
      }
    }
  }
  return terms
}

export interface SpreadConstraint {
  readonly workload: WorkloadWithPaths
  readonly path: Path
  readonly rawConstraint: Json
  readonly topologyKey: string
  /** `DoNotSchedule` or `ScheduleAnyway`. Kubernetes has no default for it. */
  readonly whenUnsatisfiable: string
}

/** All topology spread constraints of all workloads, including the chart default for CoreDNS. */
export function listSpreadConstraints(context: ValuesContext): readonly SpreadConstraint[] {
  return listWorkloadsWithPaths(context).flatMap((workload) => {
    const listPath = [...workload.schedulingPath, 'topologySpreadConstraints']
    return read.list(context.values, listPath).map((listEntry, index) => ({
      workload,
      path: [...listPath, String(index)],
      rawConstraint: listEntry,
      topologyKey: read.string(listEntry, ['topologyKey']),
      whenUnsatisfiable: read.string(listEntry, ['whenUnsatisfiable']),
    }))
  })
}
