import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import type { ApiServerRejection } from '../kubernetes/validate.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'

// When Kubernetes would reject a rendered object, finds the user's setting that causes the fault. It removes
// one setting at a time, renders again (a "probe"), and sees whether the fault is gone.

/**
 * Renders the values without one setting. Returns null if the chart does not render, or the time for probes
 * is spent.
 */
export interface SettingProbe {
  (setting: Path): TrialOutcome | null
  readonly isSpent: () => boolean
}
export interface TrialOutcome {
  readonly objects: readonly JsonObject[]
  readonly faults: Faults
}

/** The rejections, grouped by `identifyFault`. */
type Faults = ReadonlyMap<string, readonly ApiServerRejection[]>

/** The most renders for one fault. Each takes milliseconds, and most faults need one. */
const maxProbes = 40
const maxLikelySettings = 6

const listChildren = (value: Json, path: Path): readonly PathValue[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value as JsonObject).map(([key, child]) => ({ path: [...path, key], value: child }))
    : []

/** Lists all settings below a value, at any depth. */
export const listNestedSettings = (value: Json, path: Path = []): readonly PathValue[] =>
  listChildren(value, path).flatMap((child) => [child, ...listNestedSettings(child.value, child.path)])

const isListIndex = (key: string | undefined): boolean => /^\d+$/.test(key ?? '')

/**
 * Returns a function that scores how much a setting resembles the faulty field. The same value counts most,
 * then each common key at the end of both paths, then any other common key. In a tie, the deeper setting
 * wins.
 */
function createSimilarityScorer({
  object,
  path: faultPath,
}: ApiServerRejection): (candidate: PathValue) => number {
  // If the faulty field is missing, take the nearest section around it that exists.
  const existingDepth =
    faultPath.findLastIndex((_, index) => getAtPath(object, faultPath.slice(0, index + 1)) !== undefined) + 1
  const faultyValue = getAtPath(object, faultPath.slice(0, existingDepth))
  const faultKeys = faultPath.filter((key) => !isListIndex(key))
  return ({ path, value }) => {
    let valueScore = 0
    if (isSameJson(value, faultyValue)) valueScore = 5
    else if (typeof value === 'string' && typeof faultyValue === 'string' && faultyValue.includes(value))
      valueScore = 1
    const keys = path.filter((key) => !isListIndex(key))
    let commonSuffixLength = 0
    while (
      commonSuffixLength < keys.length &&
      keys.at(-1 - commonSuffixLength) === faultKeys.at(-1 - commonSuffixLength)
    )
      commonSuffixLength += 1
    const sharedKeyCount = keys.filter((key) => faultKeys.includes(key)).length
    return valueScore + 2 * commonSuffixLength + sharedKeyCount / 2 + path.length / 100
  }
}

const identifyObject = (object: JsonObject): string => {
  const metadata = object['metadata']
  return JSON.stringify([object['kind'], isObject(metadata) ? metadata['name'] : null])
}

/** Identifies a fault without the positions in lists, which change when an item is removed. */
export const identifyFault = ({ object, path, reason }: ApiServerRejection): string =>
  JSON.stringify([identifyObject(object), path.filter((key) => !isListIndex(key)), reason])

const countFaults = (faults: Faults, id: string): number => faults.get(id)?.length ?? 0

/**
 * `cured`: the fault disappears and its object stays. `gone`: the whole object disappears, so another setting
 * may explain the fault better.
 */
type RemovalEffect = 'cured' | 'gone' | 'none'

/**
 * Returns the path of the setting that causes a fault, or null if no override does, as with an invalid
 * release name.
 */
export function findCausingSetting(
  rejection: ApiServerRejection,
  allFaults: Faults,
  { overrides, nodes: allSettings }: { readonly overrides: JsonObject; readonly nodes: readonly PathValue[] },
  releaseName: string,
  probe: SettingProbe,
): Path | null {
  const id = identifyFault(rejection)
  const countBefore = countFaults(allFaults, id)
  let probesLeft = maxProbes
  const tryRemoving = ({ path }: PathValue): RemovalEffect => {
    if (probesLeft === 0) return 'none'
    probesLeft -= 1
    const outcome = probe(path)
    if (!outcome || countFaults(outcome.faults, id) >= countBefore) return 'none'
    const name = identifyObject(rejection.object)
    return outcome.objects.some((object) => identifyObject(object) === name) ? 'cured' : 'gone'
  }
  const scoreSimilarity = createSimilarityScorer(rejection)
  const rankBySimilarity = (candidates: readonly PathValue[]): readonly PathValue[] =>
    candidates
      .map((candidate) => ({ candidate, rank: scoreSimilarity(candidate) }))
      .toSorted((a, b) => b.rank - a.rank)
      .map(({ candidate }) => candidate)

  // First try the settings that look most like the faulty field.
  const likelySettings = rankBySimilarity(allSettings).slice(0, maxLikelySettings)
  const cause = likelySettings.find((setting) => tryRemoving(setting) === 'cured')
  if (cause) return cause.path
  if (probe.isSpent()) return likelySettings[0]?.path ?? null
  // Names that contain the name of the release are wrong because of it, even if a setting creates the object.
  const invalidName =
    rejection.path.at(-1) === 'name' ? getAtPath(rejection.object, rejection.path) : undefined
  if (typeof invalidName === 'string' && invalidName.includes(releaseName)) return null
  // Descend from the root for as long as removing a child also removes the fault.
  let suspect: PathValue = { path: [], value: overrides }
  for (;;) {
    const trials = rankBySimilarity(listChildren(suspect.value, suspect.path)).map((setting) => ({
      setting,
      effect: tryRemoving(setting),
    }))
    const nextTrial =
      trials.find(({ effect }) => effect === 'cured') ?? trials.find(({ effect }) => effect === 'gone')
    if (!nextTrial) return suspect.path.length > 0 ? suspect.path : null
    suspect = nextTrial.setting
  }
}
