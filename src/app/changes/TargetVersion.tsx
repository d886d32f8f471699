import { useId } from 'react'
import {
  type Catalog,
  compareMinors,
  formatChartTitle,
  getLatestPatchCatalog,
  isLaterPatchOfSameMinor,
  isChartPackageId,
  chartMinorsNewestFirst,
  type RunningReleaseState,
  type Config,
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

// The row in which the user selects the vCluster version to upgrade to. It also says which one is
// recommended.

interface VersionOption {
  readonly value: string
  readonly label: string
}

/** The value of the option that upgrades to the latest patch release of the running minor version. */
const latestPatchOption = 'patch'

export function TargetVersion({
  runningRelease,
}: {
  readonly runningRelease: RunningReleaseState
}): React.JSX.Element {
  const selectId = useId()
  const config = useWizard((state) => state.config)
  // A chart ID is a minor version such as `0.36`, or the ID of a chart that the user uploaded. A selection is
  // queued until it can be applied, but is shown at once.
  const selectedChartId = useQueuedAnswer('chart') ?? config.chart
  const catalog = useWizard((state) => state.catalog)
  const isUploadedChart = isChartPackageId(selectedChartId)
  const uploadedChartOptions = isUploadedChart
    ? [{ value: selectedChartId, label: formatChartTitle(selectedChartId) }]
    : []
  // `isPatched` means that the user wants to upgrade to the latest patch release of the running minor
  // version.
  const isPatchUpgradeRequested = runningRelease.isPatched
  const isLatestPatchSelected = selectedChartId === runningRelease.chart && isPatchUpgradeRequested
  const recommendedMinor = recommendChartMinor(config)
  const isUpgradeRecommended = !isUploadedChart && compareMinors(recommendedMinor, selectedChartId) > 0
  const adviceId = `${selectId}-advice`

  function selectRecommendedVersion(): void {
    // The button disappears after the click, so move the focus to the select.
    document.getElementById(selectId)?.focus()
    selectVersion(recommendedMinor, runningRelease)
  }

  return (
    <LabelledRow
      title={messages.targetVersion()}
      htmlFor={selectId}
      note={
        <>
          <span id={adviceId}>{describeUpgradeAdvice(config)}</span>{' '}
          {isUpgradeRecommended && (
            <Button variant="link" onClick={selectRecommendedVersion}>
              {messages.upgradeTo(recommendedMinor)}
            </Button>
          )}
        </>
      }
    >
      <SelectInput
        id={selectId}
        className={styles['target']}
        aria-describedby={adviceId}
        value={isLatestPatchSelected ? latestPatchOption : selectedChartId}
        options={[...uploadedChartOptions, ...listVersionOptions(runningRelease, catalog, config)]}
        onChange={(event) => selectVersion(event.target.value, runningRelease)}
      />
    </LabelledRow>
  )
}

/**
 * Stores the selected option. The latest patch release has no chart ID of its own: the config keeps the
 * running minor version, and the flag `isPatched` of the running release asks for the upgrade to the patch
 * release.
 */
function selectVersion(optionValue: string, runningRelease: RunningReleaseState): void {
  const shouldUpgradeToPatch = optionValue === latestPatchOption
  const chartId = shouldUpgradeToPatch ? runningRelease.chart : optionValue
  const latestPatchFlagChange = {
    cluster: { previous: { ...runningRelease, isPatched: shouldUpgradeToPatch } },
  }
  dispatch(
    [
      { type: 'edit', patch: latestPatchFlagChange },
      { type: 'answer', question: 'chart', answer: chartId },
    ],
    // If the actions change other settings too, a note below the control with this ID lists them.
    { controlId: 'chart' },
  )
}

/**
 * Lists one option for each minor version. If the running minor version is selected and has a newer patch
 * release, it gets two options: the newer release, and the version that runs now.
 */
function listVersionOptions(
  runningRelease: RunningReleaseState,
  catalog: Catalog,
  config: Config,
): readonly VersionOption[] {
  const { chart: runningMinor, version: runningVersion } = runningRelease
  const latestPatchVersion = getLatestPatchCatalog(catalog).chartVersion
  const isRunningMinorSelected = catalog.minor === runningMinor
  const canOfferPatch =
    isRunningMinorSelected &&
    runningVersion !== undefined &&
    isBehindLatestPatch(runningVersion, latestPatchVersion)
  const options: VersionOption[] = []
  for (const minor of chartMinorsNewestFirst) {
    const supportText = describeChartSupport(minor, config)
    const formatLabel = (version: string): string => (supportText ? `${version}, ${supportText}` : version)
    if (canOfferPatch && minor === runningMinor) {
      options.push(
        { value: latestPatchOption, label: formatLabel(latestPatchVersion) },
        { value: minor, label: runningVersion },
      )
    } else {
      options.push({ value: minor, label: formatLabel(minor) })
    }
  }
  return options
}

/**
 * For example, `0.36.0` is behind `0.36.1`. A cluster may also run a later patch release than the latest that
 * we know.
 */
function isBehindLatestPatch(runningVersion: string, latestPatchVersion: string): boolean {
  const isUpToDate =
    runningVersion === latestPatchVersion || isLaterPatchOfSameMinor(runningVersion, latestPatchVersion)
  return !isUpToDate
}
