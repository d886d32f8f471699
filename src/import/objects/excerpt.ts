import { t } from '../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import { findReleasesInObjects } from './object-releases.ts'
import type { ParsedDocument, ObjectInDocument } from './read-documents.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createCautionNote } from '../result.ts'

// Reads an excerpt: a Kubernetes object, such as a HelmRelease, that was pasted without its first lines. The
// kind is guessed from typical fields, and the omitted outer levels are added.

/** The fields by which a kind of object is recognised. */
interface KindSignature {
  readonly kind: string
  readonly apiVersion: string
  /**
   * Each of these fields identifies the kind, even if the outer levels of its path are omitted. The key `0`
   * stands for the first item of a list.
   */
  readonly fields: readonly Path[]
  /** Many other kinds have these fields too, so they do not count if the text names another kind. */
  readonly isAmbiguous?: true
}

/** An object that was rebuilt from an excerpt, and the number of outer levels that had to be added. */
type RebuiltObject = Pick<ObjectInDocument, 'object' | 'omittedOuterLevels'>

const kindSignatures: readonly KindSignature[] = [
  {
    kind: 'HelmRelease',
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    fields: [
      ['spec', 'chart', 'spec', 'chart'],
      ['spec', 'chartRef', 'name'],
    ],
  },
  {
    kind: 'Application',
    apiVersion: 'argoproj.io/v1alpha1',
    fields: [
      ['spec', 'source', 'repoURL'],
      ['spec', 'sources', '0', 'repoURL'],
      ['spec', 'source', 'helm', 'valuesObject'],
      ['spec', 'source', 'helm', 'values'],
      ['spec', 'source', 'helm', 'parameters'],
    ],
  },
  {
    kind: 'ApplicationSet',
    apiVersion: 'argoproj.io/v1alpha1',
    fields: [
      ['spec', 'template', 'spec', 'source'],
      ['spec', 'template', 'spec', 'sources'],
    ],
  },
  { kind: 'HelmChart', apiVersion: 'helm.cattle.io/v1', fields: [['spec', 'valuesContent']] },
  {
    kind: 'VirtualClusterTemplate',
    apiVersion: 'management.loft.sh/v1',
    fields: [['spec', 'versions', '0', 'template', 'helmRelease']],
  },
  {
    kind: 'VirtualClusterInstance',
    apiVersion: 'management.loft.sh/v1',
    fields: [['spec', 'template', 'helmRelease']],
  },
  {
    kind: 'VCluster',
    apiVersion: 'infrastructure.cluster.x-k8s.io/v1alpha1',
    fields: [
      ['spec', 'helmRelease', 'values'],
      ['spec', 'helmRelease', 'chart'],
    ],
  },
  // Last, because other kinds have this field as well.
  {
    kind: 'HelmRelease',
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    fields: [['spec', 'values']],
    isAmbiguous: true,
  },
]

/** An excerpt usually starts at `spec` or one or two levels below. */
const maxOmittedLevels = 2
const maxShownKindLength = 60
const documentRootPath: Path = []

/**
 * Finds the release in an excerpt, or in an object of an unknown kind, which is usually a typo. Returns null
 * for all other documents.
 */
export function findReleaseInExcerpt(
  { value: excerpt, document }: ParsedDocument,
  otherObjects: readonly JsonObject[],
): FoundRelease | ImportFailure | null {
  if (typeof excerpt !== 'object' || excerpt === null) return null
  const rebuiltExcerpt = rebuildObject(excerpt)
  if (!rebuiltExcerpt) return null
  // The fields are read from the rebuilt object, but their positions from the document as it was pasted.
  const objectInDocument: ObjectInDocument = {
    ...rebuiltExcerpt,
    path: documentRootPath,
    document,
    documentValue: excerpt,
  }
  const [result] = findReleasesInObjects([objectInDocument], otherObjects)
  if (!result) return null
  if (!result.ok) return result
  // Unrelated documents can have fields of the same names, so a match needs a chart or values.
  const hasChartOrValues = result.chart.name !== null || Object.keys(result.values).length > 0
  if (!hasChartOrValues) return null
  return { ...result, notes: [createAssumedKindNote(excerpt, rebuiltExcerpt.object), ...result.notes] }
}

/**
 * Adds the kind and as few outer levels as possible. For example, `chartRef: {name: a}` becomes a HelmRelease
 * with `spec.chartRef`.
 */
