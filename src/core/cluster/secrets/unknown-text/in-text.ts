import { secretPlaceholder } from '../../../text/values/placeholders.ts'
import type { OffsetRange } from '../../../text/values/positions.ts'
import { parseStructure, templateActionPattern } from '../read-structure.ts'
import { isWizardGeneratedText } from '../safe-values/wizard-texts.ts'
import { classifyScalars } from '../walk.ts'
import { isPlainPart, isPlainValue, variableNamePattern } from './plain-values.ts'

// Hides the unknown text within one value or file. YAML and JSON are judged value by value, and keep their
// keys. Each line keeps its number, so that a diff of the real texts can show the hidden lines.

export interface TextHiding {
  /** Overrules the judge: true keeps a value, and false hides it. */
  readonly overrule?: (name: string, text: string) => boolean | undefined
  /** Receives each hidden piece of a line. */
  readonly hiddenParts: string[]
}

const hiddenComment = '# …'
const maxNestingDepth = 4
const documentSeparatorPattern = /(?<=^---\r?\n)|(?=^---\r?$)/m

/** @param name the key, variable or flag that has the text as its value */
export function hideInText(name: string, text: string, hiding: TextHiding, depth = 0): string {
  const verdict = hiding.overrule?.(name, text)
  if (verdict ?? isPlainValue(name, text)) return text
  const hasSeveralLines = /[\r\n]/.test(text.trim())
  const mayHaveStructure = depth < maxNestingDepth && (hasSeveralLines || /^\s*[[{]/.test(text))
  if (!mayHaveStructure) return hideLines(text, hiding, verdict)
  return text
    .split(documentSeparatorPattern)
    .map((document) => {
      // The wizard's manifests may stand between the user's.
      if (document.trim() === '---' || isWizardGeneratedText(document)) return document
      return hideInStructure(name, document, hiding, depth + 1) ?? hideLines(document, hiding, verdict)
    })
    .join('')
}

/** Matches `--flag=` and `NAME=`, but not the padding of base64. */
const assignmentPattern = /^(?<name>--?[a-z][\w.-]*|[A-Za-z][\w.-]*)=(?!=|$)/

/** Of a script or a list of variables, only the names and the plain values of assignments stay. */
function hideLines(text: string, hiding: TextHiding, verdict: boolean | undefined): string {
  return text.replaceAll(/\S(?:.*\S)?/g, (line) => {
    if (line === secretPlaceholder || line === hiddenComment) return line
    const { name = '' } = assignmentPattern.exec(line)?.groups ?? {}
    const isKey = name !== '' && (variableNamePattern.test(name) || name.split(/[-_.]/).every(isPlainPart))
    if (!isKey) return hidePart(line, hiding)
    const value = line.slice(name.length + 1)
    const isKept = verdict ?? hiding.overrule?.(name, value) ?? isPlainValue(name, value)
    return isKept ? line : `${name}=${hidePart(value, hiding)}`
  })
}

export function hidePart(part: string, { hiddenParts }: TextHiding): string {
  if (part !== secretPlaceholder) hiddenParts.push(part)
  return secretPlaceholder
}

export function hideComment(comment: string, { hiddenParts }: TextHiding): string {
  const text = comment.replace(/^#+/, '').trim()
  if (text === '' || comment === hiddenComment) return comment
  hiddenParts.push(text)
  return hiddenComment
}

interface Piece extends OffsetRange {
  readonly text: string
}

/** A line of a script can parse as a key too: `curl URL -H 'Accept: all'`. */
const keyPattern = /^["']?[\w./*<@-]*(?::[\w.-]+)*["']?$/

/** Returns null if the text is neither YAML nor JSON. */
export function hideInStructure(name: string, text: string, hiding: TextHiding, depth = 0): string | null {
  const structure = parseStructure(text)
  if (!structure) return null
  const keys = structure.keys.map(({ start, end }): Piece => {
    const key = text.slice(start, end)
    const isKey = keyPattern.test(key) || isPlainValue('name', key.replaceAll(/^["']|["']$/g, ''))
    return { start, end, text: isKey ? key : hideLines(key, hiding, undefined) }
  })
  const values = structure.roots.flatMap(classifyScalars).map(({ node, name: ownName }): Piece => {
    const hide = node.blockIndicatorOffset === undefined ? hideInText : hideInBlock
    const { start, end } = node
    return { start, end, text: hide(ownName || name, text.slice(start, end), hiding, depth) }
  })

  // An alias gives a value a second name. If either name hides it, that piece comes first.
  const isHidden = (piece: Piece): number => Number(piece.text !== text.slice(piece.start, piece.end))
  const pieces = [...keys, ...values].toSorted((a, b) => a.start - b.start || isHidden(b) - isHidden(a))
  let result = ''
  let position = 0
  for (const piece of pieces) {
    if (piece.start < position) continue
    result += hideInGap(text.slice(position, piece.start), hiding) + piece.text
    position = piece.end
  }
  return result + hideInGap(text.slice(position), hiding)
}

/** Between keys and values, there are only punctuation, comments and the actions of a template. */
function hideInGap(gap: string, hiding: TextHiding): string {
  return gap
    .replaceAll(/#(?:.*\S)?/g, (comment) => hideComment(comment, hiding))
    .replaceAll(templateActionPattern, (action) =>
      isPlainValue('', action) ? action : `{{ ${hidePart(action, hiding)} }}`,
    )
}

/** The documents in a block can be told apart only without its indentation. */
function hideInBlock(name: string, block: string, hiding: TextHiding, depth: number): string {
  const lines = block.split('\n')
  const width = lines.find((line) => line.trim() !== '')?.search(/[^ ]/) ?? 0
  const indents = lines.map((line) => /^ */.exec(line.slice(0, width))?.[0] ?? '')
  const text = lines.map((line, index) => `${line.slice(indents[index]?.length)}\n`).join('')
  const hiddenLines = hideInText(name, text, hiding, depth).split('\n')
  return indents.map((indent, index) => indent + (hiddenLines[index] ?? '')).join('\n')
}
