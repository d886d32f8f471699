// Entry point of the diagnosis, which finds the cause of a fault in output that a user has pasted.
export type { CauseAnswer } from './answers.ts'
export { type SymptomChoice, listSymptomChoices } from './choices.ts'
export { diagnoseInput } from './diagnose.ts'
export type {
  Diagnosis,
  DiagnosedMessage,
  HealthyDiagnosis,
  KnownCauseDiagnosis,
  SeenSymptom,
  InconclusiveDiagnosis,
} from './diagnosis.ts'
export { type DiagnosisReferenceData, loadDiagnosisReferenceData } from './reference-data.ts'
export { detectDeploymentModeFromValues } from '../core/cluster/topology/without-host.ts'
export type { Excerpt } from './excerpt.ts'
export type { DiagnosisInput } from './input.ts'
export type { SettingAtFault } from './setting.ts'
export type { FormattedInstruction } from './commands/steps.ts'
export type { PolicyControl } from './symptoms/symptom.ts'
export { readTrialAnswer } from './trial/read-answer.ts'
