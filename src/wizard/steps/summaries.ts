import {
  chartTitle,
  isObject,
  topologyOf,
  type Config,
  type JsonObject,
  type View,
  deploymentModeOf,
} from '../../core/index.ts'
import { installationOf, worstCaseOf, worstSpread } from '../../core/cluster/failures/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { accessText } from './access/methods.ts'
import { distroIn, platforms, valueAt } from '../form/conditions.ts'
import { fieldsOf, pages } from './pages.ts'
import { spreadText, replicasOf, claimsDisks } from '../form/components.ts'
import { allPresets } from './start/presets.ts'
import { isolationSummary } from './isolation/step.ts'
import { workloadsSummary } from './workloads/step.ts'
import { stores } from './backing-store/stores.ts'
import { quantityText, textWords } from '../form/words.ts'
import { startAnswer } from './start/promises.ts'

type ViewReader<Result> = (view: View, config: Config) => Result

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'

/** Distro and Kubernetes version: `k8s 1.36`; only the distro if the host cluster decides. */
function kubernetes(effective: JsonObject): string {
  const distro = distroIn(effective)
  const path = `controlPlane.distro.${distro}`
  const tag =
    textWords(valueAt(effective, `${path}.version`), '') ||
    textWords(valueAt(effective, `${path}.image.tag`), '')
  return [distro, ...(/\d+\.\d+/.exec(tag) ?? [])].join(' ')
}

const storeOf = (effective: JsonObject, chart: string): string => {
  const { store } = topologyOf(effective, chart)
  return translate(stores.find(({ id }) => id === store)?.title ?? store)
}

/** The control plane, and etcd if it has its own pods. */
const partsOf = (effective: JsonObject, chart: string): readonly ('controlPlane' | 'etcd')[] =>
  topologyOf(effective, chart).etcd ? ['controlPlane', 'etcd'] : ['controlPlane']

/** The component whose volumes store the state; null if none does. */
function keeper(view: View, config: Config): 'etcd' | 'controlPlane' | null {
  if (topologyOf(view.effective, config.chart).etcd)
    return valueAt(view.effective, `${etcd}.persistence.volumeClaim.enabled`) === false ? null : 'etcd'
  return claimsDisks(config, view) ? 'controlPlane' : null
}

/** The volumes that store the state: `3 × 10 Gi, gp3`. */
function disks(view: View, config: Config): string {
  const part = keeper(view, config)
  if (part === null) return t`No volumes`
  const claim = `${part === 'etcd' ? etcd : controlPlane}.persistence.volumeClaim`
  const size = quantityText(valueAt(view.effective, `${claim}.size`))
  const count = replicasOf(view.effective, part)
  const name = textWords(valueAt(view.effective, `${claim}.storageClass`), t`default class`)
  return count === 1 ? `${size}, ${name}` : `${count} × ${size}, ${name}`
}

/** Node selectors as kubectl prints them, and how the pods are spread: `pool=infra, one per node`. */
function placement(view: View, config: Config): string {
  const { effective } = view
  const parts = partsOf(effective, config.chart)
  const homes = parts.map((part) => `${part === 'etcd' ? etcd : controlPlane}.scheduling`)
  const labels = [...homes, 'controlPlane.coredns.deployment'].flatMap((home) => {
    const selector = valueAt(effective, `${home}.nodeSelector`)
    return Object.entries(isObject(selector) ? selector : {}).map(
      ([key, value]) => `${key}=${textWords(value, '')}`,
    )
  })
  const isApart = apartness(view, config)
  const [spread = '', other] = new Set(
    parts.map((part) => (isApart.get(part) ? t`one per node` : spreadText(effective, part))),
  )
  const isDnsBehind = spread === t`one per node` && isApart.get('coredns') === false
  if (labels.length > 0)
    return [...new Set(labels), ...(other || isDnsBehind || spread === t`any node` ? [] : [spread])].join(
      ', ',
    )
  if (other) return t`Varies by component`
  if (isDnsBehind) return t`DNS may share a node`
  return spread === t`one per node`
    ? t`One replica per node`
    : spread.charAt(0).toUpperCase() + spread.slice(1)
}

/** For each component with several pods: whether each has a node of its own in the worst placement. */
function apartness(view: View, config: Config): ReadonlyMap<string, boolean> {
  const { workloads = [], nodes = [] } = installationOf(config, view) ?? {}
  const several = workloads.filter(({ count }) => count > 1)
  return new Map(several.map((workload) => [workload.part, worstSpread(workload, nodes).together <= 1]))
}

/** `3 replicas, etcd × 3` */
function replicaCounts({ effective }: View, { chart }: Config): string {
  const count = replicasOf(effective, 'controlPlane')
  const replicas = count === 1 ? t`One replica` : t`${count} replicas`
  return topologyOf(effective, chart).etcd ? `${replicas}, etcd × ${replicasOf(effective, 'etcd')}` : replicas
}

/** How many nodes may fail in the worst placement. Without manifests, only the replicas are known. */
function availability(view: View, config: Config): string {
  const { shortage } = view
  if (shortage?.needed) return t`${shortage.nodes} of ${shortage.needed} nodes`
  const installation = installationOf(config, view)
  if (!installation) return replicaCounts(view, config)
  const { tone, failures } = worstCaseOf(installation)
  if (tone === 'error') {
    const workloads = installation.workloads.filter(({ part }) => part !== 'coredns')
    return worstCaseOf({ ...installation, workloads }).tone === 'error' ? t`The API is down` : t`DNS is down`
  }
  return (
    [t`No node may fail`, t`One node may fail`, t`Two nodes may fail`][failures] ??
    t`${failures} nodes may fail`
  )
}

const countSet = (step: string, minimal: JsonObject): number => {
  const found = pages.find(({ id }) => id === step)
  const paths = new Set(found ? fieldsOf(found).map(({ path }) => path) : [])
  return [...paths].filter((path) => valueAt(minimal, path) !== undefined).length
}

const lines: Readonly<Record<string, ViewReader<string>>> = {
  start: (view, config) => {
    const answer = startAnswer({ config, view })
    const preset = allPresets.find(({ id }) => id === answer)
    const place = deploymentModeOf(config) ? null : platforms.find(({ id }) => id === config.cluster.platform)
    return [
      preset ? translate(preset.title) : t`Your own values`,
      ...(place ? [translate(place.title)] : []),
    ].join(', ')
  },
  distro: ({ effective }, { chart }) => `${kubernetes(effective)}, vCluster ${chartTitle(chart)}`,
  access: accessText,
  'backing-store': ({ effective }, { chart }) => storeOf(effective, chart),
  'high-availability': availability,
  scheduling: placement,
  persistence: disks,
  workloads: workloadsSummary,
  isolation: isolationSummary,
  'pods-and-image': ({ minimal }) => {
    const count = countSet('pods-and-image', minimal)
    if (count === 0) return t`Defaults`
    return count === 1 ? t`1 setting` : t`${count} settings`
  },
}

/** A short summary of a step for the step list; empty if there is none. */
export const summaryOf = (step: string, view: View, config: Config): string =>
  lines[step]?.(view, config) ?? ''

/** What tells values apart from the starting points: `SQLite · One replica · 50 Gi, gp3`. */
export const ownValuesText = (view: View, config: Config): string =>
  [
    storeOf(view.effective, config.chart),
    ...(deploymentModeOf(config) ? [] : [replicaCounts(view, config), disks(view, config)]),
  ].join(' · ')
