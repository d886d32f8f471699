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

test.each([
  { secret: 'Admin', marked: '"#" or \\"#\\", value: #. From # to #: an Admin' },
  { secret: 'Admin', marked: '{"a": "Admin", "Admin"} or "Admin": go to Admin' },
  { secret: 'Admin', marked: '| # | a: #, #; a: # (b) | #. Admin | Admin.b | #.' },
  { secret: 'Admin', marked: '# -\\> #\n# ->\na: Admin | b->c' },
  { secret: 'Manager', marked: 'a Manager' },
  { secret: 'manager', marked: 'a manager' },
  { secret: 'a1b2c', marked: 'a1b2c or "#"' },
  { secret: 'a1b2c3', marked: '# or a1b2c4' },
  { secret: 'shop-01', marked: 'helm status shop-01, not "#"' },
])('the text $secret from a Secret is hidden wherever it is not chance: $marked', ({ secret, marked }) => {
  const ownRedactor = new PrivateTextRedactor((text) => [text])
  ownRedactor.addRelease({ valuesFromSecrets: [secret] }, new Set(['shop-01']))
  expect(ownRedactor.redactText(marked.replaceAll('#', secret))).toBe(marked.replaceAll('#', hidden))
})

test.each([
  { secret: 'one\n  two', text: 'one two', shown: '#' },
  { secret: '-realm=Team.North', text: 'Team.NorthTeam.North Team.N… Team.No', shown: '# # Team.No' },
  {
    secret: 'tenant42 customers v1alpha1 xv1alpha1 v1beta1x',
    text: 'v1beta1x,xv1alpha1,v1alpha1,customers,tenant42',
    shown: '#,#,v1alpha1,customers,#',
  },
  { secret: 'http://bob:abc@db', text: `http://bob:${hidden}@db`, shown: '#' },
])('a quoted part of $secret is hidden', ({ secret, text, shown }) => {
  const ownRedactor = new PrivateTextRedactor((form) => [form])
  expect(ownRedactor.isEmpty()).toBe(true)
  ownRedactor.addRelease({ valuesFromSecrets: [secret] }, new Set())
  expect(ownRedactor.redactText(text)).toBe(shown.replaceAll('#', hidden))
})

test('a value from a Secret is also hidden with spaces around it, or in a summary of a map', () => {
  expect(redactor.redactValues([' admin\n', 'user: admin', null])).toEqual([hidden, `user: ${hidden}`, null])
})
