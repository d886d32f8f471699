import { expect, test } from 'vitest'
import { describeDocument } from './read-documents.ts'

test.each([
  ['kind: Secret\nmetadata:\n  labels: {}\n  name: "a"\n', 'Secret a'],
  ['kind: List\n', 'List'],
  ['a: 1\n', 'the one at line 8'],
])('documents have a name: %j', (text, name) => expect(describeDocument({ text, linesBefore: 7 })).toBe(name))
