import { concatBytes } from '@noble/hashes/utils.js'
import { Gunzip } from 'fflate'
import { t } from '../../i18n/index.ts'
import { decodeBase64Bytes, decodeBase64, decodeUtf8 } from '../../core/text/go/encodings.ts'
import { type JsonObject, isObject, type Json, parseJson } from '../../core/text/json.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { countNestedValues, readValues, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { type FoundRelease, keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import { readStoredChartAndName } from '../helm-output/helm-facts.ts'
import { readDecodedDataKey } from './references.ts'
import { buildRelease, type ReleaseReader, createUnreadableObjectFailure } from './value-layers.ts'

// Reads a release from the objects that an installation leaves in the host cluster. There is one reader for
// vCluster's config Secret, and one for Helm's release Secret.
//
// A reader gets an `objectInDocument`: a Kubernetes `object`, together with its place in the imported text.
// The reader returns null if it does not know that kind of object.

/**
 * Reads the Secret `vc-config-<release>` of charts since 0.20. Its `config.yaml` contains all values that the
 * chart was rendered with, including defaults.
 */
export const readConfigSecret: ReleaseReader = (objectInDocument) => {
  const { object } = objectInDocument
  const secretName = readNonEmptyText(object, ['metadata', 'name'])
  if (object['kind'] !== 'Secret' || !secretName?.startsWith('vc-config-')) return null
  const configText = readDecodedDataKey(object, 'config.yaml')
  if (configText === null)
    return createUnreadableObjectFailure(
      objectInDocument,
      t`Secret ${secretName} has no readable config.yaml.`,
    )
  const parsed = readValues(configText)
  if (!parsed.ok)
    return createUnreadableObjectFailure(
      objectInDocument,
      t`The config.yaml in Secret ${secretName}: ${getYamlErrorReason(parsed)}`,
    )
  return buildRelease(objectInDocument, {
    layers: { mainValues: { decodedValues: parsed.values } },
    kind: 'config-secret',
    title: t`Config Secret ${secretName}`,
    includesChartDefaults: true,
    chart: { ...readChartLabel(object), versionSource: t`the chart label of Secret ${secretName}` },
    release: keepLiteralNameAndNamespace(
      secretName.slice('vc-config-'.length),
      readNonEmptyText(object, ['metadata', 'namespace']),
    ),
    ...detectInstaller(object),
    notes: [],
  })
}

/**
 * Matches the start of Argo CD's tracking ID, which names the Application. `team-a:/Secret:…` has only the
 * name `team-a`, and `argo_team-a:/Secret:…` also has the namespace `argo`.
 */
const argoTrackingIdPattern = /^(?:(?<namespace>[^_:]+)_)?(?<name>[^_:]+):/

/**
 * Finds the installer that created an object. Flux marks all of its objects with two labels, and Argo CD with
 * a tracking ID. Sources: fluxcd/helm-controller, argo-cd.readthedocs.io user-guide/resource_tracking.
 */
function detectInstaller(object: JsonObject): Pick<FoundRelease, 'installer'> {
  const readFluxLabel = (key: string): string | null =>
    readNonEmptyText(object, ['metadata', 'labels', `helm.toolkit.fluxcd.io/${key}`])
  const fluxName = readFluxLabel('name')
  if (fluxName !== null) {
    return {
      installer: { tool: 'flux', ...keepLiteralNameAndNamespace(fluxName, readFluxLabel('namespace')) },
    }
  }
  const trackingId = readNonEmptyText(object, ['metadata', 'annotations', 'argocd.argoproj.io/tracking-id'])
  // A tracking ID has no namespace if the Application is in the namespace of Argo CD, which is usually
  // `argocd`.
  const { namespace = 'argocd', name } = argoTrackingIdPattern.exec(trackingId ?? '')?.groups ?? {}
  if (name === undefined) return {}
  return { installer: { tool: 'argo-cd', ...keepLiteralNameAndNamespace(name, namespace) } }
}

/** Matches `vcluster-0.30.1`. Quotes around it are ignored. */
const chartLabelPattern = /^"?(?<name>.*?)-(?<version>\d+\.\d+\.\d+.*?)"?$/

