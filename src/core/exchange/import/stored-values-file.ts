import type { JsonObject } from '../../text/json.ts'
import { readValues } from '../../text/values/yaml.ts'
import { readNonEmptyText } from './found-release.ts'
import { readDecodedDataKey } from './references.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

/** Reads a values file that is stored in a ConfigMap or Secret. Returns null for other objects. */
export const storedValuesFileReader: ReleaseReader = (placedObject) => {
  const { object } = placedObject
  const kind = object['kind']
  if (kind !== 'ConfigMap' && kind !== 'Secret') return null
  const valuesFile = findValuesFile(object)
  if (!valuesFile) return null
  const { dataField, fileName } = valuesFile
  const description = {
    kind: 'helm-chart',
    title: `${kind} ${readNonEmptyText(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: { name: null, version: null, versionSource: '' },
    release: {},
    notes: [],
  } as const

  const isBase64 = kind === 'Secret' && dataField === 'data'
  if (!isBase64)
    return buildRelease(placedObject, {
      ...description,
      layers: { mainValuesSource: { path: [dataField, fileName] } },
    })

  const decodedText = readDecodedDataKey(object, fileName) ?? ''
  const parsed = readValues(decodedText)
  if (!parsed.ok || Object.keys(parsed.values).length === 0) return null
  return buildRelease(placedObject, {
    ...description,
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
