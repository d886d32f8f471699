import { expect, test } from 'vitest'
import { secretsOfUrls } from './addresses.ts'

const found = (text: string): readonly string[] =>
  secretsOfUrls(text).map(({ start, end }) => text.slice(start, end))

test.each(['a"Xy9q', 'a`Xy9q', 'a Xy9q', '1234"Xy9q', 'a@b"Xy9q', '"Xy9q/#?', 'a\\"Xy9q', 'a\\nXy9q'])(
  'the password %s of a URL is found whole',
  (password) => {
    for (const address of ['http://bob:*@proxy.example.org:3128', 'oci://bob:*@ghcr.io/shop/backups'])
      expect(found(address.replace('*', password))).toEqual([password])
  },
)

test.each([
  ['--proxy=http://bob:a"Xy9q@proxy:3128 --v=2', ['a"Xy9q']],
  ['export HTTPS_PROXY=http://bob:a Xy9q@proxy:3128\nmail me@example.org', ['a Xy9q']],
  ['{"url":"http://bob:Xy9q@proxy:3128","mail":"me@example.org"}', ['Xy9q']],
  ['{"url":"http://proxy:http","mail":"me@example.org"}', []],
  ['See http://localhost:8080 or ask me@example.org', []],
  ['See http://example.org and note: ask me@example.org', []],
])('in a longer text: %s', (text, secrets) => expect(found(text)).toEqual(secrets))
