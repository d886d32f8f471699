import {
  asMap,
  findViewComponents,
  describeDataVolumes,
  resolveDeploymentMode,
  type JsonObject,
  poolLabels,
  deriveTopology,
  type DerivedView,
} from '../../core/index.ts'
import { modelInstallation, packWorkloadTightly } from '../../core/cluster/failures/index.ts'
import { t } from '../../i18n/index.ts'
import { describeAccess } from './access/methods.ts'
import { getDottedValue } from '../form/conditions.ts'
import { listStepFields } from './field-index.ts'
import { workloadPaths, describeNodeSpread } from '../form/components.ts'
import { questions } from '../questions/index.ts'
import { summariseIsolation } from './isolation/step.ts'
import { podsAndImageStep } from './pods/step.ts'
import { summariseWorkloads } from './workloads/step.ts'
import { describeBackingStore } from './backing-store/choice.ts'
import { formatQuantityWithSpace, toTextOrFallback } from '../form/words.ts'
import { describeReplicas } from './high-availability/choice.ts'
import type { Config } from '../../core/config.ts'

// Writes the short summary that the list of steps shows for each wizard step, such as "3 × 10 Gi, gp3" for
// Persistence.

/** Lists the control plane, and etcd if it has its own pods. */
const listPodComponents = (effective: JsonObject, chart: string): readonly ('controlPlane' | 'etcd')[] =>
  deriveTopology(effective, chart).hasEtcdStatefulSet ? ['controlPlane', 'etcd'] : ['controlPlane']

/** Describes the volumes that store the state: `3 × 10 Gi, gp3`. */
function summariseDataVolumes(view: DerivedView, config: Config): string {
  const { location, count, ...claim } = describeDataVolumes(findViewComponents(config.chart, view))
  if (location.kind === 'emptyDir') return t`No volumes`
  if (location.kind === 'hostPath') return t`${location.path} on the node`
  if (location.kind === 'claim') return `${t`Existing claim`} ${location.name}`
  if (location.kind === 'other')
    return 'persistentVolumeClaim' in location.volume ? t`Existing claim` : t`Your own volume`
  const [size, name] = [formatQuantityWithSpace(claim.size), claim.storageClass || t`default class`]
  return count === 1 ? `${size}, ${name}` : `${count} × ${size}, ${name}`
}

const describePool = (name: string): string => (name === '' ? t`A node pool` : t`Pool ${name}`)

/**
 * Describes the node selectors as kubectl prints them, and how the pods are spread:
 * `pool=infra, one per node`.
 */
function describePlacement(view: DerivedView, config: Config): string {
  const { effective } = view
  const components = listPodComponents(effective, config.chart)
  const schedulingPaths = [
    ...components.map((component) => `${workloadPaths[component]}.scheduling`),
    workloadPaths.coredns,
  ]
  const labels = schedulingPaths.flatMap((path) => {
    const selector = getDottedValue(effective, `${path}.nodeSelector`)
    return Object.entries(asMap(selector)).map(([key, value]) =>
      poolLabels.includes(key)
        ? describePool(toTextOrFallback(value, ''))
        : `${key}=${toTextOrFallback(value, '')}`,
    )
  })

  const hasOnePodPerNode = checkOnePodPerNode(view, config)
  // `differentSpread` is set only if the control plane and etcd are spread differently.
  const [spread = '', differentSpread] = new Set(
    components.map((component) =>
      hasOnePodPerNode.get(component) ? t`one per node` : describeNodeSpread(effective, component),
    ),
  )
  const mayDnsShareNode = spread === t`one per node` && hasOnePodPerNode.get('coredns') === false

  if (labels.length > 0) {
    const omitsSpread = differentSpread || mayDnsShareNode || spread === t`any node`
    return [...new Set(labels), ...(omitsSpread ? [] : [spread])].join(', ')
  }
  // Rules that keep replicas apart have no effect on single pods.
  if (differentSpread && view.manifests.length > 0 && hasOnePodPerNode.size === 0) return t`Any node`
  if (differentSpread) return t`Varies by component`
  if (mayDnsShareNode) return t`DNS may share a node`
  if (spread === t`one per node`) return t`One replica per node`
  return spread.charAt(0).toUpperCase() + spread.slice(1)
}

/**
 * Checks, for each component with several pods, whether every pod has a node of its own even in the worst
 * placement.
 */
function checkOnePodPerNode(view: DerivedView, config: Config): ReadonlyMap<string, boolean> {
  const { workloads = [], nodes = [] } = modelInstallation(config, view) ?? {}
  const replicatedWorkloads = workloads.filter(({ replicaCount }) => replicaCount > 1)
  // `together` is the highest number of its pods on one node.
  return new Map(
    replicatedWorkloads.map((workload) => [
      workload.component,
      packWorkloadTightly(workload, nodes).maxPodsOnOneNode <= 1,
    ]),
  )
}

const podStepPaths = [...new Set(listStepFields(podsAndImageStep).map(({ path }) => path))]

/** The functions that summarise the fields of a step, by step ID. */
const summarisersByStep: Readonly<Record<string, (view: DerivedView, config: Config) => string>> = {
  access: describeAccess,
  scheduling: describePlacement,
  persistence: summariseDataVolumes,
  workloads: summariseWorkloads,
  isolation: summariseIsolation,
  'pods-and-image': ({ minimalOverrides }) => {
    const count = podStepPaths.filter((path) => getDottedValue(minimalOverrides, path) !== undefined).length
    if (count === 0) return t`Defaults`
    return count === 1 ? t`1 setting` : t`${count} settings`
  },
}

/** Returns the summary of a step's fields and answers, or an empty text if there is none. */
export const summariseStep = (step: string, view: DerivedView, config: Config): string =>
  [
    summarisersByStep[step]?.(view, config),
    ...questions
      .filter((question) => question.step === step)
      .map(({ describeForStepList }) => describeForStepList?.({ config, view })),
  ]
    .filter(Boolean)
    .join(', ')

/** Describes the config for the row "Your own values" on Start: `SQLite · One replica · 50 Gi, gp3`. */
export const describeOwnValues = (view: DerivedView, config: Config): string =>
  [
    describeBackingStore({ config, view }),
    ...(resolveDeploymentMode(config)
      ? []
      : [describeReplicas(view, config), summariseDataVolumes(view, config)]),
  ].join(' · ')
