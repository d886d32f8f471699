import { resolveInstaller } from '../../cluster/assumptions/assume.ts'
import { getActiveFleet } from '../../cluster/assumptions/fleet.ts'
import { redact } from '../../cluster/secrets/redact.ts'
import type { Config, InstallerDetails, Release } from '../../config.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import { splitSecrets } from '../../text/values/split-secrets.ts'
import { toYamlFileName, type InstallerId } from '../../tool-names.ts'
import type { InstallerOperations } from './shared/operations.ts'
import { privateFolder } from './shared/private-files.ts'
import { argoTool } from './argo-cd/index.ts'
import { clusterApiTool } from './cluster-api/index.ts'
import { dockerTool } from './docker/index.ts'
import { fluxTool } from './flux/index.ts'
import { helmTool } from './helm/index.ts'
import { platformTool } from './platform/index.ts'
import { standaloneTool } from './standalone/index.ts'
import { terraformTool } from './terraform/index.ts'
import type { InstallerSupport } from './tool.ts'
import { cliTool } from './vcluster/index.ts'

// The registry of the tools that can install vCluster. An `Installer` describes how one release is installed:
// its tool, and the object that owns it, such as a HelmRelease.

/** All tools. After a change of this list or of a tool's names, run `npm run generate:tools`. */
export const tools: Readonly<Record<InstallerId, InstallerSupport>> = {
  helm: helmTool,
  vcluster: cliTool,
  'argo-cd': argoTool,
  flux: fluxTool,
  terraform: terraformTool,
  'cluster-api': clusterApiTool,
  platform: platformTool,
  standalone: standaloneTool,
  docker: dockerTool,
}

/** Returns how the release of an installer is changed, paused and removed. */
export function getInstallerOperations(
  installer: Pick<InstallerDetails, 'tool' | 'wrapper' | 'isRendered'>,
): InstallerOperations {
  const { operations } = tools[installer.tool]
  return operations.findWrapperOperations?.(installer) ?? operations
}

/** Checks whether a tool undoes manual changes, as Flux and Argo CD do. */
export const isGitOps = ({ tool }: Pick<InstallerDetails, 'tool'>): boolean =>
  tools[tool].operations.pauseAndResume !== null

/**
 * Returns the namespace in which Helm records a release; null if it has no record, because the chart is only
 * rendered.
 */
export function findHelmRecordNamespace(
  installer: InstallerDetails,
  release: Pick<Release, 'namespace'>,
): string | null {
  const { names, operations } = tools[installer.tool]
  if (names.onlyRenders || installer.isRendered) return null
  const objectWithRecord = operations.storesHelmRecordInObjectNamespace ? installer : release
  return installer.storageNamespace ?? objectWithRecord.namespace
}

/**
 * Returns the installer of a config, with the object names and file names of our own download. For example, a
 * member of an Argo CD fleet is the Application `vcluster-NAME`, which an ApplicationSet owns.
 */
export const getInstallerOfDownload = memoizePerObject((config: Config): InstallerDetails => {
  const isNewRelease = !config.cluster.previous
  // For a new release, we write all files ourselves, so we know every input of the tool.
  const installer = { ...resolveInstaller(config), ...(isNewRelease && { areInputsKnown: true }) }
  const fleet = getActiveFleet(config.cluster)
  const { fleetSupport: support, keepsSecretsInMainFile } = tools[installer.tool]
  const secretPaths = redact(config.overrides, config.notSecret).redactedSecrets.map(({ path }) => path)
  const secrets = secretPaths.length > 0 ? splitSecrets(config.overrides, secretPaths).secret : null
  if (fleet)
    return {
      ...installer,
      ...support?.getClusterInstallerFields({ name: config.release.name, kind: fleet.kind, secrets }),
    }
  const isPrivate = secrets !== null && keepsSecretsInMainFile && isNewRelease
  return isPrivate ? { ...installer, fileName: `${privateFolder}/${toYamlFileName(installer)}` } : installer
})
