import { t } from '../../i18n/index.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { readTemplatedValues } from '../templates.ts'
import { findInlineFiles } from '../shell/inline-files.ts'

// Explains to the user why a text has no values when it is not YAML at all, but a script, a Dockerfile, prose
// or the like.

/** A language that is recognised by the first line that is not a comment. */
interface Language {
  readonly getName: () => string
  readonly firstLinePatterns: readonly RegExp[]
}

const languages: readonly Language[] = [
  {
    getName: () => t`a Terraform file`,
    firstLinePatterns: [
      /^(?:terraform|locals)[ \t]*\{/, // locals {
      /^(?:variable|provider|module|output|moved|import|removed|check)\b[^:=\n]*[ \t]*\{/, // variable "size" {
      /^(?:resource|data)[ \t]+"[^"\n]*"[ \t]+"[^"\n]*"[ \t]*\{/, // resource "helm_release" "a" {
    ],
  },
  {
    getName: () => t`a script`,
    firstLinePatterns: [
      /^#!/, // #!/bin/sh
      /^@echo off/,
      /^param[ \t]*\(/, // param($name)
      /^set -[a-z]+\b/, // set -eu
      /^(?:source|\.)[ \t]+\S+$/, // source env.sh
      /^(?:function[ \t]+)?\w+[ \t]*\(\)[ \t]*\{/, // main() {
    ],
  },
  {
    getName: () => t`a Dockerfile`,
    firstLinePatterns: [
      /^FROM[ \t]+(?:--\S+[ \t]+)?\S+(?:[ \t]+AS[ \t]+\S+)?$/i, // FROM alpine AS build
      /^ARG[ \t]+\w+(?:=|$)/i, // ARG VERSION=1
    ],
  },
  {
    getName: () => t`a Makefile`,
    firstLinePatterns: [
      /^\.(?:PHONY|DEFAULT_GOAL|ONESHELL)\b/, // .PHONY: all
      /^(?:export[ \t]+)?\w+[ \t]*[:?]=/, // NAME := a
      /^-?include[ \t]+\S+$/, // include common.mk
    ],
  },
  { getName: () => t`a Jenkinsfile`, firstLinePatterns: [/^(?:pipeline|node)[ \t]*\{/] },
]

const lineBreakPattern = /\r\n?|\n/
/** Matches a blank line, or one that starts with `#`, `//`, `/*` or `*`. */
const blankOrCommentPattern = /^\s*(?:#|\/\/|\/?\*|$)/
/** Matches a key in any line, such as `a:` or `- "a.b": 1`. */
const yamlKeyPattern = /^\s*(?:- +)*["']?[\w./-]+["']?:(?:\s|$)/m
/** Matches the start of a list item, a comment or a key. */
const yamlLineStartPattern = /^\s*(?:[-#]|[\w."'/-]+:(?:\s|$))/
/** Matches a line with at least four words in a row. */
const severalWordsPattern = /^.*?\p{L}+(?:[ ,]+[\p{L}'’]+){3,}/u
/** Only the start of a line is searched for words, because that pattern is slow on long lines. */
const maxExaminedLineLength = 300

/** Explains why a text that is not YAML has no values. Returns null if it can be YAML. */
export function explainOtherLanguage(text: string): ImportFailure | null {
  const languageName = detectOtherLanguage(text)
  const { lineNumber } = findFirstCodeLine(text)
  if (languageName !== null) {
    const message = t`This is ${languageName}, and it does not install vCluster in a way that can be read.`
    return createImportFailure('unrecognised', message, lineNumber)
  }
  return isProse(text) ? createImportFailure('unrecognised', describeMissingValues(), lineNumber) : null
}

/** Returns the name of the text's language, such as `a script`, or null if the text can be YAML. */
export function detectOtherLanguage(text: string): string | null {
  const { code } = findFirstCodeLine(text)
  const language = languages.find(({ firstLinePatterns }) =>
    firstLinePatterns.some((pattern) => pattern.test(code)),
  )
  return language?.getName() ?? null
}

/**
 * Finds the first line that is neither blank nor a comment. `#!` does not start a comment. Line numbers count
 * from 1, and are 0 if there is no such line.
 */
function findFirstCodeLine(text: string): { code: string; lineNumber: number } {
  const lines = text.split(lineBreakPattern)
  const lineIndex = lines.findIndex((line) => line.startsWith('#!') || !blankOrCommentPattern.test(line))
  return { code: lines[lineIndex]?.trim() ?? '', lineNumber: lineIndex + 1 }
}

function isProse(text: string): boolean {
  if (yamlKeyPattern.test(text)) return false
  return text.split(lineBreakPattern).some((line) => {
    const lineStart = line.slice(0, maxExaminedLineLength)
    return !yamlLineStartPattern.test(lineStart) && severalWordsPattern.test(lineStart)
  })
}

function describeMissingValues(): string {
  return t`This text contains neither values nor a command that installs vCluster.`
}

/** Matches the fence of a code block in Markdown, or the `<<EOF` of a here-document. */
const blockStartPattern = /^\s*(?:```|~~~)|<<-?["']?\w/
/** Matches a top-level key without a value in its line, such as `experimental:`. */
const sectionKeyPattern = /^[a-z]\w*:\s*$/m

/**
 * A guide with code blocks, or a script with here-documents, is not valid YAML as a whole, and that error
 * does not help the user. Returns a better failure for such a text, or null if `yamlFailure` should be
 * reported.
 */
export function explainUnreadableGuide(text: string, yamlFailure: ImportFailure): ImportFailure | null {
  const firstBlockIndex = text.split(/\r?\n/).findIndex((line) => blockStartPattern.test(line))
  const hasBlock = firstBlockIndex >= 0
  if (!hasBlock) return null

  // If the YAML parser got past the start of the block, the block is probably just a part of a string.
  const firstBlockLineNumber = firstBlockIndex + 1
  const isErrorBelowBlockStart = yamlFailure.line > firstBlockLineNumber
  if (isErrorBelowBlockStart) return null

  const blockFailure = findErrorInValuesBlocks(text)
  if (blockFailure) return blockFailure

  // A broken values file can have a script with a here-document in one of its strings. Unlike a guide, it has
  // a top-level key above the block, and its YAML error does help.
  const textAboveBlock = text.split('\n').slice(0, firstBlockIndex).join('\n')
  const isValuesFile = sectionKeyPattern.test(textAboveBlock)
  if (isValuesFile) return null
  return createImportFailure('unrecognised', describeMissingValues())
}

/** Matches a typical top-level setting of vCluster. */
const vclusterSectionPattern = /^(?:controlPlane|sync|telemetry|policies|networking):/m

/** Returns the first YAML error in a code block or here-document that looks like vCluster values. */
function findErrorInValuesBlocks(text: string): ImportFailure | null {
  // A script can also write a file with `echo "…"`. Such a quoted string is left out, because its lines do
  // not correspond to the lines of the text.
  const blocks = findInlineFiles(text).filter((content) => !content.isQuotedString)
  for (const block of blocks) {
    if (!vclusterSectionPattern.test(block.text)) continue
    const parsedBlock = readTemplatedValues(block.text)
    if (parsedBlock.ok) continue
    const errorLine = block.firstLineIndex + parsedBlock.line
    const errorColumn = block.indent + parsedBlock.column
    return createImportFailure('unreadable', getYamlErrorReason(parsedBlock), errorLine, errorColumn)
  }
  return null
}
