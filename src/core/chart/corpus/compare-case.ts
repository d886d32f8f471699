import type { LoadedChart } from '../render-config.ts'
import { encodeBase64 } from '../../text/go/encodings.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { renderValues, type RenderedValues } from '../render-values.ts'
import type { Manifest } from '../render/chart.ts'
import { getAtPath } from '../../text/values/tree.ts'

// Tests our renderer against the real Helm. A recorded case is a values file together with the output of
// `helm template` for it.

/** One recorded run of `helm template`. */
export interface CorpusCase {
  readonly id: string
  readonly source: string
  readonly chartVersion: string
  /** If present, its version is rendered instead of `chartVersion`. */
  readonly chart?: { readonly version: string }
  readonly release: { readonly name: string; readonly namespace: string; readonly isUpgrade: boolean }
  readonly kubeVersion: string
  /** Text of the values file. */
  readonly values: string
  /** Helm's result: the manifests (`docs`) and the config, or an error. */
  readonly expect: {
    readonly docs?: readonly Manifest[]
    /** The decoded `config.yaml`; the Secret in `docs` contains the placeholder `@config`. */
    readonly config?: string
    readonly configHash?: string | null
    readonly error?: string
    readonly errorKind?: 'values' | 'schema' | 'fail' | 'render' | 'manifest'
  }
}

/**
 * One difference from Helm's output. `where` is a template file, `config`, `hash`, `order` or `error`, and
 * `what` describes the difference.
 */
export interface CaseDifference {
  readonly where: string
  readonly what: string
}

/**
 * Renders a recorded case and compares the result with Helm's. With `template`, only the objects of that file
 * are compared.
 */
export function compareCase(version: LoadedChart, record: CorpusCase, template?: string): CaseDifference[] {
  const result = renderValues(version, {
    text: record.values,
    release: record.release,
    kubeVersion: record.kubeVersion,
    chartVersion: record.chart?.version ?? record.chartVersion,
  })
  const { expect } = record
  if (!result.ok) {
    if (expect.errorKind === result.kind) return []
    return [
      {
        where: 'error',
        what: `we say ${result.kind}: ${result.message}; Helm: ${expect.errorKind ?? 'renders'} ${expect.error ?? ''}`,
      },
    ]
  }
  if (!expect.docs) return [{ where: 'error', what: `we render; Helm: ${expect.errorKind}: ${expect.error}` }]
  const source = template && `templates/${template}`
  const expected = expect.docs
    .filter((doc) => !source || doc.source === source)
    .map((doc) => insertConfig(doc, result.config))
  const actual = result.manifests.filter((doc) => !source || doc.source === source)
  const differences = compareDocs(actual, expected)
  return template ? differences : [...differences, ...compareConfig(result, expect)]
}

/**
 * Replaces the Secret's placeholder with the rendered text, so that only `compareConfig` reports a difference
 * in it.
 */
function insertConfig(doc: Manifest, config: string): Manifest {
  const data = doc.object?.['data'] as JsonObject | undefined
  if (!doc.object || data?.['config.yaml'] !== '@config') return doc
  return { ...doc, object: { ...doc.object, data: { ...data, 'config.yaml': encodeBase64(config) } } }
}

function compareConfig(result: RenderedValues, expect: CorpusCase['expect']): CaseDifference[] {
  const differences: CaseDifference[] = []
  if (result.config !== expect.config)
    differences.push({
      where: 'config',
      what: describeFirstDifferentLine(result.config, expect.config ?? ''),
    })
  if (result.configHash !== expect.configHash)
    differences.push({ where: 'hash', what: `we have ${result.configHash}, Helm ${expect.configHash}` })
  return differences
}

function describeFirstDifferentLine(actual: string, expected: string): string {
  const actualLines = actual.split('\n')
  const expectedLines = expected.split('\n')
  const line = expectedLines.findIndex((text, index) => text !== actualLines[index])
  const lineIndex = line < 0 ? expectedLines.length : line
  return `line ${lineIndex + 1}: we have ${JSON.stringify(actualLines[lineIndex])}, Helm ${JSON.stringify(expectedLines[lineIndex])}`
}

function identifyManifest({ source, object }: Manifest): string {
  const name = getAtPath(object, ['metadata', 'name'])
  return `${source} ${JSON.stringify(object?.['kind'])} ${JSON.stringify(name)}`
}

function compareDocs(actual: readonly Manifest[], expected: readonly Manifest[]): CaseDifference[] {
  const actualKeys = actual.map(identifyManifest)
  const expectedKeys = expected.map(identifyManifest)
  const isSameOrder = actualKeys.join('\n') === expectedKeys.join('\n')
  const differences: CaseDifference[] = []
  for (const [index, doc] of expected.entries()) {
    const key = expectedKeys[index] ?? ''
    const actualDoc = actual[isSameOrder ? index : actualKeys.indexOf(key)]
    const description = actualDoc
      ? describeFirstJsonDifference(actualDoc.object, doc.object, '')
      : `missing ${key}`
    if (description)
      differences.push({ where: doc.source, what: actualDoc ? `${key} ${description}` : description })
  }
  for (const [index, doc] of actual.entries())
    if (!expectedKeys.includes(actualKeys[index] ?? ''))
      differences.push({ where: doc.source, what: `not in Helm's output: ${actualKeys[index]}` })
  if (differences.length === 0 && !isSameOrder)
    differences.push({ where: 'order', what: actualKeys.join(', ') })
  return differences
}

/**
 * Describes the first path at which two JSON trees differ, with both values. Returns null if they are equal.
 */
export function describeFirstJsonDifference(
  actual: Json | undefined,
  expected: Json | undefined,
  path: string,
): string | null {
  if (Object.is(actual, expected)) return null
  const areBothContainers =
    typeof actual === 'object' && typeof expected === 'object' && actual !== null && expected !== null
  if (!areBothContainers || Array.isArray(actual) !== Array.isArray(expected))
    return `${path}: we have ${JSON.stringify(actual)}, Helm ${JSON.stringify(expected)}`
  const keys = new Set([...Object.keys(expected as object), ...Object.keys(actual as object)])
  for (const key of keys) {
    const difference = describeFirstJsonDifference(
      (actual as JsonObject)[key],
      (expected as JsonObject)[key],
      `${path}/${key}`,
    )
    if (difference) return difference
  }
  return null
}
