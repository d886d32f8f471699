import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { type Body, parseHclBody, blankHclBlockComments } from './hcl.ts'
import { findReleasesInObjects } from './object-releases.ts'
import type { ImportOptions } from './result.ts'
import { resolveWholeValueReferences, type TerraformValuesByName } from './terraform-defaults.ts'

const resourceHeader =
  /^[ \t]*resource[ \t]+"(kubernetes_manifest|loft_virtual_cluster(?:_instance|_template)?)"[ \t]+"[^"\n]*"[ \t]*\{/gm

/**
 * Finds the releases in Kubernetes objects that are written in Terraform: `kubernetes_manifest`, and the
 * resources of the provider for vCluster Platform. Source: docs/resources of
 * hashicorp/terraform-provider-kubernetes and loft-sh/terraform-provider-loft.
 */
export function findTerraformObjectReleases(
  text: string,
  { objectsFromOtherFiles: otherObjects }: Pick<ImportOptions, 'objectsFromOtherFiles'>,
  getDefaults: () => TerraformValuesByName,
): readonly FoundRelease[] {
  if (!text.includes('resource')) return []
  const document = { text, linesBefore: 0 }
  const objects: JsonObject[] = []
  let consumedOffset = 0
  for (const { index, 0: header, 1: type = '' } of blankHclBlockComments(text).matchAll(resourceHeader)) {
    if (index < consumedOffset) continue
    const block = parseHclBody(text, index + header.length)
    if (!block) break
    consumedOffset = block.end
    const object = toKubernetesObject(type, block.body, getDefaults)
    if (isObject(object)) objects.push(object)
  }
  const placedObjects = objects.map((object) => ({ object, path: [], document, documentValue: object }))
  // The text is not YAML, so the values have no place in it.
  return findReleasesInObjects(placedObjects, otherObjects).flatMap((result) =>
    result.ok ? [{ ...result, valuesText: null, valuesOrigin: null }] : [],
  )
}

function toKubernetesObject(
  type: string,
  body: Body,
  getDefaults: () => TerraformValuesByName,
): Json | undefined {
  if (type === 'kubernetes_manifest') return body.attributes['manifest']
  const fields = toObjectFields(body)
  const apiVersion = 'management.loft.sh/v1'
  if (type.endsWith('_instance')) return { ...fields, apiVersion, kind: 'VirtualClusterInstance' }
  if (type.endsWith('_template')) return { ...fields, apiVersion, kind: 'VirtualClusterTemplate' }
  // `loft_virtual_cluster` has flat arguments instead of the fields of the object.
  const getField = (name: string): Json => getAtPath(fields, [name]) ?? null
  const helmRelease = {
    chart: { name: getField('chartName'), version: getField('chartVersion') },
    values: resolveWholeValueReferences(getField('values'), getDefaults),
  }
  return {
    apiVersion,
    kind: 'VirtualCluster',
    metadata: { name: getField('name'), namespace: getField('namespace') },
    spec: { helmRelease },
  }
}

const toCamelCase = (name: string): string =>
  name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())

/**
 * Converts arguments and nested blocks to fields in camel case. The repeated `versions` blocks become a list.
 */
function toObjectFields({ attributes, blocks }: Body): JsonObject {
  const versions = blocks.filter(({ name }) => name === 'versions').map(({ body }) => toObjectFields(body))
  const otherBlocks = blocks
    .filter(({ name }) => name !== 'versions')
    .map(({ name, body }) => [name, toObjectFields(body)] as const)
  return {
    ...Object.fromEntries(
      [...Object.entries(attributes), ...otherBlocks].map(([name, value]) => [toCamelCase(name), value]),
    ),
    ...(versions.length > 0 && { versions }),
  }
}
