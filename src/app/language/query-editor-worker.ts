import { createWorkerConnector } from '../base/loading/worker-client.ts'
import { type EditorWorkerQuery, createEditorWorkerClient } from './language-client.ts'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import languageWorkerUrl from './language.worker.ts?worker&url'

/**
 * Asks the worker of the values editor for the completions, hover help or problems of a text. The whole page
 * shares one such worker.
 */
export const queryEditorWorker: EditorWorkerQuery = createEditorWorkerClient(
  createWorkerConnector({
    policyName: 'wizard-language',
    scriptUrl: languageWorkerUrl,
    workerName: 'language',
  }),
)
