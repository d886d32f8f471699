import {
  isFilePath,
  isPasswordName,
  longestName,
  looksRandom,
  isNamedSecret,
  looksLikeObjectName,
  isSecretName,
  isSecretValue,
} from './names.ts'
import type { SecretReason } from './spans.ts'

/** A value of the settings or of a text, with the key that it has in its map. */
export interface KeyedNode<Self> {
  /** Empty for the item of a list. */
  readonly key: string
  /** Null for a map or a list. */
  readonly text: string | null
  readonly children: readonly Self[]
}

/** A scalar, and what its place says about it. */
export interface ClassifiedScalar<Node> {
  readonly node: Node
  readonly text: string
  /** The nearest key that names it. */
  readonly name: string
  /** Why the place holds secrets; null if only the content can tell. */
  readonly reason: SecretReason | null
}

interface Place {
  readonly name: string
  readonly parent: string
  readonly reason: SecretReason | null
}

/** Maps whose values are names, whatever their keys are. */
const nameMaps = new Set(['byName', 'labels', 'matchLabels', 'nodeSelector', 'secretKeys'])
const variableNames = new Set(['name', 'key', 'path'])

/** In a map of secrets, any key can hold one. Names of users, objects and files are told apart by key and spelling. */
const isOpaque = (name: string, text: string): boolean =>
  looksRandom(text) && /[A-Z]/.test(text) && !/[/:]/.test(text) && !/name|user|id$|key$|ref$/i.test(name)

function reasonAt({ name, parent, reason }: Place, text: string): SecretReason | null {
  if (reason === 'data of a Secret') return reason
  if (nameMaps.has(parent)) return null
  // In a log, the words before a colon are a sentence.
  if (name.includes(' ') && !(isPasswordName(name) && looksRandom(text))) return null
  if (/^(?:passwords|credentials|secrets|tokens)$/.test(parent) && isOpaque(name, text))
    return 'name says secret'
  // Ingress annotations name the Secret to use.
  if (/annotations$/i.test(parent) && /secret$/i.test(name) && looksLikeObjectName(text)) return null
  // An empty or replaced value still marks the place, for the comment or the template there.
  const isSecret = isSecretValue(text) ? isNamedSecret(name, text) : isSecretName(name)
  return isSecret ? (reason ?? 'name says secret') : null
}

/** The name of the flag that an item is the value of: `['--token', 'abc']`. */
function flagBefore(before: string | null | undefined, item: string | null): string | undefined {
  if (item === null || item.startsWith('-') || isFilePath(item)) return undefined
  return /^--?([a-z][\w-]*)$/i.exec(before ?? '')?.[1]
}

/** The places of a node's children, which depend on their siblings: the `kind` of a Secret, the `name` of a variable, a flag. */
function placesIn<Node extends KeyedNode<Node>>(
  { children }: Node,
  place: Place,
): (child: Node, index: number) => Place {
  const isSecret = children.some(({ key, text }) => key === 'kind' && text === 'Secret')
  const names = children.filter(({ key, text }) => variableNames.has(key) && text !== null)
  const variable =
    names.find(({ text }) => isSecretName(text ?? '')) ?? names.find(({ key }) => key === 'name')
  const isToleration = children.some(({ key }) => key === 'effect' || key === 'operator')
  const hasAccessKey = children.some(({ key }) => /^accessKey(?:Id)?$/i.test(key))
  return ({ key, text }, index) => {
    if (place.reason === 'data of a Secret') return place
    // Alone, `secretKey` may name the key of a Secret.
    if (key === 'secretKey' && hasAccessKey && !/key$/i.test(text ?? ''))
      return { name: 'secretAccessKey', parent: place.name, reason: null }
    const isGenerated = key === 'literals' && place.name === 'secretGenerator'
    if (key === 'stringData' || isGenerated || (isSecret && key === 'data'))
      return { ...place, reason: 'data of a Secret' }
    if (key === '' || key === '<<' || /^\d+$/.test(key)) {
      const flag = flagBefore(children[index - 1]?.text, text)
      return flag === undefined ? place : { name: flag, parent: '', reason: 'flag' }
    }
    if (key !== 'value') return { name: key.slice(-longestName), parent: place.name, reason: null }
    if (!variable || isToleration || (isSecretName(place.name) && !isSecretName(variable.text ?? '')))
      return place
    return { name: (variable.text ?? '').slice(-longestName), parent: '', reason: 'environment variable' }
  }
}

/** The scalars of a tree in their order, each judged by its keys and siblings. */
export function classifyScalars<Node extends KeyedNode<Node>>(root: Node): readonly ClassifiedScalar<Node>[] {
  const scalars: ClassifiedScalar<Node>[] = []
  const visit = (node: Node, place: Place): void => {
    const { text } = node
    if (text !== null) scalars.push({ node, text, name: place.name, reason: reasonAt(place, text) })
    if (node.children.length === 0) return
    const placeOf = placesIn(node, place)
    node.children.forEach((child, index) => visit(child, placeOf(child, index)))
  }
  visit(root, { name: '', parent: '', reason: null })
  return scalars
}
