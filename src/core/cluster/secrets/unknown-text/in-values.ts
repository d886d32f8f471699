import type { NotSecretMark } from '../../../config.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { filterValues, indexWizardValues } from '../safe-values/filter-values.ts'
import { toValueTree, type ValueNode } from '../search-values.ts'
import { classifyScalars } from '../walk.ts'
import { hideInText } from './in-text.ts'
import { isPlainValue } from './plain-values.ts'

// "Unknown text" is what neither the allow-list of the address bar nor `isPlainValue` accepts. It gets into
// links and reports only on request. Detection must have run before.

export interface UnknownText {
  readonly path: Path
  /** The whole value. */
  readonly text: string
  /** The pieces of its lines that are hidden. */
  readonly parts: readonly string[]
}

export interface HidingOptions {
  /** Values that are not the user's: those of the starting point, or chart defaults. */
  readonly publicValues?: JsonObject
  readonly marks?: readonly NotSecretMark[] | undefined
}

export interface ValuesWithoutUnknownText {
  readonly values: JsonObject
  readonly unknownTexts: readonly UnknownText[]
}

/** Puts a placeholder for each unknown text. Keys, and the names of variables and flags, stay. */
export function hideUnknownText(
  values: JsonObject,
  { publicValues = {}, marks = [] }: HidingOptions = {},
): ValuesWithoutUnknownText {
  const { possibleSecrets } = filterValues(values, indexWizardValues(publicValues))
  if (possibleSecrets.length === 0) return { values, unknownTexts: [] }
  const freeTextIds = new Set(possibleSecrets.map(({ path }) => JSON.stringify(path)))
  // Detection may have changed the rest of a value in which only a part is marked.
  const validMarks = marks.filter(
    ({ path, value, part }) => part !== undefined || getAtPath(values, path) === value,
  )
  const marksById = groupItems(validMarks, ({ path }) => JSON.stringify(path))

  const unknownTexts: UnknownText[] = []
  const hiddenValues = mapScalars(values, (text, name, path) => {
    const id = JSON.stringify(path)
    const ownMarks = marksById.get(id) ?? []
    if (!freeTextIds.has(id) || ownMarks.some(({ part }) => part === undefined)) return text
    const parts: string[] = []
    const overrule = (innerName: string, innerText: string): true | undefined =>
      (ownMarks.length > 0 && isPlainValue(innerName, removeMarkedParts(innerText, ownMarks))) || undefined
    const hiddenText = hideInText(name, text, { hiddenParts: parts, overrule })
    if (hiddenText !== text) unknownTexts.push({ path, text, parts })
    return hiddenText
  })
  return { values: hiddenValues, unknownTexts }
}

/** A mark for one part of a value says nothing about the rest. */
function removeMarkedParts(text: string, marks: readonly NotSecretMark[]): string {
  return marks.reduce((rest, { part }) => (part ? rest.replaceAll(part, '*') : rest), text)
}

/** Replaces each string and number. `name` is the nearest key, flag or variable that names it. */
export function mapScalars(
  values: JsonObject,
  replace: (text: string, name: string, path: Path) => string,
): JsonObject {
  const root = toValueTree(values)
  const namesByNode = new Map(classifyScalars(root).map(({ node, name }) => [node, name]))
  const rebuild = (node: ValueNode, path: Path): Json => {
    const { value, text, children } = node
    if (Array.isArray(value)) return children.map((item, index) => rebuild(item, [...path, String(index)]))
    if (isObject(value))
      return Object.fromEntries(children.map((child) => [child.key, rebuild(child, [...path, child.key])]))
    const newText = text === null ? null : replace(text, namesByNode.get(node) ?? '', path)
    return newText === text ? value : newText
  }
  return rebuild(root, []) as JsonObject
}
