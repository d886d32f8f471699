import type { CauseAnswer } from './answers.ts'
import type { SymptomChoice } from './choices.ts'
import type { Excerpt } from './excerpt.ts'
import type { SettingAtFault } from './setting.ts'
import type { VclusterRole } from './symptoms/symptom.ts'

// The result of diagnosing the output that a user has pasted. Most fields are printed unchanged by `diagnose`
// as JSON, so their short names are part of the public interface.

/** The result is a known cause, a healthy cluster, or neither, unless the text is too long to be read. */
export type Diagnosis =
  | KnownCauseDiagnosis
  | HealthyDiagnosis
  | InconclusiveDiagnosis
  | { readonly kind: 'too-long'; readonly message: string }

/** A symptom (a known error message or state) that was found in the text. */
export interface SeenSymptom {
  /** The ID of the symptom, such as `crash-loop`. */
  readonly symptom: string
  /** What the message means, without any guess about its cause. */
  readonly means: string
  readonly excerpt: Excerpt
}

/** The object that a message is about, as far as the text tells. */
export interface MessageSubject {
  readonly name: string | null
  readonly namespace: string | null
  readonly role: VclusterRole
  /** The virtual cluster that it belongs to. */
  readonly cluster: string | null
}

/** A known message with its possible causes. */
export interface DiagnosedMessage extends SeenSymptom {
  readonly about: MessageSubject
  /** The possible causes, the most likely one first. */
  readonly answers: readonly [CauseAnswer, ...CauseAnswer[]]
}

/** Further information from the text. */
interface DiagnosisExtras {
  /** What tables in the text show: "Control plane of lab: 1 of 1 ready". */
  readonly state: readonly string[]
  /** Further symptoms in the text, which follow from the main one or have another cause. */
  readonly also: readonly SeenSymptom[]
  /**
   * A warning that the user's values file or options name another cluster than the text; null if they agree.
   */
  readonly conflict: string | null
}

/** A message that no symptom explains. */
export interface UnknownMessage {
  /** The innermost error, without secrets. */
  readonly text: string
  /** The line in the given text, from 1. */
  readonly line: number
  /** The program that wrote it; null if that is unknown. */
  readonly from: string | null
}

/** The text contains a known message that shows the cause. */
export interface KnownCauseDiagnosis extends DiagnosisExtras {
  readonly kind: 'cause'
  readonly recognizedMessage: DiagnosedMessage
}

/** Nothing reports a failure, and something proves health. */
export interface HealthyDiagnosis {
  readonly kind: 'healthy'
  /** The sentences that prove the health. */
  readonly proofSentences: readonly string[]
  /** Lines that look like a fault, but are not. */
  readonly harmlessSymptoms: readonly SeenSymptom[]
  /** What the text does not show, and the command that does. */
  readonly notChecked?: { readonly text: string; readonly command: string }
}

/** Neither a cause nor health is proven. The text has a known message, an unknown one, or none at all. */
export interface InconclusiveDiagnosis extends DiagnosisExtras {
  readonly kind: 'unknown'
  /**
   * A known message that only follows from the real fault, such as a crash loop. Its cause is in another
   * output.
   */
  readonly recognizedMessage: DiagnosedMessage | null
  /** An error message that we do not know. */
  readonly message: UnknownMessage | null
  /** The setting that the error message names. */
  readonly setting: SettingAtFault | null
  /** Why the text proves nothing; null if it contains a known or unknown message. */
  readonly reason: string | null
  /** The only failure in the text is over, because a later revision of the release is deployed. */
  readonly isResolved?: true
  /** The host cluster has accepted every object of the trial, which says nothing about health. */
  readonly isTrialPassed?: true
  /** The command whose output the user should add to the text next. */
  readonly next: string
  /** Symptoms to suggest, if the text is a person's own description instead of the output of a program. */
  readonly choices: readonly SymptomChoice[]
}
