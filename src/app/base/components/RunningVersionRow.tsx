import { useId } from 'react'
import { listPatchReleases } from '../../../core/chart/releases/newest-patch.ts'
import { isPatchGuessed, resolveVersion } from '../../../core/chart/releases/resolve-version.ts'
import {
  buildConfirmingPatch,
  compareMinors,
  type Config,
  type ConfigPatch,
  formatChartVersion,
  isChartPackageId,
  type RunningReleaseState,
  toMinor,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { SelectInput } from '../../../ui/Field.tsx'
import { LabelledRow } from '../../../ui/Group.tsx'
import { useOfferedChartIds } from '../loading/site-charts.ts'
import { dispatch } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

/** Lets the user state the version of the running release, in case its file does not. */
export function RunningVersionRow({
  runningRelease,
}: {
  readonly runningRelease: RunningReleaseState
}): React.JSX.Element {
  const selectId = useId()
  const noteId = `${selectId}-note`
  const minor = toMinor(runningRelease.chart)
  const isGuessed = isPatchGuessed(runningRelease)
  const selected = isGuessed ? minor : (runningRelease.version ?? runningRelease.chart)
  const versions = new Set([...useOfferedChartIds().map(toMinor), ...listPatchReleases(minor), selected])
  const options = [...versions]
    .toSorted((a, b) => compareMinors(b, a))
    .map((value) => ({ value, label: formatChartVersion(value) }))
  const guess = useWizard(({ view }) => view.runningChanges?.runningRelease.catalog.chartVersion)
  return (
    <LabelledRow
      title={t`Running version`}
      htmlFor={selectId}
      note={
        <span id={noteId}>
          {t`"helm list" shows it.`} {isGuessed && guess && t`The plan assumes ${guess}.`}
        </span>
      }
    >
      <SelectInput
        id={selectId}
        aria-describedby={noteId}
        options={options}
        value={selected}
        onChange={({ target: { value } }) =>
          dispatch({ type: 'edit-without-follow-ups', patch: (config) => buildVersionPatch(config, value) })
        }
      />
    </LabelledRow>
  )
}

/** Another patch release may have another chart ID. A config that stays on the running release follows it. */
function buildVersionPatch(config: Config, version: string): ConfigPatch {
  const { previous } = config.cluster
  const { id, minor } = resolveVersion(version)
  if (!previous || id === null) return {}
  const isExact = version !== minor && !isChartPackageId(version)
  const follows = config.chart === previous.chart && !previous.isPatched && toMinor(config.chart) === minor
  return buildConfirmingPatch(config, ['chart'], {
    chart: follows ? id : config.chart,
    cluster: { previous: { ...previous, chart: id, version: isExact ? version : undefined } },
  })
}
