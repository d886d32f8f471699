import { listMutatingCommands } from '../../../core/text/shell/excerpt.ts'
import type { RunbookBlock, RunbookCommandBlock } from '../../../operate/plan/plan.ts'
import type { ScriptFold } from '../../../ui/Commands.tsx'

// In Apply and the runbook, a long command (a "script") is folded: the user sees only its title, and the
// lines that change something or a sentence in their place.

/** Matches a line such as `SIZE='20Gi'`. The user must fill it in, so it stays visible. */
const declarationPattern = /^[A-Z_]+='.*/gm

/** Nobody reads a longer excerpt, and it pushes the next step out of view. */
const maxExcerptLines = 8

/** Returns null if the command is shown in full. */
export function foldIfLong(command: RunbookCommandBlock, title = command.title): ScriptFold | null {
  if (title === undefined || !isFoldable(command)) return null
  const declarations = command.text.match(declarationPattern) ?? []
  const mutatingCommands = listMutatingCommands(command)
  return mutatingCommands.length > maxExcerptLines && command.summary !== undefined
    ? { title, declarations, mutatingCommands: [], sentence: command.summary }
    : { title, declarations, mutatingCommands }
}

/**
 * A script without a title takes the sentence that introduces it as its title. For example, the text block
 * `Back up etcd:` is left out, and the script after it gets the title `Back up etcd`.
 */
export function nameScriptsAfterIntros(blocks: readonly RunbookBlock[]): readonly RunbookBlock[] {
  return blocks.flatMap((block, index) => {
    if (findTitleFromIntro(block, blocks[index + 1]) !== undefined) return []
    const title = findTitleFromIntro(blocks[index - 1], block)
    return [title === undefined ? block : { ...block, title }]
  })
}

/**
 * Returns the title that a script takes from the sentence before it. Returns undefined if `script` needs no
 * title, or if `intro` does not introduce it.
 */
function findTitleFromIntro(
  intro: RunbookBlock | undefined,
  script: RunbookBlock | undefined,
): string | undefined {
  const needsTitle = script?.kind === 'command' && script.title === undefined && isFoldable(script)
  const isIntro = intro?.kind === 'text' && intro.introducesNextBlock
  return needsTitle && isIntro ? intro.text.replace(/[:.]$/, '') : undefined
}

/** A command with more lines is folded. */
const maxUnfoldedLines = 5

/** A command that only reads needs no review, so it is folded sooner. */
const maxUnfoldedReadOnlyLines = 2

/**
 * Matches text that the user must replace within a command, as in `--server=https://ADDRESS` or
 * `--password='PASSWORD'`. A plan's NAME and NAMESPACE do not count: they are in every command, and the plan
 * says so once.
 */
const placeholderPattern = /(?:=|--[\w.=-]+='|:\/\/)(?!(?:NEW-)?NAME)[A-Z][A-Z_]{2,}(?![\w:])/m

function isFoldable({ text, programCalls }: RunbookCommandBlock): boolean {
  if (placeholderPattern.test(text)) return false
  const isReadOnly =
    programCalls.length > 0 && programCalls.every(({ changeScope }) => changeScope === 'nothing')
  const lineCount = text.split('\n').length
  return lineCount > (isReadOnly ? maxUnfoldedReadOnlyLines : maxUnfoldedLines)
}
