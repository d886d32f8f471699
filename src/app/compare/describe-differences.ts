import {
  type ManifestChanges,
  type ObjectChange,
  type ObjectRef,
  countObjectChanges,
} from '../../core/cluster/changes/index.ts'
import { getAtPath, type Json, type Manifest, dumpManifests } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { RenderedSides } from './render-sides.ts'
import { decodeSecretManifest } from './decode-secret.ts'

// Describes how the Kubernetes objects of two configurations differ, for the tab "Compare": as one sentence,
// as a list, and as two texts for a diff.

/**
 * Summarises changed objects in one sentence and counts those that differ only in the chart label separately.
 */
export function describeChangedObjects(changes: ManifestChanges): string {
  const labelOnlyCount = changes.changed.filter(({ isLabelOnly }) => isLabelOnly).length
  const words = countObjectChanges({
    ...changes,
    changed: changes.changed.filter(({ isLabelOnly }) => !isLabelOnly),
  })
  const sentence = `${words.charAt(0).toUpperCase()}${words.slice(1)}.`
  return labelOnlyCount === 0
    ? sentence
    : `${sentence} ${t`${labelOnlyCount} more differ only in the chart label.`}`
}

/** An object that differs, as a list entry. */
export interface ObjectEntry {
  readonly key: string
  readonly kind: 'added' | 'removed' | 'changed' | 'replaced'
  /** `StatefulSet my-vcluster` */
  readonly title: string
  /** A short description of the change, such as `2 fields`. */
  readonly words: string
  readonly before: ObjectRef | null
  readonly after: ObjectRef | null
  /** Only the label with the chart version differs. */
  readonly isLabelOnly: boolean
}

const formatObjectTitle = ({ kind, name }: ObjectRef): string => `${kind} ${name}`
const buildObjectKey = ({ kind, namespace, name }: ObjectRef): string =>
  JSON.stringify([kind, namespace, name])

function describeObjectChange({
  before,
  changes,
  replaced,
  rejectedFields,
  isLabelOnly,
}: ObjectChange): string {
  if (replaced === 'refused')
    return t`Kubernetes rejects changes to ${rejectedFields.map(({ path }) => path.join('.')).join(', ')}`
  if (replaced) return t`replaces ${formatObjectTitle(before)}`
  if (isLabelOnly) return t`chart label`
  return changes.length === 1 ? t`1 field` : t`${changes.length} fields`
}

/** Lists changed objects in chart order, then added and removed ones. */
export function listObjectEntries({ added, removed, changed }: ManifestChanges): readonly ObjectEntry[] {
  return [
    ...changed.map((change) => ({
      key: buildObjectKey(change.after),
      kind: change.replaced ? ('replaced' as const) : ('changed' as const),
      title: formatObjectTitle(change.after),
      words: describeObjectChange(change),
      before: change.before,
      after: change.after,
      isLabelOnly: change.isLabelOnly,
    })),
    ...added.map((ref) => buildEntry(ref, 'added')),
    ...removed.map((ref) => buildEntry(ref, 'removed')),
  ]
}

const buildEntry = (ref: ObjectRef, kind: 'added' | 'removed'): ObjectEntry => ({
  key: buildObjectKey(ref),
  kind,
  title: formatObjectTitle(ref),
  words: kind === 'added' ? t`added` : t`removed`,
  before: kind === 'removed' ? ref : null,
  after: kind === 'added' ? ref : null,
  isLabelOnly: false,
})

/** Returns the name as a string: YAML may have parsed it as a number or boolean. */
const toNameString = (value: Json | undefined): string | null =>
  typeof value === 'object' || value === undefined ? null : `${value}`

function isManifestOfObject({ object }: Manifest, { kind, namespace, name }: ObjectRef): boolean {
  if (object?.['kind'] !== kind) return false
  return (
    (toNameString(getAtPath(object, ['metadata', 'name'])) ?? '') === name &&
    toNameString(getAtPath(object, ['metadata', 'namespace'])) === namespace
  )
}

/**
 * Joins the given objects into one text, in that order. A null stands for an object that only the other side
 * has.
 */
function formatManifests(manifests: readonly Manifest[], refs: readonly (ObjectRef | null)[]): string {
  const selectedManifests: Manifest[] = []
  for (const ref of refs) {
    const manifest = ref && manifests.find((candidate) => isManifestOfObject(candidate, ref))
    if (manifest) selectedManifests.push(decodeSecretManifest(manifest))
  }
  return dumpManifests(selectedManifests)
}

/**
 * Returns the manifests of both sides as one text each. Objects that exist on only one side are omitted from
 * the other.
 */
export function buildManifestDiffTexts(
  entries: readonly ObjectEntry[],
  { from, to }: RenderedSides,
): TextPair {
  return {
    before: formatManifests(
      from.view.manifests,
      entries.map(({ before }) => before),
    ),
    after: formatManifests(
      to.view.manifests,
      entries.map(({ after }) => after),
    ),
  }
}

/** Two texts for a line-by-line comparison. */
export interface TextPair {
  readonly before: string
  readonly after: string
}
