import { readTerraform } from '../terraform/terraform.ts'
import { type ImportReader, normalizeLineEndings } from './reader.ts'
import { chooseRelease } from '../choose-release.ts'

/**
 * Reads the vCluster release of a Terraform file. Returns null for other texts, so that the next reader is
 * tried.
 */
export const readTerraformFileRelease: ImportReader = ({ wholeText, knownSettings, options }) => {
  const result = readTerraform(normalizeLineEndings(wholeText), options)
  if (!result.ok) return result
  return result.releases.length > 0 ? chooseRelease(result.releases, knownSettings, options) : null
}
