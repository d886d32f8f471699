/** Public API for finding and redacting secrets in values and texts. */
export { addsSecret } from './added-secrets.ts'
export { listSecrets, redact, createSecretsAtPathLookup } from './redact.ts'
export { secretPlaceholder } from '../../text/values/placeholders.ts'
export { isUnreadValuePlaceholder } from './names.ts'
