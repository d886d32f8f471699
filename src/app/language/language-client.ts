import type { Catalog } from '../../core/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { type WorkerConnector, WorkerClient } from '../base/loading/worker-client.ts'
import type { LanguageAnswer, LanguageQuestion, LanguageReply, LanguageRequest } from './serve-questions.ts'

// The main-thread side of the language worker, which computes completions, hover help and problems for the
// values editor.

/** Asks about a text of the chart version. Null if the question was cancelled or the worker cannot answer. */
export type AskLanguageWorker = (
  catalog: Catalog,
  question: LanguageQuestion,
  signal: AbortSignal,
) => Promise<LanguageAnswer | null>

/** Limits retries if the script cannot be loaded. */
const maxStarts = 3

/** Starts a worker with the first question and restarts it a few times after failures. */
export function createLanguageClient(
  start: WorkerConnector<LanguageRequest, LanguageReply>,
): AskLanguageWorker {
  let openedCatalog: Catalog | null = null
  let startCount = 0
  const onReply = ({ id, answer }: LanguageReply): void => {
    // Loading the worker's data may succeed next time, so the next question sends the catalog again.
    if (answer.kind === 'failed') openedCatalog = null
    worker.resolve(id, answer.kind === 'failed' ? null : answer)
  }
  const worker = new WorkerClient<LanguageRequest, LanguageReply, LanguageAnswer>(start, { onReply })
  return (catalog, question, signal) => {
    if (!worker.isRunning && startCount < maxStarts) {
      startCount++
      openedCatalog = null
      worker.start()
    }
    if (!worker.isRunning || signal.aborted) return Promise.resolve(null)
    if (openedCatalog !== catalog) worker.post({ kind: 'open', catalog, language: getLanguageId() })
    openedCatalog = catalog
    return worker.sendAndAwaitResult((id) => worker.post({ kind: 'ask', id, question }), {
      signal,
      buildCancelMessage: (id) => ({ kind: 'drop', id }),
    })
  }
}
