import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { documentedRules } from '../../../src/cli/explain/documented-rules.ts'
import { rulesPage, rulesPageFile } from './rules-page.ts'

test('docs/rules.md is up to date', () => {
  const committed = readFileSync(rulesPageFile, 'utf8').split(/\r?\n/)
  expect(committed, 'Run "npm run generate:rules"').toEqual(rulesPage().split('\n'))
})

test('the ID of each rule is a heading, and so the anchor that findings link to', () => {
  const headings = [...rulesPage().matchAll(/^## ([a-z\d-]+)$/gm)].map(([, id]) => id)
  expect(headings).toEqual(documentedRules.map(({ id }) => id))
})
