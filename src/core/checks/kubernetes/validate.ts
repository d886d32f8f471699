import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { languageId, t } from '../../../i18n/index.ts'
import { isKnownKind, kubernetesType } from '../../chart/facts/kubernetes-types.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { ofAccess } from './access.ts'
import { admit, type ValidObject } from './admission.ts'
import { checkLabels, type ChecksByType, isEmpty, type ObjectLabels, type ReportFault } from './checks.ts'
import { ofContainers } from './containers.ts'
import { checkFinalizers, ofData } from './data.ts'
import { decode, type Report, type Stage, type Decoded } from './decode.ts'
import { formatOf, neededFields } from './fields.ts'
import { type FormatContext, label, pathSegment, prefixOf, serviceName, subdomain } from './formats.ts'
import { isServed } from './kinds.ts'
import { ofPods } from './pods.ts'
import { needed } from './reasons.ts'
import { ofResources } from './resources.ts'
import { ofServices } from './services.ts'
import { ofVolumes, withKnownSource } from './volumes.ts'
import { ofWorkloads } from './workloads.ts'

/** Why the Kubernetes API server rejects an object: Kubernetes 1.36.2, with the default feature gates of each version. */
export interface Rejection {
  readonly stage: Stage
  readonly object: JsonObject
  /** Place in the object; keys of maps as they are, items of lists by number. */
  readonly path: Path
  readonly reason: string
}

const checks: ChecksByType = {
  ...ofAccess,
  ...ofContainers,
  ...ofData,
  ...ofPods,
  ...ofResources,
  ...ofServices,
  ...ofVolumes,
  ...ofWorkloads,
}
type Fields = Readonly<Record<string, unknown>>

function reporterAt(path: Path, report: Report): ReportFault {
  const at =
    (stage: Stage) =>
    (reason: string | undefined, ...rest: Path): void => {
      if (reason) report(stage, [...path, ...rest], reason)
    }
  return Object.assign(at('invalid'), { pod: at('pod') })
}

/** What the values inside an object of this type need to know about it. */
function inside(type: string, value: Fields, context: FormatContext): FormatContext {
  if (type === 'PodSpec') {
    const claims = (value['resourceClaims'] ?? []) as readonly { readonly name?: string }[]
    return { ...context, claims: claims.map(({ name = '' }) => name) }
  }
  if (type === 'PodTemplateSpec') {
    const { labels = {} } = (value['metadata'] ?? {}) as { readonly labels?: ObjectLabels }
    return { ...context, labels }
  }
  return type === 'PreferredSchedulingTerm' ? { ...context, isLoose: true } : context
}

/** Fields that the API server ignores unless a feature gate is on, and one that the check of its parent covers. */
const unchecked: Readonly<Record<string, readonly string[]>> = {
  Container: ['restartPolicyRules'],
  Lifecycle: ['stopSignal'],
  NodeSelectorTerm: ['matchFields'],
  VolumeProjection: ['clusterTrustBundle', 'podCertificate'],
}

/** Checks a decoded value and everything in it. */
function walk(text: string, value: unknown, path: Path, report: Report, outer: FormatContext): void {
  if (value === undefined || value === null) return
  const type = kubernetesType(text)
  const { name, item, fields } = type
  if (name === '[]' || name === '{}') {
    const { item: inner, fields: ofItems } = kubernetesType(item)
    if (inner || ofItems)
      for (const [key, entry] of Object.entries(value)) walk(item, entry, [...path, key], report, outer)
    return
  }
  if (!fields) return
  const object = value as Fields
  const context = inside(name, object, outer)
  const reportFault = reporterAt(path, report)
  for (const field of neededFields(type)) if (isEmpty(object[field])) reportFault(needed(), field)
  const entries = Object.entries(object).filter(([field]) => unchecked[name]?.includes(field) !== true)
  for (const [field, entry] of entries) {
    if (entry === undefined) continue
    const ofField = kubernetesType(fields[field] ?? 'any')
    const isSet = ofField.isPointer || !isEmpty(entry)
    reportFault(isSet ? formatOf(name, field, ofField)?.(entry as never, context) : '', field)
  }
  checks[name]?.(object as never, reportFault, context)
  for (const [field, entry] of entries) {
    // Metadata of claims in a StatefulSet is only checked when the claims are created.
    if (typeof entry === 'object' && (field !== 'metadata' || name === 'PodTemplateSpec'))
      walk(fields[field] ?? 'any', entry, [...path, field], report, context)
  }
}

type Metadata = Decoded<ObjectMeta>

function formatOfName(kind: string): (text: string, context: FormatContext) => string {
  if (kind === 'Service') return serviceName
  if (['StatefulSet', 'Namespace'].includes(kind)) return label
  return /^(PodDisruptionBudget|(Cluster)?Role(Binding)?)$/.test(kind) ? pathSegment : subdomain
}

