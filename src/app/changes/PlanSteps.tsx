import { isWayBack, type PlanStep } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type CommandStep, CommandSteps } from '../../ui/Commands.tsx'
import { settingName } from '../base/text/setting-name.ts'
import { messages } from './messages.ts'
import { saveChange } from './upgrade-files.ts'
import styles from './UpgradePane.module.css'

/** Converts a plan step for display. */
function shown({ id, title, blocks, edits }: PlanStep): CommandStep {
  const parts = blocks.flatMap((block): CommandStep['parts'] => {
    if (block.kind === 'text') return [block.text]
    if (block.kind === 'warning') return [{ warning: block.text }]
    if (block.kind === 'command' || block.kind === 'table') return [block]
    return block.kind === 'list' && !edits ? block.items : []
  })
  const [first] = edits ?? []
  const hasPatch = id.startsWith('edit-files') && blocks.some(({ kind }) => kind === 'command')
  return {
    title: first ? `${title}: ${settingName(first.path)}` : title,
    parts: edits ? [...parts, messages.onTheLeft()] : parts,
    aside: hasPatch && (
      <Button variant="link" onClick={() => void saveChange('files')}>
        {t`Download the files instead`}
      </Button>
    ),
  }
}

/** The steps of an upgrade plan. Rollback steps and optional steps are collapsed. */
export function PlanSteps({ steps }: { readonly steps: readonly PlanStep[] }): React.JSX.Element {
  const forward = steps.filter((step) => !isWayBack(step))
  return (
    <>
      <CommandSteps steps={forward.filter(({ isOptional }) => !isOptional).map(shown)} />
      <FoldedSteps title={t`If it goes wrong`} steps={steps.filter(isWayBack)} />
      <FoldedSteps title={t`Optional, afterwards`} steps={forward.filter(({ isOptional }) => isOptional)} />
    </>
  )
}

function FoldedSteps({
  title,
  steps,
}: {
  readonly title: string
  readonly steps: readonly PlanStep[]
}): React.JSX.Element | null {
  if (steps.length === 0) return null
  return (
    <details className={styles['folded']}>
      <summary>{title}</summary>
      <CommandSteps steps={steps.map(shown)} />
    </details>
  )
}
