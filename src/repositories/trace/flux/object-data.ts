import { decodeBase64 } from '../../../core/text/go/encodings.ts'
import { isEncryptedText, createUnreadableTextPlaceholder } from '../encrypted.ts'
import { stripHashSuffix } from '../kustomize/references.ts'
import { isKind, metadataNamePath } from '../repository.ts'
import {
  getTracedValue,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  type TracedScalar,
  type TracedString,
} from '../traced.ts'

// Reads the data of ConfigMaps and Secrets. A SealedSecret or ExternalSecret counts as the Secret that its
// controller creates from it.

interface KindAndName {
  readonly kind: string
  readonly name: string
}

const dataFieldPaths = [['data'], ['stringData'], ['spec', 'encryptedData']]

const isSealedSecret = (object: TracedMap): boolean => isKind(object, 'bitnami.com', 'SealedSecret')

/** Checks whether an object stands for a Secret whose content comes from another system. */
export const isExternalSecret = (object: TracedMap): boolean =>
  isKind(object, 'external-secrets.io', 'ExternalSecret')

/** Returns the kind and name of an object, or of the Secret that a controller creates from it. */
export function getEffectiveKindAndName(object: TracedMap): KindAndName {
  const name = getStringOrEmpty(object, metadataNamePath)
  if (isExternalSecret(object)) {
    return { kind: 'Secret', name: getTracedString(object, ['spec', 'target', 'name'])?.value ?? name }
  }
  return { kind: isSealedSecret(object) ? 'Secret' : getStringOrEmpty(object, ['kind']), name }
}

/** Describes a key for the user, as in `Secret db, key values.yaml`. */
export function formatKeyReference({ kind, name }: KindAndName, key: string): string {
  return `${kind} ${stripHashSuffix(name)}, key ${key}`
}

export function hasDataKeys(object: TracedMap): boolean {
  return dataFieldPaths.some((fieldPath) => (getTracedMap(object, fieldPath)?.entries.size ?? 0) > 0)
}

/**
 * Returns the text under a key of a ConfigMap or Secret, or null if there is none. An encrypted text becomes
 * a placeholder.
 */
export function readTracedDataKey(object: TracedMap, key: string): TracedString | null {
  const keyDescription = formatKeyReference(getEffectiveKindAndName(object), key)
  const sealedText = isSealedSecret(object) ? getTracedString(object, ['spec', 'encryptedData', key]) : null
  if (sealedText)
    return createUnreadableTextPlaceholder(keyDescription, sealedText.value, sealedText.location)
  const decodedText = readDecodedText(object, key)
  if (!decodedText || !isEncryptedText(decodedText.value)) return decodedText
  return createUnreadableTextPlaceholder(keyDescription, decodedText.value, decodedText.location)
}

/** Reads a key of `stringData` or `data`. In a Secret, `data` is Base64, unless it is encrypted. */
function readDecodedText(object: TracedMap, key: string): TracedString | null {
  const stringDataValue = getTracedValue(object, ['stringData', key])
  const scalar = stringDataValue ?? getTracedValue(object, ['data', key])
  if (scalar?.kind !== 'scalar') return null
  const text = String(scalar.value ?? '')
  const isSecret = getEffectiveKindAndName(object).kind === 'Secret'
  const isBase64 = isSecret && !stringDataValue && !isEncryptedText(text)
  return isBase64 ? decodeBase64Scalar(scalar, text) : { ...scalar, value: text }
}

/** Returns null if the text is not valid Base64. */
function decodeBase64Scalar(scalar: TracedScalar, base64Text: string): TracedString | null {
  const value = decodeBase64(base64Text.replaceAll(/\s/g, ''))
  if (value === null) return null
  // `locateLine` maps each line of a text to its place in a file. Kustomize generates Base64 on one line,
  // with a `locateLine` that already fits the decoded text. If the Base64 is wrapped over several lines,
  // `locateLine` describes those encoded lines, and is dropped.
  const isWrapped = base64Text.includes('\n')
  const locateDecodedLine = isWrapped ? undefined : scalar.locateLine
  return { ...scalar, value, locateLine: locateDecodedLine }
}
