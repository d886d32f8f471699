import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { diffValues, getAtPath, splitDottedPath, read, unsetAtPath } from '../../text/values/tree.ts'
import { fipsImagePath, usesFips } from './fips.ts'

// Recognises values files for virtual clusters that run without a host cluster.

/**
 * A way to run vCluster without a host cluster: as a service on Linux machines, or in containers of "vcluster
 * create --driver=docker". The default mode, as pods, has no name.
 */
export type DeploymentMode = 'standalone' | 'docker'

const standaloneSection = splitDottedPath('controlPlane.standalone')
export const standaloneEnabledPath: Path = [...standaloneSection, 'enabled']
export const dockerSection = splitDottedPath('experimental.docker')

/**
 * Values that both modes set themselves. Sources: loft-sh/vcluster pkg/config/load.go,
 * pkg/cli/create_docker.go@v0.37.0-rc.1.
 */
export const impliedValues: JsonObject = {
  controlPlane: { standalone: { enabled: true } },
  privateNodes: { enabled: true },
}

/**
 * Settings of objects on the host cluster. Source: the label `TenancySupport` of each page of vCluster's
 * settings reference, 0.38.
 */
const hostSettings: readonly Path[] = [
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
 * The settings of objects on the host cluster that the values contain. The FIPS image also has a meaning
 * without one.
 */
export function listHostOnlySettings(overrides: JsonObject): readonly Path[] {
  const overridesWithoutFips = usesFips(overrides) ? unsetAtPath(overrides, fipsImagePath) : overrides
  return hostSettings.filter((path) => getAtPath(overridesWithoutFips, path) !== undefined)
}

/**
 * Having a Docker section is not enough: a copy of the chart defaults has one too, but with only blank values
 * and switches.
 */
function looksLikeDockerValues(overrides: JsonObject): boolean {
  const section = getAtPath(overrides, dockerSection)
  if (!isObject(section) || Object.keys(section).length === 0) return false
  // Comparing with `{}` lists all values of the section. Its other switches are on by default, so only
  // `enabled: true` counts.
  const hasCustomValue = diffValues({}, section).some(({ path, after }) =>
    path[0] === 'enabled' ? after === true : after !== true && !isBlank(after),
  )
  return hasCustomValue || listHostOnlySettings(overrides).length === 0
}

/**
 * The binary of Standalone sets `enabled` itself, so its files often have only other settings of the section.
 * A copy of the chart's defaults has these too, but no address. Source: loft-sh/vcluster
 * pkg/config/parse.go@v0.36.1.
 */
function looksLikeStandaloneValues(overrides: JsonObject): boolean {
  const section = read.object(overrides, standaloneSection)
  if ('enabled' in section) return read.isTrue(overrides, standaloneEnabledPath)
  if (read.string(section, ['advertiseAddress']) !== '') return true
  return !Object.values(section).every(isBlank) && listHostOnlySettings(overrides).length === 0
}

const isBlank = (value: unknown): boolean =>
  value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)

/**
 * Returns the deployment mode that a values file shows, or null for pods. Prefer `resolveDeploymentMode`,
 * which also knows the tool.
 */
export function detectDeploymentMode(overrides: JsonObject): DeploymentMode | null {
  if (looksLikeDockerValues(overrides)) return 'docker'
  return looksLikeStandaloneValues(overrides) ? 'standalone' : null
}
