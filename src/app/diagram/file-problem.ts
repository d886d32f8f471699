import { useEffect, useState } from 'react'
import {
  type Finding,
  get,
  listedFindings,
  locator,
  type Path,
  readValues,
  reasonOf,
} from '../../core/index.ts'
import { toEditor } from '../../editor/text.ts'
import { placeFinding } from '../base/routing/place-finding.ts'
import { current, useWizard, valuesText, type WizardState } from '../base/state/store.ts'
import { messages } from './messages.ts'

/** Why the file does not work. */
export interface FileProblem {
  /** Null if the reason is not in one line. */
  readonly line: number | null
  readonly reason: string
  /** The reason in a few words, if the editor has all of it at that line. */
  readonly gist?: string
  /** Whether the text cannot be read, so that the page still has the values before it. */
  readonly isUnread: boolean
  /** The text without what copying added to it, if that is the cause. */
  readonly cleaned?: string
}

/** The first error in the values. Team rules and harmful changes to a running cluster do not count: the diagram is still correct with them. */
function errorIn({ view }: WizardState): Finding | undefined {
  if (view.changes && view.rejections.length === 0) return undefined
  return listedFindings(view).find(
    ({ severity, team, paths }) =>
      severity === 'error' && team === undefined && !paths.some((path) => isDrawn(path, view)),
  )
}

/** Whether the drawing itself shows the fault of a setting: a component without pods, or pods without a node. */
const isDrawn = (path: Path, { effective, shortage }: WizardState['view']): boolean =>
  shortage
    ? path.some((key) => /^(replicas|affinity|topologySpreadConstraints|nodeSelector)$/.test(key))
    : path.at(-1) === 'replicas' && get(effective, path) === 0

/** Whether the text cannot be read, or has values that are rejected or will not start. */
export const isFaultyIn = (state: WizardState): boolean =>
  state.config.invalidText !== null || state.view.rejections.length > 0 || errorIn(state) !== undefined

/** How long a file must stay faulty before the page says why, in milliseconds. While typing, it is often faulty for a moment. */
const pauseMs = 700

/** The problem of the file; null if it has none, or the user is still typing. Once reported, it stays until the next pause. */
export function useFileProblem(): FileProblem | null {
  const faulty = useWizard((state) => (isFaultyIn(state) ? state.config : null))
  const [problem, setProblem] = useState<FileProblem | null>(null)
  useEffect(() => {
    let isLatest = true
    const look = async (): Promise<void> => {
      const found =
        faulty && (faulty.invalidText === null ? ofValues(current()) : await ofText(faulty.invalidText))
      if (isLatest) setProblem(found)
    }
    const timer = setTimeout(() => void look(), faulty ? pauseMs : 0)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  }, [faulty])
  return faulty && problem?.isUnread === (faulty.invalidText !== null) ? problem : null
}

function ofValues(state: WizardState): FileProblem | null {
  const error = errorIn(state)
  const line = error && placeFinding(locator(toEditor(valuesText(state))), error)?.startLine
  return error && line ? { line, reason: error.message, gist: gistOf(error), isUnread: false } : null
}

/** How many characters fit beside the line number on a laptop. */
const maxGist = 44

/** The first clause of a message, or the title of its rule if that is too long. */
function gistOf({ rule, message, title, paths }: Finding): string {
  if (rule === 'value-key-unknown') return messages.unknown(paths[0]?.at(-1) ?? '')
  // These name the field and the object first, which the line makes needless.
  const reason = rule.startsWith('kubernetes-') ? message.replace(/^.+?: /, '') : message
  const [clause = ''] = reason.split(/[:.] |\.$/)
  return clause.includes(' ') && clause.length <= maxGist ? clause : title
}

async function ofText(invalidText: string): Promise<FileProblem | null> {
  const read = readValues(invalidText)
  if (read.ok) return null
  // Without the network, the parser's message has to do.
  const copied = await import('../../core/exchange/import/import-text.ts')
    .then(({ clean }) => clean(invalidText))
    .catch(() => null)
  if (copied?.question) return { line: null, reason: copied.question.message, isUnread: true }
  const [damage] = copied?.damage ?? []
  return damage && copied
    ? { line: null, reason: damage.message, isUnread: true, cleaned: copied.file }
    : { line: read.line, reason: reasonOf(read), isUnread: true }
}
