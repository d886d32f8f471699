import type { Path } from '../../../core/text/json.ts'
import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getTracedValue,
  getTracedItems,
  getTracedMap,
  setInTracedMap,
  getTracedString,
  type TracedMap,
  createTracedMapFromFields,
  type TracedScalar,
  type TracedString,
} from '../traced.ts'
import {
  type TransformerConfiguration,
  type FieldSpec,
  matchesGroupVersionKind,
  updateScalarsAtPath,
} from './configuration.ts'
import {
  addLabelsAndAnnotations,
  updateResource,
  helmChartPlaceholderKind,
  parseGroupVersionKind,
  isClusterWide,
  type Resource,
} from './resource.ts'

// Applies the `namespace`, `namePrefix`, `nameSuffix`, labels and annotations of a kustomization to its
// objects. Besides their metadata, Kustomize changes the extra fields that the files under `configurations`
// list.

/**
 * Kustomize adds no prefix or suffix to the names of these kinds. `helmChartPlaceholderKind` is our made-up
 * kind for an entry of `helmCharts`, which we do not render.
 */
const kindsWithFixedNames = new Set([
  'Namespace',
  'CustomResourceDefinition',
  'APIService',
  helmChartPlaceholderKind,
])

type ScalarUpdate = (scalar: TracedScalar) => TracedScalar

/**
 * Returns the resources with the kustomization's namespace, name prefix, name suffix, labels and annotations.
 */
export function transformObjects(
  resources: readonly Resource[],
  kustomization: TracedMap,
  configuration: TransformerConfiguration,
): readonly Resource[] {
  const namespace = getTracedString(kustomization, ['namespace'])
  const prefix = getTracedString(kustomization, ['namePrefix'])
  const suffix = getTracedString(kustomization, ['nameSuffix'])
  const metadataAdditions = listMetadataAdditions(kustomization)
  const changesNothing = !namespace && !prefix && !suffix && metadataAdditions.length === 0
  if (changesNothing) return resources

  return resources.map((originalResource) => {
    let resource = originalResource
    if (namespace) resource = setNamespace(resource, namespace, configuration.namespaceFields)
    if (prefix) resource = addNamePrefix(resource, prefix, configuration.namePrefixFields)
    if (suffix) resource = addNameSuffix(resource, suffix, configuration.nameSuffixFields)
    return addMetadata(resource, metadataAdditions)
  })
}

/** Moves a resource to a namespace. A Namespace object is renamed instead. */
function setNamespace(
  resource: Resource,
  namespace: TracedString,
  extraFields: readonly FieldSpec[],
): Resource {
  let { object } = resource
  const path = findPathToSetNamespace(object)
  // Even an equal namespace is replaced, so that it is traced to the kustomization, which now determines it.
  if (path) object = setInTracedMap(object, path, namespace)
  object = updateExtraFields(object, extraFields, () => namespace)
  return updateResource(resource, object)
}

/** Returns the field that gets a kustomization's `namespace`, or null if the object does not take it. */
function findPathToSetNamespace(object: TracedMap): Path | null {
  const { kind } = parseGroupVersionKind(object)
  if (kind === 'Namespace') return metadataNamePath
  if (kind === helmChartPlaceholderKind) {
    // A chart is rendered in the first namespace that it gets. The namespace of an outer overlay does not
    // change that.
    const hasNamespace = getTracedString(object, metadataNamespacePath) !== null
    return hasNamespace ? null : metadataNamespacePath
  }
  return isClusterWide(object) ? null : metadataNamespacePath
}

function addNamePrefix(
  resource: Resource,
  prefix: TracedString,
  extraFields: readonly FieldSpec[],
): Resource {
  if (hasFixedName(resource)) return resource
  // The new name gets the file and line of the prefix.
  const prepend: ScalarUpdate = (name) => ({ ...prefix, value: `${prefix.value}${name.value}` })
  return { ...updateName(resource, extraFields, prepend), prefixes: [...resource.prefixes, prefix.value] }
}

function addNameSuffix(
  resource: Resource,
  suffix: TracedString,
  extraFields: readonly FieldSpec[],
): Resource {
  if (hasFixedName(resource)) return resource
  // The new name gets the file and line of the suffix.
  const append: ScalarUpdate = (name) => ({ ...suffix, value: `${name.value}${suffix.value}` })
  return { ...updateName(resource, extraFields, append), suffixes: [...resource.suffixes, suffix.value] }
}

function hasFixedName({ object }: Resource): boolean {
  return kindsWithFixedNames.has(parseGroupVersionKind(object).kind)
}

/** Applies `update` to `metadata.name` and to the extra fields. */
function updateName(resource: Resource, extraFields: readonly FieldSpec[], update: ScalarUpdate): Resource {
  let { object } = resource
  const name = getTracedString(object, metadataNamePath)
  if (name) object = setInTracedMap(object, metadataNamePath, update(name))
  return updateResource(resource, updateExtraFields(object, extraFields, update))
}

/** Applies `update` to those of the extra fields that belong to the object's group, version and kind. */
function updateExtraFields(
  object: TracedMap,
  extraFields: readonly FieldSpec[],
  update: ScalarUpdate,
): TracedMap {
  if (extraFields.length === 0) return object
  const objectType = parseGroupVersionKind(object)
  const fieldsOfObject = extraFields.filter((field) => matchesGroupVersionKind(field, objectType))
  let updatedObject = object
  for (const { path, createsIfMissing } of fieldsOfObject) {
    if (createsIfMissing && !getTracedValue(updatedObject, path)) {
      const emptyText: TracedScalar = { kind: 'scalar', value: '', location: object.location }
      updatedObject = setInTracedMap(updatedObject, path, update(emptyText))
    } else {
      // Only scalars are replaced, so the result is still a map.
      updatedObject = updateScalarsAtPath(updatedObject, path, update) as TracedMap
    }
  }
  return updatedObject
}

/**
 * Lists the labels and annotations for all objects, such as `[{ labels: { team: 'a' } }, { annotations: {
 * owner: 'b' } }]`.
 */
function listMetadataAdditions(kustomization: TracedMap): readonly TracedMap[] {
  const { location } = kustomization
  const labelMaps = [
    getTracedMap(kustomization, ['commonLabels']),
    ...getTracedItems(kustomization, ['labels']).map((entry) => getTracedMap(entry, ['pairs'])),
  ].filter((labels) => labels !== null)
  const additions = labelMaps.map((labels) => createTracedMapFromFields(location, { labels }))
  const annotations = getTracedMap(kustomization, ['commonAnnotations'])
  if (annotations) additions.push(createTracedMapFromFields(location, { annotations }))
  return additions
}

function addMetadata(resource: Resource, metadataAdditions: readonly TracedMap[]): Resource {
  const object = metadataAdditions.reduce(addLabelsAndAnnotations, resource.object)
  return object === resource.object ? resource : { ...resource, object }
}
