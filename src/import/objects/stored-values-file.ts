import type { JsonObject } from '../../core/text/json.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { readNonEmptyText } from '../found-release.ts'
import { readDecodedDataKey } from './references.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

// Imports a values file that is stored in a ConfigMap or Secret, under a key such as `values.yaml`.

const valuesFileNames = ['values.yaml', 'vcluster.yaml', 'values.yml', 'values']

/** Returns null unless the object is a ConfigMap or Secret with a values file. */
export const readStoredValuesFile: ReleaseReader = (objectInDocument) => {
  const { object } = objectInDocument
  const objectKind = object['kind']
  if (objectKind !== 'ConfigMap' && objectKind !== 'Secret') return null
  const valuesFile = findValuesFile(object)
  if (!valuesFile) return null
  const { dataField, fileName } = valuesFile
  const commonFields = {
    // The kinds of imported releases include no ConfigMap or Secret, so both count as a plain Helm chart.
    kind: 'helm-chart',
    title: `${objectKind} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: { name: null, version: null, versionSource: '' },
    release: {},
    notes: [],
  } as const

  const isBase64 = objectKind === 'Secret' && dataField === 'data'
  if (!isBase64) {
    // The values are plain text, so `buildRelease` can read them at their path in the object.
    return buildRelease(objectInDocument, {
      ...commonFields,
      layers: { mainValues: { path: [dataField, fileName] } },
      ...(objectKind === 'Secret' && { valuesSourceObjects: [object] }),
    })
  }

  // Values in Base64 cannot be located in the imported text, so the whole Secret is recorded as their source.
  const decodedText = readDecodedDataKey(object, fileName) ?? ''
  const parsed = readValues(decodedText)
  if (!parsed.ok || Object.keys(parsed.values).length === 0) return null
  return buildRelease(objectInDocument, {
    ...commonFields,
    layers: { mainValues: { decodedValues: parsed.values } },
    valuesSourceObjects: [object],
  })
}

function findValuesFile(
  object: JsonObject,
): { readonly dataField: string; readonly fileName: string } | null {
  for (const dataField of ['data', 'stringData']) {
    const fileName = valuesFileNames.find((name) => readNonEmptyText(object, [dataField, name]) !== null)
    if (fileName !== undefined) return { dataField, fileName }
  }
  return null
}
