import { redact } from '../core/cluster/secrets/redact.ts'
import type { JsonObject, Path } from '../core/text/json.ts'
import { listScalars } from '../core/text/values/leaves.ts'
import { maskSecrets } from './excerpt.ts'
import type { SettingAtFault } from './setting.ts'

// Links an unknown error message to the user's values: if the message has a host name that a setting has too,
// that setting is probably involved.

/** Splits a text into words that may be host names, IP addresses or names of objects. */
const splitWords = (text: string): readonly string[] => text.match(/[a-z\d](?:[\w.-]{0,251}[a-z\d])?/gi) ?? []

/** Many messages and files contain these, whatever has failed. */
const commonWords =
  /^(?:kube-system|vcluster|default|localhost|true|false|127\.0\.0\.1|0\.0\.0\.0|cluster\.local|REPLACE-ME|v?\d+(?:\.\d+){0,2})$|k8s\.io$|kubernetes\.io$|loft\.sh$/

/**
 * Lists the words of a message that are addresses or names: those with a dot or a hyphen, and those in
 * quotes.
 */
const findNames = (message: string): readonly string[] =>
  splitWords(message).filter(
    (word) =>
      word.length > 3 &&
      !commonWords.test(word) &&
      (/[.-]/.test(word) || message.includes(`"${word}"`) || message.includes(`"${word}\\"`)),
  )

const maxShownValueLength = 400

/**
 * Finds the setting whose value contains the longest address or name of a message, and returns it with that
 * line of the value. Returns null if there is none. Callers pass the release's name and namespace as
 * `ignoredNames`.
 */
export function findMentionedSetting(
  message: string,
  values: JsonObject,
  ignoredNames: readonly (string | undefined)[],
): SettingAtFault | null {
  const names = new Set(findNames(message).filter((name) => !ignoredNames.includes(name)))
  if (names.size === 0) return null
  let longestMatch: { readonly path: Path; readonly line: string; readonly name: string } | undefined
  for (const [path, value] of listScalars(redact(values).values))
    for (const line of typeof value === 'string' ? value.split('\n') : [])
      for (const name of splitWords(line))
        if (names.has(name) && name.length > (longestMatch?.name.length ?? 0))
          longestMatch = { path, line, name }
  return longestMatch
    ? {
        path: longestMatch.path,
        value: maskSecrets(longestMatch.line.trim()).slice(0, maxShownValueLength),
        versions: null,
      }
    : null
}
