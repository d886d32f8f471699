import { expect, test } from 'vitest'
import { gunzipText } from './stored-release.ts'

test('an archive that unpacks to more than the limit is rejected, and so is invalid gzip', async () => {
  const { gzipSync } = await import('node:zlib')
  const pack = (text: string): string => gzipSync(text).toString('base64')
  expect(gunzipText(pack('häuser'))).toBe('häuser')
  expect(gunzipText(pack(' '.repeat(9 * 2 ** 20)))).toBeNull()
  expect(gunzipText('bm8gZ3ppcA==')).toBeNull()
  expect(gunzipText('')).toBeNull()
})
