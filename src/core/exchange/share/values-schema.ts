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
      typeof value === 'object' &&
      value !== null &&
      !Array.isArray(value) &&
      findExceededLimit(value, limits) === null,
  )
}

/** `name` is a key that could reach a prototype, and `number` one that JSON cannot store. */
export type ValuesLimit = keyof TreeLimits | 'name' | 'number'

/** Returns the first limit that a JSON tree exceeds, or null. */
export function findExceededLimit(root: Json, limits: TreeLimits): ValuesLimit | null {
  let nodeCount = 0
  const checkNode = (value: Json, depth: number): ValuesLimit | null => {
    nodeCount++
    if (nodeCount > limits.maxNodes) return 'maxNodes'
    if (depth > limits.maxDepth) return 'maxDepth'
    if (typeof value === 'string') return value.length > limits.maxTextLength ? 'maxTextLength' : null
    if (typeof value === 'number') return Number.isFinite(value) ? null : 'number'
    if (typeof value !== 'object' || value === null) return null
    for (const [key, child] of Object.entries(value)) {
      if (key === '__proto__') return 'name'
      const limit = key.length > limits.maxKeyLength ? 'maxKeyLength' : checkNode(child, depth + 1)
      if (limit) return limit
    }
    return null
  }
  return checkNode(root, 0)
}
