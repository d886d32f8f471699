import { type Catalog, findChartSetting } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { distros } from '../../wizard/form/conditions.ts'
import { distributionQuestion, findOlderChartObstacle } from '../../wizard/steps/distro/distribution.ts'
import { setLastFocusedField } from '../base/state/last-focused-field.ts'
import { FindingCard, buildFindingKey, FindingNote } from '../base/components/FindingCard.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { useFieldFindings } from './FieldFindings.tsx'
import { RadioRows } from './RadioRows.tsx'

// The choice of the Kubernetes distribution, such as k8s or k3s. Distributions that only older charts support
// are listed too. Choosing one also changes the chart, in the same undo step. A distribution's `to` is the
// last chart version that has it.

const messages = {
  upstream: () => t`Upstream Kubernetes, in every vCluster version.`,
  upTo: (last: string) => t`Needs vCluster ${last} or older.`,
  older: () => t`Older versions only`,
  downgrade: () => t`A running cluster cannot be downgraded.`,
  'no-host': () => t`Needs a host cluster.`,
  toUpstream: () => t`Use k8s`,
  back: (last: string) => t`Back to ${last}`,
}

const anchors = [distributionQuestion.questionId]

/** Returns the last chart that has a distribution, if the current chart lacks it. */
const findLastSupportingChart = (id: string | null, catalog: Catalog): string | undefined =>
  distros.find(
    (distro) => distro.id === id && findChartSetting(catalog, distro.settingsPath.split('.')) === null,
  )?.lastChartMinor

function chooseDistro(id: string): void {
  setLastFocusedField(['controlPlane', 'distro', id, 'enabled'], distributionQuestion.questionId)
  dispatchAnswer('distro', id)
}

export function DistroRows(): React.JSX.Element {
  const state = useWizard((wizardState) => wizardState)
  const { config, catalog } = state
  const chosenId = distributionQuestion.read(state)
  const pendingId = useQueuedAnswer('distro')
  const findings = useFieldFindings(anchors)
  const lastChart = findLastSupportingChart(chosenId, catalog)
  // If the current chart lacks the chosen distribution, offer k8s or a return to the last chart that has it.
  const canGoBack = chosenId && lastChart && !findOlderChartObstacle(lastChart, config)
  const fixes = canGoBack
    ? [
        { title: messages.toUpstream(), onClick: () => runKeepingFocus(() => chooseDistro('k8s')) },
        {
          title: messages.back(lastChart),
          onClick: () => runKeepingFocus(() => dispatchAnswer('chart', lastChart)),
        },
      ]
    : null
  const rows = distros.map(({ id, lastChartMinor }) => {
    if (lastChartMinor === undefined) return { id, title: id, help: messages.upstream() }
    const obstacle =
      id !== chosenId && findLastSupportingChart(id, catalog) !== undefined
        ? findOlderChartObstacle(lastChartMinor, config)
        : null
    const versionNote = messages.upTo(lastChartMinor)
    return {
      id,
      title: id,
      section: messages.older(),
      help: obstacle ? `${versionNote} ${messages[obstacle]()}` : versionNote,
      isDisabled: obstacle !== null,
    }
  })
  return (
    <RadioRows
      label={translate(distributionQuestion.title)}
      anchor={distributionQuestion.questionId}
      rows={rows}
      chosen={pendingId ?? chosenId}
      onChoose={chooseDistro}
    >
      {findings.map((finding) =>
        fixes && finding.rule === `distro-${chosenId}` ? (
          <FindingNote
            key={buildFindingKey(finding)}
            severity={finding.severity}
            title={finding.title}
            message={finding.message}
            fixes={fixes}
          />
        ) : (
          <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
        ),
      )}
      <AlsoChangedSettingsNote controlId="distro" stepId="distro" />
    </RadioRows>
  )
}
