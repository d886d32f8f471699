import { expect, test } from 'vitest'
import { findPrivateTexts, findPrivateTextsNewToFile, listPrivateTexts } from './private-texts.ts'

test.each([
  { kind: 'quantities', known: '5432 0.125 10m 5Gi', similar: '54321 0.1255 10x 5Xi a1' },
  { kind: 'versions', known: 'v1.35.10 10.6.8-0', similar: 'a1.2.3 1.2.3-a 1.2.3.4' },
  { kind: 'images', known: 'ghcr.io loft-sh/vcluster loft-sh/vcluster-pro', similar: 'a.ghcr.io ghcr.io/a' },
  { kind: 'domains', known: 'cluster.local', similar: 'a.cluster.local cluster.local.a' },
])('well-known $kind in a Secret are public, and similar texts are private', ({ known, similar }) => {
  expect(listPrivateTexts({ valuesFromSecrets: `${known} ${similar}`.split(' ') }).join(' ')).toBe(similar)
})

test('capitals in a Secret are public only as the name of a variable', () => {
  const variables = [
    { name: 'A_B', value: ' CD ' },
    { name: 'aB', value: null },
    { name: 'Ab', value: '${Secret db}' },
  ]
  expect(listPrivateTexts({ valuesFromSecrets: variables })).toEqual(['CD', 'aB', 'Ab'])
  expect(listPrivateTexts({})).toEqual([])
})

test('a private text is new to a file that lacks one of its lines', () => {
  const release = { valuesFromSecrets: ['ab\ncd', 'ab\ndc'] }
  expect(findPrivateTextsNewToFile(['ab\ncd', 'ab\ndc', 'other'], release, '  ab\n  cd')).toEqual(['ab\ndc'])
  expect(findPrivateTexts(undefined, release)).toEqual([])
})
