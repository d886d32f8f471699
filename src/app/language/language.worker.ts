import { loadEditorData, type MessageToEditorWorker, createEditorMessageHandler } from './serve-questions.ts'

// The worker that computes completions, hover help and problems for the values editor, so that they do not
// block the page.

const handleMessage = createEditorMessageHandler(loadEditorData, (reply) => postMessage(reply))
addEventListener('message', ({ data }: MessageEvent<MessageToEditorWorker>) => void handleMessage(data))
