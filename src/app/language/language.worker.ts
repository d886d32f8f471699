import { loadLanguage, type LanguageRequest, serveQuestions } from './serve-questions.ts'

// The worker that computes completions, hover help and problems for the values editor, so that they do not
// block the page.

const handleMessage = serveQuestions(loadLanguage, (reply) => postMessage(reply))
addEventListener('message', ({ data }: MessageEvent<LanguageRequest>) => void handleMessage(data))
