import {
  isRecoveryStep,
  listChangingLines,
  type PlanStep,
  type RunbookBlock,
  type RunbookCommandBlock,
} from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type CommandStep, CommandSteps } from '../../ui/Commands.tsx'
import { findSettingTitle } from '../base/text/setting-name.ts'
import { messages } from './messages.ts'
import { downloadFileChange } from './upgrade-files.ts'
import styles from './UpgradePane.module.css'

// Displays the steps of an upgrade plan with their commands.

/** A script with more lines is folded. */
const maxUnfoldedLines = 5

/** A check that only reads needs no review, so it is folded sooner. */
const maxUnfoldedCheckLines = 2

/** A longer note does not fit beside the title of its step. */
const maxHeadNoteLength = 60

function isLongScript(block: RunbookBlock | undefined): block is RunbookCommandBlock {
  if (block?.kind !== 'command') return false
  const isCheck =
    block.programCalls.length > 0 && block.programCalls.every(({ changeScope }) => changeScope === 'nothing')
  return block.text.split('\n').length > (isCheck ? maxUnfoldedCheckLines : maxUnfoldedLines)
}

/** Returns the text that leads to a folded script without a title. It becomes the name of that script. */
function findNamingLead(blocks: readonly RunbookBlock[], scriptIndex: number): string | undefined {
  const [lead, script] = [blocks[scriptIndex - 1], blocks[scriptIndex]]
  if (!isLongScript(script) || script.title !== undefined) return undefined
  return lead?.kind === 'text' && lead.introducesNextBlock ? lead.text.replace(/[:.]$/, '') : undefined
}

/** Returns the note of a step's only command, if it is short enough to stand beside the title. */
function findHeadNote(blocks: readonly RunbookBlock[]): string | undefined {
  const commands = blocks.filter((block) => block.kind === 'command')
  const note = commands.length === 1 ? commands[0]?.note : undefined
  return note !== undefined && note.length <= maxHeadNoteLength ? note : undefined
}

/**
 * Converts a step of the plan for display. A step with `edits` asks for a change of settings, which the user
 * makes in the form, so its list of those settings is replaced by a hint.
 */
function toCommandStep({ id, title, blocks, edits }: PlanStep): CommandStep {
  const hasPatch = id.startsWith('edit-files') && blocks.some(({ kind }) => kind === 'command')
  const headNote = hasPatch ? undefined : findHeadNote(blocks)
  const parts = blocks.flatMap((block, index): CommandStep['parts'] => {
    if (block.kind === 'text') return findNamingLead(blocks, index + 1) === undefined ? [block.text] : []
    if (block.kind === 'warning') return [{ warning: block.text }]
    if (block.kind === 'table') return [block]
    if (block.kind === 'list') return edits ? [] : block.items
    const box = { text: block.text, note: headNote === undefined ? block.note : undefined }
    const name = block.title ?? findNamingLead(blocks, index) ?? title
    const mutatingCommands = listChangingLines(block)
    return isLongScript(block) ? [{ ...box, title: name, mutatingCommands }] : [box]
  })
  const [firstEdit] = edits ?? []
  return {
    title: firstEdit ? `${title}: ${findSettingTitle(firstEdit.path)}` : title,
    parts: edits ? [...parts, messages.laterStepsDependOnEdit()] : parts,
    aside: hasPatch ? (
      <Button variant="link" onClick={() => void downloadFileChange('files')}>
        {t`Download the files instead`}
      </Button>
    ) : (
      headNote && <p>{headNote}</p>
    ),
  }
}

/** Rollback steps and optional steps are collapsed. */
export function PlanSteps({ steps }: { readonly steps: readonly PlanStep[] }): React.JSX.Element {
  const forwardSteps = steps.filter((step) => !isRecoveryStep(step))
  return (
    <>
      <CommandSteps steps={forwardSteps.filter(({ isOptional }) => !isOptional).map(toCommandStep)} />
      <FoldedSteps title={t`If it goes wrong`} steps={steps.filter(isRecoveryStep)} />
      <FoldedSteps
        title={t`Optional, afterwards`}
        steps={forwardSteps.filter(({ isOptional }) => isOptional)}
      />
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
      <CommandSteps steps={steps.map(toCommandStep)} />
    </details>
  )
}
