import {
  affinityListKeys,
  getAtPath,
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  asList,
  listPossibleNodeProvisioners,
  setAtPath,
  spotLabels,
  unsetAtPath,
  type Platform,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'
import { parseLabelOrTaint } from './node-pool.ts'

// Keeps pods off spot nodes. Regular nodes often have no label for their capacity type, so a node selector
// cannot exclude spot nodes. That needs a node affinity with NotIn.

const termsPath = ['nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms']

/** Checks whether an affinity has any required node selector term. */
export const hasRequiredNodeAffinity = (affinity: Json | undefined): boolean => listTerms(affinity).length > 0

/**
 * Checks whether every term excludes a known spot label. A node needs to match only one term, so a single
 * term without such an exclusion would admit spot nodes.
 */
export function doesAffinityAvoidSpotNodes(affinity: Json | undefined): boolean {
  const terms = listTerms(affinity)
  return terms.length > 0 && terms.every((term) => listExpressions(term).some(excludesKnownSpotLabel))
}

/**
 * Removes the `matchExpressions` of all required terms. Their `matchFields` and all other affinities stay.
 */
export const withoutNodeMatchExpressions = (affinity: Json | undefined): Json | undefined =>
  updateExpressionsOfAllTerms(affinity, () => [])

/**
 * Excludes the spot nodes of a platform. Earlier exclusions of known spot labels are replaced, including
 * those of other platforms. `isAutoMode` selects the labels of EKS Auto Mode or GKE Autopilot.
 */
export function withSpotNodesExcluded(
  affinity: Json | undefined,
  platform: Platform | null,
  { isAutoMode = false } = {},
): Json | undefined {
  // Each tool that creates nodes, such as Karpenter, has its own labels for spot nodes.
  const nodeProvisioners = listPossibleNodeProvisioners(platform, { isAutoMode })
  const spotValueByKey = new Map(
    nodeProvisioners.flatMap((provisioner) => Object.entries(provisioner.spotLabels)),
  )
  return updateExpressionsOfAllTerms(affinity, (expressions) => {
    const spotExclusions = [...spotValueByKey].map(([key, value]) => buildNotInExpression(key, value))
    const otherExpressions = expressions.filter((expression) => !excludesKnownSpotLabel(expression))
    return [...spotExclusions, ...otherExpressions]
  })
}

/**
 * Reads and writes a spot node label that the user enters, such as `lifecycle=spot`, on platforms whose
 * labels we do not know.
 */
export const customSpotLabelLens: Lens = {
  // The name only has to be unique among the lenses of the affinity. It is not written to the values.
  partName: 'SPOT',
  type: 'string',
  read: (affinity) => {
    const [firstTerm] = listTerms(affinity)
    const exclusion = listExpressions(firstTerm).find(excludesCustomLabel)
    return exclusion ? formatExcludedLabel(exclusion) : undefined
  },
  write: (affinity, text) =>
    updateExpressionsOfAllTerms(affinity, (expressions) => {
      const oldExclusion = expressions.find(excludesCustomLabel)
      const otherExpressions = expressions.filter((expression) => expression !== oldExclusion)
      const newExclusion = parseLabelToExclusion(toNonEmptyTextOr(text, ''))
      return newExclusion ? [...otherExpressions, newExclusion] : otherExpressions
    }),
  findValidationError: (text) =>
    parseLabelToExclusion(text) ? null : t`Enter a label such as lifecycle=spot.`,
}

/**
 * Replaces the `matchExpressions` of every required term with the result of `update`. An affinity without
 * terms gets a new one. Whatever ends up empty is removed.
 */
function updateExpressionsOfAllTerms(
  affinity: Json | undefined,
  update: (expressions: readonly JsonObject[]) => JsonArray,
): Json | undefined {
  const oldTerms = hasRequiredNodeAffinity(affinity) ? listTerms(affinity) : [{}]
  const newTerms = oldTerms
    .map((term) => withExpressions(term, update(listExpressions(term))))
    .filter((term) => Object.keys(term).length > 0)
  const oldAffinity = isObject(affinity) ? affinity : {}
  const newAffinity =
    newTerms.length > 0 ? setAtPath(oldAffinity, termsPath, newTerms) : unsetAtPath(oldAffinity, termsPath)
  return Object.keys(newAffinity).length > 0 ? newAffinity : undefined
}

function withExpressions(term: JsonObject, matchExpressions: JsonArray): JsonObject {
  return matchExpressions.length > 0 ? { ...term, matchExpressions } : unsetAtPath(term, ['matchExpressions'])
}

function listTerms(affinity: Json | undefined): readonly JsonObject[] {
  return asList(getAtPath(affinity ?? {}, termsPath)).filter(isObject)
}

function listExpressions(term: JsonObject | undefined): readonly JsonObject[] {
  return asList(term?.['matchExpressions']).filter(isObject)
}

function excludesKnownSpotLabel(expression: JsonObject): boolean {
  const excludedLabel = formatExcludedLabel(expression)
  return [...spotLabels].some(([key, value]) => `${key}=${value}` === excludedLabel)
}

function excludesCustomLabel(expression: JsonObject): boolean {
  return formatExcludedLabel(expression) !== undefined && !excludesKnownSpotLabel(expression)
}

/** Returns `key=value` if an expression excludes exactly one value. */
function formatExcludedLabel({ key, operator, values }: JsonObject): string | undefined {
  const excludesOneValue = operator === 'NotIn' && Array.isArray(values) && values.length === 1
  if (!excludesOneValue) return undefined
  // The only value may have any JSON type, and `join` turns it into text.
  return `${toNonEmptyTextOr(key, '')}=${values.join()}`
}

/** Returns the expression that excludes the label `key=value`, or null for any other text. */
function parseLabelToExclusion(text: string): JsonObject | null {
  const label = parseLabelOrTaint(text)
  if (!label?.value || label.effect) return null
  return buildNotInExpression(label.key, label.value)
}

function buildNotInExpression(key: string, value: string): JsonObject {
  return { key, operator: 'NotIn', values: [value] }
}
