import { createWorkerConnector } from '../base/loading/worker-client.ts'
import { createDiagnosisClient } from './diagnosis-client.ts'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import diagnosisWorkerUrl from './diagnosis.worker.ts?worker&url'

/** Asks the page's only diagnosis worker to find the cause of an error in a pasted text. */
export const askDiagnosis = createDiagnosisClient(
  createWorkerConnector({
    policyName: 'wizard-diagnosis',
    scriptUrl: diagnosisWorkerUrl,
    workerName: 'diagnosis',
  }),
)
