import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { decodeLink, encodeLink, repairConfigLineEnds } from './index.ts'

const text = '# Ours\nscripts:\n  - |\n    one\n\n    two\n'
const damagedText = text.replaceAll('\n', '\r\r\n')
const damaged = { ...defaultConfig, text: damagedText, overrides: { scripts: ['\none\n\n\n\ntwo\n'] } }

test('a draft with CR CR LF gets its scripts back, and keeps later edits of the form', () => {
  const overrides = { scripts: ['new', ...damaged.overrides.scripts] }
  expect(repairConfigLineEnds({ ...damaged, overrides })).toEqual({
    ...defaultConfig,
    text,
    overrides: { scripts: ['new', 'one\n\ntwo\n'] },
  })
})

test('a link with CR CR LF is repaired, and says so', () => {
  const { fragment } = encodeLink(damaged, defaultConfig, {}, { withComments: true, withUnknownText: true })
  expect(decodeLink(fragment, defaultConfig)).toMatchObject({
    config: { text, overrides: { scripts: ['one\n\ntwo\n'] } },
    warnings: [expect.stringContaining('line ends')],
  })
})

test.each([
  { edited: '\none\n\n\n\nthree\nfour\n\nfive\n', repaired: 'one\n\nthree\nfour\n\nfive\n' },
  { edited: 'one\n\ntwo\nthree\n', repaired: 'one\n\ntwo\nthree\n' },
])('a script that the form has changed to $edited loses only the misread lines', ({ edited, repaired }) => {
  expect(repairConfigLineEnds({ ...damaged, overrides: { scripts: [edited] } }).overrides).toEqual({
    scripts: [repaired],
  })
})
