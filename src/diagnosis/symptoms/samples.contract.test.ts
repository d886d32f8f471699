import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadMessages } from '../causes/known-messages.ts'
import { recordedCases } from '../recorded-cases.setup.ts'
import { symptoms } from './index.ts'

/** The symptoms below a comment that names a public source: `// Source: vcluster issue 1179.` */
const withSource = new Set(
  readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(join(import.meta.dirname, name), 'utf8'))
    .flatMap((text) => [...text.matchAll(/\/\/ .*Source: \S.*\n(?: *\/\/.*\n)* *\{\n *id: '([^']+)'/g)])
    .map(([, id]) => id),
)

// Also a step without a command asks the reader to change something.
test('a symptom has steps only if a sample or a public source shows its message', async () => {
  const samples = [
    ...recordedCases.flatMap(({ paste }) => paste.split('\n')),
    ...(await loadMessages()).map(({ template }) => template.replaceAll('{}', 'x')),
  ]
  const guessed = symptoms
    .filter(({ id, causes = [] }) => !withSource.has(id) && causes.some(({ steps = [] }) => steps.length > 0))
    .filter(({ patterns }) => !patterns.some((pattern) => samples.some((line) => pattern.test(line))))
  expect(guessed.map(({ id }) => id)).toEqual([])
})
