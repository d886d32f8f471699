import type {
  CauseAnswer,
  HealthyDiagnosis,
  KnownCauseDiagnosis,
  SeenSymptom,
  SettingAtFault,
  InconclusiveDiagnosis,
} from '../../diagnosis/index.ts'
import { formatPath } from '../../core/index.ts'
import type { DiagnosisReport } from './diagnosis-report.ts'
import { toLogSafeText, toPrintableLine } from '../safe-text.ts'

// Formats the result of `diagnose` for the terminal. The diagnosis has examined an input, such as a log. It
// has found that all is healthy, found a cause with steps to repair it, or remained inconclusive. A report is
// a diagnosis together with the name of the input file and access to the user's values file.

export function formatDiagnosis(report: DiagnosisReport): string {
  const { diagnosis } = report
  if (diagnosis.kind === 'healthy') return toLogSafeText(formatHealthy(diagnosis, report))
  if (diagnosis.kind === 'cause') return toLogSafeText(formatKnownCause(diagnosis, report))
  if (diagnosis.isTrialPassed) return toLogSafeText(`The trial has passed.\n${diagnosis.reason}\n`)
  return toLogSafeText(formatInconclusive(diagnosis, report))
}

function formatHealthy(diagnosis: HealthyDiagnosis, report: DiagnosisReport): string {
  const proofs = formatList(diagnosis.proofSentences)
  const harmlessLines = formatSymptoms(diagnosis.harmlessSymptoms, report)
  const { notChecked } = diagnosis
  const gap = notChecked ? `\n${notChecked.text}\n${formatNextCommand(notChecked.command)}` : ''
  return `Healthy, because:\n${proofs}${gap}${formatParagraph('These lines are harmless:', harmlessLines)}`
}

/** Explains the main symptom, and says how to confirm and repair its likeliest cause. */
function formatKnownCause(diagnosis: KnownCauseDiagnosis, report: DiagnosisReport): string {
  const symptom = diagnosis.recognizedMessage
  // `means` is a sentence that explains the symptom. `answers` lists the possible causes, the likeliest
  // first.
  const explanation = symptom.means
  const [cause] = symptom.answers
  const doesTitleRepeatExplanation = cause.title === explanation
  return [
    `${toPrintableLine(explanation)}\n${formatExcerpt(symptom, report)}`,
    doesTitleRepeatExplanation ? '' : formatCauseTitle(cause),
    ...cause.notes.map((note) => `${toPrintableLine(note)}\n`),
    formatClusterState(diagnosis.state),
    formatSettingAndCheck(cause, report),
    formatWarnings(cause),
    formatRepairSteps(cause.steps),
    formatOtherSymptoms(diagnosis, report),
  ].join('')
}

/**
 * Formats what the input shows, and the command that tells more. It deliberately names no cause and no
 * repair. Of the likeliest cause, it prints only the notes and warnings.
 */
function formatInconclusive(diagnosis: InconclusiveDiagnosis, report: DiagnosisReport): string {
  const { setting, reason } = diagnosis
  // The symptom is null if we have recognised nothing in the input.
  const symptom = diagnosis.recognizedMessage
  const likeliestCause = symptom?.answers.at(0)
  return [
    // A failure is resolved if a later revision of the release is deployed. Nobody then needs the cause.
    diagnosis.isResolved ? '' : 'The cause is not known yet.\n',
    symptom ? formatSymptomWithoutCause(symptom, report) : '',
    likeliestCause ? formatList(likeliestCause.notes) : '',
    formatUnknownError(diagnosis, report),
    // The reason says why the input proves nothing.
    reason === null ? '' : `${reason}\n`,
    setting ? formatParagraph('Setting:', formatSetting({ setting, ruleId: null }, report)) : '',
    formatClusterState(diagnosis.state),
    formatNextCommand(diagnosis.next),
    formatSymptomChoices(diagnosis),
    likeliestCause ? formatWarnings(likeliestCause) : '',
    formatOtherSymptoms(diagnosis, report),
  ].join('')
}

/** Quotes a symptom that only follows from the real fault, such as a crash loop. */
function formatSymptomWithoutCause(symptom: SeenSymptom, report: DiagnosisReport): string {
  return `${formatExcerpt(symptom, report)}  This only shows: ${toPrintableLine(symptom.means)}\n`
}

/** Quotes the error message that matches no symptom, if there is one, and names the program that wrote it. */
function formatUnknownError({ message }: InconclusiveDiagnosis, report: DiagnosisReport): string {
  if (!message) return ''
  const programLine = message.from === null ? '' : `  From: ${message.from}\n`
  return `\n  ${report.inputFileName}:${message.line}: ${toPrintableLine(message.text)}\n${programLine}`
}

function formatNextCommand(command: string): string {
  return formatParagraph('Run this, and diagnose its output together with this text:', indentLines(command))
}

/** Lists the symptoms that the user may mean, if the input is a description in their own words. */
function formatSymptomChoices({ choices }: InconclusiveDiagnosis): string {
  return formatParagraph('Or is it one of these?', formatList(choices.map(({ title }) => title)))
}

/** Lists the symptoms that were also seen in the input, besides the main one. */
function formatOtherSymptoms(
  diagnosis: KnownCauseDiagnosis | InconclusiveDiagnosis,
  report: DiagnosisReport,
): string {
  return formatParagraph('Also seen:', formatSymptoms(diagnosis.also, report))
}

