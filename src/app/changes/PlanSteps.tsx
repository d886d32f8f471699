import {
  isRecoveryStep,
  listMutatingCommands,
  type PlanStep,
  type RunbookBlock,
  type RunbookCommandBlock,
} from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type CommandStep, CommandSteps } from '../../ui/Commands.tsx'
import { findSettingTitle } from '../base/text/setting-title.ts'
import { messages } from './messages.ts'
import { downloadChangedUserFiles } from './upgrade-files.ts'
import styles from './UpgradePane.module.css'

// Displays the steps of an upgrade plan. Each step consists of blocks, such as texts and commands, which are
// converted here to the parts that `CommandSteps` renders.

type StepParts = CommandStep['parts']

/** A script with more lines is folded. */
const maxUnfoldedLines = 5

/** A script that only reads needs no review, so it is folded sooner. */
const maxUnfoldedReadOnlyLines = 2

/** A longer note does not fit beside the title of its step. */
const maxTitleNoteLength = 60

/** The IDs of the steps that change the user's files start like this. */
const changeFilesStepPrefix = 'edit-files'

/** Matches the colon at the end of `Back up etcd:`, or a full stop there. */
const finalPunctuationPattern = /[:.]$/

/** Shows the required steps. The steps for recovery and the optional ones follow in folded sections. */
export function PlanSteps({ steps }: { readonly steps: readonly PlanStep[] }): React.JSX.Element {
  const upgradeSteps = steps.filter((step) => !isRecoveryStep(step))
  const requiredSteps = upgradeSteps.filter(({ isOptional }) => !isOptional)
  const optionalSteps = upgradeSteps.filter(({ isOptional }) => isOptional)
  return (
    <>
      <CommandSteps steps={requiredSteps.map(toCommandStep)} />
      <FoldedSteps title={t`If it goes wrong`} steps={steps.filter(isRecoveryStep)} />
      <FoldedSteps title={t`Optional, afterwards`} steps={optionalSteps} />
    </>
  )
}

interface FoldedStepsProps {
  readonly title: string
  readonly steps: readonly PlanStep[]
}

function FoldedSteps({ title, steps }: FoldedStepsProps): React.JSX.Element | null {
  if (steps.length === 0) return null
  return (
    <details className={styles['folded']}>
      <summary>{title}</summary>
      <CommandSteps steps={steps.map(toCommandStep)} />
    </details>
  )
}

function toCommandStep(step: PlanStep): CommandStep {
  const commands = step.blocks.filter((block) => block.kind === 'command')
  // If the step that changes the user's files has a command, that command applies a patch file.
  const isPatchStep = step.id.startsWith(changeFilesStepPrefix) && commands.length > 0
  const titleNote = isPatchStep ? undefined : findTitleNote(commands)
  const parts = listStepParts(step, { isNoteBesideTitle: titleNote !== undefined })
  const noteElement = titleNote && <p>{titleNote}</p>
  const valueCorrections = step.edits
  const correctedPath = valueCorrections?.[0]?.path
  return {
    title: correctedPath ? `${step.title}: ${findSettingTitle(correctedPath)}` : step.title,
    parts: valueCorrections ? [...parts, messages.laterStepsDependOnEdit()] : parts,
    aside: isPatchStep ? <DownloadFilesLink /> : noteElement,
  }
}

function DownloadFilesLink(): React.JSX.Element {
  return (
    <Button variant="link" onClick={() => void downloadChangedUserFiles()}>
      {t`Download the files instead`}
    </Button>
  )
}

/** Returns the note of a step's only command, if it is short enough to stand beside the title. */
function findTitleNote(commands: readonly RunbookCommandBlock[]): string | undefined {
  if (commands.length !== 1) return undefined
  const note = commands[0]?.note
  return note !== undefined && note.length <= maxTitleNoteLength ? note : undefined
}

/**
 * Converts the blocks of a step. A sentence that introduces a folded script moves into the title of that
 * script.
 */
function listStepParts(
  step: PlanStep,
  { isNoteBesideTitle }: { readonly isNoteBesideTitle: boolean },
): StepParts {
  const isCorrectingValues = step.edits !== undefined
  return step.blocks.flatMap((block, index): StepParts => {
    if (block.kind === 'warning') return [{ warning: block.text }]
    if (block.kind === 'table') return [block]
    // A step that corrects values lists the settings. The user changes them in the form, so the list is left
    // out.
    if (block.kind === 'list') return isCorrectingValues ? [] : block.items
    if (block.kind === 'text') {
      const nextBlock = step.blocks[index + 1]
      const isUsedAsScriptTitle = findTitleFromIntro(block, nextBlock) !== undefined
      return isUsedAsScriptTitle ? [] : [block.text]
    }
    const previousBlock = step.blocks[index - 1]
    const scriptTitle = block.title ?? findTitleFromIntro(previousBlock, block) ?? step.title
    return [toCommandPart(block, scriptTitle, isNoteBesideTitle ? undefined : block.note)]
  })
}

/**
 * A short command is shown in full. A long one is folded to its title and the lines that change something.
 */
function toCommandPart(
  command: RunbookCommandBlock,
  title: string,
  note: string | undefined,
): StepParts[number] {
  if (!isLongScript(command)) return { text: command.text, note }
  return { text: command.text, note, title, mutatingCommands: listMutatingCommands(command) }
}

/**
 * A folded script needs a title. If it has none, the sentence that introduces it becomes its title:
 * `Back up etcd:` gives `Back up etcd`. Returns undefined if the two blocks are not such a pair.
 */
function findTitleFromIntro(
  intro: RunbookBlock | undefined,
  script: RunbookBlock | undefined,
): string | undefined {
  const needsTitle = script?.kind === 'command' && script.title === undefined && isLongScript(script)
  const isIntro = intro?.kind === 'text' && intro.introducesNextBlock
  return needsTitle && isIntro ? intro.text.replace(finalPunctuationPattern, '') : undefined
}

function isLongScript({ text, programCalls }: RunbookCommandBlock): boolean {
  const isReadOnly =
    programCalls.length > 0 && programCalls.every(({ changeScope }) => changeScope === 'nothing')
  const lineCount = text.split('\n').length
  return lineCount > (isReadOnly ? maxUnfoldedReadOnlyLines : maxUnfoldedLines)
}
