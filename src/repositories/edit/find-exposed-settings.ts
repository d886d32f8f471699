import { findPrivateTextsNewToFile, listSecrets } from '../../core/cluster/secrets/index.ts'
import { isObject, type Json, type Path, type PathChange, setAtPath } from '../../core/index.ts'
import { getTracedValue } from '../trace/traced.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import {
  type ImportedCluster,
  listClusterFiles,
  type TracedClusterWithFiles,
} from '../import/imported-cluster.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { addsSecretToCommittableFile } from './committable-secrets.ts'

// Keeps secrets out of Git when a change is written to the user's files.

/** Lists the changed settings that would put a secret into a file that may be committed. */
export function findExposedSettings(
  task: ClusterEditTask,
  editedTextByFile: ReadonlyMap<NamedFile, string>,
): readonly Path[] {
  const editedFiles = listClusterFiles(task.cluster).filter((file) => editedTextByFile.has(file))
  const exposingChanges = task.changes.filter((change) =>
    editedFiles.some((file) => {
      const changedFile = { name: file.name, before: file.text, after: editedTextByFile.get(file) ?? '' }
      return addsSecretToCommittableFile(changedFile, listForbiddenSecrets(task, change, file))
    }),
  )
  return exposingChanges.map(({ path }) => path)
}

/**
 * Lists the secrets in a change that must not get into `targetFile`. Texts that the user has marked "Not a
 * secret" are left out.
 */
function listForbiddenSecrets(
  task: ClusterEditTask,
  change: PathChange,
  targetFile: NamedFile,
): readonly string[] {
  if (change.after === undefined) return [] // The setting is removed.
  const secrets = [
    ...listSecrets(setAtPath({}, change.path, change.after)),
    ...findPrivateTextsNewToFile(change.after, task.cluster.importedRelease, targetFile.text),
    ...listTextsCopiedFromSecret(task.cluster, change, targetFile),
  ]
  // The user may have marked a whole value, of which only a part looks like a secret.
  const isAllowed = (secret: string): boolean =>
    task.allowedSecrets.some((markedText) => markedText.includes(secret))
  return secrets.filter((secret) => !isAllowed(secret))
}

/**
 * Lists the texts that a change may copy from a Kubernetes Secret into `targetFile`.
 *
 * Helm does not merge lists. So to add an item to a list that another file sets, we copy the old items into
 * `targetFile`. If those items may come from a Secret, every text in them counts as secret, whatever it looks
 * like.
 */
function listTextsCopiedFromSecret(
  { importedRelease, tracedCluster }: ImportedCluster,
  { path, before: oldValue }: PathChange,
  targetFile: NamedFile,
): readonly string[] {
  if (!importedRelease.hasValuesFromSecret || !Array.isArray(oldValue)) return []
  // `sourceFile` is null if we do not know which file sets the list. The list then does not count as copied.
  const sourceFile = tracedCluster && findFileOfSetting(tracedCluster, path)
  const isCopied = sourceFile !== null && sourceFile !== targetFile
  return isCopied ? listTexts(oldValue) : []
}

function findFileOfSetting({ values, getFile }: TracedClusterWithFiles, path: Path): NamedFile | null {
  const filePath = getTracedValue(values, path)?.location.file
  return filePath === undefined ? null : getFile(filePath)
}

/** Lists all non-empty strings in a value, at any depth. */
function listTexts(value: Json): readonly string[] {
  if (typeof value === 'string') return value === '' ? [] : [value]
  return Array.isArray(value) || isObject(value) ? Object.values<Json>(value).flatMap(listTexts) : []
}
