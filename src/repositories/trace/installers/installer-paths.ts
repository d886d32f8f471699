import { moduleFolderExpressionPattern } from '../../../import/index.ts'
import { toNormalizedPath } from '../index.ts'
import { hasExternalPlaceholder } from '../../../core/text/values/placeholders.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Resolves a path in a script or Terraform module, such as `${SCRIPT_DIR}/values.yaml`, to paths in the
// repository.

/** Matches a command that prints a folder, such as `dirname "$0"`. */
const folderCommandPattern = /(?:cd|dirname|git rev-parse|realpath|shell) [^}]*/
/**
 * Matches the names that Terraform, Terragrunt, GitHub Actions and the task runner `just` have for the
 * working or root folder.
 */
const builtInFolderPattern = /path\.(?:root|cwd)|get_repo_root\(\)|github\.workspace|justfile_directory\(\)/
/** Matches the optional first word of a variable for a folder, such as `SCRIPT_` in `SCRIPT_DIR`. */
const variablePrefixPattern =
  /\.?(?:(?:script|repo|project|root|base|top|taskfile|makefile|git|this|current|work|ci_project|github)s?_?)?/
/** Matches the last word of a variable for a folder, such as `DIR` in `SCRIPT_DIR`. */
const variableSuffixPattern = /(?:dir|root|path|pwd|curdir|here|workspace)/

const baseFolderAlternatives = [
  folderCommandPattern.source,
  builtInFolderPattern.source,
  variablePrefixPattern.source + variableSuffixPattern.source,
].join('|')

/**
 * Matches the start of a path that stands for the folder in which the file runs, or one above it:
 * `${SCRIPT_DIR}/`, `${path.root}/` or `${{ github.workspace }}/`.
 */
const baseFolderPattern = new RegExp(String.raw`^\$?\{+ ?(?:${baseFolderAlternatives}) ?\}+/`, 'i')

/** Matches `/etc/values.yaml`, `~/values.yaml` and `https://example.com/values.yaml`. */
const outsideRepositoryPattern = /^[/~]|:\/\//

/** The place where a path is written. */
export interface PathOrigin {
  /** The file that contains the path. */
  readonly filePath: string
  /**
   * If `filePath` is in a Terraform module, this is the file that calls the module. Terraform runs in the
   * folder of the calling file.
   */
  readonly moduleCallerPath?: string | undefined
  /**
   * A script can run in its own folder or in any folder above. Terraform and Helmfile run in one known
   * folder.
   */
  readonly isScript: boolean
}

/**
 * Lists the paths in the repository that a written path can mean, the most likely first. For example,
 * `values.yaml` in the script `ci/deploy.sh` gives `ci/values.yaml` and `values.yaml`. Returns none if the
 * path depends on an unknown variable.
 */
export function listCandidatePaths(
  writtenPath: string,
  { filePath, moduleCallerPath = filePath, isScript }: PathOrigin,
): readonly string[] {
  // This turns `${path.module}/values.yaml` into `./values.yaml`.
  const pathWithoutModuleFolder = writtenPath.replace(moduleFolderExpressionPattern, '.')
  const startsAtModuleFolder = pathWithoutModuleFolder !== writtenPath
  const relativePath = pathWithoutModuleFolder.replace(baseFolderPattern, './')
  if (hasExternalPlaceholder(relativePath) || outsideRepositoryPattern.test(relativePath)) return []

  const startFolder = getFolderPath(startsAtModuleFolder ? filePath : moduleCallerPath)
  // Terragrunt's `get_repo_root()` is the root of the repository, which can be any folder above the file.
  const mayStartHigherUp = isScript || writtenPath.includes('get_repo_root')
  const folders = mayStartHigherUp ? listFolderAndParents(startFolder) : [startFolder]
  return folders.map((folder) => toNormalizedPath(folder, relativePath))
}

/** For `a/b`, returns `a/b`, `a` and the empty path of the root. */
function listFolderAndParents(folder: string): readonly string[] {
  const folders = [folder]
  let parent = folder
  while (parent !== '') {
    parent = getFolderPath(parent)
    folders.push(parent)
  }
  return folders
}
