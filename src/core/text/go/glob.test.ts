import { expect, test } from 'vitest'
import { compileGlob } from './glob.ts'

const paths = ['a', 'b', '!', '{a,b}', '😀', 'd/x', 'd/e/y']

test.each([
  // As `.Files.Glob` of Helm 4.2 answers.
  { dialect: 'gobwas', glob: '{a,b', matches: 'a b' },
  { dialect: 'gobwas', glob: '[!a]', matches: 'b ! 😀' },
  { dialect: 'gobwas', glob: '[^a]', matches: 'a' },
  { dialect: 'gobwas', glob: 'd/**', matches: 'd/x d/e/y' },
  { dialect: 'gobwas', glob: '😀', matches: '😀' },
  // As its `.helmignore` does.
  { dialect: 'path.Match', glob: '{a,b}', matches: '{a,b}' },
  { dialect: 'path.Match', glob: '[!a]', matches: 'a !' },
  { dialect: 'path.Match', glob: '[^a]', matches: 'b ! 😀' },
  // As the manuals of Git and Argo CD say.
  { dialect: 'fnmatch', glob: 'd/*', matches: 'd/x d/e/y' },
  { dialect: 'doublestar', glob: 'd/**/?', matches: 'd/x d/e/y' },
] as const)('the glob $glob of $dialect matches $matches', ({ dialect, glob, matches }) => {
  expect(paths.filter(compileGlob(glob, dialect)).join(' ')).toBe(matches)
})
