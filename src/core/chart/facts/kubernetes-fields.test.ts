import { expect, it } from 'vitest'
import { chartMinorsNewestFirst, type Catalog } from '../catalog/catalog.ts'
import { loadCatalog } from '../catalog/load-catalog.ts'
import { findChartSetting } from '../catalog/fields.ts'
import {
  formatWildcardPath,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
  readSchemaType,
} from '../catalog/schema.ts'
import { parseKubernetesType } from './kubernetes-types.ts'
import { isObject } from '../../text/json.ts'
import { kubernetesTypesBySetting } from './kubernetes-fields.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'
import { resolveReferenceToTypeText, getKubernetesValueKind } from './kubernetes-type-lookup.ts'

/**
 * Places without a schema that Kubernetes does not define: free-form values, or the configuration of another
 * project.
 */
const leftFree: readonly (readonly [pattern: RegExp, why: string])[] = [
  [/^global$/, 'the user decides'],
  [/^external\.\*$/, 'settings of the platform before 0.21'],
  [/^plugins?\.\*\.config$/, 'a plugin decides'],
  [/^controlPlane\.advanced\.registry\.config$/, 'configuration of the registry'],
  [/^controlPlane\.tlsRoute\.(spec|parentRefs\[\])$/, 'Gateway API, not part of Kubernetes'],
  [/^deploy\.argoCD\.applications\[\]\./, 'Argo CD'],
  [/^deploy\.stacks\[\]\./, 'Argo CD and vCluster Platform'],
  [/^deploy\.kubeProxy\.config$/, 'configuration of kube-proxy'],
  [/^privateNodes\.kubelet\.config$/, 'configuration of the kubelet'],
  [/^experimental\.nodeMonitors\[\]\./, 'Prometheus operator'],
  [/^experimental\.genericSync\..*\.(value|equal|notEqual)$/, 'a value of any object'],
  [/^integrations\.netris$/, 'settings of Netris'],
]

/** Every place of a chart version that its schema does not restrict. */
function* freePlaces(catalog: Catalog, place: ChartSchemaNode): Generator<string> {
  const { schema, wildcardPath } = place
  const type = readSchemaType(schema)
  const properties = isObject(schema['properties']) ? Object.keys(schema['properties']) : []
  const isOpen = type === 'object' && properties.length === 0 && schema['additionalProperties'] !== false
  if (type === 'any' || (isOpen && !isObject(schema['additionalProperties'])))
    yield formatWildcardPath(wildcardPath)
  const unnamed: string[] = []
  if (type === 'array') unnamed.push('[]')
  else if (isObject(schema['additionalProperties'])) unnamed.push('*')
  for (const segment of [...properties, ...unnamed]) {
    const below = getChildSchemaNode(catalog, place, segment)
    if (below) yield* freePlaces(catalog, below)
  }
}

const isDecided = (place: string): boolean =>
  Object.keys(kubernetesTypesBySetting).some(
    (field) => place === field || place.startsWith(`${field}.`) || place.startsWith(`${field}[`),
  )

it.each(endsOf(chartMinorsNewestFirst))('covers every free-form place of %s', async (minor) => {
  const catalog = (await loadCatalog(minor)) as Catalog
  const places = [...freePlaces(catalog, getRootSchemaNode(catalog))]
  expect(places.length).toBeGreaterThan(40)
  const open = places.filter((place) => !isDecided(place) && !leftFree.some(([exp]) => exp.test(place)))
  expect(open).toEqual([])
})

it('uses only existing types and paths', async () => {
  const catalogs = await Promise.all(chartMinorsNewestFirst.map((minor) => loadCatalog(minor)))
  const fields = Object.entries(kubernetesTypesBySetting)
  const isKnown = (type: string): boolean => {
    const { name, itemTypeText } = parseKubernetesType(type)
    return itemTypeText ? isKnown(itemTypeText) : getKubernetesValueKind(parseKubernetesType(name)) !== 'any'
  }
  expect(fields.filter(([, type]) => !isKnown(resolveReferenceToTypeText(type) ?? 'any'))).toEqual([])
  const isTaken = (field: string): boolean => {
    const path = field.replaceAll('[]', '.0').split('.')
    return catalogs.some((catalog) => catalog && findChartSetting(catalog, path))
  }
  expect(fields.filter(([field]) => !isTaken(field))).toEqual([])
})
