import {
  getAtPath,
  isMinorAtLeast,
  type Json,
  type JsonObject,
  setAtPath,
  toSetOrUnsetEdit,
  unsetAtPath,
  type Licence,
  type ClusterPurpose,
  type Edit,
  type Platform,
  platformIds,
  platformTitles,
} from '../../core/index.ts'
import type { ConfigCondition } from './step.ts'

// Building blocks for the wizard's steps: conditions that decide when a field is shown, helpers for dotted
// paths such as `controlPlane.distro.k8s`, and the lists of distributions, purposes, licenses and platforms.

interface DistroInfo {
  readonly id: 'k8s' | 'k3s' | 'k0s'
  readonly title: string
  /** Dotted path of the switch. The chart uses k8s if all switches are off. */
  readonly enabledPath: string
  /** Dotted path of its settings, which are removed when another distribution is chosen. */
  readonly settingsPath: string
  /** Last minor version of the chart that has it; unset if the newest does. */
  readonly lastChartMinor?: string
}

/**
 * The distributions in display order. Source: the published charts.
 * @checked 2026-12-17
 */
export const distros: readonly DistroInfo[] = [
  {
    id: 'k8s',
    title: 'Kubernetes',
    enabledPath: 'controlPlane.distro.k8s.enabled',
    settingsPath: 'controlPlane.distro.k8s',
  },
  {
    id: 'k3s',
    title: 'k3s',
    enabledPath: 'controlPlane.distro.k3s.enabled',
    settingsPath: 'controlPlane.distro.k3s',
    lastChartMinor: '0.32',
  },
  {
    id: 'k0s',
    title: 'k0s',
    enabledPath: 'controlPlane.distro.k0s.enabled',
    settingsPath: 'controlPlane.distro.k0s',
    lastChartMinor: '0.25',
  },
]

/**
 * Returns the distribution that the values switch on. If several are on, k0s wins over k3s, and k3s over k8s.
 */
export const readDistroId = (values: JsonObject): DistroInfo['id'] =>
  distros.findLast(({ enabledPath }) => getDottedValue(values, enabledPath) === true)?.id ?? 'k8s'

/** The purposes of a virtual cluster, in display order. The config stores the purpose as `intent`. */
export const intents: readonly { readonly id: ClusterPurpose; readonly title: string }[] = [
  { id: 'development', title: 'Development' },
  { id: 'staging', title: 'Staging' },
  { id: 'production', title: 'Production' },
]

export const licences: readonly { readonly id: Licence; readonly title: string }[] = [
  { id: 'none', title: 'None' },
  { id: 'free', title: 'Free tier' },
  { id: 'paid', title: 'Paid' },
]

/** The host platforms in display order. */
export const platforms: readonly { readonly id: Platform; readonly title: string }[] = platformIds.map(
  (id) => ({ id, title: id === 'other' ? 'Other' : platformTitles[id] }),
)

/** Holds if all conditions hold. */
export const allOf =
  (...conditions: readonly ConfigCondition[]): ConfigCondition =>
  (config, view) =>
    conditions.every((condition) => condition(config, view))

/** Holds if the condition does not. */
export const not =
  (condition: ConfigCondition): ConfigCondition =>
  (config, view) =>
    !condition(config, view)

/** Holds for every config. */
export const always: ConfigCondition = () => true

/** Holds for charts before this minor version. */
export const beforeVersion =
  (minorVersion: string): ConfigCondition =>
  ({ chart }) =>
    !isMinorAtLeast(chart, minorVersion)

/** Holds for charts of this minor version and later. */
export const sinceVersion =
  (minorVersion: string): ConfigCondition =>
  ({ chart }) =>
    isMinorAtLeast(chart, minorVersion)

/** Returns the value at a dotted path, or undefined if a key is missing. */
export const getDottedValue = (values: JsonObject, path: string): Json | undefined =>
  getAtPath(values, path.split('.'))

/** Builds the edit that sets a dotted path. The value undefined unsets it. */
export const buildSetOrUnsetEdit = (path: string, value: Json | undefined): Edit =>
  toSetOrUnsetEdit({ path: path.split('.'), after: value })

/** Returns a copy of the values with a new value at a dotted path. The value undefined removes it. */
export const withDottedValue = (values: JsonObject, path: string, value: Json | undefined): JsonObject =>
  value === undefined ? unsetAtPath(values, path.split('.')) : setAtPath(values, path.split('.'), value)

/** Holds if the value at a path is true, by default or set by the user. */
export const whenSettingIsTrue =
  (path: string): ConfigCondition =>
  (_, { effectiveValues }) =>
    getDottedValue(effectiveValues, path) === true

const hasDeployedEtcd = whenSettingIsTrue('controlPlane.backingStore.etcd.deploy.enabled')
const hasEmbeddedEtcd = whenSettingIsTrue('controlPlane.backingStore.etcd.embedded.enabled')
const migratesFromDeployedEtcd = whenSettingIsTrue(
  'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd',
)

/** Holds if the chart creates etcd pods: for deployed etcd, or while embedded etcd migrates from it. */
export const hasEtcdPods: ConfigCondition = (config, view) =>
  hasDeployedEtcd(config, view) || (hasEmbeddedEtcd(config, view) && migratesFromDeployedEtcd(config, view))

/** Holds if k3s and k0s are off. The chart then uses k8s, even if that is off too. */
export const isK8sDistroSelected: ConfigCondition = (_, { effectiveValues }) =>
  readDistroId(effectiveValues) === 'k8s'

/** Holds if CoreDNS runs in its own pods. */
export const hasDnsPods: ConfigCondition = allOf(
  whenSettingIsTrue('controlPlane.coredns.enabled'),
  not(whenSettingIsTrue('controlPlane.coredns.embedded')),
)
