import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { getLanguageId, t } from '../../../i18n/index.ts'
import { isKnownKind, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { accessChecksByType } from './access.ts'
import { simulateAdmission, type ValidObject } from './admission.ts'
import {
  checkLabels,
  type ChecksByType,
  isUnsetField,
  type ObjectLabels,
  type ReportFault,
} from './checks.ts'
import { containerChecksByType } from './containers.ts'
import { checkFinalizers, dataChecksByType } from './data.ts'
import {
  decodeKubernetesValue,
  type ReportRejection,
  type RejectionStage,
  type ApiServerDecoded,
} from './decode.ts'
import { findFieldFormatCheck, listRequiredFields } from './fields.ts'
import {
  type ValidationContext,
  checkDnsLabel,
  checkPathSegmentName,
  createGenerateNameCheck,
  checkServiceNameFormat,
  checkDnsSubdomain,
} from './formats.ts'
import { isKindServed } from './kinds.ts'
import { podChecksByType } from './pods.ts'
import { requiredValueReason } from './reasons.ts'
import { resourceChecksByType } from './resources.ts'
import { serviceChecksByType } from './services.ts'
import { volumeChecksByType, dropUnsupportedDataSource } from './volumes.ts'
import { workloadChecksByType } from './workloads.ts'

// Predicts whether the Kubernetes API server accepts rendered objects. It decodes each object, validates its
// fields, and finally simulates admission. The checks are those of Kubernetes 1.36.2, with the default
// feature gates of each version; `kube` is the minor version of the host cluster.

/** One reason why the API server rejects an object. */
export interface ApiServerRejection {
  readonly stage: RejectionStage
  readonly object: JsonObject
  /** The path of the faulty field. List items are given by their index. */
  readonly path: Path
  readonly reason: string
}

const checksByType: ChecksByType = {
  ...accessChecksByType,
  ...containerChecksByType,
  ...dataChecksByType,
  ...podChecksByType,
  ...resourceChecksByType,
  ...serviceChecksByType,
  ...volumeChecksByType,
  ...workloadChecksByType,
}
type Fields = Readonly<Record<string, unknown>>

function createReporter(path: Path, report: ReportRejection): ReportFault {
  const createStageReporter =
    (stage: RejectionStage) =>
    (reason: string | undefined, ...rest: Path): void => {
      if (reason) report(stage, [...path, ...rest], reason)
    }
  return Object.assign(createStageReporter('invalid'), { pod: createStageReporter('pod') })
}

/** Adds to the context what the checks of nested values need to know about this object. */
function extendContext(type: string, value: Fields, context: ValidationContext): ValidationContext {
  if (type === 'PodSpec') {
    const claims = (value['resourceClaims'] ?? []) as readonly { readonly name?: string }[]
    return { ...context, resourceClaimNames: claims.map(({ name = '' }) => name) }
  }
  if (type === 'PodTemplateSpec') {
    const { labels = {} } = (value['metadata'] ?? {}) as { readonly labels?: ObjectLabels }
    return { ...context, podTemplateLabels: labels }
  }
  return type === 'PreferredSchedulingTerm' ? { ...context, allowsFreeTextAffinityValues: true } : context
}

/**
 * Fields that the API server ignores unless a feature gate is on, and one that the check of its parent
 * covers.
 */
const skippedFields: Readonly<Record<string, readonly string[]>> = {
  Container: ['restartPolicyRules'],
  Lifecycle: ['stopSignal'],
  NodeSelectorTerm: ['matchFields'],
  VolumeProjection: ['clusterTrustBundle', 'podCertificate'],
}

/** Checks a decoded value and everything in it. */
function checkRecursively(
  typeText: string,
  value: unknown,
  path: Path,
  report: ReportRejection,
  parentContext: ValidationContext,
): void {
  if (value === undefined || value === null) return
  const type = parseKubernetesType(typeText)
  const { name, item, fields } = type
  if (name === '[]' || name === '{}') {
    // A list or a map: check its items, unless they are scalars.
    const { item: nestedItem, fields: itemFields } = parseKubernetesType(item)
    if (nestedItem || itemFields)
      for (const [key, entry] of Object.entries(value))
        checkRecursively(item, entry, [...path, key], report, parentContext)
    return
  }
  if (!fields) return
  const object = value as Fields
  const context = extendContext(name, object, parentContext)
  const reportFault = createReporter(path, report)
  // A struct: check its required fields, the format of each field, the fields together, and then nested
  // values.
  for (const field of listRequiredFields(type))
    if (isUnsetField(object[field])) reportFault(requiredValueReason(), field)
  const entries = Object.entries(object).filter(([field]) => skippedFields[name]?.includes(field) !== true)
  for (const [field, entry] of entries) {
    if (entry === undefined) continue
    const fieldType = parseKubernetesType(fields[field] ?? 'any')
    const isSet = fieldType.isPointer || !isUnsetField(entry)
    reportFault(isSet ? findFieldFormatCheck(name, field, fieldType)?.(entry as never, context) : '', field)
  }
  checksByType[name]?.(object as never, reportFault, context)
  for (const [field, entry] of entries) {
    // Metadata of claims in a StatefulSet is only checked when the claims are created.
    if (typeof entry === 'object' && (field !== 'metadata' || name === 'PodTemplateSpec'))
      checkRecursively(fields[field] ?? 'any', entry, [...path, field], report, context)
  }
}

type Metadata = ApiServerDecoded<ObjectMeta>

function chooseNameCheck(kind: string): (text: string, context: ValidationContext) => string {
  if (kind === 'Service') return checkServiceNameFormat
  if (['StatefulSet', 'Namespace'].includes(kind)) return checkDnsLabel
  return /^(PodDisruptionBudget|(Cluster)?Role(Binding)?)$/.test(kind)
    ? checkPathSegmentName
    : checkDnsSubdomain
}

function checkMetadata(
  metadata: Metadata,
  kind: string,
  report: ReportRejection,
  context: ValidationContext,
): void {
  const reportFault = createReporter(['metadata'], report)
  const { name = '', generateName = '', namespace = '', labels } = metadata
  const checkName = (text: string): string => chooseNameCheck(kind)(text, context)
  // The API server accepts a LimitRange without a name.
  if (name) reportFault(checkName(name), 'name')
  else if (!generateName && kind !== 'LimitRange') reportFault(requiredValueReason(), 'name')
  if (generateName) reportFault(createGenerateNameCheck(checkName)(generateName), 'generateName')
  if (namespace && !kind.startsWith('Cluster')) reportFault(checkDnsLabel(namespace), 'namespace')
  checkLabels(labels, reportFault, 'labels')
  checkFinalizers(metadata.finalizers, reportFault)
  checkRecursively('ObjectMeta', metadata, ['metadata'], report, context)
}

/**
 * Adds the claim templates to the volumes of the pod. The pods of a StatefulSet have its claims as volumes,
 * which replace others of the same name. The controller sets their host names.
 */
function addClaimVolumes(object: Fields): Fields {
  const spec = object['spec'] as ApiServerDecoded<StatefulSetSpec> | undefined
  if (!spec?.template?.spec) return object
  const names = [...new Set((spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata?.name))]
  const claims = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  const { hostname: _, subdomain: __, ...pod } = spec.template.spec
  const podVolumes = pod.volumes ?? []
  // Positions in the list stay the same.
  const remainingVolumes = podVolumes.map((volume) => (names.includes(volume.name) ? undefined : volume))
  const volumes = [...remainingVolumes, ...claims]
  return { ...object, spec: { ...spec, template: { ...spec.template, spec: { ...pod, volumes } } } }
}

interface ObjectResult {
  readonly rejections: readonly ApiServerRejection[]
  /** The object as the API server reads it; null if it cannot. */
  readonly decoded: ValidObject | null
}

function validateObject(object: JsonObject, kube: number): ObjectResult {
  const rejections: ApiServerRejection[] = []
  const report: ReportRejection = (stage, path, reason) =>
    void rejections.push({ stage, object, path, reason })
  const { apiVersion, kind } = object
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || !apiVersion || !kind) {
    report('decode', [], t`apiVersion and kind are required`)
    return { rejections, decoded: null }
  }
  const context = { kubeMinor: kube, podTemplateLabels: {}, isNamespaced: !kind.startsWith('Cluster') }
  if (!isKindServed(apiVersion, kind, kube)) {
    report('decode', ['kind'], t`Kubernetes has no ${kind} in ${apiVersion}`)
    return { rejections, decoded: null }
  }
  // Of a kind whose fields we do not know, only the metadata can be checked.
  if (!isKnownKind(apiVersion, kind)) {
    const metadata = decodeKubernetesValue(
      'ObjectMeta',
      object['metadata'] ?? {},
      ['metadata'],
      report,
    ) as Metadata
    if (rejections.length === 0) checkMetadata(metadata, kind, report, context)
    return { rejections, decoded: null }
  }
  const decodedObject = decodeKubernetesValue(kind, object, [], report) as Fields
  // Stop at a wrong type or an unknown field: that is usually a typo, which explains a missing field best.
  // Faulty list items, such as duplicates, do not stop the validation, because they may be invalid for Helm 3
  // too.
  const listRejections = rejections.filter(
    ({ stage, path }) => stage === 'apply' && /^\d+$/.test(path.at(-1) ?? ''),
  )
  if (rejections.length > listRejections.length) return { rejections, decoded: null }
  let value = decodedObject
  if (kind === 'StatefulSet') value = addClaimVolumes(decodedObject)
  else if (kind === 'PersistentVolumeClaim') value = dropUnsupportedDataSource(decodedObject)
  const metadata = value['metadata'] as Metadata | undefined
  checkMetadata(metadata ?? {}, kind, report, context)
  const spec = value['spec'] as { readonly template?: { readonly metadata?: Metadata } } | undefined
  checkLabels(
    spec?.template?.metadata?.labels,
    createReporter(['spec', 'template', 'metadata', 'labels'], report),
  )
  checkRecursively(kind, value, [], report, context)
  const invalidFields = rejections.filter(({ stage }) => stage === 'invalid')
  // Report only the most serious kind of fault.
  if (invalidFields.length > 0) return { rejections: invalidFields, decoded: value }
  return { rejections: listRejections.length > 0 ? listRejections : rejections, decoded: value }
}

