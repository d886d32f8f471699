import { getBaseName } from '../../text/basics.ts'
import { decodeUtf8 } from '../../text/go/encodings.ts'
import { compileGlob } from '../../text/go/glob.ts'
import { type ChartPackageFile } from '../../text/go/template/built-in.ts'

// Applies the `.helmignore` of a chart's folder as Helm does. For a packed chart, this happened during
// packaging.

interface IgnoreRule {
  /** The rule begins with `!`. */
  readonly isNegated: boolean
  /** The rule ends with `/`. */
  readonly isOnlyForFolders: boolean
  readonly matchesPath: (filePath: string) => boolean
}

interface FileOrFolder {
  readonly filePath: string
  readonly isFolder: boolean
}

/** Helm always ignores hidden files in `templates`. */
const builtInRuleText = 'templates/.?*'

/** Returns the files of a chart's folder without those that its `.helmignore` excludes. */
export function applyHelmIgnore(files: readonly ChartPackageFile[]): ChartPackageFile[] {
  const rules = readIgnoreRules(files)
  const isIgnored = (entry: FileOrFolder): boolean => rules.some((rule) => isIgnoredByRule(entry, rule))
  return files.filter((file) => !listFoldersAndFile(file.name).some(isIgnored))
}

function readIgnoreRules(files: readonly ChartPackageFile[]): readonly IgnoreRule[] {
  const ignoreFile = files.find(({ name }) => name === '.helmignore')
  const fileLines = ignoreFile ? decodeUtf8(ignoreFile.data).split('\n') : []
  const ruleTexts = fileLines
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
  return [...ruleTexts, builtInRuleText].map(parseIgnoreRule)
}

function parseIgnoreRule(ruleText: string): IgnoreRule {
  const isNegated = ruleText.startsWith('!')
  const isOnlyForFolders = ruleText.endsWith('/')
  const withoutNegation = isNegated ? ruleText.slice(1) : ruleText
  const glob = isOnlyForFolders ? withoutNegation.slice(0, -1) : withoutNegation
  // A glob with a slash, such as `/docs` or `docs/*.md`, is compared with the whole path from the chart's
  // folder. Any other glob is compared with the base name.
  const isGlobForWholePath = glob.includes('/')
  const matchesGlob = compileGlob(glob.startsWith('/') ? glob.slice(1) : glob, 'path.Match')
  return {
    isNegated,
    isOnlyForFolders,
    matchesPath: (filePath) => matchesGlob(isGlobForWholePath ? filePath : getBaseName(filePath)),
  }
}

/**
 * A file is also ignored if a folder above it is. So `a/b/c` gives the folders `a` and `a/b`, and the file.
 */
function listFoldersAndFile(filePath: string): readonly FileOrFolder[] {
  const names = filePath.split('/')
  const entryPaths = names.map((_, index) => names.slice(0, index + 1).join('/'))
  return entryPaths.map((entryPath) => ({ filePath: entryPath, isFolder: entryPath !== filePath }))
}

function isIgnoredByRule({ filePath, isFolder }: FileOrFolder, rule: IgnoreRule): boolean {
  const isMatch = rule.matchesPath(filePath) && (isFolder || !rule.isOnlyForFolders)
  // Unlike in .gitignore, a negated rule ignores everything that it does not match.
  return rule.isNegated ? !isMatch : isMatch
}