function rebuildObject(excerpt: Json): RebuiltObject | null {
  const kindInText = readNonEmptyText(excerpt, ['kind'])
  const possibleSignatures = kindSignatures.filter((signature) => isSignaturePossible(signature, kindInText))
  // `kind` is a top-level key. If the excerpt has it, no outer levels are missing.
  const levelLimit = kindInText === null ? maxOmittedLevels : 0
  for (let omittedLevelCount = 0; omittedLevelCount <= levelLimit; omittedLevelCount++) {
    for (const { kind, apiVersion, fields } of possibleSignatures) {
      const fieldPath = fields.find((path) => hasIdentifyingField(excerpt, path, omittedLevelCount))
      if (!fieldPath) continue
      const object = wrapInKeys(excerpt, fieldPath.slice(0, omittedLevelCount))
      if (!isObject(object)) return null
      return { object: { ...object, apiVersion, kind }, omittedOuterLevels: omittedLevelCount }
    }
  }
  return null
}

function isSignaturePossible(signature: KindSignature, kindInText: string | null): boolean {
  if (!signature.isAmbiguous || kindInText === null) return true
  return kindInText.toLowerCase() === signature.kind.toLowerCase()
}

/** Checks whether an excerpt has a field, assuming that the outer levels of the field's path are omitted. */
function hasIdentifyingField(excerpt: Json, fieldPath: Path, omittedLevelCount: number): boolean {
  const pathInExcerpt = fieldPath.slice(omittedLevelCount)
  // A single key is too little to identify a kind.
  if (pathInExcerpt.length < 2) return false
  // If an excerpt starts with `spec:`, we take that for the top-level `spec`, and not for a nested one such
  // as `spec.chart.spec`.
  const startsAtNestedSpec = omittedLevelCount > 0 && pathInExcerpt[0] === 'spec'
  return !startsAtNestedSpec && hasContent(getAtPath(excerpt, pathInExcerpt))
}

/** Checks whether a value is a string, list or map that is not empty. */
function hasContent(value: Json | undefined): boolean {
  if (typeof value === 'string') return value !== ''
  return typeof value === 'object' && value !== null && Object.keys(value).length > 0
}

/** With the keys `a` and `0`, the value 1 becomes `{ a: [1] }`. */
function wrapInKeys(value: Json, keys: Path): Json {
  let wrappedValue = value
  for (const key of keys.toReversed()) {
    wrappedValue = key === '0' ? [wrappedValue] : { [key]: wrappedValue }
  }
  return wrappedValue
}

function createAssumedKindNote(excerpt: Json, rebuiltObject: JsonObject): ImportNote {
  const kindInText = readNonEmptyText(excerpt, ['kind'])
  const assumedKind = readNonEmptyText(rebuiltObject, ['kind']) ?? ''
  const message =
    kindInText === null || kindInText === assumedKind
      ? t`The first lines are missing. The text is read as part of an object of the kind ${assumedKind}.`
      : t`The kind "${kindInText.slice(0, maxShownKindLength)}" is not known. The text is read as ${assumedKind}.`
  return createCautionNote(message)
}

/** Matches a line with a key, such as `  chart: vcluster` or `- name: a`. */
const keyLinePattern = /^(?<indentation> *)(?:- +)?(?<key>[\w-]+):(?: |$)/
/** Matches the keys that are typical of an object that installs a chart. */
const releaseKeyPattern = /^(?:chart|repoURL|helm|helmRelease|values\w*|parameters|targetRevision)$/

/**
 * Explains why the indentation of an excerpt is invalid: its first line is further in than a later one.
 * Returns null for other texts.
 */
export function explainCutExcerpt(text: string): ImportFailure | null {
  const keyLines = listKeyLines(text)
  const [firstKeyLine] = keyLines
  if (!firstKeyLine) return null
  const lessIndentedLine = keyLines.find(({ indent }) => indent < firstKeyLine.indent)
  const hasReleaseKey = keyLines.some(({ key }) => releaseKeyPattern.test(key))
  if (!lessIndentedLine || !hasReleaseKey) return null
  const message = t`Line ${lessIndentedLine.lineNumber} is indented less than the first one, so the first lines of the object are missing. Copy it from its beginning.`
  return createImportFailure('unrecognised', message, firstKeyLine.lineNumber)
}

function listKeyLines(text: string): readonly { key: string; indent: number; lineNumber: number }[] {
  const keyLines = []
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const groups = keyLinePattern.exec(line)?.groups
    if (!groups) continue
    const { key = '', indentation = '' } = groups
    keyLines.push({ key, indent: indentation.length, lineNumber: index + 1 })
  }
  return keyLines
}
