import { getTracedValue, getTracedItems, type TracedValue, type TracedMap } from '../traced.ts'
import { BuildError } from './resource.ts'

// Kustomize rejects a kustomization.yaml with an unknown field. This module does the same check.

/** Splits a text into lower-case names, because Go ignores the case of field names. */
const toNameSet = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().split(/\s+/))

/** Source: kubernetes-sigs/kustomize, api/types. */
const topFields = toNameSet(
  `apiVersion kind metadata openapi namePrefix nameSuffix namespace commonLabels labels commonAnnotations patchesStrategicMerge
  patchesJson6902 patches images imageTags replacements replicas vars sortOptions resources components crds bases configMapGenerator
  secretGenerator helmGlobals helmCharts helmChartInflationGenerator generatorOptions configurations generators transformers validators
  inventory buildMetadata`,
)
const patchFields = toNameSet('path patch target options')
const targetFields = toNameSet('group version kind name namespace labelSelector annotationSelector')
const generatorFields = 'name namespace behavior literals files envs env options'
const itemFields = {
  patches: patchFields,
  patchesJson6902: patchFields,
  configMapGenerator: toNameSet(generatorFields),
  secretGenerator: toNameSet(`${generatorFields} type`),
}

/** @throws BuildError if a kustomization has a field that Kustomize does not know */
export function requireKnownFields(kustomization: TracedMap): void {
  requireFields(kustomization, topFields)
  for (const [listField, fields] of Object.entries(itemFields))
    for (const item of getTracedItems(kustomization, [listField])) {
      requireFields(item, fields)
      requireFields(getTracedValue(item, ['target']), targetFields)
    }
}

function requireFields(node: TracedValue | undefined, knownFields: ReadonlySet<string>): void {
  for (const [key, { location }] of node?.kind === 'map' ? node.entries : [])
    if (!knownFields.has(key.toLowerCase()))
      throw new BuildError(`${location.file}:${location.line}: unknown field "${key}"`)
}
