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

/**
 * Returns the equivalent of a setting for the component at fault, or null if the setting applies only to
 * other components.
 * @param findSettingVersions returns the chart versions that have a setting, or null if no version has it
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
  if (isServiceSetting) return dottedPath
  if (hasEmbeddedEtcd) return adaptToEmbeddedEtcd(dottedPath)
  if (component !== 'etcd') return dottedPath

  // Deployed etcd has most settings of the control plane's StatefulSet, but not all.
  const existsInAnyChart = (candidatePath: string): boolean =>
    Boolean(findSettingVersions(splitDottedPath(candidatePath)))
  const etcdPath = dottedPath.replace(controlPlanePrefix, etcdPrefix)
  const isOnlyForControlPlane = !existsInAnyChart(etcdPath) && existsInAnyChart(dottedPath)
  return isOnlyForControlPlane ? null : etcdPath
}

/** Embedded etcd uses the pod and the volume of the control plane. Only its arguments are its own. */
function adaptToEmbeddedEtcd(dottedPath: string): string {
  if (dottedPath === `${etcdPrefix}extraArgs`) return 'controlPlane.backingStore.etcd.embedded.extraArgs'
  return dottedPath.replace(etcdPrefix, controlPlanePrefix)
}

/**
 * Matches a section that can be disabled, such as `policies.resourceQuota` in `policies.resourceQuota.quota`.
 */
const optionalSectionPattern = /^(?:policies\.\w+|controlPlane\.backingStore\.etcd\.deploy)\b/

/**
 * Checks whether a setting is in a section with `enabled: false`, so that the chart creates no object for it.
 */
export function isInDisabledSection(dottedPath: string, effectiveValues: JsonObject | null): boolean {
  const section = optionalSectionPattern.exec(dottedPath)?.[0]
  if (section === undefined || effectiveValues === null) return false
  const switchPath = `${section}.enabled`
  // The switch itself still has an effect while its section is disabled.
  if (dottedPath === switchPath) return false
  return getAtPath(effectiveValues, splitDottedPath(switchPath)) === false
}

/** If the control plane is at fault, drops the settings of etcd from a list that has settings of both. */
export function omitEtcdSettingsForControlPlaneFault(
  dottedPaths: readonly string[],
  component: VclusterRole,
): readonly string[] {
  const shouldDropEtcd =
    component === 'control-plane' &&
    dottedPaths.some((dottedPath) => dottedPath.startsWith(controlPlanePrefix))
  return shouldDropEtcd ? dottedPaths.filter((dottedPath) => !dottedPath.startsWith(etcdPrefix)) : dottedPaths
}

const statefulSetSettingPattern = /controlPlane\.statefulSet(?:\.\w+)+/g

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
