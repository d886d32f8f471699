import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { type Body, readBody, withoutHclComments } from './hcl.ts'
import { releasesInObjects } from './object-releases.ts'
import type { ImportOptions } from './result.ts'
import { fillValue, type TerraformDefaults } from './terraform-defaults.ts'

const resource =
  /^[ \t]*resource[ \t]+"(kubernetes_manifest|loft_virtual_cluster(?:_instance|_template)?)"[ \t]+"[^"\n]*"[ \t]*\{/gm

/**
 * The releases in Kubernetes objects that are written in HCL: `kubernetes_manifest`, and the resources of the provider for vCluster
 * Platform. Source: docs/resources of hashicorp/terraform-provider-kubernetes and loft-sh/terraform-provider-loft.
 */
export function terraformObjects(
  text: string,
  { around }: Pick<ImportOptions, 'around'>,
  defaults: () => TerraformDefaults,
): readonly FoundRelease[] {
  if (!text.includes('resource')) return []
  const source = { text, line: 0 }
  const objects: JsonObject[] = []
  let done = 0
  for (const { index, 0: head, 1: type = '' } of withoutHclComments(text).matchAll(resource)) {
    if (index < done) continue
    const read = readBody(text, index + head.length)
    if (!read) break
    done = read.end
    const object = objectOf(type, read.body, defaults)
    if (isObject(object)) objects.push(object)
  }
  const placed = objects.map((object) => ({ object, at: [], source, root: object }))
  // The text is not YAML, so the values have no place in it.
  return releasesInObjects(placed, around).flatMap((found) =>
    found.ok ? [{ ...found, text: null, origin: null }] : [],
  )
}

function objectOf(type: string, body: Body, defaults: () => TerraformDefaults): Json | undefined {
  if (type === 'kubernetes_manifest') return body.attributes['manifest']
  const fields = fieldsOf(body)
  const apiVersion = 'management.loft.sh/v1'
  if (type.endsWith('_instance')) return { ...fields, apiVersion, kind: 'VirtualClusterInstance' }
  if (type.endsWith('_template')) return { ...fields, apiVersion, kind: 'VirtualClusterTemplate' }
  const field = (name: string): Json => get(fields, [name]) ?? null
  const helmRelease = {
    chart: { name: field('chartName'), version: field('chartVersion') },
    values: fillValue(field('values'), defaults, new Set()),
  }
  return {
    apiVersion,
    kind: 'VirtualCluster',
    metadata: { name: field('name'), namespace: field('namespace') },
    spec: { helmRelease },
  }
}

const camelCase = (name: string): string =>
  name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())

/** Arguments and blocks as the fields of an object. */
function fieldsOf({ attributes, blocks }: Body): JsonObject {
  const versions = blocks.filter(({ name }) => name === 'versions').map(({ body }) => fieldsOf(body))
  const single = blocks
    .filter(({ name }) => name !== 'versions')
    .map(({ name, body }) => [name, fieldsOf(body)] as const)
  return {
    ...Object.fromEntries(
      [...Object.entries(attributes), ...single].map(([name, value]) => [camelCase(name), value]),
    ),
    ...(versions.length > 0 && { versions }),
  }
}
