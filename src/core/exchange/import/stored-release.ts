import { concatBytes } from '@noble/hashes/utils.js'
import { Gunzip } from 'fflate'
import { t } from '../../../i18n/index.ts'
import { decodeBase64Bytes, decodeBase64, decodeUtf8 } from '../../text/go/encodings.ts'
import { type JsonObject, isObject, type Json, parseJson } from '../../text/json.ts'
import { inputLimits } from '../../text/values/limits.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { countNodes, readValues, getYamlErrorReason } from '../../text/values/yaml.ts'
import { type FoundRelease, toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import { describeHelmRecord } from './helm-facts.ts'
import { readDecodedDataKey } from './references.ts'
import { buildRelease, type ReleaseReader, createUnreadableObjectFailure } from './value-layers.ts'

// Reads a release from the objects that an installation leaves in the host cluster: vCluster's config Secret
// and Helm's release Secret. A reader returns null for other objects.

/**
 * Reads the Secret `vc-config-<release>` of charts since 0.20. Its `config.yaml` contains all values that the
 * chart was rendered with, including defaults.
 */
export const configSecretReader: ReleaseReader = (placedObject) => {
  const { object } = placedObject
  const secret = readNonEmptyText(object, ['metadata', 'name'])
  if (object['kind'] !== 'Secret' || !secret?.startsWith('vc-config-')) return null
  const config = readDecodedDataKey(object, 'config.yaml')
  if (config === null)
    return createUnreadableObjectFailure(placedObject, t`Secret ${secret} has no readable config.yaml.`)
  const parsed = readValues(config)
  if (!parsed.ok)
    return createUnreadableObjectFailure(
      placedObject,
      t`The config.yaml in Secret ${secret}: ${getYamlErrorReason(parsed)}`,
    )
  return buildRelease(placedObject, {
    layers: { mainValuesSource: { decodedValues: parsed.values } },
    kind: 'config-secret',
    title: t`Config Secret ${secret}`,
    includesChartDefaults: true,
    chart: { ...readChartLabel(object), versionSource: t`the chart label of Secret ${secret}` },
    release: toNameAndNamespace(
      secret.slice('vc-config-'.length),
      readNonEmptyText(object, ['metadata', 'namespace']),
    ),
    ...detectInstaller(object),
    notes: [],
  })
}

/**
 * Finds the tool that created an object in the cluster, from the marks that it leaves on all of its objects:
 * two labels for Flux, an annotation `[NAMESPACE_]NAME:…` for Argo CD. Sources: fluxcd/helm-controller,
 * argo-cd.readthedocs.io user-guide/resource_tracking.
 */
function detectInstaller(object: JsonObject): Pick<FoundRelease, 'installer'> {
  const readFluxLabel = (key: string): string | null =>
    readNonEmptyText(object, ['metadata', 'labels', `helm.toolkit.fluxcd.io/${key}`])
  if (readFluxLabel('name') !== null)
    return {
      installer: { tool: 'flux', ...toNameAndNamespace(readFluxLabel('name'), readFluxLabel('namespace')) },
    }
  const trackingId = readNonEmptyText(object, ['metadata', 'annotations', 'argocd.argoproj.io/tracking-id'])
  const [, namespace = 'argocd', name = null] = /^(?:([^_:]+)_)?([^_:]+):/.exec(trackingId ?? '') ?? []
  return name === null ? {} : { installer: { tool: 'argo-cd', ...toNameAndNamespace(name, namespace) } }
}

/**
 * Reads the chart's name and version from its label. Label values cannot contain `+`, so the charts write
 * `_`.
 */
function readChartLabel(object: JsonObject): {
  readonly name: string | null
  readonly version: string | null
} {
  const label =
    readNonEmptyText(object, ['metadata', 'labels', 'chart']) ??
    readNonEmptyText(object, ['metadata', 'labels', 'helm.sh/chart'])
  // Splits `vcluster-0.30.1`.
  const match = /^"?(.*?)-(\d+\.\d+\.\d+.*?)"?$/.exec(label ?? '')
  return { name: match?.[1] ?? null, version: match?.[2]?.replaceAll('_', '+') ?? null }
}

/** A release contains the whole chart; vCluster's takes about 1 MiB. */
const maxUnpackedBytes = 8 * 1024 * 1024
const chunkBytes = 1024

/** Decodes base64 and gunzips the result; null if the text is not valid or unpacks to more than 8 MiB. */
export function gunzipText(encoded: string): string | null {
  const bytes = decodeBase64Bytes(encoded.replaceAll(/\s/g, '')) ?? new Uint8Array()
  const chunks: Uint8Array[] = []
  let size = 0
  const stream = new Gunzip((chunk) => {
    size += chunk.length
    if (size > maxUnpackedBytes) throw new RangeError('too long')
    chunks.push(chunk)
  })
  try {
    for (let offset = 0; offset < bytes.length; offset += chunkBytes)
      stream.push(bytes.subarray(offset, offset + chunkBytes), offset + chunkBytes >= bytes.length)
  } catch {
    // fflate throws for damaged data, and the size limit above throws as well.
    return null
  }
  return size === 0 ? null : decodeUtf8(concatBytes(...chunks))
}

/**
 * Reads the Secret or ConfigMap in which Helm 3 stores a release, with the user's values as given. The data
 * is gzip in base64, and in a Secret base64 again. Source: helm.sh/helm/v3, pkg/storage/driver.
 */
export const helmReleaseSecretReader: ReleaseReader = (placedObject) => {
  const { object } = placedObject
  const name = readNonEmptyText(object, ['metadata', 'name'])
  if (!name?.startsWith('sh.helm.release.v1.')) return null
  const stored = readNonEmptyText(object, ['data', 'release']) ?? ''
  const record = parseRelease(
    object['kind'] === 'Secret' ? decodeBase64(stored.replaceAll(/\s/g, '')) : stored,
  )
  const config = isObject(record) ? (record['config'] ?? null) : null
  if (!isObject(record) || countNodes(config, inputLimits.depth) > inputLimits.expandedValues)
    return createUnreadableObjectFailure(placedObject, t`The release in ${name} cannot be read.`)
  const releaseName = readNonEmptyText(record, ['name']) ?? ''
  const revision = getAtPath(record, ['version'])
  return buildRelease(placedObject, {
    ...describeHelmRecord(record),
    layers: { mainValuesSource: { decodedValues: isObject(config) ? config : {} } },
    kind: 'helm-release',
    title:
      typeof revision === 'number'
        ? t`Helm release ${releaseName}, revision ${revision}`
        : t`Helm release ${releaseName}`,
    ...(typeof revision === 'number' && { revision }),
    notes: [],
  })
}

function parseRelease(encoded: string | null): Json {
  const json = encoded === null ? null : gunzipText(encoded)
  return json === null ? null : (parseJson(json) ?? null)
}
