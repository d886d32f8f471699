import { t } from '../../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'
import type { RuleExample } from '../../engine/rule.ts'

// The values can contain "init manifests": YAML text that the control plane applies in the virtual cluster at
// startup. This file parses that text for the rules. Placeholders that another tool fills in later, such as
// `${NAME}`, are first replaced by a fixed word (the mask), so that the rest can be parsed.

export const initManifestPaths = {
  manifests: splitDottedPath('experimental.deploy.vcluster.manifests'),
  template: splitDottedPath('experimental.deploy.vcluster.manifestsTemplate'),
  helm: splitDottedPath('experimental.deploy.vcluster.helm'),
}

/** Builds a rule example with these settings under `experimental.deploy.vcluster`. */
export const buildInitManifestExample = (
  settings: JsonObject,
  otherOverrides: JsonObject = {},
): RuleExample => ({
  overrides: { experimental: { deploy: { vcluster: settings } }, ...otherOverrides },
})

/**
 * Matches the placeholders of other tools and the actions of templates, within one line: `{{ a }}`,
 * `${{ a }}`, `${a}`, `%{a}`, `{% a %}`, `<% a %>` and `$NAME`.
 */
const placeholderPattern =
  /\$?\{\{[^{}\n]*\}\}|[$%]\{[^{}\n]*\}|\{%[^{}\n]*%\}|<%[^<>\n]*%>|\$[A-Z][A-Z0-9_]+/g
const placeholderMask = 'FILLED_LATER'
/**
 * Matches a "masked line": a line that starts with a placeholder, which may stand for any number of lines.
 */
const maskedLinePattern = new RegExp(`^[ \\t]*${placeholderMask}.*$`, 'gm')

