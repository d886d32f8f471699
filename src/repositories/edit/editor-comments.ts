import { findAcceptComments } from '../../core/checks/team/index.ts'
import { isSameJson, readValues } from '../../core/index.ts'
import { importFileText, updateInstallerFile } from '../../import/index.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { DesiredClusterState } from './write-back.ts'

// The edits of single settings leave out the comments that the user has written in the page's editor, such as
// an accepted finding. This file carries them into the user's only file.

const listComments = (text: string): readonly string[] =>
  (text.match(/(?<!\S)#.*/g) ?? []).map((comment) => comment.trimEnd())

/** Returns the files, which already have the desired values, with the comments of the editor. */
export async function addEditorComments(
  files: readonly NamedFile[],
  { editorText, label }: DesiredClusterState,
): Promise<readonly NamedFile[]> {
  const [file] = files
  if (!file || editorText === undefined) return files
  const release = await importFileText(file.text)
  if (!release.ok) return files
  const { values, valuesFileText } = release
  if (valuesFileText === null || isSameJson(listComments(valuesFileText), listComments(editorText)))
    return files
  // The editor also shows values that the file takes from elsewhere. Those must not be copied into it.
  const hasAllValues = (text: string): boolean => {
    const content = readValues(text)
    return content.ok && isSameJson(content.values, values)
  }
  if (!hasAllValues(valuesFileText) || !hasAllValues(editorText)) return files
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
