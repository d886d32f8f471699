import { findSecretsInAnyText } from '../../core/cluster/secrets/in-diffs.ts'
import { normalizeFilePath } from '../../import/index.ts'
import { isInSecretsFolder } from '../../core/exchange/installers/index.ts'
import { memoizePerObject, readValues } from '../../core/index.ts'
import type { YamlNode } from '../../core/text/values/syntax/nodes.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { parseYamlRoots } from '../../core/text/values/syntax/read-nodes.ts'
import { read } from '../../core/text/values/tree.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { ChangedFile } from './report/markdown.ts'
import { findUniqueHunks } from './describe-edits.ts'

// A patch gets passed around, and repeats the lines near each change. With placeholders in those lines, it
// would not apply. So a change in or beside a password or the data of a Secret gets instructions.

/** Checks whether the patch for a file would show a secret, even as an unchanged line. */
export function wouldPatchShowSecretData(
  { name, before, after }: ChangedFile,
  allFiles: readonly NamedFile[],
): boolean {
  // The wizard's private folder is meant to get secrets, and the steps keep it out of Git.
  if (isInSecretsFolder(name)) return false
  if (listSecretGeneratorInputs(allFiles).has(normalizeFilePath(name))) return true

  const text = before.replace(/^\ufeff/, '')
  const { lineStarts } = indexTextPositions(text)
  const toLine = (offset: number): number => findLineIndex(lineStarts, offset) + 1
  const dataNodes = /secret/i.test(text)
    ? parseYamlRoots(text).flatMap((root) => listSecretDataNodes(root, text))
    : []
  const secretSpans = [...dataNodes, ...findSecretsInAnyText(text)]
  if (secretSpans.length === 0) return false
  return findUniqueHunks(before, after).some(({ oldStart, oldLines }) =>
    secretSpans.some(({ start, end }) => toLine(start) < oldStart + oldLines && toLine(end - 1) >= oldStart),
  )
}

function listSecretDataNodes({ children }: YamlNode, text: string): readonly YamlNode[] {
  const isSecret = children.some(
    ({ key, value }) => key === 'kind' && text.slice(value.unquotedStart, value.unquotedEnd) === 'Secret',
  )
  return children.flatMap(({ key, value }) => {
    if (isSecret && (key === 'data' || key === 'stringData')) return [value]
    if (key !== 'secretGenerator') return listSecretDataNodes(value, text)
    const generatorFields = value.children.flatMap((generator) => generator.value.children)
    return generatorFields.filter((field) => field.key === 'literals').map((field) => field.value)
  })
}

/** Lists the files from which Kustomize generates Secrets. */
const listSecretGeneratorInputs = memoizePerObject((files: readonly NamedFile[]): ReadonlySet<string> => {
  const inputPaths = new Set<string>()
  for (const { name, text } of files) {
    const kustomization = text.includes('secretGenerator') ? readValues(text) : null
    if (!kustomization?.ok) continue
    for (const generator of read.list(kustomization.values, ['secretGenerator'])) {
      for (const input of [...read.list(generator, ['files']), ...read.list(generator, ['envs'])]) {
        // An input is `PATH` or `KEY=PATH`.
        if (typeof input === 'string')
          inputPaths.add(normalizeFilePath(`${name}/../${input.slice(input.indexOf('=') + 1)}`))
      }
    }
  }
  return inputPaths
})
