import { resolve } from 'node:path'
import { areas, listSourcesToMutate } from './areas.ts'

// If a test were the first to import a source, Stryker would run only that test for the faults in its
// constants.
for (const path of listSourcesToMutate(areas[process.env['MUTATION_AREA'] ?? '']?.sources ?? []))
  await import(/* @vite-ignore */ resolve(path))
