/**
 * The titles and descriptions of the presets on the Start step. A preset is a ready-made configuration, which
 * the page calls a starting point. Their values are in `preset-layers.ts` and `option-layers.ts`, which
 * load after the first paint.
 */

import { type DeploymentMode, isMinorAtLeast } from '../../../core/index.ts'

/** A value that only the user knows. The generated values file has a comment in its place. */
export interface ValueToFillIn {
  /** Dotted path of the setting. */
  readonly path: string
  /** Link text that asks for the value. */
  readonly title: string
}

interface TitledItem<Id extends string> {
  readonly id: Id
  readonly title: string
}

export type PresetId =
  | 'try-out'
  | 'ha'
  | 'ha-embedded'
  | 'throw-away'
  | 'large'
  | 'own-nodes'
  | 'own-database'
  | 'own-etcd'
  | 'own-volume'
  | 'standalone'
  | 'standalone-ha'
  | 'docker'
  | 'docker-workers'

export interface Preset extends TitledItem<PresetId> {
  /** One sentence about its effect for the user. */
  readonly summary: string
  /** The first minor version of the chart that has all of its settings. */
  readonly minChartMinor?: string
  /**
   * The disk space in Gi and the number of nodes that it needs. They are shown before the chart is rendered.
   */
  readonly requiredResources: {
    readonly diskGi: number
    readonly nodeCount: number
    readonly hasExistingVolume?: true
  }
  readonly valueToFillIn?: ValueToFillIn
  /** Missing if the control plane runs as pods. */
  readonly deploymentMode?: DeploymentMode
}

export function isChartTooOldForPreset({ minChartMinor }: Preset, chartMinor: string): boolean {
  return minChartMinor !== undefined && !isMinorAtLeast(chartMinor, minChartMinor)
}

/** The presets that are always shown, most common first. */
export const mainPresets: readonly Preset[] = [
  {
    id: 'ha',
    title: 'Highly available',
    summary: 'Keeps running when a node fails.',
    requiredResources: { diskGi: 30, nodeCount: 3 },
  },
  {
    id: 'try-out',
    title: 'Small',
    summary: 'Keeps its data. Pauses while its pod restarts.',
    requiredResources: { diskGi: 5, nodeCount: 1 },
  },
  {
    id: 'throw-away',
    title: 'Throw-away',
    summary: 'For a quick test. Its data is lost with the pod.',
    requiredResources: { diskGi: 0, nodeCount: 1 },
  },
]

/** Presets for special purposes. */
export const specialPresets: readonly Preset[] = [
  {
    id: 'ha-embedded',
    title: 'HA with fewer pods',
    summary: 'Runs etcd in the control plane. Needs vCluster Platform.',
    requiredResources: { diskGi: 30, nodeCount: 3 },
  },
  {
    id: 'large',
    title: 'Large',
    summary: '4 CPU and 8Gi per replica, higher API and etcd limits. Needs vCluster Platform.',
    requiredResources: { diskGi: 300, nodeCount: 3 },
  },
  {
    id: 'own-nodes',
    title: 'Private nodes',
    summary: 'Workloads run on nodes in your private network. Needs vCluster Platform.',
    minChartMinor: '0.26',
    requiredResources: { diskGi: 60, nodeCount: 3 },
  },
  {
    id: 'own-database',
    title: 'External database',
    summary: 'PostgreSQL or MySQL stores the state. Needs vCluster Platform, paid.',
    requiredResources: { diskGi: 0, nodeCount: 3 },
    valueToFillIn: {
      path: 'controlPlane.backingStore.database.external.dataSource',
      title: 'Enter the database’s address and password',
    },
  },
  {
    id: 'own-etcd',
    title: 'External etcd',
    summary: 'An etcd cluster that you run stores the state.',
    minChartMinor: '0.25',
    requiredResources: { diskGi: 0, nodeCount: 3 },
    valueToFillIn: {
      path: 'controlPlane.backingStore.etcd.external.endpoint',
      title: 'Enter the address of etcd',
    },
  },
  {
    id: 'own-volume',
    title: 'Existing volume',
    summary: 'Mounts an existing volume claim. Limited to one pod.',
    requiredResources: { diskGi: 0, nodeCount: 1, hasExistingVolume: true },
    valueToFillIn: { path: 'controlPlane.statefulSet.persistence.dataVolume', title: 'Enter the claim name' },
  },
]

/**
 * Presets that need no host cluster. Their nodes are machines or containers. The first preset of each
 * deployment mode is the default for that mode.
 */
export const hostlessPresets: readonly Preset[] = [
  {
    id: 'standalone',
    deploymentMode: 'standalone',
    title: 'One control plane',
    summary: 'Other machines join as workers. The API stops while the first one is off.',
    minChartMinor: '0.29',
    requiredResources: { diskGi: 0, nodeCount: 1 },
  },
  {
    id: 'standalone-ha',
    deploymentMode: 'standalone',
    title: 'Three control planes',
    summary: 'Keeps running when a machine fails. Needs vCluster Platform and a load balancer.',
    minChartMinor: '0.29',
    requiredResources: { diskGi: 0, nodeCount: 3 },
  },
  {
    id: 'docker',
    deploymentMode: 'docker',
    title: 'One node',
    summary: 'The whole cluster in one container.',
    minChartMinor: '0.31',
    requiredResources: { diskGi: 0, nodeCount: 1 },
  },
  {
    id: 'docker-workers',
    deploymentMode: 'docker',
    title: 'Three nodes',
    summary: 'Two more containers join as workers.',
    minChartMinor: '0.31',
    requiredResources: { diskGi: 0, nodeCount: 3 },
  },
]

export const allPresets: readonly Preset[] = [...mainPresets, ...specialPresets, ...hostlessPresets]

export type PresetOptionId = 'offline' | 'rootless' | 'untrusted'

/** Additional requirements that the user can choose for any preset. */
export const allPresetOptions: readonly TitledItem<PresetOptionId>[] = [
  { id: 'offline', title: 'No internet access' },
  { id: 'rootless', title: 'Non-root pods only' },
  { id: 'untrusted', title: 'Harden shared nodes' },
]

/**
 * The platform that is assumed for each deployment mode without a host cluster. Docker is treated like kind,
 * whose nodes are containers too.
 */
export const platformByDeploymentMode = { docker: 'kind', standalone: 'bare-metal' } as const
