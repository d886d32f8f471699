import { getFolderPath } from '../../core/text/basics.ts'
import { toNormalizedPath } from '../trace/index.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { isScriptOrTerraformFile } from '../trace/installers/installer-files.ts'
import { listCandidatePaths } from '../trace/installers/installer-paths.ts'

// A values file states no chart version. This file finds the script, workflow, Helmfile or Terraform module
// that may set the version, so that we can point the user to it.

/** Matches what separates file paths from other text, such as spaces, quotes and `${…}`. */
const nonPathCharactersPattern = /[^\w./-]+/
const versionWordPattern = /version/i
const yamlExtensionPattern = /\.ya?ml$/

/**
 * Maps each YAML file to a script or module that names it and mentions a version. One in the same folder is
 * preferred.
 */
export function mapValuesFilesToVersionScripts(
  files: readonly NamedFile[],
): ReadonlyMap<NamedFile, NamedFile> {
  const filesByPath = new Map(files.map((file) => [toNormalizedPath(file.name), file]))
  const scriptByValuesFile = new Map<NamedFile, NamedFile>()
  for (const [scriptPath, script] of filesByPath) {
    const maySetVersion =
      isScriptOrTerraformFile(scriptPath, script.text) && versionWordPattern.test(script.text)
    if (!maySetVersion) continue
    for (const valuesPath of listMentionedYamlPaths(scriptPath, script.text)) {
      const valuesFile = filesByPath.get(valuesPath)
      if (!valuesFile || valuesPath === scriptPath) continue
      const isInSameFolder = getFolderPath(valuesPath) === getFolderPath(scriptPath)
      if (isInSameFolder || !scriptByValuesFile.has(valuesFile)) scriptByValuesFile.set(valuesFile, script)
    }
  }
  return scriptByValuesFile
}

/** Lists the paths in the repository that the names of YAML files in a script may stand for. */
function listMentionedYamlPaths(scriptPath: string, scriptText: string): readonly string[] {
  const yamlPaths = scriptText
    .split(nonPathCharactersPattern)
    .filter((word) => yamlExtensionPattern.test(word))
  return yamlPaths.flatMap((yamlPath) => {
    // Splitting `${DIR}/values.yaml` leaves `/values.yaml`, which is not meant as an absolute path.
    const relativePath = yamlPath.replace(/^\//, '')
    return listCandidatePaths(relativePath, { filePath: scriptPath, isScript: true })
  })
}
