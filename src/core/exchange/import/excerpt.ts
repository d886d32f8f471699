import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { type FoundRelease, textAt } from './found-release.ts'
import { releasesInObjects } from './object-releases.ts'
import type { ParsedDocument, PlacedObject } from './read-documents.ts'
import { fail, type ImportFailure, type ImportNote, noteChanged } from './result.ts'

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
const maxMissing = 2

/**
 * The release in a part of an object that was copied without its first lines, or in an object of an unknown kind, which is usually a
 * typo. Null for all other documents.
 */
export function releaseInExcerpt(
  { value, source }: ParsedDocument,
  around: readonly JsonObject[],
): FoundRelease | ImportFailure | null {
  const whole = typeof value === 'object' && value !== null ? complete(value) : null
  if (!whole) return null
  const placed: PlacedObject = { ...whole, at: [], source, root: value }
  const [found] = releasesInObjects([placed], around)
  if (!found?.ok) return found ?? null
  // A few fields can have the same names elsewhere.
  if (found.chart.name === null && Object.keys(found.values).length === 0) return null
  return { ...found, notes: [noteExcerpt(value, whole.object), ...found.notes] }
}

/** The whole object, and the number of levels that the text lacks. */
function complete(value: Json): Pick<PlacedObject, 'object' | 'missing'> | null {
  const kind = textAt(value, ['kind'])
  for (let missing = 0; missing <= (kind === null ? maxMissing : 0); missing++)
    for (const { kind: own, apiVersion, fields } of shapes) {
      const field = fields.find((path) => isStart(path, missing) && isSet(get(value, path.slice(missing))))
      // Many objects of other kinds have values.
      if (!field || (field.join('.') === 'spec.values' && !/^(?:helmrelease)?$/i.test(kind ?? ''))) continue
      const object = field
        .slice(0, missing)
        .reduceRight<Json>((inner, key) => (key === '0' ? [inner] : { [key]: inner }), value)
      return isObject(object) ? { object: { ...object, apiVersion, kind: own }, missing } : null
    }
  return null
}

/** Whether a text that lacks some levels of a path still identifies it: one key is not enough, and one that starts at `spec` is complete. */
const isStart = (path: Path, missing: number): boolean =>
  missing === 0 || (path.length > missing + 1 && path[missing] !== 'spec')

const isSet = (value: Json | undefined): boolean =>
  typeof value === 'object' && value !== null
    ? Object.keys(value).length > 0
    : typeof value === 'string' && value !== ''

function noteExcerpt(value: Json, object: JsonObject): ImportNote {
  const given = textAt(value, ['kind'])
  const own = textAt(object, ['kind']) ?? ''
  const message =
    given === null || given === own
      ? t`The first lines are missing. The text is read as part of an object of the kind ${own}.`
      : t`The kind "${given.slice(0, 60)}" is not known. The text is read as ${own}.`
  return noteChanged(message)
}

/** Explains why the indentation of an excerpt is invalid: its first line is further in than a later one. Null for other texts. */
export function explainCut(text: string): ImportFailure | null {
  const lines = text.split(/\r\n?|\n/)
  const keys = lines.flatMap((line, index) => {
    const [, indent, key] = /^( *)(?:- +)?([\w-]+):(?: |$)/.exec(line) ?? []
    return indent === undefined ? [] : [{ indent: indent.length, key, line: index + 1 }]
  })
  const [first] = keys
  const outer = keys.find(({ indent }) => indent < (first?.indent ?? 0))
  const isRelease = keys.some(({ key = '' }) =>
    /^(?:chart|repoURL|helm|helmRelease|values\w*|parameters|targetRevision)$/.test(key),
  )
  if (!first || !outer || !isRelease) return null
  const message = t`Line ${outer.line} is indented less than the first one, so the first lines of the object are missing. Copy it from its beginning.`
  return fail('unrecognised', message, first.line)
}
