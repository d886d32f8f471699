import { existsSync, readFileSync } from 'node:fs'
import { readTeamFile } from '../../src/core/checks/team/index.ts'

// The first step of `npm run build`. It is not a plugin of Vite, because the tests also build the site, and
// must not depend on the owner's file.

const file = 'public/standard.yaml'
const result = readTeamFile(existsSync(file) ? readFileSync(file, 'utf8') : '')
if (!result.ok) {
  for (const { line, column, message } of result.problems)
    console.error(`${file}:${line}:${column}: ${message}`)
  console.error('The site was not built, because the page could not apply these team rules.')
  process.exitCode = 1
}
