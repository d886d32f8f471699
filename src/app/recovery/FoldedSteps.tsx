import type { RecoveryPart, RunbookBlock } from '../../operate/runbook/runbook.ts'
import { RunbookBlocks, StepHeading } from '../runbook/RunbookBlocks.tsx'
import styles from './Recovery.module.css'

// Folds each step of a part under its title. Warnings are folded with the commands that they concern.

interface Step {
  /** Blocks without a title stay in view. */
  readonly title: string | undefined
  readonly stepNumber?: number
  readonly blocks: RunbookBlock[]
}

interface FoldedStepsProps {
  readonly part: RecoveryPart
  readonly isOnlyPrinted: boolean
}

export function FoldedSteps({ part, isOnlyPrinted }: FoldedStepsProps): React.JSX.Element {
  return (
    <div data-only-printed={isOnlyPrinted}>
      {splitIntoSteps(part).map((step) => (
        <StepFold key={step.title ?? ''} {...step} />
      ))}
    </div>
  )
}

function StepFold({ title, stepNumber, blocks }: Step): React.JSX.Element {
  const content = <RunbookBlocks title={title ?? ''} blocks={blocks} />
  if (title === undefined) return content
  return (
    // The first step cannot wait: a backup job that is installed again deletes the backups.
    <details className={styles['step']} open={stepNumber === 1}>
      <summary>{stepNumber === undefined ? title : <StepHeading title={title} />}</summary>
      {content}
    </details>
  )
}

function splitIntoSteps({ foldTitle, blocks }: RecoveryPart): readonly Step[] {
  const steps: Step[] = [{ title: foldTitle, blocks: [] }]
  for (const block of blocks) {
    if (block.kind === 'text' && block.stepNumber !== undefined)
      steps.push({ title: block.text, stepNumber: block.stepNumber, blocks: [] })
    else steps.at(-1)?.blocks.push(block)
  }
  return steps.filter((step) => step.blocks.length > 0)
}
