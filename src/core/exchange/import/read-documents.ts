import { t } from '../../../i18n/index.ts'
import { type JsonObject, isObject, type Json, type Path } from '../../text/json.ts'
import { type SourceDocument, splitDocuments } from '../../text/values/documents.ts'
import { parseYaml, reasonOf } from '../../text/values/yaml.ts'
import { textAt } from './found-release.ts'
import { fail, type ImportFailure } from './result.ts'
import { quoteTemplates } from './templates.ts'

/** A Kubernetes object, and its place in the document: at the root or inside another object. */
export interface PlacedObject {
  readonly object: JsonObject
  readonly at: Path
  readonly source: SourceDocument
  /** The parsed document. */
  readonly root: Json
  /** The number of the object's first levels that the document lacks; none if not given. */
  readonly missing?: number
}

/** A parsed document. */
export interface ParsedDocument {
  readonly value: Json
  readonly source: SourceDocument
}

interface Documents {
  readonly objects: readonly PlacedObject[]
  /** Maps that are not Kubernetes objects. */
  readonly maps: readonly PlacedObject[]
  /** All readable documents. */
  readonly parsed: readonly ParsedDocument[]
  readonly failure: ImportFailure | null
}

/** Parses the documents of a text. Placeholders of another tool are put in quotes if a document is invalid without. */
export function readDocuments(documents: readonly SourceDocument[]): Documents {
  const objects: PlacedObject[] = []
  const maps: PlacedObject[] = []
  const parsed: ParsedDocument[] = []
  let failure: ImportFailure | null = null
  for (const source of documents) {
    const first = parseYaml(source.text)
    const text = first.ok ? source.text : quoteTemplates(source.text)
    const read = first.ok ? first : parseYaml(text)
    if (!read.ok) {
      failure ??= fail('unreadable', reasonOf(read), source.line + read.line, read.column)
      continue
    }
    const document = { ...source, text }
    parsed.push({ value: read.value, source: document })
    if (isObject(read.value)) {
      if (isKubernetes(read.value))
        objects.push(...objectsIn(read.value, [], { source: document, root: read.value }))
      else maps.push({ object: read.value, at: [], source: document, root: read.value })
    }
  }
  return { objects, maps, parsed, failure }
}

/** The Kubernetes objects in a text; those that cannot be read are left out. */
export const objectsOf = (text: string): readonly JsonObject[] =>
  readDocuments(splitDocuments(text)).objects.map(({ object }) => object)

const isKubernetes = (value: JsonObject): boolean =>
  typeof value['kind'] === 'string' && typeof value['apiVersion'] === 'string'

/** The deepest nesting of objects in real tools. */
const maxLevels = 6

/**
 * The Kubernetes objects in a value, outer ones first: the items of a list, as printed by `kubectl get`, and objects inside those of other
 * tools, such as Flux Operator's ResourceSet or Crossplane's Object.
 */
function objectsIn(
  value: Json,
  at: Path,
  of: Pick<PlacedObject, 'source' | 'root'>,
): readonly PlacedObject[] {
  if (typeof value !== 'object' || value === null) return []
  const isOne = isObject(value) && isKubernetes(value) && (at.length === 0 || isObject(value['metadata']))
  const isList = isOne && textAt(value, ['kind'])?.endsWith('List') === true && Array.isArray(value['items'])
  const inner = Object.entries(value).flatMap(([key, item]) =>
    at.length < maxLevels ? objectsIn(item, [...at, key], of) : [],
  )
  return isOne && !isList ? [{ object: value, at, ...of }, ...inner] : inner
}

const short = (text: string): string => text.replaceAll(/["']/g, '').slice(0, 60)

/** A document's name for the list of unused documents: `HelmRepository loft`. Uses only its lines, without parsing it. */
export function nameDocument({ text, line }: SourceDocument): string {
  const kind = /^["']?kind["']?:[ \t]*(\S+)/m.exec(text)?.[1]
  if (kind === undefined) return t`the one at line ${line + 1}`
  const name = /^metadata:[^\S\n]*\n(?:[ \t].*\n)*?[ \t]+name:[ \t]*(\S+)/m.exec(text)?.[1]
  return name === undefined ? short(kind) : `${short(kind)} ${short(name)}`
}
