import { getTracedValue, getTracedItems, type TracedValue, type TracedMap } from '../traced.ts'
import { BuildError } from './resource.ts'

// Kustomize rejects a kustomization.yaml with an unknown field. This module does the same check.

/** Splits a text into lower-case names, because Go ignores the case of field names. */
const toNameSet = (text: string): ReadonlySet<string> => new Set(text.toLowerCase().split(/\s+/))

/** Source: kubernetes-sigs/kustomize, api/types. */
const topLevelFields = toNameSet(
  `apiVersion kind metadata openapi namePrefix nameSuffix namespace commonLabels labels commonAnnotations patchesStrategicMerge
  patchesJson6902 patches images imageTags replacements replicas vars sortOptions resources components crds bases configMapGenerator
  secretGenerator helmGlobals helmCharts helmChartInflationGenerator generatorOptions configurations generators transformers validators
  inventory buildMetadata`,
)
const patchFields = toNameSet('path patch target options')
const targetFields = toNameSet('group version kind name namespace labelSelector annotationSelector')
const generatorFields = toNameSet('name namespace behavior literals files envs env options')
const itemFieldsByListField = {
  patches: patchFields,
  patchesJson6902: patchFields,
  configMapGenerator: generatorFields,
  secretGenerator: new Set([...generatorFields, 'type']),
}

/** @throws BuildError if a kustomization has a field that Kustomize does not know */
export function rejectUnknownKustomizationFields(kustomization: TracedMap): void {
  rejectUnknownFields(kustomization, topLevelFields)
  for (const [listField, itemFields] of Object.entries(itemFieldsByListField)) {
    for (const item of getTracedItems(kustomization, [listField])) {
      rejectUnknownFields(item, itemFields)
      rejectUnknownFields(getTracedValue(item, ['target']), targetFields)
    }
  }
}

function rejectUnknownFields(node: TracedValue | undefined, knownFields: ReadonlySet<string>): void {
  if (node?.kind !== 'map') return
  for (const [field, { location }] of node.entries) {
    if (!knownFields.has(field.toLowerCase())) {
      throw new BuildError(`${location.file}:${location.line}: unknown field "${field}"`)
    }
  }
}
