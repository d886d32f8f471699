import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from './page.ts'
import { followWalkthrough } from './walkthrough.ts'

const walkthrough = readFileSync(join(import.meta.dirname, '../docs/walkthrough.md'), 'utf8')
const matchesOf = (pattern: RegExp): string[] =>
  [...walkthrough.matchAll(pattern)].map(([, text = '']) => text.replaceAll(/\s+/g, ' '))

test('the walkthrough names what the page shows, and ends with a change of one line @journey', async ({
  wizard,
  page,
}) => {
  let seen = ''
  const pictures: string[] = []
  await wizard.open()
  const { values, changedValues } = await followWalkthrough(page, async (picture) => {
    seen += await page.locator('body').innerText()
    if (picture) pictures.push(picture)
  })
  expect(matchesOf(/\*\*([^*]+)\*\*/g).filter((label) => !seen.includes(label))).toEqual([])
  expect(matchesOf(/\(pictures\/(\w+)\.png\)/g)).toEqual(pictures)
  expect(values).toMatch(/^# Highly available on Amazon EKS/m)
  expect(changedValues).toBe(values.replace('size: 10Gi', 'size: 20Gi'))
})
