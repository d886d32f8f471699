import { useEffect, useState } from 'react'
import {
  type Finding,
  getAtPath,
  listActionableFindings,
  createYamlLocator,
  type Path,
  readValues,
  getYamlErrorReason,
} from '../../core/index.ts'
import { toEditorText } from '../../editor/text.ts'
import { locateFinding } from '../base/routing/place-finding.ts'
import { getWizardState, useWizard, selectValuesText, type WizardState } from '../base/state/store.ts'
import { messages } from './messages.ts'

// Finds out why the values file does not work, for the headline of the diagram.

export interface FileProblem {
  /** Null if the reason is not in one line. */
  readonly line: number | null
  readonly reason: string
  /** A short form of the reason. It is set if the editor shows the full reason at that line. */
  readonly shortReason?: string
  /** True if the text cannot be parsed, so that the page still has the last valid values. */
  readonly isUnparsable: boolean
  /** If copying has damaged the text, this is the repaired text. */
  readonly repairedText?: string
}

/**
 * The first error in the values. Team rules and harmful changes to a running cluster do not count: the
 * diagram is still correct with them.
 */
function findFirstValuesError({ view }: WizardState): Finding | undefined {
  // For a running cluster (`changes`), only errors with which Helm rejects the values are reported.
  if (view.runningChanges && view.helmRejections.length === 0) return undefined
  return listActionableFindings(view).find(
    ({ severity, teamName, paths }) =>
      severity === 'error' && teamName === undefined && !paths.some((path) => isShownByDiagram(path, view)),
  )
}

const schedulingKeyPattern = /^(replicas|affinity|topologySpreadConstraints|nodeSelector)$/

/**
 * Whether the drawing itself shows the fault of a setting: pods without a node (a `shortage` of nodes), or a
 * component without pods.
 */
function isShownByDiagram(path: Path, { effective, nodeShortage }: WizardState['view']): boolean {
  if (nodeShortage) return path.some((key) => schedulingKeyPattern.test(key))
  return path.at(-1) === 'replicas' && getAtPath(effective, path) === 0
}

/** Whether the text cannot be read, or has values that are rejected or will not start. */
export const isValuesFileFaulty = (state: WizardState): boolean =>
  state.config.invalidText !== null ||
  state.view.helmRejections.length > 0 ||
  findFirstValuesError(state) !== undefined

/**
 * How long a file must stay faulty before the page says why, in milliseconds. While typing, it is often
 * faulty for a moment.
 */
const pauseMs = 700

/**
 * The problem of the file; null if it has none, or the user is still typing. Once reported, it stays until
 * the next pause.
 */
export function useFileProblem(): FileProblem | null {
  const faultyConfig = useWizard((state) => (isValuesFileFaulty(state) ? state.config : null))
  const [problem, setProblem] = useState<FileProblem | null>(null)
  useEffect(() => {
    let isLatest = true
    const updateProblem = async (): Promise<void> => {
      let foundProblem: FileProblem | null = null
      if (faultyConfig)
        foundProblem =
          faultyConfig.invalidText === null
            ? describeValuesProblem(getWizardState())
            : await describeSyntaxProblem(faultyConfig.invalidText)
      if (isLatest) setProblem(foundProblem)
    }
    const timer = setTimeout(() => void updateProblem(), faultyConfig ? pauseMs : 0)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  }, [faultyConfig])
  if (!faultyConfig) return null
  // The problem is updated with a delay. Hide it if it is of the wrong kind, such as a syntax error in text
  // that now parses.
  const isUnparsable = faultyConfig.invalidText !== null
  return problem?.isUnparsable === isUnparsable ? problem : null
}

function describeValuesProblem(state: WizardState): FileProblem | null {
  const error = findFirstValuesError(state)
  const line =
    error && locateFinding(createYamlLocator(toEditorText(selectValuesText(state))), error)?.startLine
  return error && line
    ? { line, reason: error.message, shortReason: shortenMessage(error), isUnparsable: false }
    : null
}

/** How many characters fit beside the line number on a laptop. */
const maxShortReasonChars = 44

/** The first clause of a message, or the title of its rule if that is too long. */
function shortenMessage({ rule, message, title, paths }: Finding): string {
  if (rule === 'value-key-unknown') return messages.unknownSetting(paths[0]?.at(-1) ?? '')
  // These messages start with the field and the object, which the line number already identifies.
  const reason = rule.startsWith('kubernetes-') ? message.replace(/^.+?: /, '') : message
  // The first clause ends at a colon or a full stop. A single word would say too little.
  const [clause = ''] = reason.split(/[:.] |\.$/)
  return clause.includes(' ') && clause.length <= maxShortReasonChars ? clause : title
}

async function describeSyntaxProblem(invalidText: string): Promise<FileProblem | null> {
  const parsed = readValues(invalidText)
  if (parsed.ok) return null
  // If the import code cannot be loaded, the parser's message is used.
  const cleanUp = await import('../../core/exchange/import/import-text.ts')
    .then(({ cleanPastedText }) => cleanPastedText(invalidText))
    .catch(() => null)
  // `question` is set if the text cannot be repaired without asking, and `damage` lists what was repaired.
  if (cleanUp?.question) return { line: null, reason: cleanUp.question.message, isUnparsable: true }
  const [damage] = cleanUp?.damage ?? []
  return damage && cleanUp
    ? { line: null, reason: damage.message, isUnparsable: true, repairedText: cleanUp.file }
    : { line: parsed.line, reason: getYamlErrorReason(parsed), isUnparsable: true }
}
