import { useId } from 'react'
import {
  type Catalog,
  compareMinors,
  formatChartTitle,
  getLatestPatchCatalog,
  isLaterPatch,
  isPackageId,
  chartMinorsNewestFirst,
} from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { dispatch, useQueuedAnswer } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import {
  describeChartSupport,
  describeUpgradeAdvice,
  recommendChartMinor,
} from '../base/state/version-advice.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'
import type { RunningReleaseState, Config } from '../../core/config.ts'

// The row of Changes that chooses the vCluster version to upgrade to, and says which one is recommended.

/** Option for the latest patch release of the running minor version. */
const latestPatch = 'patch'

export function TargetVersion({ previous }: { readonly previous: RunningReleaseState }): React.JSX.Element {
  const id = useId()
  const config = useWizard((state) => state.config)
  const chart = useQueuedAnswer('chart') ?? config.chart
  const catalog = useWizard((state) => state.catalog)
  const packageOptions = isPackageId(chart) ? [{ value: chart, label: formatChartTitle(chart) }] : []
  const recommendedChart = recommendChartMinor(config)
  const isUpgradeRecommended = !isPackageId(chart) && compareMinors(recommendedChart, chart) > 0
  // The latest patch is no chart of its own: it is the running minor version with `isPatched` set.
  const choose = (value: string): void => {
    const isPatched = value === latestPatch
    dispatch(
      [
        { type: 'edit', patch: { cluster: { previous: { ...previous, isPatched } } } },
        { type: 'answer', control: 'chart', answer: isPatched ? previous.chart : value },
      ],
      { controlId: 'chart' },
    )
  }
  const chooseRecommended = (): void => {
    // The button disappears after the click, so move the focus to the select.
    document.getElementById(id)?.focus()
    choose(recommendedChart)
  }
  return (
    <LabelledRow
      title={messages.targetVersion()}
      htmlFor={id}
      note={
        <>
          <span id={`${id}-advice`}>{describeUpgradeAdvice(config)}</span>{' '}
          {isUpgradeRecommended && (
            <Button variant="link" onClick={chooseRecommended}>
              {messages.upgradeTo(recommendedChart)}
            </Button>
          )}
        </>
      }
    >
      <SelectInput
        id={id}
        className={styles['target']}
        aria-describedby={`${id}-advice`}
        value={chart === previous.chart && previous.isPatched ? latestPatch : chart}
        options={[...packageOptions, ...listTargetVersions(previous, catalog, config)]}
        onChange={({ target }) => choose(target.value)}
      />
    </LabelledRow>
  )
}

/**
 * Available targets: other minor versions, and the latest patch release of the running one unless it is
 * already installed.
 */
function listTargetVersions(
  { chart, version }: RunningReleaseState,
  catalog: Catalog,
  config: Config,
): readonly { readonly value: string; readonly label: string }[] {
  const { chartVersion } = getLatestPatchCatalog(catalog)
  const hasPatch =
    catalog.minor === chart &&
    version !== undefined &&
    version !== chartVersion &&
    !isLaterPatch(version, chartVersion)
  return chartMinorsNewestFirst.flatMap((minor) => {
    const label = (text: string): string =>
      [text, describeChartSupport(minor, config)].filter(Boolean).join(', ')
    if (!hasPatch || minor !== chart) return [{ value: minor, label: label(minor) }]
    return [
      { value: latestPatch, label: label(chartVersion) },
      { value: minor, label: version },
    ]
  })
}
