import { namePath, namespacePath } from '../read-folder.ts'
import {
  getTraced,
  itemsIn,
  mapIn,
  setInMap,
  textIn,
  type TracedMap,
  tracedMap,
  type TracedScalar,
  type TracedText,
} from '../traced.ts'
import { type Configuration, type FieldSpec, fitsType, mapField } from './configuration.ts'
import {
  addToMetadata,
  changed,
  chartKind,
  groupVersionKind,
  isClusterWide,
  type Resource,
} from './resource.ts'

/** Applies the namespace of a kustomization, and its additions to names, labels and annotations. */
export function transformObjects(
  resources: readonly Resource[],
  kustomization: TracedMap,
  configuration: Configuration,
): readonly Resource[] {
  const namespace = textIn(kustomization, ['namespace'])
  const prefix = textIn(kustomization, ['namePrefix'])
  const suffix = textIn(kustomization, ['nameSuffix'])
  const additions = additionsIn(kustomization)
  if (!namespace && !prefix && !suffix && additions.length === 0) return resources
  return resources.map((resource) => {
    const moved = namespace
      ? changed(resource, withNamespace(resource.object, namespace, configuration))
      : resource
    const prefixed = withAffix(moved, 'prefixes', prefix, configuration.prefixes)
    const result = withAffix(prefixed, 'suffixes', suffix, configuration.suffixes)
    const object = additions.reduce(addToMetadata, result.object)
    return object === result.object ? result : { ...result, object }
  })
}

function withNamespace(object: TracedMap, namespace: TracedText, { namespaces }: Configuration): TracedMap {
  const { kind } = groupVersionKind(object)
  const path = kind === 'Namespace' ? namePath : namespacePath
  const own = textIn(object, path)
  // A chart is rendered in the namespace that is nearest to it, and its objects stay there.
  const isKept = kind === chartKind ? own !== null : kind !== 'Namespace' && isClusterWide(object)
  // Even if the text is the same, this line decides.
  const moved = isKept ? object : setInMap(object, path, namespace)
  return atFields(moved, namespaces, () => namespace)
}

/** Kinds whose names Kustomize keeps. */
const fixedNames = new Set(['Namespace', 'CustomResourceDefinition', 'APIService', chartKind])

function withAffix(
  resource: Resource,
  field: 'prefixes' | 'suffixes',
  text: TracedText | null,
  specs: readonly FieldSpec[],
): Resource {
  if (!text || fixedNames.has(groupVersionKind(resource.object).kind)) return resource
  const add = (scalar: TracedScalar): TracedScalar => ({
    ...text,
    value: field === 'prefixes' ? `${text.value}${scalar.value}` : `${scalar.value}${text.value}`,
  })
  const name = textIn(resource.object, namePath)
  const object = name ? setInMap(resource.object, namePath, add(name)) : resource.object
  return { ...changed(resource, atFields(object, specs, add)), [field]: [...resource[field], text.value] }
}

function atFields(
  object: TracedMap,
  specs: readonly FieldSpec[],
  change: (scalar: TracedScalar) => TracedScalar,
): TracedMap {
  if (specs.length === 0) return object
  const type = groupVersionKind(object)
  return specs
    .filter((spec) => fitsType(spec, type))
    .reduce((result, { path, isCreated }) => {
      if (isCreated && !getTraced(result, path))
        return setInMap(result, path, change({ kind: 'scalar', value: '', at: object.at }))
      const next = mapField(result, path, change)
      return next.kind === 'map' ? next : result
    }, object)
}

/** Labels and annotations for all objects, as maps with these two fields. */
function additionsIn(kustomization: TracedMap): readonly TracedMap[] {
  const { at } = kustomization
  const pairs = [
    ['labels', mapIn(kustomization, ['commonLabels'])] as const,
    ...itemsIn(kustomization, ['labels']).map((item) => ['labels', getTraced(item, ['pairs'])] as const),
    ['annotations', mapIn(kustomization, ['commonAnnotations'])] as const,
  ]
  return pairs.flatMap(([field, map]) => (map?.kind === 'map' ? [tracedMap(at, [[field, map]])] : []))
}