/**
 * Caches results by the object's content: an edit changes few objects, and checking one takes longer than
 * writing it as text.
 */
const resultCache = new Map<string, ObjectResult>()
const maxCachedResults = 300

function validateCached(object: JsonObject, kube: number): ObjectResult {
  const key = `${getLanguageId()} ${kube} ${JSON.stringify(object)}`
  const cachedResult = resultCache.get(key)
  if (cachedResult) return cachedResult
  const result = validateObject(object, kube)
  if (resultCache.size >= maxCachedResults) resultCache.clear()
  resultCache.set(key, result)
  return result
}

/**
 * The newest Kubernetes minor version whose checks we know. It is used if the version of the host cluster is
 * unknown.
 */
export const newestKnownKubeMinor = 36

/**
 * Lists what the API server of a Kubernetes version rejects. As in its own messages, earlier faults of an
 * object hide later ones.
 */
export function validateObjects(objects: readonly JsonObject[], kube: number): readonly ApiServerRejection[] {
  const results = objects.map((object) => ({ object, ...validateCached(object, kube) }))
  const rejections = results.flatMap((result) => result.rejections)
  if (rejections.length > 0) return rejections
  const admissionRejections: ApiServerRejection[] = []
  const decodedObjects = results.flatMap(({ decoded }) => decoded ?? [])
  // Equal objects share one cached result. The list is reversed so that the first of them wins.
  const originalObjects = new Map(results.toReversed().map(({ decoded, object }) => [decoded, object]))
  simulateAdmission(decodedObjects, (value, stage, path, reason) => {
    const object = originalObjects.get(value)
    if (object) admissionRejections.push({ stage, object, path, reason })
  })
  return admissionRejections
}
