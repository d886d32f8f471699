import {
  affinityLists,
  get,
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  listOf,
  nodeManagersOf,
  type Platform,
  set,
  spotLabels,
  unset,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'
import { textWords } from '../../form/words.ts'
import { labelParts } from './node-pool.ts'

// Regular nodes often have no label for their capacity type, so a node selector cannot exclude spot nodes. That needs an affinity with
// NotIn.

const termsPath = ['nodeAffinity', affinityLists.required, 'nodeSelectorTerms']

const mapsAt = (value: Json | undefined, path: readonly string[]): readonly JsonObject[] =>
  listOf(get(value ?? {}, path)).filter(isObject)

const expressionsOf = (term: Json | undefined) => mapsAt(term, ['matchExpressions'])
const notIn = (key: string, value: string): JsonObject => ({ key, operator: 'NotIn', values: [value] })

/** `key=value` if an expression excludes exactly one value. */
const excludedBy = ({ key, operator, values }: JsonObject): string | undefined =>
  operator === 'NotIn' && Array.isArray(values) && values.length === 1
    ? `${textWords(key, '')}=${values.join()}`
    : undefined

const isKnown = (expression: JsonObject): boolean =>
  [...spotLabels].some((label) => label.join('=') === excludedBy(expression))

/** Applies `change` to the expressions of every required node affinity term, because a node needs to match only one term. */
function withExpressions(
  affinity: Json | undefined,
  change: (old: readonly JsonObject[]) => JsonArray,
): Json | undefined {
  const [first = {}, ...others] = mapsAt(affinity, termsPath)
  const terms = [first, ...others]
    .map((term) => {
      const matchExpressions = change(expressionsOf(term))
      return matchExpressions.length > 0 ? { ...term, matchExpressions } : unset(term, ['matchExpressions'])
    })
    .filter((term) => Object.keys(term).length > 0)
  const old = isObject(affinity) ? affinity : {}
  const next = terms.length > 0 ? set(old, termsPath, terms) : unset(old, termsPath)
  return Object.keys(next).length > 0 ? next : undefined
}

export const restrictsNodes = (affinity: Json | undefined): boolean => mapsAt(affinity, termsPath).length > 0

export const avoidsSpot = (affinity: Json | undefined): boolean =>
  restrictsNodes(affinity) && mapsAt(affinity, termsPath).every((term) => expressionsOf(term).some(isKnown))

export const onAnyNode = (affinity: Json | undefined): Json | undefined => withExpressions(affinity, () => [])

export const withoutSpot = (
  affinity: Json | undefined,
  platform: Platform | null,
  isAutomatic = false,
): Json | undefined =>
  withExpressions(affinity, (old) => [
    ...[...new Map(nodeManagersOf(platform, isAutomatic).flatMap(({ spot }) => Object.entries(spot)))].map(
      ([key, value]) => notIn(key, value),
    ),
    ...old.filter((expression) => !isKnown(expression)),
  ])

const ownIn = (expressions: readonly JsonObject[]) =>
  expressions.find((expression) => !isKnown(expression) && excludedBy(expression))

/** The expression that excludes `key=value`; none for any other text. */
function excluding(label: string): JsonArray {
  const [key, value, effect] = labelParts(label)
  return key && value && !effect ? [notIn(key, value)] : []
}

/** The lens for a spot node label that the user enters, such as `lifecycle=spot`, on platforms whose labels we do not know. */
export const ownSpotLabel: Lens = {
  name: 'SPOT',
  type: 'string',
  read: (affinity) => excludedBy(ownIn(expressionsOf(mapsAt(affinity, termsPath)[0])) ?? {}),
  write: (affinity, text) =>
    withExpressions(affinity, (old) => [
      ...old.filter((expression) => expression !== ownIn(old)),
      ...excluding(textWords(text, '')),
    ]),
  rejection: (text) => (excluding(text).length > 0 ? null : t`Enter a label such as lifecycle=spot.`),
}
