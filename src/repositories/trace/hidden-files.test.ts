import { expect, test } from 'vitest'
import { listFilesToBuild } from './build-folder.ts'
import { openRepository } from './repository.ts'

test('Flux builds hidden folders, except those that it leaves out of a source', () => {
  const names = ['.apps/a.yaml', '.github/workflows/a.yaml', '.sops.yaml', 'b.yaml']
  const repository = openRepository(new Map(names.map((name) => [name, ''])))
  expect(listFilesToBuild(repository, '')).toEqual(['.apps/a.yaml', 'b.yaml'])
})
