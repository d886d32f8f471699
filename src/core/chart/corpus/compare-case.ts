import type { LoadedChart } from '../render-config.ts'
import { encodeBase64 } from '../../text/go/encodings.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { renderValues, type RejectedValues, type RenderedValues } from '../render-values.ts'
import type { Manifest } from '../render/chart.ts'
import { getAtPath } from '../../text/values/tree.ts'

// Tests our renderer against the real Helm. A recorded case is a values file together with the output of
// `helm template` for it.

/** One recorded run of `helm template`. The field names are those of the stored JSON. */
export interface RecordedHelmCase {
  readonly id: string
  /** A label for the origin of the case, such as `recorded`. */
  readonly source: string
  readonly chartVersion: string
  /** Some cases also store the version of the chart here. It then wins over `chartVersion`. */
  readonly chart?: { readonly version: string }
  readonly release: { readonly name: string; readonly namespace: string; readonly isUpgrade: boolean }
  readonly kubeVersion: string
  /** The text of the values file. */
  readonly values: string
  readonly expect: RecordedResult
}

/**
 * If Helm has rendered the chart, `docs`, `config` and `configHash` are set. If it has failed, `error` and
 * `errorKind` are set.
 */
interface RecordedResult {
  readonly docs?: readonly Manifest[]
  /** The text of vCluster's `config.yaml`. The Secret in `docs` has a placeholder instead. */
  readonly config?: string
  /** The hash of `config.yaml` in an annotation of the control plane's pods. */
  readonly configHash?: string | null
  readonly error?: string
  readonly errorKind?:
    | 'values' // The values file is not valid YAML.
    | 'schema' // The values violate the schema of the chart.
    | 'fail' // A template has called `fail` or `required`.
    | 'render' // A template has failed for another reason.
    | 'manifest' // The output of a template is not a valid manifest.
}

/** One difference from Helm's output. */
export interface CaseDifference {
  /** The path of a template file, or one of `config`, `hash`, `order` and `error`. */
  readonly location: string
  readonly description: string
}

const configYamlPlaceholder = '@config'

/**
 * Renders a recorded case and compares the result with Helm's.
 * @param templateFileName limits the comparison to the manifests of one template, such as `service.yaml`
 */
export function compareWithRecordedCase(
  chart: LoadedChart,
  recordedCase: RecordedHelmCase,
  templateFileName?: string,
): CaseDifference[] {
  const ourResult = renderValues(chart, {
    textOrValues: recordedCase.values,
    release: recordedCase.release,
    kubeVersion: recordedCase.kubeVersion,
    chartVersion: recordedCase.chart?.version ?? recordedCase.chartVersion,
  })
  const helmResult = recordedCase.expect
  if (!ourResult.ok) return compareRejection(ourResult, helmResult)
  if (!helmResult.docs) {
    return [
      { location: 'error', description: `we render; Helm: ${helmResult.errorKind}: ${helmResult.error}` },
    ]
  }
  const ourManifests = ourResult.manifests
  const ourConfigYaml = ourResult.config
  const helmManifests = helmResult.docs.map((manifest) => insertConfigYaml(manifest, ourConfigYaml))
  if (templateFileName) {
    const isFromTemplate = (manifest: Manifest): boolean =>
      manifest.source === `templates/${templateFileName}`
    return compareManifests(ourManifests.filter(isFromTemplate), helmManifests.filter(isFromTemplate))
  }
  return [...compareManifests(ourManifests, helmManifests), ...compareConfigYaml(ourResult, helmResult)]
}

/** Only the kind of the error must match, and not its wording. */
function compareRejection(ourResult: RejectedValues, helmResult: RecordedResult): CaseDifference[] {
  if (helmResult.errorKind === ourResult.kind) return []
  const helmOutcome = `${helmResult.errorKind ?? 'renders'} ${helmResult.error ?? ''}`
  return [
    {
      location: 'error',
      description: `we say ${ourResult.kind}: ${ourResult.message}; Helm: ${helmOutcome}`,
    },
  ]
}

/**
 * Replaces the placeholder in Helm's Secret with our own text, so that only `compareConfigYaml` reports a
 * difference in it.
 */
