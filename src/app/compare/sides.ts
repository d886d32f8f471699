import { use, useMemo } from 'react'
import { create } from 'zustand'
import { derive } from '../../core/derive.ts'
import {
  isObject,
  type Json,
  type JsonObject,
  type Manifest,
  type LoadedChart,
  minorsWithCandidatesLast,
  minors,
  type View,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { loadAnyChart } from '../base/loading/chart-version.ts'
import { buildPageEnvironment, type WizardState } from '../base/state/store.ts'
import type { PreviousRelease, Config } from '../../core/config.ts'

// The model of the tab "Compare". It holds the selected baseline, and builds the two configurations that are
// compared: the "sides", `from` and `to`.

const utf8Decoder = new TextDecoder('utf-8', { fatal: true })

/** Decodes base64; null if the value is not valid base64 text. */
function decodeBase64(value: Json): string | null {
  if (typeof value !== 'string') return null
  try {
    return utf8Decoder.decode(Uint8Array.from(atob(value), (char) => char.codePointAt(0) ?? 0))
  } catch {
    // Not base64, or binary data: keep the original value.
    return null
  }
}

/**
 * Converts the `data` of a Secret to the equivalent, readable `stringData`. Other objects are returned
 * unchanged.
 */
export function decodeSecretManifest(manifest: Manifest): Manifest {
  const { object } = manifest
  if (object?.['kind'] !== 'Secret' || !isObject(object['data'])) return manifest
  const entries = Object.entries(object['data']).map(([key, value]) => [key, decodeBase64(value)] as const)
  if (entries.some(([, text]) => text === null)) return manifest
  const { data: _, ...rest } = object
  const readable: JsonObject = { ...rest, stringData: Object.fromEntries(entries) }
  return { ...manifest, object: readable }
}

/** A loaded chart version, or why it is missing: not supported, or its files could not be loaded. */
export type ChartLoadResult =
  | { readonly ok: true; readonly version: LoadedChart }
  | { readonly ok: false; readonly reason: 'unknown' | 'unreachable' }

const chartCache = new Map<string, Promise<ChartLoadResult>>()

async function loadChart(minor: string): Promise<ChartLoadResult> {
  try {
    const version = await loadAnyChart(minor)
    return version ? { ok: true, version } : { ok: false, reason: 'unknown' }
  } catch {
    // The network can fail at any time. Browsers request a script only once, so the page offers a reload.
    return { ok: false, reason: 'unreachable' }
  }
}

/**
 * Loads facts and templates of a minor version. Returns the same promise for the same version, as `use`
 * requires; it never rejects.
 */
export function loadCachedChart(minor: string): Promise<ChartLoadResult> {
  const loading = chartCache.get(minor) ?? loadChart(minor)
  chartCache.set(minor, loading)
  return loading
}

/**
 * What the current config is compared with: the chart defaults, the running release (`previous`), another
 * chart version, the user's draft (`yours`), or a share link.
 */
export type Baseline = 'defaults' | 'previous' | 'version' | 'yours' | 'link'
export type ComparedPart = 'values' | 'manifests'

export interface ComparisonSelection {
  /** Null until selected. */
  readonly against: Baseline | null
  /** The other minor version; null for the suggested one. */
  readonly other: string | null
  /** Compares from the newer version to the older one. */
  readonly isReversed: boolean
}

/** The selected comparison and the part of it to show. */
interface ComparisonChoice extends ComparisonSelection {
  readonly part: ComparedPart
}

export const useComparison = create<ComparisonChoice>()(() => ({
  against: null,
  other: null,
  isReversed: false,
  part: 'values',
}))

/** Updates the selection, which is kept when the pane is closed. */
export const chooseComparison = (changes: Partial<ComparisonChoice>): void => useComparison.setState(changes)

/** The latest minor version, or the one before it if the latest is in use. */
const suggestOtherMinor = (chart: string): string =>
  minorsWithCandidatesLast.find((minor) => minor !== chart) ?? chart

/** The minor version to compare with: the selected one, otherwise the suggested one. */
export const chooseOtherMinor = ({ other }: Pick<ComparisonSelection, 'other'>, chart: string): string =>
  other === null || other === chart ? suggestOtherMinor(chart) : other

/** One side of a comparison before its chart is loaded. */
interface Side {
  /** Name used in sentences: `0.24 (current)`. */
  readonly title: string
  readonly config: Config
}

export interface ComparisonSides {
  readonly against: Baseline
  readonly from: Side
  readonly to: Side
}

/** The additional baselines that exist once a share link was opened. */
export interface LinkBaselines {
  /** The user's own draft of the same virtual cluster. */
  readonly yours: Config | null
  /** The configuration of the link; null while the page shows it. */
  readonly link: Config | null
  /** Whether the page shows the link. */
  readonly isShared: boolean
}

const noLinkBaselines: LinkBaselines = { yours: null, link: null, isShared: false }

/** Applies other values and their chart to the same release and host. */
export const buildRunningConfig = (config: Config, { chart, values }: PreviousRelease): Config => ({
  ...config,
  chart,
  overrides: values,
  text: '',
  invalidText: null,
})

/** Both sides of a comparison with another chart version. */
function buildVersionSides(selection: ComparisonSelection, config: Config): ComparisonSides {
  const against = 'version'
  const minor = chooseOtherMinor(selection, config.chart)
  const currentSide: Side = { title: t`${config.chart} (current)`, config }
  const otherSide: Side = { title: t`${minor} (other)`, config: { ...config, chart: minor } }
  // `minors` starts with the latest.
  const isOtherOlder = minors.indexOf(minor) > minors.indexOf(config.chart)
  const [olderSide, newerSide] = isOtherOlder ? [otherSide, currentSide] : [currentSide, otherSide]
  const [from, to] = selection.isReversed ? [newerSide, olderSide] : [olderSide, newerSide]
  return { against, from, to }
}

/**
 * Returns the two configurations to compare, older one first. A selection that no longer exists falls back to
 * the chart defaults. Release and host are the current ones on both sides, so only values and chart differ.
 */
export function buildComparisonSides(
  selection: ComparisonSelection,
  config: Config,
  { yours, link, isShared }: LinkBaselines = noLinkBaselines,
): ComparisonSides {
  const { against } = selection
  const { previous } = config.cluster
  if (against === 'version') return buildVersionSides(selection, config)
  const to: Side = {
    title: isShared ? t`the shared version (${config.chart})` : t`your values (${config.chart})`,
    config,
  }
  // Until a baseline is selected (null), a shared link is compared with the user's draft, and anything else
  // with the running release.
  if (yours && (against === 'yours' || (against === null && isShared)))
    return { against: 'yours', from: { title: t`your version (${yours.chart})`, config: yours }, to }
  if (link && against === 'link')
    return { against, from: { title: t`the shared version (${link.chart})`, config: link }, to }
  if (previous && (against === 'previous' || against === null))
    return {
      against: 'previous',
      from: { title: t`deployed values (${previous.chart})`, config: buildRunningConfig(config, previous) },
      to,
    }
  const from: Side = {
    title: t`the defaults of ${config.chart}`,
    config: buildRunningConfig(config, { chart: config.chart, values: {} }),
  }
  return { against: 'defaults', from, to: isShared ? to : { ...to, title: t`your values` } }
}

/** One side of a comparison with everything derived from it. */
export interface DerivedSide extends Side {
  readonly version: LoadedChart
  readonly view: View
}

/** Both sides, older one first. */
export interface DerivedSides {
  readonly from: DerivedSide
  readonly to: DerivedSide
}

/** Both sides, or the chart that could not be loaded. */
type LoadedPair =
  | { readonly ok: true; readonly pair: DerivedSides }
  | (Extract<ChartLoadResult, { readonly ok: false }> & { readonly chart: string })

/** Derives both sides, unless the page has done so; suspends until their charts are loaded. */
export function useDerivedSides({ from, to }: ComparisonSides, { config, view }: WizardState): LoadedPair {
  // Both loads start before the first `use` suspends.
  const olderLoad = loadCachedChart(from.config.chart)
  const newerLoad = loadCachedChart(to.config.chart)
  const older = use(olderLoad)
  const newer = use(newerLoad)
  return useMemo(() => {
    if (!older.ok) return { ...older, chart: from.config.chart }
    if (!newer.ok) return { ...newer, chart: to.config.chart }
    const deriveSide = (end: Side, version: LoadedChart): DerivedSide => ({
      ...end,
      version,
      view: end.config === config ? view : derive(end.config, version, buildPageEnvironment()),
    })
    return { ok: true, pair: { from: deriveSide(from, older.version), to: deriveSide(to, newer.version) } }
  }, [from, to, older, newer, config, view])
}
