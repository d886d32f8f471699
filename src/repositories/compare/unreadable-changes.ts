import { isSameJson } from '../../core/text/values/tree.ts'
import type { ClusterSnapshot } from './repository-snapshot.ts'
import { getBaseName } from '../../core/text/basics.ts'

// Finds changes in the parts of a virtual cluster whose values we cannot read: encrypted values, sources such
// as Secrets, and code that we cannot run. We can tell that such a part has changed, but not with what
// effect.
//
// Each function compares two snapshots of one virtual cluster: before and after a change of its repository.

/** Lists the names of the encrypted values that both snapshots have, but with different texts. */
export function listChangedEncryptedNames(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
): readonly string[] {
  const names: string[] = []
  for (const [name, newText] of after.encryptedTexts) {
    const oldText = before.encryptedTexts.get(name)
    if (oldText !== undefined && oldText !== newText) names.push(name)
  }
  return names
}

/**
 * Checks whether both snapshots refer to the same unreadable sources, such as
 * `Secret audit, key values.yaml`.
 */
export function haveSameUnreadableSources(before: ClusterSnapshot, after: ClusterSnapshot): boolean {
  const oldNames = before.unreadableValueNames
  const newNames = after.unreadableValueNames
  return oldNames.size === newNames.size && [...oldNames].every((name) => newNames.has(name))
}

/** Checks whether the scripts and Terraform modules are the same in the parts that we could not evaluate. */
export function haveSameUnevaluatedCode(before: ClusterSnapshot, after: ClusterSnapshot): boolean {
  const evaluatedFilePaths = new Set([...before.evaluatedFilePaths, ...after.evaluatedFilePaths])
  return isSameJson(
    listUnevaluatedCode(before, evaluatedFilePaths),
    listUnevaluatedCode(after, evaluatedFilePaths),
  )
}

/**
 * Lists the unevaluated code of a snapshot. `unevaluatedInputs` has one entry for each command or Terraform
 * block that installs the virtual cluster:
 * - Its `fingerprint` is the source text that we could not evaluate. It is empty if there is no such text.
 * - Its `mentionedFiles` are the paths and contents of the files to which that source text may refer.
 */
function listUnevaluatedCode(
  { unevaluatedInputs }: ClusterSnapshot,
  evaluatedFilePaths: ReadonlySet<string>,
) {
  return unevaluatedInputs
    .filter(({ fingerprint }) => fingerprint !== '')
    .map(({ fingerprint, mentionedFiles }) => ({
      fingerprint,
      // A change of an evaluated file already shows in the values, so such files are left out here.
      unevaluatedFiles: mentionedFiles.filter(([filePath]) => !evaluatedFilePaths.has(filePath)),
    }))
}

/** Names the changed templates of a wrapper chart, and the changed values that they may read. */
export function describeWrapperChanges(before: ClusterSnapshot, after: ClusterSnapshot): readonly string[] {
  if (before.wrapperInputs?.hasTooManyLinks || after.wrapperInputs?.hasTooManyLinks)
    return [
      'The files of the wrapper chart are not checked: its symbolic links form a cycle, or lead to too many paths.',
    ]
  const oldTexts = before.wrapperInputs?.textsByFile ?? new Map<string, string>()
  const newTexts = after.wrapperInputs?.textsByFile ?? new Map<string, string>()
  const changedFiles = new Set([
    ...listFilesWithOtherText(oldTexts, newTexts),
    ...listFilesWithOtherText(newTexts, oldTexts),
  ])
  const sentences = [...changedFiles].map((file) => {
    if (!oldTexts.has(file)) return `${file} is added to the wrapper chart.`
    return newTexts.has(file)
      ? `${file} of the wrapper chart changes.`
      : `${file} is removed from the wrapper chart.`
  })
  for (const file of after.wrapperInputs?.unreadableFiles ?? [])
    sentences.push(`${file} of the wrapper chart cannot be read, so it is not compared.`)

  const oldValues = before.wrapperInputs?.valuesByPath
  const newValues = after.wrapperInputs?.valuesByPath
  if (!oldValues || !newValues) return sentences
  for (const path of new Set([...oldValues.keys(), ...newValues.keys()])) {
    // A changed template may start or stop reading a value that stays the same.
    const isComparable = changedFiles.size === 0 || (oldValues.has(path) && newValues.has(path))
    if (isComparable && !isSameJson(oldValues.get(path) ?? null, newValues.get(path) ?? null))
      sentences.push(`${path} changes, and the templates of the wrapper chart may read it.`)
  }
  return sentences
}

/** Ignores the paths, so that a template may move. Helm does not render one whose name starts with `_`. */
function listFilesWithOtherText(
  texts: ReadonlyMap<string, string>,
  otherTexts: ReadonlyMap<string, string>,
): readonly string[] {
  const otherKeys = new Set([...otherTexts].map(formatTemplateKey))
  return [...texts].filter((entry) => !otherKeys.has(formatTemplateKey(entry))).map(([file]) => file)
}

function formatTemplateKey([file, text]: readonly [string, string]): string {
  return `${getBaseName(file).startsWith('_')} ${text}`
}
