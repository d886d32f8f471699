import { redact } from '../core/cluster/secrets/redact.ts'
import type { JsonObject, Path } from '../core/text/json.ts'
import { scalarsWithPaths } from '../core/text/values/leaves.ts'
import { masked } from './excerpt.ts'
import type { Setting } from './setting.ts'

/** Host names, IP addresses and names of objects. */
const wordsIn = (text: string): readonly string[] => text.match(/[a-z\d](?:[\w.-]{0,251}[a-z\d])?/gi) ?? []

/** Many messages and files contain these, whatever has failed. */
const common =
  /^(?:kube-system|vcluster|default|localhost|true|false|127\.0\.0\.1|0\.0\.0\.0|cluster\.local|REPLACE-ME|v?\d+(?:\.\d+){0,2})$|k8s\.io$|kubernetes\.io$|loft\.sh$/

/** The words of a message that are addresses or names: those with a dot or a hyphen, and those in quotes. */
const namesIn = (message: string): readonly string[] =>
  wordsIn(message).filter(
    (word) =>
      word.length > 3 &&
      !common.test(word) &&
      (/[.-]/.test(word) || message.includes(`"${word}"`) || message.includes(`"${word}\\"`)),
  )

/**
 * The setting whose value has the longest address or name of a message, with that line of the value; null if there is none. The names of
 * the release are ignored.
 */
export function findMentionedSetting(
  message: string,
  values: JsonObject,
  ignored: readonly (string | undefined)[],
): Setting | null {
  const names = new Set(namesIn(message).filter((name) => !ignored.includes(name)))
  if (names.size === 0) return null
  let best: { readonly path: Path; readonly line: string; readonly name: string } | undefined
  for (const [path, value] of scalarsWithPaths(redact(values).values))
    for (const line of typeof value === 'string' ? value.split('\n') : [])
      for (const name of wordsIn(line))
        if (names.has(name) && name.length > (best?.name.length ?? 0)) best = { path, line, name }
  return best ? { path: best.path, value: masked(best.line.trim()).slice(0, 400), versions: null } : null
}
