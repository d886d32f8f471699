import type { Diagnosis, DiagnosisInput } from '../../diagnosis/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { type WorkerConnector, WorkerClient } from '../base/loading/worker-client.ts'
import type { DiagnosisReply, DiagnosisRequest } from './serve-diagnoses.ts'

// The main-thread side of the diagnosis worker, which finds the cause of an error in a pasted text.

type Answer = Diagnosis | { readonly kind: 'failed' }

/**
 * Asks about a text. Null if a newer question has replaced this one; a null question only cancels the one
 * before.
 */
export type AskDiagnosis = (question: DiagnosisInput | null) => Promise<Answer | null>

/** Sends one question at a time. A worker that is still reading an older text is terminated. */
export function createDiagnosisClient(
  start: WorkerConnector<DiagnosisRequest, DiagnosisReply>,
): AskDiagnosis {
  let state: 'starting' | 'idle' | 'busy' = 'starting'
  /** The question that waits for the worker to start. */
  let queuedQuestion: DiagnosisInput | null = null
  const sendQueued = (): void => {
    if (!queuedQuestion || state !== 'idle') return
    const question = queuedQuestion
    queuedQuestion = null
    state = 'busy'
    worker.post({ kind: 'ask', question })
  }
  const onReply = (reply: DiagnosisReply): void => {
    if (reply.kind === 'failed') return worker.stopAndFailRequests()
    state = 'idle'
    if (reply.kind === 'ready') sendQueued()
    else worker.resolvePendingRequests(reply)
  }
  const worker = new WorkerClient<DiagnosisRequest, DiagnosisReply, Answer>(start, {
    onReply,
    failureResult: { kind: 'failed' },
  })
  return async (question) => {
    worker.resolvePendingRequests(null)
    if (state === 'busy') worker.stop()
    queuedQuestion = question
    if (!question) return null
    return worker.sendAndAwaitResult(() => {
      if (worker.isRunning) return sendQueued()
      state = 'starting'
      worker.start()
      worker.post({ kind: 'begin', language: getLanguageId() })
    })
  }
}
