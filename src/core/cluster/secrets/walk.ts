import {
  isFilePath,
  doesNameSuggestPassword,
  maxExaminedNameLength,
  looksLikeRandomPassword,
  isSecretGivenItsName,
  looksLikeObjectName,
  doesNameSuggestSecret,
  couldBeLiteralSecret,
} from './names.ts'
import type { SecretReason } from './spans.ts'

// Walks a tree of values, and judges from the keys and siblings of each scalar whether it is a secret: for
// example under the key `password`, in the `data` of a Secret, or as the `value` of an environment variable
// with a secret-like `name`.

/** A value of the settings or of a text, with the key that it has in its map. */
export interface KeyedNode<Self> {
  /** Empty for the item of a list. */
  readonly key: string
  /** Null for a map or a list. */
  readonly text: string | null
  readonly children: readonly Self[]
}

/** A scalar, and what its position in the tree says about it. */
export interface ClassifiedScalar<Node> {
  readonly node: Node
  readonly text: string
  /** The nearest key that names it. */
  readonly name: string
  /** Why its position marks it as a secret; null if only the content can tell. */
  readonly reason: SecretReason | null
}

/** What the surroundings of a node say about it. */
interface NodeContext {
  /** The nearest key, flag or variable that names it. */
  readonly name: string
  /** The name of the map that contains it. */
  readonly parent: string
  readonly reason: SecretReason | null
}

/** Maps whose values are names, whatever their keys are. */
const mapsWithNames = new Set(['byName', 'labels', 'matchLabels', 'nodeSelector', 'secretKeys'])
const variableNameKeys = new Set(['name', 'key', 'path'])

/**
 * In a map of secrets, any key can hold one. Names of users, objects and files are told apart by key and
 * spelling.
 */
const looksLikeOpaqueSecret = (name: string, text: string): boolean =>
  looksLikeRandomPassword(text) &&
  /[A-Z]/.test(text) &&
  !/[/:]/.test(text) &&
  !/name|user|id$|key$|ref$/i.test(name)

function findSecretReason({ name, parent, reason }: NodeContext, text: string): SecretReason | null {
  if (reason === 'data of a Secret') return reason
  if (mapsWithNames.has(parent)) return null
  // In a log, the words before a colon are a sentence.
  if (name.includes(' ') && !(doesNameSuggestPassword(name) && looksLikeRandomPassword(text))) return null
  if (/^(?:passwords|credentials|secrets|tokens)$/.test(parent) && looksLikeOpaqueSecret(name, text))
    return 'name says secret'
  // Ingress annotations name the Secret to use.
  if (/annotations$/i.test(parent) && /secret$/i.test(name) && looksLikeObjectName(text)) return null
  // An empty or replaced value still marks the place, for the comment or the template there.
  const isSecret = couldBeLiteralSecret(text) ? isSecretGivenItsName(name, text) : doesNameSuggestSecret(name)
  return isSecret ? (reason ?? 'name says secret') : null
}

/** Returns the name of the flag whose value an item is: `token` for `abc` in `['--token', 'abc']`. */
function findPrecedingFlag(previousItem: string | null | undefined, item: string | null): string | undefined {
  if (item === null || item.startsWith('-') || isFilePath(item)) return undefined
  return /^--?([a-z][\w-]*)$/i.exec(previousItem ?? '')?.[1]
}

/**
 * Returns a function that gives the context of each child. It depends on the siblings: the `kind` of a
 * Secret, the `name` of a variable, or a flag.
 */
function createChildContextReader<Node extends KeyedNode<Node>>(
  { children }: Node,
  context: NodeContext,
): (child: Node, index: number) => NodeContext {
  const isSecretObject = children.some(({ key, text }) => key === 'kind' && text === 'Secret')
  const nameFields = children.filter(({ key, text }) => variableNameKeys.has(key) && text !== null)
  const variable =
    nameFields.find(({ text }) => doesNameSuggestSecret(text ?? '')) ??
    nameFields.find(({ key }) => key === 'name')
  const isToleration = children.some(({ key }) => key === 'effect' || key === 'operator')
  const hasAccessKey = children.some(({ key }) => /^accessKey(?:Id)?$/i.test(key))
  return ({ key, text }, index) => {
    if (context.reason === 'data of a Secret') return context
    // Alone, `secretKey` may name the key of a Secret.
    if (key === 'secretKey' && hasAccessKey && !/key$/i.test(text ?? ''))
      return { name: 'secretAccessKey', parent: context.name, reason: null }
    // Kustomize generates a Secret from these literals.
    const isGenerated = key === 'literals' && context.name === 'secretGenerator'
    if (key === 'stringData' || isGenerated || (isSecretObject && key === 'data'))
      return { ...context, reason: 'data of a Secret' }
    // List items and merged maps (`<<`) keep the name of their parent, unless a flag precedes them.
    if (key === '' || key === '<<' || /^\d+$/.test(key)) {
      const flag = findPrecedingFlag(children[index - 1]?.text, text)
      return flag === undefined ? context : { name: flag, parent: '', reason: 'flag' }
    }
    if (key !== 'value')
      return { name: key.slice(-maxExaminedNameLength), parent: context.name, reason: null }
    // A `value` is named by its sibling, as in `{ name: DB_PASSWORD, value: abc }`. That does not apply to
    // tolerations, or if only the parent has a secret-like name.
    if (
      !variable ||
      isToleration ||
      (doesNameSuggestSecret(context.name) && !doesNameSuggestSecret(variable.text ?? ''))
    )
      return context
    return {
      name: (variable.text ?? '').slice(-maxExaminedNameLength),
      parent: '',
      reason: 'environment variable',
    }
  }
}

/** The scalars of a tree in their order, each judged by its keys and siblings. */
export function classifyScalars<Node extends KeyedNode<Node>>(root: Node): readonly ClassifiedScalar<Node>[] {
  const scalars: ClassifiedScalar<Node>[] = []
  const visit = (node: Node, context: NodeContext): void => {
    const { text } = node
    if (text !== null)
      scalars.push({ node, text, name: context.name, reason: findSecretReason(context, text) })
    if (node.children.length === 0) return
    const getChildContext = createChildContextReader(node, context)
    node.children.forEach((child, index) => visit(child, getChildContext(child, index)))
  }
  visit(root, { name: '', parent: '', reason: null })
  return scalars
}
