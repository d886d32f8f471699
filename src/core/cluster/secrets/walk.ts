import {
  isFilePath,
  doesNameSuggestPassword,
  maxExaminedNameLength,
  looksLikeRandomPassword,
  doNameAndValueSuggestSecret,
  looksLikeObjectName,
  doesNameSuggestSecret,
  couldBeLiteralSecret,
} from './names.ts'
import type { SecretReason } from './spans.ts'

// Walks a tree of values, and judges from the keys and siblings of each scalar whether it is a secret: for
// example under the key `password`, in the `data` of a Secret, or as the `value` of an environment variable
// with a secret-like `name`.

/**
 * A node in a tree of Helm values or of parsed YAML. `Child` is the concrete node type, which can add fields
 * such as offsets.
 */
export interface KeyedNode<Child> {
  /** The key in its map. The item of a list has an empty key, or its index. */
  readonly key: string
  /** The text of a scalar. It is null for a map or a list. */
  readonly text: string | null
  readonly children: readonly Child[]
}

/** A scalar, and what its position in the tree says about it. */
export interface ClassifiedScalar<Node> {
  readonly node: Node
  readonly text: string
  /** The nearest key, flag or variable that names it. */
  readonly name: string
  /**
   * Says why its position is a place for a secret; null if the position says nothing.
   *
   * The place need not hold a real secret. For example, `password: ''` has a reason too, because a comment
   * beside it may contain the password.
   */
  readonly secretReason: SecretReason | null
}

/** What the surroundings of a node say about it. The examples are for `abc` in `labels: { token: abc }`. */
interface NodeContext {
  /** The nearest key, flag or variable that names the node: `token`. */
  readonly name: string
  readonly nameKind: 'key' | 'flag' | 'environment variable'
  /** The name of the surrounding map: `labels`. It is empty at the root, and for a flag or variable. */
  readonly parentName: string
  /** Set inside the data of a Kubernetes Secret, where every scalar is a secret. */
  readonly isInSecretData?: true
}

function buildKeyContext(key: string, parentName: string): NodeContext {
  return { name: key, nameKind: 'key', parentName }
}

function buildFlagOrVariableContext(name: string, nameKind: 'flag' | 'environment variable'): NodeContext {
  return { name, nameKind, parentName: '' }
}

/** What the children of one map say about each other. */
interface SiblingFacts {
  readonly isKubernetesSecret: boolean
  readonly isToleration: boolean
  readonly hasAccessKeyId: boolean
  /** The name that belongs to the key `value`: `DB_PASSWORD` in `{ name: DB_PASSWORD, value: abc }`. */
  readonly variableName: string | null
}

/** The values in these maps are names, and never secrets, whatever their keys are. */
const harmlessMapKeys = new Set(['byName', 'labels', 'matchLabels', 'nodeSelector', 'secretKeys'])
/** In these maps, any key can hold a secret. */
const secretMapKeys = new Set(['passwords', 'credentials', 'secrets', 'tokens'])
/** These keys can name the `value` next to them, as in `{ key: token, value: abc }` or in a JSON patch. */
const variableNameKeys = new Set(['name', 'key', 'path'])

/** Matches the keys that identify a user or an object, such as `username`, `clientId` and `secretRef`. */
const identifierKeyPattern = /name|user|id$|key$|ref$/i
const accessKeyIdPattern = /^accessKey(?:Id)?$/i
/** Matches `--token` and `-p`. */
const flagPattern = /^--?(?<flagName>[a-z][\w-]*)$/i
const listIndexPattern = /^\d+$/

/** Lists the scalars of a tree in their order, each judged by its keys and siblings. */
export function classifyScalars<Node extends KeyedNode<Node>>(root: Node): readonly ClassifiedScalar<Node>[] {
  const scalars: ClassifiedScalar<Node>[] = []

  function visit(node: Node, context: NodeContext): void {
    const { text, children } = node
    if (text !== null) {
      scalars.push({ node, text, name: context.name, secretReason: findSecretReason(context, text) })
    }
    if (children.length === 0) return
    const siblingFacts = collectSiblingFacts(children)
    let previousText: string | null = null
    for (const child of children) {
      visit(child, deriveChildContext(child, context, siblingFacts, previousText))
      previousText = child.text
    }
  }

  const rootContext = buildKeyContext('', '')
  visit(root, rootContext)
  return scalars
}

function findSecretReason(context: NodeContext, text: string): SecretReason | null {
  const { name, nameKind, parentName } = context
  if (context.isInSecretData) return 'data of a Secret'
  if (harmlessMapKeys.has(parentName) || isProse(name, text)) return null
  if (secretMapKeys.has(parentName) && looksLikeGeneratedPassword(name, text)) return 'name says secret'
  if (isAnnotationNamingSecretObject(parentName, name, text)) return null

  // An empty text, a template or a redacted value says nothing about its place, so the name alone decides.
  const isPlaceForSecret = couldBeLiteralSecret(text)
    ? doNameAndValueSuggestSecret(name, text)
    : doesNameSuggestSecret(name)
  if (!isPlaceForSecret) return null
  return nameKind === 'key' ? 'name says secret' : nameKind
}

/**
 * A pasted log line, such as `failed to get token: timeout`, parses as a key with spaces. It counts as prose
 * unless it shows a password.
 */
