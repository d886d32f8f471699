import { t } from '../../../i18n/index.ts'
import { parseSetOption } from '../../../import/index.ts'
import {
  buildTargetPathOption,
  orderFluxValuesReferences,
  type ValuesReference,
} from '../../../import/objects/flux-helm-call.ts'
import type { Json } from '../../../core/text/json.ts'
import { hasUnreadableTextPlaceholder, replaceEncryptedValues } from '../encrypted.ts'
import type { TracedCluster, UnreadableValuesSource } from '../traced-cluster.ts'
import type { Repository } from '../repository.ts'
import { parseEmbeddedValues } from '../read-traced.ts'
import {
  getTracedMap,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  createTracedMap,
  type TracedMap,
  type TracedString,
  traceJson,
} from '../traced.ts'
import { createTracedFieldReader } from '../traced-fields.ts'
import { formatKeyReference } from './object-data.ts'
import type { ObjectStore } from './object-store.ts'
import { readReferencedText, type ReferencedText } from './referenced-text.ts'

// Merges the inline `values` of a Flux HelmRelease with the entries of its `valuesFrom`. Each entry is a
// "reference" to a text in a ConfigMap or Secret. The text is normally a whole values file. If the reference
// has a `targetPath`, the text is the single value for that path.
//
// We cannot read a text that is encrypted or absent from the repository. Such a text, or such a part of a
// text, is "masked": it is replaced by a placeholder like `${Secret db, key values.yaml}`.

/** The result so far, which each reference updates. */
interface MergeState {
  values: TracedMap
  /** The texts that we could not parse as values. */
  readonly unreadableValues: UnreadableValuesSource[]
  /** Whether `values` may contain unmasked text from a Secret. Our reports then hide the values. */
  hasValuesFromSecret: boolean
  readonly valuesFromSecrets: Json[]
  /**
   * The paths of the values files that Kustomize has put into the ConfigMaps. We can edit values in those
   * files.
   */
  readonly gitOpsValuesFiles: string[]
}

interface MergeContext {
  readonly release: TracedMap
  readonly store: ObjectStore
  readonly repository: Repository
}

/** Returns the merged values, and lists the ConfigMaps and Secrets that we cannot read. */
export function mergeHelmReleaseValues(
  release: TracedMap,
  store: ObjectStore,
  repository: Repository,
): Pick<TracedCluster, keyof MergeState> {
  const state: MergeState = {
    values: createTracedMap(release.location),
    unreadableValues: [],
    hasValuesFromSecret: false,
    valuesFromSecrets: [],
    gitOpsValuesFiles: [],
  }
  const inlineValues = getTracedMap(release, ['spec', 'values']) ?? createTracedMap(release.location)
  // The inline values normally win, so the references are merged first. Only a reference with a `targetPath`
  // wins against the inline values, and may have to come after them.
  const referenceOrder = orderFluxValuesReferences(
    createTracedFieldReader(release),
    toPlainJson(inlineValues),
  )
  const context = { release, store, repository }
  for (const reference of referenceOrder.beforeInlineValues) mergeReference(state, reference, context)
  state.values = mergeTraced(state.values, replaceEncryptedValues(inlineValues))
  for (const reference of referenceOrder.afterInlineValues) mergeReference(state, reference, context)
  state.valuesFromSecrets.push(...listSubstitutedSecretTexts(state.values, store))
  return state
}

/** A variable is substituted in the text of a file, so it can end up in any part of a value. */
function listSubstitutedSecretTexts(values: TracedMap, { substitutedSecretTexts }: ObjectStore): string[] {
  if (substitutedSecretTexts.size === 0) return []
  const valuesText = JSON.stringify(toPlainJson(values))
  return [...substitutedSecretTexts].filter((text) => valuesText.includes(JSON.stringify(text).slice(1, -1)))
}

function mergeReference(
  state: MergeState,
  reference: ValuesReference,
  { release, store, repository }: MergeContext,
): void {
  const isSecret = reference.kind === 'Secret'
  const referencedText = readReferencedText(reference, release, store)
  if (referencedText === null) {
    // The text is optional and absent, so Flux skips it. To be safe, we still hide the values if it is a
    // Secret.
    if (isSecret) state.hasValuesFromSecret = true
    return
  }
  if (isSecret && referencedText.masking === 'none') state.hasValuesFromSecret = true

  const { targetPath, isLiteral } = reference
  if (isSecret && targetPath !== null) state.valuesFromSecrets.push(referencedText.text.value)
  if (targetPath === null) mergeAsValuesFile(state, reference, referencedText, repository)
  else state.values = setAtTargetPath(state.values, referencedText, { targetPath, isLiteral })
}

/**
 * Parses a text and merges it into `state.values`. A text that cannot be parsed is listed in
 * `state.unreadableValues` instead.
 */
function mergeAsValuesFile(
  state: MergeState,
  reference: ValuesReference,
  { text, masking, ciphertext }: ReferencedText,
  repository: Repository,
): void {
  // Kustomize can generate a ConfigMap from a values file. The text then equals the content of that file.
  const filePath = text.location.file
  const isGeneratedFromFile = reference.kind === 'ConfigMap' && repository.files.get(filePath) === text.value
  if (isGeneratedFromFile) state.gitOpsValuesFiles.push(filePath)

  const parsedValues = masking === 'whole' ? null : parseValuesOrReportGap(text, repository)
  if (parsedValues) {
    if (reference.kind === 'Secret') state.valuesFromSecrets.push(toPlainJson(parsedValues))
    state.values = mergeTraced(state.values, parsedValues)
  } else {
    const name = formatKeyReference(reference, reference.key)
    state.unreadableValues.push({ name, encryptedText: ciphertext })
  }
}

/** Parses a text as values, and masks the values that are encrypted. Returns null if the text is invalid. */
function parseValuesOrReportGap(text: TracedString, repository: Repository): TracedMap | null {
  const result = parseEmbeddedValues(text)
  if (result.ok) return replaceEncryptedValues(result.values, text.encryptedText)
  repository.reportGap({ ...result.location, reason: t`The values are not valid: ${result.message}` })
  return null
}

/**
 * Sets a text as the value at a `targetPath`. Flux does that like Helm's `--set <targetPath>=<text>`, so the
 * text `3` becomes a number. With `isLiteral`, the text stays one unchanged string.
 */
function setAtTargetPath(
  baseValues: TracedMap,
  { text, masking }: ReferencedText,
  { targetPath, isLiteral }: { readonly targetPath: string; readonly isLiteral: boolean },
): TracedMap {
  // A placeholder comes from masking this text, or from a Flux variable in the text whose value is masked.
  const hasPlaceholder = masking !== 'none' || hasUnreadableTextPlaceholder(text.value)
  // `--set` splits a text at its commas, which would break a placeholder such as `${Secret db, key url}`.
  const isTakenVerbatim = isLiteral || hasPlaceholder
  const setOption = buildTargetPathOption(targetPath, text.value, isTakenVerbatim)
  const { assignments } = parseSetOption(setOption.text, setOption.kind)

  let values = baseValues
  for (const { pathSegments, value: parsedValue } of assignments) {
    // For a verbatim text, we need only the parsed path. The original text is the better value, because it
    // still knows its ciphertext.
    const value = isTakenVerbatim ? dropLineLocations(text) : traceJson(parsedValue, text.location)
    values = setInTracedMap(values, pathSegments, value)
  }
  return values
}

/**
 * Drops `locateLine`, which tells where in the file each line of a text is. A text that becomes a single
 * value needs only one location.
 */
function dropLineLocations(text: TracedString): TracedString {
  return { ...text, locateLine: undefined }
}
