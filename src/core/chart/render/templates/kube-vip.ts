import { marshalGoJson, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject, type Json, type JsonArray, type JsonObject } from '../../../text/json.ts'
import { HelmError } from '../context.ts'

// If kube-vip is enabled, the chart adds network capabilities to the control plane's container. This file
// reproduces that, including the errors that Helm reports for malformed values.

export const securityContextSetting = 'controlPlane.statefulSet.security.containerSecurityContext'
const securityContextPath = securityContextSetting.split('.')

/**
 * Appends the capabilities that kube-vip needs to those of a security context, without duplicates.
 * @throws TemplateError if the user's capabilities have the wrong type
 */
export function addKubeVipCapabilities(securityContext: Json | undefined): JsonObject {
  const context = requireMap(securityContext, securityContextPath)
  const userCapabilities = context['capabilities']
  const capabilities = isTruthyInGo(userCapabilities)
    ? requireMap(userCapabilities, [...securityContextPath, 'capabilities'])
    : {}
  const capabilityNames = [...readAddedCapabilities(capabilities['add']), 'NET_ADMIN', 'NET_RAW']
  return { ...context, capabilities: { ...capabilities, add: removeDuplicates(capabilityNames) } }
}

function readAddedCapabilities(add: Json | undefined): JsonArray {
  if (!isTruthyInGo(add)) return []
  if (Array.isArray(add)) return add as JsonArray
  throw new HelmError('render', 'cannot concat this type as a list', [
    ...securityContextPath,
    'capabilities',
    'add',
  ])
}

function requireMap(value: Json | undefined, path: readonly string[]): JsonObject {
  if (isObject(value)) return value
  throw new HelmError('render', 'wrong type for value; expected map[string]interface {}', path)
}

/** Keeps the first of equal items, like sprig's `uniq`. */
function removeDuplicates(items: JsonArray): JsonArray {
  const seen = new Map<string, Json>()
  for (const item of items) {
    const key = marshalGoJson(item)
    if (!seen.has(key)) seen.set(key, item)
  }
  return [...seen.values()]
}
