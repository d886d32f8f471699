import { expect, test } from 'vitest'
import { loadCatalog, type Catalog } from '../../core/index.ts'
import {
  loadEditorData,
  type MessageFromEditorWorker,
  type MessageToEditorWorker,
  createEditorMessageHandler,
} from './serve-questions.ts'

async function catalogOf(minor: string): Promise<Catalog> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no facts for ${minor}`)
  return catalog
}

const ask = (id: number, text: string): MessageToEditorWorker => ({
  kind: 'ask',
  id,
  question: { kind: 'problems', text },
})

async function repliesTo(
  requests: readonly MessageToEditorWorker[],
  load = loadEditorData,
): Promise<readonly MessageFromEditorWorker[]> {
  const replies: MessageFromEditorWorker[] = []
  const serve = createEditorMessageHandler(load, (reply) => replies.push(reply))
  await Promise.all(requests.map((request) => serve(request)))
  return replies
}
const codes = ({ answer }: MessageFromEditorWorker): readonly string[] =>
  answer.kind === 'problems' ? answer.result.map(({ code }) => code) : [answer.kind]

test('answers for the version that was opened last', async () => {
  const old: MessageToEditorWorker = { kind: 'configure', catalog: await catalogOf('0.24'), language: 'en' }
  const now: MessageToEditorWorker = { kind: 'configure', catalog: await catalogOf('0.36'), language: 'en' }
  const text = 'sleepMode:\n  enabled: true\n'
  const replies = await repliesTo([old, ask(1, text), now, ask(2, text)])
  expect(replies.map((reply) => [reply.id, codes(reply)])).toEqual([
    [1, []],
    [2, ['removed-key']],
  ])
})

test('answers completion and hover questions', async () => {
  const text = 'sync:\n  toHost:\n'
  const replies = await repliesTo([
    { kind: 'configure', catalog: await catalogOf('0.36'), language: 'en' },
    { kind: 'ask', id: 1, question: { kind: 'hover', text, offset: 8 } },
    { kind: 'ask', id: 2, question: { kind: 'complete', text: 'syn', offset: 3 } },
  ])
  expect(replies[0]?.answer).toMatchObject({ kind: 'hover', result: { path: ['sync', 'toHost'] } })
  expect(replies[1]?.answer).toMatchObject({ kind: 'complete' })
})

test('does not answer a cancelled question', async () => {
  const configure: MessageToEditorWorker = {
    kind: 'configure',
    catalog: await catalogOf('0.36'),
    language: 'en',
  }
  const replies = await repliesTo([configure, ask(1, 'a: 1\n'), ask(2, 'b: 1\n'), { kind: 'cancel', id: 1 }])
  expect(replies.map(({ id }) => id)).toEqual([2])
})

test('reports failed loading for all questions', async () => {
  const configure: MessageToEditorWorker = {
    kind: 'configure',
    catalog: await catalogOf('0.36'),
    language: 'en',
  }
  const replies = await repliesTo([ask(1, ''), configure, ask(2, '')], () =>
    Promise.reject(new Error('offline')),
  )
  expect(replies.map(codes)).toEqual([['failed'], ['failed']])
})
