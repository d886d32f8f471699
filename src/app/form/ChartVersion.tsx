import { useEffect, useId, useRef } from 'react'
import {
  type Catalog,
  releaseCandidateMinors,
  confirmFacts,
  chartMinorsNewestFirst,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { waitForFormChunks } from '../base/loading/first-paint.ts'
import { messages as packageMessages, useOfferedCharts } from '../base/loading/offered-charts.ts'
import { dispatchAnswer, dispatchEdit, useQueuedAnswer } from '../base/state/dispatch.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import {
  recommendChartMinor,
  describeChartSupport,
  describeUpgradeAdvice,
} from '../base/state/version-advice.ts'
import { FindingCards } from './FieldFindings.tsx'
import type { RunningReleaseState, Config } from '../../core/config.ts'

// The form rows that select the vCluster version, or open the user's own chart package.

const messages = {
  chart: () => t`vCluster version`,
  chartPackage: () => t`Chart package`,
  runs: () => t`Running version`,
  runsHelp: () => t`"helm list" shows it.`,
  advised: (minor: string) => t`Version ${minor} is recommended.`,
  candidate: (version: string) => t`${version}, release candidate`,
}

/** Opens a chart package, whose version is then in the list. */
export function OpenChart(): React.JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  return (
    <LabelledRow title={messages.chartPackage()}>
      <Button variant="link" size="small" onClick={() => input.current?.click()}>
        {packageMessages.choose()}
      </Button>
      <input
        ref={input}
        type="file"
        accept=".tgz,.gz"
        hidden
        aria-label={packageMessages.chooseLabel()}
        onChange={({ target }) => {
          const [file] = target.files ?? []
          if (file)
            void import('../base/loading/take-package.ts').then(({ openUserChart }) => openUserChart(file))
          // Clear the input, so that choosing the same file again fires another event.
          target.value = ''
        }}
      />
    </LabelledRow>
  )
}

/** Title of a minor version. The patch release is known only for the loaded version. */
function formatVersionTitle(minor: string, loadedCatalog: Catalog, config: Config): string {
  const version = minor === loadedCatalog.minor ? loadedCatalog.chartVersion : minor
  if (releaseCandidateMinors.includes(minor)) return messages.candidate(version)
  return [version, describeChartSupport(minor, config)].filter(Boolean).join(', ')
}

function VersionToInstall(): React.JSX.Element {
  const id = useId()
  const pendingChart = useQueuedAnswer('chart')
  const loadedCatalog = useWizard((state) => state.catalog)
  const config = useWizard((state) => state.config)
  const extraCharts = useOfferedCharts()
  const recommendedChart = recommendChartMinor(config)
  const newClusterAdvice = recommendedChart === config.chart ? '' : messages.advised(recommendedChart)
  const findings = useDeepEqualSelector(({ view }) =>
    view.findings.filter(({ rule, severity }) => rule === 'version-eol' && severity !== 'info'),
  )
  // Loading the site's charts adds them to `extraCharts`.
  useEffect(() => {
    void waitForFormChunks()
      .then(() => import('../base/loading/packages.ts'))
      .then(({ listSiteCharts }) => listSiteCharts())
  }, [])
  return (
    <LabelledRow
      wide
      title={messages.chart()}
      htmlFor={id}
      data-path="chart"
      data-finding={findings[0]?.severity}
      below={
        <>
          <AlsoChangedSettingsNote controlId="chart" stepId="distro" />
          <FindingCards id={`${id}-findings`} findings={findings} />
        </>
      }
      note={config.cluster.previous ? describeUpgradeAdvice(config) : newClusterAdvice}
    >
      <SelectInput
        id={id}
        aria-describedby={`${id}-findings`}
        aria-busy={pendingChart !== null}
        options={[
          ...extraCharts.map(({ id: value, title }) => ({ value, label: title })),
          ...chartMinorsNewestFirst.map((minor) => ({
            value: minor,
            label: formatVersionTitle(minor, loadedCatalog, config),
          })),
        ]}
        value={pendingChart ?? config.chart}
        onChange={(event) => dispatchAnswer('chart', event.target.value)}
      />
    </LabelledRow>
  )
}

/** Lets the user state the running version, in case its file does not. */
function RunningVersion({ previous }: { readonly previous: RunningReleaseState }): React.JSX.Element {
  const id = useId()
  return (
    <LabelledRow title={messages.runs()} htmlFor={id} note={messages.runsHelp()}>
      <SelectInput
        id={id}
        options={chartMinorsNewestFirst.map((minor) => ({
          value: minor,
          label: minor === previous.chart ? (previous.version ?? minor) : minor,
        }))}
        value={previous.chart}
        onChange={({ target: { value: chart } }) =>
          dispatchEdit((config) =>
            confirmFacts(config, ['chart'], {
              cluster: { previous: { ...previous, chart, version: undefined } },
            }),
          )
        }
      />
    </LabelledRow>
  )
}

/** The vCluster version to install and, for a change, also the one that runs. */
export function ChartVersion(): React.JSX.Element {
  const previous = useWizard((state) => state.config.cluster.previous)
  return (
    <>
      {previous && <RunningVersion previous={previous} />}
      <VersionToInstall />
    </>
  )
}
