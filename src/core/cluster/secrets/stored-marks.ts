import type { Config, NotSecretMark } from '../../config.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { listCurrentMarks } from './marks.ts'
import { createSecretsAtPathLookup } from './redact.ts'

/**
 * Restores the user's "Not a secret" marks after a config was loaded from a link or a draft. Marks in links,
 * and in drafts up to 1.4.0, do not say which part of a text they are for. A text with several secrets keeps
 * its marks only if it has one for each secret: a single mark for `--token=A --password=B` may have meant
 * either.
 */
export function restoreMarks(config: Config): Config {
  const marks = listCurrentMarks(config)
  const marksWithoutPart = marks.filter(({ part }) => part === undefined)
  if (marksWithoutPart.length === 0) return config
  const listParts = createSecretsAtPathLookup(config.overrides)
  const restoredMarks: NotSecretMark[] = []
  for (const marksOfText of groupItems(marksWithoutPart, ({ path }) => JSON.stringify(path)).values()) {
    const [mark] = marksOfText
    if (!mark) continue
    const parts = listParts(mark.path)
    if (parts.length <= 1) restoredMarks.push(mark)
    else if (parts.length <= marksOfText.length)
      for (const part of parts) restoredMarks.push({ ...mark, part })
  }
  const notSecret = [...marks.filter(({ part }) => part !== undefined), ...restoredMarks]
  const { notSecret: _, ...configWithoutMarks } = config
  return notSecret.length > 0 ? { ...configWithoutMarks, notSecret } : configWithoutMarks
}
