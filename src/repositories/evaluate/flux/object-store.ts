import { decodeBase64 } from '../../../core/text/go/encodings.ts'
import { isSealedText, sealedScalar } from '../encrypted.ts'
import { withoutHash } from '../kustomize/references.ts'
import { isKind, namePath, namespacePath } from '../read-folder.ts'
import { getTraced, mapIn, stringIn, textIn, type TracedMap, type TracedText } from '../traced.ts'
import { folderOf } from '../../../core/text/basics.ts'

/** Finds an object that a file refers to, if it is not known what is applied with that file. */
export type Fallback = (name: ObjectName, file: string) => TracedMap | undefined

/** The objects that a host cluster has, by kind, namespace and name. */
export class ObjectStore {
  private readonly objects = new Map<string, TracedMap>()
  private readonly fallback: Fallback | undefined

  constructor(fallback?: Fallback) {
    this.fallback = fallback
  }

  add(object: TracedMap): void {
    for (const key of keysOf(object)) this.objects.set(key, object)
  }

  /** @param from the object that refers to it */
  find(name: ObjectName, from?: TracedMap): TracedMap | undefined {
    const own = keysFor(name)
      .map((key) => this.objects.get(key))
      .find(Boolean)
    return own ?? (from && this.fallback?.(name, from.at.file))
  }
}

/** Finds the object that is in the nearest folder: the folders of several host clusters often use the same names. */
export function nearestOf(objects: readonly TracedMap[]): Fallback {
  const known = new Map<string, TracedMap>()
  for (const object of objects.toSorted((a, b) => depthOf(b) - depthOf(a)))
    for (const path of pathsAbove(object.at.file))
      for (const key of keysOf(object)) known.set(`${path}\n${key}`, object)
  return (name, file) =>
    pathsAbove(file)
      .flatMap((path) => keysFor(name).map((key) => known.get(`${path}\n${key}`)))
      .find(Boolean)
}

const depthOf = ({ at }: TracedMap): number => at.file.split('/').length

const pathsAbove = (path: string): readonly string[] =>
  path === '' ? [''] : [path, ...pathsAbove(folderOf(path))]

function keysOf(object: TracedMap): readonly string[] {
  const { kind, name } = holderOf(object)
  return [stringIn(object, namespacePath), '*'].map((namespace) => `${kind} ${namespace}/${name}`)
}

/** An object that is in another namespace only because one of both names none is found as well. */
const keysFor = ({ kind, namespace, name }: ObjectName): readonly string[] =>
  (namespace === '' ? ['', '*'] : [namespace, '']).map((one) => `${kind} ${one}/${name}`)

const isSealedSecret = (object: TracedMap): boolean => isKind(object, 'bitnami.com', 'SealedSecret')

/** Whether an object stands for a Secret whose content comes from another system. */
export const isExternal = (object: TracedMap): boolean =>
  isKind(object, 'external-secrets.io', 'ExternalSecret')

/** The kind and name of an object, or of the Secret that a controller creates from it. */
function holderOf(object: TracedMap): Omit<ObjectName, 'namespace'> {
  const name =
    ((isExternal(object) ? textIn(object, ['spec', 'target', 'name']) : null) ?? textIn(object, namePath))
      ?.value ?? ''
  return {
    kind: isExternal(object) || isSealedSecret(object) ? 'Secret' : stringIn(object, ['kind']),
    name,
  }
}

export interface ObjectName {
  readonly kind: string
  /** Empty if it is not known. */
  readonly namespace: string
  readonly name: string
}

export const keyName = ({ kind, name }: Omit<ObjectName, 'namespace'>, key: string): string =>
  `${kind} ${withoutHash(name)}, key ${key}`

export const hasKeys = (holder: TracedMap): boolean =>
  [['data'], ['stringData'], ['spec', 'encryptedData']].some((path) => mapIn(holder, path)?.entries.size)

/** The text under a key of a ConfigMap or Secret. An encrypted text only names itself. Null if there is none. */
export function tracedContentOf(holder: TracedMap, key: string): TracedText | null {
  const name = keyName(holderOf(holder), key)
  const encrypted = isSealedSecret(holder) ? textIn(holder, ['spec', 'encryptedData', key]) : null
  if (encrypted) return sealedScalar(name, encrypted.value, encrypted.at)
  const given = getTraced(holder, ['stringData', key])
  const data = given ?? getTraced(holder, ['data', key])
  if (data?.kind !== 'scalar') return null
  const text = String(data.value ?? '')
  const isEncoded = holderOf(holder).kind === 'Secret' && !given && !isSealedText(text)
  const value = isEncoded ? decodeBase64(text.replaceAll(/\s/g, '')) : text
  if (value === null) return null
  if (isSealedText(value)) return sealedScalar(name, value, data.at)
  // Only generated Secrets have the lines of their text.
  return { ...data, value, lines: isEncoded && text.includes('\n') ? undefined : data.lines }
}
