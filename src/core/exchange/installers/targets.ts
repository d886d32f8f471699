import { t } from '../../../i18n/index.ts'
import { isToolId, type ToolId, toolIds, toolNames } from '../../tool-names.ts'
import type { FleetSupport } from './fleet/writer.ts'
import { kustomizeTarget, manifestFilesTarget, manifestsTarget } from './shared/manifests.ts'
import {
  isPrivateFile,
  createPrivateFile,
  privateFolder,
  addPrivateIgnoreFile,
} from './shared/private-files.ts'
import { type Target, type TargetInput, type TargetResult } from './shared/target.ts'
import { helmTool } from './helm/index.ts'
import { tools } from './tools.ts'
import { listReleaseNotes } from './shared/install-warnings.ts'
import { buildTargetValues } from './shared/download-values.ts'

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
    files: (input) => ({ ok: true, files: buildTargetValues(input).files, notes: listReleaseNotes(input) }),
    bundleFolder: null,
  },
  manifests: manifestsTarget,
  'manifest-files': manifestFilesTarget,
  kustomize: kustomizeTarget,
} satisfies Record<string, Target>

/** The ID of a tool, or of a format whose files are applied by hand. */
export type TargetId = ToolId | keyof typeof plainTargets

/**
 * All targets in display order. Tools that can install a fleet come first, because they are also the most
 * common.
 */
export const targetIds: readonly TargetId[] = [
  ...toolIds.filter((id) => toolNames[id].hasFleet),
  ...(Object.keys(plainTargets) as TargetId[]),
  ...toolIds.filter((id) => !toolNames[id].hasFleet),
]

export const getTarget = (id: TargetId): Target =>
  isToolId(id) ? { ...tools[id], title: tools[id].names.title } : plainTargets[id]

export const getFleetSupport = (id: TargetId): FleetSupport | null => (isToolId(id) ? tools[id].fleet : null)

/**
 * Returns the files of a target. If there are secrets and the target has no separate file for them, all its
 * files go into the folder that Git ignores.
 */
export function buildTargetFiles(id: TargetId, input: TargetInput): TargetResult {
  const result = getTarget(id).files(input)
  const hasSecrets = (input.secrets?.omitted.length ?? 0) > 0
  if (!result.ok || !hasSecrets) return result
  const files = result.files.some(({ name }) => isPrivateFile(name))
    ? result.files
    : result.files.map(({ name, text }) => createPrivateFile(`${privateFolder}/${name}`, text))
  return { ...result, files: addPrivateIgnoreFile(files) }
}
