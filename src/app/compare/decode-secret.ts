import { isObject, type Json, type JsonObject, type Manifest } from '../../core/index.ts'

// Decodes the base64 values of a Secret, so that a comparison of manifests shows readable text.

const utf8Decoder = new TextDecoder('utf-8', { fatal: true })

/**
 * Converts the `data` of a Secret to the equivalent, readable `stringData`. Other objects, and Secrets with
 * binary data, are returned unchanged.
 */
export function decodeSecretManifest(manifest: Manifest): Manifest {
  const { object } = manifest
  if (object?.['kind'] !== 'Secret' || !isObject(object['data'])) return manifest
  const decodedEntries = Object.entries(object['data']).map(
    ([key, value]) => [key, decodeBase64(value)] as const,
  )
  if (decodedEntries.some(([, text]) => text === null)) return manifest
  const { data: _, ...otherFields } = object
  const decodedSecret: JsonObject = { ...otherFields, stringData: Object.fromEntries(decodedEntries) }
  return { ...manifest, object: decodedSecret }
}

/** Returns null if the value is not base64, or encodes binary data. */
function decodeBase64(value: Json): string | null {
  if (typeof value !== 'string') return null
  try {
    const bytes = Uint8Array.from(atob(value), (char) => char.codePointAt(0) ?? 0)
    return utf8Decoder.decode(bytes)
  } catch {
    return null
  }
}
