import { strToU8 } from 'fflate'
import { t } from '../../../i18n/index.ts'
import type { Config } from '../../config.ts'
import { type LinkContent, linkLimits } from './codecs.ts'
import { linkContentSchema } from './config-schema.ts'
import { findExceededLimit, linkValuesLimits, type ValuesLimit } from './values-schema.ts'

// Says why a link could not be opened, so that the sender knows what to shorten.

const { maxTextLength, maxKeyLength, maxNodes, maxDepth } = linkValuesLimits

const messagesByLimit: Readonly<Record<ValuesLimit, () => string>> = {
  maxTextLength: () => t`A value is too long for a link; the limit is ${maxTextLength} characters.`,
  maxKeyLength: () => t`A key is too long for a link; the limit is ${maxKeyLength} characters.`,
  maxNodes: () => t`There are too many values for a link; the limit is ${maxNodes}.`,
  maxDepth: () => t`The values are too deeply nested for a link; the limit is ${maxDepth} levels.`,
  name: () => t`A link cannot contain the key __proto__.`,
  number: () => t`A link cannot contain the numbers .inf and .nan.`,
}

/** Returns null if the new and the running values are within the limits. */
export function describeExceededValuesLimit({ overrides, cluster }: Config): string | null {
  const limit =
    findExceededLimit(overrides, linkValuesLimits) ??
    findExceededLimit(cluster.previous?.values ?? {}, linkValuesLimits)
  return limit && messagesByLimit[limit]()
}

/** Returns null if the link is within all limits. */
export function describeExceededLimit(content: LinkContent, fragment: string): string | null {
  if (fragment.length > linkLimits.fragment)
    return t`The link has ${fragment.length} characters; the limit is ${linkLimits.fragment}.`
  const byteCount = strToU8(JSON.stringify(content)).length
  if (byteCount > linkLimits.inflated)
    return t`The configuration has ${byteCount} bytes; the limit for a link is ${linkLimits.inflated}.`
  const [issue] = linkContentSchema.safeParse(content).error?.issues ?? []
  if (!issue) return null
  return issue.code === 'too_big'
    ? t`A name, a reason or a number is too large for a link; the limit is ${Number(issue.maximum)}.`
    : t`The configuration contains a name that links do not allow.`
}