/** Names the cause. It is only probable, unless it is shown by more evidence than the symptom alone. */
function formatCauseTitle({ title, isShown }: CauseAnswer): string {
  const certainty = isShown ? 'Cause' : 'Probably'
  return `\n${certainty}: ${toPrintableLine(title)}\n`
}

/** Formats the setting behind a cause, and the "check", which is the command that confirms the cause. */
function formatSettingAndCheck(cause: CauseAnswer, report: DiagnosisReport): string {
  const setting = formatCauseSetting(cause, report)
  const check = formatCheck(cause.check)
  if (!cause.condition) return setting + check

  // We are not sure that the input comes from a virtual cluster. The condition is a sentence that says so:
  // "Only if this belongs to a virtual cluster: …". Everything that needs a virtual cluster goes below that
  // sentence.
  const condition = `\n${toPrintableLine(cause.condition.text)}\n`
  const doesCheckNeedVirtualCluster = cause.condition.includesCheck
  if (doesCheckNeedVirtualCluster) return condition + setting + check
  return check + condition + setting
}

function formatCauseSetting(cause: CauseAnswer, report: DiagnosisReport): string {
  const { setting, rule: ruleId, isAssumed: assumesVirtualCluster, condition } = cause
  if (!setting) return ''
  // The user must learn that we assume a virtual cluster. If there is no condition to say so, the title does.
  const title = assumesVirtualCluster && !condition ? 'Setting of a virtual cluster:' : 'Setting:'
  return formatParagraph(title, formatSetting({ setting, ruleId }, report))
}

function formatCheck({ command, expected }: CauseAnswer['check']): string {
  const expectation = expected === null ? '' : indentLines(`Expected: ${toPrintableLine(expected)}`)
  return formatParagraph('To confirm, run:', indentLines(command) + expectation)
}

/**
 * Formats a setting with its value and position in the user's values file, and what `lint` reports about it.
 * `ruleId` selects the lint rule whose fix is named.
 */
function formatSetting(
  { setting, ruleId }: { readonly setting: SettingAtFault; readonly ruleId: string | null },
  report: DiagnosisReport,
): string {
  const { path, value } = setting
  const settingInFile = report.lookUpSetting(setting, ruleId)
  // `versions` says which chart versions have the setting, such as "from 0.24 on".
  const remarks = [settingInFile.fileAndLine, setting.versions].filter((remark) => remark !== null)
  const valueSuffix = value === null ? '' : `: ${toPrintableLine(value)}`
  const remarksSuffix = remarks.length > 0 ? ` (${remarks.join('; ')})` : ''

  const lines = [formatPath(path) + valueSuffix + remarksSuffix]
  for (const title of new Set(settingInFile.findingTitles)) lines.push(`Found by "lint": ${title}`)
  if (settingInFile.fixTitle !== null) lines.push(`Fix of "lint": ${settingInFile.fixTitle}`)
  return formatList(lines)
}

/** Lists what the user must never do, because it would lose data or access. */
function formatWarnings(cause: CauseAnswer): string {
  return formatParagraph('Warning:', formatList(cause.never))
}

type RepairStep = CauseAnswer['steps'][number]

function formatRepairSteps(steps: readonly RepairStep[]): string {
  const title = steps.some((step) => step.changes) ? 'Steps, only if that confirms the cause:' : 'Steps:'
  return formatParagraph(title, steps.map(formatStep).join(''))
}

/** Aligns a command with the text of its numbered step. */
const stepCommandIndent = 5

function formatStep(step: RepairStep, index: number): string {
  const marker = step.changes ? '[changes the cluster] ' : ''
  const commandLines = step.commands.map((command) => indentLines(command, stepCommandIndent)).join('')
  return `  ${index + 1}. ${marker}${toPrintableLine(step.text)}${formatRunbookHint(step)}\n${commandLines}`
}

const runbookTitles = {
  'back-up': 'Back up',
  restore: 'Restore',
  'lost-namespace': 'The namespace is gone',
  failures: 'When something fails',
  disks: 'Check the disks',
} as const

/** Refers to a section of the runbook, unless the step has commands of its own. */
function formatRunbookHint({ runbook, commands }: RepairStep): string {
  if (runbook === undefined || commands.length > 0) return ''
  const manualHint = runbook === 'lost-namespace' ? '; see docs/backups.md' : ''
  return ` (section "${runbookTitles[runbook]}" of the runbook${manualHint})`
}

const maxStateLines = 12

/** Formats what kubectl's tables in the input show, such as "Control plane of lab: 1 of 1 ready". */
function formatClusterState(stateLines: readonly string[]): string {
  return formatParagraph('State:', formatList(stateLines.slice(0, maxStateLines)))
}

/** Quotes the line of the input in which a symptom was seen. */
function formatExcerpt({ excerpt }: SeenSymptom, report: DiagnosisReport): string {
  if (excerpt.text === '') return ''
  return `\n  ${report.inputFileName}:${excerpt.line}: ${toPrintableLine(excerpt.text)}\n`
}

/** Lists symptoms, each with its line in the input and a sentence on what it means. */
function formatSymptoms(symptoms: readonly SeenSymptom[], report: DiagnosisReport): string {
  const lines = symptoms.map(({ means, excerpt }) => `${report.inputFileName}:${excerpt.line}: ${means}`)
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
