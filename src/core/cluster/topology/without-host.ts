import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { controlPlaneImageRepositoryPath, usesFips } from './images/fips.ts'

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
 * Checks whether the values are meant for a virtual cluster without a host cluster, as far as their other
 * settings tell. Some users start from a copy of the chart defaults, which has both a Docker and a Standalone
 * section. Such a copy also has settings that need a host cluster, such as `rbac`, so it fails this check.
 */
function hasNoHostOnlySettings(overrides: JsonObject): boolean {
  return listHostOnlySettings(overrides).length === 0
}

function looksLikeDockerValues(overrides: JsonObject): boolean {
  const section = getAtPath(overrides, dockerSectionPath)
  if (!isObject(section) || Object.keys(section).length === 0) return false
  return isDockerSectionCustomised(section) || hasNoHostOnlySettings(overrides)
}

/** Checks whether the Docker section differs from the chart defaults. */
function isDockerSectionCustomised(section: JsonObject): boolean {
  // The section's own switch is off by default. The values are not validated yet, so it could also be a map.
  const { enabled, ...otherSettings } = section
  if (listLeafValues(enabled).includes(true)) return true
  // Each other setting is by default either blank, or a switch that is on.
  return listLeafValues(otherSettings).some((value) => value !== true && !isBlank(value))
}

/** For `{ a: { b: 1 }, c: [2] }`, returns `[1, [2]]`. */
function listLeafValues(value: Json | undefined): readonly (Json | undefined)[] {
  return isObject(value) ? Object.values(value).flatMap(listLeafValues) : [value]
}

/**
 * Checks whether the values are for Standalone. Its binary sets `enabled` itself, so a values file often has
 * only other settings of the section. Source: loft-sh/vcluster pkg/config/parse.go@v0.36.1.
 */
function looksLikeStandaloneValues(overrides: JsonObject): boolean {
  const section = read.object(overrides, standaloneSectionPath)
  if ('enabled' in section) return read.isTrue(overrides, standaloneEnabledPath)
  // The chart defaults have no `advertiseAddress`, so the user must have set it.
  if (read.string(section, ['advertiseAddress']) !== '') return true
  const hasStandaloneSetting = Object.values(section).some((value) => !isBlank(value))
  return hasStandaloneSetting && hasNoHostOnlySettings(overrides)
}

function isBlank(value: unknown): boolean {
  if (value === null || value === '') return true
  return typeof value === 'object' && Object.keys(value).length === 0
}
