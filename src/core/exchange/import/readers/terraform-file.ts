import { readTerraform } from '../terraform.ts'
import { type ImportReader, normalizeLineEndings } from './reader.ts'
import { chooseRelease } from '../choose-release.ts'

/**
 * Reads the vCluster release of a Terraform file. Returns null for other texts, so that the next reader is
 * tried.
 */
export const terraformReader: ImportReader = ({ wholeText, settingLifetimes, options }) => {
  const terraform = readTerraform(normalizeLineEndings(wholeText), options)
  if (!terraform.ok) return terraform
  return terraform.releases.length > 0 ? chooseRelease(terraform.releases, settingLifetimes, options) : null
}
