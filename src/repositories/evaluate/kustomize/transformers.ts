import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getTracedValue,
  getTracedItems,
  getTracedMap,
  setInTracedMap,
  getTracedString,
  type TracedMap,
  createTracedMap,
  type TracedScalar,
  type TracedString,
} from '../traced.ts'
import { type Configuration, type FieldSpec, fitsType, mapField } from './configuration.ts'
import {
  addLabelsAndAnnotations,
  updateResource,
  helmChartPlaceholderKind,
  parseGroupVersionKind,
  isClusterWide,
  type Resource,
} from './resource.ts'

/**
 * Applies the `namespace`, `namePrefix`, `nameSuffix`, labels and annotations of a kustomization to its
 * objects.
 */
export function transformObjects(
  resources: readonly Resource[],
  kustomization: TracedMap,
  configuration: Configuration,
): readonly Resource[] {
  const namespace = getTracedString(kustomization, ['namespace'])
  const prefix = getTracedString(kustomization, ['namePrefix'])
  const suffix = getTracedString(kustomization, ['nameSuffix'])
  const additions = listMetadataAdditions(kustomization)
  if (!namespace && !prefix && !suffix && additions.length === 0) return resources
  return resources.map((resource) => {
    const withNewNamespace = namespace
      ? updateResource(resource, setNamespace(resource.object, namespace, configuration))
      : resource
    const withPrefix = addAffix(withNewNamespace, 'prefixes', prefix, configuration.prefixes)
    const result = addAffix(withPrefix, 'suffixes', suffix, configuration.suffixes)
    const object = additions.reduce(addLabelsAndAnnotations, result.object)
    return object === result.object ? result : { ...result, object }
  })
}

function setNamespace(object: TracedMap, namespace: TracedString, { namespaces }: Configuration): TracedMap {
  const { kind } = parseGroupVersionKind(object)
  const path = kind === 'Namespace' ? metadataNamePath : metadataNamespacePath
  const currentNamespace = getTracedString(object, path)
  // A chart is rendered in the namespace that is nearest to it, and its objects stay there.
  const keepsNamespace =
    kind === helmChartPlaceholderKind
      ? currentNamespace !== null
      : kind !== 'Namespace' && isClusterWide(object)
  // The namespace is set even if its text is the same, because this line now determines it.
  const withNewNamespace = keepsNamespace ? object : setInTracedMap(object, path, namespace)
  return changeConfiguredFields(withNewNamespace, namespaces, () => namespace)
}

/** Kinds whose names Kustomize keeps. */
const kindsWithFixedNames = new Set([
  'Namespace',
  'CustomResourceDefinition',
  'APIService',
  helmChartPlaceholderKind,
])

function addAffix(
  resource: Resource,
  field: 'prefixes' | 'suffixes',
  text: TracedString | null,
  specs: readonly FieldSpec[],
): Resource {
  if (!text || kindsWithFixedNames.has(parseGroupVersionKind(resource.object).kind)) return resource
  const extendName = (scalar: TracedScalar): TracedScalar => ({
    ...text,
    value: field === 'prefixes' ? `${text.value}${scalar.value}` : `${scalar.value}${text.value}`,
  })
  const name = getTracedString(resource.object, metadataNamePath)
  const object = name ? setInTracedMap(resource.object, metadataNamePath, extendName(name)) : resource.object
  return {
    ...updateResource(resource, changeConfiguredFields(object, specs, extendName)),
    [field]: [...resource[field], text.value],
  }
}

function changeConfiguredFields(
  object: TracedMap,
  specs: readonly FieldSpec[],
  change: (scalar: TracedScalar) => TracedScalar,
): TracedMap {
  if (specs.length === 0) return object
  const type = parseGroupVersionKind(object)
  return specs
    .filter((spec) => fitsType(spec, type))
    .reduce((result, { path, createsIfMissing }) => {
      if (createsIfMissing && !getTracedValue(result, path))
        return setInTracedMap(result, path, change({ kind: 'scalar', value: '', location: object.location }))
      const updatedObject = mapField(result, path, change)
      return updatedObject.kind === 'map' ? updatedObject : result
    }, object)
}

/** Lists the labels and annotations for all objects, each as a map with the key `labels` or `annotations`. */
function listMetadataAdditions(kustomization: TracedMap): readonly TracedMap[] {
  const { location } = kustomization
  const pairs = [
    ['labels', getTracedMap(kustomization, ['commonLabels'])] as const,
    ...getTracedItems(kustomization, ['labels']).map(
      (item) => ['labels', getTracedValue(item, ['pairs'])] as const,
    ),
    ['annotations', getTracedMap(kustomization, ['commonAnnotations'])] as const,
  ]
  return pairs.flatMap(([field, map]) =>
    map?.kind === 'map' ? [createTracedMap(location, [[field, map]])] : [],
  )
}
