import type { RedactedSecret } from '../../../core/exchange/share/index.ts'
import { t } from '../../../i18n/index.ts'

// Secrets are removed from the values before they are shared. This file translates the reason why a value was
// taken for a secret.

const reasonTexts: Readonly<Record<RedactedSecret['reason'], () => string>> = {
  'password in an address': () => t`password in an address`,
  'private key': () => t`private key`,
  'name says secret': () => t`name says secret`,
  'environment variable': () => t`environment variable`,
  flag: () => t`flag`,
  token: () => t`token`,
  'data of a Secret': () => t`data of a Secret`,
}

/** Explains why a value was treated as a secret. */
export const describeSecretReason = (reason: RedactedSecret['reason']): string => reasonTexts[reason]()
