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
 * `policies.resourceQuota.quota`. The lookahead requires a whole key, and excludes the switch itself, such as
 * `policies.resourceQuota.enabled`.
 */
const optionalSectionPattern = /^(?:policies\.\w+|controlPlane\.backingStore\.etcd\.deploy)(?!\w|\.enabled$)/

/**
 * Returns the equivalent of a setting for the component at fault, or null if it applies only to other
 * components.
 */
export function adaptSettingPath(
  dottedPath: string,
  component: VclusterRole,
  hasEmbeddedEtcd: boolean,
  findSettingVersions: SettingVersionsLookup,
): string | null {
  const isTenantPod = component === 'workload'
  if (isTenantPod && dottedPath.startsWith('controlPlane.'))
    return workloadSettingPattern.test(dottedPath) ? dottedPath : null

  // Only the settings of a StatefulSet or of the Service depend on the component.
  const isStatefulSetSetting = dottedPath.startsWith(etcdPrefix) || dottedPath.startsWith(controlPlanePrefix)
  const isServiceSetting = dottedPath.startsWith('controlPlane.service.')
  if (!isStatefulSetSetting && !isServiceSetting) return dottedPath

  // These settings affect neither CoreDNS nor an object that does not belong to vCluster (`other`).
  if (component === 'coredns' || component === 'other') return null
  if (hasEmbeddedEtcd) return adaptToEmbeddedEtcd(dottedPath)
  return component === 'etcd' ? adaptToDeployedEtcd(dottedPath, findSettingVersions) : dottedPath
}

/** Embedded etcd uses the pod and the volume of the control plane. Only its arguments are its own. */
function adaptToEmbeddedEtcd(dottedPath: string): string {
  if (dottedPath === `${etcdPrefix}extraArgs`) return 'controlPlane.backingStore.etcd.embedded.extraArgs'
  return dottedPath.replace(etcdPrefix, controlPlanePrefix)
}

function adaptToDeployedEtcd(dottedPath: string, findSettingVersions: SettingVersionsLookup): string | null {
  const isKnownSetting = (candidatePath: string): boolean =>
    Boolean(findSettingVersions(splitDottedPath(candidatePath)))
  const etcdPath = dottedPath.replace(controlPlanePrefix, etcdPrefix)
  const isOnlyForControlPlane = !isKnownSetting(etcdPath) && isKnownSetting(dottedPath)
  return isOnlyForControlPlane ? null : etcdPath
}

/**
 * Checks whether a setting is in a section with `enabled: false`, so that the chart creates no object for it.
 */
export function isInDisabledSection(dottedPath: string, effectiveValues: JsonObject | null): boolean {
  const section = optionalSectionPattern.exec(dottedPath)?.[0]
  if (section === undefined || effectiveValues === null) return false
  return getAtPath(effectiveValues, splitDottedPath(`${section}.enabled`)) === false
}

/** If the control plane is at fault, drops the settings of etcd from a list that has settings of both. */
export function preferControlPlaneSettings(
  dottedPaths: readonly string[],
  component: VclusterRole,
): readonly string[] {
  const shouldDropEtcd =
    component === 'control-plane' &&
    dottedPaths.some((dottedPath) => dottedPath.startsWith(controlPlanePrefix))
  return shouldDropEtcd ? dottedPaths.filter((dottedPath) => !dottedPath.startsWith(etcdPrefix)) : dottedPaths
}

/** Adapts the control plane's settings in a text. A text that already names those of etcd stays as it is. */
export function adaptSettingPathsInText(
  text: string,
  adaptPath: (dottedPath: string) => string | null,
): string {
  if (text.includes(etcdPrefix)) return text
  return text.replaceAll(statefulSetSettingPattern, (dottedPath) => adaptPath(dottedPath) ?? dottedPath)
}

/** Checks whether a text names a setting that does not apply to the component at fault. */
export function mentionsInapplicableSetting(
  text: string,
  adaptPath: (dottedPath: string) => string | null,
): boolean {
  const mentionedPaths = text.match(settingPathPattern) ?? []
  return mentionedPaths.some((dottedPath) => adaptPath(dottedPath) === null)
}
