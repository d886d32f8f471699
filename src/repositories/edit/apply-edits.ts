import {
  applyEdit,
  groupBy,
  type Json,
  type JsonObject,
  patchText,
  type Path,
  set,
  toEdit,
} from '../../core/index.ts'
import { read } from '../../core/text/values/tree.ts'
import { blocksOf, replaceBlocks } from '../evaluate/yaml-blocks.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { LineEdit } from './line-edits.ts'
import { contentOfBlock, type ValuesPlace } from './places.ts'

/** Sets the value at `path` in a block of YAML, or removes it if `value` is undefined. */
export interface KeyEdit extends ValuesPlace {
  readonly path: Path
  readonly value: Json | undefined
}

export type FileEdit = KeyEdit | LineEdit

/** The text of a file after its edits. Comments, order, line ends and all other lines stay. */
export function editedText(file: NamedFile, edits: readonly FileEdit[]): string {
  const lines = file.text.split('\n')
  for (const edit of edits) if ('line' in edit) lines[edit.line - 1] = edit.text
  // Literal blocks (`|`) are edited before the documents that contain them. That shifts offsets, so blocks are found by their order.
  const keyEdits = edits.filter((edit) => 'block' in edit)
  const order = new Map(blocksOf(file).map((block, index) => [block, index]))
  const editBlocks = (text: string, isLiteral: boolean): string => {
    const own = keyEdits.filter(({ block }) => block.indent > 0 === isLiteral)
    const blocks = own.length === 0 ? [] : blocksOf(text === file.text ? file : { text })
    const texts = [...groupBy(own, ({ block }) => String(order.get(block)))].flatMap(([index, group]) => {
      const block = blocks[Number(index)]
      return block
        ? [[block, patchText(block.text, group.reduce(withEdit, contentOfBlock(block) ?? {}))] as const]
        : []
    })
    return replaceBlocks(text, new Map(texts))
  }
  return editBlocks(editBlocks(lines.join('\n'), true), false)
}

/** Applies an edit below `at`. The key at `at`, such as `values`, stays even if it becomes empty, because a template may need it. */
function withEdit(document: JsonObject, { at, path, value }: KeyEdit): JsonObject {
  const values = applyEdit(read.map(document, at), toEdit({ path, after: value }))
  return at.length === 0 ? values : set(document, at, values)
}