function checkMetadata(metadata: Metadata, kind: string, report: Report, context: FormatContext): void {
  const reportFault = reporterAt(['metadata'], report)
  const { name = '', generateName = '', namespace = '', labels } = metadata
  const format = (text: string): string => formatOfName(kind)(text, context)
  // The API server accepts a LimitRange without a name.
  reportFault(name ? format(name) : generateName || kind === 'LimitRange' ? '' : needed(), 'name')
  if (generateName) reportFault(prefixOf(format)(generateName), 'generateName')
  if (namespace && !kind.startsWith('Cluster')) reportFault(label(namespace), 'namespace')
  checkLabels(labels, reportFault, 'labels')
  checkFinalizers(metadata.finalizers, reportFault)
  walk('ObjectMeta', metadata, ['metadata'], report, context)
}

/** The pods of a StatefulSet have its claims as volumes, which replace others of the same name. The controller sets their host names. */
function withClaims(object: Fields): Fields {
  const spec = object['spec'] as Decoded<StatefulSetSpec> | undefined
  if (!spec?.template?.spec) return object
  const names = [...new Set((spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata?.name))]
  const claims = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  const { hostname: _, subdomain: __, ...pod } = spec.template.spec
  const given = pod.volumes ?? []
  // Positions in the list stay the same.
  const own = given.map((volume) => (names.includes(volume.name) ? undefined : volume))
  const volumes = [...own, ...claims]
  return { ...object, spec: { ...spec, template: { ...spec.template, spec: { ...pod, volumes } } } }
}

function validateObject(object: JsonObject, kube: number): ObjectResult {
  const found: Rejection[] = []
  const report: Report = (stage, path, reason) => void found.push({ stage, object, path, reason })
  const { apiVersion, kind } = object
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || !apiVersion || !kind) {
    report('decode', [], t`apiVersion and kind are required`)
    return { rejections: found, decoded: null }
  }
  const context = { kube, labels: {}, isNamespaced: !kind.startsWith('Cluster') }
  if (!isServed(apiVersion, kind, kube)) {
    report('decode', ['kind'], t`Kubernetes has no ${kind} in ${apiVersion}`)
    return { rejections: found, decoded: null }
  }
  if (!isKnownKind(apiVersion, kind)) {
    const metadata = decode('ObjectMeta', object['metadata'] ?? {}, ['metadata'], report) as Metadata
    if (found.length === 0) checkMetadata(metadata, kind, report, context)
    return { rejections: found, decoded: null }
  }
  const read = decode(kind, object, [], report) as Fields
  // An unknown field is usually a typo, which explains the missing field best. Duplicates in lists may be invalid for Helm 3, too.
  const ofLists = found.filter(({ stage, path }) => stage === 'apply' && /^\d+$/.test(path.at(-1) ?? ''))
  if (found.length > ofLists.length) return { rejections: found, decoded: null }
  const value =
    kind === 'StatefulSet'
      ? withClaims(read)
      : kind === 'PersistentVolumeClaim'
        ? withKnownSource(read)
        : read
  const metadata = value['metadata'] as Metadata | undefined
  checkMetadata(metadata ?? {}, kind, report, context)
  const template = value['spec'] as { readonly template?: { readonly metadata?: Metadata } } | undefined
  checkLabels(
    template?.template?.metadata?.labels,
    reporterAt(['spec', 'template', 'metadata', 'labels'], report),
  )
  walk(kind, value, [], report, context)
  const rejected = found.filter(({ stage }) => stage === 'invalid')
  return { rejections: [rejected, ofLists].find((list) => list.length > 0) ?? found, decoded: value }
}

interface ObjectResult {
  readonly rejections: readonly Rejection[]
  /** The object as the API server reads it; null if it cannot. */
  readonly decoded: ValidObject | null
}

/** Judgements of recent objects, by their content: an edit changes few of them, and checking one takes longer than writing it as text. */
const recent = new Map<string, ObjectResult>()
const maxRecent = 300

function cachedValidate(object: JsonObject, kube: number): ObjectResult {
  const key = `${languageId()} ${kube} ${JSON.stringify(object)}`
  const known = recent.get(key)
  if (known) return known
  const judgement = validateObject(object, kube)
  if (recent.size >= maxRecent) recent.clear()
  recent.set(key, judgement)
  return judgement
}

/** The newest Kubernetes minor version whose checks are known; used if the version of the host cluster is not. */
export const newestKnown = 36

/** What the API server of this Kubernetes version rejects. Later faults of an object are hidden by earlier ones, as in its messages. */
export function validateObjects(objects: readonly JsonObject[], kube: number): readonly Rejection[] {
  const results = objects.map((object) => ({ object, ...cachedValidate(object, kube) }))
  const found = results.flatMap(({ rejections }) => rejections)
  if (found.length > 0) return found
  const later: Rejection[] = []
  const all = results.flatMap(({ decoded }) => decoded ?? [])
  const objectOf = new Map(results.toReversed().map(({ decoded, object }) => [decoded, object]))
  admit(all, (value, stage, path, reason) => {
    const object = objectOf.get(value)
    if (object) later.push({ stage, object, path, reason })
  })
  return later
}
