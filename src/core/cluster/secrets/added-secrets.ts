import { listSecrets } from './redact.ts'

// Detects whether an edit would write a secret into one of the user's files. It compares words, not exact
// texts, because YAML may quote or escape the secret.

/** The text of a file before and after an edit. */
interface FileEdit {
  readonly before: string
  readonly after: string
}

interface WordsOfEdit {
  readonly before: ReadonlySet<string>
  readonly after: ReadonlySet<string>
  readonly inAddedLines: ReadonlySet<string>
}

/** A shorter secret, such as `postgres`, may also be an ordinary word of the file. */
const minDistinctiveCharacters = 12

const escapedWhitespacePattern = /\\[nrt]/g
const lettersAndDigitsPattern = /[\p{L}\p{N}]+/gu

/**
 * Whether an edit puts one of `secrets` into a file that did not have it. It looks only at the texts, so it
 * does not matter how the edit was made. A secret that moves within the file is not added.
 */
export function addsSecret(edit: FileEdit, secrets: readonly string[]): boolean {
  if (secrets.length === 0) return false
  const editWords: WordsOfEdit = {
    before: new Set(splitWords(edit.before)),
    after: new Set(splitWords(edit.after)),
    inAddedLines: new Set(splitWords(findAddedLines(edit).join('\n'))),
  }
  return secrets.some((secret) => isSecretAdded(secret, edit, editWords))
}

function isSecretAdded(secret: string, edit: FileEdit, editWords: WordsOfEdit): boolean {
  const secretWords = splitWords(secret)
  // A secret that consists of symbols has no words to look for, so any change may have added it.
  if (secretWords.length === 0) return edit.after !== edit.before && !edit.before.includes(secret)

  const isWrittenByEdit =
    containsAllWords(editWords.after, secretWords) &&
    secretWords.some((word) => editWords.inAddedLines.has(word))
  if (!isWrittenByEdit) return false
  const wasAlreadyInFile =
    containsAllWords(editWords.before, secretWords) && certainlyHasSecret(edit.before, secret)
  return !wasAlreadyInFile
}

/** Whether a text really has the secret, and does not merely contain the same words by chance. */
function certainlyHasSecret(text: string, secret: string): boolean {
  if (secret.length >= minDistinctiveCharacters && text.includes(secret)) return true
  const secretWords = splitWords(secret)
  return listSecrets(text).some((secretInText) =>
    containsAllWords(new Set(splitWords(secretInText)), secretWords),
  )
}

function containsAllWords(wordSet: ReadonlySet<string>, words: readonly string[]): boolean {
  return words.every((word) => wordSet.has(word))
}

/**
 * Returns the runs of letters and digits, which quoting does not change: both `ab'cd` and `'ab''cd'` give
 * `ab` and `cd`.
 */
function splitWords(text: string): readonly string[] {
  return text.replaceAll(escapedWhitespacePattern, ' ').match(lettersAndDigitsPattern) ?? []
}

/** Returns the lines that are new, or that occur more often than before the edit. */
function findAddedLines({ before, after }: FileEdit): readonly string[] {
  const unmatchedCountsByLine = new Map<string, number>()
  for (const line of before.split('\n')) {
    unmatchedCountsByLine.set(line, (unmatchedCountsByLine.get(line) ?? 0) + 1)
  }
  const addedLines: string[] = []
  for (const line of after.split('\n')) {
    const unmatchedCount = unmatchedCountsByLine.get(line) ?? 0
    if (unmatchedCount > 0) unmatchedCountsByLine.set(line, unmatchedCount - 1)
    else addedLines.push(line)
  }
  return addedLines
}
