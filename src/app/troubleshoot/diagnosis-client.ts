import type { Diagnosis, DiagnosisInput } from '../../diagnosis/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { type WorkerConnector, WorkerClient } from '../base/loading/worker-client.ts'
import type { DiagnosisReply, DiagnosisRequest } from './serve-diagnoses.ts'

// The main-thread side of the diagnosis worker, which finds the cause of an error in a pasted text.

type DiagnosisOutcome = Diagnosis | { readonly kind: 'failed' }

/**
 * Has the worker diagnose one input at a time; a new input replaces the one before. The worker is started on
 * first use, and it gets an input only after it has replied that it is ready.
 */
export class DiagnosisClient {
  readonly #worker: WorkerClient<DiagnosisRequest, DiagnosisReply, DiagnosisOutcome>
  /** Has a meaning only while the worker runs. Each start of the worker resets it. */
  #workerState: 'starting' | 'idle' | 'busy' = 'starting'
  /** The input that waits for the worker to become ready. */
  #queuedInput: DiagnosisInput | null = null

  constructor(connectToWorker: WorkerConnector<DiagnosisRequest, DiagnosisReply>) {
    this.#worker = new WorkerClient<DiagnosisRequest, DiagnosisReply, DiagnosisOutcome>(connectToWorker, {
      onReply: (reply) => this.#handleReply(reply),
      failureResult: { kind: 'failed' },
    })
  }

  /** Resolves with null if the diagnosis is cancelled, or replaced by a newer one. */
  async diagnose(input: DiagnosisInput): Promise<DiagnosisOutcome | null> {
    this.cancel()
    this.#queuedInput = input
    return this.#worker.addPendingRequest(() => {
      if (this.#worker.isRunning) this.#sendQueuedInput()
      else this.#startWorker()
    })
  }

  /** Resolves the pending diagnosis with null. A worker that is still busy with it is terminated. */
  cancel(): void {
    this.#worker.resolvePendingRequests(null)
    if (this.#workerState === 'busy') this.#worker.stop()
    this.#queuedInput = null
  }

  #startWorker(): void {
    this.#workerState = 'starting'
    this.#worker.start()
    this.#worker.post({ kind: 'begin', language: getLanguageId() })
  }

  #sendQueuedInput(): void {
    const input = this.#queuedInput
    if (!input || this.#workerState !== 'idle') return
    this.#queuedInput = null
    this.#workerState = 'busy'
    this.#worker.post({ kind: 'ask', question: input })
  }

  #handleReply(reply: DiagnosisReply): void {
    if (reply.kind === 'failed') return this.#worker.stopAndFailRequests()
    this.#workerState = 'idle'
    if (reply.kind === 'ready') this.#sendQueuedInput()
    else this.#worker.resolvePendingRequests(reply)
  }
}
