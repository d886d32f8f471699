import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { fromYaml } from '../go/read-yaml.ts'
import { dumpYaml } from './write-yaml.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

test.each([
  '+_0',
  '0777',
  '1_000',
  'y',
  'off',
  '1:30',
  '2001-01-01',
  '~',
  '<<',
  '0o7',
  '.5',
  '',
  'a: b',
  '# x',
  '-',
])('the string %j remains a string, as a key and as a value', (text) =>
  expect(fromYaml(dumpYaml({ [text]: text, list: [text] }))).toEqual({ [text]: text, list: [text] }),
)

test('any short string of unusual characters is read back', async () => {
  const text = fc.string({
    unit: fc.constantFrom(...Array.from('+-_.0179xXoObBeEyYnN~:#\'" \t,[]{}&*!|>%@`')),
    minLength: 1,
    maxLength: 6,
  })
  await fc.assert(
    fc.property(text, (value) => {
      expect(fromYaml(dumpYaml({ [value]: value }))).toEqual({ [value]: value })
    }),
    { numRuns: runsOf(3000) },
  )
})
