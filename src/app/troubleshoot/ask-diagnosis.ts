import { createWorkerConnector } from '../base/loading/worker-client.ts'
import { DiagnosisClient } from './diagnosis-client.ts'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import diagnosisWorkerUrl from './diagnosis.worker.ts?worker&url'

/** The client for the page's only diagnosis worker, which finds the cause of an error in a pasted text. */
export const diagnosisClient = new DiagnosisClient(
  createWorkerConnector({
    policyName: 'wizard-diagnosis',
    scriptUrl: diagnosisWorkerUrl,
    workerName: 'diagnosis',
  }),
)
