import { expect, test } from 'vitest'
import { tools } from './tools.ts'

test('the names for the first page are those of the tools (npm run generate:tools)', async () => {
  const names = Object.entries(tools).map(([id, tool]) => [
    id,
    { ...tool.names, hasFleet: tool.fleet !== null, needsRepository: tool.fleet?.needsRepository },
  ])
  await expect(`${JSON.stringify(Object.fromEntries(names), null, 2)}\n`).toMatchFileSnapshot(
    '../../tool-names.json',
  )
})
