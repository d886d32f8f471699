import { t } from '../../../i18n/index.ts'

// The vCluster control plane validates its values at startup, and the wizard repeats those checks. This file
// has the error messages that several checks share.

const maxQuotedLength = 60

const truncate = (text: string): string =>
  text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text

export const missingSettingMessage = (name: string): string => t`${name} is missing.`

export const invalidFormatMessage = (text: string, expectedFormat: string): string =>
  t`"${truncate(text)}" is not valid: use ${expectedFormat}.`

export const invalidNamespaceMessage = (text: string): string =>
  t`"${truncate(text)}" is not a valid namespace name: use up to 63 lowercase letters, digits and hyphens.`

export const invalidObjectNameMessage = (text: string): string =>
  t`"${truncate(text)}" is not a valid object name: use lowercase letters, digits, hyphens and dots.`

export const notAllowedValueMessage = (text: string, allowedValues: readonly string[]): string =>
  t`"${truncate(text)}" is not valid: use one of ${allowedValues.join(', ')}.`

export const exactlyOneMessage = (names: readonly string[]): string =>
  t`Set exactly one of ${names.join(', ')}.`

export const usedTwiceMessage = (text: string): string => t`"${truncate(text)}" is used twice.`

export const noMappingsMessage = (): string => t`Mappings are missing: add one, or disable this sync.`

export const oneSidedWildcardMessage = (): string => t`Use a wildcard on both sides, or on neither.`
