import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import { getLanguageId, t } from '../../../i18n/index.ts'
import { isKnownKind } from '../../chart/facts/kubernetes-types.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { simulateAdmission } from './admission.ts'
import { type UntypedStruct, validateLabels } from './checks.ts'
import {
  decodeKubernetesValue,
  type ReportRejection,
  type RejectionStage,
  type ApiServerDecoded,
} from './decode.ts'
import { FaultReporter } from './fault-reporter.ts'
import type { ValidationContext } from './formats.ts'
import { isKindPossiblyServed } from './kinds.ts'
import { type DecodedMetadata, validateTopLevelMetadata } from './metadata.ts'
import type { DecodedManifest } from './resource-usage.ts'
import { validateDecodedValue } from './validate-value.ts'
import { dropUnsupportedDataSource } from './volumes.ts'
import type { NamedLimitRange } from '../../text/kubernetes/limit-range.ts'

// Predicts whether the Kubernetes API server accepts rendered objects. There are three steps:
// 1. Decode each object into its Kubernetes type.
// 2. Validate the fields of each object.
// 3. Simulate admission, such as quotas, for all objects together.
//
// The checks are those of Kubernetes 1.36.2, with the default feature gates of each version.

/** One reason why the API server rejects an object. */
export interface ApiServerRejection {
  /**
   * Tells what fails:
   * - `decode`: a value has the wrong type.
   * - `apply`: only server-side apply rejects the object. Helm 4 uses server-side apply, and Helm 3 does not.
   * - `invalid`: a field is invalid, or a quota forbids the object.
   * - `pod`: the object is accepted, but its pods are not created.
   */
  readonly stage: RejectionStage
  readonly object: JsonObject
  /** The path of the faulty field. List items are given by their index. */
  readonly path: Path
  readonly reason: string
  /** A default from a LimitRange would prevent the rejection. */
  readonly lacksDefault?: true
}

interface ObjectResult {
  readonly rejections: readonly ApiServerRejection[]
  /** This is null if the object cannot be decoded, or if we do not know the fields of its kind. */
  readonly decodedObject: DecodedManifest | null
}

/**
 * The newest Kubernetes minor version whose checks we know. It is used if the version of the host cluster is
 * unknown.
 */
export const newestKnownKubeMinor = 36

/**
 * Caches results by the object's content: an edit changes few objects, and checking one takes longer than
 * writing it as text.
 */
const resultCache = new Map<string, ObjectResult>()
const maxCachedResults = 300

/** Lists what the API server of a Kubernetes version rejects. */
export function validateObjects(
  objects: readonly JsonObject[],
  kubeMinor: number,
  hostLimitRanges: readonly NamedLimitRange[] = [],
): readonly ApiServerRejection[] {
  const rejections: ApiServerRejection[] = []
  const decodedObjects: DecodedManifest[] = []
  const originalsByDecodedObject = new Map<DecodedManifest, JsonObject>()
  for (const object of objects) {
    const { rejections: objectRejections, decodedObject } = validateWithCache(object, kubeMinor)
    for (const rejection of objectRejections) rejections.push(rejection)
    if (!decodedObject) continue
    decodedObjects.push(decodedObject)
    // The cache returns the same decoded object for equal objects. Rejections then name the first of them.
    if (!originalsByDecodedObject.has(decodedObject)) originalsByDecodedObject.set(decodedObject, object)
  }
  // Admission can be simulated only with valid objects.
  if (rejections.length > 0) return rejections
  return listAdmissionRejections(decodedObjects, originalsByDecodedObject, hostLimitRanges)
}

/** Admission is simulated on the decoded objects, but each rejection must name the original object. */
function listAdmissionRejections(
  decodedObjects: readonly DecodedManifest[],
  originalsByDecodedObject: ReadonlyMap<DecodedManifest, JsonObject>,
  hostLimitRanges: readonly NamedLimitRange[],
): readonly ApiServerRejection[] {
  const rejections: ApiServerRejection[] = []
  const createReporter = (decodedObject: DecodedManifest): FaultReporter =>
    new FaultReporter((stage, path, reason, lacksDefault) => {
      const originalObject = originalsByDecodedObject.get(decodedObject)
      if (originalObject)
        rejections.push({
          stage,
          object: originalObject,
          path,
          reason,
          ...(lacksDefault && { lacksDefault }),
        })
    })
  simulateAdmission(decodedObjects, createReporter, hostLimitRanges)
  return rejections
}

function validateWithCache(object: JsonObject, kubeMinor: number): ObjectResult {
  const cacheKey = `${getLanguageId()} ${kubeMinor} ${JSON.stringify(object)}`
  const cachedResult = resultCache.get(cacheKey)
  if (cachedResult) return cachedResult
  const result = validateObject(object, kubeMinor)
  if (resultCache.size >= maxCachedResults) resultCache.clear()
  resultCache.set(cacheKey, result)
  return result
}

function validateObject(object: JsonObject, kubeMinor: number): ObjectResult {
  const { apiVersion, kind } = object
  if (!isNonEmptyString(apiVersion) || !isNonEmptyString(kind)) {
    return rejectAsUndecodable(object, [], t`apiVersion and kind are required`)
  }
  if (!isKindPossiblyServed(apiVersion, kind, kubeMinor)) {
    return rejectAsUndecodable(object, ['kind'], t`Kubernetes has no ${kind} in ${apiVersion}`)
  }
  const context: ValidationContext = {
    kubeMinor,
    // The validation starts at the top of the object, outside of any pod template.
    podTemplateLabels: {},
    // As an approximation, a kind has a namespace unless its name starts with `Cluster`, like ClusterRole.
    isNamespaced: !kind.startsWith('Cluster'),
  }
  if (isKnownKind(apiVersion, kind)) return validateKnownKind(object, kind, context)
  return validateUnknownKind(object, kind, context)
}

