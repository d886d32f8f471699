import { t } from '../../../i18n/index.ts'
import { parseSetOption } from '../../../core/exchange/import/index.ts'
import {
  buildTargetPathOption,
  orderFluxValuesReferences,
  type ValuesReference,
} from '../../../core/exchange/import/flux-helm-call.ts'
import {
  hasUnreadableTextPlaceholder,
  createUnreadableTextPlaceholder,
  replaceEncryptedValues,
} from '../encrypted.ts'
import type { TracedCluster, UnreadableValuesSource } from '../traced-cluster.ts'
import { metadataNamespacePath, type Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedValue,
  getTracedMap,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  createTracedMap,
  type TracedMap,
  type TracedString,
  traceJson,
} from '../traced.ts'
import { createTracedFieldReader } from '../traced-fields.ts'
import { readTracedDataKey, isExternalSecret, formatKeyReference } from './object-data.ts'
import type { ObjectStore } from './object-store.ts'

// Merges the `values` of a Flux HelmRelease with the ConfigMaps and Secrets in its `valuesFrom`.
//
// We cannot read a text that is encrypted or absent from the repository. Such a text, or such a part of a
// text, is "masked": it is replaced by a placeholder like `${Secret db, key values.yaml}`.

type MergedValues = Pick<
  TracedCluster,
  'values' | 'unreadableValues' | 'hasValuesFromSecret' | 'gitOpsValuesFiles'
>

/** The result so far, which each entry of `valuesFrom` updates. */
interface MergeState {
  values: TracedMap
  readonly unreadableValues: UnreadableValuesSource[]
  hasValuesFromSecret: boolean
  readonly gitOpsValuesFiles: string[]
}

/** Checks whether we have masked the text, or a part of it. */
function isMasked(referencedText: TracedString): boolean {
  // Masking always sets this field: to the ciphertext, or to an empty string if the text is absent.
  return referencedText.encryptedText !== undefined
}

/** Returns null if nothing in the text is encrypted. */
function getCiphertext({ encryptedText }: TracedString): string | null {
  return encryptedText || null
}

const singlePlaceholderPattern = /^\$\{[^}]*\}$/

function isWhollyMasked(referencedText: TracedString): boolean {
  return isMasked(referencedText) && singlePlaceholderPattern.test(referencedText.value)
}

/** Returns the merged values, and lists the ConfigMaps and Secrets that we cannot read. */
export function mergeHelmReleaseValues(
  release: TracedMap,
  store: ObjectStore,
  repository: Repository,
): MergedValues {
  const state: MergeState = {
    values: createTracedMap(release.location),
    unreadableValues: [],
    hasValuesFromSecret: false,
    gitOpsValuesFiles: [],
  }
  const inlineValues = getTracedMap(release, ['spec', 'values']) ?? createTracedMap(release.location)
  // The inline values normally win, so the entries of `valuesFrom` come first. Only an entry with a
  // `targetPath` wins against the inline values, and may have to come after them.
  const referenceOrder = orderFluxValuesReferences(
    createTracedFieldReader(release),
    toPlainJson(inlineValues),
  )
  const context = { release, store, repository }
  mergeReferences(state, referenceOrder.beforeInlineValues, context)
  state.values = mergeTraced(state.values, replaceEncryptedValues(inlineValues))
  mergeReferences(state, referenceOrder.afterInlineValues, context)
  return state
}

/** Merges entries of `valuesFrom` into `state`, and records whether any values may come from a Secret. */
function mergeReferences(
  state: MergeState,
  references: readonly ValuesReference[],
  {
    release,
    store,
    repository,
  }: { readonly release: TracedMap; readonly store: ObjectStore; readonly repository: Repository },
): void {
  for (const reference of references) {
    const referencedText = readReferencedText(reference, release, store)
    // Our reports hide values if `hasValuesFromSecret` is set. A masked Secret does not need that, because
    // reports show placeholders for its secret parts. To be safe, any other Secret sets it, even a missing
    // optional one.
    const isTextMasked = referencedText !== null && isMasked(referencedText)
    if (reference.kind === 'Secret' && !isTextMasked) state.hasValuesFromSecret = true
    if (referencedText) mergeReferencedText(state, reference, referencedText, repository)
  }
}

