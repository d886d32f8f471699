import {
  type ManifestChanges,
  type ObjectChange,
  type ObjectRef,
  summariseManifestChanges,
} from '../../core/cluster/changes/index.ts'
import { getAtPath, type Json, type Manifest, dumpManifests } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { RenderedSides } from './render-sides.ts'
import { decodeSecretManifest } from './decode-secret.ts'

// Describes how the Kubernetes objects of two configurations differ, for the tab "Compare": as one sentence,
// as a list, and as two texts for a diff.

/** An object that differs, as an entry of the list. */
export interface ObjectEntry {
  readonly key: string
  readonly changeKind: 'added' | 'removed' | 'changed' | 'replaced'
  /** For example `StatefulSet my-vcluster`. */
  readonly title: string
  /** For example `2 fields`. */
  readonly changeDescription: string
  readonly before: ObjectRef | null
  readonly after: ObjectRef | null
  readonly isOnlyChartLabelChanged: boolean
}

/** Two texts for a line-by-line comparison. */
export interface TextPair {
  readonly before: string
  readonly after: string
}

/**
 * Says how many objects differ. Those that differ only in the label with the chart version are counted in a
 * second sentence.
 */
export function describeChangedObjects(manifestChanges: ManifestChanges): string {
  const substantialChanges = manifestChanges.changed.filter((change) => !change.isChartLabelOnly)
  const relabelledCount = manifestChanges.changed.length - substantialChanges.length
  const countsPhrase = summariseManifestChanges({ ...manifestChanges, changed: substantialChanges })
  const sentence = `${countsPhrase.charAt(0).toUpperCase()}${countsPhrase.slice(1)}.`
  if (relabelledCount === 0) return sentence
  return `${sentence} ${t`${relabelledCount} more differ only in the chart label.`}`
}

/** Lists changed objects in chart order, then added and removed ones. */
export function listObjectEntries({ added, removed, changed }: ManifestChanges): readonly ObjectEntry[] {
  return [
    ...changed.map(buildChangedEntry),
    ...added.map((ref) => buildOneSidedEntry(ref, 'added')),
    ...removed.map((ref) => buildOneSidedEntry(ref, 'removed')),
  ]
}

function buildChangedEntry(change: ObjectChange): ObjectEntry {
  return {
    key: buildObjectKey(change.after),
    changeKind: change.replacementReason ? 'replaced' : 'changed',
    title: formatObjectTitle(change.after),
    changeDescription: describeObjectChange(change),
    before: change.before,
    after: change.after,
    isOnlyChartLabelChanged: change.isChartLabelOnly,
  }
}

function buildOneSidedEntry(ref: ObjectRef, changeKind: 'added' | 'removed'): ObjectEntry {
  const isAdded = changeKind === 'added'
  return {
    key: buildObjectKey(ref),
    changeKind,
    title: formatObjectTitle(ref),
    changeDescription: isAdded ? t`added` : t`removed`,
    before: isAdded ? null : ref,
    after: isAdded ? ref : null,
    isOnlyChartLabelChanged: false,
  }
}

function buildObjectKey({ kind, namespace, name }: ObjectRef): string {
  return JSON.stringify([kind, namespace, name])
}

function formatObjectTitle({ kind, name }: ObjectRef): string {
  return `${kind} ${name}`
}

function describeObjectChange(change: ObjectChange): string {
  const isRejectedByKubernetes = change.replacementReason === 'refused'
  if (isRejectedByKubernetes) {
    const rejectedPaths = change.rejectedFields.map(({ path }) => path.join('.'))
    return t`Kubernetes rejects changes to ${rejectedPaths.join(', ')}`
  }
  // With another kind or name, Helm replaces the old object.
  if (change.replacementReason) return t`replaces ${formatObjectTitle(change.before)}`
  if (change.isChartLabelOnly) return t`chart label`
  const changedFieldCount = change.changes.length
  return changedFieldCount === 1 ? t`1 field` : t`${changedFieldCount} fields`
}

/**
 * Returns the manifests of the entries as one YAML text for each side. An object that exists on only one side
 * is omitted from the other.
 */
export function buildManifestDiffTexts(
  entries: readonly ObjectEntry[],
  { from, to }: RenderedSides,
): TextPair {
  const oldRefs = entries.map(({ before }) => before).filter((ref) => ref !== null)
  const newRefs = entries.map(({ after }) => after).filter((ref) => ref !== null)
  return {
    before: formatManifests(from.view.manifests, oldRefs),
    after: formatManifests(to.view.manifests, newRefs),
  }
}

/** Joins the manifests of the referenced objects into one text, in the order of the references. */
function formatManifests(manifests: readonly Manifest[], refs: readonly ObjectRef[]): string {
  const selectedManifests: Manifest[] = []
  for (const ref of refs) {
    const manifest = manifests.find((candidate) => isManifestOfObject(candidate, ref))
    if (manifest) selectedManifests.push(decodeSecretManifest(manifest))
  }
  return dumpManifests(selectedManifests)
}

function isManifestOfObject({ object }: Manifest, ref: ObjectRef): boolean {
  if (object?.['kind'] !== ref.kind) return false
  const name = toNameString(getAtPath(object, ['metadata', 'name'])) ?? ''
  const namespace = toNameString(getAtPath(object, ['metadata', 'namespace']))
  return name === ref.name && namespace === ref.namespace
}

/** Returns the name as a string: YAML may have parsed it as a number or boolean. */
function toNameString(value: Json | undefined): string | null {
  return typeof value === 'object' || value === undefined ? null : `${value}`
}
