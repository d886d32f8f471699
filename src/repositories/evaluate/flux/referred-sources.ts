import { readFluxObjectReference } from '../../../core/exchange/import/flux-rules.ts'
import type { Path } from '../../../core/text/json.ts'
import { toObjectFields } from '../traced-fields.ts'
import { getTracedMap, getStringOrEmpty, type TracedMap } from '../traced.ts'
import type { ObjectStore } from './object-store.ts'

// Finds the Flux source, such as a GitRepository or HelmRepository, that a HelmRelease or Kustomization
// refers to.

const referencePaths = [
  ['spec', 'chartRef'],
  ['spec', 'chart', 'spec', 'sourceRef'],
  ['spec', 'sourceRef'],
]

/** Returns the path of the field with which an object refers to its source. */
export const findReferencePath = (object: TracedMap): Path | undefined =>
  referencePaths.find((path) => getTracedMap(object, path))

/** Returns the source of an object, if the host cluster has it. A HelmChart is followed by its own source. */
export function findFluxSources(object: TracedMap, store: ObjectStore): readonly TracedMap[] {
  const source = findSource(object, store)
  if (!source) return []
  const chartSource =
    getStringOrEmpty(source, ['kind']) === 'HelmChart' ? findSource(source, store) : undefined
  return chartSource ? [source, chartSource] : [source]
}

function findSource(object: TracedMap, store: ObjectStore): TracedMap | undefined {
  const path = findReferencePath(object)
  if (!path) return undefined
  const reference = readFluxObjectReference(toObjectFields(object), ...path)
  return store.find({ ...reference, namespace: reference.namespace ?? '' }, object)
}
