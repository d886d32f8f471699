import { strToU8, type ZippableFile, zipSync } from 'fflate'
import { describe, expect, it, test } from 'vitest'
import { unzip, zipLimits } from './unzip.ts'

const zipped = (files: Readonly<Record<string, Uint8Array>>) => zipSync(files, { level: 9 })
const text = strToU8('a: 1\n')

const filesIn = async (data: Uint8Array) => {
  const result = await unzip(data)
  return result.ok
    ? Object.fromEntries(result.files.map((file) => [file.name, file.unreadReason ?? file.text]))
    : null
}

test('reads text files, and keeps the names of all others except those of tools', async () => {
  const inner = zipped({ 'inner.yaml': text })
  const data = zipped({ '.b/ü.yaml': text, 'a.tf': text, 'c.zip': inner, '.git/x.yaml': text, 'd.png': text })
  expect(await filesIn(data)).toEqual({
    '.b/ü.yaml': 'a: 1\n',
    'a.tf': 'a: 1\n',
    'c.zip': 'other-kind',
    'd.png': 'other-kind',
  })
})

test('notices a changed byte, and reads the other entries', async () => {
  const data = zipSync({ 'a.yaml': text, 'b.yaml': text }, { level: 0 })
  data[30 + 'a.yaml'.length] = 98
  expect(await filesIn(data)).toEqual({ 'a.yaml': 'damaged', 'b.yaml': 'a: 1\n' })
})

const link = (target: string): ZippableFile => [strToU8(target), { os: 3, attrs: 0o120777 << 16 }]

test('a link is not taken for a file with its target as text', async () => {
  const data = zipSync({
    'a/a.yaml': text,
    'b.yaml': link('a/a.yaml'),
    c: link('a'),
    'd.yaml': link('../x.yaml'),
    'e.yaml': link('x'),
  })
  expect(await filesIn(data)).toEqual({
    'a/a.yaml': 'a: 1\n',
    'b.yaml': 'link',
    c: 'link',
    'd.yaml': 'outside',
    'e.yaml': 'broken-link',
  })
})

const rejection = async (data: Uint8Array): Promise<string | undefined> => {
  const result = await unzip(data)
  return result.ok ? undefined : result.message
}

describe('hostile files', () => {
  it('does not unpack a bomb, whatever size it claims', async () => {
    const data = zipped({ 'a.yaml': new Uint8Array(zipLimits.singleFileBytes * 40) })
    expect(await filesIn(data)).toEqual({ 'a.yaml': 'too-large' })
    const view = new DataView(data.buffer)
    const entry = view.getUint32(data.length - 6, true)
    view.setUint32(entry + 24, 5, true)
    expect(await filesIn(data)).toEqual({ 'a.yaml': 'damaged' })
  })

  it('limits the text, the number of files and the folders', async () => {
    const large = new Uint8Array(zipLimits.singleFileBytes).fill(35)
    const many = (count: number, content: Uint8Array) =>
      zipped(Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.yaml`, content])))
    expect(await rejection(many(51, large))).toContain('50 MiB')
    expect(await rejection(many(zipLimits.entryCount + 1, new Uint8Array()))).toContain('20000 files')
    expect(await rejection(zipped({ [`${'a/'.repeat(31)}a.yaml`]: text }))).toContain('30 levels')
    expect(await rejection(new Uint8Array(zipLimits.zipFileBytes + 1))).toContain('20 MiB')
  })

  it('rejects every damaged file', async () => {
    const data = zipped({ 'a.yaml': text })
    for (let length = 0; length < data.length; length++)
      expect(await rejection(data.subarray(0, length))).toContain('damaged')
    for (let at = 0; at < data.length; at++) {
      const changed = data.slice()
      changed[at] = 255
      await expect(unzip(changed)).resolves.toHaveProperty('ok')
    }
  })
})