/** Matches a YAML alias such as ` *name`. It does not match the stars of a cron schedule. */
const aliasPattern = /[\s[,:{]\*[^\s/]/

/**
 * Aliases can make a short document expensive to parse. After this many documents with aliases, further
 * documents with aliases are skipped.
 */
const maxDocumentsWithAliases = 20

/**
 * The result of parsing YAML that is embedded in a setting: its value, or the line of its error. Both are
 * missing if the value depends on lines that are filled in later.
 */
export interface EmbeddedYaml {
  readonly value?: Json
  readonly errorLine?: number
}

const undeterminedYaml: EmbeddedYaml = {}

/** One document of the manifests. Messages give only its line, because the text may contain secrets. */
export interface InitManifest {
  /** The setting whose text contains the document. */
  readonly path: Path
  /** The line within that text, starting at 1. */
  readonly line: number
  /** The object of the document, followed by its items if it is a List. */
  readonly objects: readonly JsonObject[]
  /** Null if the document is valid. */
  readonly errorMessage: string | null
  readonly hasPlaceholders: boolean
  /**
   * True if the text may create objects that we do not see. That happens if whole lines of this document are
   * filled in later, or if documents after this one may have been skipped because of their aliases.
   */
  readonly mayHaveUnreadObjects: boolean
}

/** An object of the manifests whose apiVersion and kind are known. */
export interface InitObject extends Pick<InitManifest, 'path' | 'line' | 'hasPlaceholders'> {
  readonly object: JsonObject
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /**
   * True if we could not read all of the setting's text. An `{{ if }}` in the unread part may leave the
   * object out or change it.
   */
  readonly mayBeChangedByTemplate: boolean
}

/** Returns all init manifests of the values. Several rules need them, so the result is cached. */
export const listInitManifests = memoizePerObject((values: JsonObject): readonly InitManifest[] =>
  [initManifestPaths.manifests, initManifestPaths.template].flatMap((path) =>
    parseManifestsText(read.string(values, path), path),
  ),
)

/**
 * Lists the objects of the init manifests in the order in which they are applied. A List is replaced by its
 * items.
 */
export function listInitObjects(values: JsonObject): readonly InitObject[] {
  const manifests = listInitManifests(values)
  const validManifests = manifests.filter(({ errorMessage }) => errorMessage === null)
  // An `{{ if }}` can span several documents, so one unread part affects all objects of the same setting.
  const partlyReadSettings = new Set(
    manifests.filter(({ mayHaveUnreadObjects }) => mayHaveUnreadObjects).map(({ path }) => path.join('.')),
  )
  return validManifests.flatMap((manifest) => {
    const isSettingPartlyRead = partlyReadSettings.has(manifest.path.join('.'))
    return listManifestObjects(manifest).map((initObject) => ({
      ...initObject,
      mayBeChangedByTemplate: isSettingPartlyRead,
    }))
  })
}

function listManifestObjects({
  path,
  line,
  objects,
  hasPlaceholders,
}: InitManifest): readonly Omit<InitObject, 'mayBeChangedByTemplate'>[] {
  const initObjects = []
  for (const object of objects) {
    const apiVersion = read.string(object, ['apiVersion'])
    const kind = read.string(object, ['kind'])
    const isTypeKnown = apiVersion !== '' && kind !== '' && !containsMaskedPlaceholder([apiVersion, kind])
    // The items of a List follow it in `objects`, so the List itself is left out.
    const isList = kind.endsWith('List') && 'items' in object
    if (!isTypeKnown || isList) continue
    const name = read.string(object, ['metadata', 'name'])
    const namespace = read.string(object, ['metadata', 'namespace'])
    initObjects.push({ path, line, hasPlaceholders, object, apiVersion, kind, name, namespace })
  }
  return initObjects
}

/**
 * Splits and parses manifests as the control plane does: loft-sh/vcluster
 * pkg/controllers/deploy/unstructured.go@v0.36.1.
 */
export function parseManifestsText(text: string, path: Path): readonly InitManifest[] {
  const manifests: InitManifest[] = []
  let nextLine = 1
  let aliasDocumentCount = 0
  for (const document of text.split('\n---')) {
    const firstLine = nextLine
    nextLine += document.split('\n').length
    if (document.trim() === '') continue

    const hasAliases = document.includes('&') && aliasPattern.test(document)
    if (hasAliases) aliasDocumentCount += 1
    if (hasAliases && aliasDocumentCount > maxDocumentsWithAliases) continue

    const manifest = parseDocument(document, firstLine, path)
    // A skipped document leaves no trace in the result. So once the limit is reached, each parsed document
    // carries the warning that objects may be missing.
    const isAliasLimitReached = aliasDocumentCount >= maxDocumentsWithAliases
    manifests.push(isAliasLimitReached ? { ...manifest, mayHaveUnreadObjects: true } : manifest)
  }
  return manifests
}

/**
 * Parses the text between two `---` separators. `firstLine` is the line at which the document starts in the
 * setting's text.
 */
function parseDocument(document: string, firstLine: number, path: Path): InitManifest {
  // A document after a separator starts with the line break of the `---` line. Its content is one line lower.
  const contentLine = document.startsWith('\n') ? firstLine + 1 : firstLine
  const { value = null, errorLine: errorLineInDocument } = parseYamlWithPlaceholders(document)
  const errorMessage =
    errorLineInDocument === undefined
      ? describeInvalidManifest(document, value, contentLine)
      : t`Line ${firstLine + errorLineInDocument - 1} of this text is not valid YAML.`
  const maskedDocument = maskPlaceholders(document)
  // The mask misses some template actions, such as those that span several lines.
  const hasUnmaskedAction = maskedDocument.includes('{{')
  return {
    path,
    line: contentLine,
    objects: isObject(value) ? [value, ...read.objectList(value, ['items'])] : [],
    errorMessage,
    hasPlaceholders: maskedDocument !== document || hasUnmaskedAction,
    mayHaveUnreadObjects: hasMaskedLines(maskedDocument) || hasUnmaskedAction,
  }
}

function describeInvalidManifest(document: string, value: Json, line: number): string | null {
  if (value === null) return null
  if (!isObject(value)) return t`The manifest at line ${line} of this text is not a map.`
  const isEmpty = Object.keys(value).length === 0
  // A masked line may still supply a missing key, or the `---` between two objects.
  if (isEmpty || hasMaskedLines(maskPlaceholders(document))) return null
  const missingKey = ['kind', 'apiVersion'].find((key) => read.string(value, [key]) === '')
  if (missingKey) return t`The manifest at line ${line} of this text has no ${missingKey}.`
  const kindCount = document.match(/^kind:/gm)?.length ?? 0
  return kindCount > 1
    ? t`The manifest at line ${line} of this text has kind twice. Without --- between objects, only the last one is applied.`
    : null
}

/** Parses YAML after masking its placeholders: `name: ${APP}` gives `{ name: 'FILLED_LATER' }`. */
export function parseYamlWithPlaceholders(text: string): EmbeddedYaml {
  const maskedText = maskPlaceholders(text)
  if (hasMaskedLines(maskedText)) return parseWithoutMaskedLines(maskedText)
  const maskedResult = parseYaml(maskedText)
  if (maskedResult.ok) return maskedResult
  if (maskedText !== text) {
    // Text that looks like a placeholder may be valid YAML, so the original text gets a second chance.
    const originalResult = parseYaml(text)
    if (originalResult.ok) return originalResult
  }
  return { errorLine: maskedResult.line }
}

/** If whole lines are filled in later, the rest is trusted only if it still looks like a manifest. */
function parseWithoutMaskedLines(maskedText: string): EmbeddedYaml {
  const result = parseYaml(maskedText.replace(maskedLinePattern, ''))
  const looksLikeManifest = result.ok && isObject(result.value) && 'kind' in result.value
  return looksLikeManifest ? result : undeterminedYaml
}

function maskPlaceholders(text: string): string {
  return text.replace(placeholderPattern, placeholderMask)
}

function hasMaskedLines(maskedText: string): boolean {
  return maskedText.search(maskedLinePattern) >= 0
}

/** Checks whether a part of a parsed manifest contained a placeholder. */
export function containsMaskedPlaceholder(value: Json): boolean {
  return JSON.stringify(value).includes(placeholderMask)
}

/** Checks whether the manifests have an object, or may have it in a part that we cannot read. */
export function mayCreateObject(
  manifests: readonly InitManifest[],
  { kind, ...metadata }: { readonly kind: string; readonly name: string; readonly namespace?: string },
): boolean {
  const mayMatch = (object: JsonObject): boolean =>
    isEqualOrPlaceholder(read.string(object, ['kind']), kind) &&
    Object.entries(metadata).every(([key, text]) =>
      isEqualOrPlaceholder(read.string(object, ['metadata', key]), text),
    )
  return manifests.some(
    ({ objects, errorMessage, mayHaveUnreadObjects }) =>
      mayHaveUnreadObjects || errorMessage !== null || objects.some(mayMatch),
  )
}

/** A placeholder, such as `${DNS_NAME}`, may become the expected text. */
function isEqualOrPlaceholder(text: string, expectedText: string): boolean {
  return text === expectedText || containsMaskedPlaceholder(text)
}
