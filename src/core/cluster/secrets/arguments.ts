import { isDatabaseConnectionString, findDatabaseConnectionSecrets } from './addresses/data-sources.ts'
import {
  isFilePath,
  isSmallNumberOrDuration,
  doNameAndValueSuggestSecret,
  couldBeLiteralSecret,
} from './names.ts'
import { type SecretSpan, shiftSpans } from './spans.ts'

// Finds secrets in the items of a list of command-line arguments, such as `--password=abc`, so that they can
// be redacted. A `SecretSpan` is the position of one secret in the text.

/** Matches the keys of the lists that hold arguments, such as `args`, `extraArgs` and `command`. */
const argumentListKeyPattern = /args$|^command$/i
/** Matches `--password=` in `--password=abc`. */
const flagPrefixPattern = /^--?(?<flag>[\w.-]+)=/

/** Matches `root:` in `root:abc`. */
const userPrefixPattern = /^[\w.-]+:/
/**
 * Matches user names that contain a colon themselves, such as `system:admin`, `oidc:jane` or the ARN of an
 * AWS user.
 */
const prefixedUserNamePattern = /^(?:system|kube|oidc|arn):/
/** Matches `1000:1000`. */
const userAndGroupIdPattern = /^\d+:\d+$/

/**
 * Finds the secrets in an argument such as `--password=abc`, and in a login such as `root:abc` that follows
 * `--user`. The values of other separate flags, as in `['--password', 'abc']`, are left to the caller.
 * @param precedingName what introduces the argument: `user` for the second item of `['--user', 'root:abc']`,
 *   and the key `args` for the item of `args: ['--password=abc']`
 */
export function findArgumentSecrets(precedingName: string, argument: string): readonly SecretSpan[] {
  const followsUserFlag = precedingName === 'user'
  if (followsUserFlag) return findLoginSecrets(argument)
  const isInArgumentList = argumentListKeyPattern.test(precedingName)
  if (!isInArgumentList) return []
  const prefixMatch = flagPrefixPattern.exec(argument)
  if (!prefixMatch) return []
  const { flag = '' } = prefixMatch.groups ?? {}
  const valueStart = prefixMatch[0].length
  return shiftSpans(findFlagValueSecrets(flag, argument.slice(valueStart)), valueStart)
}

function findFlagValueSecrets(flag: string, value: string): readonly SecretSpan[] {
  if (flag === 'user') return findLoginSecrets(value)
  const isWholeValueSecret =
    doNameAndValueSuggestSecret(flag, value) && !isFilePath(value) && !isSmallNumberOrDuration(value)
  if (isWholeValueSecret) return [{ start: 0, end: value.length, reason: 'flag' }]
  return isDatabaseConnectionString(flag, value) ? findDatabaseConnectionSecrets(value) : []
}

/** Finds the password in `user:password`. */
function findLoginSecrets(login: string): SecretSpan[] {
  if (prefixedUserNamePattern.test(login) || userAndGroupIdPattern.test(login)) return []
  const passwordStart = userPrefixPattern.exec(login)?.[0].length
  if (passwordStart === undefined || !couldBeLiteralSecret(login.slice(passwordStart))) return []
  return [{ start: passwordStart, end: login.length, reason: 'flag' }]
}
