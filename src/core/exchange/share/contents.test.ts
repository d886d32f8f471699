import { expect, test } from 'vitest'
import { type Config, defaultConfig } from '../../config.ts'
import { findHumanWrittenText } from './contents.ts'
import { encodeLink } from './index.ts'

const overrides = { own: { greeting: 'Hello', password: 'hunter2x' } }
const config: Config = { ...defaultConfig, overrides }
const freeText = [
  { path: ['own', 'greeting'], text: 'Hello' },
  { path: ['own', 'password'], text: 'REPLACE-ME' },
]

const contentsOf = (given: Config, note = '') =>
  findHumanWrittenText(encodeLink(given, defaultConfig, {}, { note }).fragment, given)

test('lists the free text and the note as the reader gets them', () =>
  expect(contentsOf(config, 'We rotate hunter2x soon')).toEqual({
    freeText,
    note: 'We rotate REPLACE-ME soon',
  }))

test('omits the comments that the link does not contain', () =>
  expect(contentsOf({ ...config, text: '# Ask Ana\n' })).toEqual({ freeText, note: '' }))

test('text of the starting point is not free text', () => {
  const start = { ...defaultConfig.start, text: 'own:\n  greeting: Hello\n' }
  expect(contentsOf({ ...config, start }).freeText).toEqual(freeText.slice(1))
})

test('a link that cannot be opened still reveals its free text, without secrets', () =>
  expect(findHumanWrittenText('damaged', config)).toEqual({ freeText, note: '' }))
