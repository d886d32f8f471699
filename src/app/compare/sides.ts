import { create } from 'zustand'
import {
  type RunningReleaseState,
  type Config,
  formatChartVersion,
  compareMinors,
  releaseCandidateMinors,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { formatChartChoice, listOfferedChartIds } from '../../core/chart/releases/resolve-version.ts'

// The model of the tab "Compare". It holds the selected baseline, and builds the two configurations that are
// compared: the "sides", `from` and `to`.

/**
 * What the current config is compared with: the chart defaults, the running release (`previous`), another
 * chart version, the user's draft (`yours`), or a share link.
 */
export type Baseline = 'defaults' | 'previous' | 'version' | 'yours' | 'link'
export type ComparedPart = 'values' | 'manifests'

export interface ComparisonSelection {
  /** Null until selected. */
  readonly baseline: Baseline | null
  /** The other minor version; null for the suggested one. */
  readonly otherMinor: string | null
  /** Compares from the newer version to the older one. */
  readonly isReversed: boolean
}

/** The selected comparison and the part of it to show. */
interface ComparisonState extends ComparisonSelection {
  readonly part: ComparedPart
}

export const useComparison = create<ComparisonState>()(() => ({
  baseline: null,
  otherMinor: null,
  isReversed: false,
  part: 'values',
}))

/** Updates the selection, which is kept when the pane is closed. */
export const updateComparison = (changes: Partial<ComparisonState>): void => useComparison.setState(changes)

/**
 * Returns the minor version to compare with: the selected minor, or else the newest minor other than
 * `currentMinor`, preferring stable ones.
 */
export function resolveOtherMinor(
  { otherMinor }: Pick<ComparisonSelection, 'otherMinor'>,
  currentMinor: string,
): string {
  if (otherMinor !== null && otherMinor !== currentMinor) return otherMinor
  const otherIds = listOfferedChartIds().filter((id) => id !== currentMinor)
  return otherIds.find((id) => !releaseCandidateMinors.includes(id)) ?? currentMinor
}

/** One side of a comparison before its chart is loaded. */
export interface ComparisonSide {
  /** Name used in sentences: `0.24 (current)`. */
  readonly title: string
  readonly config: Config
}

export interface ComparisonSides {
  readonly baseline: Baseline
  readonly from: ComparisonSide
  readonly to: ComparisonSide
}

/** The additional baselines that exist once a share link was opened. */
export interface LinkBaselines {
  /** The user's own draft of the same virtual cluster. */
  readonly draftConfig: Config | null
  /** The configuration of the link; null while the page shows it. */
  readonly linkConfig: Config | null
  /** Whether the page shows the link. */
  readonly isShowingLink: boolean
}

const noLinkBaselines: LinkBaselines = { draftConfig: null, linkConfig: null, isShowingLink: false }

/**
 * Returns a config with the same release and host, but another chart and other values. The texts of the
 * values file are cleared, because they belong to the old values.
 */
export const withChartAndValues = (config: Config, { chart, values }: RunningReleaseState): Config => ({
  ...config,
  chart,
  overrides: values,
  text: '',
  invalidText: null,
})

/**
 * Returns the two configurations to compare. If the selected baseline no longer exists, the chart defaults
 * are used.
 */
export function buildComparisonSides(
  selection: ComparisonSelection,
  config: Config,
  { draftConfig, linkConfig, isShowingLink }: LinkBaselines = noLinkBaselines,
): ComparisonSides {
  const { baseline } = selection
  if (baseline === 'version') return buildVersionSides(selection, config)
  const title = isShowingLink
    ? t`the shared version (${formatChartChoice(config)})`
    : t`your values (${formatChartChoice(config)})`
  const to: ComparisonSide = { title, config }

  // Until the user selects a baseline, a shared link is compared with the user's draft, and anything else
  // with the running release.
  const wantsDraft = baseline === 'yours' || (baseline === null && isShowingLink)
  if (draftConfig && wantsDraft) {
    return {
      baseline: 'yours',
      from: { title: t`your version (${formatChartChoice(draftConfig)})`, config: draftConfig },
      to,
    }
  }
  if (linkConfig && baseline === 'link') {
    return {
      baseline,
      from: { title: t`the shared version (${formatChartChoice(linkConfig)})`, config: linkConfig },
      to,
    }
  }
  const { previous: runningRelease } = config.cluster
  const wantsRunningRelease = baseline === 'previous' || baseline === null
  if (runningRelease && wantsRunningRelease) {
    const runningConfig = withChartAndValues(config, runningRelease)
    return {
      baseline: 'previous',
      from: {
        title: t`deployed values (${formatChartVersion(runningRelease.chart)})`,
        config: runningConfig,
      },
      to,
    }
  }
  const defaultsSide: ComparisonSide = {
    title: t`the defaults of ${formatChartChoice(config)}`,
    config: withChartAndValues(config, { chart: config.chart, values: {} }),
  }
  return {
    baseline: 'defaults',
    from: defaultsSide,
    // The title of the defaults already names the chart version, which both sides share.
    to: isShowingLink ? to : { ...to, title: t`your values` },
  }
}

/** Both sides of a comparison with another chart version. */
function buildVersionSides(selection: ComparisonSelection, config: Config): ComparisonSides {
  const otherMinor = resolveOtherMinor(selection, config.chart)
  const currentSide: ComparisonSide = { title: t`${formatChartChoice(config)} (current)`, config }
  const otherSide: ComparisonSide = {
    title: t`${formatChartVersion(otherMinor)} (other)`,
    config: { ...config, chart: otherMinor },
  }
  const isOtherOlder = compareMinors(otherMinor, config.chart) < 0
  const [olderSide, newerSide] = isOtherOlder ? [otherSide, currentSide] : [currentSide, otherSide]
  const [from, to] = selection.isReversed ? [newerSide, olderSide] : [olderSide, newerSide]
  return { baseline: 'version', from, to }
}
