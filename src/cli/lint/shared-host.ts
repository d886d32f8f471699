import {
  type Finding,
  getAtPath,
  groupItems,
  parseMinorNumber,
  type Path,
  isInstallerId,
  installerTraitsById,
} from '../../core/index.ts'
import { hasExternalPlaceholder } from '../../repositories/index.ts'
import { documentedRules, fileRules, getRuleFields } from '../documented-rules.ts'
import { applyTeamPolicyToFindings } from '../team-file.ts'
import { sortErrorsFirst } from './check-values.ts'
import type { LintedRelease } from './check.ts'
import type { LintTarget } from './folder-targets.ts'

// Finds conflicts between the virtual clusters of one repository: two in the same namespace, or two with the
// same node port. That is an error if they are certainly on the same host cluster, and a warning if they
// probably are.

/** Where a virtual cluster is installed, and what it occupies there. */
interface Placement {
  readonly name: string
  /** This is `unknownNamespace` if the files do not name it. */
  readonly namespace: string
  /** The fixed node ports, each with the path of its setting. */
  readonly pathsByNodePort: ReadonlyMap<number, Path>
  /**
   * Virtual clusters with the same key are certainly on one host cluster. The key is the path of the "start
   * file": the outermost file that leads to the installation, such as a Flux Kustomization. If the files name
   * another host cluster, a space and its ID follow.
   */
  readonly certainHostKey: string
  /**
   * A coarser form of `certainHostKey`. It is also equal for virtual clusters that are only probably on one
   * host cluster, because their manifests are applied by hand from one folder.
   */
  readonly likelyHostKey: string
  /** The line that sets the namespace, or else the name. */
  readonly filePosition: NonNullable<Finding['filePosition']>
}

const unknownNamespace = ''

/** Matches `kustomization.yaml` or `kustomization.yml` in any folder. */
const kustomizationFilePattern = /(?:^|\/)kustomization\.ya?ml$/

/**
 * Adds a finding to each virtual cluster that shares a namespace or a node port with another. `releases` has
 * the results of `targets`, in the same order.
 */
export function addSharedHostFindings(
  targets: readonly LintTarget[],
  releases: readonly LintedRelease[],
): readonly LintedRelease[] {
  const placementsByRelease = new Map<LintedRelease, Placement>()
  for (const [index, release] of releases.entries()) {
    const target = targets[index]
    const placement = target && findPlacement(target, release)
    if (placement) placementsByRelease.set(release, placement)
  }
  const placementsByHost = groupItems([...placementsByRelease.values()], ({ likelyHostKey }) => likelyHostKey)

  return releases.map((release) => {
    const placement = placementsByRelease.get(release)
    if (!placement) return release
    const hostPlacements = placementsByHost.get(placement.likelyHostKey) ?? []
    return addFindings(release, listConflicts(release, placement, hostPlacements))
  })
}

/** Returns null if the files do not tell for certain where the target is installed. */
function findPlacement(target: LintTarget, release: LintedRelease): Placement | null {
  if (!target.repository || target.cluster?.isInstallerFound !== true) return null
  // `traced` is the virtual cluster as it was evaluated from the repository. `file` has the object that
  // installs it, such as a HelmRelease.
  const { traced } = target.repository
  const { tool, name, namespace, hostCluster, file, getFile } = traced
  const certainHostKey = traced.comparisonKey
  if (certainHostKey === undefined || !isDeclarativeInstaller(tool, file)) return null
  const hasPlaceholder = [name.value, namespace?.value, hostCluster].some((text) =>
    hasExternalPlaceholder(text),
  )
  if (hasPlaceholder) return null
  const { location } = namespace ?? name
  return {
    name: name.value,
    namespace: namespace?.value ?? unknownNamespace,
    pathsByNodePort: findNodePorts(release),
    certainHostKey,
    likelyHostKey: toLikelyHostKey(certainHostKey, file),
    filePosition: { line: location.line, column: 1, file: getFile(location.file).name },
  }
}

/**
 * Checks whether a GitOps tool or Kustomize installs the virtual cluster. With a script or a module, we
 * cannot be sure of a conflict: it can switch to another host cluster between two installations, or remove
 * the first one.
 */
function isDeclarativeInstaller(tool: string, filePath: string): boolean {
  const isGitOpsTool = isInstallerId(tool) && installerTraitsById[tool].isGitOps === true
  return isGitOpsTool || kustomizationFilePattern.test(filePath)
}

/**
 * Returns a key that files which are applied by hand from one folder have in common. For example, the keys
 * `apps/shop.yaml` and `apps/blog.yaml` both become `apps/*`. Any other key stays as it is.
 */
function toLikelyHostKey(certainHostKey: string, releaseFilePath: string): string {
  // If the release's own file is the start file, nothing in the repository applies it, so the user does.
  const isAppliedByHand = certainHostKey.startsWith(releaseFilePath)
  if (!isAppliedByHand) return certainHostKey
  const folder = releaseFilePath.slice(0, releaseFilePath.lastIndexOf('/') + 1)
  // The rest of the key is empty, or names another host cluster.
  const hostClusterSuffix = certainHostKey.slice(releaseFilePath.length)
  return `${folder}*${hostClusterSuffix}`
}

