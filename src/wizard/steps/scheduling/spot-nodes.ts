import {
  affinityListKeys,
  getAtPath,
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  asList,
  listNodeManagers,
  setAtPath,
  spotLabels,
  unsetAtPath,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'
import { parseLabelOrTaint } from './node-pool.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// Keeps pods off spot nodes. Regular nodes often have no label for their capacity type, so a node selector
// cannot exclude spot nodes. That needs a node affinity with NotIn.

const termsPath = ['nodeAffinity', affinityListKeys.required, 'nodeSelectorTerms']

const listObjects = (value: Json | undefined, path: readonly string[]): readonly JsonObject[] =>
  asList(getAtPath(value ?? {}, path)).filter(isObject)

const listExpressions = (term: Json | undefined) => listObjects(term, ['matchExpressions'])
const buildNotInExpression = (key: string, value: string): JsonObject => ({
  key,
  operator: 'NotIn',
  values: [value],
})

/** Returns `key=value` if an expression excludes exactly one value. */
const getExcludedLabel = ({ key, operator, values }: JsonObject): string | undefined =>
  operator === 'NotIn' && Array.isArray(values) && values.length === 1
    ? `${toTextOrFallback(key, '')}=${values.join()}`
    : undefined

const excludesKnownSpotLabel = (expression: JsonObject): boolean =>
  [...spotLabels].some((label) => label.join('=') === getExcludedLabel(expression))

/**
 * Applies `change` to the expressions of every required node affinity term, because a node needs to match
 * only one term.
 */
function withExpressions(
  affinity: Json | undefined,
  change: (expressions: readonly JsonObject[]) => JsonArray,
): Json | undefined {
  // Without any term, start with an empty one. Terms that end up empty are removed.
  const [firstTerm = {}, ...otherTerms] = listObjects(affinity, termsPath)
  const terms = [firstTerm, ...otherTerms]
    .map((term) => {
      const matchExpressions = change(listExpressions(term))
      return matchExpressions.length > 0
        ? { ...term, matchExpressions }
        : unsetAtPath(term, ['matchExpressions'])
    })
    .filter((term) => Object.keys(term).length > 0)
  const oldAffinity = isObject(affinity) ? affinity : {}
  const newAffinity =
    terms.length > 0 ? setAtPath(oldAffinity, termsPath, terms) : unsetAtPath(oldAffinity, termsPath)
  return Object.keys(newAffinity).length > 0 ? newAffinity : undefined
}

export const restrictsNodes = (affinity: Json | undefined): boolean =>
  listObjects(affinity, termsPath).length > 0

export const avoidsSpot = (affinity: Json | undefined): boolean =>
  restrictsNodes(affinity) &&
  listObjects(affinity, termsPath).every((term) => listExpressions(term).some(excludesKnownSpotLabel))

export const withoutNodeRestrictions = (affinity: Json | undefined): Json | undefined =>
  withExpressions(affinity, () => [])

/**
 * Excludes the spot nodes of a platform, instead of those of any other. `isAutomatic` selects the labels of
 * EKS Auto Mode or GKE Autopilot.
 */
export const withSpotNodesExcluded = (
  affinity: Json | undefined,
  platform: Platform | null,
  isAutomatic = false,
): Json | undefined => {
  const spotValueByKey = new Map(
    listNodeManagers(platform, { isAutoMode: isAutomatic }).flatMap(({ spot }) => Object.entries(spot)),
  )
  return withExpressions(affinity, (expressions) => [
    ...[...spotValueByKey].map(([key, value]) => buildNotInExpression(key, value)),
    ...expressions.filter((expression) => !excludesKnownSpotLabel(expression)),
  ])
}

const findCustomExclusion = (expressions: readonly JsonObject[]) =>
  expressions.find((expression) => !excludesKnownSpotLabel(expression) && getExcludedLabel(expression))

/** Builds the expression that excludes `key=value`. Returns none for any other text. */
function buildExclusion(label: string): JsonArray {
  const [key, value, effect] = parseLabelOrTaint(label)
  return key && value && !effect ? [buildNotInExpression(key, value)] : []
}

/**
 * Reads and writes a spot node label that the user enters, such as `lifecycle=spot`, on platforms whose
 * labels we do not know.
 */
export const customSpotLabelLens: Lens = {
  partName: 'SPOT',
  type: 'string',
  read: (affinity) => {
    const [firstTerm] = listObjects(affinity, termsPath)
    const exclusion = findCustomExclusion(listExpressions(firstTerm))
    return exclusion && getExcludedLabel(exclusion)
  },
  write: (affinity, text) =>
    withExpressions(affinity, (expressions) => [
      ...expressions.filter((expression) => expression !== findCustomExclusion(expressions)),
      ...buildExclusion(toTextOrFallback(text, '')),
    ]),
  findValidationError: (text) =>
    buildExclusion(text).length > 0 ? null : t`Enter a label such as lifecycle=spot.`,
}
