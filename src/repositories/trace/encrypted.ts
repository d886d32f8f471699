import { mapScalarsAndKeys, type FileLine, type TracedMap, type TracedString } from './traced.ts'

// We cannot read a text that is encrypted, or that is in a Secret or ConfigMap outside the repository. Such a
// text is replaced by a placeholder, such as `${Secret in apps/secret.yaml}`. A placeholder keeps the
// encrypted text in `encryptedText`, so that a change of that text can still be noticed.

/** Matches one value that SOPS has encrypted, such as `ENC[AES256_GCM,data:…]`. */
const sopsValuePattern = /^ENC\[.+\]$/
/** Matches the same, but also across several lines and with spaces at the end. */
const sopsTextPattern = /^ENC\[.+\]\s*$/s
/** Matches the key `sops`, which SOPS adds to a YAML or JSON file. */
const sopsMetadataPattern = /^[ \t]*"?sops"?:/m
/** Matches the start of a text from Ansible Vault, age or PGP. */
const encryptionHeaderPattern = /^(?:\$ANSIBLE_VAULT;|-----BEGIN (?:AGE|PGP)|age-encryption\.org\/)/

/** Checks whether a text is encrypted with SOPS (as a whole or value by value), Ansible Vault, age or PGP. */
export function isEncryptedText(text: string): boolean {
  const isSopsFile = text.includes('ENC[') && sopsMetadataPattern.test(text)
  return isSopsFile || sopsTextPattern.test(text) || encryptionHeaderPattern.test(text)
}

/**
 * Creates the placeholder `${name}` for a text that is encrypted, or that the repository does not have.
 * @param encryptedText empty if the repository does not have the text
 */
export function createUnreadableTextPlaceholder(
  name: string,
  encryptedText: string,
  location: FileLine,
): TracedString {
  return { kind: 'scalar', value: `\${${name}}`, location, encryptedText }
}

/** Checks whether a text contains a placeholder for an unreadable part of a Secret or ConfigMap. */
export const hasUnreadableTextPlaceholder = (text: string): boolean => /\$\{(?:Secret|ConfigMap) /.test(text)

/**
 * Replaces each value that SOPS has encrypted by a placeholder.
 *
 * The values may have been parsed from a YAML string that already had placeholders, such as
 * `password: ${Secret db, key url}`. Parsing loses the `encryptedText` of that string. If the caller passes
 * it as `encryptedTextOfSource`, it is attached to each value that has a placeholder.
 */
export function replaceEncryptedValues(values: TracedMap, encryptedTextOfSource?: string): TracedMap {
  return mapScalarsAndKeys(values, (scalar) => {
    const { value, location } = scalar
    if (typeof value !== 'string') return scalar
    if (sopsValuePattern.test(value)) {
      return createUnreadableTextPlaceholder(`Secret in ${location.file}`, value, location)
    }
    if (encryptedTextOfSource !== undefined && hasUnreadableTextPlaceholder(value)) {
      return { ...scalar, encryptedText: encryptedTextOfSource }
    }
    return scalar
  })
}
