/** Public API for finding and redacting secrets in values and texts. */
export { addsSecret } from './added-secrets.ts'
export { listSecrets, redact, createSecretsAtPathLookup } from './redact.ts'
export { secretPlaceholder } from '../../text/values/placeholders.ts'
export { isUnreadValuePlaceholder, looksLikeEncodedBytes } from './names.ts'
export { PrivateTextRedactor } from './by-origin/private-text-redactor.ts'
export { findPrivateTexts, findPrivateTextsNewToFile } from './by-origin/private-texts.ts'
export { minSecretCharacters, SecretRedactor } from './by-origin/secret-redactor.ts'
