import { useId, Suspense, useDeferredValue, useMemo } from 'react'
import { chartMinorsNewestFirst } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { RichText, type WordsProps, EmptyState } from '../../ui/Text.tsx'
import { loadFailure, reloadPage } from '../base/loading/load-failure.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { useWizard, type WizardState } from '../base/state/store.ts'
import compareBarStyles from './CompareBar.module.css'
import styles from './ComparePane.module.css'
import { ManifestsDiff, ValuesDiff } from './Differences.tsx'
import { messages } from './messages.ts'
import {
  updateComparison,
  useComparison,
  type Baseline,
  resolveOtherMinor,
  type LinkBaselines,
  type ComparedPart,
  type ComparisonSides,
  buildComparisonSides,
} from './sides.ts'
import { type ChartLoadResult, useRenderedSides } from './render-sides.ts'

// The output tab "Compare". It compares the current values or manifests with a baseline (`against`): the
// running release (`previous`), the chart defaults, another chart version (`other`), a shared link or the
// user's own draft (`yours`). `ends` are the two sides of the comparison.

const isNamedBaseline = (value: string): value is Exclude<Baseline, 'version'> =>
  ['defaults', 'previous', 'yours', 'link'].includes(value)

/** The value of an option is either the name of a baseline or a minor version, such as `0.36`. */
function onSelect(value: string): void {
  if (isNamedBaseline(value)) updateComparison({ baseline: value })
  else updateComparison({ baseline: 'version', otherMinor: value, isReversed: false })
}

/**
 * Returns the extra baselines that exist once a link was opened: the user's draft, and the link unless the
 * page shows it.
 */
function useLinkBaselines(): LinkBaselines {
  const link = useReceivedLink()
  const isShared = useWizard(({ config }) => link?.config === config)
  return useMemo(
    () => ({
      draftConfig: link?.yours ?? null,
      linkConfig: isShared ? null : (link?.config ?? null),
      isShowingLink: isShared,
    }),
    [link, isShared],
  )
}

/** Selects what to compare the current values with. */
function BaselineSelect({ against }: { readonly against: Baseline }): React.JSX.Element {
  const id = useId()
  const chart = useWizard((state) => state.config.chart)
  const previous = useWizard((state) => state.config.cluster.previous)
  const other = resolveOtherMinor(useComparison(), chart)
  const { draftConfig, linkConfig } = useLinkBaselines()
  return (
    <div className={compareBarStyles['against']}>
      <label htmlFor={id}>{messages.compareWith()}</label>
      <SelectInput
        id={id}
        value={against === 'version' ? other : against}
        options={[
          ...(draftConfig ? [{ value: 'yours', label: messages.yours() }] : []),
          ...(linkConfig ? [{ value: 'link', label: messages.link() }] : []),
          { value: 'defaults', label: messages.chartDefaults() },
          ...(previous ? [{ value: 'previous', label: messages.runs(previous.chart) }] : []),
          ...chartMinorsNewestFirst
            .filter((minor) => minor !== chart)
            .map((minor) => ({ value: minor, label: messages.chart(minor) })),
        ]}
        onChange={(event) => onSelect(event.target.value)}
      />
    </div>
  )
}

const parts: readonly ComparedPart[] = ['values', 'manifests']

const isPart = (value: string): value is ComparedPart => parts.some((part) => part === value)

/** Replaces the marks in a message with the titles of both sides, which may contain any text. */
const buildTitleMarks = ({ from, to }: ComparisonSides): WordsProps['marks'] => ({
  from: () => <strong>{from.title}</strong>,
  to: () => <strong>{to.title}</strong>,
})

interface CompareBarProps {
  readonly ends: ComparisonSides
  readonly part: ComparedPart
}

/** Shows both sides and selects which part to compare. */
function CompareBar({ ends, part }: CompareBarProps): React.JSX.Element {
  const { isReversed } = useComparison()
  const { baseline } = ends
  return (
    <div className={compareBarStyles['bar']}>
      <BaselineSelect against={baseline} />
      <SegmentedControl
        name="compare-part"
        label={messages.part()}
        className={compareBarStyles['parts'] ?? ''}
        options={parts.map((option) => ({ value: option, label: messages[option]() }))}
        value={part}
        onChange={(value) => isPart(value) && updateComparison({ part: value })}
      />
      <p className={compareBarStyles['direction']}>
        <span>
          <RichText text={messages.direction()} marks={buildTitleMarks(ends)} />
        </span>
        {baseline === 'version' && (
          <Button size="small" onClick={() => updateComparison({ isReversed: !isReversed })}>
            {messages.swap()}
          </Button>
        )}
      </p>
    </div>
  )
}

interface MissingChartProps {
  /** The missing minor version. */
  readonly chart: string
  readonly reason: Extract<ChartLoadResult, { readonly ok: false }>['reason']
}

/** Shown if the selected chart is not available. */
function MissingChart({ chart, reason }: MissingChartProps): React.JSX.Element {
  return (
    <div className={styles['message']}>
      {reason === 'unknown' ? (
        <EmptyState icon="info" title={messages.unknownChart(chart)}>
          {messages.chooseAnother()}
        </EmptyState>
      ) : (
        <EmptyState icon="warning" title={messages.unreachableChart(chart)}>
          <p>{loadFailure.text()}</p>
          <Button size="small" onClick={() => reloadPage()}>
            {loadFailure.reload()}
          </Button>
        </EmptyState>
      )}
    </div>
  )
}

interface ComparisonProps {
  readonly ends: ComparisonSides
  readonly part: ComparedPart
  readonly state: WizardState
}

/** Derives both sides and shows the selected part. */
function Comparison({ ends, part, state }: ComparisonProps): React.JSX.Element {
  const loaded = useRenderedSides(ends, state)
  if (!loaded.ok) return <MissingChart chart={loaded.chart} reason={loaded.reason} />
  const { sides } = loaded
  if (part === 'manifests') return <ManifestsDiff pair={sides} />
  return <ValuesDiff pair={sides} />
}

export default function ComparePane(): React.JSX.Element {
  const { baseline, otherMinor, isReversed, part } = useComparison()
  // Deferred so that typing stays responsive: a comparison derives up to two more configurations.
  const state = useDeferredValue(useWizard((wizardState) => wizardState))
  const { config, areRulesLoaded } = state
  const linkBaselines = useLinkBaselines()
  const ends = useMemo(
    () => buildComparisonSides({ baseline, otherMinor, isReversed }, config, linkBaselines),
    [baseline, otherMinor, isReversed, config, linkBaselines],
  )
  const loadingNote = (
    <p className={styles['waiting']} aria-busy="true">
      {messages.loading()}
    </p>
  )
  return (
    <>
      <CompareBar ends={ends} part={part} />
      <div className={styles['body']} data-part={part}>
        <Suspense fallback={loadingNote}>
          {areRulesLoaded ? <Comparison ends={ends} part={part} state={state} /> : loadingNote}
        </Suspense>
      </div>
    </>
  )
}
