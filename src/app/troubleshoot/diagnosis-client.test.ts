import { expect, test } from 'vitest'
import type { DiagnosisInput } from '../../diagnosis/index.ts'
import { DiagnosisClient } from './diagnosis-client.ts'
import type { DiagnosisReply, DiagnosisRequest } from './serve-diagnoses.ts'

const question = (text: string): DiagnosisInput => ({ text, values: null })
const answerTo = (text: string): DiagnosisReply => ({
  kind: 'healthy',
  proofSentences: [text],
  harmlessSymptoms: [],
})

/** A client with workers that reply on request. */
function openClient() {
  const workers: {
    asked: string[]
    isEnded: boolean
    reply: (reply: DiagnosisReply) => void
    fail: () => void
  }[] = []
  const client = new DiagnosisClient((reply, fail) => {
    const worker = { asked: [] as string[], isEnded: false, reply, fail }
    workers.push(worker)
    return {
      post: (request: DiagnosisRequest) => {
        if (request.kind === 'ask') worker.asked.push(request.question.text)
      },
      end: () => void (worker.isEnded = true),
    }
  })
  return { ask: (input: DiagnosisInput) => client.diagnose(input), workers }
}

test('a newer text replaces one that is being read, whose answer is ignored', async () => {
  const { ask, workers } = openClient()
  const first = ask(question('first'))
  workers[0]?.reply({ kind: 'ready' })
  const second = ask(question('second'))
  expect(await first).toBeNull()
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, false])
  workers[0]?.reply(answerTo('first'))
  workers[1]?.reply({ kind: 'ready' })
  workers[1]?.reply(answerTo('second'))
  expect(await second).toEqual(answerTo('second'))
})

test('a worker that is still starting gets only the newest text', async () => {
  const { ask, workers } = openClient()
  const all = [ask(question('first')), ask(question('second'))]
  workers[0]?.reply({ kind: 'ready' })
  expect(workers.map(({ asked }) => asked)).toEqual([['second']])
  workers[0]?.reply(answerTo('second'))
  expect(await Promise.all(all)).toEqual([null, answerTo('second')])
})

test('a worker that fails is replaced with the next question', async () => {
  const { ask, workers } = openClient()
  const first = ask(question('first'))
  workers[0]?.fail()
  expect(await first).toEqual({ kind: 'failed' })
  void ask(question('second'))
  expect(workers).toHaveLength(2)
})
