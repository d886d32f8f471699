import type { HelmRejection } from './catalog/validate.ts'
import { type Manifest, findRenderedObject } from './render/chart.ts'
import { configYamlBySecret } from './render/manifests.ts'
import type { Release } from '../config.ts'
import type { FastEncodings } from '../text/go/encodings.ts'
import type { JsonObject, Path } from '../text/json.ts'
import { type LoadedChart, createValuesMerger } from './render-config.ts'
import { getAtPath } from '../text/values/tree.ts'
import { readValues } from '../text/values/yaml.ts'

// Renders a values file as `helm template` would, for callers that have only its text and no config.

interface RenderValuesInput {
  /** A values file, or its parsed values. */
  readonly text: string | JsonObject
  readonly release: Release
  readonly kubeVersion: string
  /** Default: the catalog's chart version. */
  readonly chartVersion?: string
  /** Faster encodings provided by the host environment. */
  readonly codec?: FastEncodings
}

export interface RenderedValues {
  readonly ok: true
  readonly manifests: readonly Manifest[]
  /** The `config.yaml` in the config Secret. */
  readonly config: string
  /** The pod template's annotation `vClusterConfigHash`; null if no workload is rendered. */
  readonly configHash: string | null
}

/**
 * The first reason why Helm would refuse the values. The kind `values` means invalid YAML; `HelmRejection`
 * explains the other kinds.
 */
export interface RejectedValues {
  readonly ok: false
  readonly kind: 'values' | HelmRejection['kind']
  readonly message: string
  readonly path?: Path
  /** The line of a YAML error, from 1. */
  readonly line?: number
  readonly column?: number
  /** Further schema violations. */
  readonly more?: readonly HelmRejection[]
}
export type RenderValuesResult = RenderedValues | RejectedValues

/**
 * Parses a values file, merges it with the chart defaults, validates it and renders it. Stops at the first
 * stage that fails.
 */
export function renderValues(version: LoadedChart, input: RenderValuesInput): RenderValuesResult {
  const { catalog, chart } = version
  // A chart package that the user supplied (`own`) keeps the version in its Chart.yaml.
  const defaultChartVersion = catalog.userChart ? undefined : catalog.chartVersion
  const { text, chartVersion = defaultChartVersion } = input
  const parsedValues = typeof text === 'string' ? readValues(text) : { ok: true as const, values: text }
  if (!parsedValues.ok) return { ...parsedValues, kind: 'values' }
  const values = createValuesMerger(version)(parsedValues.values)
  const [rejection, ...otherRejections] = chart.validate(values, catalog.chartVersion)
  if (rejection)
    return { ok: false, ...rejection, ...(otherRejections.length > 0 && { more: otherRejections }) }
  const result = chart.render({
    chartVersion,
    templatesVersion: catalog.chartVersion,
    values,
    release: input.release,
    kubeVersion: input.kubeVersion,
    encodings: input.codec,
  })
  if (!result.ok) return result
  return { ...result, config: readConfigYaml(result.manifests), configHash: readConfigHash(result.manifests) }
}

/**
 * Returns the plain text of `config.yaml`, which the renderer remembers for each config Secret; empty if
 * there is none.
 */
function readConfigYaml(manifests: readonly Manifest[]): string {
  const secret = findRenderedObject(manifests, 'config-secret.yaml')
  return (secret && configYamlBySecret.get(secret)) ?? ''
}

function readConfigHash(manifests: readonly Manifest[]): string | null {
  const workload = findRenderedObject(manifests, 'statefulset.yaml')
  const hash = getAtPath(workload, ['spec', 'template', 'metadata', 'annotations', 'vClusterConfigHash'])
  return typeof hash === 'string' ? hash : null
}
