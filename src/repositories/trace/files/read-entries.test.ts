import { expect, test } from 'vitest'
import { encodeUtf8 } from '../../../core/text/go/encodings.ts'
import { readRelevantEntries } from './read-entries.ts'

const long = (first: string): string => `{${first}, "items": [${'"package", '.repeat(10_000)}""]}`
const report = long('"metadata": {}')

test.each([
  [false, report, ''],
  [true, '{"name": "a"}', ''],
  [true, long('"chart": "vcluster"'), ''],
  [true, long('"apiVersion": "v1"'), ''],
  [true, report, 'valueFiles: [a.json]'],
  [true, report, 'kind: ApplicationSet\npath: "*.json"'],
])('keeps JSON only if it can matter (%#)', async (isKept, json, other) => {
  const [file] = await readRelevantEntries(
    Object.entries({ 'a.json': json, 'b.yaml': other }).map(([name, text]) => ({
      name,
      readerOrUnreadReason: () => Promise.resolve(encodeUtf8(text)),
    })),
  )
  expect(file?.text === json).toBe(isKept)
})
