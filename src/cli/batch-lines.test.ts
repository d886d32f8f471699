import { expect, test } from 'vitest'
import { createObjectSchema, stringSchema } from '../core/text/requests/fields.ts'
import { answerJsonLines } from './batch-lines.ts'

test('every line has its answer, in order, even after an internal error', async () => {
  const lines = ['{"id":1,"name":"a"}', '{"id":[2],"name":"fails"}', '', '{"id":4}', '{"name":"b"}']
  const answers = await answerJsonLines(lines, {
    requestSchema: createObjectSchema({ name: stringSchema }),
    answerRequest: ({ name }) => {
      if (name === 'fails') throw new Error('why')
      return { name }
    },
  })
  expect(answers.split('\n').map((line) => (line ? (JSON.parse(line) as unknown) : ''))).toEqual([
    { id: 1, name: 'a' },
    { id: [2], error: { kind: 'fault', message: 'Internal error in vcluster-wizard: Error: why' } },
    { id: null, error: { kind: 'yaml', message: 'The line is not valid JSON.' } },
    { id: 4, error: { kind: 'schema', message: 'name must be a string.' } },
    { id: null, name: 'b' },
    '',
  ])
})