/** Finds the fixed node ports of the control plane's Service. */
function findNodePorts({ verdict }: LintedRelease): ReadonlyMap<number, Path> {
  const values = verdict.config?.overrides ?? {}
  const pathsByNodePort = new Map<number, Path>()
  const serviceType = getAtPath(values, toServicePath('spec.type'))
  const isDisabled = getAtPath(values, toServicePath('enabled')) === false
  const hasNodePorts = serviceType === 'NodePort' || serviceType === 'LoadBalancer'
  if (isDisabled || !hasNodePorts) return pathsByNodePort

  // A list in `spec.ports` replaces the ports of the chart.
  const customPorts = getAtPath(values, toServicePath('spec.ports'))
  const hasCustomPorts = Array.isArray(customPorts) && customPorts.length > 0
  const portKeys = hasCustomPorts
    ? customPorts.map((_, index) => `spec.ports.${index}.nodePort`)
    : ['httpsNodePort', 'kubeletNodePort']
  for (const path of portKeys.map(toServicePath)) {
    const port = getAtPath(values, path)
    if (typeof port === 'number' && port > 0) pathsByNodePort.set(port, path)
  }
  return pathsByNodePort
}

function toServicePath(key: string): Path {
  return `controlPlane.service.${key}`.split('.')
}

/**
 * Lists the namespace and node port conflicts of one virtual cluster. `hostPlacements` are all virtual
 * clusters that are probably on the same host cluster, including this one.
 */
function listConflicts(
  release: LintedRelease,
  placement: Placement,
  hostPlacements: readonly Placement[],
): readonly Finding[] {
  const findings: Finding[] = []
  const namespaceFinding = needsOwnNamespace(release)
    ? findNamespaceConflict(placement, hostPlacements)
    : null
  if (namespaceFinding) findings.push(namespaceFinding)
  for (const [port, path] of placement.pathsByNodePort) {
    const portFinding = findPortConflict(placement, hostPlacements, port, path)
    if (portFinding) findings.push(portFinding)
  }
  return findings
}

/**
 * Before chart 0.24, virtual clusters may share a namespace. In 0.24 they need `reuseNamespace`, and later
 * they cannot.
 */
const reuseNamespaceMinor = 24

function needsOwnNamespace(release: LintedRelease): boolean {
  const { config } = release.verdict
  const importResult = release.fixInputs?.importResult
  if (!config || !importResult) return false
  // Values in the format before 0.20 belong to a chart that may share a namespace. `config.chart` does not
  // show that, because such values are checked with a newer chart.
  const hasLegacyFormat = importResult.convertedFromDistro !== null
  if (hasLegacyFormat) return false
  const chartMinor = parseMinorNumber(config.chart) ?? 0
  if (chartMinor < reuseNamespaceMinor) return false
  if (chartMinor > reuseNamespaceMinor) return true
  return getAtPath(config.overrides, ['experimental', 'reuseNamespace']) !== true
}

/** Releases with the same name are variants of one virtual cluster, and do not conflict. */
function findNamespaceConflict(placement: Placement, hostPlacements: readonly Placement[]): Finding | null {
  const { name, namespace } = placement
  if (namespace === unknownNamespace) return null
  const conflictingPlacements = hostPlacements.filter(
    (other) => other.namespace === namespace && other.name !== name,
  )
  const certainConflict = conflictingPlacements.find(
    (other) => other.certainHostKey === placement.certainHostKey,
  )
  const otherPlacement = certainConflict ?? conflictingPlacements[0]
  if (!otherPlacement) return null
  const conflictText = `${name} and ${otherPlacement.name} are both installed in "${namespace}"`
  return {
    ...getRuleFields(fileRules.sharedNamespace),
    severity: certainConflict ? 'error' : 'warning',
    paths: [],
    configField: 'release.namespace',
    filePosition: placement.filePosition,
    message: certainConflict
      ? `${conflictText}, so the control plane of ${name} exits at startup. Give each its own namespace.`
      : `${conflictText}. If that is on one host cluster, the control plane of ${name} exits at startup: give each its own namespace.`,
  }
}

function findPortConflict(
  placement: Placement,
  hostPlacements: readonly Placement[],
  port: number,
  path: Path,
): Finding | null {
  const conflictingPlacements = hostPlacements.filter(
    (other) => other.pathsByNodePort.has(port) && !isSameRelease(other, placement),
  )
  const certainConflict = conflictingPlacements.find(
    (other) => other.certainHostKey === placement.certainHostKey,
  )
  const otherPlacement = certainConflict ?? conflictingPlacements[0]
  if (!otherPlacement) return null
  const rule = documentedRules.find(({ id }) => id === 'nodeport-collision')
  if (!rule) return null
  const hasSameName = placement.name === otherPlacement.name
  const labels = [placement, otherPlacement].map(({ name, namespace }) =>
    hasSameName ? `${namespace}/${name}` : name,
  )
  const conflictText = `${labels.join(' and ')} both use node port ${port}`
  return {
    ...getRuleFields(rule),
    severity: certainConflict ? 'error' : 'warning',
    paths: [path],
    message: certainConflict
      ? `${conflictText}, so Kubernetes will reject the second Service. Give each its own port.`
      : `${conflictText}. If that is on one host cluster, Kubernetes will reject the second Service: give each its own port.`,
  }
}

function isSameRelease(a: Placement, b: Placement): boolean {
  return a.name === b.name && a.namespace === b.namespace
}

/** The rules of the user's team apply to the new findings too, and may change their severity. */
function addFindings(release: LintedRelease, findings: readonly Finding[]): LintedRelease {
  if (findings.length === 0) return release
  const { verdict } = release
  const adjustedFindings = applyTeamPolicyToFindings(findings, release.fixInputs?.team ?? null)
  return {
    ...release,
    verdict: { ...verdict, findings: sortErrorsFirst([...adjustedFindings, ...verdict.findings]) },
  }
}
