import { resolveInstaller } from '../../cluster/assumptions/assume.ts'
import { getFleetIfSupported } from '../../cluster/assumptions/fleet.ts'
import { redact } from '../../cluster/secrets/redact.ts'
import type { Config, InstallerDetails, Release } from '../../config.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import type { JsonObject } from '../../text/json.ts'
import { splitSecrets } from '../../text/values/split-secrets.ts'
import { toYamlFileName, type InstallerId } from '../../tool-names.ts'
import type { InstallerOperations } from './shared/operations.ts'
import { secretsFolder } from './shared/private-files.ts'
import { argoCdInstaller } from './argo-cd/index.ts'
import { clusterApiInstaller } from './cluster-api/index.ts'
import { dockerDriverInstaller } from './docker/index.ts'
import { fluxInstaller } from './flux/index.ts'
import { helmInstaller } from './helm/index.ts'
import { platformInstaller } from './platform/index.ts'
import { standaloneInstaller } from './standalone/index.ts'
import { terraformInstaller } from './terraform/index.ts'
import type { InstallerSupport } from './tool.ts'
import { vclusterCliInstaller } from './vcluster/index.ts'

// The registry of the installers of vCluster, such as Helm and Flux. `InstallerSupport` describes an
// installer in general. `InstallerDetails` describes how one release is installed: `tool` is the ID of its
// installer, and `name` and `namespace` are those of the object that defines the release, such as a
// HelmRelease.

/** After a change of this list or of an installer's `traits`, run `npm run generate:tools`. */
export const installerSupportById: Readonly<Record<InstallerId, InstallerSupport>> = {
  helm: helmInstaller,
  vcluster: vclusterCliInstaller,
  'argo-cd': argoCdInstaller,
  flux: fluxInstaller,
  terraform: terraformInstaller,
  'cluster-api': clusterApiInstaller,
  platform: platformInstaller,
  standalone: standaloneInstaller,
  docker: dockerDriverInstaller,
}

/**
 * Returns the commands that change, pause and remove a release. They may differ if vCluster is wrapped in the
 * user's own chart or kustomization.
 */
export function getInstallerOperations(
  installer: Pick<InstallerDetails, 'tool' | 'wrapper' | 'isRendered'>,
): InstallerOperations {
  const { operations } = installerSupportById[installer.tool]
  return operations.findVariantOperations?.(installer) ?? operations
}

/** Checks whether an installer undoes manual changes, as Flux and Argo CD do. */
export function isGitOps({ tool }: Pick<InstallerDetails, 'tool'>): boolean {
  // Only such an installer has commands to pause it.
  return installerSupportById[tool].operations.pauseAndResume !== null
}

/**
 * Returns the namespace in which Helm records a release; null if it has no record, because the chart is only
 * rendered.
 */
export function findHelmRecordNamespace(
  installer: InstallerDetails,
  release: Pick<Release, 'namespace'>,
): string | null {
  const support = installerSupportById[installer.tool]
  const { operations } = support
  // Helm has no record if the installer only renders charts, as Argo CD does, or if Kustomize renders this
  // release (`isRendered`).
  const isOnlyRendered = support.traits.onlyRenders || installer.isRendered
  if (isOnlyRendered) return null
  const defaultNamespace = operations.storesHelmRecordInObjectNamespace
    ? installer.namespace
    : release.namespace
  return installer.storageNamespace ?? defaultNamespace
}

/**
 * Returns the installer of a config, with the object names and file names that the wizard generates. For
 * example, a virtual cluster in an Argo CD fleet is the Application `vcluster-NAME`, which an ApplicationSet
 * owns.
 */
export const getConfiguredInstaller = memoizePerObject((config: Config): InstallerDetails => {
  const isNewRelease = !config.cluster.previous
  const baseInstaller = resolveInstaller(config)
  // For a new release, the wizard writes all files, so no unknown file or option can change the values.
  const installer: InstallerDetails = isNewRelease
    ? { ...baseInstaller, areInputsKnown: true }
    : { ...baseInstaller }
  const { fleetSupport, keepsSecretsInMainFile } = installerSupportById[installer.tool]
  const secrets = findSecretValues(config)

  const fleet = getFleetIfSupported(config.cluster)
  if (fleet) {
    const fleetFields = fleetSupport?.getMemberDetails({
      name: config.release.name,
      kind: fleet.kind,
      secrets,
    })
    return { ...installer, ...fleetFields }
  }
  // Some installers cannot read secrets from a second file. Their whole file must then stay out of Git.
  const hasSecretsInGeneratedFile = isNewRelease && secrets !== null && keepsSecretsInMainFile
  if (!hasSecretsInGeneratedFile) return installer
  return { ...installer, fileName: `${secretsFolder}/${toYamlFileName(installer)}` }
})

/** Returns the overrides that must stay out of Git, or null if there are none. */
function findSecretValues({ overrides, notSecret: settingsMarkedNotSecret }: Config): JsonObject | null {
  // Redaction lists each secret that it would hide. Only that list is needed here.
  const { redactedSecrets } = redact(overrides, settingsMarkedNotSecret)
  if (redactedSecrets.length === 0) return null
  const secretPaths = redactedSecrets.map(({ path }) => path)
  return splitSecrets(overrides, secretPaths).secret
}
