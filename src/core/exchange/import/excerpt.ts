import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { type FoundRelease, readNonEmptyText } from './found-release.ts'
import { findReleasesInObjects } from './object-releases.ts'
import type { ParsedDocument, ObjectInDocument } from './read-documents.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createCautionNote } from './result.ts'

// Reads an excerpt: a Kubernetes object, such as a HelmRelease, that was pasted without its first lines. The
// kind is guessed from typical fields, and the missing levels are added.

interface Shape {
  readonly kind: string
  readonly apiVersion: string
  /** Fields that identify the kind, also without the levels above them. */
  readonly fields: readonly Path[]
}

const shapes: readonly Shape[] = [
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
  { kind: 'HelmRelease', apiVersion: 'helm.toolkit.fluxcd.io/v2', fields: [['spec', 'values']] },
]

/** An excerpt usually starts at `spec` or one or two levels below. */
const maxMissingLevels = 2

/**
 * Finds the release in an excerpt, or in an object of an unknown kind, which is usually a typo. Returns null
 * for all other documents.
 */
export function findReleaseInExcerpt(
  { value, document }: ParsedDocument,
  otherObjects: readonly JsonObject[],
): FoundRelease | ImportFailure | null {
  const completed = typeof value === 'object' && value !== null ? completeObject(value) : null
  if (!completed) return null
  const placed: ObjectInDocument = { ...completed, path: [], document: document, documentValue: value }
  const [release] = findReleasesInObjects([placed], otherObjects)
  if (!release?.ok) return release ?? null
  // Unrelated documents can have fields of the same names, so a match needs a chart or values.
  if (release.chart.name === null && Object.keys(release.values).length === 0) return null
  return { ...release, notes: [noteExcerpt(value, completed.object), ...release.notes] }
}

/** Rebuilds the whole object, and returns it with the number of levels that the text lacks. */
function completeObject(value: Json): Pick<ObjectInDocument, 'object' | 'omittedOuterLevels'> | null {
  const kind = readNonEmptyText(value, ['kind'])
  // An object with a `kind` starts at its top level.
  const levelLimit = kind === null ? maxMissingLevels : 0
  for (let missingLevels = 0; missingLevels <= levelLimit; missingLevels++)
    for (const { kind: shapeKind, apiVersion, fields } of shapes) {
      const field = fields.find(
        (path) =>
          canIdentifyPath(path, missingLevels) && isNonEmpty(getAtPath(value, path.slice(missingLevels))),
      )
      // Many other kinds have `spec.values`, so it only counts if the kind is absent or spells HelmRelease.
      if (!field || (field.join('.') === 'spec.values' && !/^(?:helmrelease)?$/i.test(kind ?? ''))) continue
      // Wrap the excerpt in the missing keys, from the inside out. The key `0` stands for a list.
      const object = field
        .slice(0, missingLevels)
        .reduceRight<Json>((child, key) => (key === '0' ? [child] : { [key]: child }), value)
      return isObject(object)
        ? { object: { ...object, apiVersion, kind: shapeKind }, omittedOuterLevels: missingLevels }
        : null
    }
  return null
}

/**
 * Checks whether a path still identifies a kind without its first levels. One key is not enough, and a text
 * that starts at `spec` lacks no level.
 */
const canIdentifyPath = (path: Path, missingLevels: number): boolean =>
  missingLevels === 0 || (path.length > missingLevels + 1 && path[missingLevels] !== 'spec')

const isNonEmpty = (value: Json | undefined): boolean =>
  typeof value === 'object' && value !== null
    ? Object.keys(value).length > 0
    : typeof value === 'string' && value !== ''

function noteExcerpt(value: Json, object: JsonObject): ImportNote {
  const writtenKind = readNonEmptyText(value, ['kind'])
  const assumedKind = readNonEmptyText(object, ['kind']) ?? ''
  const message =
    writtenKind === null || writtenKind === assumedKind
      ? t`The first lines are missing. The text is read as part of an object of the kind ${assumedKind}.`
      : t`The kind "${writtenKind.slice(0, 60)}" is not known. The text is read as ${assumedKind}.`
  return createCautionNote(message)
}

/**
 * Explains why the indentation of an excerpt is invalid: its first line is further in than a later one. Null
 * for other texts.
 */
export function explainCutExcerpt(text: string): ImportFailure | null {
  const lines = text.split(/\r\n?|\n/)
  const keys = lines.flatMap((line, index) => {
    const [, indent, key] = /^( *)(?:- +)?([\w-]+):(?: |$)/.exec(line) ?? []
    return indent === undefined ? [] : [{ indent: indent.length, key, line: index + 1 }]
  })
  const [firstKey] = keys
  const lessIndentedKey = keys.find(({ indent }) => indent < (firstKey?.indent ?? 0))
  const isRelease = keys.some(({ key = '' }) =>
    /^(?:chart|repoURL|helm|helmRelease|values\w*|parameters|targetRevision)$/.test(key),
  )
  if (!firstKey || !lessIndentedKey || !isRelease) return null
  const message = t`Line ${lessIndentedKey.line} is indented less than the first one, so the first lines of the object are missing. Copy it from its beginning.`
  return createImportFailure('unrecognised', message, firstKey.line)
}
