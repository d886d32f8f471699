import type { PodTemplateSpec } from 'kubernetes-types/core/v1'
import { type KubernetesType, parseKubernetesType } from '../../chart/facts/kubernetes-types.ts'
import { type ChecksByKubernetesType, isUnsetField, type UntypedStruct } from './checks.ts'
import { containerChecksByType, type DecodedPod } from './containers.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { findFieldFormatCheck, listRequiredFields } from './fields.ts'
import type { ValidationContext } from './formats.ts'
import { ingressChecksByType } from './ingresses.ts'
import { limitRangeChecksByType } from './limit-ranges.ts'
import { metadataChecksByType } from './metadata.ts'
import { networkPolicyChecksByType } from './network-policies.ts'
import { podChecksByType } from './pods.ts'
import { rbacChecksByType } from './rbac.ts'
import { explainValueIsRequired } from './reasons.ts'
import { quotaChecksByType } from './resource-quotas.ts'
import { resourceChecksByType } from './resources.ts'
import { schedulingChecksByType } from './scheduling.ts'
import { secretAndConfigMapChecksByType } from './secrets-and-config-maps.ts'
import { serviceChecksByType } from './services.ts'
import { volumeChecksByType } from './volumes.ts'
import { workloadChecksByType } from './workloads.ts'

// Walks through a decoded Kubernetes object, and runs the checks that belong to the type of each value in it.

interface StructField {
  readonly name: string
  /** The type of the field, such as `PodSpec` or `[]Container`. */
  readonly typeText: string
  readonly value: unknown
}

const checksByType: ChecksByKubernetesType = {
  ...containerChecksByType,
  ...ingressChecksByType,
  ...limitRangeChecksByType,
  ...metadataChecksByType,
  ...networkPolicyChecksByType,
  ...podChecksByType,
  ...quotaChecksByType,
  ...rbacChecksByType,
  ...resourceChecksByType,
  ...schedulingChecksByType,
  ...secretAndConfigMapChecksByType,
  ...serviceChecksByType,
  ...volumeChecksByType,
  ...workloadChecksByType,
}

const skippedFieldsByType: Readonly<Record<string, readonly string[]>> = {
  // The API server ignores these fields unless a feature gate is on.
  Container: ['restartPolicyRules'],
  Lifecycle: ['stopSignal'],
  VolumeProjection: ['clusterTrustBundle', 'podCertificate'],
  // The check of NodeSelectorTerm itself covers this field.
  NodeSelectorTerm: ['matchFields'],
}

/**
 * Validates a decoded value and everything in it.
 * @param typeText a type such as `PodSpec`, `[]Container` (a list) or `{}string` (a map)
 */
export function validateDecodedValue(
  typeText: string,
  value: unknown,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  if (value === undefined || value === null) return
  const type = parseKubernetesType(typeText)
  if (isListOrMap(type)) {
    validateItems(type.itemTypeText, value, reporter, context)
  } else if (type.structFields) {
    const struct = value as UntypedStruct
    validateStruct(type, struct, reporter, extendContext(type.name, struct, context))
  }
}

function isListOrMap(type: KubernetesType): boolean {
  return type.name === '[]' || type.name === '{}'
}

function validateItems(
  itemTypeText: string,
  listOrMap: object,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  const itemType = parseKubernetesType(itemTypeText)
  const areItemsScalars = !isListOrMap(itemType) && !itemType.structFields
  if (areItemsScalars) return
  for (const [indexOrKey, item] of Object.entries(listOrMap)) {
    validateDecodedValue(itemTypeText, item, reporter.forField(indexOrKey), context)
  }
}

/**
 * Validates the required fields, then the format of each field, then the fields together, and then the nested
 * values.
 */
function validateStruct(
  type: KubernetesType,
  struct: UntypedStruct,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  for (const fieldName of listRequiredFields(type)) {
    if (isUnsetField(struct[fieldName])) reporter.reject(explainValueIsRequired(), fieldName)
  }
  const fields = listFieldsToValidate(type, struct)
  for (const field of fields) {
    validateFieldFormat(type.name, field, reporter, context)
  }
  checksByType[type.name]?.(struct as never, reporter, context)
  for (const field of fields) {
    if (shouldValidateNestedValues(type.name, field)) {
      validateDecodedValue(field.typeText, field.value, reporter.forField(field.name), context)
    }
  }
}

function listFieldsToValidate(type: KubernetesType, struct: UntypedStruct): readonly StructField[] {
  const skippedFields = skippedFieldsByType[type.name] ?? []
  const fields: StructField[] = []
  for (const [name, value] of Object.entries(struct)) {
    if (value === undefined || skippedFields.includes(name)) continue
    fields.push({ name, value, typeText: type.structFields?.[name] ?? 'any' })
  }
  return fields
}

function validateFieldFormat(
  structName: string,
  field: StructField,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  const fieldType = parseKubernetesType(field.typeText)
  // In a field that is a pointer in Go, even '' and 0 count as set.
  const isSet = fieldType.isPointer || !isUnsetField(field.value)
  if (!isSet) return
  const checkFormat = findFieldFormatCheck(structName, field.name, fieldType)
  if (checkFormat) reporter.rejectIfInvalid(checkFormat(field.value as never, context), field.name)
}

function shouldValidateNestedValues(structName: string, field: StructField): boolean {
  if (typeof field.value !== 'object') return false
  // Only the metadata of a pod template is validated here. The metadata of the object itself has a separate
  // check. Kubernetes validates the metadata of a StatefulSet's claims only when it creates the claims.
  if (field.name === 'metadata') return structName === 'PodTemplateSpec'
  return true
}

/** Adds to the context what the checks of nested values need to know about this struct. */
function extendContext(
  structName: string,
  struct: UntypedStruct,
  context: ValidationContext,
): ValidationContext {
  if (structName === 'PodSpec') {
    const { resourceClaims = [] } = struct as DecodedPod
    return { ...context, resourceClaimNames: resourceClaims.map(({ name = '' }) => name) }
  }
  if (structName === 'PodTemplateSpec') {
    const { metadata } = struct as ApiServerDecoded<PodTemplateSpec>
    return { ...context, podTemplateLabels: metadata?.labels ?? {} }
  }
  // In a preferred node affinity, Kubernetes does not check the format of label values.
  if (structName === 'PreferredSchedulingTerm') return { ...context, allowsFreeTextAffinityValues: true }
  return context
}
