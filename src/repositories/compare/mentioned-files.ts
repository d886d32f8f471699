import { getBaseName } from '../../core/text/basics.ts'

// Guesses which files of a repository a piece of code may read, without running the code.
//
// The code is either a shell script, or Terraform that was converted to JSON. In that JSON, the argument
// `source = "./team"` looks like `"source":"./team"`, and each quote inside an expression is escaped.

type FileEntry = readonly [filePath: string, text: string]

/** Matches code that uses a whole folder. */
const folderUsePattern = new RegExp(
  [
    // Terraform's `fileset(…`, the shell's `ls …` and `find …`, or the `"source":…` of a Terraform module.
    /\b(?:fileset\(|ls |find |source":)[^)\n]{1,100}/.source,
    // A folder before a wildcard or variable, as in `teams/$NAME`.
    /[\w.-]{1,100}"?\/[*$]/.source,
  ].join('|'),
  'g',
)

/** Matches what precedes the wildcard in `for file in *.yaml`. */
const beforeShellWildcard = / in /.source
/** Matches what precedes the wildcard in `fileset(path.module, \"*.yaml\")`. */
const beforeTerraformWildcard = /path\.\w+, ?\\"/.source
/** Matches a wildcard without a folder, and captures an ending such as `.yaml`. */
const wildcardPattern = new RegExp(
  String.raw`(?:${beforeTerraformWildcard}|${beforeShellWildcard})\*(?<ending>[\w.-]+)`,
  'g',
)

/**
 * Lists the files that some code mentions: by name, by a wildcard, or by their folder.
 * @param ownFilePath the file that contains the code. That file is left out.
 */
export function listMentionedFiles(
  code: string,
  ownFilePath: string,
  textsByFilePath: ReadonlyMap<string, string>,
): readonly FileEntry[] {
  const words = new Set(code.split(/[^\w.*-]+/))
  const folderUses = code.match(folderUsePattern) ?? []
  const folderNames = new Set(folderUses.flatMap((folderUse) => folderUse.split(/[^\w.-]+/)))
  const fileEndings = [...code.matchAll(wildcardPattern)].map((match) => match.groups?.['ending'] ?? '')
  return [...textsByFilePath].filter(([filePath]) => {
    if (filePath === ownFilePath) return false
    if (words.has(getBaseName(filePath))) return true
    if (fileEndings.some((ending) => filePath.endsWith(ending))) return true
    if (/\.md$/i.test(filePath)) return false
    const parentFolderNames = filePath.split('/').slice(0, -1)
    return parentFolderNames.some((name) => folderNames.has(name))
  })
}
