import { t } from '../../../i18n/index.ts'
import { isBlankLine, type PasteRepairResult } from './paste-repair.ts'

// Recognises pasted source code, such as a Pulumi or CDK program, to tell the user that we cannot read its
// values.

/** The statements with which a program can begin. None of them is valid in YAML. */
const languages: readonly { readonly name: string; readonly firstLinePatterns: readonly RegExp[] }[] = [
  {
    name: 'TypeScript',
    firstLinePatterns: [
      /^import\b.*\bfrom\s+["']/, // import * as k8s from "@pulumi/kubernetes"
      /^import\s+["']/, // import "dotenv/config"
      /^(?:const|let|var)\s+[\w{ ,}]+=/, // const { App } = require("cdk8s")
      /^["']use strict["'];?$/,
    ],
  },
  { name: 'Python', firstLinePatterns: [/^from\s+[\w.]+\s+import/, /^import\s+[\w.]+(?:\s+as\s+\w+)?$/] },
  { name: 'Go', firstLinePatterns: [/^package\s+\w+$/] },
  { name: 'C#', firstLinePatterns: [/^using\s+[\w.]+;$/] },
  { name: 'Java', firstLinePatterns: [/^(?:package|import)\s+[\w.*]+;$/] },
]

/** Matches a line that begins with `//`, `#`, `/*` or `*`. */
const commentLinePattern = /^\s*(?:\/\/|#|\/?\*)/
/** Matches a call of `helm` or `vcluster`, optionally after a prompt: `$ helm install`. */
const installerCommandPattern = /^[ \t]*(?:[$>] )?(?:helm|vcluster)[ \t]/
/** Matches `<<EOF` and `<<-'EOF'`. */
const hereDocumentPattern = /<<-?["'\\]?\w/

/**
 * Returns a message for the user if the lines are a program without any part that we can read. Otherwise,
 * returns null.
 */
export function detectProgramSource(lines: readonly string[]): PasteRepairResult | null {
  const firstCodeIndex = lines.findIndex((line) => !isBlankLine(line) && !commentLinePattern.test(line))
  const firstCodeLine = lines[firstCodeIndex]?.trim() ?? ''
  const language = languages.find(({ firstLinePatterns }) =>
    firstLinePatterns.some((pattern) => pattern.test(firstCodeLine)),
  )
  if (!language) return null
  const hasReadablePart = lines.some(
    (line) => installerCommandPattern.test(line) || hereDocumentPattern.test(line),
  )
  if (hasReadablePart) return null
  const message = t`This is a ${language.name} program, so its values are only known when it runs. Use the values that it installs, for example the output of "helm get values".`
  return { problemForUser: { message, line: firstCodeIndex + 1 } }
}
