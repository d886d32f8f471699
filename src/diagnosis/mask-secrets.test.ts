import { expect, test } from 'vitest'
import { maskSecrets } from './mask-secrets.ts'

test.each([
  { text: 'invalid password: letmein for user', masked: 'invalid password: *** for user' },
  { text: 'login with passwd: abc failed', masked: 'login with passwd: *** failed' },
])('a plain word is masked as a password in the sentence "$text"', ({ text, masked }) => {
  expect(maskSecrets(text)).toBe(masked)
})
