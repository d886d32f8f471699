import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { diffValues, getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { controlPlaneImageRepositoryPath, usesFips } from './fips.ts'

// Recognises values files for virtual clusters that run without a host cluster.

/**
 * A way to run vCluster without a host cluster: as a service on Linux machines, or in containers of "vcluster
 * create --driver=docker". The default mode, as pods, has no name.
 */
export type DeploymentMode = 'standalone' | 'docker'

const standaloneSectionPath = splitDottedPath('controlPlane.standalone')
export const standaloneEnabledPath: Path = [...standaloneSectionPath, 'enabled']
export const dockerSectionPath = splitDottedPath('experimental.docker')

/**
 * Values that both modes set themselves. Sources: loft-sh/vcluster pkg/config/load.go,
 * pkg/cli/create_docker.go@v0.37.0-rc.1.
 */
export const valuesImpliedByDeploymentMode: JsonObject = {
  controlPlane: { standalone: { enabled: true } },
  privateNodes: { enabled: true },
}

/**
 * These settings configure objects on the host cluster, and have no effect without one. Source: the label
 * `TenancySupport` of each page of vCluster's settings reference, 0.38.
 */
const hostOnlySettingPaths: readonly Path[] = [
  'controlPlane.service',
  'controlPlane.ingress',
  'controlPlane.tlsRoute',
  'controlPlane.statefulSet',
  'controlPlane.serviceMonitor',
  'controlPlane.advanced.serviceAccount',
  'controlPlane.advanced.workloadServiceAccount',
  'controlPlane.advanced.globalMetadata',
  'controlPlane.advanced.headlessService',
  'controlPlane.advanced.podDisruptionBudget',
  'experimental.deploy.host',
  'exportKubeConfig',
  'plugins',
  'policies.limitRange',
  'policies.networkPolicy',
  'policies.podSecurityStandard',
  'policies.resourceQuota',
  'rbac',
].map(splitDottedPath)

/**
 * Returns the deployment mode that a values file shows, or null for pods on a host cluster. Prefer
 * `resolveDeploymentMode`, which also knows the installer.
 */
export function detectDeploymentModeFromValues(overrides: JsonObject): DeploymentMode | null {
  if (looksLikeDockerValues(overrides)) return 'docker'
  return looksLikeStandaloneValues(overrides) ? 'standalone' : null
}

/** Lists the settings in the overrides that need a host cluster. */
export function listHostOnlySettings(overrides: JsonObject): readonly Path[] {
  // The FIPS image is set under `controlPlane.statefulSet`, but also selects the FIPS build of Standalone.
  const overridesWithoutFips = usesFips(overrides)
    ? unsetAtPath(overrides, controlPlaneImageRepositoryPath)
    : overrides
  return hostOnlySettingPaths.filter((path) => getAtPath(overridesWithoutFips, path) !== undefined)
}

/**
 * Values are for Docker if their Docker section is customised, or if they have one and nothing needs a host
 * cluster. The section alone is not enough, because a copy of the chart defaults has it too.
 */
function looksLikeDockerValues(overrides: JsonObject): boolean {
  const section = getAtPath(overrides, dockerSectionPath)
  if (!isObject(section) || Object.keys(section).length === 0) return false
  return isDockerSectionCustomised(section) || listHostOnlySettings(overrides).length === 0
}

/** By default, the section's own `enabled` is off, its other switches are on, and all else is blank. */
function isDockerSectionCustomised(section: JsonObject): boolean {
  // A comparison with an empty map lists every setting of the section.
  const settings = diffValues({}, section)
  return settings.some(({ path, after: value }) => {
    const isMainSwitch = path[0] === 'enabled'
    if (isMainSwitch) return value === true
    const looksLikeDefault = value === true || isBlank(value)
    return !looksLikeDefault
  })
}

/**
 * Checks whether the values are for Standalone. Its binary sets `enabled` itself, so a values file often has
 * only other settings of the section. A copy of the chart defaults has such settings too, but no
 * `advertiseAddress`. Source: loft-sh/vcluster pkg/config/parse.go@v0.36.1.
 */
function looksLikeStandaloneValues(overrides: JsonObject): boolean {
  const section = read.object(overrides, standaloneSectionPath)
  if ('enabled' in section) return read.isTrue(overrides, standaloneEnabledPath)
  if (read.string(section, ['advertiseAddress']) !== '') return true
  const hasStandaloneSetting = Object.values(section).some((value) => !isBlank(value))
  return hasStandaloneSetting && listHostOnlySettings(overrides).length === 0
}

function isBlank(value: unknown): boolean {
  if (value === null || value === '') return true
  return typeof value === 'object' && Object.keys(value).length === 0
}
