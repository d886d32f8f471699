import type { JsonObject } from '../../text/json.ts'
import { readValues } from '../../text/values/yaml.ts'
import { readNonEmptyText } from './found-release.ts'
import { readDecodedDataKey } from './references.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

// Imports a values file that is stored in a ConfigMap or Secret, under a key such as `values.yaml`.

/** Returns null unless the object is a ConfigMap or Secret with a values file. */
export const readStoredValuesFile: ReleaseReader = (objectInDocument) => {
  const { object } = objectInDocument
  const objectKind = object['kind']
  if (objectKind !== 'ConfigMap' && objectKind !== 'Secret') return null
  const valuesFile = findValuesFile(object)
  if (!valuesFile) return null
  const { dataField, fileName } = valuesFile
  const commonFields = {
    // The import has no kind of its own for these objects, so they get the general one.
    kind: 'helm-chart',
    title: `${objectKind} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: { name: null, version: null, versionSource: '' },
    release: {},
    notes: [],
  } as const

  const isBase64 = objectKind === 'Secret' && dataField === 'data'
  if (!isBase64)
    return buildRelease(objectInDocument, {
      ...commonFields,
      layers: { mainValuesSource: { path: [dataField, fileName] } },
    })

  // The values have no path in the text, so the Secret is recorded as the object that they come from.
  const decodedText = readDecodedDataKey(object, fileName) ?? ''
  const parsed = readValues(decodedText)
  if (!parsed.ok || Object.keys(parsed.values).length === 0) return null
  return buildRelease(objectInDocument, {
    ...commonFields,
    layers: { mainValuesSource: { decodedValues: parsed.values } },
    valuesSourceObjects: [object],
  })
}

const valuesFileNames = ['values.yaml', 'vcluster.yaml', 'values.yml', 'values']

function findValuesFile(
  object: JsonObject,
): { readonly dataField: string; readonly fileName: string } | null {
  for (const dataField of ['data', 'stringData']) {
    const fileName = valuesFileNames.find((name) => readNonEmptyText(object, [dataField, name]) !== null)
    if (fileName !== undefined) return { dataField, fileName }
  }
  return null
}
