import { isAtLeast, resolveDeploymentMode } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { type Preset as Point, mainPresets, hostlessPresets } from '../../wizard/steps/start/presets.ts'
import { loadedActionsModule, dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { createDeepEqualSelector, useWizard } from '../base/state/store.ts'
import styles from '../../ui/Cards.module.css'
import { messages } from './messages.ts'
import type { Config } from '../../core/config.ts'

// The cards on the first step with the most common starting points (presets): ready-made configurations such
// as "Highly available".

/** Diagrams of the starting points: boxes are pods, and a line marks those that store the state. */
const drawings: Readonly<Record<string, { readonly width: number; readonly path: React.ReactNode }>> = {
  'try-out': {
    width: 32,
    path: (
      <>
        <rect x="0.75" y="7.75" width="30" height="24" rx="5" />
        <path d="M8 17h16M8 22.5h16" />
      </>
    ),
  },
  ha: {
    width: 102,
    path: (
      <>
        {[0.75, 36.75, 72.75].map((x) => (
          <g key={x}>
            <rect x={x} y="0.75" width="28" height="15" rx="4" />
            <rect x={x} y="23.75" width="28" height="15" rx="4" />
            <path d={`M${x + 14} 16v7.5M${x + 6.25} 31h15`} />
          </g>
        ))}
        <path d="M29.5 31h6.5M65.5 31h6.5" strokeDasharray="1.5 2" />
      </>
    ),
  },
  'throw-away': { width: 32, path: <rect x="0.75" y="7.75" width="30" height="24" rx="5" /> },
}

/** One box for each machine or container. */
const drawMachines = (count: number): (typeof drawings)[string] => ({
  width: 36 * count - 4,
  path: Array.from({ length: count }, (_, index) => (
    <rect key={index} x={36 * index + 0.75} y="7.75" width="30" height="24" rx="5" />
  )),
})

function Drawing({ of }: { readonly of: Point }): React.JSX.Element | null {
  const drawing = of.deploymentMode ? drawMachines(of.requiredResources.nodeCount) : drawings[of.id]
  if (!drawing) return null
  return (
    <svg
      className={styles['drawing']}
      viewBox={`0 0 ${drawing.width} 40`}
      style={{ aspectRatio: `${drawing.width} / 40` }}
      aria-hidden="true"
      focusable="false"
    >
      {drawing.path}
    </svg>
  )
}

/** Resources that a starting point needs from the host cluster. */
export function PresetNeeds({
  of: { diskGi, nodeCount },
}: {
  readonly of: Point['requiredResources']
}): React.JSX.Element {
  // `disk` is in Gi. If the user has set a volume size, each node has one volume of that size instead.
  const size = useWizard(({ areRulesLoaded, config }) =>
    areRulesLoaded && diskGi > 0 ? loadedActionsModule?.getCustomVolumeSizeGi(config) : null,
  )
  return (
    <span
      className={styles['needs']}
    >{`${messages.nodes(nodeCount)} · ${messages.diskSize(size ? size * nodeCount : diskGi)}`}</span>
  )
}

/** Replaces the resource figures after an edit, because they may no longer be true. */
export const EditedMark = (): React.JSX.Element => (
  <span className={styles['needs']}>{messages.edited()}</span>
)

export interface PresetChoiceProps {
  readonly point: Point
  readonly chosen: string | null
  readonly chart: string
}

/** Checks whether the chart is older than the first version that a starting point supports. */
export const isPresetUnavailable = ({ minChartMinor }: Point, chart: string): boolean =>
  minChartMinor !== undefined && !isAtLeast(chart, minChartMinor)

export function PresetRadio({ point, chosen, chart }: PresetChoiceProps): React.JSX.Element {
  return (
    <input
      type="radio"
      name="starting-point"
      value={point.id}
      checked={point.id === chosen}
      disabled={isPresetUnavailable(point, chart)}
      onChange={() => dispatchAnswer('preset', point.id)}
    />
  )
}

function Preset(props: PresetChoiceProps): React.JSX.Element {
  const { point, chosen } = props
  const isEdited = useStartingPoint().isEdited && point.id === chosen
  return (
    <label className={classNames(styles['card'], styles['preset'])}>
      <PresetRadio {...props} />
      <Drawing of={point} />
      <span className={styles['tick']}>
        <Icon name="check" size={12} />
      </span>
      <b>{translate(point.title)}</b>
      <small>{translate(point.summary)}</small>
      {isEdited ? <EditedMark /> : !point.deploymentMode && <PresetNeeds of={point.requiredResources} />}
    </label>
  )
}

/**
 * Selects the starting point that the values match, and whether they were edited since. Until the page is
 * ready, it is the one last chosen. `own` is the answer that stands for the user's own values, or null.
 */
const selectStartingPoint = createDeepEqualSelector((state) =>
  state.areRulesLoaded && loadedActionsModule
    ? {
        ...loadedActionsModule.readStartAnswers(state),
        isEdited: loadedActionsModule.isStartingPointEdited(state.config, state.catalog),
      }
    : { chosen: state.config.start.presetId, own: null, isEdited: false },
)

export function useStartingPoint() {
  const pendingPreset = useQueuedAnswer('preset')
  const start = useWizard(selectStartingPoint)
  return { ...start, chosen: pendingPreset ?? start.chosen }
}

/** A choice applies immediately. */
export function Presets({ config }: { readonly config: Config }): React.JSX.Element {
  const { chart } = config
  const { chosen } = useStartingPoint()
  const deploymentMode = resolveDeploymentMode(config)
  // Standalone and Docker have starting points of their own.
  const presets = deploymentMode
    ? hostlessPresets.filter((point) => point.deploymentMode === deploymentMode)
    : mainPresets
  return (
    <fieldset className={styles['cards']}>
      <legend>{messages.startingPointQuestion()}</legend>
      {presets.map((point) => (
        <Preset key={point.id} {...{ point, chosen, chart }} />
      ))}
    </fieldset>
  )
}
