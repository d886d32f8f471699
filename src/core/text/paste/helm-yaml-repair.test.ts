import { expect, test } from 'vitest'
import { repairYamlForHelm } from './helm-yaml-repair.ts'

test.each([
  ['a: 1\n...\nb: 2\n', [2], 'a: 1\n---\nb: 2\n'],
  ['a: 1\n...\n---\nb: 2\n...\n', [], 'a: 1\n...\n---\nb: 2\n...\n'],
  ['a: 1\n--- {b: 2}\n', [2], 'a: 1\n--- {b: 2}\n'],
  ['a: 1\n--- # two\nb: 2\n', [], 'a: 1\n--- # two\nb: 2\n'],
  ['a: 1\n\t\nb:\n  -\tc\n', [2], 'a: 1\n \nb:\n  - c\n'],
  ['a: [\n\t\n', [], 'a: [\n\t\n'],
])('%j', (text, lines, better) => {
  const { text: repaired, problems } = repairYamlForHelm(text)
  expect(problems.map(({ line }) => line)).toEqual(lines)
  expect(repaired).toBe(better)
})
