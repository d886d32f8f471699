import { toGoString } from '../../text/go/print.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import type { Manifest } from './chart.ts'

// Splits the output of templates into documents and sorts them, exactly as Helm does. The file also holds a
// cache for decoded config Secrets.

/**
 * Maps each rendered config Secret to its decoded `config.yaml`. The renderers of built-in charts and of
 * chart packages fill it, so that the code that shows a manifest need not decode the Base64 again.
 */
export const configYamlBySecret = new WeakMap<object, string>()

/** The fields that Helm reads from every document before sorting. */
interface ManifestHead {
  readonly kind: string
  /** The annotation `helm.sh/hook`; undefined if there is none. */
  readonly hook: string | undefined
}

/**
 * Reads a document's head like Helm (SimpleHead in helm v3.12.3 pkg/releaseutil/manifest.go). Numbers and
 * booleans are accepted as strings, and a document with only comments has no kind.
 * @throws HelmError if the document is not an object, or these fields are not strings
 */
function readManifestHead(document: Json): ManifestHead {
  if (document === null) return { kind: '', hook: undefined }
  const object = readOptionalMap(document, 'a manifest')
  const metadata = readOptionalMap(object['metadata'], 'metadata')
  const annotations = readOptionalMap(metadata['annotations'], 'annotations')
  // The results of the next three calls are not needed. They only throw if a field has the wrong type.
  readOptionalText(object['apiVersion'], 'apiVersion')
  readOptionalText(metadata['name'], 'metadata.name')
  for (const value of Object.values(annotations)) readOptionalText(value, 'an annotation')
  return {
    kind: readOptionalText(object['kind'], 'kind'),
    hook: Object.hasOwn(annotations, 'helm.sh/hook')
      ? readOptionalText(annotations['helm.sh/hook'], 'an annotation')
      : undefined,
  }
}

const emptyMap: JsonObject = {}

function readOptionalMap(value: Json | undefined, fieldName: string): JsonObject {
  if (value === null || value === undefined) return emptyMap
  if (isObject(value)) return value
  throw new HelmError('manifest', `${fieldName} must be a map`)
}

function readOptionalText(value: Json | undefined, fieldName: string): string {
  if (typeof value === 'string') return value
  if (value === null || value === undefined) return ''
  if (typeof value === 'object') throw new HelmError('manifest', `${fieldName} must be a string`)
  return toGoString(value)
}

/** White space between documents, as in Helm's pattern. */
const whitespaceCharacters = new Set(['\t', '\n', '\f', '\r', ' '])

/**
 * Splits a template's output into trimmed documents like Helm (SplitManifests in helm v3.12.3
 * pkg/releaseutil/manifest.go). It splits at every line that starts with the marker `---`, regardless of the
 * YAML around it.
 *
 * If two markers follow each other directly, the second stays in the next document, because Helm skips the
 * line break that it would need to recognise it.
 */
export function splitManifests(text: string): string[] {
  const trimmedText = text.trim()
  const documents: string[] = []
  const lineWithMarker = '\n---'
  let documentStart = trimmedText.startsWith('---') ? skipWhitespace(trimmedText, '---'.length) : 0
  let markerIndex = trimmedText.indexOf(lineWithMarker, documentStart)
  while (markerIndex >= 0) {
    documents.push(trimmedText.slice(documentStart, markerIndex))
    documentStart = skipWhitespace(trimmedText, markerIndex + lineWithMarker.length)
    markerIndex = trimmedText.indexOf(lineWithMarker, documentStart)
  }
  documents.push(trimmedText.slice(documentStart))
  return documents.filter((document) => document !== '').map((document) => document.trim())
}

function skipWhitespace(text: string, startIndex: number): number {
  let index = startIndex
  while (whitespaceCharacters.has(text.charAt(index))) index++
  return index
}

/** The order in which Helm 4.1 installs objects. Other kinds come last, by name. */
const kindsInInstallOrder =
  `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret
  SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList
  ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController
  ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService
  MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(/\s+/)
const rankByKind = new Map(kindsInInstallOrder.map((kind, index) => [kind, index]))

/** Compares two kinds like `helm template`; 0 keeps the order of the files. */
function compareKinds(a: string, b: string): number {
  const rankA = rankByKind.get(a)
  const rankB = rankByKind.get(b)
  if (rankA !== undefined && rankB !== undefined) return rankA - rankB
  if (rankA !== undefined) return -1
  if (rankB !== undefined) return 1
  if (a === b) return 0
  return a < b ? -1 : 1
}

/** Helm's hook events (helm v3.12.3 pkg/releaseutil/manifest_sorter.go). */
const hookEvents = new Set([
  'pre-install',
  'post-install',
  'pre-delete',
  'post-delete',
  'pre-upgrade',
  'post-upgrade',
  'pre-rollback',
  'post-rollback',
  'test',
  'test-success',
])

/**
 * Sorts manifests like `helm template`: first the ordinary objects, then the hooks. Each group is sorted by
 * kind, and equal kinds keep their order. Hooks for events that Helm does not know are dropped.
 * @throws HelmError if Helm cannot read a document's head
 */
export function sortManifests<M extends Manifest>(manifests: readonly M[]): M[] {
  const entries = manifests.map((manifest) => ({ manifest, ...readManifestHead(manifest.object) }))
  const sortedEntries = entries.toSorted((a, b) => compareKinds(a.kind, b.kind))
  const ordinaryEntries = sortedEntries.filter(({ hook }) => hook === undefined)
  const hookEntries = sortedEntries.filter(({ hook }) => hook !== undefined && hasOnlyKnownEvents(hook))
  return [...ordinaryEntries, ...hookEntries].map(({ manifest }) => manifest)
}

function hasOnlyKnownEvents(hookAnnotation: string): boolean {
  return hookAnnotation.split(',').every((event) => hookEvents.has(event.trim().toLowerCase()))
}
