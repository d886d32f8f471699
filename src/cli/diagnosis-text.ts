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

// Formats the result of `diagnose` for the terminal. The diagnosis has examined an input, such as a log. It
// has found that all is healthy, found a cause with steps to repair it, or remained inconclusive. A report is
// a diagnosis together with the name of the input file and access to the user's values file.
//
// A `CauseAnswer` is one possible cause, with a command that confirms it and steps that repair it. The field
// names of a diagnosis are part of the JSON output, and many are terse. The functions below give them clearer
// local names.

type RepairStep = CauseAnswer['steps'][number]

const maxStateLines = 12
/** Aligns a command with the text of its numbered step. */
const stepCommandIndent = 5

const runbookTitles = { 'back-up': 'Back up', restore: 'Restore', failures: 'When something fails' } as const

export function formatDiagnosis(report: DiagnosisReport): string {
  const { diagnosis } = report
  if (diagnosis.kind === 'healthy') return toLogSafeText(formatHealthy(diagnosis, report))
  if (diagnosis.kind === 'cause') return toLogSafeText(formatKnownCause(diagnosis, report))
  return toLogSafeText(formatInconclusive(diagnosis, report))
}

function formatHealthy(diagnosis: HealthyDiagnosis, report: DiagnosisReport): string {
  const proofs = formatList(diagnosis.proofSentences)
  const harmlessLines = formatSymptoms(diagnosis.harmlessSymptoms, report)
  return `Healthy, because:\n${proofs}${formatParagraph('These lines are harmless:', harmlessLines)}`
}

/** Explains the recognised message, and says how to confirm and repair its most likely cause. */
function formatKnownCause(diagnosis: KnownCauseDiagnosis, report: DiagnosisReport): string {
  const { recognizedMessage, also: otherSymptoms } = diagnosis
  const { means: explanation, answers: possibleCauses } = recognizedMessage
  const [likeliestCause] = possibleCauses
  const isTitleRedundant = likeliestCause.title === explanation
  return [
    `${toPrintableLine(explanation)}\n${formatExcerpt(recognizedMessage, report)}`,
    isTitleRedundant ? '' : formatCauseTitle(likeliestCause),
    ...likeliestCause.notes.map((remark) => `${toPrintableLine(remark)}\n`),
    formatClusterState(diagnosis.state),
    formatSettingAndCheck(likeliestCause, report),
    formatWarnings(likeliestCause),
    formatSteps(likeliestCause.steps),
    formatParagraph('Also seen:', formatSymptoms(otherSymptoms, report)),
  ].join('')
}

/**
 * Formats what the input shows, and the command that tells more. It deliberately names no cause and no
 * repair. Of the likeliest cause, it prints only the notes and warnings.
 */
function formatInconclusive(diagnosis: InconclusiveDiagnosis, report: DiagnosisReport): string {
  const { isResolved: isFailureOver, reason: whyNothingIsProven, setting } = diagnosis
  const { next: nextCommand, choices: suggestedSymptoms, also: otherSymptoms } = diagnosis
  const possibleCauses = diagnosis.recognizedMessage?.answers ?? []
  const likeliestCause = possibleCauses.at(0)
  return [
    isFailureOver ? '' : 'The cause is not known yet.\n',
    formatRecognizedMessage(diagnosis, report),
    formatList(likeliestCause?.notes ?? []),
    formatUnrecognizedMessage(diagnosis, report),
    whyNothingIsProven === null ? '' : `${whyNothingIsProven}\n`,
    setting ? formatParagraph('Setting:', formatSetting({ setting, ruleId: null }, report)) : '',
    formatClusterState(diagnosis.state),
    formatParagraph('Run this, and diagnose its output together with this text:', indentLines(nextCommand)),
    formatParagraph('Or is it one of these?', formatList(suggestedSymptoms.map(({ title }) => title))),
    likeliestCause ? formatWarnings(likeliestCause) : '',
    formatParagraph('Also seen:', formatSymptoms(otherSymptoms, report)),
  ].join('')
}

/** Quotes a known message that only follows from the real fault, such as a crash loop. */
function formatRecognizedMessage(
  { recognizedMessage }: InconclusiveDiagnosis,
  report: DiagnosisReport,
): string {
  if (!recognizedMessage) return ''
  const explanation = toPrintableLine(recognizedMessage.means)
  return `${formatExcerpt(recognizedMessage, report)}  This only shows: ${explanation}\n`
}

/** Quotes `message`, which is an error in the input that matches no known symptom. */
function formatUnrecognizedMessage({ message }: InconclusiveDiagnosis, report: DiagnosisReport): string {
  if (!message) return ''
  const programName = message.from
  const programLine = programName === null ? '' : `  From: ${programName}\n`
  return `\n  ${report.inputFileName}:${message.line}: ${toPrintableLine(message.text)}\n${programLine}`
}

function formatCauseTitle({ title, isShown: isConfirmed }: CauseAnswer): string {
  const certainty = isConfirmed ? 'Cause' : 'Probably'
  return `\n${certainty}: ${toPrintableLine(title)}\n`
}

/**
 * Formats the setting behind a cause, and the command that confirms the cause.
 *
 * If the input does not show that it comes from a virtual cluster, the cause may have a condition: the
 * sentence "Only if this belongs to a virtual cluster: …". The condition applies to everything that is
 * printed below it.
 */
