import type { Preset } from '../../wizard/steps/start/presets.ts'
import styles from '../../ui/Cards.module.css'

// The small picture on the card of a preset (a ready-made configuration). Boxes are pods or machines, and a
// line inside a box marks one that stores the state. Boxes are offset by 0.75, half the width of their
// outline, so that the outline is not cut off.

interface Drawing {
  /** In the units of the SVG view box. */
  readonly width: number
  readonly shapes: React.ReactNode
}

const drawingHeight = 40

/** Boxes in a row start this far apart, which includes the gap between them. */
const boxSpacing = 36
const boxGap = 4

const drawingsByPresetId: Readonly<Record<string, Drawing>> = {
  'try-out': {
    width: 32,
    shapes: (
      <>
        <rect x="0.75" y="7.75" width="30" height="24" rx="5" />
        <path d="M8 17h16M8 22.5h16" />
      </>
    ),
  },
  // Three pairs of pods. The lower ones store the state, and dashed lines connect them.
  ha: {
    width: 102,
    shapes: (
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
  'throw-away': { width: 32, shapes: <rect x="0.75" y="7.75" width="30" height="24" rx="5" /> },
}

export function PresetDrawing({ preset }: { readonly preset: Preset }): React.JSX.Element | null {
  // A preset with a deployment mode runs without a host cluster, on machines or in containers.
  const drawing = preset.deploymentMode
    ? drawMachines(preset.requiredResources.nodeCount)
    : drawingsByPresetId[preset.id]
  if (!drawing) return null
  return (
    <svg
      className={styles['drawing']}
      viewBox={`0 0 ${drawing.width} ${drawingHeight}`}
      style={{ aspectRatio: `${drawing.width} / ${drawingHeight}` }}
      aria-hidden="true"
      focusable="false"
    >
      {drawing.shapes}
    </svg>
  )
}

/** Draws a row with one box for each machine or container. */
function drawMachines(machineCount: number): Drawing {
  return {
    width: boxSpacing * machineCount - boxGap,
    shapes: Array.from({ length: machineCount }, (_, index) => (
      <rect key={index} x={boxSpacing * index + 0.75} y="7.75" width="30" height="24" rx="5" />
    )),
  }
}
