import { afterEach, expect, test, vi } from 'vitest'
import { WorkerClient } from './worker-client.ts'

afterEach(() => void vi.useRealTimers())

/** A running client whose workers reply and fail on request. */
function startClient() {
  const workers: { sent: string[]; isEnded: boolean; reply: (reply: string) => void; fail: () => void }[] = []
  const client: WorkerClient<string, string, string> = new WorkerClient<string, string, string>(
    (reply, fail) => {
      const worker = { sent: [] as string[], isEnded: false, reply, fail }
      workers.push(worker)
      return { post: (message) => void worker.sent.push(message), end: () => void (worker.isEnded = true) }
    },
    { onReply: (reply) => client.resolvePendingRequests(reply), failureResult: 'failed' },
  )
  client.start()
  return { client, workers }
}

test('a timeout terminates the worker and fails its requests, unless it is cleared', async () => {
  vi.useFakeTimers()
  const { client, workers } = startClient()
  const result = client.addPendingRequest(() => client.startFailureTimer(100))
  client.stopFailureTimer()
  vi.advanceTimersByTime(100)
  expect(client.isRunning).toBe(true)
  client.startFailureTimer(100)
  vi.advanceTimersByTime(100)
  expect(await result).toBe('failed')
  expect([client.isRunning, workers[0]?.isEnded]).toEqual([false, true])
})

test('events of a terminated worker do not affect the next one', async () => {
  const { client, workers } = startClient()
  client.stop()
  client.start()
  const result = client.addPendingRequest(() => client.post('ask'))
  workers[0]?.reply('old')
  workers[0]?.fail()
  workers[1]?.reply('new')
  expect(await result).toBe('new')
})

test('only a pending request is cancelled in the worker', async () => {
  const { client, workers } = startClient()
  const controller = new AbortController()
  const cancellation = { signal: controller.signal, buildCancelMessage: (id: number) => `drop ${id}` }
  const ask = () => client.addPendingRequest((id) => client.post(`ask ${id}`), cancellation)
  const results = [ask(), ask()]
  client.resolve(1, 'done')
  controller.abort()
  expect(await Promise.all(results)).toEqual(['done', null])
  expect(workers[0]?.sent).toEqual(['ask 1', 'ask 2', 'drop 2'])
})
