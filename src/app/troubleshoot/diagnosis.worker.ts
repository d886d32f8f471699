import { type DiagnosisRequest, serveDiagnoses } from './serve-diagnoses.ts'

// The worker that finds the cause of an error in a pasted text. It runs off the main thread, because a long
// log takes seconds.

const handleRequest = serveDiagnoses((reply) => postMessage(reply))
addEventListener('message', ({ data }: MessageEvent<DiagnosisRequest>) => void handleRequest(data))
