import { currentFolderExpression } from '../../core/exchange/import/index.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Resolves a path in a script or Terraform module, such as `${SCRIPT_DIR}/values.yaml`, to paths in the
// repository.

/**
 * Matches a variable or command at the start of a path that stands for the folder of the script, or one above
 * it, such as `${SCRIPT_DIR}/`, `${path.root}/` or `${{ github.workspace }}/`.
 */
const baseFolderPattern =
  /^\$?\{+ ?(?:(?:cd|dirname|git rev-parse|realpath|shell) [^}]*|path\.(?:root|cwd)|get_repo_root\(\)|github\.workspace|justfile_directory\(\)|\.?(?:(?:script|repo|project|root|base|top|taskfile|makefile|git|this|current|work|ci_project|github)s?_?)?(?:dir|root|path|pwd|curdir|here|workspace)) ?\}+\//i

/**
 * The file that names a path, and the file from whose folder it runs. They differ in a module of Terraform.
 */
export interface PathOrigin {
  readonly filePath: string
  readonly callerPath: string
}

/**
 * Lists the paths in the repository that a written path can mean, the most likely first. Returns none if it
 * depends on a variable. A script can run in its own folder or in any above it, but Terraform and Helmfile
 * run in that of their file.
 */
export function listCandidatePaths(
  writtenPath: string,
  { filePath, callerPath }: PathOrigin,
  isScript: boolean,
): readonly string[] {
  const pathWithoutOwnFolder = writtenPath.replace(currentFolderExpression, '.')
  const path = pathWithoutOwnFolder.replace(baseFolderPattern, './')
  const isOutsideRepository = /^[/~]|:\/\//.test(path)
  if (isPlaceholder(path) || isOutsideRepository) return []
  // A path such as `${path.module}/values.yaml` starts at the file that names it. Any other starts at the
  // caller.
  const startsAtOwnFolder = pathWithoutOwnFolder !== writtenPath
  let currentFolder = getFolderPath(startsAtOwnFolder ? filePath : callerPath)
  const folders = [currentFolder]
  const mayRunInParent = isScript || writtenPath.includes('get_repo_root')
  if (mayRunInParent) {
    while (currentFolder !== '') {
      currentFolder = getFolderPath(currentFolder)
      folders.push(currentFolder)
    }
  }
  return folders.map((folder) => toNormalizedPath(folder, path))
}
