import type { LoadedChart } from '../render-config.ts'
import { base64 } from '../../text/go/encodings.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { renderValues, type RenderedValues } from '../render-values.ts'
import type { Manifest } from '../render/chart.ts'
import { get } from '../../text/values/tree.ts'

/** One recorded run of `helm template`. */
export interface CorpusCase {
  readonly id: string
  readonly source: string
  readonly chartVersion: string
  readonly chart?: { readonly version: string }
  readonly release: { readonly name: string; readonly namespace: string; readonly isUpgrade: boolean }
  readonly kubeVersion: string
  /** Text of the values file. */
  readonly values: string
  readonly expect: {
    readonly docs?: readonly Manifest[]
    /** The decoded `config.yaml`; the Secret in `docs` contains the placeholder `@config`. */
    readonly config?: string
    readonly configHash?: string | null
    readonly error?: string
    readonly errorKind?: 'values' | 'schema' | 'fail' | 'render' | 'manifest'
  }
}

/** The place (template, `config`, `hash`, `order`, `error`) and the difference; for an object, its first differing path. */
export interface CaseDifference {
  readonly where: string
  readonly what: string
}

/** Renders a recorded case and compares the result with Helm's. With `template`, only the objects of that file are compared. */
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
    .map((doc) => withConfig(doc, result.config))
  const actual = result.manifests.filter((doc) => !source || doc.source === source)
  const differences = compareDocs(actual, expected)
  return template ? differences : [...differences, ...compareConfig(result, expect)]
}

/** Replaces the Secret's placeholder with the rendered text, so that only `compareConfig` reports a difference in it. */
function withConfig(doc: Manifest, config: string): Manifest {
  const data = doc.object?.['data'] as JsonObject | undefined
  if (!doc.object || data?.['config.yaml'] !== '@config') return doc
  return { ...doc, object: { ...doc.object, data: { ...data, 'config.yaml': base64(config) } } }
}

function compareConfig(result: RenderedValues, expect: CorpusCase['expect']): CaseDifference[] {
  const differences: CaseDifference[] = []
  if (result.config !== expect.config)
    differences.push({ where: 'config', what: firstDifferentLine(result.config, expect.config ?? '') })
  if (result.configHash !== expect.configHash)
    differences.push({ where: 'hash', what: `we have ${result.configHash}, Helm ${expect.configHash}` })
  return differences
}

function firstDifferentLine(actual: string, expected: string): string {
  const ours = actual.split('\n')
  const theirs = expected.split('\n')
  const line = theirs.findIndex((text, index) => text !== ours[index])
  const at = line < 0 ? theirs.length : line
  return `line ${at + 1}: we have ${JSON.stringify(ours[at])}, Helm ${JSON.stringify(theirs[at])}`
}

function keyOf({ source, object }: Manifest): string {
  const name = get(object, ['metadata', 'name'])
  return `${source} ${JSON.stringify(object?.['kind'])} ${JSON.stringify(name)}`
}

function compareDocs(actual: readonly Manifest[], expected: readonly Manifest[]): CaseDifference[] {
  const ours = actual.map(keyOf)
  const theirs = expected.map(keyOf)
  const sameOrder = ours.join('\n') === theirs.join('\n')
  const differences: CaseDifference[] = []
  for (const [index, doc] of expected.entries()) {
    const key = theirs[index] ?? ''
    const mine = actual[sameOrder ? index : ours.indexOf(key)]
    const what = mine ? firstDifference(mine.object, doc.object, '') : `missing ${key}`
    if (what) differences.push({ where: doc.source, what: mine ? `${key} ${what}` : what })
  }
  for (const [index, doc] of actual.entries())
    if (!theirs.includes(ours[index] ?? ''))
      differences.push({ where: doc.source, what: `not in Helm's output: ${ours[index]}` })
  if (differences.length === 0 && !sameOrder) differences.push({ where: 'order', what: ours.join(', ') })
  return differences
}

/** The first path at which two JSON trees differ, with both values; null if they are equal. */
export function firstDifference(
  actual: Json | undefined,
  expected: Json | undefined,
  path: string,
): string | null {
  if (Object.is(actual, expected)) return null
  const bothMaps =
    typeof actual === 'object' && typeof expected === 'object' && actual !== null && expected !== null
  if (!bothMaps || Array.isArray(actual) !== Array.isArray(expected))
    return `${path}: we have ${JSON.stringify(actual)}, Helm ${JSON.stringify(expected)}`
  const keys = new Set([...Object.keys(expected as object), ...Object.keys(actual as object)])
  for (const key of keys) {
    const found = firstDifference(
      (actual as JsonObject)[key],
      (expected as JsonObject)[key],
      `${path}/${key}`,
    )
    if (found) return found
  }
  return null
}
