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
/** Matches a line that starts with a placeholder, which may stand for any number of lines. */
const maskedLinePattern = new RegExp(`^[ \\t]*${placeholderMask}.*$`, 'gm')

/** Matches a YAML alias such as ` *name`, but not a wildcard such as ` * ` or the start of a cron step. */
const aliasPattern = /[\s[,:{]\*[^\s/]/

/** Aliases can make a short document expensive, so only this many documents with aliases are read. */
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
   * True if whole lines are filled in later, or if the limit for aliases may have skipped later documents.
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
  /** Whether a template may leave the object out or change its structure. */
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
  // A template's `{{ if }}` can span several documents. So if one document has parts that we could not read,
  // a template may change every object of the same setting.
  const incompleteSettings = new Set(
    manifests.filter(({ mayHaveUnreadObjects }) => mayHaveUnreadObjects).map(({ path }) => path.join('.')),
  )
  return validManifests.flatMap((manifest) => {
    const mayBeChangedByTemplate = incompleteSettings.has(manifest.path.join('.'))
    return listManifestObjects(manifest, mayBeChangedByTemplate)
  })
}

function listManifestObjects(
  { path, line, objects, hasPlaceholders }: InitManifest,
  mayBeChangedByTemplate: boolean,
): readonly InitObject[] {
  const initObjects: InitObject[] = []
  for (const object of objects) {
    const apiVersion = read.string(object, ['apiVersion'])
    const kind = read.string(object, ['kind'])
    const isTypeKnown = apiVersion !== '' && kind !== '' && !containsTextFilledLater([apiVersion, kind])
    // The items of a List follow it in `objects`, so the List itself is left out.
    const isList = kind.endsWith('List') && 'items' in object
    if (!isTypeKnown || isList) continue
    const name = read.string(object, ['metadata', 'name'])
    const namespace = read.string(object, ['metadata', 'namespace'])
    initObjects.push({
      path,
      line,
      hasPlaceholders,
      object,
      apiVersion,
      kind,
      name,
      namespace,
      mayBeChangedByTemplate,
    })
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
  let remainingAliasDocuments = maxDocumentsWithAliases
  for (const document of text.split('\n---')) {
    const firstLine = nextLine
    nextLine += document.split('\n').length
    if (document.trim() === '') continue

    const hasAliases = document.includes('&') && aliasPattern.test(document)
    if (hasAliases) {
      if (remainingAliasDocuments === 0) continue
      remainingAliasDocuments -= 1
    }

    const manifest = parseDocument(document, firstLine, path)
    const maySkipLaterDocuments = remainingAliasDocuments === 0
    manifests.push(maySkipLaterDocuments ? { ...manifest, mayHaveUnreadObjects: true } : manifest)
  }
  return manifests
}

/** @param firstLine the line of the whole text on which the document, or its `---`, starts */
function parseDocument(document: string, firstLine: number, path: Path): InitManifest {
  const contentLine = document.startsWith('\n') ? firstLine + 1 : firstLine
  const { value = null, errorLine } = parseYamlWithPlaceholders(document)
  const precedingLineCount = firstLine - 1
  const errorMessage =
    errorLine === undefined
      ? describeInvalidManifest(document, value, contentLine)
      : t`Line ${precedingLineCount + errorLine} of this text is not valid YAML.`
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
export function containsTextFilledLater(value: Json): boolean {
  return JSON.stringify(value).includes(placeholderMask)
}
