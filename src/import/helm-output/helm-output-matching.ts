import type { HelmFacts } from './helm-facts.ts'
import type { HelmOutputs, PrintedValues } from './helm-printed.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'

// `helm get values` prints neither the name nor the chart version of a release. This file finds the release
// of each set of values in the output of other commands in the same pasted session, such as `helm list`. Each
// release is represented by its `HelmFacts`.

export interface MatchedValues {
  readonly printedValues: PrintedValues
  /** The facts of each release to which the values may belong. If there are several, the user chooses. */
  readonly fittingFactSets: readonly HelmFacts[]
}

// Each output is compared with every release. These limits keep that fast for a huge text. A real session
// stays far below both.
const maxOutputs = 200
const maxCandidates = 2000

const identifyingFactNames = ['name', 'namespace', 'revision'] as const

/**
 * Finds the releases to which each set of values in a session may belong.
 * @param mentionedReleases one entry for each release that the session mentions
 */
export function matchValuesWithFacts(
  outputs: HelmOutputs,
  mentionedReleases: readonly HelmFacts[],
): readonly MatchedValues[] {
  const valueSets = dropRedundantComputedValues(outputs.printedValues.slice(0, maxOutputs))
  // A release is "inspected" if the session has an output about it alone, such as that of `helm status`.
  const inspectedReleases = mergeFactsByRelease(outputs.singleReleaseFacts.slice(0, maxOutputs))
  return valueSets.map((printedValues, index) => {
    const candidates = mentionedReleases
      .filter((facts) => canBeSameRelease(facts, printedValues.facts))
      .slice(0, maxCandidates)
    const hasReleaseName = printedValues.facts.name !== undefined
    if (hasReleaseName) return { printedValues, fittingFactSets: candidates }

    // Without a name, we guess: somebody who inspected a release probably asked for its values, too.
    const inspectedCandidates = selectInspectedReleases(candidates, inspectedReleases)
    if (valueSets.length === 1) {
      const bestCandidates = inspectedCandidates.length > 0 ? inspectedCandidates : candidates
      return { printedValues, fittingFactSets: bestCandidates.filter(canBeVclusterRelease) }
    }

    // Several sets of values are paired by position: the first set with the first inspected release, and so
    // on. Releases of other charts are not filtered out, because that would shift the positions.
    const canPairByPosition = inspectedCandidates.length === valueSets.length
    const pairedRelease = canPairByPosition ? inspectedCandidates[index] : undefined
    return { printedValues, fittingFactSets: pairedRelease ? [pairedRelease] : [] }
  })
}

/** Merges facts into one entry for each release. Of several revisions, the latest wins. */
export function mergeFactsByRelease(allFacts: readonly HelmFacts[]): readonly HelmFacts[] {
  const factsByRelease = new Map<string, HelmFacts>()
  for (const facts of allFacts) {
    const releaseKey = `${facts.namespace ?? ''}/${facts.name ?? ''}`
    factsByRelease.set(releaseKey, combineFacts(factsByRelease.get(releaseKey) ?? {}, facts))
  }
  return [...factsByRelease.values()]
}

function combineFacts(knownFacts: HelmFacts, newFacts: HelmFacts): HelmFacts {
  const hasBothRevisions = knownFacts.revision !== undefined && newFacts.revision !== undefined
  if (hasBothRevisions) {
    const knownRevision = Number(knownFacts.revision)
    const newRevision = Number(newFacts.revision)
    if (newRevision < knownRevision) return knownFacts
    if (newRevision > knownRevision) return newFacts
  }
  return { ...knownFacts, ...newFacts }
}

/**
 * Drops the computed values (those with defaults) of a release whose user-supplied values are also in the
 * session.
 */
function dropRedundantComputedValues(valueSets: readonly PrintedValues[]): readonly PrintedValues[] {
  const userValueSets = valueSets.filter(({ includesChartDefaults }) => !includesChartDefaults)
  const isRedundant = ({ includesChartDefaults, facts }: PrintedValues): boolean =>
    includesChartDefaults && userValueSets.some((userValues) => canBeSameRelease(userValues.facts, facts))
  return valueSets.filter((printedValues) => !isRedundant(printedValues))
}

/** Returns the candidates that were inspected, in the order of `inspectedReleases`. */
function selectInspectedReleases(
  candidates: readonly HelmFacts[],
  inspectedReleases: readonly HelmFacts[],
): readonly HelmFacts[] {
  return inspectedReleases.flatMap(({ name, namespace }) =>
    candidates.filter((facts) => facts.name === name && facts.namespace === namespace),
  )
}

/** Checks that name, namespace and revision do not differ, as far as both sides know them. */
function canBeSameRelease(facts: HelmFacts, otherFacts: HelmFacts): boolean {
  return identifyingFactNames.every((factName) => {
    const isUnknown = facts[factName] === undefined || otherFacts[factName] === undefined
    return isUnknown || facts[factName] === otherFacts[factName]
  })
}

export function canBeVclusterRelease({ chart }: HelmFacts): boolean {
  return chart === undefined || isVclusterChart(chart)
}
