import { expect, test } from 'vitest'
import { parseManifestsText } from './parse-init-manifests.ts'

const faultsIn = (text: string) =>
  parseManifestsText(text, []).flatMap(({ errorMessage }) => errorMessage ?? [])
const secret = 'apiVersion: v1\nkind: Secret\nstringData:\n'

test('a fault names its line in the whole text, and none of its values', () => {
  expect(faultsIn(`${secret}  a: b\n---\n${secret}  password: *hunter2\n---\nhunter2\n`)).toEqual([
    'Line 9 of this text is not valid YAML.',
    'The manifest at line 11 of this text is not a map.',
  ])
})

test('only a limited number of documents with aliases is expanded', () => {
  const text = `${secret}  a: &a b\n  c: *a\n---\n`.repeat(1000)
  expect(parseManifestsText(text, [])).toHaveLength(20)
})
