import { findAcceptComments } from '../../core/checks/team/index.ts'
import { getAtPath, isSameJson, type Json, type Path, readValues } from '../../core/index.ts'
import { importFileText, updateInstallerFile } from '../../import/index.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { DesiredClusterState } from './write-back.ts'

// The edits of single settings leave out the comments that the user has written in the page's editor, such as
// an accepted finding. This file carries them into the user's only file.

function readAtPath(yaml: string, path: Path): Json | undefined {
  const content = readValues(yaml)
  return content.ok ? getAtPath(content.values, path) : undefined
}

const listComments = (text: string): readonly string[] =>
  (text.match(/(?<!\S)#.*/g) ?? []).map((comment) => comment.trimEnd())

/**
 * Returns the files, which already have the desired values, with the comments of the editor.
 * @param typedText the editor's text before we update its header
 */
export async function addEditorComments(
  files: readonly NamedFile[],
  { editorText, label }: DesiredClusterState,
  typedText: string,
): Promise<readonly NamedFile[]> {
  const [file] = files
  if (!file || editorText === undefined) return files
  const release = await importFileText(file.text)
  if (!release.ok || release.valuesFileText === null || release.valuesOrigin === null) return files
  if (isSameJson(listComments(release.valuesFileText), listComments(typedText))) return files
  // The editor also shows values that the file takes from elsewhere, such as secret parameters. Those must
  // not be copied into its YAML.
  const { text: ownYaml, valuesPath } = release.valuesOrigin
  if (!isSameJson(readAtPath(ownYaml, valuesPath), readAtPath(editorText, []))) return files
  const updated = await updateInstallerFile(file.text, { release: label, values: editorText, version: null })
  return updated ? [{ ...file, text: updated.text }] : files
}

const listAcceptances = (text: string) =>
  findAcceptComments(text).map(({ rule, reason, until }) => ({ rule, key: `${rule} ${until} ${reason}` }))

/** Lists the rules that the editor's text accepts more often than the texts of the user's files do. */
export function listUnwrittenAcceptances(
  editorText: string,
  fileTexts: readonly string[],
): readonly string[] {
  const written = fileTexts.flatMap(listAcceptances)
  const accepted = listAcceptances(editorText)
  const count = (list: typeof accepted, key: string) => list.filter((item) => item.key === key).length
  const unwritten = accepted.filter(({ key }) => count(accepted, key) > count(written, key))
  return [...new Set(unwritten.map(({ rule }) => rule))]
}
