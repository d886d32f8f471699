import {
  type Diagnosis,
  diagnoseInput,
  type DiagnosisReferenceData,
  loadDiagnosisReferenceData,
  type DiagnosisInput,
} from '../../diagnosis/index.ts'
import type { LanguageId } from '../../i18n/index.ts'
import { loadDiagnosisTranslations, loadLanguageInWorker } from '../../i18n/languages.ts'

// The diagnosis worker finds the cause of an error in a pasted text. This file has the worker's logic, and
// the types of the messages that it exchanges with the page.

/** The page first sends `begin` with its language, and then one question at a time. */
export type DiagnosisRequest =
  | { readonly kind: 'begin'; readonly language: LanguageId }
  | { readonly kind: 'ask'; readonly question: DiagnosisInput }

export type DiagnosisReply = { readonly kind: 'ready' } | { readonly kind: 'failed' } | Diagnosis

/** Returns the worker's request handler. */
export function serveDiagnoses(
  sendReply: (reply: DiagnosisReply) => void,
): (request: DiagnosisRequest) => Promise<void> {
  let referenceData: DiagnosisReferenceData | null = null
  return async (request) => {
    try {
      if (request.kind === 'begin') {
        await loadLanguageInWorker(request.language)
        await loadDiagnosisTranslations()
        referenceData = await loadDiagnosisReferenceData()
        sendReply({ kind: 'ready' })
        return
      }
      // The page waits for `ready` before it asks. An earlier question would get no reply.
      if (referenceData) sendReply(diagnose(request.question, referenceData))
    } catch {
      sendReply({ kind: 'failed' })
    }
  }
}

/**
 * Diagnoses a text. If the text turns out to be about another cluster than `input.values`, it is diagnosed
 * again without the values.
 */
function diagnose(input: DiagnosisInput, referenceData: DiagnosisReferenceData): Diagnosis {
  const diagnosis = diagnoseInput(input, referenceData)
  const isAboutOtherCluster = 'conflict' in diagnosis && diagnosis.conflict !== null
  if (isAboutOtherCluster && input.values) return diagnoseInput({ ...input, values: null }, referenceData)
  return diagnosis
}
