import { marshalGoJson, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject, type Json, type JsonArray, type JsonObject } from '../../../text/json.ts'
import { HelmError } from '../context.ts'

// If kube-vip is enabled, the chart adds network capabilities to the control plane's container. This file
// reproduces that, including the errors that Helm reports for malformed values.

export const containerSecurityContextPath = 'controlPlane.statefulSet.security.containerSecurityContext'
const securityContextKeys = containerSecurityContextPath.split('.')
const capabilitiesKeys = [...securityContextKeys, 'capabilities']

/**
 * Appends the capabilities that kube-vip needs to the `add` list of a security context, without duplicates.
 * @throws HelmError if a value has the wrong type, with the message that Helm reports when it renders the
 *   chart
 */
export function addKubeVipCapabilities(userSecurityContext: Json | undefined): JsonObject {
  const securityContext = requireMap(userSecurityContext, securityContextKeys)
  const userCapabilities = securityContext['capabilities']
  const capabilities = isTruthyInGo(userCapabilities) ? requireMap(userCapabilities, capabilitiesKeys) : {}
  const addList = removeDuplicates([...readUserAddList(capabilities), 'NET_ADMIN', 'NET_RAW'])
  return { ...securityContext, capabilities: { ...capabilities, add: addList } }
}

function readUserAddList(capabilities: JsonObject): JsonArray {
  const addList = capabilities['add']
  if (!isTruthyInGo(addList)) return []
  if (Array.isArray(addList)) return addList as JsonArray
  throw new HelmError('render', 'cannot concat this type as a list', [...capabilitiesKeys, 'add'])
}

function requireMap(value: Json | undefined, path: readonly string[]): JsonObject {
  if (isObject(value)) return value
  throw new HelmError('render', 'wrong type for value; expected map[string]interface {}', path)
}

/** Keeps the first of equal items, like sprig's `uniq`. */
function removeDuplicates(items: JsonArray): JsonArray {
  const itemsByJson = new Map<string, Json>()
  for (const item of items) {
    const json = marshalGoJson(item)
    if (!itemsByJson.has(json)) itemsByJson.set(json, item)
  }
  return [...itemsByJson.values()]
}