/**
 * Reads the chart's name and version from a label of the object. Label values cannot contain `+`, so the
 * version `0.30.1+a` is written as `0.30.1_a`.
 */
function readChartLabel(object: JsonObject): {
  readonly name: string | null
  readonly version: string | null
} {
  const label =
    readNonEmptyText(object, ['metadata', 'labels', 'chart']) ??
    readNonEmptyText(object, ['metadata', 'labels', 'helm.sh/chart'])
  const { name, version } = chartLabelPattern.exec(label ?? '')?.groups ?? {}
  return { name: name ?? null, version: version?.replaceAll('_', '+') ?? null }
}

/** A release contains the whole chart; vCluster's takes about 1 MiB. */
const maxUnpackedBytes = 8 * 1024 * 1024
/** The data is unpacked in small chunks, so that the size limit stops it before it fills the memory. */
const chunkBytes = 1024

/** Decodes base64 and gunzips the result; null if the text is not valid or unpacks to more than 8 MiB. */
export function gunzipText(base64Text: string): string | null {
  const bytes = decodeBase64Bytes(base64Text.replaceAll(/\s/g, '')) ?? new Uint8Array()
  const chunks: Uint8Array[] = []
  let unpackedBytes = 0
  const stream = new Gunzip((chunk) => {
    unpackedBytes += chunk.length
    if (unpackedBytes > maxUnpackedBytes) throw new RangeError('too long')
    chunks.push(chunk)
  })
  try {
    for (let offset = 0; offset < bytes.length; offset += chunkBytes) {
      const chunkEnd = offset + chunkBytes
      const isLastChunk = chunkEnd >= bytes.length
      stream.push(bytes.subarray(offset, chunkEnd), isLastChunk)
    }
  } catch {
    // fflate throws for damaged data, and the size limit above throws as well.
    return null
  }
  return unpackedBytes === 0 ? null : decodeUtf8(concatBytes(...chunks))
}

/**
 * Reads the Secret or ConfigMap in which Helm 3 stores a release, with the user's values as given. The data
 * is gzip in base64, and in a Secret base64 again. Source: helm.sh/helm/v3, pkg/storage/driver.
 */
export const readHelmReleaseSecret: ReleaseReader = (objectInDocument) => {
  const { object } = objectInDocument
  const name = readNonEmptyText(object, ['metadata', 'name'])
  if (!name?.startsWith('sh.helm.release.v1.')) return null
  const releaseData = readNonEmptyText(object, ['data', 'release']) ?? ''
  const isSecret = object['kind'] === 'Secret'
  const gzipAsBase64 = isSecret ? decodeBase64(releaseData.replaceAll(/\s/g, '')) : releaseData
  const storedRelease = unpackStoredRelease(gzipAsBase64)
  // Helm stores the user's values under `config`, and the revision under `version`.
  const userValues = isObject(storedRelease) ? (storedRelease['config'] ?? null) : null
  if (!isObject(storedRelease) || exceedsInputLimits(userValues)) {
    return createUnreadableObjectFailure(objectInDocument, t`The release in ${name} cannot be read.`)
  }
  const releaseName = readNonEmptyText(storedRelease, ['name']) ?? ''
  const revision = getAtPath(storedRelease, ['version'])
  return buildRelease(objectInDocument, {
    ...readStoredChartAndName(storedRelease),
    layers: { mainValues: { decodedValues: isObject(userValues) ? userValues : {} } },
    kind: 'helm-release',
    title:
      typeof revision === 'number'
        ? t`Helm release ${releaseName}, revision ${revision}`
        : t`Helm release ${releaseName}`,
    ...(typeof revision === 'number' && { revision }),
    notes: [],
  })
}

/** Parses JSON that is gzipped and then encoded in base64. Returns null if the text is missing or damaged. */
function unpackStoredRelease(base64Text: string | null): Json {
  const json = base64Text === null ? null : gunzipText(base64Text)
  return json === null ? null : (parseJson(json) ?? null)
}

function exceedsInputLimits(values: Json): boolean {
  // The count is Infinity if the values have more levels than `inputLimits.depth`.
  const valueCount = countNestedValues(values, inputLimits.depth)
  return valueCount > inputLimits.expandedValues
}
