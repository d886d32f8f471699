import { assert, nat, pre, property } from 'fast-check'
import { expect, test } from 'vitest'
import { anyValuesText } from '../any-values-text.arbitrary.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../json.ts'
import { minimiseOverrides } from '../coalesce.ts'
import { anyOddText } from '../document/any-odd-text.arbitrary.ts'
import { anyValues } from '../document/any-values.arbitrary.ts'
import { createYamlLocator } from '../locate.ts'
import { applyFirstChanges, patchValuesText } from './patch-text.ts'
import { writeOverridesIntoText } from '../../../revise-text.ts'
import { isSameJson, getAtPath } from '../tree.ts'
import { readValues } from '../yaml.ts'
import { runsOf } from '../../../../testing/test-depth.setup.ts'
import { findMovedValues } from './moved-values.ts'
import { groupItems } from '../group-by.ts'

const valuesOf = (text: string): JsonObject => {
  const read = readValues(text)
  if (!read.ok) throw new Error(`${read.message}\n${text}`)
  return read.values
}

const leaves = (value: Json, path: Path = []): readonly Path[] =>
  isObject(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, item]) => leaves(item, [...path, key]))
    : [path]

/** The lines that an edit must not change: comments, and lines of unchanged values. */
function lasting(text: string, want: JsonObject): readonly string[] {
  const values = valuesOf(text)
  const locate = createYamlLocator(text)
  const lines = text.split(/\r?\n/)
  const kept = new Set<number>()
  const changed = new Set<number>()
  for (const path of leaves(values)) {
    const span = locate(path)
    if (!span || span.foundKeyCount < path.length) continue
    // Lists have indices as keys, so their lines differ.
    const isSame =
      path.every((_, depth) => isObject(getAtPath(want, path.slice(0, depth)))) &&
      isSameJson(getAtPath(values, path), getAtPath(want, path))
    const last = span.endColumn === 1 ? span.endLine - 1 : span.endLine
    for (let line = span.startLine; line <= last; line++) (isSame ? kept : changed).add(line - 1)
  }
  return lines.filter(
    (line, index) =>
      /^\s*# own/.test(line) ||
      (kept.has(index) && !changed.has(index) && !/[{}]/.test(line) && line.trim() !== ''),
  )
}

const squeeze = (line: string): string => (/^\s*#/.test(line) ? line.trim() : line.replace('\ufeff', ''))

/** The first line that is missing from a text or out of order; null if there is none. */
function firstLost(lines: readonly string[], text: string): string | null {
  const found = text.split(/\r?\n/).map(squeeze)
  let at = 0
  for (const line of lines) {
    at = found.indexOf(squeeze(line), at) + 1
    if (at === 0) return line
  }
  return null
}

const runs = { numRuns: runsOf(300) }

test('a patched text has the wanted values and keeps comments and unchanged lines', async () =>
  await assert(
    property(anyValuesText, anyValues, nat(6), (text, tree, changes) => {
      const read = readValues(text)
      expect(read).toMatchObject({ ok: true })
      const want = applyFirstChanges(valuesOf(text), tree, changes)
      const patched = patchValuesText(text, want)
      expect(valuesOf(patched)).toEqual(want)
      // Comments go along with a value that moves, so only the other lines keep their order then.
      const isMove = findMovedValues(valuesOf(text), want).length > 0
      const ordered = groupItems(lasting(text, want), (line) => (isMove && /^\s*#/.test(line) ? line : ''))
      expect([...ordered.values()].flatMap((lines) => firstLost(lines, patched) ?? [])).toEqual([])
      expect(patchValuesText(patched, want)).toBe(patched)
    }),
    runs,
  ))

test('also with anchors, aliases, merges and duplicate keys', async () =>
  await assert(
    property(anyOddText, anyValues, nat(8), (text, tree, changes) => {
      pre(readValues(text).ok)
      const want = applyFirstChanges(valuesOf(text), tree, changes)
      expect(valuesOf(patchValuesText(text, want))).toEqual(want)
    }),
    runs,
  ))

test('a revised text has the effect of the target, and is unchanged if it already has it', async () =>
  await assert(
    property(anyValuesText, anyValues, anyValues, nat(6), (text, tree, defaults, changes) => {
      const values = valuesOf(text)
      const target = applyFirstChanges(values, tree, changes)
      const revised = writeOverridesIntoText(text, target, defaults)
      expect(minimiseOverrides(defaults, valuesOf(revised))).toEqual(minimiseOverrides(defaults, target))
      expect(writeOverridesIntoText(revised, target, defaults)).toBe(revised)
      expect(writeOverridesIntoText(text, minimiseOverrides(defaults, values), defaults)).toBe(text)
    }),
    runs,
  ))

test('a comment after a value moves with it to another section', () => {
  const text = 'sync:\n  ingresses:\n    enabled: true # team X needs it\n  pods: {}\n'
  expect(patchValuesText(text, { sync: { pods: {}, toHost: { ingresses: { enabled: true } } } })).toBe(
    'sync:\n  pods: {}\n  toHost:\n    ingresses:\n      enabled: true # team X needs it\n',
  )
})

test('a multi-line string does not include the comment below it', () =>
  expect(patchValuesText('a: x # note\n\n      # own\nb: 1 # one\n', { a: 'x\ny', b: 1 })).toBe(
    'a: "x\\ny" # note\n\n      # own\nb: 1 # one\n',
  ))

test('a comment that ends up below a block scalar is moved to the column of its key', () =>
  expect(patchValuesText('a: | # note\n  x\nb: 1\n    # own\nc: 1\n', { a: 'x\n', c: 1 })).toBe(
    'a: | # note\n  x\n# own\nc: 1\n',
  ))
