import { t } from '../../../i18n/index.ts'
import { isInstallerId, type InstallerId, installerIds, installerTraitsById } from '../../tool-names.ts'
import type { FleetSupport } from './fleet/writer.ts'
import { kustomizeTarget, manifestFilesTarget, manifestsTarget } from './shared/manifests.ts'
import {
  isPrivateFile,
  createPrivateFile,
  privateFolder,
  addPrivateIgnoreFile,
} from './shared/private-files.ts'
import { type DownloadFormat, type DownloadInput, type DownloadResult } from './shared/target.ts'
import { helmTool } from './helm/index.ts'
import { tools } from './tools.ts'
import { listInstallWarnings } from './shared/install-warnings.ts'
import { buildDownloadValues } from './shared/download-values.ts'

// Lists the targets: the formats in which a user can download a virtual cluster, such as a Flux HelmRelease
// or plain manifests. A fleet is several virtual clusters that share their values.

/** Targets that do not belong to an installer: the plain values file, and rendered manifests. */
const plainTargets = {
  values: {
    ...helmTool,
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
  manifests: manifestsTarget,
  'manifest-files': manifestFilesTarget,
  kustomize: kustomizeTarget,
} satisfies Record<string, DownloadFormat>

/** The ID of a tool, or of a format whose files are applied by hand. */
export type TargetId = InstallerId | keyof typeof plainTargets

/**
 * All targets in display order. Tools that can install a fleet come first, because they are also the most
 * common.
 */
export const targetIds: readonly TargetId[] = [
  ...installerIds.filter((id) => installerTraitsById[id].hasFleet),
  ...(Object.keys(plainTargets) as TargetId[]),
  ...installerIds.filter((id) => !installerTraitsById[id].hasFleet),
]

export const getTarget = (id: TargetId): DownloadFormat =>
  isInstallerId(id) ? { ...tools[id], title: tools[id].names.title } : plainTargets[id]

export const getFleetSupport = (id: TargetId): FleetSupport | null =>
  isInstallerId(id) ? tools[id].fleetSupport : null

/**
 * Returns the files of a target. If there are secrets and the target has no separate file for them, all its
 * files go into the folder that Git ignores.
 */
export function buildTargetFiles(id: TargetId, input: DownloadInput): DownloadResult {
  const result = getTarget(id).buildFiles(input)
  const hasSecrets = (input.secrets?.redactedSecrets.length ?? 0) > 0
  if (!result.ok || !hasSecrets) return result
  const files = result.files.some(({ name }) => isPrivateFile(name))
    ? result.files
    : result.files.map(({ name, text }) => createPrivateFile(`${privateFolder}/${name}`, text))
  return { ...result, files: addPrivateIgnoreFile(files) }
}
