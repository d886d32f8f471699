import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { affinityLists } from './anti-affinity.ts'
import { findClusterComponents } from './components.ts'
import { paths } from './paths.ts'
import type { Settings } from './topology.ts'
import { getCorednsLabels, type Labels, type Workload } from './workloads.ts'
import { memoizePerObject } from '../../text/once-for.ts'

// Lists the scheduling settings of the control plane, etcd and CoreDNS with their paths in the values, so
// that rules can report and fix them.

/** A workload with the paths of its settings in the values, for findings and fixes. */
export interface WorkloadSettings extends Workload {
  readonly name: 'control plane' | 'etcd' | 'CoreDNS'
  /** What messages call its pods, translated, such as `control-plane pods`. */
  readonly pods: string
  readonly scheduling: Path
  /** Labels that the chart sets on these pods. Fixes use them in selectors. */
  readonly selector: Labels
  readonly replicasPath: Path
}

/**
 * Lists the control plane, etcd if the chart renders it, and CoreDNS if it runs in its own pods. The result
 * is cached for each context.
 */
export const listWorkloadSettings = memoizePerObject(buildWorkloadsWithPaths)

function buildWorkloadsWithPaths(context: Settings): readonly WorkloadSettings[] {
  const { release, minor, rendering } = context
  const { controlPlane, etcd, coredns } = findClusterComponents(context, rendering?.manifests ?? [])
  return [
    ...attachSettings(controlPlane, {
      name: 'control plane',
      pods: t`control-plane pods`,
      scheduling: [...paths.controlPlane, 'scheduling'],
      selector: { app: 'vcluster', release: release.name },
      replicasPath: paths.replicas,
    }),
    ...attachSettings(etcd, {
      name: 'etcd',
      pods: t`etcd members`,
      scheduling: [...paths.etcd, 'scheduling'],
      selector: { app: 'vcluster-etcd', release: release.name },
      replicasPath: paths.etcdReplicas,
    }),
    ...attachSettings(coredns, {
      name: 'CoreDNS',
      pods: t`CoreDNS pods`,
      scheduling: [...paths.coredns, 'deployment'],
      selector: getCorednsLabels(minor),
      replicasPath: paths.dnsReplicas,
    }),
  ]
}

const attachSettings = (
  workload: Workload | null,
  settings: Pick<WorkloadSettings, 'name' | 'pods' | 'scheduling' | 'selector' | 'replicasPath'>,
): readonly WorkloadSettings[] =>
  workload ? [{ ...workload, ...settings, labels: { ...settings.selector, ...workload.labels } }] : []

/** A pod affinity or anti-affinity term of a workload. */
export interface AffinityTerm {
  readonly workload: WorkloadSettings
  readonly kind: 'podAffinity' | 'podAntiAffinity'
  readonly isRequired: boolean
  /**
   * The path of `listEntry`. A required entry is the term itself, and a preferred one is
   * `{ weight, podAffinityTerm }`.
   */
  readonly path: Path
  readonly item: Json
  readonly term: Json | undefined
  readonly topologyKey: string
}

/** All pod affinity and anti-affinity terms of all workloads. */
export function listAffinityTerms(context: Settings): readonly AffinityTerm[] {
  return listWorkloadSettings(context).flatMap((workload) => listWorkloadTerms(context, workload))
}

function listWorkloadTerms(context: Settings, workload: WorkloadSettings): readonly AffinityTerm[] {
  const terms: AffinityTerm[] = []
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    for (const listKey of [affinityLists.required, affinityLists.preferred]) {
      const listPath = [...workload.scheduling, 'affinity', kind, listKey]
      const isRequired = listKey === affinityLists.required
      for (const [index, item] of read.list(context.values, listPath).entries()) {
        const term = isRequired ? item : read.map(item, ['podAffinityTerm'])
        const topologyKey = read.text(term, ['topologyKey'])
        terms.push({
          workload,
          kind,
          isRequired,
          path: [...listPath, String(index)],
          item,
          term,
          topologyKey,
        })
      }
    }
  }
  return terms
}

export interface SpreadConstraint {
  readonly workload: WorkloadSettings
  readonly path: Path
  readonly item: Json
  readonly topologyKey: string
  /** `DoNotSchedule` or `ScheduleAnyway`. Kubernetes has no default for it. */
  readonly whenUnsatisfiable: string
}

/** All topology spread constraints of all workloads, including the chart default for CoreDNS. */
export function listSpreadConstraints(context: Settings): readonly SpreadConstraint[] {
  return listWorkloadSettings(context).flatMap((workload) => {
    const listPath = [...workload.scheduling, 'topologySpreadConstraints']
    return read.list(context.values, listPath).map((item, index) => ({
      workload,
      path: [...listPath, String(index)],
      item,
      topologyKey: read.text(item, ['topologyKey']),
      whenUnsatisfiable: read.text(item, ['whenUnsatisfiable']),
    }))
  })
}
