import { toGoString } from '../../text/go/print.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import type { Manifest } from './chart.ts'

// Splits the output of templates into documents and sorts them, exactly as Helm does.

/**
 * The `config.yaml` in each rendered config Secret, so that readers need not decode it. Garbage-collected
 * with the Secret.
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
 * @throws TemplateError('manifest') if the document is not an object, or these fields are not strings
 */
function readManifestHead(document: Json): ManifestHead {
  if (document === null) return { kind: '', hook: undefined }
  const object = requireMap(document, 'a manifest')
  const metadata = requireMap(object['metadata'], 'metadata')
  const annotations = requireMap(metadata['annotations'], 'annotations')
  requireText(object['apiVersion'], 'apiVersion')
  requireText(metadata['name'], 'metadata.name')
  for (const value of Object.values(annotations)) requireText(value, 'an annotation')
  return {
    kind: requireText(object['kind'], 'kind'),
    hook: Object.hasOwn(annotations, 'helm.sh/hook')
      ? requireText(annotations['helm.sh/hook'], 'an annotation')
      : undefined,
  }
}

const emptyMap: JsonObject = {}

function requireMap(value: Json | undefined, fieldName: string): JsonObject {
  if (value === null || value === undefined) return emptyMap
  if (isObject(value)) return value
  throw new HelmError('manifest', `${fieldName} must be a map`)
}

function requireText(value: Json | undefined, fieldName: string): string {
  if (typeof value === 'string') return value
  if (value === null || value === undefined) return ''
  if (typeof value === 'object') throw new HelmError('manifest', `${fieldName} must be a string`)
  return toGoString(value)
}

/** White space between documents, as in Helm's pattern. */
const whitespace = new Set(['\t', '\n', '\f', '\r', ' '])

/**
 * Splits a template's output into documents like Helm (SplitManifests in helm v3.12.3
 * pkg/releaseutil/manifest.go): at every line that starts with `---`, regardless of the YAML around it, with
 * trimmed parts. White space after a marker belongs to it, so the second of two consecutive markers remains
 * as a part.
 */
export function splitManifests(text: string): string[] {
  const trimmedText = text.trim()
  const pieces: string[] = []
  const lineWithMarker = '\n---'
  let start = trimmedText.startsWith('---') ? skipWhitespace(trimmedText, '---'.length) : 0
  let markerIndex = trimmedText.indexOf(lineWithMarker, start)
  while (markerIndex >= 0) {
    pieces.push(trimmedText.slice(start, markerIndex))
    start = skipWhitespace(trimmedText, markerIndex + lineWithMarker.length)
    markerIndex = trimmedText.indexOf(lineWithMarker, start)
  }
  pieces.push(trimmedText.slice(start))
  return pieces.filter((piece) => piece !== '').map((piece) => piece.trim())
}

function skipWhitespace(text: string, from: number): number {
  let index = from
  while (whitespace.has(text.charAt(index))) index++
  return index
}

/** Helm's installation order (4.1). Other kinds come last, by name. */
const kindsInInstallOrder =
  `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret
  SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList
  ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController
  ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService
  MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(/\s+/)
const rankByKind = new Map(kindsInInstallOrder.map((kind, index) => [kind, index]))

/** Compares two kinds like `helm template`; 0 keeps the order of the files. */
function compareKinds(a: string, b: string): number {
  const first = rankByKind.get(a)
  const second = rankByKind.get(b)
  if (first !== undefined && second !== undefined) return first - second
  if (first !== undefined) return -1
  if (second !== undefined) return 1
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
 * Sorts like `helm template`: by kind, otherwise in the given order; hooks follow in the same way. Hooks for
 * events that Helm does not know are dropped.
 * @throws TemplateError('manifest') if Helm cannot read a document's head
 */
export function sortManifests<M extends Manifest>(manifests: readonly M[]): M[] {
  const manifestsWithHead = manifests.map((manifest) => ({ manifest, ...readManifestHead(manifest.object) }))
  const sortedManifests = manifestsWithHead.toSorted((a, b) => compareKinds(a.kind, b.kind))
  const hooks = sortedManifests.filter(({ hook }) => hook !== undefined && isKnownHook(hook))
  return [...sortedManifests.filter(({ hook }) => hook === undefined), ...hooks].map(
    ({ manifest }) => manifest,
  )
}

const isKnownHook = (hook: string): boolean =>
  hook.split(',').every((event) => hookEvents.has(event.trim().toLowerCase()))
