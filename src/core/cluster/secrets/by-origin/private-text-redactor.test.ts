import { expect, test } from 'vitest'
import { secretPlaceholder as hidden } from '../../../text/values/placeholders.ts'
import { PrivateTextRedactor } from './private-text-redactor.ts'

const longText = Array.from({ length: 40 }, (_, index) => `w${index}`).join('.')
const publicValues = { name: 'DB_HOST', policy: 'IfNotPresent', size: '5Gi', port: 5432, on: true }
const privateValues = { host: 'db.corp.example', user: 'admin', pin: 123456, args: ['--realm=Team.North'] }

const redactor = new PrivateTextRedactor((text) => [text])
redactor.addRelease({ valuesFromSecrets: [publicValues, privateValues, longText] }, new Set())

test.each([
  { text: 'db.corp.example and db.corp.example.', shown: '# and #.' },
  { text: 'It starts with db.corp…', shown: 'It starts with #' },
  { text: `(${longText})`, shown: '(#)' },
  { text: 'The realm Team.North is unknown.', shown: 'The realm # is unknown.' },
  { text: 'Ask an admin about "admin".', shown: 'Ask an admin about "#".' },
  { text: 'user: admin -> guest', shown: 'user: # -> guest' },
])('a report shows text from a Secret as: $shown', ({ text, shown }) => {
  expect(redactor.redactText(text)).toBe(shown.replaceAll('#', hidden))
})

test('values from a Secret are hidden, except those that tell nothing', () => {
  expect(redactor.redactValues([publicValues, privateValues])).toEqual([
    publicValues,
    { host: hidden, user: hidden, pin: hidden, args: [hidden] },
  ])
})
