import type { ParsedOutput } from './evidence/evidence.ts'

// Tells whether a pasted text is a person's own words, such as a question, or the output of a program. Only
// the `messageLines` are examined. They leave out lines that cannot report a fault, such as a spec.

/** Matches a line that starts with a letter, and has no characters of code, tables or JSON. */
const sentencePattern = /^["'(]?\p{L}[^=|{}<>\t"]*$/u
/** Matches a chain of errors (`a: b: c`), a file path, or a Go file. */
const programOutputPattern = /: .*: |\S\/\S+\/|\.go\b/

function isSentence(line: string): boolean {
  return sentencePattern.test(line) && !programOutputPattern.test(line)
}

/** Checks that the text has no table, no Kubernetes object, and no other sign of a program's output. */
export function isFreeOfProgramOutput({ messageLines, rowObjectsByLine, objects }: ParsedOutput): boolean {
  const hasTable = rowObjectsByLine.size > 0
  if (hasTable || objects.length > 0) return false
  return messageLines.every((line) => line.trim() === '' || isSentence(line))
}

/**
 * Matches a question mark at the end of a line, or a personal pronoun or question word in English or German.
 */
const personalWordingPattern =
  /\?\s*$|(?<![\w-])(?:I|my|we|our|how|why|what|ich|meine?r?|wir|unsere?|wie|warum|woran)(?![\w-])/i

/**
 * Checks whether somebody describes a problem or asks a question. Sentences alone do not show that, because a
 * program can print a sentence too.
 */
export function isPersonalQuestionOrDescription(evidence: ParsedOutput): boolean {
  return (
    isFreeOfProgramOutput(evidence) && evidence.messageLines.some((line) => personalWordingPattern.test(line))
  )
}
