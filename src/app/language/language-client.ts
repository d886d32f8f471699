import type { Catalog } from '../../core/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { type WorkerConnector, WorkerClient } from '../base/loading/worker-client.ts'
import type {
  EditorAnswer,
  EditorQuery,
  MessageFromEditorWorker,
  MessageToEditorWorker,
} from './serve-questions.ts'

// The page's side of the worker that computes completions, hover help and problems for the values editor.

/**
 * Sends a query about a values text, which the worker answers with the catalog of one chart version. Resolves
 * with null if the query was cancelled or the worker cannot answer.
 */
export type EditorWorkerQuery = (
  catalog: Catalog,
  query: EditorQuery,
  signal: AbortSignal,
) => Promise<EditorAnswer | null>

/** Limits the retries if the worker's script cannot be loaded. */
const maxWorkerStarts = 3

/**
 * Returns a function that sends queries to the worker. The first query starts the worker, and later ones
 * restart it a few times after failures.
 */
export function createEditorWorkerClient(
  connectWorker: WorkerConnector<MessageToEditorWorker, MessageFromEditorWorker>,
): EditorWorkerQuery {
  const worker = new WorkerClient<MessageToEditorWorker, MessageFromEditorWorker, EditorAnswer>(
    connectWorker,
    {
      onReply: handleReply,
    },
  )
  // The catalog that the worker received last, or null if the next query must send one.
  let catalogInWorker: Catalog | null = null
  let startCount = 0

  function handleReply({ id, answer }: MessageFromEditorWorker): void {
    const hasFailed = answer.kind === 'failed'
    // The worker may have failed to set itself up for the catalog. The next query sends the catalog again, so
    // that the worker retries.
    if (hasFailed) catalogInWorker = null
    worker.resolve(id, hasFailed ? null : answer)
  }

  function startWorkerIfNeeded(): void {
    if (worker.isRunning || startCount >= maxWorkerStarts) return
    startCount++
    catalogInWorker = null
    worker.start()
  }

  return (catalog, query, signal) => {
    startWorkerIfNeeded()
    if (!worker.isRunning || signal.aborted) return Promise.resolve(null)
    if (catalogInWorker !== catalog) {
      const interfaceLanguageId = getLanguageId()
      worker.post({ kind: 'configure', catalog, language: interfaceLanguageId })
      catalogInWorker = catalog
    }
    return worker.addPendingRequest((id) => worker.post({ kind: 'ask', id, question: query }), {
      signal,
      buildCancelMessage: (id) => ({ kind: 'cancel', id }),
    })
  }
}