function isProse(name: string, text: string): boolean {
  if (!name.includes(' ')) return false
  const showsPassword = doesNameSuggestPassword(name) && looksLikeRandomPassword(text)
  return !showsPassword
}

/** Tells a password from the names of users, objects and files, which a map of secrets can also contain. */
function looksLikeGeneratedPassword(key: string, text: string): boolean {
  const hasCapitalLetter = /[A-Z]/.test(text)
  const looksLikePathOrUrl = text.includes('/') || text.includes(':')
  return (
    looksLikeRandomPassword(text) &&
    hasCapitalLetter &&
    !looksLikePathOrUrl &&
    !identifierKeyPattern.test(key)
  )
}

/** Ingress annotations, such as `auth-secret: basic-auth`, only name the Secret to use. */
function isAnnotationNamingSecretObject(parentName: string, key: string, text: string): boolean {
  return /annotations$/i.test(parentName) && /secret$/i.test(key) && looksLikeObjectName(text)
}

function collectSiblingFacts(siblings: readonly KeyedNode<unknown>[]): SiblingFacts {
  // If several keys could name the `value`, one whose text suggests a secret wins. Otherwise only `name`
  // counts.
  const nameFields = siblings.filter(({ key, text }) => variableNameKeys.has(key) && text !== null)
  const secretLikeField = nameFields.find(({ text }) => doesNameSuggestSecret(text ?? ''))
  const nameField = secretLikeField ?? nameFields.find(({ key }) => key === 'name')
  return {
    isKubernetesSecret: siblings.some(({ key, text }) => key === 'kind' && text === 'Secret'),
    isToleration: siblings.some(({ key }) => key === 'effect' || key === 'operator'),
    hasAccessKeyId: siblings.some(({ key }) => accessKeyIdPattern.test(key)),
    variableName: nameField?.text ?? null,
  }
}

function deriveChildContext(
  child: KeyedNode<unknown>,
  parentContext: NodeContext,
  siblingFacts: SiblingFacts,
  previousSiblingText: string | null,
): NodeContext {
  const { key, text } = child
  if (parentContext.isInSecretData) return parentContext
  // The key `secretKey` alone is ambiguous. If it holds a credential, we judge it by the clearer name that
  // AWS uses.
  if (isSecretAccessKey(child, siblingFacts)) return buildKeyContext('secretAccessKey', parentContext.name)
  if (holdsKubernetesSecretData(key, parentContext, siblingFacts))
    return { ...parentContext, isInSecretData: true }
  if (isListItemOrMergedMap(key)) {
    const flagName = findPrecedingFlagName(previousSiblingText, text)
    if (flagName !== undefined) return buildFlagOrVariableContext(flagName, 'flag')
    // The child has no name of its own. In `token: [abc]`, the item `abc` is judged like `token: abc`.
    return parentContext
  }
  if (key === 'value') return deriveValueFieldContext(parentContext, siblingFacts)
  return buildKeyContext(shortenName(key), parentContext.name)
}

/** Keeps only the end of a very long name, because the tests of a name examine no more than that. */
function shortenName(name: string): string {
  return name.slice(-maxExaminedNameLength)
}

/**
 * Checks whether a `secretKey` holds a credential. It does so next to an `accessKey`. The exception is a text
 * that ends in "key", such as `aws-secret-key`, which only names an entry of a Kubernetes Secret.
 */
function isSecretAccessKey({ key, text }: KeyedNode<unknown>, siblingFacts: SiblingFacts): boolean {
  return key === 'secretKey' && siblingFacts.hasAccessKeyId && !/key$/i.test(text ?? '')
}

function holdsKubernetesSecretData(
  key: string,
  parentContext: NodeContext,
  siblingFacts: SiblingFacts,
): boolean {
  // Kustomize generates a Secret from these literals.
  if (key === 'literals') return parentContext.name === 'secretGenerator'
  if (key === 'data') return siblingFacts.isKubernetesSecret
  return key === 'stringData'
}

/** The key `<<` merges another map into this one in YAML. */
function isListItemOrMergedMap(key: string): boolean {
  return key === '' || key === '<<' || listIndexPattern.test(key)
}

/** Returns the name of the flag whose value an item is: `token` for `abc` in `['--token', 'abc']`. */
function findPrecedingFlagName(previousItem: string | null, item: string | null): string | undefined {
  if (item === null || item.startsWith('-') || isFilePath(item)) return undefined
  return flagPattern.exec(previousItem ?? '')?.groups?.['flagName']
}

/** A `value` is named by its sibling, as in `{ name: DB_PASSWORD, value: abc }`, or else by its parent. */
function deriveValueFieldContext(
  parentContext: NodeContext,
  { variableName, isToleration }: SiblingFacts,
): NodeContext {
  // In a toleration such as `{ key: token, value: abc, effect: NoSchedule }`, `key` names a taint and not a
  // variable.
  if (variableName === null || isToleration) return parentContext
  // In `password: { name: db, value: abc }`, the parent shows that the value is a secret, so its name is
  // kept.
  const isOnlyParentSecretLike =
    doesNameSuggestSecret(parentContext.name) && !doesNameSuggestSecret(variableName)
  if (isOnlyParentSecretLike) return parentContext
  return buildFlagOrVariableContext(shortenName(variableName), 'environment variable')
}
