import { expect, test } from 'vitest'
import { loadCatalog, type Catalog } from '../../core/index.ts'
import { createEditorWorkerClient, type EditorWorkerQuery } from './language-client.ts'
import type { EditorQuery, MessageFromEditorWorker, MessageToEditorWorker } from './serve-questions.ts'

const question: EditorQuery = { kind: 'problems', text: 'a: 1\n' }
const never = new AbortController().signal

async function catalogOf(minor: string): Promise<Catalog> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no facts for ${minor}`)
  return catalog
}

interface Watched {
  readonly ask: EditorWorkerQuery
  readonly sent: readonly MessageToEditorWorker[]
  readonly reply: (reply: MessageFromEditorWorker) => void
  readonly fail: () => void
  readonly starts: () => number
}

/** A client whose worker only records requests. */
function client(): Watched {
  const sent: MessageToEditorWorker[] = []
  const started: {
    readonly onReply: (reply: MessageFromEditorWorker) => void
    readonly onFailure: () => void
  }[] = []
  const ask = createEditorWorkerClient((onReply, onFailure) => {
    started.push({ onReply, onFailure })
    return { post: (request) => sent.push(request), end: () => undefined }
  })
  return {
    ask,
    sent,
    reply: (reply) => started.at(-1)?.onReply(reply),
    fail: () => started.at(-1)?.onFailure(),
    starts: () => started.length,
  }
}

const kinds = (sent: readonly MessageToEditorWorker[]): readonly string[] => sent.map(({ kind }) => kind)

test('sends the version once and again after it changes', async () => {
  const { ask, sent, starts } = client()
  const [newest, older] = [await catalogOf('0.36'), await catalogOf('0.35')]
  for (const catalog of [newest, newest, older]) void ask(catalog, question, never)
  expect(kinds(sent)).toEqual(['configure', 'ask', 'ask', 'configure', 'ask'])
  expect(starts()).toBe(1)
})

test('matches each answer with its question', async () => {
  const { ask, reply } = client()
  const catalog = await catalogOf('0.36')
  const [first, second] = [ask(catalog, question, never), ask(catalog, question, never)]
  reply({ id: 2, answer: { kind: 'hover', result: null } })
  reply({ id: 1, answer: { kind: 'complete', result: [] } })
  expect([(await first)?.kind, (await second)?.kind]).toEqual(['complete', 'hover'])
})

test('drops a cancelled question without an answer', async () => {
  const { ask, sent, reply } = client()
  const controller = new AbortController()
  const asked = ask(await catalogOf('0.36'), question, controller.signal)
  controller.abort()
  reply({ id: 1, answer: { kind: 'problems', result: [] } })
  expect(await asked).toBeNull()
  expect(kinds(sent)).toEqual(['configure', 'ask', 'cancel'])
})

test('requests missing data again with the next question', async () => {
  const { ask, sent, reply } = client()
  const catalog = await catalogOf('0.36')
  const asked = ask(catalog, question, never)
  reply({ id: 1, answer: { kind: 'failed' } })
  expect(await asked).toBeNull()
  void ask(catalog, question, never)
  expect(kinds(sent)).toEqual(['configure', 'ask', 'configure', 'ask'])
})

test('answers all open questions if the worker fails and starts it at most three times', async () => {
  const { ask, fail, starts } = client()
  const catalog = await catalogOf('0.36')
  for (let i = 0; i < 5; i++) {
    const asked = ask(catalog, question, never)
    fail()
    expect(await asked).toBeNull()
  }
  expect(starts()).toBe(3)
})