function formatSettingAndCheck(cause: CauseAnswer, report: DiagnosisReport): string {
  const { condition } = cause
  const settingParagraph = formatCauseSetting(cause, report)
  const confirmation = formatConfirmation(cause.check)
  if (!condition) return settingParagraph + confirmation

  const conditionLine = `\n${toPrintableLine(condition.text)}\n`
  const doesConditionApplyToCommand = condition.includesCheck
  if (doesConditionApplyToCommand) return conditionLine + settingParagraph + confirmation
  // The command works in any cluster, so it goes above the condition.
  return confirmation + conditionLine + settingParagraph
}

function formatCauseSetting(cause: CauseAnswer, report: DiagnosisReport): string {
  const { setting, rule: ruleId, isAssumed: isVirtualClusterAssumed, condition } = cause
  if (!setting) return ''
  // If we only assume that the input comes from a virtual cluster, the user must be told. A condition already
  // does that. Without a condition, the title does.
  const shouldStateAssumption = isVirtualClusterAssumed && !condition
  const title = shouldStateAssumption ? 'Setting of a virtual cluster:' : 'Setting:'
  return formatParagraph(title, formatSetting({ setting, ruleId }, report))
}

/**
 * Formats a setting with its value and position in the user's values file, and what `lint` reports about it.
 * `ruleId` selects the lint rule whose fix is named.
 */
function formatSetting(
  { setting, ruleId }: { readonly setting: SettingAtFault; readonly ruleId: string | null },
  report: DiagnosisReport,
): string {
  const { path, value, versions: chartVersionsRemark } = setting
  const settingInFile = report.lookUpSetting(setting, ruleId)
  const remarks = [settingInFile.fileAndLine, chartVersionsRemark].filter((remark) => remark !== null)
  const valueSuffix = value === null ? '' : `: ${toPrintableLine(value)}`
  const remarksSuffix = remarks.length > 0 ? ` (${remarks.join('; ')})` : ''

  const lines = [formatPath(path) + valueSuffix + remarksSuffix]
  for (const findingTitle of settingInFile.findingTitles) lines.push(`Found by "lint": ${findingTitle}`)
  if (settingInFile.fixTitle !== null) lines.push(`Fix of "lint": ${settingInFile.fixTitle}`)
  return formatList(lines)
}

function formatConfirmation({ command, expected: expectedOutput }: CauseAnswer['check']): string {
  const expectation =
    expectedOutput === null ? '' : indentLines(`Expected: ${toPrintableLine(expectedOutput)}`)
  return formatParagraph('To confirm, run:', indentLines(command) + expectation)
}

function formatWarnings({ never: dangerousActions }: CauseAnswer): string {
  return formatParagraph('Warning:', formatList(dangerousActions))
}

function formatSteps(steps: readonly RepairStep[]): string {
  const changesCluster = steps.some((step) => step.changes)
  const title = changesCluster ? 'Steps, only if that confirms the cause:' : 'Steps:'
  return formatParagraph(title, steps.map(formatStep).join(''))
}

function formatStep(step: RepairStep, index: number): string {
  const { text, commands, runbook: runbookSection, changes: changesCluster } = step
  const shouldReferToRunbook = runbookSection !== undefined && commands.length === 0
  const runbookHint = shouldReferToRunbook
    ? ` (section "${runbookTitles[runbookSection]}" of the runbook)`
    : ''
  const marker = changesCluster ? '[changes the cluster] ' : ''
  const commandLines = commands.map((command) => indentLines(command, stepCommandIndent)).join('')
  return `  ${index + 1}. ${marker}${toPrintableLine(text)}${runbookHint}\n${commandLines}`
}

/** Formats what kubectl's tables in the input show, such as "Control plane of lab: 1 of 1 ready". */
function formatClusterState(stateLines: readonly string[]): string {
  return formatParagraph('State:', formatList(stateLines.slice(0, maxStateLines)))
}

/** Quotes the line of the input in which a symptom was seen. */
function formatExcerpt({ excerpt }: SeenSymptom, report: DiagnosisReport): string {
  if (excerpt.text === '') return ''
  return `\n  ${report.inputFileName}:${excerpt.line}: ${toPrintableLine(excerpt.text)}\n`
}

/** Lists symptoms as `FILE:LINE: EXPLANATION`. */
function formatSymptoms(symptoms: readonly SeenSymptom[], report: DiagnosisReport): string {
  const lines = symptoms.map(
    ({ means: explanation, excerpt }) => `${report.inputFileName}:${excerpt.line}: ${explanation}`,
  )
  return formatList(lines)
}

/** Returns a titled paragraph, or nothing if there is no text. */
function formatParagraph(title: string, text: string): string {
  return text === '' ? '' : `\n${title}\n${text}`
}

function formatList(lines: readonly string[]): string {
  return lines.map((line) => indentLines(toPrintableLine(line))).join('')
}

/** Indents each line, and ends it with a line break. */
function indentLines(text: string, width = 2): string {
  return text
    .split('\n')
    .map((line) => `${' '.repeat(width)}${line}\n`)
    .join('')
}
