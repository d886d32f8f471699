import { t } from '../../../i18n/index.ts'
import { isInstallerId, type InstallerId, installerIds, installerTraitsById } from '../../tool-names.ts'
import type { FleetSupport } from './fleet/writer.ts'
import { kustomizeFormat, filePerObjectFormat, singleManifestFileFormat } from './shared/manifests.ts'
import {
  isInSecretsFolder,
  createFileWithSecretsWarning,
  secretsFolder,
  addGitignoreToSecretsFolder,
} from './shared/private-files.ts'
import { type DownloadFormat, type DownloadInput, type DownloadResult } from './shared/target.ts'
import { helmInstaller } from './helm/index.ts'
import { installerSupportById } from './tools.ts'
import { listInstallWarnings } from './shared/install-warnings.ts'
import { buildDownloadValues } from './shared/download-values.ts'

// Lists the formats in which a user can download a virtual cluster. Each installer, such as Helm or Flux, has
// one format. The other formats are the plain values file and the rendered manifests.

const formatsWithoutInstaller = {
  values: {
    // A plain values file is installed with Helm's commands, so only its texts and files differ from Helm's
    // format.
    ...helmInstaller,
    // The title is a getter, so that it is translated when it is shown and not when this module loads.
    get title() {
      return t`Values file`
    },
    description: () => t`Your settings as a values file, for any tool that runs Helm.`,
    buildFiles: (input) => ({
      ok: true,
      files: buildDownloadValues(input).files,
      notes: listInstallWarnings(input),
    }),
    folderInZip: null,
  },
  manifests: singleManifestFileFormat,
  'manifest-files': filePerObjectFormat,
  kustomize: kustomizeFormat,
} satisfies Record<string, DownloadFormat>

/** The ID of an installer, or of a format whose files are applied by hand. */
export type DownloadFormatId = InstallerId | keyof typeof formatsWithoutInstaller

/**
 * All formats in display order. The installers that can install a fleet (several virtual clusters with shared
 * values) come first, because they are also the most common.
 */
export const downloadFormatIds: readonly DownloadFormatId[] = [
  ...installerIds.filter((id) => installerTraitsById[id].hasFleet),
  ...(Object.keys(formatsWithoutInstaller) as DownloadFormatId[]),
  ...installerIds.filter((id) => !installerTraitsById[id].hasFleet),
]

export function getDownloadFormat(id: DownloadFormatId): DownloadFormat {
  if (!isInstallerId(id)) return formatsWithoutInstaller[id]
  const installerSupport = installerSupportById[id]
  return { ...installerSupport, title: installerSupport.traits.title }
}

/** Returns the functions that write a fleet in this format, or null if the format has no fleets. */
export function findFleetSupport(id: DownloadFormatId): FleetSupport | null {
  return isInstallerId(id) ? installerSupportById[id].fleetSupport : null
}

/**
 * Returns the files of a format. If there are secrets and the format has no separate file for them, all its
 * files go into the secrets folder, which Git ignores.
 */
export function buildDownloadFiles(id: DownloadFormatId, input: DownloadInput): DownloadResult {
  const result = getDownloadFormat(id).buildFiles(input)
  const secretSettings = input.secrets?.redactedSecrets ?? []
  if (!result.ok || secretSettings.length === 0) return result
  const hasSeparateSecretsFile = result.files.some(({ name }) => isInSecretsFolder(name))
  const files = hasSeparateSecretsFile
    ? result.files
    : result.files.map(({ name, text }) => createFileWithSecretsWarning(`${secretsFolder}/${name}`, text))
  return { ...result, files: addGitignoreToSecretsFolder(files) }
}
