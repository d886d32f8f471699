import { type Finding, getAtPath, type Path, isInstallerId, installerTraitsById } from '../../core/index.ts'
import { hasExternalPlaceholder } from '../../repositories/index.ts'
import type { LintedRelease } from './check.ts'
import type { LintTarget } from './folder-targets.ts'

// Finds out on which host cluster a virtual cluster of a repository is installed, and which namespace and
// node ports it occupies there.
//
// The files rarely name a host cluster. So we go by the "start file": the outermost file that leads to the
// installation, such as `clusters/eu/sync.yaml` with a Flux Kustomization. Everything that one start file
// installs is on one host cluster, unless an object names a remote host cluster.

/** Where a virtual cluster is installed, and what it occupies there. */
export interface Placement {
  readonly name: string
  /** This is `unknownNamespace` if the files do not name it. */
  readonly namespace: string
  /** The fixed node ports, each with the path of its setting. */
  readonly pathsByNodePort: ReadonlyMap<number, Path>
  /**
   * Virtual clusters with the same key are certainly on one host cluster. The key is the start file, followed
   * by the remote host cluster if there is one: `apps/shop.yaml` or `apps/shop.yaml production`.
   */
  readonly certainHostKey: string
  /**
   * Virtual clusters with the same key are at least probably on one host cluster. That includes those whose
   * files the user applies by hand from one folder: `apps/*` or `apps/* production`.
   */
  readonly likelyHostKey: string
  /** The line that sets the namespace, or else the name. */
  readonly filePosition: NonNullable<Finding['filePosition']>
}

export const unknownNamespace = ''

/**
 * Returns null if the files do not tell for certain where the virtual cluster is installed.
 * @param target the virtual cluster as it was found in the repository
 * @param release the result of linting that virtual cluster
 */
export function findPlacement(target: LintTarget, release: LintedRelease): Placement | null {
  const isInstalled = target.cluster?.isInstallerFound === true
  const tracedCluster = target.repository?.traced
  if (!isInstalled || !tracedCluster) return null

  // This file has the object that installs the virtual cluster, such as a HelmRelease.
  const releaseFilePath = tracedCluster.file
  if (!isDeclarativeInstaller(tracedCluster.tool, releaseFilePath)) return null
  const certainHostKey = tracedCluster.comparisonKey
  if (certainHostKey === undefined) return null
  const { name, namespace, hostCluster } = tracedCluster
  const hasPlaceholder = [name.value, namespace?.value, hostCluster].some((text) =>
    hasExternalPlaceholder(text),
  )
  if (hasPlaceholder) return null

  // A traced value knows the path of its file in the repository. A finding needs the name that the user
  // knows.
  const { location } = namespace ?? name
  const shownFileName = tracedCluster.getFile(location.file).name
  return {
    name: name.value,
    namespace: namespace?.value ?? unknownNamespace,
    pathsByNodePort: findNodePorts(release),
    certainHostKey,
    likelyHostKey: toLikelyHostKey(certainHostKey, releaseFilePath),
    filePosition: { line: location.line, column: 1, file: shownFileName },
  }
}

/** Matches `kustomization.yaml` or `kustomization.yml` in any folder. */
const kustomizationFilePattern = /(?:^|\/)kustomization\.ya?ml$/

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
 * If the user applies the release's file by hand, replaces the name of that file by a star. For example,
 * `apps/shop.yaml production` becomes `apps/* production`. Any other key stays as it is.
 */
function toLikelyHostKey(certainHostKey: string, releaseFilePath: string): string {
  // The key begins with the start file. If that is the release's own file, nothing in the repository applies
  // it, so the user does.
  const isAppliedByHand = certainHostKey.startsWith(releaseFilePath)
  if (!isAppliedByHand) return certainHostKey
  const folder = releaseFilePath.slice(0, releaseFilePath.lastIndexOf('/') + 1)
  const remoteHostSuffix = certainHostKey.slice(releaseFilePath.length)
  return `${folder}*${remoteHostSuffix}`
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