function insertConfigYaml(manifest: Manifest, configYaml: string): Manifest {
  const { object } = manifest
  const data = object?.['data'] as JsonObject | undefined
  if (!object || data?.['config.yaml'] !== configYamlPlaceholder) return manifest
  return { ...manifest, object: { ...object, data: { ...data, 'config.yaml': encodeBase64(configYaml) } } }
}

function compareConfigYaml(ourResult: RenderedValues, helmResult: RecordedResult): CaseDifference[] {
  const differences: CaseDifference[] = []
  if (ourResult.config !== helmResult.config) {
    differences.push({
      location: 'config',
      description: describeFirstDifferentLine(ourResult.config, helmResult.config ?? ''),
    })
  }
  if (ourResult.configHash !== helmResult.configHash) {
    differences.push({
      location: 'hash',
      description: `we have ${ourResult.configHash}, Helm ${helmResult.configHash}`,
    })
  }
  return differences
}

function describeFirstDifferentLine(ourText: string, helmText: string): string {
  const ourLines = ourText.split('\n')
  const helmLines = helmText.split('\n')
  let lineIndex = 0
  while (lineIndex < helmLines.length && helmLines[lineIndex] === ourLines[lineIndex]) lineIndex++
  return `line ${lineIndex + 1}: we have ${JSON.stringify(ourLines[lineIndex])}, Helm ${JSON.stringify(helmLines[lineIndex])}`
}

/**
 * Reports manifests that are missing, different or surplus. If there are none, it reports a different order.
 */
function compareManifests(
  ourManifests: readonly Manifest[],
  helmManifests: readonly Manifest[],
): CaseDifference[] {
  const ourIds = ourManifests.map(formatManifestId)
  const helmIds = helmManifests.map(formatManifestId)
  const isSameOrder = ourIds.join('\n') === helmIds.join('\n')
  const differences: CaseDifference[] = []
  for (const [helmIndex, helmManifest] of helmManifests.entries()) {
    // Pairing by position is preferred, because it also works if two manifests have the same ID.
    const ourIndex = isSameOrder ? helmIndex : ourIds.indexOf(formatManifestId(helmManifest))
    const description = describeManifestDifference(ourManifests[ourIndex], helmManifest)
    if (description) differences.push({ location: helmManifest.source, description })
  }
  for (const ourManifest of ourManifests) {
    const id = formatManifestId(ourManifest)
    if (!helmIds.includes(id))
      differences.push({ location: ourManifest.source, description: `not in Helm's output: ${id}` })
  }
  const differsOnlyInOrder = differences.length === 0 && !isSameOrder
  return differsOnlyInOrder ? [{ location: 'order', description: ourIds.join(', ') }] : differences
}

/** Returns null if the two manifests are equal. */
function describeManifestDifference(
  ourManifest: Manifest | undefined,
  helmManifest: Manifest,
): string | null {
  const id = formatManifestId(helmManifest)
  if (!ourManifest) return `missing ${id}`
  const jsonDifference = describeFirstJsonDifference(ourManifest.object, helmManifest.object, '')
  return jsonDifference === null ? null : `${id} ${jsonDifference}`
}

/** Returns a text such as `templates/service.yaml "Service" "team-a"`. */
function formatManifestId({ source: templatePath, object }: Manifest): string {
  const name = getAtPath(object, ['metadata', 'name'])
  return `${templatePath} ${JSON.stringify(object?.['kind'])} ${JSON.stringify(name)}`
}

/**
 * Describes the first path at which two JSON trees differ, with both values. Returns null if they are equal.
 */
export function describeFirstJsonDifference(
  ourValue: Json | undefined,
  helmValue: Json | undefined,
  path: string,
): string | null {
  if (Object.is(ourValue, helmValue)) return null
  const areBothContainers =
    typeof ourValue === 'object' && typeof helmValue === 'object' && ourValue !== null && helmValue !== null
  if (!areBothContainers || Array.isArray(ourValue) !== Array.isArray(helmValue))
    return `${path}: we have ${JSON.stringify(ourValue)}, Helm ${JSON.stringify(helmValue)}`
  const keys = new Set([...Object.keys(helmValue as object), ...Object.keys(ourValue as object)])
  for (const key of keys) {
    const difference = describeFirstJsonDifference(
      (ourValue as JsonObject)[key],
      (helmValue as JsonObject)[key],
      `${path}/${key}`,
    )
    if (difference) return difference
  }
  return null
}
