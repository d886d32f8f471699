import type { Config, NotSecretMark } from '../../config.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { listValidNotSecretMarks } from './marks.ts'
import { createSecretsAtPathLookup } from './redact.ts'

// The user can mark a value as "Not a secret", so that it is not redacted. If a value has several suspected
// secrets, the `part` of a mark is the substring that it applies to. Neither links nor the drafts of wizard
// versions up to 1.4.0 store that substring, so this file works it out after loading.

/** Adds the missing substrings to the marks of a config, and drops the marks that are ambiguous. */
export function completeNotSecretMarks(config: Config): Config {
  const marks = listValidNotSecretMarks(config)
  const incompleteMarks = marks.filter((mark) => mark.part === undefined)
  if (incompleteMarks.length === 0) return config

  const listSuspectedSecrets = createSecretsAtPathLookup(config.overrides)
  const incompleteMarksByPath = groupItems(incompleteMarks, (mark) => JSON.stringify(mark.path))
  const alreadyCompleteMarks = marks.filter((mark) => mark.part !== undefined)
  const restoredMarks = [...incompleteMarksByPath.values()].flatMap((marksOfValue) =>
    restoreMarksOfValue(marksOfValue, listSuspectedSecrets),
  )
  return withNotSecretMarks(config, [...alreadyCompleteMarks, ...restoredMarks])
}

/**
 * Gives the marks of one value their substrings. The value has one mark for each secret that the user marked.
 * Returns no marks if it is unclear which secrets they meant.
 */
function restoreMarksOfValue(
  marks: readonly NotSecretMark[],
  listSuspectedSecrets: (path: NotSecretMark['path']) => readonly string[],
): readonly NotSecretMark[] {
  const [mark] = marks
  if (!mark) return []
  const suspectedSecrets = listSuspectedSecrets(mark.path)
  if (suspectedSecrets.length <= 1) return [mark]

  // A single mark for `--token=A --password=B` may have meant either secret, so both must stay redacted.
  const isAmbiguous = marks.length < suspectedSecrets.length
  if (isAmbiguous) return []
  return suspectedSecrets.map((substring) => ({ ...mark, part: substring }))
}

function withNotSecretMarks(config: Config, marks: readonly NotSecretMark[]): Config {
  const { notSecret: _oldMarks, ...configWithoutMarks } = config
  return marks.length > 0 ? { ...configWithoutMarks, notSecret: marks } : configWithoutMarks
}
