import {
  type Diagnosis,
  diagnoseInput,
  type DiagnosisReferenceData,
  loadDiagnosisReferenceData,
  type DiagnosisInput,
} from '../../diagnosis/index.ts'
import type { LanguageId } from '../../i18n/index.ts'
import { loadDiagnosisMessages, loadLocale } from '../../i18n/languages.ts'

// The logic of the diagnosis worker, which finds the cause of an error in a pasted text, and the messages
// that it exchanges with the page.

/** The page first sends `begin` with its language, and then one question at a time. */
export type DiagnosisRequest =
  | { readonly kind: 'begin'; readonly language: LanguageId }
  | { readonly kind: 'ask'; readonly question: DiagnosisInput }

export type DiagnosisReply = { readonly kind: 'ready' } | { readonly kind: 'failed' } | Diagnosis

/** Returns the worker's request handler, which sends its answers through `reply`. */
export function serveDiagnoses(
  reply: (reply: DiagnosisReply) => void,
): (request: DiagnosisRequest) => Promise<void> {
  let facts: DiagnosisReferenceData | null = null
  return async (request) => {
    try {
      if (request.kind === 'begin') {
        await loadLocale(request.language)
        await loadDiagnosisMessages()
        facts = await loadDiagnosisReferenceData()
        reply({ kind: 'ready' })
      } else if (facts) reply(diagnose(request.question, facts))
    } catch {
      reply({ kind: 'failed' })
    }
  }
}

/**
 * If the text turns out to be about another cluster than the open values, diagnoses it again without them.
 */
function diagnose(question: DiagnosisInput, facts: DiagnosisReferenceData): Diagnosis {
  const diagnosis = diagnoseInput(question, facts)
  const isAboutOther = 'otherClusterNote' in diagnosis && diagnosis.otherClusterNote !== null
  return isAboutOther && question.values ? diagnoseInput({ ...question, values: null }, facts) : diagnosis
}