/**
 * Returns the text that an entry of `valuesFrom` refers to, or a placeholder if the repository lacks the
 * text. Returns null for a missing text that is optional, because Flux skips such an entry.
 */
function readReferencedText(
  reference: ValuesReference,
  release: TracedMap,
  store: ObjectStore,
): TracedString | null {
  const entry = getTracedValue(release, ['spec', 'valuesFrom', String(reference.index)])
  const entryLocation = entry?.location ?? release.location
  const namespace = getStringOrEmpty(release, metadataNamespacePath)
  const object = store.findReferencedObject({ ...reference, namespace }, { referrer: release })
  const referencedText = object && readTracedDataKey(object, reference.key)
  if (referencedText) {
    // An encrypted text cannot be edited, so its location is the entry that refers to it.
    return isWhollyMasked(referencedText) ? { ...referencedText, location: entryLocation } : referencedText
  }
  // An ExternalSecret gets its keys from another system, so even an optional key may exist.
  const isFilledExternally = object !== undefined && isExternalSecret(object)
  if (reference.isOptional && !isFilledExternally) return null
  const noCiphertext = ''
  return createUnreadableTextPlaceholder(
    formatKeyReference(reference, reference.key),
    noCiphertext,
    entryLocation,
  )
}

/**
 * Merges one text into `state.values`. A text that cannot be parsed is listed in `state.unreadableValues`
 * instead.
 */
function mergeReferencedText(
  state: MergeState,
  reference: ValuesReference,
  referencedText: TracedString,
  repository: Repository,
): void {
  if (reference.targetPath !== null) {
    state.values = setAtTargetPath(state.values, referencedText, {
      targetPath: reference.targetPath,
      isLiteral: reference.isLiteral,
    })
    return
  }
  // If Kustomize generated the ConfigMap from a file, the text is that whole file, which counts as a values
  // file.
  const filePath = referencedText.location.file
  const isWholeFile =
    reference.kind === 'ConfigMap' && repository.files.get(filePath) === referencedText.value
  if (isWholeFile) state.gitOpsValuesFiles.push(filePath)

  const parsedValues = parseValuesText(referencedText, repository)
  if (parsedValues) {
    state.values = mergeTraced(state.values, parsedValues)
  } else {
    const name = formatKeyReference(reference, reference.key)
    state.unreadableValues.push({ name, encryptedText: getCiphertext(referencedText) })
  }
}

/**
 * Parses a text as values. Returns null if the text is only a placeholder. An invalid text is reported as a
 * gap, and gives null too.
 */
function parseValuesText(referencedText: TracedString, repository: Repository): TracedMap | null {
  if (isWhollyMasked(referencedText)) return null
  const result = parseEmbeddedValues(referencedText)
  if (result.ok) return replaceEncryptedValues(result.values, referencedText.encryptedText)
  repository.reportGap({ ...result.location, reason: t`The values are not valid: ${result.message}` })
  return null
}

/** Sets the value at a `targetPath`, which Flux reads like Helm's `--set`. */
function setAtTargetPath(
  baseValues: TracedMap,
  referencedText: TracedString,
  { targetPath, isLiteral }: { readonly targetPath: string; readonly isLiteral: boolean },
): TracedMap {
  // `--set` splits a text at its commas, which would break a placeholder such as `${Secret db, key url}`.
  // Even a text that we have not masked can contain one, if it uses a Flux variable whose value is masked.
  const isTakenVerbatim =
    isLiteral || isMasked(referencedText) || hasUnreadableTextPlaceholder(referencedText.value)
  const setOption = buildTargetPathOption(targetPath, referencedText.value, isTakenVerbatim)
  let values = baseValues
  for (const { pathSegments, value } of parseSetOption(setOption.text, setOption.kind).assignments) {
    const tracedValue = isTakenVerbatim
      ? asSingleValue(referencedText)
      : traceJson(value, referencedText.location)
    values = setInTracedMap(values, pathSegments, tracedValue)
  }
  return values
}

/**
 * A traced text can tell where in the file each of its lines is (`locateLine`). A text that becomes a single
 * value needs only one location, so that function is dropped.
 */
function asSingleValue(text: TracedString): TracedString {
  return { ...text, locateLine: undefined }
}
