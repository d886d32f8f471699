import { t } from '../../i18n/index.ts'
import { type JsonObject, isObject, type Json, type Path } from '../../core/text/json.ts'
import { type SourceDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { parseYaml, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { readNonEmptyText } from '../found-release.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import { convertTemplateToYaml } from '../templates.ts'
import { isCrossplaneObject, markPatchedFields } from './crossplane-patches.ts'

// Parses the documents of a YAML text and finds the Kubernetes objects in them, including those nested in
// other objects.

/** A map, usually a Kubernetes object, and its place in a document: at the root or inside another object. */
export interface ObjectInDocument {
  readonly object: JsonObject
  /** The path of the object in the document; empty for the root. */
  readonly path: Path
  readonly document: SourceDocument
  /** The parsed document. */
  readonly documentValue: Json
  /**
   * Set if the user pasted only a part of an object: the number of enclosing keys that are missing. For
   * example, it is 1 for a HelmRelease that starts at `values:`, without `spec:`.
   */
  readonly omittedOuterLevels?: number
}

export interface ParsedDocument {
  readonly value: Json
  readonly document: SourceDocument
}

interface DocumentContents {
  readonly kubernetesObjects: readonly ObjectInDocument[]
  /** Maps that are not Kubernetes objects. */
  readonly plainMaps: readonly ObjectInDocument[]
  /** All readable documents. */
  readonly parsedDocuments: readonly ParsedDocument[]
  readonly firstSyntaxFailure: ImportFailure | null
}

/** Real tools nest an object at most this many keys deep. Each object of Crossplane starts the count anew. */
const maxNestedPathLength = 6
const maxShownNameLength = 60
/** Matches `kind: HelmRelease` at the start of a line. */
const kindLinePattern = /^["']?kind["']?:[ \t]*(?<kind>\S+)/m
/** Matches the first `name:` in the indented lines below `metadata:`. */
const metadataNamePattern = /^metadata:[^\S\n]*\n(?:[ \t].*\n)*?[ \t]+name:[ \t]*(?<name>\S+)/m

/** Parses each document, and sorts what it finds into Kubernetes objects and other maps. */
export function readDocuments(
  documents: readonly SourceDocument[],
  { keepsPatchedBase = false } = {},
): DocumentContents {
  const kubernetesObjects: ObjectInDocument[] = []
  const plainMaps: ObjectInDocument[] = []
  const parsedDocuments: ParsedDocument[] = []
  let firstFailure: ImportFailure | null = null
  for (const originalDocument of documents) {
    const { text, result } = parseWithTemplatesQuoted(originalDocument.text)
    if (!result.ok) {
      const linesBeforeDocument = originalDocument.linesBefore
      const lineInFile = linesBeforeDocument + result.line
      firstFailure ??= createImportFailure(
        'unreadable',
        getYamlErrorReason(result),
        lineInFile,
        result.column,
      )
      continue
    }
    const document = { ...originalDocument, text }
    const root = keepsPatchedBase ? result.value : markPatchedFields(result.value)
    parsedDocuments.push({ value: root, document })
    if (!isObject(root)) continue
    if (hasKindAndApiVersion(root)) {
      kubernetesObjects.push(...findNestedObjects(root, [], { document, documentValue: root }))
    } else {
      plainMaps.push({ object: root, path: [], document, documentValue: root })
    }
  }
  return { kubernetesObjects, plainMaps, parsedDocuments, firstSyntaxFailure: firstFailure }
}

/** Returns the Kubernetes objects in a text; those that cannot be read are left out. */
export const parseKubernetesObjects = (text: string): readonly JsonObject[] =>
  readDocuments(splitDocuments(text)).kubernetesObjects.map(({ object }) => object)

/**
 * Parses YAML. If it is invalid, it is tried again with the template expressions of other tools in quotes.
 */
function parseWithTemplatesQuoted(text: string) {
  const result = parseYaml(text)
  if (result.ok) return { text, result }
  const quotedText = convertTemplateToYaml(text)
  return { text: quotedText, result: parseYaml(quotedText) }
}

/**
 * Finds the Kubernetes objects in a value, outer ones first. These include the items of a list from
 * `kubectl get`, and objects inside those of other tools, such as Flux Operator's ResourceSet or Crossplane's
 * Object.
 */
function findNestedObjects(
  value: Json,
  path: Path,
  documentInfo: Pick<ObjectInDocument, 'document' | 'documentValue'>,
  outerDepth = 0,
): readonly ObjectInDocument[] {
  if (typeof value !== 'object' || value === null) return []
  const depth = isCrossplaneObject(value) ? 0 : outerDepth
  const nestedObjects =
    depth < maxNestedPathLength
      ? Object.entries(value).flatMap(([key, child]) =>
          findNestedObjects(child, [...path, key], documentInfo, depth + 1),
        )
      : []
  if (!isObject(value) || !isSingleKubernetesObject(value, path)) return nestedObjects
  return [{ object: value, path, ...documentInfo }, ...nestedObjects]
}

function isSingleKubernetesObject(map: JsonObject, path: Path): boolean {
  if (!hasKindAndApiVersion(map)) return false
  // A reference to another object has a kind and an API version too, but no metadata.
  const isReference = path.length > 0 && !isObject(map['metadata'])
  const isList = readNonEmptyText(map, ['kind'])?.endsWith('List') === true && Array.isArray(map['items'])
  return !isReference && !isList
}

function hasKindAndApiVersion(map: JsonObject): boolean {
  return typeof map['kind'] === 'string' && typeof map['apiVersion'] === 'string'
}

/**
 * Returns a document's name for the list of unused documents: `HelmRepository loft`. Uses only its lines,
 * without parsing it.
 */
export function describeDocument({ text, linesBefore }: SourceDocument): string {
  const kind = kindLinePattern.exec(text)?.groups?.['kind']
  if (kind === undefined) return t`the one at line ${linesBefore + 1}`
  const name = metadataNamePattern.exec(text)?.groups?.['name']
  return name === undefined ? shortenName(kind) : `${shortenName(kind)} ${shortenName(name)}`
}

function shortenName(text: string): string {
  return text.replaceAll(/["']/g, '').slice(0, maxShownNameLength)
}
