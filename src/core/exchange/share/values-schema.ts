import * as z from 'zod/mini'
import type { Json, JsonObject } from '../../text/json.ts'

// The schemas for the Helm values in a shared link or a draft. They accept any settings, but limit the size
// of the values, because a link may come from a stranger.

interface TreeLimits {
  readonly maxDepth: number
  readonly maxNodes: number
  readonly maxKeyLength: number
  readonly maxTextLength: number
}

export const linkValuesLimits: TreeLimits = {
  maxDepth: 40,
  maxNodes: 20_000,
  maxKeyLength: 1000,
  maxTextLength: 100_000,
}

/** A draft may be as large as any file that the page can open. */
export const draftValuesLimits: TreeLimits = {
  maxDepth: 100,
  maxNodes: 200_000,
  maxKeyLength: 1_048_576,
  maxTextLength: 1_048_576,
}

export const linkValuesSchema = createValuesSchema(linkValuesLimits)
export const draftValuesSchema = createValuesSchema(draftValuesLimits)

function createValuesSchema(limits: TreeLimits) {
  return z.custom<JsonObject>(
    (value) =>
      typeof value === 'object' && value !== null && !Array.isArray(value) && isSafeTree(value, limits),
  )
}

/** Checks whether a JSON tree is within the limits, and has no key that could reach a prototype. */
function isSafeTree(root: Json, limits: TreeLimits): boolean {
  let nodeCount = 0
  const isSafeKey = (key: string): boolean => key !== '__proto__' && key.length <= limits.maxKeyLength
  const isSafeNode = (value: Json, depth: number): boolean => {
    nodeCount++
    if (nodeCount > limits.maxNodes || depth > limits.maxDepth) return false
    if (typeof value === 'string') return value.length <= limits.maxTextLength
    if (typeof value === 'number') return Number.isFinite(value)
    if (typeof value !== 'object' || value === null) return true
    return Object.entries(value).every(([key, child]) => isSafeKey(key) && isSafeNode(child, depth + 1))
  }
  return isSafeNode(root, 0)
}
