import type {
  CauseAnswer,
  HealthyDiagnosis,
  KnownCauseDiagnosis,
  SeenSymptom,
  SettingAtFault,
  InconclusiveDiagnosis,
} from '../diagnosis/index.ts'
import { formatPath } from '../core/index.ts'
import type { DiagnosisReport } from './diagnosis-report.ts'
import { toLogSafeText, toPrintableLine } from './safe-text.ts'

// Prints the result of `diagnose` for people. There are three kinds of result: healthy, a known cause with
// steps, and an unknown cause.
//
// A `finding` here is a symptom that was recognised in the text, and `means` is its explanation. Its
// `answers` are the possible causes, of which the first is printed. `also` lists further symptoms, and
// `never` the things that the user must not do.

const maxStateLines = 12
/** Aligns a command with the text of its numbered step. */
const stepCommandIndent = 5

const indent = (text: string, width = 2): string =>
  text
    .split('\n')
    .map((line) => `${' '.repeat(width)}${line}\n`)
    .join('')

const formatList = (lines: readonly string[]): string =>
  lines.map((line) => indent(toPrintableLine(line))).join('')

/** Returns a titled paragraph, or nothing if there is no text. */
const formatParagraph = (title: string, text: string): string => (text === '' ? '' : `\n${title}\n${text}`)

const formatExcerpt = ({ excerpt }: SeenSymptom, { name }: DiagnosisReport): string =>
  excerpt.text === '' ? '' : `\n  ${name}:${excerpt.line}: ${toPrintableLine(excerpt.text)}\n`

const formatSeenLines = (seenLines: readonly SeenSymptom[], { name }: DiagnosisReport): string =>
  formatList(seenLines.map(({ means, excerpt }) => `${name}:${excerpt.line}: ${means}`))

/** Formats a diagnosis for the terminal. */
export function formatDiagnosis(report: DiagnosisReport): string {
  const { diagnosis } = report
  if (diagnosis.kind === 'cause') return toLogSafeText(formatKnownCause(diagnosis, report))
  return toLogSafeText(
    diagnosis.kind === 'healthy' ? formatHealthy(diagnosis, report) : formatUnknownCause(diagnosis, report),
  )
}

const formatHealthy = (
  { proofSentences, harmlessSymptoms }: HealthyDiagnosis,
  report: DiagnosisReport,
): string =>
  `Healthy, because:\n${formatList(proofSentences)}${formatParagraph('These lines are harmless:', formatSeenLines(harmlessSymptoms, report))}`

function formatKnownCause(
  { recognizedMessage, state, also }: KnownCauseDiagnosis,
  report: DiagnosisReport,
): string {
  const [answer] = recognizedMessage.answers
  const isConfirmed = answer.isShown
  const certainty = isConfirmed ? 'Cause' : 'Probably'
  return [
    `${toPrintableLine(recognizedMessage.means)}\n${formatExcerpt(recognizedMessage, report)}`,
    answer.title === recognizedMessage.means ? '' : `\n${certainty}: ${toPrintableLine(answer.title)}\n`,
    ...answer.notes.map((note) => `${toPrintableLine(note)}\n`),
    formatParagraph('State:', formatList(state.slice(0, maxStateLines))),
    formatAnswer(answer, report),
    formatParagraph('Also seen:', formatSeenLines(also, report)),
  ].join('')
}

/**
 * Reports what the text shows, and the command that tells more. It deliberately suggests no cause and no
 * repair.
 */
function formatUnknownCause(diagnosis: InconclusiveDiagnosis, report: DiagnosisReport): string {
  const { recognizedMessage, message, setting, reason, next: nextCommand, choices, state, also } = diagnosis
  const answer = recognizedMessage?.answers[0]
  const origin = message && message.from !== null ? `  From: ${message.from}\n` : ''
  return [
    diagnosis.isResolved ? '' : 'The cause is not known yet.\n',
    recognizedMessage
      ? `${formatExcerpt(recognizedMessage, report)}  This only shows: ${toPrintableLine(recognizedMessage.means)}\n`
      : '',
    formatList(answer?.notes ?? []),
    message ? `\n  ${report.name}:${message.line}: ${toPrintableLine(message.text)}\n${origin}` : '',
    reason === null ? '' : `${reason}\n`,
    setting ? formatSetting('Setting:', setting, null, report) : '',
    formatParagraph('State:', formatList(state.slice(0, maxStateLines))),
    formatParagraph('Run this, and diagnose its output together with this text:', indent(nextCommand)),
    formatParagraph('Or is it one of these?', formatList(choices.map(({ title }) => title))),
    formatParagraph('Warning:', formatList(answer?.never ?? [])),
    formatParagraph('Also seen:', formatSeenLines(also, report)),
  ].join('')
}

/**
 * Formats the setting behind a cause, the command that confirms it, the warnings, and the steps of the
 * repair.
 */
function formatAnswer(answer: CauseAnswer, report: DiagnosisReport): string {
  const { isAssumed, condition, setting, rule, check, never, steps } = answer
  const conditionText = condition ? `\n${toPrintableLine(condition.text)}\n` : ''
  const settingTitle = isAssumed && !condition ? 'Setting of a virtual cluster:' : 'Setting:'
  const settingParagraph = setting ? formatSetting(settingTitle, setting, rule, report) : ''
  const expected = check.expected === null ? '' : indent(`Expected: ${toPrintableLine(check.expected)}`)
  const confirmation = formatParagraph('To confirm, run:', `${indent(check.command)}${expected}`)
  return [
    // The command that confirms the cause comes first if the condition does not apply to it.
    ...(condition && !condition.includesCheck
      ? [confirmation, conditionText, settingParagraph]
      : [conditionText, settingParagraph, confirmation]),
    formatParagraph('Warning:', formatList(never)),
    formatParagraph(
      steps.some(({ changes }) => changes) ? 'Steps, only if that confirms the cause:' : 'Steps:',
      steps.map(formatStep).join(''),
    ),
  ].join('')
}

function formatStep(
  { text, commands, runbook, changes }: CauseAnswer['steps'][number],
  index: number,
): string {
  const hint =
    runbook === undefined || commands.length > 0
      ? ''
      : ` (section "${runbookTitles[runbook]}" of the runbook)`
  const marker = changes ? '[changes the cluster] ' : ''
  const commandLines = commands.map((command) => indent(command, stepCommandIndent)).join('')
  return `  ${index + 1}. ${marker}${toPrintableLine(text)}${hint}\n${commandLines}`
}

const runbookTitles = { 'back-up': 'Back up', restore: 'Restore', failures: 'When something fails' } as const

function formatSetting(
  title: string,
  setting: SettingAtFault,
  rule: string | null,
  report: DiagnosisReport,
): string {
  const { path, value, versions } = setting
  const { place, findings, fix } = report.describeSetting(setting, rule)
  const notes = [place, versions].filter((note) => note !== null)
  const assignment = `${formatPath(path)}${value === null ? '' : `: ${toPrintableLine(value)}`}`
  return formatParagraph(
    title,
    formatList([
      `${assignment}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`,
      ...findings.map((findingTitle) => `Found by "lint": ${findingTitle}`),
      ...(fix === null ? [] : [`Fix of "lint": ${fix}`]),
    ]),
  )
}
