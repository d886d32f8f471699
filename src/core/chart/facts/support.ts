import { compareMinors, toMinor } from '../../text/formats/minor.ts'
import type { ChartMinorFacts } from '../releases/listed-chart.ts'
import facts from './support.json'
import { findListedChart, getListedCharts } from '../releases/chart-source.ts'
import { findNewestPatch } from '../releases/newest-patch.ts'

// Tells how long each minor version of vCluster is supported, and which version to recommend.

export const builtInFactsByMinor: Readonly<Record<string, ChartMinorFacts>> = facts.releases

/** Adds the dates of the offered releases, which are more recent than the built-in ones. */
function collectFactsByMinor(): Readonly<Record<string, ChartMinorFacts>> {
  const factsByMinor = { ...builtInFactsByMinor }
  for (const { version, support, verified } of getListedCharts().toReversed()) {
    const minor = toMinor(version)
    if (support && verified && !version.includes('-'))
      factsByMinor[minor] = { ...builtInFactsByMinor[minor], ...support }
  }
  return factsByMinor
}

/** Leaves out the minor versions whose releases are all held back. */
export function collectAdvisableFacts(
  factsByMinor = collectFactsByMinor(),
): Readonly<Record<string, ChartMinorFacts>> {
  return Object.fromEntries(Object.entries(factsByMinor).filter(([minor]) => findNewestPatch(minor)))
}

function findFacts(chartId: string, factsByMinor = collectFactsByMinor()): ChartMinorFacts | undefined {
  const entry = findListedChart(chartId)
  const minor = entry ? toMinor(chartId) : chartId
  return Object.hasOwn(factsByMinor, minor) ? factsByMinor[minor] : entry?.support
}

/** The date on which the facts were collected. Support dates after it may still change. */
export const supportFactsDate = facts.checked

/** The circumstances on which the support of a version depends. */
export interface SupportContext {
  /** The current date, `2026-12-22`. */
  readonly today: string
  /** Whether vCluster Platform manages the virtual cluster. */
  readonly hasPlatform?: boolean
}

/**
 * - `supported`: bugs are fixed.
 * - `ending`: bugs are fixed for at most 60 more days.
 * - `security`: only serious vulnerabilities are fixed.
 * - `ended`: nothing is fixed.
 */
export type SupportState = 'supported' | 'ending' | 'security' | 'ended'

/** The support status of a minor version. */
export interface SupportStatus {
  readonly state: SupportState
  /** The date on which this state ends, or has ended. */
  readonly until: string
}

interface AdviceOptions {
  /** False if the advice is for an upgrade. The default is true. */
  readonly isNewCluster?: boolean
  readonly factsByMinor?: Readonly<Record<string, ChartMinorFacts>>
}

const millisecondsPerDay = 24 * 60 * 60 * 1000
const endingNoticeDays = 60

/**
 * Returns the support status of a minor version (`0.36`) or a listed package, or null if its dates are
 * unknown, as for a chart that the user supplied.
 */
export function getSupportStatus(
  minor: string,
  { today, hasPlatform = false }: SupportContext,
  factsByMinor = collectFactsByMinor(),
): SupportStatus | null {
  const minorFacts = findFacts(minor, factsByMinor)
  if (!minorFacts) return null
  const longTermDates = hasPlatform ? minorFacts.longTerm : undefined
  const { endOfSupport, endOfLife } = longTermDates ?? minorFacts
  if (today >= endOfLife) return { state: 'ended', until: endOfLife }
  if (today >= endOfSupport) return { state: 'security', until: endOfLife }
  const daysLeft = (Date.parse(endOfSupport) - Date.parse(today)) / millisecondsPerDay
  return { state: daysLeft > endingNoticeDays ? 'supported' : 'ending', until: endOfSupport }
}

/** The best minor version that we know. */
export interface VersionAdvice {
  readonly minor: string
  readonly support: SupportStatus
  /** False if even this version has lost its support. */
  readonly isRecommended: boolean
  /** Limits the advice: `new` to new virtual clusters, `platform` to users of vCluster Platform. */
  readonly limitedTo: 'new' | 'platform' | null
}

/**
 * Recommends the newest supported minor version, preferring those that are not limited to new virtual
 * clusters. If none is supported, it returns the one that gets fixes for the longest time.
 */
export function adviseVersion(
  context: SupportContext,
  { isNewCluster = true, factsByMinor = collectAdvisableFacts() }: AdviceOptions = {},
): VersionAdvice {
  const possibleAdvice: VersionAdvice[] = []
  for (const [minor, minorFacts] of Object.entries(factsByMinor)) {
    const limitedTo = findAdviceLimit(minorFacts, context)
    if (limitedTo === 'new' && !isNewCluster) continue
    const support = getSupportStatus(minor, context, factsByMinor)
    if (support) possibleAdvice.push({ minor, support, limitedTo, isRecommended: isInSupport(support) })
  }
  const [bestAdvice] = possibleAdvice.toSorted(compareBestFirst)
  if (!bestAdvice) throw new Error('no releases')
  return bestAdvice
}

function findAdviceLimit(minorFacts: ChartMinorFacts, context: SupportContext): VersionAdvice['limitedTo'] {
  if (minorFacts.isLimited) return 'new'
  return minorFacts.longTerm && context.hasPlatform ? 'platform' : null
}

export function isInSupport({ state }: SupportStatus): boolean {
  return state === 'supported' || state === 'ending'
}

function compareBestFirst(a: VersionAdvice, b: VersionAdvice): number {
  if (rankAdvice(a) !== rankAdvice(b)) return rankAdvice(b) - rankAdvice(a)
  // The ranks are equal, so either both versions are in support or neither is.
  if (isInSupport(a.support)) return compareMinors(b.minor, a.minor)
  // The later end date wins. The dates are compared with `<`, because `localeCompare` would load the rules of
  // a language, which delays the first paint of the page.
  return a.support.until < b.support.until ? 1 : -1
}

/** Ranks unsupported versions lowest, then those that are only for new virtual clusters. */
function rankAdvice(advice: VersionAdvice): number {
  if (!isInSupport(advice.support)) return 0
  return advice.limitedTo === 'new' ? 1 : 2
}

/** Checks whether a minor version is recommended for new virtual clusters only. */
export const isOnlyForNewClusters = (minor: string): boolean => findFacts(minor)?.isLimited === true

/**
 * Returns the oldest and the newest Kubernetes version with which a chart was tested, or null if that is
 * unknown.
 */
export function getTestedKubernetesRange(minor: string): readonly [oldest: string, newest: string] | null {
  const minorFacts = findFacts(minor)
  const [oldest, newest] = minorFacts?.kubernetes ?? []
  return oldest !== undefined && newest !== undefined ? [oldest, newest] : null
}

/** Checks whether a chart was tested with a Kubernetes minor version (`1.35`); true if there is no list. */
export function isTestedKubernetesVersion(chartMinor: string, kubeMinor: string): boolean {
  const testedRange = getTestedKubernetesRange(chartMinor)
  if (!testedRange) return true
  const [oldest, newest] = testedRange
  return compareMinors(kubeMinor, oldest) >= 0 && compareMinors(kubeMinor, newest) <= 0
}
