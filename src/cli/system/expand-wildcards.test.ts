import { expect, test } from 'vitest'
import { expandWildcards } from './expand-wildcards.ts'

test.each([
  { pattern: 'package*.JSON', paths: ['package-lock.json', 'package.json'] },
  { pattern: '*/cl?/terminal.ts', paths: ['src/cli/terminal.ts'] },
  { pattern: '*nvmrc', paths: ['*nvmrc'] },
])('$pattern stands for $paths', ({ pattern, paths }) => expect(expandWildcards(pattern)).toEqual(paths))
