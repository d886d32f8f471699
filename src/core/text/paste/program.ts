import { t } from '../../../i18n/index.ts'
import { isBlankLine, type PasteRepairResult } from './paste-repair.ts'

// Recognises pasted source code, such as a Pulumi or CDK program, to tell the user that we cannot read its
// values.

/** First lines of programs, none of which is valid in YAML. */
const languages: readonly (readonly [name: string, start: RegExp])[] = [
  [
    'TypeScript',
    /^import\b.*\bfrom\s+["']|^import\s+["']|^(?:const|let|var)\s+[\w{ ,}]+=|^["']use strict["'];?$/,
  ],
  ['Python', /^(?:from\s+[\w.]+\s+import|import\s+[\w.]+(?:\s+as\s+\w+)?$)/],
  ['Go', /^package\s+\w+$/],
  ['C#', /^using\s+[\w.]+;$/],
  ['Java', /^(?:package|import)\s+[\w.*]+;$/],
]

/** Matches what we can read even within a program: shell commands and here-documents. */
const readableParts = /^[ \t]*(?:[$>] )?(?:helm|vcluster)[ \t]|<<-?["'\\]?\w/

/** Returns a message for the user if the lines are a program, else null. */
export function detectProgramSource(lines: readonly string[]): PasteRepairResult | null {
  const firstIndex = lines.findIndex((line) => !isBlankLine(line) && !/^\s*(?:\/\/|#|\/?\*)/.test(line))
  const firstLine = lines[firstIndex]?.trim() ?? ''
  const [name] = languages.find(([, start]) => start.test(firstLine)) ?? []
  if (name === undefined || lines.some((line) => readableParts.test(line))) return null
  const message = t`This is a ${name} program, so its values are only known when it runs. Use the values that it installs, for example the output of "helm get values".`
  return { problemForUser: { message, line: firstIndex + 1 } }
}
