import {
  detectDeploymentModeFromValues,
  getAtPath,
  isPathPrefix,
  type JsonObject,
  type Path,
} from '../../../core/index.ts'
import { isSizedSetting } from '../high-availability/memory-sizes.ts'

// When the user switches to other values, such as those of a preset or of a team, these new values "decide"
// some settings. The user's own edits to those settings are then dropped. This file says which settings those
// are.

/**
 * The sections of the values that tell presets apart. A setting belongs to the first section that contains
 * it.
 */
const definingSections = [
  'controlPlane.statefulSet.highAvailability.replicas',
  'controlPlane.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.statefulSet.persistence.dataVolume',
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.backingStore',
  'controlPlane.standalone',
  'experimental.docker',
  'privateNodes',
].map((dottedPath) => dottedPath.split('.'))

function findDefiningSection(path: Path): Path | undefined {
  return definingSections.find((section) => isPathPrefix(section, path))
}

/** Checks whether a setting is among those that tell presets apart, such as the number of replicas. */
export function isDefiningSetting(path: Path): boolean {
  return findDefiningSection(path) !== undefined
}

/** Matches the security contexts and labels of vCluster's own pods, and the level that goes with them. */
const podPolicyPattern =
  /^controlPlane\.(?:(?:(?:backingStore\.etcd\.deploy\.)?statefulSet|coredns(?:\.deployment)?)\.(?:security|(?:pods\.)?labels)|distro\.\w+\.securityContext)\.|^policies\.podSecurityStandard$/

/** Checks whether the controls for the policies of the host write a setting. */
export const isPodPolicySetting = (path: Path): boolean => podPolicyPattern.test(path.join('.'))

/**
 * Checks whether the new values decide a setting. They do so in four ways:
 * - They write the setting.
 * - It is a memory request or limit. These are reset together, also where the chart default applies.
 * - It is for the policies of a host cluster, and they have none.
 * - They leave out its whole defining section, which means that they want the chart defaults there.
 *
 * For example, values without `privateNodes` decide every setting below that key. Values with `privateNodes`
 * leave further settings there to the user.
 */
export function isDecidedByNewValues(path: Path, newValues: JsonObject): boolean {
  const isWritten = getAtPath(newValues, path) !== undefined
  if (isWritten || isSizedSetting(path)) return true
  if (isPodPolicySetting(path) && detectDeploymentModeFromValues(newValues)) return true
  const section = findDefiningSection(path)
  if (!section) return false
  const sectionPath = section.at(-1) === 'backingStore' ? getStoreSectionPath(path) : section
  return getAtPath(newValues, sectionPath) === undefined
}

/**
 * Each backing store counts as a section of its own. For the setting
 * `controlPlane.backingStore.etcd.deploy.enabled`, this returns `controlPlane.backingStore.etcd.deploy`.
 */
function getStoreSectionPath(settingPath: Path): Path {
  const keyCountOfStoreSection = 4
  return settingPath.slice(0, keyCountOfStoreSection)
}
