import * as fc from 'fast-check'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { runsOf, seed } from '../../../testing/test-depth.setup.ts'
import { loadCatalog } from '../../chart/catalog/load-catalog.ts'
import { joinValues } from '../../text/merge/merge-values.ts'
import { parseValuesDocument } from '../../text/values/read-document.ts'
import { mergeRepeatedKeys } from '../../text/merge/merge-repeated-keys.ts'
import { insertAsText, placePaste } from './place-paste.ts'

const catalog = await loadCatalog('0.36')
if (!catalog) throw new Error('No catalog')
const recorded = ['0.34', '0.35', '0.36']
  .map((minor) => readFileSync(new URL(`../../chart/corpus/cases/${minor}.jsonl.gz`, import.meta.url)))
  .flatMap((file) => gunzipSync(file).toString().trim().split('\n'))
  .map((line) => JSON.parse(line))
const examples = recorded
  .filter(
    ({ values, expect: { docs } }) =>
      docs && /^(?!global)\w+:\n {2}\w/.test(values) && !/^---|[&*]\w/m.test(values),
  )
  .map(({ values }) => `${values.trimEnd()}\n`)
  .filter((text) => mergeRepeatedKeys(text) === null)

const flatten = (text: string) => text.replaceAll(/^ +/gm, '')
const damages: ((text: string) => string)[] = [
  (text) => text,
  (text) => `\`\`\`yaml\n${text}\`\`\``,
  (text) => text.replaceAll(/^(?=.)/gm, '    '),
  (text) => text.replaceAll(/(?<=^(?: {2})*) {2}/gm, '\t'),
  (text) => text.replaceAll(/(?<=^ *) /gm, '\u00a0'),
  flatten,
]

const paste = (text: string, offset: number, snippet: string) => {
  const request = { text, start: offset, end: offset, snippet }
  return placePaste(request, catalog) ?? { text: insertAsText(request), sentence: '' }
}

function mergeCleanly(file: string, snippet: string) {
  const document = parseValuesDocument(snippet)
  return document && joinValues(parseValuesDocument(file)?.values, document.values, document.root)
}

test('a damaged example at any line gives the clean merge, or the reason why not', async () => {
  const example = fc.constantFrom(...examples)
  // Text that is pasted into a block string stays there.
  const fileExample = example.filter((text) => !/[|>][-+\d]*$/m.test(text))
  const numRuns = runsOf(2000)
  let explainedCount = 0
  const property = fc.property(
    fileExample,
    example,
    fc.constantFrom(...damages),
    fc.nat(),
    (file, snippet, damage, place) => {
      const offsets = [...file.matchAll(/^|$|(?<=^ +)(?=\S)/gm)].map(({ index }) => index)
      const result = paste(file, offsets[place % offsets.length] ?? 0, damage(snippet))
      if (damage === flatten && /two readings|has lost its/.test(result.sentence)) {
        explainedCount++
        return
      }
      expect(parseValuesDocument(result.text)?.values).toEqual(mergeCleanly(file, snippet))
      for (const [comment] of snippet.matchAll(/# .*\S/g)) expect(result.text).toContain(comment)
    },
  )
  await fc.assert(property, { seed, numRuns, plugins: [fc.unbiased()] })
  expect(explainedCount).toBeLessThan(numRuns / 10)
})

test('any copied lines can be pasted below themselves', async () => {
  const property = fc.property(
    fc.constantFrom(...examples),
    fc.nat(),
    fc.nat(8),
    (text, place, extraLines) => {
      const lines = text.split(/(?<=\n)/)
      const first = place % lines.length
      const snippet = lines.slice(first, first + extraLines + 1).join('')
      const start = lines.slice(0, first).join('').length + snippet.length
      expect(placePaste({ text, start, end: start, snippet, isOwnCopy: true }, catalog)).toBeNull()
    },
  )
  await fc.assert(property, { seed, numRuns: runsOf(500) })
})

test.each([
  {
    head: 'controlPlane:\n distro:\n  k8s:\n   apiServer:\n    extraArgs:\n',
    entries: ['    - --v=1\n', '    - --v\n    - "2"\n', '    - --feature-gates=A=true\n'],
    isOwnCopy: false,
  },
  {
    head: 'controlPlane:\n statefulSet:\n  env:\n',
    entries: ['  - name: A\n    value: a\n', '  - name: A\n    value: b\n'],
    isOwnCopy: false,
  },
  {
    head: 'sync:\n toHost:\n',
    entries: ['pods', 'secrets', 'services'].map((key) => `  ${key}:\n   enabled: true\n`),
    isOwnCopy: true,
  },
])('an entry of $head is pasted unchanged between any others', async ({ head, entries, isOwnCopy }) => {
  const entry = fc.constantFrom(...entries)
  const property = fc.property(fc.array(entry), entry, fc.array(entry), (above, snippet, below) => {
    const start = (head + above.join('')).length
    const text = [head, ...above, ...below].join('')
    expect(placePaste({ text, start, end: start, snippet, isOwnCopy }, catalog)).toBeNull()
  })
  await fc.assert(property, { seed, numRuns: runsOf(500) })
})
