import { scanTextForAddressSecrets } from './addresses/addresses.ts'
import { findAssignedSecrets } from './assignments.ts'
import { findSecretsInKnownFormats } from './known-formats.ts'
import type { SecretSpan } from './spans.ts'

/** Shorter texts are not searched, which saves work. */
const minSearchedLength = 5

/**
 * Returns the positions of the secrets in text that has no YAML or JSON structure, such as logs and commands:
 * passwords in addresses, private keys, known formats of tokens, flags and assignments.
 */
export function findSecretsInPlainText(text: string): readonly SecretSpan[] {
  if (text.length < minSearchedLength) return []
  const urlSecrets = scanTextForAddressSecrets(text)
  const keysAndTokens = findSecretsInKnownFormats(text)
  const flagsAndAssignments = findAssignedSecrets(text)
  return [...urlSecrets, ...keysAndTokens, ...flagsAndAssignments]
}
