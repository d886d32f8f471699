import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import {
  checkAnnotations,
  checkLabels,
  type ChecksByType,
  isUnsetField,
  type ObjectLabels,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import { checkDnsSubdomain } from './formats.ts'
import { duplicateValueReason, exactlyOneReason, requiredValueReason, conflictsReason } from './reasons.ts'

// Repeats the API server's validation of volumes and volume claims. Each method is named after the Kubernetes
// type that it checks. `reportFault` ignores an empty reason, which means that the value is valid.

type Fields = Readonly<Record<string, unknown>>

/**
 * Drops an unsupported data source. The API server removes a `dataSource` that is neither a claim nor a
 * snapshot, but only from a claim itself, not from a template.
 */
export function dropUnsupportedDataSource(object: Fields): Fields {
  const { dataSource, ...spec } = object['spec'] as ApiServerDecoded<Core.PersistentVolumeClaimSpec>
  const source = `${dataSource?.apiGroup ?? ''}/${dataSource?.kind}`
  const isSupported = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'].includes(source)
  return isSupported || spec.dataSourceRef ? object : { ...object, spec }
}

export const volumeChecksByType: ChecksByType = {
  Volume(volume: Fields, reportFault) {
    const names = Object.keys(volume).filter((name) => name !== 'name' && volume[name] !== undefined)
    if (names.length > 1) reportFault(exactlyOneReason(names))
  },
  VolumeProjection(source: Fields, reportFault) {
    if (Object.keys(source).length > 1) reportFault(exactlyOneReason(Object.keys(source)))
  },
  ProjectedVolumeSource({ sources = [] }: ApiServerDecoded<Core.ProjectedVolumeSource>, reportFault) {
    const files = sources
      .flatMap(({ secret, configMap, downwardAPI }) => [secret, configMap, downwardAPI])
      .flatMap((projection) => projection?.items ?? [])
    if (new Set(files.map(({ path }) => path)).size < files.length)
      reportFault(duplicateValueReason(), 'sources')
  },
  DownwardAPIVolumeFile(
    { fieldRef, resourceFieldRef }: ApiServerDecoded<Core.DownwardAPIVolumeFile>,
    reportFault,
  ) {
    const hasBothOrNeither = Boolean(fieldRef) === Boolean(resourceFieldRef)
    if (hasBothOrNeither) reportFault(exactlyOneReason(['fieldRef', 'resourceFieldRef']))
    if (resourceFieldRef && !resourceFieldRef.containerName)
      reportFault(requiredValueReason(), 'resourceFieldRef', 'containerName')
    const path = fieldRef?.fieldPath ?? ''
    if (fieldRef && !/^metadata\.(name|namespace|uid|(labels|annotations)(\['.*'\])?)$/.test(path))
      reportFault(t`pods have no field "${path}" for volumes`, 'fieldRef', 'fieldPath')
  },
  ImageVolumeSource({ reference }: { readonly reference?: string }, reportFault, { kubeMinor }) {
    // Before Kubernetes 1.35, image volumes are ignored unless a feature gate is on.
    if (kubeMinor >= 35 && !reference) reportFault.pod(requiredValueReason(), 'reference')
  },
  CSIVolumeSource({ nodePublishSecretRef: secret }: ApiServerDecoded<Core.CSIVolumeSource>, reportFault) {
    if (secret)
      reportFault(
        secret.name ? checkDnsSubdomain(secret.name) : requiredValueReason(),
        'nodePublishSecretRef',
        'name',
      )
  },
  PersistentVolumeClaimTemplate({ metadata = {} }: { readonly metadata?: Fields }, reportFault) {
    const { labels = {}, annotations = {}, ...otherFields } = metadata
    const extraKey = Object.keys(otherFields).find((key) => !isUnsetField(otherFields[key]))
    if (extraKey !== undefined)
      reportFault(t`only labels and annotations are possible here`, 'metadata', extraKey)
    checkLabels(labels as ObjectLabels, reportFault, 'metadata', 'labels')
    checkAnnotations(annotations as ObjectLabels, reportFault, 'metadata', 'annotations')
  },
  PersistentVolumeClaimSpec(claim: ApiServerDecoded<Core.PersistentVolumeClaimSpec>, reportFault) {
    const { accessModes = [], resources = {}, dataSource, dataSourceRef } = claim
    if (accessModes.length === 0) reportFault(requiredValueReason(), 'accessModes')
    else if (accessModes.includes('ReadWriteOncePod') && new Set(accessModes).size > 1)
      reportFault(t`ReadWriteOncePod cannot be combined with other access modes`, 'accessModes')
    if ((resources.requests?.['storage'] ?? 0n) <= 0n)
      reportFault(t`the size must be larger than 0`, 'resources', 'requests', 'storage')
    for (const [name, source] of Object.entries({ dataSource, dataSourceRef })) {
      if (!source) continue
      // Without an API group, the source must be a claim.
      const isValid = source.apiGroup
        ? checkDnsSubdomain(source.apiGroup) === ''
        : source.kind === 'PersistentVolumeClaim'
      if (!isValid) reportFault(conflictsReason('apiGroup'), name)
    }
    // The API server removes a reference to another namespace unless a feature gate is on.
    if (!dataSource || !dataSourceRef || dataSourceRef.namespace) return
    const keys = ['apiGroup', 'kind', 'name'] as const
    if (keys.some((key) => dataSource[key] !== dataSourceRef[key]))
      reportFault(conflictsReason('dataSourceRef'), 'dataSource')
  },
}
