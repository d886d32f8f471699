import { isDataSource, findDataSourceSecrets } from './addresses.ts'
import { isFilePath, isSmallNumberOrDuration, isSecretGivenItsName, couldBeLiteralSecret } from './names.ts'
import { type SecretSpan, shiftSpans } from './spans.ts'

// Finds secrets in the items of a list of command-line arguments, such as `--password=abc`, so that they can
// be redacted. A `SecretSpan` is the position of one secret in the text.

const spanToEnd = (start: number, text: string): SecretSpan[] => [{ start, end: text.length, reason: 'flag' }]

/** Matches `root:` in `--user root:abc`, but not a pair of numeric IDs or a subject of Kubernetes. */
const userPrefixPattern = /^(?!(?:system|kube|oidc|arn):|\d+:\d+$)[\w.-]+:/

function findLoginSecret(text: string): SecretSpan[] {
  const start = userPrefixPattern.exec(text)?.[0].length
  return start !== undefined && couldBeLiteralSecret(text.slice(start)) ? spanToEnd(start, text) : []
}

function findFlagValueSecrets(flag: string, value: string): readonly SecretSpan[] {
  if (flag === 'user') return findLoginSecret(value)
  if (isSecretGivenItsName(flag, value) && !isFilePath(value) && !isSmallNumberOrDuration(value))
    return spanToEnd(0, value)
  return isDataSource(flag, value) ? findDataSourceSecrets(value) : []
}

/**
 * Finds the secrets in one argument. `parentName` is the key of the list, or the flag in the item before this
 * one.
 */
export function findArgumentSecrets(parentName: string, text: string): readonly SecretSpan[] {
  if (parentName === 'user') return findLoginSecret(text)
  // Only lists such as `args`, `extraArgs` and `command` hold arguments.
  if (!/args$|^command$/i.test(parentName)) return []
  // For `--password=abc`, the prefix is `--password=`, and the flag `password`.
  const [prefix, flag = ''] = /^--?([\w.-]+)=/.exec(text) ?? []
  if (prefix === undefined) return []
  return shiftSpans(findFlagValueSecrets(flag, text.slice(prefix.length)), prefix.length)
}
