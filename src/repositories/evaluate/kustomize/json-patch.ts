import { inputLimits } from '../../../core/text/values/limits.ts'
import { isSameJson } from '../../../core/text/values/tree.ts'
import {
  getTracedValue,
  toPlainJson,
  measureTracedSize,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
} from '../traced.ts'
import { BuildError } from './resource.ts'

// Applies the JSON patches of a kustomization. Our trees are normally immutable. For speed, a patch copies
// each map or list once, and then edits the copy in place.

/** The copied maps and lists that may be edited in place, each with its children. */
export type PatchedCopies = Map<TracedValue, Children>

/**
 * Applies a JSON patch (RFC 6902). As in Kustomize, `replace` also adds a key.
 * @param copies the copies of earlier patches. They are edited in place, except for the target itself and its
 *   `metadata`, so that the caller can still read its old name and namespace.
 */
export function applyJsonPatch(
  target: TracedMap,
  operations: readonly TracedValue[],
  copies: PatchedCopies,
): TracedMap {
  copies.delete(target)
  copies.delete(target.entries.get('metadata') ?? target)
  const document = new PatchedDocument(target, copies)
  for (const operation of operations) document.apply(operation)
  return document.root.kind === 'map' ? document.root : target
}

type Pointer = readonly string[]

/** Splits a JSON pointer into its keys. */
const parsePointer = (text: string): Pointer =>
  text
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'))

type Children = Map<string, TracedValue> | TracedValue[]

/**
 * Copies each map and list when it is first changed, and then edits the copy. A patch may have thousands of
 * operations.
 */
class PatchedDocument {
  root: TracedValue
  private readonly copies: PatchedCopies
  /** Limits `copy` operations, because each copy of a field into itself can double the size. */
  private copiedSize = 0

  constructor(root: TracedValue, copies: PatchedCopies) {
    this.root = root
    this.copies = copies
  }

  apply(operation: TracedValue): void {
    const readField = (field: string): string => getStringOrEmpty(operation, [field])
    const [op, path, from] = [
      readField('op'),
      parsePointer(readField('path')),
      parsePointer(readField('from')),
    ]
    const value = getTracedValue(operation, ['value']) ?? {
      kind: 'scalar',
      value: null,
      location: operation.location,
    }
    if (op === 'add') this.insert(path, value)
    else if (op === 'replace') this.replace(path, value)
    else if (op === 'remove') this.remove(path)
    else if (op === 'copy' || op === 'move') {
      const source = getTracedValue(this.root, from)
      if (!source) throw new BuildError(`${op} ${readField('from')}: there is nothing at this path`)
      if (op === 'move') this.remove(from)
      else this.markAsShared(source)
      this.insert(path, source)
    } else if (op === 'test') {
      const actualValue = getTracedValue(this.root, path)
      if (!isSameJson(actualValue ? toPlainJson(actualValue) : null, toPlainJson(value)))
        throw new BuildError(`test ${readField('path')}: the value is another one`)
    } else throw new BuildError(`"${op}" is not an operation of a JSON patch`)
  }

  private insert(path: Pointer, value: TracedValue): void {
    const key = path.at(-1)
    const siblings = key === undefined ? null : this.getEditableSiblings(path)
    if (!Array.isArray(siblings)) {
      this.replace(path, value)
      return
    }
    // `-` appends, and a negative index counts from the end.
    const index = key === '-' ? siblings.length : Number(key) + (Number(key) < 0 ? siblings.length : 0)
    if (!Number.isInteger(index) || index < 0 || index > siblings.length)
      throw new BuildError(`/${path.join('/')}: the list has ${siblings.length} items`)
    siblings.splice(index, 0, value)
  }

  private replace(path: Pointer, value: TracedValue): void {
    const key = path.at(-1)
    if (key === undefined) {
      this.root = value
      return
    }
    const siblings = this.getEditableSiblings(path)
    if (Array.isArray(siblings)) this.requireValue(path)
    setChild(siblings, key, value)
  }

  private remove(path: Pointer): void {
    const siblings = this.getEditableSiblings(path)
    this.requireValue(path)
    const key = path.at(-1) ?? ''
    if (Array.isArray(siblings)) siblings.splice(Number(key), 1)
    else siblings.delete(key)
  }

  private requireValue(path: Pointer): void {
    if (!getTracedValue(this.root, path))
      throw new BuildError(`/${path.join('/')}: there is nothing at this path`)
  }

  /** Returns the children of the parent of a path, ready to be edited. */
  private getEditableSiblings(path: Pointer): Children {
    let [parent, children] = this.makeEditable(this.root, path)
    this.root = parent
    for (const key of path.slice(0, -1)) {
      const [child, grandchildren] = this.makeEditable(getTracedValue(parent, [key]), path)
      setChild(children, key, child)
      parent = child
      children = grandchildren
    }
    return children
  }

  /**
   * Returns a copy of a map or list that may be edited in place, with its children. `path` is only for the
   * message.
   */
  private makeEditable(node: TracedValue | undefined, path: Pointer): readonly [TracedValue, Children] {
    if (!node || node.kind === 'scalar') throw new BuildError(`/${path.join('/')}: its parent does not exist`)
    const copiedChildren = this.copies.get(node)
    if (copiedChildren) return [node, copiedChildren]
    const children = node.kind === 'map' ? new Map(node.entries) : [...node.items]
    const copy: TracedValue = Array.isArray(children)
      ? { kind: 'list', items: children, location: node.location }
      : { kind: 'map', entries: children, location: node.location }
    this.copies.set(copy, children)
    return [copy, children]
  }

  /** A value that is in two places must no longer be edited in place. */
  private markAsShared(value: TracedValue): void {
    const nodes = [value]
    for (const node of nodes) {
      for (const child of this.copies.get(node)?.values() ?? []) nodes.push(child)
      this.copies.delete(node)
    }
    this.copiedSize += measureTracedSize(value)
    if (this.copiedSize > inputLimits.textCharacters) throw new BuildError('an object is larger than 1 MiB')
  }
}

function setChild(children: Children, key: string, value: TracedValue): void {
  if (Array.isArray(children)) children[Number(key)] = value
  else children.set(key, value)
}
