import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import type { FoundRelease } from '../found-release.ts'
import { type HclBody, parseHclBody, blankHclBlockComments } from './hcl.ts'
import { findReleasesInObjects } from '../objects/object-releases.ts'
import type { ImportOptions } from '../result.ts'
import { resolveTopLevelReferences, type TerraformValuesByName } from './terraform-defaults.ts'

// Terraform can create Kubernetes objects that install vCluster, such as a HelmRelease or a
// VirtualClusterInstance. This file converts such resources to the objects that they stand for, and reads the
// releases in them. Source: docs/resources of hashicorp/terraform-provider-kubernetes and
// loft-sh/terraform-provider-loft.

/** Matches `resource "kubernetes_manifest" "name" {`, and the same for the resources of vCluster Platform. */
const resourceHeaderPattern =
  /^[ \t]*resource[ \t]+"(?<resourceType>kubernetes_manifest|loft_virtual_cluster(?:_instance|_template)?)"[ \t]+"[^"\n]*"[ \t]*\{/gm
const underscoreAndLetterPattern = /_(?<letter>[a-z])/g

const platformApiVersion = 'management.loft.sh/v1'

/**
 * Returns the releases of the Kubernetes objects in a Terraform file. Objects with unreadable values are left
 * out.
 */
export function findReleasesInTerraformManifests(
  text: string,
  { objectsFromOtherFiles }: Pick<ImportOptions, 'objectsFromOtherFiles'>,
  getVariablesAndLocals: () => TerraformValuesByName,
): readonly FoundRelease[] {
  if (!text.includes('resource')) return []
  // `findReleasesInObjects` expects objects from YAML documents, so each object is presented as the root of
  // such a document.
  const document = { text, linesBefore: 0 }
  const objects = listKubernetesObjects(text, getVariablesAndLocals)
  const objectsInDocuments = objects.map((object) => ({ object, path: [], document, documentValue: object }))
  const releases = findReleasesInObjects(objectsInDocuments, objectsFromOtherFiles).filter(
    (result) => result.ok,
  )
  // The file is not really YAML, so the text and position of the values are unknown.
  return releases.map((release) => ({ ...release, valuesText: null, valuesOrigin: null }))
}

/** Converts the resources of a file, up to the first one that cannot be parsed. */
function listKubernetesObjects(
  text: string,
  getVariablesAndLocals: () => TerraformValuesByName,
): readonly JsonObject[] {
  const objects: JsonObject[] = []
  let previousResourceEnd = 0
  const headers = blankHclBlockComments(text).matchAll(resourceHeaderPattern)
  for (const header of headers) {
    const isInsidePreviousResource = header.index < previousResourceEnd
    if (isInsidePreviousResource) continue
    const parsedBody = parseHclBody(text, header.index + header[0].length)
    if (!parsedBody) break
    previousResourceEnd = parsedBody.end
    const resourceType = header.groups?.['resourceType'] ?? ''
    const object = toKubernetesObject(resourceType, parsedBody.body, getVariablesAndLocals)
    if (isObject(object)) objects.push(object)
  }
  return objects
}

function toKubernetesObject(
  resourceType: string,
  body: HclBody,
  getVariablesAndLocals: () => TerraformValuesByName,
): Json | undefined {
  if (resourceType === 'kubernetes_manifest') return body.attributes['manifest']
  const fields = toObjectFields(body)
  if (resourceType.endsWith('_instance'))
    return { ...fields, apiVersion: platformApiVersion, kind: 'VirtualClusterInstance' }
  if (resourceType.endsWith('_template'))
    return { ...fields, apiVersion: platformApiVersion, kind: 'VirtualClusterTemplate' }

  // `loft_virtual_cluster` has flat arguments instead of the fields of the object.
  const getField = (name: string): Json => getAtPath(fields, [name]) ?? null
  const helmRelease = {
    chart: { name: getField('chartName'), version: getField('chartVersion') },
    values: resolveTopLevelReferences(getField('values'), getVariablesAndLocals),
  }
  return {
    apiVersion: platformApiVersion,
    kind: 'VirtualCluster',
    metadata: { name: getField('name'), namespace: getField('namespace') },
    spec: { helmRelease },
  }
}

/**
 * Converts arguments and nested blocks to fields in camel case. The repeated `versions` blocks become a list.
 */
function toObjectFields({ attributes, blocks }: HclBody): JsonObject {
  const fieldsByName = new Map<string, Json>()
  const versions: JsonObject[] = []
  for (const [name, value] of Object.entries(attributes)) fieldsByName.set(toCamelCase(name), value)
  for (const { name, body } of blocks) {
    if (name === 'versions') versions.push(toObjectFields(body))
    else fieldsByName.set(toCamelCase(name), toObjectFields(body))
  }
  if (versions.length > 0) fieldsByName.set('versions', versions)
  return Object.fromEntries(fieldsByName)
}

function toCamelCase(snakeCaseName: string): string {
  return snakeCaseName.replaceAll(underscoreAndLetterPattern, (_, letter: string) => letter.toUpperCase())
}
