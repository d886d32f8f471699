import type { Config, Finding } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { distros } from '../../wizard/choices.ts'
import { distribution, obstacleTo } from '../../wizard/distro.ts'
import { withChart } from '../../wizard/presets/choose.ts'
import { markInUse } from '../base/field-in-use.ts'
import { applyPatch, comingConfig, current, useWizard, type WizardState } from '../base/store.ts'
import { supportBrief } from '../base/support.ts'
import { FindingCards, useFindingsAt } from './FieldFindings.tsx'
import { RadioRows } from './RadioRows.tsx'

const messages = {
  upstream: () => t`Upstream Kubernetes, in every vCluster version.`,
  upTo: (last: string) => t`Exists only up to vCluster ${last}.`,
  switches: (last: string, distro: string) => t`Switches to vCluster ${last}, the last with ${distro}.`,
  ended: () => t`No longer supported.`,
  downgrade: () => t`A running cluster cannot be downgraded.`,
  'no-host': () => t`Needs a host cluster.`,
  back: (last: string) => t`Back to ${last}`,
}

const anchors = [distribution.choice]

/** The last chart with a distribution, if the current one lacks it. */
const chartFor = (id: string | null, state: WizardState): string | undefined =>
  distribution.answers(state).some(({ value }) => value === id)
    ? undefined
    : distros.find((one) => one.id === id)?.to

function choose(id: string): void {
  const state = current()
  const chart = chartFor(id, state)
  const patch = chart === undefined ? {} : withChart(comingConfig(state), chart)
  markInUse(['controlPlane', 'distro', id, 'enabled'], distribution.choice)
  applyPatch({ ...patch, edits: [...(patch.edits ?? []), ...distribution.write(state, id)] })
}

/** Adds the fix that keeps the distribution. */
function withWayBack(finding: Finding, chart: string | undefined, config: Config): Finding {
  if (chart === undefined || finding.severity !== 'error' || obstacleTo(chart, config)) return finding
  const back = { kind: 'safe', title: messages.back(chart), patch: withChart(config, chart) } as const
  return { ...finding, alternatives: [...(finding.alternatives ?? []), back] }
}

/** All distributions, in every version. Choosing one that the chart lacks also changes the chart, in the same undo step. */
export function DistroRows(): React.JSX.Element {
  const state = useWizard((all) => all)
  const { config } = state
  const chosen = distribution.read(state)
  const findings = useFindingsAt(anchors)
  const rows = distros.map(({ id, to }) => {
    if (to === undefined) return { id, title: id, help: messages.upstream() }
    const switches = id !== chosen && chartFor(id, state) !== undefined
    const obstacle = switches ? obstacleTo(to, config) : null
    const fact = switches && !obstacle ? messages.switches(to, id) : messages.upTo(to)
    const ended = supportBrief(to, config)?.tone === 'error' ? messages.ended() : ''
    return {
      id,
      title: id,
      help: `${fact} ${obstacle ? messages[obstacle]() : ended}`,
      isDisabled: obstacle !== null,
    }
  })
  return (
    <RadioRows
      label={translate(distribution.title)}
      anchor={distribution.choice}
      rows={rows}
      chosen={chosen}
      onChoose={choose}
    >
      <FindingCards findings={findings.map((one) => withWayBack(one, chartFor(chosen, state), config))} />
    </RadioRows>
  )
}
