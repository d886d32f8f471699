import { expect, test } from 'vitest'
import { carryOverFolds } from './fold-ranges.ts'

const jobs = /^(job \w+):$/gm

test('folds a block that is new or has changed, unless the user has opened it', () => {
  const [before, after] = ['job a:\n  x\njob b:\n  x\n', 'job a:\n  y\n\n  z\njob b:\n  y\njob c:\n  y\n']
  expect(carryOverFolds(before, after, [{ firstLine: 1, lastLine: 2 }], jobs)).toMatchObject([
    { firstLine: 1, lastLine: 4 },
    { firstLine: 7, lastLine: 8 },
  ])
})

test('moves the folds of the user with their lines', () => {
  const folds = [1, 3, 5].map((line) => ({ firstLine: line, lastLine: line + 1 }))
  const [before, after] = ['a:\n  x\nb:\n  x\nc:\n  x\n', 'a:\n  x\n  y\nc:\n  x\n']
  expect(carryOverFolds(before, after, folds, jobs)).toEqual([
    { firstLine: 1, lastLine: 3 },
    { firstLine: 4, lastLine: 5 },
  ])
})
