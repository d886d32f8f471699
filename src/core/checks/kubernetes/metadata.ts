import type { PodTemplateSpec } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { t } from '../../../i18n/index.ts'
import { encodeUtf8 } from '../../text/go/encodings.ts'
import {
  type ChecksByKubernetesType,
  type StringMap,
  validateAnnotationKeys,
  validateLabels,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import {
  type FormatCheck,
  type ValidationContext,
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelKeyFormat,
  checkPathSegmentName,
  checkServiceNameFormat,
  createGenerateNameCheck,
} from './formats.ts'
import {
  explainDuplicateValue,
  explainValueIsRequired,
  explainNotAllowedWith,
  type Reason,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of metadata: names, labels, annotations, owners and
// finalizers.

export type DecodedMetadata = ApiServerDecoded<ObjectMeta>

const maxAnnotationKibibytes = 256
const builtInFinalizers = ['kubernetes', 'orphan', 'foregroundDeletion']

/** The names of these kinds may be any text that fits in one segment of a URL. */
const kindsWithFreeNames = ['PodDisruptionBudget', 'Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding']

/** Each check runs for every value of its Kubernetes type, wherever that is in a manifest. */
export const metadataChecksByType: ChecksByKubernetesType = {
  ObjectMeta(metadata: DecodedMetadata, reporter) {
    validateAnnotations(metadata.annotations ?? {}, reporter.forField('annotations'))
    validateOwners(metadata, reporter)
  },
  PodTemplateSpec({ metadata }: ApiServerDecoded<PodTemplateSpec>, reporter) {
    // Kubernetes accepts a workload with invalid finalizers in its template, but cannot create its pods.
    validateFinalizers(metadata?.finalizers, reporter.forField('metadata').atPodCreation())
  },
}

/** Validates the metadata at the top of a manifest, as far as `metadataChecksByType` does not cover it. */
export function validateTopLevelMetadata(
  metadata: DecodedMetadata,
  kind: string,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  const { name, generateName, namespace } = metadata
  const checkNameOfKind = chooseNameCheck(kind)
  const checkName = (text: string): Reason => checkNameOfKind(text, context)
  // The API server accepts a LimitRange without a name.
  const needsName = !generateName && kind !== 'LimitRange'
  if (name) {
    reporter.rejectIfInvalid(checkName(name), 'name')
  } else if (needsName) {
    reporter.reject(explainValueIsRequired(), 'name')
  }
  if (generateName) {
    const checkGenerateName = createGenerateNameCheck(checkName)
    reporter.rejectIfInvalid(checkGenerateName(generateName), 'generateName')
  }
  if (namespace && context.isNamespaced) reporter.rejectIfInvalid(checkDnsLabel(namespace), 'namespace')
  validateLabels(metadata.labels, reporter.forField('labels'))
  validateFinalizers(metadata.finalizers, reporter)
}

function chooseNameCheck(kind: string): FormatCheck {
  if (kind === 'Service') return checkServiceNameFormat
  if (kind === 'StatefulSet' || kind === 'Namespace') return checkDnsLabel
  return kindsWithFreeNames.includes(kind) ? checkPathSegmentName : checkDnsSubdomain
}

function validateAnnotations(annotations: StringMap, reporter: FaultReporter): void {
  validateAnnotationKeys(annotations, reporter)
  let totalBytes = 0
  for (const [key, value] of Object.entries(annotations)) {
    totalBytes += encodeUtf8(key).length + encodeUtf8(value).length
  }
  if (totalBytes > maxAnnotationKibibytes * 1024) {
    reporter.reject(t`all annotations together can have at most ${maxAnnotationKibibytes} KiB`)
  }
}

/** Only one owner can be the controller. */
function validateOwners({ ownerReferences = [] }: DecodedMetadata, reporter: FaultReporter): void {
  const [, secondController] = ownerReferences.filter(({ controller }) => controller)
  if (!secondController) return
  reporter.reject(
    explainDuplicateValue(),
    'ownerReferences',
    ownerReferences.indexOf(secondController),
    'controller',
  )
}

function validateFinalizers(finalizers: readonly string[] = [], reporter: FaultReporter): void {
  if (!finalizers.every(isValidFinalizer))
    reporter.reject(t`use names such as example.com/cleanup`, 'finalizers')
  if (finalizers.includes('foregroundDeletion') && finalizers.includes('orphan')) {
    reporter.reject(explainNotAllowedWith('orphan'), 'finalizers', finalizers.indexOf('foregroundDeletion'))
  }
}

function isValidFinalizer(name: string): boolean {
  const formatFault = checkLabelKeyFormat(name)
  if (formatFault) return false
  const hasDomain = name.includes('/')
  return hasDomain || builtInFinalizers.includes(name)
}
