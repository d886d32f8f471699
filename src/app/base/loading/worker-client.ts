import { createWorkerStarter } from '../../../editor/worker-starter.ts'

// Sends requests to a web worker and matches its replies, with timeouts and cancellation.

/** The part of a worker that the client uses. */
interface WorkerConnection<Message> {
  readonly post: (request: Message) => void
  readonly end: () => void
}

/** Starts a worker and passes on its replies and failures. Tests replace it with a fake. */
export type WorkerConnector<Message, Reply> = (
  onReply: (reply: Reply) => void,
  onFailure: () => void,
) => WorkerConnection<Message>

interface WorkerScript {
  /** The name of the Trusted Types policy that allows this script. */
  readonly policyName: string
  readonly scriptUrl: string
  readonly workerName: string
}

/**
 * Returns the function that starts a script as a worker. It creates a Trusted Types policy, so call it only
 * once per policy name.
 *
 * Messages between threads are not type-checked. The type arguments `unknown` and `never` let any
 * `WorkerClient` use the result.
 */
export function createWorkerConnector({
  policyName,
  scriptUrl,
  workerName,
}: WorkerScript): WorkerConnector<unknown, never> {
  const startWorker = createWorkerStarter({ policyName, scriptUrl, workerName })
  return (onReply, onFailure) => {
    const worker = startWorker()
    worker.addEventListener('message', ({ data }) => onReply(data as never))
    worker.addEventListener('error', onFailure)
    worker.addEventListener('messageerror', onFailure)
    return {
      // Workers have no target origin.
      // oxlint-disable-next-line unicorn/require-post-message-target-origin
      post: (message) => worker.postMessage(message),
      end: () => worker.terminate(),
    }
  }
}

interface Protocol<Reply, Result> {
  /** Handles a reply, usually by resolving a request. */
  readonly onReply: (reply: Reply) => void
  /** Result of the pending requests if the worker fails or times out. The default is null. */
  readonly failureResult?: Result
}

interface Cancellation<Message> {
  readonly signal: AbortSignal
  /** The message that tells the worker to skip the request. */
  readonly buildCancelMessage: (id: number) => Message
}

/**
 * Runs one worker at a time and tracks its pending requests. A worker that fails or times out is terminated,
 * and can be started again.
 */
export class WorkerClient<Message, Reply, Result> {
  readonly #startWorker: WorkerConnector<Message, Reply>
  readonly #protocol: Protocol<Reply, Result>
  readonly #resolversByRequestId = new Map<number, (result: Result | null) => void>()
  #connection: WorkerConnection<Message> | null = null
  #failureTimer: ReturnType<typeof setTimeout> | undefined
  #lastRequestId = 0

  constructor(startWorker: WorkerConnector<Message, Reply>, protocol: Protocol<Reply, Result>) {
    this.#startWorker = startWorker
    this.#protocol = protocol
  }

  get isRunning(): boolean {
    return this.#connection !== null
  }

  start(): void {
    // Events of a terminated worker may still be on their way, so only those of the current connection count.
    const connection: WorkerConnection<Message> = this.#startWorker(
      (reply) => {
        if (this.#connection === connection) this.#protocol.onReply(reply)
      },
      () => {
        if (this.#connection === connection) this.stopAndFailRequests()
      },
    )
    this.#connection = connection
  }

  /** Terminates the worker. Its requests stay pending. */
  stop(): void {
    this.stopFailureTimer()
    this.#connection?.end()
    this.#connection = null
  }

  /** Terminates the worker and resolves its requests as failed. */
  stopAndFailRequests(): void {
    this.stop()
    this.resolvePendingRequests(this.#protocol.failureResult ?? null)
  }

  post(message: Message): void {
    this.#connection?.post(message)
  }

  /** Adds a pending request and calls `send` with its id. The result is null if the request is cancelled. */
  addPendingRequest(
    send: (id: number) => void,
    cancellation?: Cancellation<Message>,
  ): Promise<Result | null> {
    const id = ++this.#lastRequestId
    const result = new Promise<Result | null>((resolve) => this.#resolversByRequestId.set(id, resolve))
    send(id)
    cancellation?.signal.addEventListener(
      'abort',
      () => {
        if (this.#resolversByRequestId.has(id)) this.post(cancellation.buildCancelMessage(id))
        this.resolve(id, null)
      },
      { once: true },
    )
    return result
  }

  resolve(id: number, result: Result | null): void {
    this.#resolversByRequestId.get(id)?.(result)
    this.#resolversByRequestId.delete(id)
  }

  resolvePendingRequests(result: Result | null): void {
    for (const id of this.#resolversByRequestId.keys()) this.resolve(id, result)
  }

  /** The worker counts as failed unless the timer is stopped or started again within this time. */
  startFailureTimer(timeoutMs: number): void {
    this.stopFailureTimer()
    this.#failureTimer = setTimeout(() => this.stopAndFailRequests(), timeoutMs)
  }

  stopFailureTimer(): void {
    clearTimeout(this.#failureTimer)
  }
}
