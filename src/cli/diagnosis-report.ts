import {
  listSymptomChoices,
  type Diagnosis,
  type DiagnosisInput,
  type KnownCauseDiagnosis,
  type SettingAtFault,
  detectDeploymentMode,
} from '../diagnosis/index.ts'
import type * as Api from './api.d.ts'

// The result of `diagnose`, and its JSON output. `diagnosis-text.ts` has the output for people.

/** What the values file says about a setting. */
export interface SettingFacts {
  /** `vcluster.yaml:3`; null if the file does not have the setting. */
  readonly place: string | null
  /** Titles of the findings of `lint` about it. */
  readonly findings: readonly string[]
  /** The fix of the rule that finds the same fault. */
  readonly fix: string | null
}

/** A diagnosis, together with what is needed to print it. */
export interface DiagnosisReport {
  readonly diagnosis: Exclude<Diagnosis, { readonly kind: 'too-long' }>
  readonly input: DiagnosisInput
  /** The name of the diagnosed file, or "stdin". */
  readonly name: string
  readonly describeSetting: (setting: SettingAtFault, rule: string | null) => SettingFacts
}

/**
 * Builds the JSON output. Its field `answer` is `healthy`, `cause` or `unknown`. The older field `kind` is
 * kept for existing scripts, and is finer:
 * - `harmless`: healthy, and the text has lines that only look like errors.
 * - `nothing`: healthy, without such lines.
 * - `cause`: the cause is known.
 * - `unclear`: we know the message, but not its cause.
 * - `unknown`: we do not know the message.
 */
export function formatDiagnosisJson(report: DiagnosisReport): Api.Diagnosis {
  const { diagnosis, input } = report
  // Where nothing was recognised, the output lists the symptoms from which the user can choose.
  const buildChoiceFields = () => ({
    symptoms: listSymptomChoices(input.release, detectDeploymentMode(input.values ?? {})),
  })
  if (diagnosis.kind === 'healthy') {
    const { kind: answer, proofSentences, harmlessSymptoms } = diagnosis
    return harmlessSymptoms.length > 0
      ? { kind: 'harmless', answer, because: proofSentences, seen: harmlessSymptoms }
      : { kind: 'nothing', answer, because: proofSentences, ...buildChoiceFields() }
  }
  if (diagnosis.kind === 'cause') {
    const { kind: answer, recognizedMessage, ...rest } = diagnosis
    return { kind: 'cause', answer, ...addSettingLocations(recognizedMessage, report), ...rest }
  }
  const { kind: answer, recognizedMessage: finding, ...rest } = diagnosis
  return finding
    ? { kind: 'unclear', answer, ...addSettingLocations(finding, report), ...rest }
    : { kind: 'unknown', answer, ...rest, ...buildChoiceFields() }
}

/**
 * Adds two fields to each possible cause: the line of its setting in the values file, and the fix that `lint`
 * offers.
 */
function addSettingLocations(
  finding: KnownCauseDiagnosis['recognizedMessage'],
  { describeSetting }: DiagnosisReport,
) {
  // `answers` are the possible causes. The first is taken apart so that the type stays a non-empty list.
  const [first, ...others] = finding.answers
  const addLocation = (cause: typeof first) => {
    const facts = cause.setting && describeSetting(cause.setting, cause.rule)
    return { ...cause, place: facts?.place ?? null, fix: facts?.fix ?? null }
  }
  return { ...finding, answers: [addLocation(first), ...others.map(addLocation)] as const }
}
