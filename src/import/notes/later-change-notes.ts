import { t } from '../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { buildPostRendererNote, readNonEmptyText } from '../found-release.ts'
import { type ImportNote, createNotIncludedNote } from '../result.ts'

// Some tools change a release after they have read its values. The import does not apply those changes. This
// file builds the messages, called "import notes", that tell the user so.

/** With these fields of a release, Helmfile changes the rendered manifests. */
const manifestPatchFields = ['jsonPatches', 'strategicMergePatches', 'transformers', 'postRenderer']

/** Returns a note for each field of a release that changes the rendered manifests. */
export function listManifestPatchNotes(release: JsonObject): readonly ImportNote[] {
  return manifestPatchFields
    .filter((field) => release[field] !== undefined)
    .map((field) => buildPostRendererNote([field]))
}

/** Returns a note if Rancher Fleet or Crossplane overrides the values in a parsed YAML document. */
export function listLaterOverrideNotes(documentValue: Json): readonly ImportNote[] {
  const note = findRancherFleetNote(documentValue) ?? findCrossplaneNote(documentValue)
  return note ? [note] : []
}

/** Where Rancher Fleet lists its "targets", which are the clusters to which it deploys. */
const targetListPaths: readonly Path[] = [['targetCustomizations'], ['spec', 'targets']]

const hasOwnValues = (target: Json): boolean => getAtPath(target, ['helm']) !== undefined

/** Returns a note if a target has values of its own. */
function findRancherFleetNote(documentValue: Json): ImportNote | null {
  const targetListPath = targetListPaths.find((path) => read.list(documentValue, path).some(hasOwnValues))
  if (!targetListPath) return null
  const message = t`Some clusters get other values from this field, which are not read.`
  return createNotIncludedNote(message, targetListPath)
}

/**
 * Matches the destination of a Crossplane patch in JSON text. For the destination
 * `spec.forProvider.values.a.b`, the group `field` is `a.b`. For `spec.forProvider.set[0]`, the group is
 * `set[0]`.
 */
const compositionPatchPattern = /"toFieldPath":"spec\.forProvider\.(?:values\.|(?=set))(?<field>[^"]*)"/g

const maxShownPatchedFields = 9

/**
 * Returns a note if the document is a Crossplane Composition with patches of the values. A Composition is a
 * template for releases, and its patches fill in other values for each release.
 */
function findCrossplaneNote(documentValue: Json): ImportNote | null {
  if (readNonEmptyText(documentValue, ['kind']) !== 'Composition') return null
  // Searching the JSON text finds the patches at any depth.
  const patches = JSON.stringify(documentValue).matchAll(compositionPatchPattern)
  const patchedFields = Array.from(patches, (patch) => patch.groups?.['field'] ?? '')
  if (patchedFields.length === 0) return null
  const shownFields = patchedFields.slice(0, maxShownPatchedFields)
  return createNotIncludedNote(
    t`Patches of the Composition set other values, which are not read: ${shownFields.join(', ')}.`,
  )
}
