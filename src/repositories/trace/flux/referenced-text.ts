import type { ValuesReference } from '../../../import/objects/flux-helm-call.ts'
import { createUnreadableTextPlaceholder } from '../encrypted.ts'
import { metadataNamespacePath } from '../repository.ts'
import { getTracedValue, getStringOrEmpty, type TracedMap, type TracedString } from '../traced.ts'
import { readTracedDataKey, isExternalSecret, formatKeyReference } from './object-data.ts'
import type { ObjectStore } from './object-store.ts'

// Each entry in the `valuesFrom` of a Flux HelmRelease refers to one key of a ConfigMap or Secret. This file
// reads the text under that key.
//
// We cannot read a text that is encrypted or absent from the repository. Such a text, or such a part of a
// text, is "masked": it is replaced by a placeholder like `${Secret db, key values.yaml}`.

export interface ReferencedText {
  readonly text: TracedString
  /** How much of the text is masked. */
  readonly masking: 'none' | 'part' | 'whole'
  /** The encrypted original of the text. Null if nothing is encrypted, or if the text is absent. */
  readonly ciphertext: string | null
}

/**
 * Returns the text that an entry of `valuesFrom` refers to, or a placeholder if the repository lacks the
 * text. Returns null for an absent text that is optional, because Flux skips such an entry.
 */
export function readReferencedText(
  reference: ValuesReference,
  release: TracedMap,
  store: ObjectStore,
): ReferencedText | null {
  const entry = getTracedValue(release, ['spec', 'valuesFrom', String(reference.index)])
  const entryLocation = entry?.location ?? release.location
  const namespace = getStringOrEmpty(release, metadataNamespacePath)
  const object = store.findReferencedObject({ ...reference, namespace }, { referrer: release })
  // This read already masks whatever is encrypted.
  const text = object && readTracedDataKey(object, reference.key)
  if (text) {
    const masking = detectMasking(text)
    // A wholly masked text cannot be edited, so its location is the entry that refers to it.
    const location = masking === 'whole' ? entryLocation : text.location
    return { text: { ...text, location }, masking, ciphertext: text.encryptedText || null }
  }

  // An ExternalSecret gets its keys from another system, so even an optional key may exist.
  const isFilledExternally = object !== undefined && isExternalSecret(object)
  if (reference.isOptional && !isFilledExternally) return null
  const name = formatKeyReference(reference, reference.key)
  const placeholder = createUnreadableTextPlaceholder(name, /* encryptedText */ '', entryLocation)
  return { text: placeholder, masking: detectMasking(placeholder), ciphertext: null }
}

/** Matches a text that consists of one placeholder. */
const singlePlaceholderPattern = /^\$\{[^}]*\}$/

function detectMasking({ value, encryptedText }: TracedString): ReferencedText['masking'] {
  // Only masking gives a text the field `encryptedText`.
  if (encryptedText === undefined) return 'none'
  return singlePlaceholderPattern.test(value) ? 'whole' : 'part'
}
