import { spawnSync } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RecordedHelmCase } from '../../../src/core/chart/corpus/compare-case.ts'
import { decodeBase64 } from '../../../src/core/text/go/encodings.ts'
import { fromYaml } from '../../../src/core/text/go/read-yaml.ts'
import { isObject, type JsonObject } from '../../../src/core/text/json.ts'
import type { OpenedChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { getAtPath, setAtPath } from '../../../src/core/text/values/tree.ts'
import { readValues } from '../../../src/core/text/values/yaml.ts'

/** The input of a run: a recorded case without its result. */
export interface Input extends Pick<RecordedHelmCase, 'id' | 'release' | 'kubeVersion' | 'values'> {
  /** The version of the release, if a source checkout has another one. */
  readonly chartVersion?: string
}

type Expected = RecordedHelmCase['expect']
interface Document {
  readonly source: string
  readonly object: JsonObject | null
}

/** The result of rendering a chart, with either engine. Sources omit the chart's name. */
export type Rendering =
  | { readonly ok: true; readonly docs: readonly Document[] }
  | { readonly ok: false; readonly kind: NonNullable<Expected['errorKind']>; readonly error: string }

/** Renders a chart with this project's engine. */
export function renderHere(opened: OpenedChartPackage, { values: text, ...input }: Input): Rendering {
  const read = readValues(text)
  if (!read.ok) return { ok: false, kind: 'values', error: read.message }
  const isWhole = opened.valuesPrefix.length === 0
  const { chart } = isWhole ? opened : opened.withWrapperValues(read.values)
  const values = chart.mergeWithDefaults(isWhole ? read.values : {})
  const [rejection] = chart.validate(values)
  if (rejection) return { ok: false, kind: rejection.kind, error: rejection.message }
  const result = chart.render({ ...input, values })
  return result.ok
    ? { ok: true, docs: result.manifests }
    : { ok: false, kind: result.kind, error: result.message }
}

const file = join(mkdtempSync(join(tmpdir(), 'helm-check-')), 'values.yaml')

/** Runs `helm` from the PATH or HELM. @throws if it is not installed */
function helm(args: readonly string[]): { status: number | null; stdout: string; stderr: string } {
  const run = spawnSync(process.env['HELM'] ?? 'helm', args, {
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
    timeout: 60_000,
  })
  if (run.error) throw run.error
  return run
}

export const helmVersion = (): string => helm(['version', '--short']).stdout.trim()

const kinds: readonly (readonly [RegExp, NonNullable<Expected['errorKind']>])[] = [
  [/don't meet the specifications of the schema/, 'schema'],
  [/^execution error at/, 'fail'],
  [/^YAML parse error/, 'manifest'],
  [/^failed to parse/, 'values'],
]

/** Renders a chart with `helm template`. */
export function renderWithHelm(
  path: string,
  { valuesPrefix, name }: OpenedChartPackage,
  input: Input,
): Rendering {
  writeFileSync(file, input.values)
  const { release, kubeVersion } = input
  const target = ['template', release.name, path, '--namespace', release.namespace, '--values', file]
  const host = ['--kube-version', kubeVersion, ...(release.isUpgrade ? ['--is-upgrade'] : [])]
  const { status, stdout, stderr } = helm([...target, ...host])
  if (status !== 0) {
    const error = stderr.trim().replace(/^Error: /, '')
    return { ok: false, kind: kinds.find(([pattern]) => pattern.test(error))?.[1] ?? 'render', error }
  }
  const prefix = `${[name, ...valuesPrefix].join('/charts/')}/`
  const docs = stdout
    .split(/^---\n# Source: /m)
    .slice(1)
    .map((part) => {
      const end = part.indexOf('\n')
      const object = fromYaml(part.slice(end + 1).trim()) as JsonObject | null
      return { source: part.slice(0, end).replace(prefix, ''), object }
    })
  return { ok: true, docs }
}

/** Results of the vCluster chart as a recorded case. The config is stored separately from its Secret. */
export function recordOf(input: Input, rendering: Rendering, chartVersion: string): RecordedHelmCase {
  const { id, release, kubeVersion, values } = input
  const given = { id, source: 'recorded', chartVersion, release, kubeVersion, values }
  if (!rendering.ok) return { ...given, expect: { error: rendering.error, errorKind: rendering.kind } }
  let [config, configHash] = ['', null as string | null]
  const docs = rendering.docs.map(({ source, object }) => {
    const hash = getAtPath(object, ['spec', 'template', 'metadata', 'annotations', 'vClusterConfigHash'])
    if (source === 'templates/statefulset.yaml' && typeof hash === 'string') configHash = hash
    const encoded = getAtPath(object, ['data', 'config.yaml'])
    if (source !== 'templates/config-secret.yaml' || typeof encoded !== 'string' || !isObject(object))
      return { source, object }
    config = decodeBase64(encoded) ?? ''
    return { source, object: setAtPath(object, ['data', 'config.yaml'], '@config') }
  })
  return { ...given, expect: { docs, config, configHash } }
}
