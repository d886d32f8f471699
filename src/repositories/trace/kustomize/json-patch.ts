import { inputLimits } from '../../../core/text/values/limits.ts'
import { isSameJson } from '../../../core/text/values/tree.ts'
import {
  getTracedValue,
  toPlainJson,
  measureTracedSize,
  getStringOrEmpty,
  type TracedValue,
  type TracedMap,
  traceJson,
} from '../traced.ts'
import { BuildError } from './resource.ts'

// Applies the JSON patches of a kustomization to "traced" values, which know the file and line that set them.
// These are normally immutable. But a patch may have thousands of operations, so each map or list is cloned
// only once, and the clone is then edited in place.

/** The keys of a JSON pointer, such as `spec` and `values` for `/spec/values`. */
type Pointer = readonly string[]

type EditableChildren = Map<string, TracedValue> | TracedValue[]

/** A clone of a map or list. Changing `children` changes `node`. */
interface EditableNode {
  readonly node: TracedValue
  readonly children: EditableChildren
}

/** The maps and lists that patches have already cloned, and may therefore edit in place. */
export type EditableNodeCache = Map<TracedValue, EditableChildren>

/**
 * Applies a JSON patch (RFC 6902). As in Kustomize, `replace` also adds a key.
 * @param editableNodes the clones from earlier patches; this patch adds its own
 */
export function applyJsonPatch(
  target: TracedMap,
  operations: readonly TracedValue[],
  editableNodes: EditableNodeCache,
): TracedMap {
  // The caller still reads the old name and namespace from the target and its `metadata`. Removing both from
  // the cache makes this patch clone them instead of editing them.
  editableNodes.delete(target)
  const metadata = target.entries.get('metadata')
  if (metadata) editableNodes.delete(metadata)

  const document = new PatchedDocument(target, editableNodes)
  for (const operation of operations) document.apply(operation)
  return document.root.kind === 'map' ? document.root : target
}

/** An object while the operations of one patch are applied to it. */
class PatchedDocument {
  root: TracedValue
  private readonly editableNodes: EditableNodeCache
  private totalSizeOfCopyOperations = 0

  constructor(root: TracedValue, editableNodes: EditableNodeCache) {
    this.root = root
    this.editableNodes = editableNodes
  }

  apply(operation: TracedValue): void {
    const operationName = getStringOrEmpty(operation, ['op'])
    const pointerText = getStringOrEmpty(operation, ['path'])
    const pointer = parsePointer(pointerText)
    const value = getTracedValue(operation, ['value']) ?? traceJson(null, operation.location)
    if (operationName === 'add') this.insert(pointer, value)
    else if (operationName === 'replace') this.replace(pointer, value)
    else if (operationName === 'remove') this.remove(pointer)
    else if (operationName === 'test') this.requireEqualValue(pointerText, value)
    else if (operationName === 'copy' || operationName === 'move') {
      this.copyOrMove(operationName, getStringOrEmpty(operation, ['from']), pointer)
    } else throw new BuildError(`"${operationName}" is not an operation of a JSON patch`)
  }

  private insert(pointer: Pointer, value: TracedValue): void {
    const key = pointer.at(-1)
    // For the root or a key of a map, adding is the same as replacing. Only a list has values inserted.
    const isRoot = key === undefined
    if (isRoot) return this.replace(pointer, value)
    const container = this.getEditableContainer(pointer)
    if (!Array.isArray(container)) return this.replace(pointer, value)
    const index = toInsertionIndex(key, container.length)
    const isValidIndex = Number.isInteger(index) && index >= 0 && index <= container.length
    if (!isValidIndex) throw new BuildError(`/${pointer.join('/')}: the list has ${container.length} items`)
    container.splice(index, 0, value)
  }

  private replace(pointer: Pointer, value: TracedValue): void {
    const key = pointer.at(-1)
    const isRoot = key === undefined
    if (isRoot) {
      this.root = value
      return
    }
    const container = this.getEditableContainer(pointer)
    // A missing key of a map is added, but an item of a list must exist.
    if (Array.isArray(container)) this.requireExistingValue(pointer)
    setChild(container, key, value)
  }

