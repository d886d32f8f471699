import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import {
  type ChecksByKubernetesType,
  isExactlyOneSet,
  isUnsetField,
  type StringMap,
  type UntypedStruct,
  validateAnnotationKeys,
  validateLabels,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { checkDnsSubdomain, type ValidationContext } from './formats.ts'
import {
  explainDuplicateValue,
  explainExactlyOneRequired,
  explainValueIsRequired,
  explainNotAllowedWith,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of volumes and volume claims.

type ClaimSpec = ApiServerDecoded<Core.PersistentVolumeClaimSpec>
type DataSource = ApiServerDecoded<Core.TypedLocalObjectReference>

/** Older versions ignore image volumes unless a feature gate is on. */
const firstKubeMinorWithImageVolumes = 35

/** Matches the fields of a pod that a file can show, such as `metadata.name` or `metadata.labels['app']`. */
const volumeFieldPathPattern = /^metadata\.(name|namespace|uid|(labels|annotations)(\['.*'\])?)$/

export const volumeChecksByType: ChecksByKubernetesType = {
  Volume(volume: UntypedStruct, reporter) {
    const sourceFields = Object.keys(volume).filter(
      (field) => field !== 'name' && volume[field] !== undefined,
    )
    rejectSeveralSources(sourceFields, reporter)
  },
  VolumeProjection(projection: UntypedStruct, reporter) {
    rejectSeveralSources(Object.keys(projection), reporter)
  },
  ProjectedVolumeSource: rejectDuplicateFilePaths,
  DownwardAPIVolumeFile: validateDownwardApiFile,
  ImageVolumeSource: validateImageVolume,
  CSIVolumeSource: validateCsiSecret,
  PersistentVolumeClaimTemplate: validateClaimTemplateMetadata,
  PersistentVolumeClaimSpec(claim: ClaimSpec, reporter) {
    validateAccessModes(claim, reporter)
    validateClaimSize(claim, reporter)
    validateDataSources(claim, reporter)
  },
}

/**
 * Returns a PersistentVolumeClaim without its `dataSource`, if that is neither a claim nor a snapshot and
 * there is no `dataSourceRef`. The API server does the same before it validates. Do not call this for a claim
 * template, which keeps its `dataSource`.
 */
export function dropUnsupportedDataSource(claim: UntypedStruct): UntypedStruct {
  const { dataSource, ...specWithoutSource } = claim['spec'] as ClaimSpec
  const isClaim = !dataSource?.apiGroup && dataSource?.kind === 'PersistentVolumeClaim'
  const isSnapshot =
    dataSource?.apiGroup === 'snapshot.storage.k8s.io' && dataSource.kind === 'VolumeSnapshot'
  if (isClaim || isSnapshot || specWithoutSource.dataSourceRef) return claim
  return { ...claim, spec: specWithoutSource }
}

function rejectSeveralSources(sourceFields: readonly string[], reporter: FaultReporter): void {
  if (sourceFields.length > 1) reporter.reject(explainExactlyOneRequired(sourceFields))
}

function rejectDuplicateFilePaths(
  { sources = [] }: ApiServerDecoded<Core.ProjectedVolumeSource>,
  reporter: FaultReporter,
): void {
  const projections = sources.flatMap(({ secret, configMap, downwardAPI }) => [
    secret,
    configMap,
    downwardAPI,
  ])
  const files = projections.flatMap((projection) => projection?.items ?? [])
  const distinctFilePaths = new Set(files.map(({ path }) => path))
  if (distinctFilePaths.size < files.length) reporter.reject(explainDuplicateValue(), 'sources')
}

function validateDownwardApiFile(
  { fieldRef, resourceFieldRef }: ApiServerDecoded<Core.DownwardAPIVolumeFile>,
  reporter: FaultReporter,
): void {
  if (!isExactlyOneSet(fieldRef, resourceFieldRef))
    reporter.reject(explainExactlyOneRequired(['fieldRef', 'resourceFieldRef']))
  if (resourceFieldRef && !resourceFieldRef.containerName) {
    reporter.reject(explainValueIsRequired(), 'resourceFieldRef', 'containerName')
  }
  if (!fieldRef) return
  const { fieldPath = '' } = fieldRef
  if (!volumeFieldPathPattern.test(fieldPath)) {
    reporter.reject(t`pods have no field "${fieldPath}" for volumes`, 'fieldRef', 'fieldPath')
  }
}

function validateImageVolume(
  { reference }: { readonly reference?: string },
  reporter: FaultReporter,
  { kubeMinor }: ValidationContext,
): void {
  if (kubeMinor >= firstKubeMinorWithImageVolumes && !reference) {
    reporter.atPodCreation().reject(explainValueIsRequired(), 'reference')
  }
}

function validateCsiSecret(
  { nodePublishSecretRef }: ApiServerDecoded<Core.CSIVolumeSource>,
  reporter: FaultReporter,
): void {
  if (!nodePublishSecretRef) return
  const secretName = nodePublishSecretRef.name
  if (secretName) {
    reporter.rejectIfInvalid(checkDnsSubdomain(secretName), 'nodePublishSecretRef', 'name')
  } else {
    reporter.reject(explainValueIsRequired(), 'nodePublishSecretRef', 'name')
  }
}

function validateClaimTemplateMetadata(
  { metadata = {} }: { readonly metadata?: UntypedStruct },
  reporter: FaultReporter,
): void {
  const { labels = {}, annotations = {}, ...otherFields } = metadata
  const forbiddenField = Object.keys(otherFields).find((field) => !isUnsetField(otherFields[field]))
  if (forbiddenField !== undefined) {
    reporter.reject(t`only labels and annotations are possible here`, 'metadata', forbiddenField)
  }
  validateLabels(labels as StringMap, reporter.forField('metadata', 'labels'))
  validateAnnotationKeys(annotations as StringMap, reporter.forField('metadata', 'annotations'))
}

function validateAccessModes({ accessModes = [] }: ClaimSpec, reporter: FaultReporter): void {
  const distinctModes = new Set(accessModes)
  if (distinctModes.size === 0) reporter.reject(explainValueIsRequired(), 'accessModes')
  if (distinctModes.has('ReadWriteOncePod') && distinctModes.size > 1) {
    reporter.reject(t`ReadWriteOncePod cannot be combined with other access modes`, 'accessModes')
  }
}

function validateClaimSize({ resources }: ClaimSpec, reporter: FaultReporter): void {
  // Decoding has parsed the quantity into a bigint.
  const size = resources?.requests?.['storage'] ?? 0n
  if (size <= 0n) reporter.reject(t`the size must be larger than 0`, 'resources', 'requests', 'storage')
}

function validateDataSources({ dataSource, dataSourceRef }: ClaimSpec, reporter: FaultReporter): void {
  for (const [field, source] of Object.entries({ dataSource, dataSourceRef })) {
    if (source && !hasValidApiGroup(source)) reporter.reject(explainNotAllowedWith('apiGroup'), field)
  }
  if (!dataSource || !dataSourceRef) return
  // The API server removes a reference to another namespace unless a feature gate is on.
  if (dataSourceRef.namespace) return
  const isSameSource =
    dataSource.apiGroup === dataSourceRef.apiGroup &&
    dataSource.kind === dataSourceRef.kind &&
    dataSource.name === dataSourceRef.name
  if (!isSameSource) reporter.reject(explainNotAllowedWith('dataSourceRef'), 'dataSource')
}

/** Only a source that is a claim can do without an API group. */
function hasValidApiGroup({ apiGroup, kind }: DataSource): boolean {
  if (!apiGroup) return kind === 'PersistentVolumeClaim'
  const hasFormatFault = checkDnsSubdomain(apiGroup) !== ''
  return !hasFormatFault
}