function isNonEmptyString(value: unknown): value is string {
  return typeof value === 'string' && value !== ''
}

function rejectAsUndecodable(object: JsonObject, path: Path, reason: string): ObjectResult {
  return { rejections: [{ stage: 'decode', object, path, reason }], decodedObject: null }
}

/** Validates only the metadata, because we do not know the other fields of this kind. */
function validateUnknownKind(object: JsonObject, kind: string, context: ValidationContext): ObjectResult {
  const rejections: ApiServerRejection[] = []
  const addRejection = createRejectionAppender(object, rejections)
  const metadata = decodeKubernetesValue('ObjectMeta', object['metadata'] ?? {}, ['metadata'], addRejection)
  if (rejections.length === 0) {
    validateMetadata(metadata as DecodedMetadata, kind, new FaultReporter(addRejection), context)
  }
  return { rejections, decodedObject: null }
}

function validateKnownKind(object: JsonObject, kind: string, context: ValidationContext): ObjectResult {
  const decodingRejections: ApiServerRejection[] = []
  const struct = decodeKubernetesValue(kind, object, [], createRejectionAppender(object, decodingRejections))
  // A faulty list item, such as a duplicate, does not end the checks. A wrong type or an unknown field does.
  // It is usually a typo, which the validation would report again as a missing field.
  const canValidateFields = decodingRejections.every(isListItemRejectedByApply)
  if (!canValidateFields) return { rejections: decodingRejections, decodedObject: null }

  const decodedObject = prepareForValidation(struct as UntypedStruct, kind)
  const fieldRejections: ApiServerRejection[] = []
  const fieldReporter = new FaultReporter(createRejectionAppender(object, fieldRejections))
  validateFields(decodedObject, kind, fieldReporter, context)

  // Only the most serious group of rejections is reported. Invalid fields stop every version of Helm.
  const invalidFields = fieldRejections.filter(({ stage }) => stage === 'invalid')
  if (invalidFields.length > 0) return { rejections: invalidFields, decodedObject }
  // The faulty list items from the decoding stop only Helm 4.
  if (decodingRejections.length > 0) return { rejections: decodingRejections, decodedObject }
  // Any remaining rejections only prevent the creation of pods.
  return { rejections: fieldRejections, decodedObject }
}

const listIndexPattern = /^\d+$/

function isListItemRejectedByApply({ stage, path }: ApiServerRejection): boolean {
  return stage === 'apply' && listIndexPattern.test(path.at(-1) ?? '')
}

/** Returns a function that appends the rejections of an object to the given list. */
function createRejectionAppender(object: JsonObject, rejections: ApiServerRejection[]): ReportRejection {
  return (stage, path, reason) => {
    rejections.push({ stage, object, path, reason })
  }
}

/**
 * Validates the metadata of an object, the labels of its pod template if it has one, and all other fields.
 */
function validateFields(
  decodedObject: DecodedManifest,
  kind: string,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  validateMetadata(decodedObject.metadata ?? {}, kind, reporter, context)
  const podLabels = decodedObject.spec?.template?.metadata?.labels
  validateLabels(podLabels, reporter.forField('spec', 'template', 'metadata', 'labels'))
  validateDecodedValue(kind, decodedObject, reporter, context)
}

function validateMetadata(
  metadata: DecodedMetadata,
  kind: string,
  objectReporter: FaultReporter,
  context: ValidationContext,
): void {
  const reporter = objectReporter.forField('metadata')
  validateTopLevelMetadata(metadata, kind, reporter, context)
  validateDecodedValue('ObjectMeta', metadata, reporter, context)
}

/** Changes an object as Kubernetes does before it validates it. */
function prepareForValidation(object: UntypedStruct, kind: string): UntypedStruct {
  if (kind === 'StatefulSet') return adaptStatefulSetPod(object)
  if (kind === 'PersistentVolumeClaim') return dropUnsupportedDataSource(object)
  return object
}

/**
 * Makes the pod template look like the pods that the controller creates. They get a volume for each claim
 * template, which replaces any other volume of that name.
 */
function adaptStatefulSetPod(statefulSet: UntypedStruct): UntypedStruct {
  const spec = statefulSet['spec'] as ApiServerDecoded<StatefulSetSpec> | undefined
  if (!spec?.template?.spec) return statefulSet
  // The controller sets these two fields itself, so their values in the template do not matter.
  const { hostname: _hostname, subdomain: _subdomain, ...pod } = spec.template.spec
  const claimNames = new Set((spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata?.name))
  const claimVolumes = [...claimNames].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  // A replaced volume becomes undefined, so that messages about the others show the right index.
  const podVolumes = (pod.volumes ?? []).map((volume) => (claimNames.has(volume.name) ? undefined : volume))
  const template = { ...spec.template, spec: { ...pod, volumes: [...podVolumes, ...claimVolumes] } }
  return { ...statefulSet, spec: { ...spec, template } }
}