  private remove(pointer: Pointer): void {
    const container = this.getEditableContainer(pointer)
    this.requireExistingValue(pointer)
    const key = pointer.at(-1) ?? ''
    if (Array.isArray(container)) container.splice(Number(key), 1)
    else container.delete(key)
  }

  private copyOrMove(operationName: 'copy' | 'move', sourceText: string, destination: Pointer): void {
    const source = parsePointer(sourceText)
    const value = getTracedValue(this.root, source)
    if (!value) throw new BuildError(`${operationName} ${sourceText}: there is nothing at this path`)
    if (operationName === 'move') {
      this.remove(source)
    } else {
      this.forbidEditsInPlace(value)
      this.countTowardsSizeLimit(value)
    }
    this.insert(destination, value)
  }

  private requireEqualValue(pointerText: string, expectedValue: TracedValue): void {
    const actualValue = getTracedValue(this.root, parsePointer(pointerText))
    const actualJson = actualValue ? toPlainJson(actualValue) : null
    if (!isSameJson(actualJson, toPlainJson(expectedValue)))
      throw new BuildError(`test ${pointerText}: the value is another one`)
  }

  private requireExistingValue(pointer: Pointer): void {
    if (!getTracedValue(this.root, pointer))
      throw new BuildError(`/${pointer.join('/')}: there is nothing at this path`)
  }

  /**
   * Returns the entries or items of the pointer's parent, such as those of `/spec` for `/spec/values`. The
   * parent and its ancestors become editable.
   */
  private getEditableContainer(pointer: Pointer): EditableChildren {
    let parent = this.makeEditable(this.root, pointer)
    this.root = parent.node
    for (const key of pointer.slice(0, -1)) {
      const child = this.makeEditable(getTracedValue(parent.node, [key]), pointer)
      setChild(parent.children, key, child.node)
      parent = child
    }
    return parent.children
  }

  /** Clones a map or list, unless it is already a clone. */
  private makeEditable(node: TracedValue | undefined, pointerForMessage: Pointer): EditableNode {
    if (!node || node.kind === 'scalar')
      throw new BuildError(`/${pointerForMessage.join('/')}: its parent does not exist`)
    const existingChildren = this.editableNodes.get(node)
    if (existingChildren) return { node, children: existingChildren }
    const children = node.kind === 'map' ? new Map(node.entries) : [...node.items]
    const clone: TracedValue = Array.isArray(children)
      ? { kind: 'list', items: children, location: node.location }
      : { kind: 'map', entries: children, location: node.location }
    this.editableNodes.set(clone, children)
    return { node: clone, children }
  }

  /** After a `copy`, a value is in two places, so an edit of it or its descendants must clone them again. */
  private forbidEditsInPlace(value: TracedValue): void {
    const pendingNodes = [value]
    for (let node = pendingNodes.pop(); node; node = pendingNodes.pop()) {
      const children = this.editableNodes.get(node)?.values() ?? []
      for (const child of children) pendingNodes.push(child)
      this.editableNodes.delete(node)
    }
  }

  /** Limits `copy` operations, because each copy of a field into itself can double the size. */
  private countTowardsSizeLimit(copiedValue: TracedValue): void {
    this.totalSizeOfCopyOperations += measureTracedSize(copiedValue)
    if (this.totalSizeOfCopyOperations > inputLimits.textCharacters)
      throw new BuildError('an object is larger than 1 MiB')
  }
}

/** Splits a JSON pointer into its keys. In a key, `~1` stands for a slash, and `~0` for a tilde. */
function parsePointer(pointerText: string): Pointer {
  return pointerText
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'))
}

/** The key `-` appends, and a negative index counts from the end. */
function toInsertionIndex(key: string, itemCount: number): number {
  if (key === '-') return itemCount
  const index = Number(key)
  return index < 0 ? itemCount + index : index
}

function setChild(children: EditableChildren, key: string, value: TracedValue): void {
  if (Array.isArray(children)) children[Number(key)] = value
  else children.set(key, value)
}
