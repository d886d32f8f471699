import { redact } from '../core/cluster/secrets/redact.ts'
import type { JsonObject, Path } from '../core/text/json.ts'
import { listScalars } from '../core/text/values/list-scalars.ts'
import { maskSecrets } from './mask-secrets.ts'
import { combineAlternatives } from './regexp-parts.ts'
import type { SettingAtFault } from './setting.ts'

// Links an unknown error message to the user's values: if the message has a host name or the name of an
// object, and the value of a setting has it too, that setting is probably involved.

/** One line of the value of a setting. */
interface ValueLine {
  readonly path: Path
  readonly line: string
}

/**
 * Matches a word that may be a host name, an IP address or the name of an object. Such a name has at most 253
 * characters.
 */
const wordPattern = /[a-z\d](?:[\w.-]{0,251}[a-z\d])?/gi

/** Matches the words that many messages and values contain, whatever has failed. */
const commonWordPattern = combineAlternatives([
  /^(?:kube-system|vcluster|default|localhost|true|false|127\.0\.0\.1|0\.0\.0\.0|cluster\.local|REPLACE-ME)$/,
  /^v?\d+(?:\.\d+){0,2}$/, // a number or a version
  /k8s\.io$|kubernetes\.io$|loft\.sh$/, // the domains of API groups and labels
])

const minNameLength = 4
const maxShownValueLength = 400

/**
 * Finds a setting whose value contains a name that the message also contains. If several settings do, the one
 * with the longest such name wins. Of a value with several lines, the result has only the line with the name.
 * @param ignoredNames names that do not count, such as the name and namespace of the release
 */
export function findSettingSharingName(
  message: string,
  values: JsonObject,
  ignoredNames: readonly (string | undefined)[],
): SettingAtFault | null {
  const names = new Set(listNamesInMessage(message).filter((name) => !ignoredNames.includes(name)))
  if (names.size === 0) return null
  const valuesWithoutSecrets = redact(values).values
  const valueLine = findLineWithLongestSharedName(listValueLines(valuesWithoutSecrets), names)
  if (valueLine === null) return null
  // A setting that is no secret itself, such as a manifest, can still contain one.
  const shownValue = maskSecrets(valueLine.line.trim()).slice(0, maxShownValueLength)
  // `versions` is an optional remark on the chart versions that have a setting, such as "from 0.24 on". We
  // leave it out, because the suspect here is the value, and not the chart version.
  return { path: valueLine.path, value: shownValue, versions: null }
}

/** Lists the words of a message that have a dot or a hyphen, or are in quotes. */
function listNamesInMessage(message: string): readonly string[] {
  return splitWords(message).filter((word) => {
    if (word.length < minNameLength || commonWordPattern.test(word)) return false
    return word.includes('.') || word.includes('-') || isQuoted(word, message)
  })
}

/** A log may have escaped the quotes: `\"name\"`. */
function isQuoted(word: string, message: string): boolean {
  return message.includes(`"${word}"`) || message.includes(`"${word}\\"`)
}

function* listValueLines(values: JsonObject): Generator<ValueLine> {
  for (const [path, value] of listScalars(values)) {
    if (typeof value !== 'string') continue
    for (const line of value.split('\n')) yield { path, line }
  }
}

function findLineWithLongestSharedName(
  valueLines: Iterable<ValueLine>,
  names: ReadonlySet<string>,
): ValueLine | null {
  let bestLine: ValueLine | null = null
  let longestNameLength = 0
  for (const valueLine of valueLines) {
    for (const word of splitWords(valueLine.line)) {
      if (names.has(word) && word.length > longestNameLength) {
        bestLine = valueLine
        longestNameLength = word.length
      }
    }
  }
  return bestLine
}

function splitWords(text: string): readonly string[] {
  return text.match(wordPattern) ?? []
}
