import { type RenderedRelease, getChartMinor } from '../../core/cluster/changes/rendered-release.ts'
import { getInstallerOperations } from '../../core/exchange/installers/tools.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'
import type { PlanFile, PlanInput } from './input.ts'

// Names the files that an upgrade plan creates. Each such file holds one "state": a chart version with its
// values. There are two kinds of files:
// - A values file holds only the values.
// - An "installer file" defines the whole release and contains its values, as a HelmRelease or a Terraform
//   file does.

/**
 * Describes a new file for a state. If we have the user's installer file, the new file is a changed copy,
 * such as `helmrelease-0.31.yaml`. Otherwise, the new file is a values file, such as `values-0.31.yaml`.
 */
export function planFileForState(input: PlanInput, state: RenderedRelease): PlanFile {
  const installerFileName =
    input.hasInstallerFile && !input.mustEditByHand ? getUsualInstallerFileName(input.installer) : undefined
  const [stem = 'values', extension = 'yaml'] = installerFileName?.split('.') ?? []
  const name = chooseUnusedFilePath(input, `${stem}-${getChartMinor(state)}`, toExtensionOfCopy(extension))
  return { name, state, isWholeInstallerFile: installerFileName !== undefined }
}

/** Terraform reads every `.tf` file of its folder, and would find the same resource twice. */
export const toExtensionOfCopy = (extension: string): string => (extension === 'tf' ? 'tf.txt' : extension)

/** Returns a name such as `helmrelease.yaml`, or undefined if the installer has no installer file. */
export function getUsualInstallerFileName(
  installer: Pick<PlanInput['installer'], 'tool' | 'wrapper' | 'isRendered'>,
): string | undefined {
  const { definitionFile: installerFile } = getInstallerOperations(installer)
  return installerFile?.usualName
}

/**
 * Returns a path for a new file that overwrites none of the user's files. For example, if `values.yaml`
 * exists in any folder and any letter case, the result for `values` and `yaml` is `values.new.yaml`.
 */
export function chooseUnusedFilePath({ files }: PlanInput, stem: string, extension: string): string {
  const usedNames = new Set(files?.allFileNames.map((file) => getBaseName(file).toLowerCase()))
  let unusedStem = stem
  while (usedNames.has(`${unusedStem}.${extension}`)) unusedStem += '.new'
  const fileName = `${unusedStem}.${extension}`
  if (files?.secretValuesFile === undefined) return fileName
  // The new file will contain the secret values too, so it belongs in the folder of the user's secrets file.
  return `${getFolderPath(files.secretValuesFile)}/${fileName}`
}
