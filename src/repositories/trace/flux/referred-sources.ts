import { readFluxObjectReference } from '../../../import/objects/flux-helm-call.ts'
import type { Path } from '../../../core/text/json.ts'
import { createTracedFieldReader } from '../traced-fields.ts'
import { getTracedMap, getStringOrEmpty, type TracedMap } from '../traced.ts'
import type { ObjectStore } from './object-store.ts'

// Finds the Flux source, such as a GitRepository or HelmRepository, that a HelmRelease or Kustomization
// refers to.

const sourceReferenceFields = [
  ['spec', 'chartRef'],
  ['spec', 'chart', 'spec', 'sourceRef'],
  ['spec', 'sourceRef'],
]

/** Returns the path of the field with which an object refers to its source. */
export const findSourceReferenceField = (object: TracedMap): Path | undefined =>
  sourceReferenceFields.find((fieldPath) => getTracedMap(object, fieldPath))

/**
 * Lists the sources behind an object, as far as we have them. Usually that is one. If it is a HelmChart, the
 * source of that HelmChart is the second item.
 */
export function listFluxSourceChain(object: TracedMap, store: ObjectStore): readonly TracedMap[] {
  const directSource = findDirectSource(object, store)
  if (!directSource) return []
  if (getStringOrEmpty(directSource, ['kind']) !== 'HelmChart') return [directSource]
  const chartSource = findDirectSource(directSource, store)
  return chartSource ? [directSource, chartSource] : [directSource]
}

function findDirectSource(referrer: TracedMap, store: ObjectStore): TracedMap | undefined {
  const fieldPath = findSourceReferenceField(referrer)
  if (!fieldPath) return undefined
  const reference = readFluxObjectReference(createTracedFieldReader(referrer), ...fieldPath)
  // The store uses the empty string for a namespace that is not set.
  return store.findReferencedObject({ ...reference, namespace: reference.namespace ?? '' }, { referrer })
}
