import {
  listSymptomChoices,
  type Diagnosis,
  type DiagnosisInput,
  type KnownCauseDiagnosis,
  type HealthyDiagnosis,
  type InconclusiveDiagnosis,
  type DiagnosedMessage,
  type CauseAnswer,
  type SettingAtFault,
  detectDeploymentModeFromValues,
} from '../../diagnosis/index.ts'
import type * as Api from '../api.d.ts'

// The result of the command `diagnose`, and its conversion to the public form that the JSON output and the
// library use. `diagnosis-text.ts` has the output for people.

/** What is known about a setting from the user's values file. */
export interface SettingInValuesFile {
  /** For example `vcluster.yaml:3`; null if the file does not have the setting. */
  readonly fileAndLine: string | null
  /** The titles of the lint findings about the setting. */
  readonly findingTitles: readonly string[]
  /** The title of the fix that `lint` offers for the rule that detects the diagnosed cause. */
  readonly fixTitle: string | null
}

/** A diagnosis, together with what is needed to print it. */
export interface DiagnosisReport {
  readonly diagnosis: Exclude<Diagnosis, { readonly kind: 'too-long' }>
  readonly input: DiagnosisInput
  /** The name of the diagnosed file, or "stdin" for standard input. */
  readonly inputFileName: string
  /** `ruleId` is the lint rule that detects the diagnosed cause in a values file, if there is one. */
  readonly lookUpSetting: (setting: SettingAtFault, ruleId: string | null) => SettingInValuesFile
}

/**
 * Converts a report to the public form, whose field names are fixed. Its field `answer` is the verdict:
 * `healthy`, `cause` or `unknown`. The older field `kind` is kept for existing scripts, and is finer than the
 * verdict:
 * - `harmless`: healthy, and the text has lines that only look like errors.
 * - `nothing`: healthy, without such lines.
 * - `cause`: the cause is known.
 * - `unclear`: we know the message, but not its cause.
 * - `unknown`: we do not know the message.
 */
export function toPublicDiagnosis(report: DiagnosisReport): Api.Diagnosis {
  const { diagnosis } = report
  if (diagnosis.kind === 'healthy') return convertHealthy(diagnosis, report)
  if (diagnosis.kind === 'cause') return convertKnownCause(diagnosis, report)
  return convertInconclusive(diagnosis, report)
}

function convertHealthy(
  { proofSentences, harmlessSymptoms, notChecked }: HealthyDiagnosis,
  report: DiagnosisReport,
): Api.Diagnosis {
  const verdict = { answer: 'healthy', because: proofSentences, ...(notChecked && { notChecked }) } as const
  if (harmlessSymptoms.length > 0) return { kind: 'harmless', ...verdict, seen: harmlessSymptoms }
  return { kind: 'nothing', ...verdict, ...buildSymptomsField(report) }
}

/** The fields of the recognised message move to the top level. All other details are copied as they are. */
function convertKnownCause(diagnosis: KnownCauseDiagnosis, report: DiagnosisReport): Api.Diagnosis {
  const { kind: _, recognizedMessage, ...otherDetails } = diagnosis
  const messageFields = convertMessage(recognizedMessage, report)
  return { kind: 'cause', answer: 'cause', ...messageFields, ...otherDetails }
}

/**
 * Converts a diagnosis without a known cause. Its details, such as the next command, are copied as they are.
 */
function convertInconclusive(diagnosis: InconclusiveDiagnosis, report: DiagnosisReport): Api.Diagnosis {
  const { kind: _, recognizedMessage, ...otherDetails } = diagnosis
  if (!recognizedMessage) {
    return { kind: 'unknown', answer: 'unknown', ...otherDetails, ...buildSymptomsField(report) }
  }
  const messageFields = convertMessage(recognizedMessage, report)
  return { kind: 'unclear', answer: 'unknown', ...messageFields, ...otherDetails }
}

/** Lists the symptoms from which the user can choose. The output has them if no message was recognised. */
function buildSymptomsField({ input }: DiagnosisReport) {
  return {
    symptoms: listSymptomChoices(
      input.release,
      detectDeploymentModeFromValues(input.values ?? {}),
      input.values,
    ),
  }
}

/**
 * Converts a recognised message. Its `answers` are the possible causes, which each get a `place` and a `fix`.
 */
function convertMessage(message: DiagnosedMessage, report: DiagnosisReport) {
  // The first cause is handled separately, so that the type stays a non-empty list.
  const [firstCause, ...otherCauses] = message.answers
  const causes = [
    addPlaceAndFix(firstCause, report),
    ...otherCauses.map((cause) => addPlaceAndFix(cause, report)),
  ] as const
  return { ...message, answers: causes }
}

/** Adds the file and line of the cause's setting, and the fix that `lint` offers for it. */
function addPlaceAndFix(cause: CauseAnswer, report: DiagnosisReport) {
  const settingInFile = cause.setting && report.lookUpSetting(cause.setting, cause.rule)
  return { ...cause, place: settingInFile?.fileAndLine ?? null, fix: settingInFile?.fixTitle ?? null }
}
