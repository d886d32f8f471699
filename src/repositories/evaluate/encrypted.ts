import { mapScalarsAndKeys, type FileLine, type TracedMap, type TracedString } from './traced.ts'

// We cannot read encrypted values, so they are replaced by placeholders such as
// `${Secret in apps/secret.yaml}`. A placeholder keeps the encrypted text in `sealed`, so that a change of it
// can still be noticed.

/** Checks whether a text is encrypted with SOPS (as a whole or value by value), Ansible Vault, age or PGP. */
export const isEncryptedText = (text: string): boolean =>
  /^ENC\[.+\]\s*$/s.test(text) ||
  (text.includes('ENC[') && /^[ \t]*"?sops"?:/m.test(text)) ||
  /^(?:\$ANSIBLE_VAULT;|-----BEGIN (?:AGE|PGP)|age-encryption\.org\/)/.test(text)

/** Creates the placeholder `${name}` for a text that is encrypted or absent. */
export const createEncryptedPlaceholder = (name: string, sealed: string, at: FileLine): TracedString => ({
  kind: 'scalar',
  value: `\${${name}}`,
  location: at,
  encryptedText: sealed,
})

/** Checks whether a text contains the placeholder for a key of a Secret or ConfigMap. */
export const hasEncryptedPlaceholder = (text: string): boolean => /\$\{(?:Secret|ConfigMap) /.test(text)

/**
 * Replaces each value that SOPS has encrypted by a placeholder.
 * @param sealed the encrypted text behind the placeholders that the values already contain
 */
export const replaceEncryptedValues = (values: TracedMap, sealed?: string): TracedMap =>
  mapScalarsAndKeys(values, (scalar) => {
    const { value, location } = scalar
    if (typeof value !== 'string') return scalar
    if (/^ENC\[.+\]$/.test(value))
      return createEncryptedPlaceholder(`Secret in ${location.file}`, value, location)
    return sealed !== undefined && hasEncryptedPlaceholder(value)
      ? { ...scalar, encryptedText: sealed }
      : scalar
  })
