import { asMap, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { convertApiServerTag, convertSecondsToDuration } from './convert-old-values.ts'

// Some settings of older charts did not move as a whole, but key by key. Each `list…Parts` function gets the
// value of one old setting, and says what happens to each part of that value. A key that no part mentions
// cannot be migrated.

/** Converts a value to its new format. It returns undefined if the value has no equivalent. */
export type OldValueConverter = (value: Json, catalog: Catalog) => Json | undefined

/**
 * What happens to one part of an old setting. `subpath` starts at that setting, so an empty one means the
 * whole setting.
 */
export type MovedSettingPart =
  | {
      readonly action: 'move'
      readonly subpath: Path
      /** This path starts at the top level of the values. */
      readonly newPath: Path
      readonly convert?: OldValueConverter | undefined
    }
  /** The newer chart does not need this part, so removing it loses nothing. */
  | { readonly action: 'discard'; readonly subpath: Path }

/** No part is mentioned, so nothing of the old setting can be migrated. */
const cannotBeMigrated: readonly MovedSettingPart[] = []

const k8sPath = 'controlPlane.distro.k8s'

/**
 * In 0.24, `experimental.sleepMode` became `sleepMode`, and the wake-up schedule moved out of `autoSleep`.
 */
export function listExperimentalSleepModeParts(): readonly MovedSettingPart[] {
  return [
    moveKey('enabled', 'sleepMode.enabled'),
    moveKey('timeZone', 'sleepMode.timeZone'),
    moveKey('autoSleep.afterInactivity', 'sleepMode.autoSleep.afterInactivity'),
    moveKey('autoSleep.schedule', 'sleepMode.autoSleep.schedule'),
    moveKey('autoSleep.exclude', 'sleepMode.autoSleep.exclude'),
    moveKey('autoSleep.wakeup', 'sleepMode.autoWakeup'),
  ]
}

/**
 * In 0.32, `sleepMode` became `sleep.auto`, which has no `enabled`. A disabled section therefore has no
 * equivalent, and neither has a section with nothing but `enabled: true`.
 */
export function listSleepModeParts(sleepMode: Json): readonly MovedSettingPart[] {
  const isEnabled = read.isTrue(sleepMode, ['enabled'])
  const hasKeysBesidesEnabled = Object.keys(asMap(sleepMode)).length > 1
  if (!isEnabled || !hasKeysBesidesEnabled) return cannotBeMigrated
  return [
    discardKey('enabled'),
    moveKey('autoSleep.afterInactivity', 'sleep.auto.afterInactivity'),
    moveKey('autoSleep.schedule', 'sleep.auto.schedule'),
    moveKey('timeZone', 'sleep.auto.timezone'),
    moveKey('autoSleep.exclude', 'sleep.auto.exclude'),
    // The wake-up schedule has two old places. The first is that in `experimental.sleepMode`, which this
    // function also migrates. The second is that in `sleepMode`.
    moveKey('autoSleep.wakeup', 'sleep.auto.wakeup'),
    moveKey('autoWakeup', 'sleep.auto.wakeup'),
  ]
}

/** In 0.32, `external.platform` was split into 4 sections, and snapshots lost their `enabled`. */
export function listExternalPlatformParts(platform: Json): readonly MovedSettingPart[] {
  const parts = [
    moveKey('apiKey', 'platform.apiKey'),
    moveKey('project', 'platform.project'),
    moveKey('autoSleep.afterInactivity', 'sleep.auto.afterInactivity', convertSecondsToDuration),
    moveKey('autoSleep.schedule', 'sleep.auto.schedule'),
    moveKey('autoSleep.timezone', 'sleep.auto.timezone'),
    moveKey('autoSleep.autoWakeup', 'sleep.auto.wakeup'),
    moveKey('autoDelete.afterInactivity', 'deletion.auto.afterInactivity', convertSecondsToDuration),
  ]
  const areSnapshotsEnabled = read.isTrue(platform, ['autoSnapshot', 'enabled'])
  if (!areSnapshotsEnabled) return parts
  const snapshotKeys = ['schedule', 'timezone', 'retention', 'storage', 'volumes']
  const snapshotParts = snapshotKeys.map((key) => moveKey(`autoSnapshot.${key}`, `snapshots.auto.${key}`))
  return [...parts, discardKey('autoSnapshot.enabled'), ...snapshotParts]
}

/** In 0.25, `apiServer.image` became the one image for all components of Kubernetes. */
export function listApiServerImageParts(image: Json): readonly MovedSettingPart[] {
  return [...discardOfficialImageKeys(image), moveKey('tag', `${k8sPath}.image.tag`, convertApiServerTag)]
}

/**
 * In 0.25, `controllerManager.image` and `scheduler.image` were removed. Such an image can be discarded if it
 * has the tag of the API server.
 */
export function listComponentImageParts(image: Json, overrides: JsonObject): readonly MovedSettingPart[] {
  const apiServerTag = getAtPath(overrides, splitDottedPath(`${k8sPath}.apiServer.image.tag`))
  if (!isSameJson(getAtPath(image, ['tag']), apiServerTag)) return cannotBeMigrated
  return [...discardOfficialImageKeys(image), discardKey('tag')]
}

/**
 * In 0.25, `controllerManager.imagePullPolicy` and `scheduler.imagePullPolicy` were removed. Such a policy
 * can be discarded if the API server has the same one.
 */
export function listComponentPullPolicyParts(
  pullPolicy: Json,
  overrides: JsonObject,
): readonly MovedSettingPart[] {
  const apiServerPolicy = getAtPath(overrides, splitDottedPath(`${k8sPath}.apiServer.imagePullPolicy`))
  const discardWholeSetting: MovedSettingPart = { action: 'discard', subpath: [] }
  return isSameJson(pullPolicy, apiServerPolicy) ? [discardWholeSetting] : cannotBeMigrated
}

/** In 0.29, `clusterStores` of External Secrets moved below `fromHost`, and got a standard selector. */
export function listClusterStoreParts(): readonly MovedSettingPart[] {
  const newSectionPath = 'integrations.externalSecrets.sync.fromHost.clusterStores'
  return [
    moveKey('enabled', `${newSectionPath}.enabled`),
    moveKey('selector.labels', `${newSectionPath}.selector.matchLabels`),
  ]
}

/**
 * 0.36.0 and 0.36.1 reject `rbac.enableVolumeSnapshotRules`. Only `enabled: auto` can go without loss.
 */
export function listSnapshotRulesParts(snapshotRules: Json): readonly MovedSettingPart[] {
  return getAtPath(snapshotRules, ['enabled']) === 'auto' ? [discardKey('enabled')] : cannotBeMigrated
}

/** Matches the registry and the repositories of Kubernetes itself: `registry.k8s.io`, `kube-apiserver`. */
const officialImagePattern = /^(?:registry\.k8s\.io|kube-[a-z-]+)$/

/**
 * Discards the `registry` and the `repository` of an image, each only if it is the official one of
 * Kubernetes.
 */
function discardOfficialImageKeys(image: Json): readonly MovedSettingPart[] {
  const officialKeys = ['registry', 'repository'].filter((key) =>
    officialImagePattern.test(read.string(image, [key])),
  )
  return officialKeys.map(discardKey)
}

function moveKey(subpath: string, newPath: string, convert?: OldValueConverter): MovedSettingPart {
  return { action: 'move', subpath: splitDottedPath(subpath), newPath: splitDottedPath(newPath), convert }
}

function discardKey(subpath: string): MovedSettingPart {
  return { action: 'discard', subpath: splitDottedPath(subpath) }
}
