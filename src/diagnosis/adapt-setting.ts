import type { JsonObject } from '../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../core/text/values/tree.ts'
import { type SettingVersionsLookup, settingPathPattern } from './setting.ts'
import type { VclusterRole } from './symptoms/symptom.ts'

// The explanation of a symptom names settings of the control plane, but the object at fault may be another
// component. This file adapts the settings to it: for an etcd pod, `controlPlane.statefulSet.resources`
// becomes the same setting of etcd. All paths are dotted strings.

const etcdPrefix = 'controlPlane.backingStore.etcd.deploy.statefulSet.'
const controlPlanePrefix = 'controlPlane.statefulSet.'

export const replicaCountPaths = {
  'control-plane': splitDottedPath(`${controlPlanePrefix}highAvailability.replicas`),
  etcd: splitDottedPath(`${etcdPrefix}highAvailability.replicas`),
}

/** Matches the settings below `controlPlane` that configure the pods of tenants. */
const workloadSettingPattern = /^controlPlane\.(?:advanced\.workloadServiceAccount|coredns|hostPathMapper)\b/
const statefulSetSettingPattern = /controlPlane\.statefulSet(?:\.\w+)+/g
/**
 * Matches a section whose objects exist only if it is enabled, such as `policies.resourceQuota` in
 * `policies.resourceQuota.quota`. It does not match in the path of the switch `enabled` itself.
 */
const optionalSectionPattern = /^(?:policies\.\w+|controlPlane\.backingStore\.etcd\.deploy)(?!\w|\.enabled$)/

/**
 * Returns the equivalent of a setting for the component at fault, or null if it applies only to other
 * components.
 */
export function adaptSettingPath(
  path: string,
  component: VclusterRole,
  hasEmbeddedEtcd: boolean,
  findSettingVersions: SettingVersionsLookup,
): string | null {
  if (component === 'workload' && path.startsWith('controlPlane.'))
    return workloadSettingPattern.test(path) ? path : null
  const isStatefulSetSetting = path.startsWith(etcdPrefix) || path.startsWith(controlPlanePrefix)
  const isServiceSetting = path.startsWith('controlPlane.service.')
  if (!isStatefulSetSetting && !isServiceSetting) return path
  if (component === 'coredns' || component === 'other') return null
  if (hasEmbeddedEtcd) return adaptToEmbeddedEtcd(path)
  return component === 'etcd' ? adaptToDeployedEtcd(path, findSettingVersions) : path
}

/** Embedded etcd uses the pod and the volume of the control plane. Only its arguments are its own. */
function adaptToEmbeddedEtcd(path: string): string {
  if (path === `${etcdPrefix}extraArgs`) return 'controlPlane.backingStore.etcd.embedded.extraArgs'
  return path.replace(etcdPrefix, controlPlanePrefix)
}

function adaptToDeployedEtcd(path: string, findSettingVersions: SettingVersionsLookup): string | null {
  const isKnownSetting = (dottedPath: string): boolean =>
    Boolean(findSettingVersions(splitDottedPath(dottedPath)))
  const etcdPath = path.replace(controlPlanePrefix, etcdPrefix)
  const isOnlyForControlPlane = !isKnownSetting(etcdPath) && isKnownSetting(path)
  return isOnlyForControlPlane ? null : etcdPath
}

/**
 * Checks whether a setting is in a section with `enabled: false`, so that the chart creates no object for it.
 */
export function isInDisabledSection(path: string, effectiveValues: JsonObject | null): boolean {
  const section = optionalSectionPattern.exec(path)?.[0]
  if (section === undefined || effectiveValues === null) return false
  return getAtPath(effectiveValues, splitDottedPath(`${section}.enabled`)) === false
}

/** If the control plane is at fault, drops the settings of etcd from a list that has settings of both. */
export function preferControlPlaneSettings(
  paths: readonly string[],
  component: VclusterRole,
): readonly string[] {
  const shouldDropEtcd =
    component === 'control-plane' && paths.some((path) => path.startsWith(controlPlanePrefix))
  return shouldDropEtcd ? paths.filter((path) => !path.startsWith(etcdPrefix)) : paths
}

/** Adapts the control plane's settings in a text. A text that already names those of etcd stays as it is. */
export function adaptSettingPathsInText(text: string, adaptPath: (path: string) => string | null): string {
  if (text.includes(etcdPrefix)) return text
  return text.replaceAll(statefulSetSettingPattern, (path) => adaptPath(path) ?? path)
}

/** Checks whether a text names a setting that does not apply to the component at fault. */
export function mentionsInapplicableSetting(
  text: string,
  adaptPath: (path: string) => string | null,
): boolean {
  const mentionedPaths = text.match(settingPathPattern) ?? []
  return mentionedPaths.some((path) => adaptPath(path) === null)
}
